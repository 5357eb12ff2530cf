/** One level: decide what a changed rule does, and prove it by playing the network. */

import {render} from '../../../vendor/lit-html/lit-html.js';
import {entitle} from '../../core/base.js';
import {focusPart} from '../../core/focus.js';
import {isShortcut, isUndo, keyOf} from '../../core/keys.js';
import {Asking} from '../../figure/asking.js';
import {Lenses} from '../../figure/lenses.js';
import {levelContext} from './context.js';
import {byId, startPage} from '../../pages/page.js';
import {assigned} from '../progress/assigned.js';
import {assignmentBar} from '../progress/barplace.js';
import {Game} from './game.js';
import {loadStage} from './stage.js';
import {countText, waitingText} from './telling.js';
import {pageView} from './view.js';

const root = byId('level');
/** @type {import('./types.js').Level} */
const level = JSON.parse(root.dataset.level ?? '');
const lenses = new Lenses().load();
/** @type {Game} */
let game;
/** @type {ReturnType<typeof loadContext>|undefined} */
let context;

/** @param {import('../../types.js').I18n} i18n */
async function loadContext(i18n) {
  const ctx = levelContext(i18n, await lenses, level);
  await loadStage(ctx, level);
  return ctx;
}

/** Draws the page. It scrolls only to what a press has asked for. @param {string} [focus] */
function draw(focus) {
  const hadFocus = root.contains(document.activeElement);
  const wasOver = Boolean(root.querySelector('.lv-outcome'));
  render(pageView(game), root);
  if (hadFocus && !focus && !root.contains(document.activeElement)) byId('undo').focus();
  /** @type {HTMLElement|null} */ const element = focus ? root.querySelector(focus) : null;
  element?.focus({preventScroll: true});
  element?.scrollIntoView({block: focus === '.suggested' ? 'nearest' : 'start'});
  if (!wasOver && !element) showOutcome();
}

/** In a short window the words under the figure are out of sight, and with them that the level is won or lost. */
function showOutcome() {
  const outcome = root.querySelector('.lv-outcome');
  const {top = 0, bottom = 0} = outcome?.getBoundingClientRect() ?? {};
  if (!outcome || (top >= 0 && bottom <= innerHeight)) return;
  focusPart(outcome);
  outcome.scrollIntoView({block: 'end'});
}

/** @param {KeyboardEvent} event */
function pressKey(event) {
  const key = keyOf(event);
  if (game.isAsked || !(isUndo(event) || isShortcut(event))) return;
  if (key === 'u' || isUndo(event)) game.undo();
  else if (key === 'h' && game.attempt.position.outcome !== 'won') game.hint();
  else if (/^[1-9]$/.test(key)) game.figure.focus(Object.keys(game.frame.nodes)[Number(key) - 1]);
  else if (key === 'm') game.figure.find('.lv-deliver')?.focus();
}

startPage(async ({i18n}) => {
  const ctx = await (context ??= loadContext(i18n));
  if (!game) {
    game = new Game(ctx, level, draw);
    document.addEventListener('keydown', pressKey);
    const words = () => [waitingText(game), countText(game)].join(i18n.gap);
    new Asking(game.figure.root, i18n, () => [{stage: game.figure.stage.picture, words: words()}]);
    if (assigned) byId('content').prepend(assignmentBar(i18n, `level:${level.name}`));
    game.attempt.ask('play', []).catch(() => {}); // a static site starts its program while the learner reads
  }
  entitle(`${i18n.t('levels.changed')}${level.title[i18n.lang()]} · Quorumscope`);
  draw();
});
