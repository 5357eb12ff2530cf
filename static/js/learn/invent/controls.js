/** What stands around the picture. Each function draws one part of the page. */

import {html, nothing} from '../../../vendor/lit-html/lit-html.js';
import {openPlaces} from '../../pages/frame.js';
import {cards, freeCards} from './cards.js';
import {NONE, attackBefore, beatenAt, isWrongTurn, offersAt, turnAt} from './path.js';

/** @import {BuildPage} from './page.js' */
/** @import {Offer} from './types.js' */

/** Each lamp has the name of the outcome that breaks it. */
const LAMPS = ['twice', 'stuck'];

/** @param {{target: Element}} e */
const reveal = e => e.target.scrollIntoView({block: 'nearest'});

/** @param {BuildPage} page @param {string} name @param {() => unknown} press */
const button = ({i18n}, name, press, className = 'button') =>
  html`<button type="button" class=${className} data-do=${name} @click=${press}>${i18n.t(`build.${name}`)}</button>`;

/** @param {BuildPage} page */
export function head(page) {
  const {path, free, discarded} = page;
  if (free) return button(page, path.length ? 'go.back' : 'own', () => page.open(path), 'quiet');
  if (!path.length) return discarded.length ? button(page, 'undo', () => page.moveTo(discarded), 'quiet') : nothing;
  return button(page, 'undo', () => page.moveTo(path.slice(0, -1)), 'quiet');
}

/** What a phone has in its menu. @param {BuildPage} page */
export function more(page) {
  if (page.free || !page.path.length) return nothing;
  return html`${button(page, 'go.rewatch', () => page.rewatch(), 'quiet')}${button(page, 'restart', () => page.startOver(), 'quiet')}`;
}

/** A phone has room for one card: the rule that is at work, or else the new one. It opens the others. @param {BuildPage} page */
export function lit(page) {
  const {showing, free, replay, i18n} = page;
  if (!showing && !page.hasWon) return nothing;
  const card = page.beat?.card || (free || replay ? '' : turnAt(page.game, page.path).card);
  const option = (card && showing?.design[card]) || NONE;
  if (option === NONE && !free && !page.path.length) return nothing;
  const all = free ? 'build.free' : page.hasWon ? 'build.rules.named' : 'build.rules';
  const words = option === NONE ? all : `build.card.${card}.${option}`;
  return html`<button type="button" data-do="rules" @click=${openPlaces}>${i18n.t(words)}</button>`;
}

/** @param {BuildPage} page */
export const lamps = page => LAMPS.map(name => lamp(page, name));

/** In free play, a broken lamp plays its attack. Only Paxos has been searched, so no other design gets a tick.
 * @param {BuildPage} page @param {string} name */
function lamp(page, name) {
  const {t} = page.i18n;
  const free = page.showing?.attack ? page.free : null;
  const defeat = free?.showings.find(it => it.outcome === name);
  const isChecked = page.hasWon || page.outcome === 'won' || free?.showings.every(it => it.outcome === 'held');
  const state = defeat || page.outcome === name ? 'broken' : isChecked ? 'unbroken' : '';
  const words = html`<i aria-hidden="true">${{broken: '✕', unbroken: '✓', '': '?'}[state]}</i>${t(`build.lamp.${name}`)}
    <span class=${free && !state ? '' : 'hidden'}>${state || free ? `(${t(`build.lamp.${state || 'unknown'}`)})` : ''}</span>`;
  return defeat
    ? html`<button type="button" class="bi-lamp broken" data-lamp=${name} title=${t('build.lamp.show')} @click=${() => page.play([defeat])}>${words}</button>`
    : html`<span class="bi-lamp ${state}" data-lamp=${name}>${words}</span>`;
}

/** @param {BuildPage} page */
export function title({game, path, showing, replay, free, i18n: {t}}) {
  const topics = Object.keys(game.options);
  const at = topics.indexOf(turnAt(game, path).question) + 1;
  if (!showing) return at ? t('build.knowing', {at, of: topics.length}) : '';
  if (!showing.attack) return t('build.task');
  const title = t(`build.attack.${showing.attack}`);
  if (replay) return t('build.attacking.replay', {title});
  if (showing.attack === 'stall') return title;
  return t(!free && showing.attack === attackBefore(game, path) ? 'build.attacking.again' : 'build.attacking', {title});
}

/** @param {BuildPage} page */
export function rules(page) {
  const {game, i18n, free, showing, replay} = page;
  const {t} = i18n;
  const lit = page.beat?.card ?? '';
  if (free)
    return html`<h2>${t('build.free')}</h2>${freeCards(game, free.design, i18n, lit, (card, option) => page.attack({...free.wishes, [card]: option}))}`;
  const written = showing && !replay ? turnAt(game, page.path).card : '';
  const isNamed = page.hasWon;
  const checked = html`<details @toggle=${reveal}><summary>${t('build.checked')}</summary>${t('build.checked.text')}</details>`;
  return html`<h2>${t('build.rules')}</h2>${cards((showing ?? page.question).design, i18n, {lit, written, isNamed})}
    ${isNamed ? checked : html`<p>${t('build.given')}</p>`}`;
}

/** @param {BuildPage} page */
export function beaten(page) {
  const {t} = page.i18n;
  const isSeen = page.queue.length > 0 && !page.replay && page.isAtRest;
  const row = page.free ? [] : beatenAt(page.game, page.path, page.queue.length - Number(isSeen));
  if (!row.length) return nothing;
  return html`<h2>${t('build.beaten')}</h2>${row.map(
    it =>
      html`<button type="button" class="quiet" data-attack=${it.attack} @click=${() => page.play(page.queue, it)}><span aria-hidden="true">✓</span>${t(`build.attack.${it.attack}`)}</button>`,
  )}`;
}

/** @param {BuildPage} page */
export function buttons(page) {
  const {player, isAtRest, i18n} = page;
  if (!page.showing) return answers(page);
  const isEnabled = (/** @type {string} */ control) =>
    control === 'pace' || (control === 'back' ? player.index > 0 : !isAtRest);
  const trail = page.showing.beats.length ? page.trail.draw(player, page.settings.pace, isEnabled) : nothing;
  return html`${trail}<button type="button" class="button ${isAtRest || player.state.name === 'waiting' ? 'primary' : ''}" data-do="go" @click=${() => page.control('next')}>${i18n.t(isAtRest ? `build.go.${wayOn(page)}` : 'story.go')}</button>
    ${page.free ? button(page, 'share.design', () => page.share()) : nothing}`;
}

/** What follows a recording. @param {BuildPage} page */
function wayOn({game, path, queue, replay, free}) {
  if (replay) return 'back';
  if (!queue[0].moral || queue[1]?.outcome === 'won') return 'on';
  if (queue.length > 1) return queue[0].attack ? 'attack' : 'test';
  if (free) return 'rewatch';
  const fix = isWrongTurn(game, path) ? 'again' : 'moment';
  return {
    intro: 'begin',
    open: 'decide',
    twice: fix,
    stuck: fix,
    missed: 'retry',
    held: 'on',
    stalled: 'on',
    won: 'on',
  }[queue[0].outcome];
}

/** @param {BuildPage} page */
function answers(page) {
  const offers = offersAt(page.game, page.path);
  if (offers.length > 1) return html`${offers.map(it => choice(page, it))}`;
  const onward = offers.map(
    it =>
      html`<button type="button" class="button primary" data-turn=${it.turn} @click=${() => page.choose(it.turn)}>${page.i18n.t(it.words)}</button>`,
  );
  if (!page.hasWon) return html`${onward}`;
  return html`${onward}
    ${button(page, 'free', () => page.attack(page.question.design))}
    ${button(page, 'share', () => page.share())}`;
}

/** A choice that has fallen says how, and can be watched again. @param {BuildPage} page @param {Offer} offer */
function choice(page, {turn, words}) {
  const {t} = page.i18n;
  const outcome = page.path.includes(turn) && page.game.turns[turn].recordings.at(-1)?.outcome;
  return html`<button type="button" class="button bi-choice ${outcome ? 'is-tried' : ''}" data-turn=${turn} @click=${() => page.choose(turn)}>${t(words)}
    ${outcome ? html`<small>${t(`build.stamp.${outcome}`)}</small>` : nothing}</button>`;
}
