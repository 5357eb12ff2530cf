/** The buttons around the picture. Those for moves name a tool first, and then its targets. */

import {html, nothing} from '../../../vendor/lit-html/lit-html.js';
import {BASE} from '../../core/base.js';
import {hasCard} from './game.js';
import {deliveriesOf, offersFor, offersOf, targetsOf, verbOf} from './moves.js';
import {nameOf, piecesOf} from './sentence.js';

/** @import {I18n} from '../../core/i18n.js' */
/** @import {Input, State} from './game.js' */
/** @import {Tool} from './types.js' */

/**
 * @typedef {object} Panel what the buttons are drawn from
 * @property {State} state
 * @property {I18n} i18n
 * @property {(input: Input) => void} send
 * @property {() => void} report opens *Report a mistake*
 * @property {boolean} isAtRest whether the story has reached its result
 * @property {boolean} isAchieved whether the task has been done, in this story or the one that it continues
 * @property {boolean} isAlone whether the lesson stands alone, as in a class or an assignment
 * @property {boolean} isFront whether it is still the front page
 * @property {string} classAddress of the class for which it is played, or ''
 */

/** @param {string} text */
export const breakable = text => piecesOf(text).map((piece, i) => (i ? html`<wbr>${piece}` : piece));

/** @param {Panel} panel @param {string} name @param {unknown} label @param {Input} input */
const button = ({send}, name, label, input, className = 'button', isOff = false) =>
  html`<button type="button" class=${className} data-do=${name} aria-disabled=${isOff} @click=${() => send(input)}>${label}</button>`;

/** @param {Panel} panel @param {string} name @param {unknown} label @param {Input} input @param {boolean} isOn */
const toggle = ({send}, name, label, input, isOn) =>
  html`<button type="button" class="button" data-do=${name} aria-pressed=${isOn} @click=${() => send(input)}>${label}</button>`;

/** @param {Panel} panel */
const leadsOn = ({state: {turn}, isAlone}) =>
  isAlone || !turn.round.number ? turn.round.next?.lesson === turn.round.lesson : true;

/** @param {State} state */
const isBegun = ({place, request}) => place.moves.length > 0 || request?.purpose === 'move';

/** The round's number. @param {Panel} panel */
export function roundName({state: {turn}, i18n: {t}, isFront, isAlone}) {
  if (isFront) return nothing;
  return html`<h1>${turn.round.number && !isAlone ? t('shop.round', turn.round) : t('shop.challenge')}</h1>`;
}

/** What the header always shows. @param {Panel} panel */
export function head(panel) {
  if (panel.isFront) return nothing;
  const {t} = panel.i18n;
  const {turn, hints} = panel.state;
  return html`${panel.classAddress ? html`<a class="quiet sp-class" href=${panel.classAddress}>${t('shop.class')}</a>` : nothing}
    ${button(panel, 'hint', t(hints < turn.round.hints.length ? 'shop.hint' : 'shop.solution'), {type: 'hint'}, 'quiet')}
    ${button(panel, 'undo', t('shop.undo'), {type: 'undo'}, 'quiet', !isBegun(panel.state))}`;
}

/** What a narrow window has in its menu. @param {Panel} panel */
export function more(panel) {
  if (panel.isFront) return nothing;
  const {t} = panel.i18n;
  return html`${button(panel, 'restart', t('shop.again'), {type: 'again'}, 'quiet', !isBegun(panel.state))}
    ${leadsOn(panel) ? button(panel, 'skip', t('shop.skip'), {type: 'next'}, 'quiet') : nothing}`;
}

/** The menu's entry for a mistake. @param {Panel} panel */
export function reportEntry({isFront, i18n, report}) {
  if (isFront) return nothing;
  return html`<button type="button" class="quiet" data-do="report" aria-haspopup="dialog" @click=${report}>${i18n.t('shop.report')}</button>`;
}

/** @param {Panel} panel */
export function ruleCard({state, i18n, send, isAtRest}) {
  const {rule} = state.turn.round;
  const {struck} = state.request?.place ?? state.place;
  if (!rule || !hasCard(state) || !(isAtRest || struck)) return nothing;
  return html`<button type="button" class="sp-card" aria-pressed=${struck} @click=${() => send({type: 'strike'})}>
    <span class="hidden">${i18n.t('shop.rule.strike')}</span> <span class="sp-rule-words">${breakable(rule[i18n.lang()])}</span></button>`;
}

/** @param {State} state */
export const isChoosing = ({selection}) => Boolean(selection.tool || selection.person || selection.letter);

/** The tools, or the targets of the one that is chosen. @param {Panel} panel */
export function tools(panel) {
  const {turn} = panel.state;
  if (isChoosing(panel.state))
    return html`${targets(panel)}${button(panel, 'cancel', panel.i18n.t('shop.cancel'), {type: 'tool', tool: ''}, 'quiet')}`;
  if (turn.offers.every(move => move === 'cure') && panel.isAtRest) return nothing;
  return html`${settings(panel)}${turn.round.tools.map(tool => toolButton(panel, tool))}`;
}

/** @param {Panel} panel */
function settings(panel) {
  const {turn, place} = panel.state;
  const moves = turn.round.settings.map(({id}) => `press ${id}`);
  const inForce = place.moves.findLast(move => moves.includes(move)) ?? moves[0];
  return turn.round.settings.map(({words}, i) =>
    toggle(panel, moves[i], words[panel.i18n.lang()], {type: 'move', move: moves[i]}, moves[i] === inForce),
  );
}

/** A tool that cannot be used now stays in its place, and a press on it is told why not. @param {Panel} panel @param {Tool} tool */
function toolButton(panel, tool) {
  const verbs = offersOf(panel.state.turn, tool).map(verbOf);
  const isOff = !verbs.length;
  /** @type {Input} */ const input = tool === 'wait' || isOff ? {type: 'move', move: tool} : {type: 'tool', tool};
  return button(
    panel,
    tool,
    panel.i18n.t(`shop.tool.${verbs.includes('restart') ? 'restart' : tool}`),
    input,
    'button',
    isOff,
  );
}

/** @param {Panel} panel */
function targets(panel) {
  const {turn, selection} = panel.state;
  const {tool, person, letter} = selection;
  // A template of their own keeps the letters' buttons from being reused, so the focus moves to the first choice.
  if (letter) return html`${deliveriesOf(turn, letter).map(move => deliveryButton(panel, move))}`;
  if (tool === 'deliver') return turn.scene.letters.map(it => letterButton(panel, it));
  if (person) return offersFor(turn, person).map(move => moveButton(panel, move));
  const offers = tool ? offersOf(turn, tool) : [];
  if (tool !== 'send') return offers.map(move => (move === 'cut' ? sideChooser(panel) : moveButton(panel, move)));
  const people = [...new Set(offers.map(move => targetsOf(move)[0]))];
  return people.map(id => button(panel, id, nameOf(id, turn), {type: 'press', kind: 'person', id}));
}

/** @param {Panel} panel */
function sideChooser(panel) {
  const {turn, selection} = panel.state;
  const move = ['cut', ...selection.side].join(' ');
  const servers = turn.scene.servers.map(({id}) =>
    toggle(panel, id, id, {type: 'press', kind: 'server', id}, selection.side.includes(id)),
  );
  return [servers, button(panel, 'cut off', panel.i18n.t('shop.move.cut'), {type: 'move', move}, 'button primary')];
}

/** @param {Panel} panel @param {string} move */
function moveButton(panel, move) {
  const {i18n} = panel;
  const {turn} = panel.state;
  const [id = '', server] = targetsOf(move);
  return button(panel, move, i18n.t(`shop.move.${verbOf(move)}`, {name: nameOf(id, turn), server}), {
    type: 'move',
    move,
  });
}

/** @param {Panel} panel @param {import('./types.js').Letter} letter */
function letterButton(panel, {id, srcs, words}) {
  const {i18n, state} = panel;
  const params = {words: words[i18n.lang()], from: srcs.map(src => nameOf(src, state.turn)).join(i18n.comma)};
  return button(panel, id, i18n.t('shop.move.deliver', params), {type: 'press', kind: 'letter', id});
}

/** @param {Panel} panel @param {string} move */
function deliveryButton(panel, move) {
  const [, server] = targetsOf(move);
  const label = panel.i18n.t(server ? 'shop.move.deliver.one' : 'shop.move.deliver.all', {server});
  return button(panel, move, label, {type: 'move', move});
}

/** This round gives away what the visitor invents in *Build it*. @param {Panel} panel */
const isBeforePaxos = ({state: {place, isPassed}, isAlone}) =>
  `${place.lesson}/${place.step}` === 'shop-post/twice' && !place.moves.length && !isPassed && !isAlone;

/** Where it goes from a result. The first way is the main one, unless the attempt is still open. The way on stands last. @param {Panel} panel */
export function waysOn(panel) {
  const {state, i18n} = panel;
  if (!(panel.isAtRest || panel.isAchieved) || isChoosing(state)) return nothing;
  if (isBeforePaxos(panel))
    return html`<a class="button sp-build" href="${BASE}/lessons/build-it">${i18n.t('shop.build')}</a>`;
  const isOver = panel.isAtRest && (Boolean(state.turn.ending) || !state.turn.offers.length);
  const ways = waysOf(panel, isOver);
  const inPlace = [...ways].sort(([, a], [, b]) => Number(a === 'next') - Number(b === 'next'));
  return inPlace.map(([key, type]) =>
    button(
      panel,
      type,
      i18n.t(key),
      type === 'cure' ? {type: 'move', move: type} : {type},
      isOver && type === ways[0][1] ? 'button primary' : 'button',
    ),
  );
}

/** @param {Panel} panel @param {boolean} isOver @returns {[key: string, type: 'again'|'strike'|'cure'|'next'][]} */
function waysOf(panel, isOver) {
  const {turn, place, isPassed, attack} = panel.state;
  const {round, ending} = turn;
  const next = !round.next ? 'shop.end' : round.next.lesson === round.lesson ? 'shop.on' : 'shop.next';
  /** @type {[string, 'next'][]} */ const on = isPassed && leadsOn(panel) ? [[next, 'next']] : [];
  /** @type {[string, 'again'][]} */ const again = [[place.struck ? 'shop.again.struck' : 'shop.again', 'again']];
  if (!isOver) return on;
  if (turn.offers.includes('cure')) return [['shop.cure', 'cure'], ...on];
  if (ending?.kind === 'broken') return [...on, ['shop.rule.back', 'strike']];
  if (place.struck) return `${place.moves}` === `${attack}` ? [...on, ...again] : [...again, ...on];
  const invitesAgain = ending?.words[panel.i18n.lang()].includes(panel.i18n.t('shop.again'));
  const afterWin = invitesAgain ? [...on, ...again] : on;
  if (!hasCard(panel.state)) return ending && ending.kind !== 'missed' ? afterWin : [...again, ...on];
  return attack.length ? [...on, ['shop.rule.remove', 'strike']] : [['shop.rule.remove', 'strike'], ...on];
}
