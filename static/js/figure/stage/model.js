/** From a view to what the figures show: the one place where the stage asks the lens about state. */

import {clientName, statusWord} from '../../core/words.js';
import {roleAt, standingOf} from '../board/headed.js';
import {lastOutput} from '../../lenses/zookeeper/output.js';
import {shortPath} from '../../lenses/shared/znode-requests.js';
import {candidateHue, shortText} from '../../lenses/values.js';
import {hasFace} from '../faces.js';
import {clockText, patienceOf, ringOf} from './facts.js';
import {inFocus, measureOfClient} from './measures.js';
import {isDirected} from './shot.js';
import {markOf, pendingVerb} from '../../core/pending.js';

export {flyingMessages} from './facts.js';

/** @import {Ctx, Here, Lens, NodeView, View} from '../../types.js' */
/** @typedef {import('./layout.js').Layout} Layout */

/**
 * @param {Ctx} ctx @param {View} view @param {string} id @param {number} time @param {Layout} box
 * @param {{event: any, age: number}[]} recent @param {import('../../types.js').Fields} [about] what the board follows
 */
export function nodeModel(ctx, view, id, time, box, recent, about) {
  const {lens, i18n} = ctx;
  const node = view.nodes[id];
  const service = node.services[lens.service] ?? {state: {}, timers: {}, busyUntil: 0};
  const state = (about && lens.stateAbout?.(service.state, about)) || service.state;
  const here = {view, id, time, i18n};
  const down = node.status === 'crashed';
  const standing = down ? 'follows' : standingOf(lens, state);
  /** @type {import('../../types.js').NodeSign[]} */
  const signs = down ? [] : [...byzantineSigns(node, i18n), ...lens.signs(state, here)];
  const lines = down ? [] : lens.lines(state, here);
  const holding =
    down || node.status === 'paused' || standing === 'looks' ? null : (lens.holding?.(state, here) ?? null);
  const basket = down ? null : (lens.apples?.(state, here) ?? null);
  const keepsValue = lens.isStore && lens.isValuesOnly; // on its disk, which nothing else shows
  const value =
    (down && !keepsValue) || standing === 'looks' ? '' : holdingText(holding) || lens.centre(state, i18n, here);
  const told = pendingVerb(ctx, id);
  const timesOut = markOf(ctx, id) === 'timer' || Boolean(ctx.shot?.timingOut.includes(id));
  const player = ctx.players?.[id] ?? ''; // in a class
  const words = [
    roleText(ctx, view, id, state, signs),
    ...signs.filter(s => s.since !== undefined).map(s => `${s.title} ${i18n.span(Math.max(0, time - (s.since ?? 0)))}`),
  ];
  return {
    status: node.status,
    told,
    player,
    backs: down || told === 'crash' ? '' : backedHue(lens, view, state) || (lens.tint?.(state, here) ?? ''),
    waitsFor: node.status === 'up' ? (lens.waitsFor?.(state, here) ?? '') : '',
    standing: lens.isObserver?.(id) ? 'observes' : standing,
    isOutside: Boolean(lens.isOutsider?.(id, statesOf(view, lens))),
    down,
    signs: withPadlock(signs, holding),
    eraText: down ? '' : eraWords(ctx, state),
    lines,
    value,
    timer: timesOut ? 1 : ringOf(lens, node, time),
    flash: flashOf(ctx, id, recent),
    chosen: timesOut || ctx.selection.get().node === id,
    roleText: (told === 'crash' ? [i18n.t('stage.status.crashed')] : words)
      .slice(player ? 1 : 0, box.alone ? undefined : 1)
      .filter(Boolean)
      .join(' · '), // a player's name takes the role's place
    isRunning: isRunning(ctx),
    aria: spokenDescription(
      ctx,
      here,
      [player, ...words, basket?.title ?? holding?.title ?? value],
      state,
      lines,
      signs,
      down,
    ),
  };
}

/** @param {View} view @param {import('../../types.js').Lens} lens */
const statesOf = (view, {service}) => Object.values(view.nodes).flatMap(({services}) => services[service]?.state ?? []);

/** Term 0 is not worth a word, unless a step has it in focus. @param {Ctx} ctx @param {import('../../types.js').Fields} state */
const eraWords = (ctx, state) => ctx.lens.eraText(state, ctx.i18n, inFocus(ctx, 'era').includes('era 0'));

/** While votes are counted, who has voted for a candidate wears its colour, as it does itself. @param {import('../../types.js').Lens} lens
 * @param {View} view @param {import('../../types.js').Fields} state */
function backedHue(lens, view, state) {
  const id = lens.backs?.(state);
  const candidate = id ? view.nodes[id] : undefined;
  const its = candidate?.services[lens.service]?.state;
  const isCounting = id && candidate?.status === 'up' && its && lens.standing(its) === 'looks';
  return isCounting && lens.era(its) === lens.era(state) ? candidateHue(id) : '';
}

/** The mask of a Byzantine node: for people to see, not for other nodes. @param {NodeView} node @param {import('../../types.js').Ctx['i18n']} i18n
 *  @returns {import('../../types.js').NodeSign[]} */
const byzantineSigns = ({byzantine}, i18n) =>
  byzantine ? [{sign: 'lies', title: i18n.t('stage.lies', {lie: i18n.t(`stage.lie.${byzantine}`)})}] : [];

/** Returns a node's status icons (`signs`), with all its locks, including a locked account, replaced by a single padlock.
 * @param {import('../../types.js').NodeSign[]} signs
 * @param {import('../../types.js').Holding|null} holding */
function withPadlock(signs, holding) {
  const lock = signs.find(({sign}) => sign === 'lock') ?? (holding?.locked && holding);
  return [...(lock ? [{sign: 'padlock', title: lock.title}] : []), ...signs.filter(({sign}) => sign !== 'lock')];
}

/** An account and its balance. @param {import('../../types.js').Holding|null} holding */
const holdingText = holding => (holding ? `${holding.label} ${holding.value}`.trim() : '');

/** Everything about a node that the picture shows, in words. @param {Ctx} ctx @param {Here} here @param {string[]} words
 *  @param {any} state @param {import('../../types.js').NodeLine[]} lines @param {import('../../types.js').NodeSign[]} signs @param {boolean} down */
function spokenDescription(ctx, here, words, state, lines, signs, down) {
  const {id} = here;
  const isBoardHidden = ctx.shot?.hidden.includes('board');
  const isSwitch = ctx.story?.hasMoves && ctx.actions?.enabled('node.click', id) === true; // Enter opens no menu there
  return [
    isSwitch ? ctx.i18n.t(down ? 'stage.node.restart' : 'stage.node.crash', {node: id}) : id,
    ...words.filter((word, i) => !words.slice(0, i).some(earlier => earlier.includes(word))),
    eraWords(ctx, state),
    ...(isBoardHidden ? [] : [logText(ctx, state, here, down), ...lines.map(l => `${l.label} ${l.value}`.trim())]),
    ...signs.filter(s => s.since === undefined).map(s => s.title),
  ]
    .filter(Boolean)
    .join(', ');
}

/** The age of a node's latest time-out or restart, 0 to 1. A lesson shows none of an earlier step.
 * @param {Ctx} ctx @param {string} id @param {{event: any, age: number}[]} recent */
function flashOf({lens, shot}, id, recent) {
  const own = recent.filter(({event: e}) => e.kind !== 'drop' && e.node === id && e.service === lens.service);
  return own.findLast(({event}) => event.seq > (shot?.since ?? 0))?.age ?? 0;
}

/** How long its log is, and how much of it is committed. Of a crashed node, what is left on its disk: what else it knew is
 *  gone. An empty log is not worth a word, and of a run that logs tell nobody knows what servers stored.
 *  @param {Ctx} ctx @param {import('../../types.js').Fields} state @param {Here} here @param {boolean} down */
function logText({lens, i18n}, state, here, down) {
  const counted = lens.countLog ? lens.countLog(state, here) : countEntries.call(lens, state);
  if (!counted) return '';
  const kind = down ? '.crashed' : counted.commit === undefined ? '.entries' : '';
  const own = `note.${lens.service}.log${kind}`;
  const upTo = lens.compacted?.(state);
  return [
    upTo ? i18n.t('stage.node.snapshot', {index: upTo}) : '',
    counted.entries ? i18n.t(i18n.has?.(own) ? own : `stage.node.log${kind}`, counted) : '',
  ]
    .filter(Boolean)
    .join(', ');
}

/** @this {import('../../types.js').Lens} @param {import('../../types.js').Fields} state */
function countEntries(state) {
  const entries = this.entries(state);
  if (!entries) return null;
  let [commit, above] = [0, entries.length];
  while (commit < above) {
    const middle = (commit + above) >> 1;
    if (this.cell(entries[middle], middle, state).committed) commit = middle + 1;
    else above = middle;
  }
  return {entries: entries.length, commit};
}

/** @param {Ctx} ctx @param {View} view @param {string} id @param {import('../../types.js').Fields} state
 * @param {import('../../types.js').NodeSign[]} signs */
function roleText(ctx, view, id, state, signs) {
  const {i18n} = ctx;
  const node = view.nodes[id];
  const role = node.status === 'up' ? roleAt(ctx, view, id, state) : statusWord(ctx, node);
  // It stands first, because a narrow label keeps only its first words.
  const blocked = signs.some(({sign}) => sign === 'blocked') ? i18n.t('stage.status.blocked') : '';
  const more = [
    clockText(node, i18n),
    node.byzantine ? i18n.t(`stage.lie.${node.byzantine}`) : '',
    node.trap ? i18n.t('stage.trap') : '',
  ];
  return [...(node.status === 'up' ? [blocked, role] : [role, blocked]), ...more].filter(Boolean).join(' · ');
}

/** @param {Ctx} ctx @param {View} view @param {string} id @param {number} time */
export function clientModel(ctx, view, id, time) {
  const {lens, i18n} = ctx;
  const node = view.nodes[id];
  const {state = {}} = node.services[lens.client] ?? {};
  const told = node.status === 'up' ? (lens.told?.(state, {view, id, time, i18n}) ?? null) : null;
  const measure = measureOfClient(ctx, view, id, time);
  const own =
    told?.note ??
    (node.status === 'up' ? clientNote(lens, i18n, state) || null : i18n.t(`stage.status.${node.status}`));
  const note = own ?? outputNote(ctx, state, id);
  const watches = node.status === 'up' ? (lens.watches?.(state, i18n) ?? []) : [];
  const watching = watches.length ? i18n.t('stage.client.watches', {paths: watches.join(', ')}) : '';
  return {
    name: clientName(id, i18n),
    status: node.status,
    asked: pendingVerb(ctx, id),
    waiting: patienceOf(lens, node, time),
    note,
    watching,
    onlyWatches: !told && onlyWatches(ctx, state, id),
    watchedPaths: watching && i18n.t('stage.client.watches', {paths: lens.watches?.(state).join(', ')}),
    measure,
    told,
    hasFace: hasFace(id),
    chosen: ctx.selection.get().node === id,
    isRunning: isRunning(ctx),
    aria: [i18n.t(note ? 'stage.client.aria' : 'stage.client.name', {client: id, note}), watching, measure[0]]
      .filter(Boolean)
      .join(', '),
  };
}

/** What it asks, or what it was answered last. @param {Lens} lens @param {import('../../types.js').Ctx['i18n']} i18n @param {any} state */
function clientNote(lens, i18n, state) {
  const request = state.pending ?? state.answers?.at(-1);
  if (!request) return '';
  const {key, result} = request;
  const isRead = request.op === 'get';
  const op = requestText(lens, i18n, request);
  if (state.pending) return isRead ? i18n.t('stage.client.reads', {key}) : i18n.t('stage.client.asks', {op});
  if (lens.refuses(result)) return i18n.t('stage.client.refused', {op});
  if (request.op === 'propose') return i18n.t('stage.client.told', {result: shortText(result)});
  if (!isRead) return i18n.t('stage.client.got', {op});
  return i18n.t((result ?? null) === null ? 'stage.client.read.nothing' : 'stage.client.read', {
    key,
    result: shortText(result),
  });
}

/** The name of a sequential znode, which a label spells as messages and the board do. */
const SEQUENTIAL = /[\w/.-]*(?<!\d)0\d{9}\b/g;

/** Returns the last output of a ZooKeeper client, for its label in a lesson that shows no terminals. Elsewhere returns ''.
 * @param {Ctx} ctx @param {import('../../types.js').Fields} state @param {string} id */
function outputNote({shot, i18n}, {output, phase, typing, tasks = {}}, id) {
  if (!isDirected(shot) || !output?.length) return '';
  if (phase === 'closed') return i18n.t('stage.client.no-session');
  if (shot?.hidden.includes('output')) return '';
  const [oldest] = Object.keys(tasks);
  if (!typing && output.at(-1).task < Number(oldest)) return ''; // an earlier program has printed it
  const lines = output.map((/** @type {{text: string}} */ {text}) => ({text: text.replace(SEQUENTIAL, shortPath)}));
  const said = lastOutput(lines, id, op => i18n.t(typing ? 'stage.client.asks' : 'stage.client.got', {op}));
  const hasWorked = said === 'works' && tasks[oldest]?.waits?.waits !== 'sleep'; // the barrier prints nothing then
  return hasWorked ? i18n.t('stage.client.worked') : said;
}

/** Whether a program waits for a watch, and has printed nothing in this step of a lesson.
 * @param {Ctx} ctx @param {import('../../types.js').Fields} state @param {string} id */
function onlyWatches({shot, store, lens}, {tasks = {}, output}, id) {
  if (shot?.since === undefined || !Object.values(tasks).some(({waits}) => waits?.paths?.length)) return false;
  const before = store.viewAt(shot.since)?.nodes[id]?.services[lens.client]?.state.output;
  return before?.at(-1)?.number === output?.at(-1)?.number;
}

/** A request without the signs that abbreviate it in a log. @param {Lens} lens @param {import('../../types.js').Ctx['i18n']} i18n
 * @param {any} request */
function requestText(lens, i18n, request) {
  const {op, key, value} = request;
  if (op === 'transfer') return i18n.t('stage.client.transfer', {amount: String(value ?? '').replace(/^-/, '')});
  return op === 'delete' ? i18n.t('stage.client.delete', {key}) : lens.say('op', request, i18n);
}

/** Whether time goes on. It does not while a story's last beat rests, so names for screen readers are renewed then.
 * @param {import('../../types.js').Ctx} ctx */
function isRunning({playhead}) {
  const player = playhead?.player;
  const rests = player?.beat && player.isLast && player.hasMoved && player.state.name !== 'ended';
  return Boolean(playhead?.playing) && !rests;
}
