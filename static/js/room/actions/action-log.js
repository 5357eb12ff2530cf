/** This tab's actions on the branch that it shows: what Undo takes back, and what Back and a shared link tell.
 * It outlasts a reload. */

import {inTab} from '../../core/keeping.js';

/** @import {Ctx} from '../../types.js' */
/**
 * @typedef {object} LoggedAction
 * @property {number} seq the event before it
 * @property {number} time
 * @property {import('../../core/wire.js').Mark[]} marks with which it was given while time stood, or none
 * @property {[service: string, picture: string]} tab on which it was done
 * @property {import('../../figure/story/types.js').Origin} [origin] of its story, if it had one
 */
/** What the stages show. @typedef {{names: string[], picture: string}} Tab */
/** The state just before a *Start over*, kept for Undo: the moment, its actions, the tab, and the marks if time stood.
 * @typedef {{at: import('../../core/wire.js').At, life?: string, actions: LoggedAction[], isPrivate: boolean, tab: Tab,
 *   marks: LoggedAction['marks']|null}} StartOver */
/** `life` tells apart rooms of the same name. @typedef {{branch: string, life?: string, actions: LoggedAction[], startOvers?: StartOver[]}} Log */

const MAX_ACTIONS = 1000;
/** A copy has no more earlier branches (app/rooms/tree.py). */
const MAX_START_OVERS = 3;

/** @type {WeakMap<Ctx['store'], Log|null>} */ const logs = new WeakMap();

/** @param {Ctx['store']} store */
const keyOf = store => `quorumscope.actions.${store.room?.id}`;

/** The log, if it is about this branch. @param {Ctx['store']} store */
function logOf(store, branch = store.branch) {
  if (!logs.has(store)) logs.set(store, inTab.readJson(keyOf(store)));
  const log = logs.get(store);
  return log && log.branch === branch && log.life === store.room?.life ? log : null;
}

/** @param {Ctx['store']} store @param {Log} log */
function keep(store, log) {
  logs.set(store, log);
  inTab.write(keyOf(store), log);
}

/** Oldest first. @param {Ctx['store']} store @returns {LoggedAction[]} */
export const loggedActions = (store, branch = store.branch) => logOf(store, branch)?.actions ?? [];

/** @param {Ctx['store']} store @param {LoggedAction[]} actions @param {string} [branch] that they are on
 * @param {string} [from] the branch that it has come from */
export function keepActions(store, actions, branch = store.branch, from = branch) {
  const startOvers = logOf(store, from)?.startOvers;
  keep(store, {branch, life: store.room?.life, actions: actions.slice(-MAX_ACTIONS), startOvers});
}

/** Remembers what *Start over* or *Back to the room* is about to leave. @param {Ctx} ctx @param {Tab} tab
 * @returns {() => void} to be called when the fresh cluster is on screen */
export function logStartOver({store, playhead}, {names, picture}) {
  const {branch, head, now, isPrivate, room} = store;
  const at = {branch, seq: head, time: now};
  const {actions = [], startOvers: earlier = []} = logOf(store) ?? {};
  const marks = playhead.mayDrive ? playhead.arrangement : null;
  const left = {at, life: room.life, actions, isPrivate, tab: {names, picture}, marks};
  const startOvers = [...earlier, left].slice(-MAX_START_OVERS);
  return () => keep(store, {branch: store.branch, life: store.room.life, actions: [], startOvers});
}

/** The latest *Start over*, if there is still a way back. There always is between one's own copy and the shared room.
 * @param {Ctx['store']} store */
export function lastStartOver(store) {
  const last = logOf(store)?.startOvers?.at(-1);
  const isKept = store.branches?.some(({id}) => id === last?.at.branch) || store.isPrivate !== last?.isPrivate;
  return isKept ? last : undefined;
}

/** Makes the log what it was before the latest *Start over*. @param {Ctx['store']} store @param {string} branch that shows its run again */
export function undoStartOver(store, branch) {
  const startOvers = logs.get(store)?.startOvers ?? [];
  const {life, actions} = startOvers[startOvers.length - 1];
  keep(store, {branch, life, actions, startOvers: startOvers.slice(0, -1)});
}

/** An action in the past replaces those after it. @param {Ctx} ctx @param {import('../../core/wire.js').At} at the moment before it
 * @param {string} branch on which it has landed @param {LoggedAction['marks']} marks */
export function logAction({store, lens, showing, playhead}, {branch: from, seq, time}, branch, marks) {
  const earlier = loggedActions(store, from).filter(action => action.seq < seq);
  const tab = /** @type {LoggedAction['tab']} */ ([lens?.service, showing?.picture]);
  keepActions(store, [...earlier, {seq, time, marks: marks.filter(fitsRoom), tab}], branch, from);
  playhead.changed({transport: true});
}

/** @param {Ctx['store']} store @param {LoggedAction['origin']} origin of the latest action's story */
export function logStory(store, origin) {
  const actions = loggedActions(store);
  const last = actions.at(-1);
  if (last && origin && origin.since >= last.seq) keepActions(store, [...actions.slice(0, -1), {...last, origin}]);
}

/** Whether the room would pass a mark on (app/rooms/wire.py). @param {import('../../core/wire.js').Mark} mark */
const fitsRoom = ({commands}) => commands.length <= 24 && commands.every(text => text.length <= 600);
