/** The page itself: selecting, help, language, theme, panels. */

import {failAsOffline} from '../../core/refused.js';
import {addressWithCode, isHere} from '../../core/server.js';
import {pictureIn} from '../../figure/choice.js';
import {flyingMessages} from '../../figure/stage/facts.js';
import {isCopyOf} from '../../figure/stage/touchable.js';
import {members, message} from './common.js';

/** @typedef {import('../../types.js').Ctx} Ctx */

const select = {
  id: 'page.select',
  label: 'actions.select',
  shortcut: '1 – 9',
  group: 'page',
  keys: ['1', '2', '3', '4', '5', '6', '7', '8', '9'],
  /** @param {Ctx} ctx @param {string} [key] @returns {true|string} */
  enabled: (ctx, key) => (key && !members(ctx)[Number(key) - 1] ? 'actions.why.no-such-node' : true),
  /** @param {Ctx} ctx @param {string} key */
  run(ctx, key) {
    const id = members(ctx)[Number(key) - 1];
    if (id) ctx.selection.set({node: id, message: 0});
  },
};

/** The messages of the protocol on stage. Where a mark hits all copies of one, they count once. @param {Ctx} ctx */
function messagesOnStage(ctx) {
  const {view} = ctx.playhead.shown;
  const all = view ? flyingMessages(ctx, view) : [];
  if (!ctx.hands?.collectsMarks) return all;
  return all.filter(m => !all.some(other => other.id < m.id && isCopyOf(ctx, m, other)));
}

const nextMessage = {
  id: 'page.message',
  label: 'actions.next-message',
  shortcut: 'M',
  keys: ['m', 'M'],
  group: 'page',
  /** @param {Ctx} ctx @returns {true|string} */
  enabled: ctx => (messagesOnStage(ctx).length ? true : 'actions.why.no-message'),
  /** The next message in flight becomes the selected one. In the quiet view, time stops as at a touch. @param {Ctx} ctx */
  run(ctx) {
    if (ctx.layers.isFolded && ctx.hands?.isOffered && ctx.hands.mode === 'running') ctx.actions.run('time.stop');
    const ids = messagesOnStage(ctx).map(({id}) => id);
    const after = ids.find(id => id > ctx.selection.get().message) ?? ids[0] ?? 0;
    ctx.selection.set({message: after});
  },
};

const open = {
  id: 'page.open',
  label: 'actions.open',
  shortcut: 'Enter',
  keys: ['Enter'],
  group: 'page',
  /** @param {Ctx} ctx @returns {true|string} */
  enabled(ctx) {
    const chosen = ctx.selection.get();
    return chosen.node || message(ctx, chosen.message) ? true : 'actions.why.choose-node';
  },
  /** The menu of what is selected. @param {Ctx} ctx */
  run(ctx) {
    const chosen = ctx.selection.get();
    if (message(ctx, chosen.message)) ctx.dialogs.message(chosen.message);
    else ctx.dialogs.node(chosen.node);
  },
};

/** Closes a dialog, or else a panel that covers the stage, or else ends the selection. @param {Ctx} ctx */
function leave({dialogs, layers, selection}) {
  if (dialogs.close()) return;
  if (layers.isCovering) layers.toggle('panel', false);
  else selection.set({node: '', message: 0});
}

/** @param {string} id @param {string} shortcut @param {string[]} keys @param {(ctx: Ctx) => any} run */
const pageAction = (id, shortcut, keys, run) => ({
  id: `page.${id}`,
  label: `actions.${id}`,
  shortcut,
  keys,
  group: 'page',
  enabled: () => /** @type {true} */ (true),
  run,
});

const pair = {
  ...pageAction('pair', 'S', ['s', 'S'], ctx => ctx.showing.toggle()),
  enabled: (/** @type {Ctx} */ ctx) =>
    ctx.lenses.names.length > 1 ? /** @type {true} */ (true) : 'actions.why.one-protocol',
};

/** Asks which two. */
const compare = {
  id: 'page.compare',
  label: 'actions.pair',
  group: 'page',
  enabled: pair.enabled,
  run: (/** @type {Ctx} */ ctx) => ctx.dialogs.pairs(),
};

/** Goes straight to the pair that the protocol on stage belongs to. */
const compareOwn = {
  id: 'page.compareOwn',
  label: 'actions.pair',
  group: 'page',
  enabled: (/** @type {Ctx} */ {showing}) =>
    showing.ownPair && !showing.pair ? /** @type {true} */ (true) : 'actions.why.unknown',
  async run(/** @type {Ctx} */ ctx) {
    const {ownPair = []} = ctx.showing;
    const {compareAfresh} = await import('./compare.js').catch(failAsOffline);
    await compareAfresh(ctx, ownPair);
  },
};

const details = {
  ...pageAction('details', 'V', ['v', 'V'], ctx => ctx.layers.toggleDetails()),
  enabled: (/** @type {Ctx} */ ctx) => (ctx.layers.hasSwitch ? /** @type {true} */ (true) : 'actions.why.unknown'),
};

/** The *Line up* action, which switches between the ring and rows that show the servers' whole logs. It toggles the
 * picture that is on screen, because a scenario may already have chosen rows. */
const lineUp = {
  ...pageAction('lineUp', 'U', ['u', 'U'], ctx => {
    ctx.showing.isLinedUp = pictureIn(ctx, ctx.playhead.shown.view) !== 'lined';
    ctx.playhead.changed({all: true});
  }),
  id: 'view.lineUp',
  label: 'actions.line-up',
  enabled: (/** @type {Ctx} */ ctx) =>
    pictureIn(ctx, ctx.playhead.shown.view) === 'details' ? 'actions.why.no-shelves' : /** @type {true} */ (true),
};

/** While a class is held in a room, its usual drivers are viewers. They can still open a class of their own. A viewer of the
 * live room gets a fresh cluster, as on every other page. @param {Ctx} ctx */
const mayTeach = ({page, store}) =>
  store.you.role === 'driver' || store.room.id === 'live' || (store.people.inClass && page.token);

/** The room, or a copy of it, becomes a class's: its driver leads it. */
const teach = {
  id: 'page.class',
  label: 'actions.class',
  group: 'page',
  enabled: (/** @type {Ctx} */ ctx) =>
    mayTeach(ctx) && !document.body.dataset.seat && !isHere(ctx.store.room.id)
      ? /** @type {true} */ (true)
      : 'actions.why.class',
  run: async (/** @type {Ctx} */ ctx) => (await import('./open-class.js').catch(failAsOffline)).openClass(ctx),
};

/** On the workbench, the sentences are about the reader's own code. */
const report = {
  ...pageAction('report', '', [], ctx => ctx.dialogs.report()),
  enabled: () => (addressWithCode ? 'actions.why.unknown' : /** @type {true} */ (true)),
};

export const pageActions = [
  select,
  nextMessage,
  open,
  pageAction('escape', 'Esc', ['Escape'], leave),
  pair,
  compare,
  compareOwn,
  details,
  lineUp,
  teach,
  report,
  pageAction('export', '', [], ctx => ctx.dialogs.exports()),
  pageAction('search', '', [], () => document.getElementById('search')?.click()),
  pageAction('help', '?', ['?'], ctx => ctx.dialogs.help()),
  pageAction('language', 'L', ['l', 'L'], ctx => ctx.page.nextLang()),
  pageAction('theme', 'T', ['t', 'T'], ctx => ctx.page.nextTheme()),
  ...[
    ['panel', 'P'],
    ['diagram', 'D'],
    ['tools', 'O'],
  ].map(([name, key]) => pageAction(name, key, [key.toLowerCase(), key], ctx => ctx.layers.toggle(name))),
  pageAction('branches', '', [], ctx => ctx.dialogs.branches()),
];
