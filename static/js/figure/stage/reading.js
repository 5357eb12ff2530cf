/** All that a figure shows at a moment, in words: a table and some lists. What a lesson hides is left out. */

import {serversOf} from '../../core/leaders.js';
import {flyingMessages, ringOf} from './facts.js';
import {sidesOf, strengthOf, withHead} from '../board/headed.js';
import {laneLines, messageLines, phaseLines} from '../board/lists.js';
import {describeBoard, joined, STATE, TIMER} from '../board/table.js';

/** @import {Ctx, Shown, View} from '../../types.js' */
/** @import {Board, Operation, Row} from '../../lenses/shared/boards/types.js' */
/** @import {Reading} from '../board/text.js' */

/** While time runs, timers and messages change faster than anybody can read them.
 * @param {number} part from 0 to 1, or less where none runs @param {boolean} isPlaying @param {Ctx['i18n']['t']} t */
export function timerWords(part, isPlaying, t) {
  if (part < 0) return t('stage.table.timer.none');
  if (isPlaying) return t('stage.table.timer.runs');
  return t('stage.table.timer.at', {percent: Math.min(100, Math.floor(100 * part))});
}

/** Without a board, the rows say only what the ring shows. @param {Ctx} ctx @param {View} view @returns {Board} */
function ringBoard(ctx, view) {
  const present = ctx.shot?.present;
  const ids = serversOf(view, ctx.lens).filter(id => present?.includes(id) ?? true);
  const title = ctx.shot?.hidden.includes('roles') ? '' : undefined;
  return {kind: 'state', columns: [], rows: ids.map(id => withHead({id, title, sub: '', cells: {}}, view, ctx))};
}

/** Its side of a partition, and the other links from it that are cut. @param {Ctx} ctx @param {View} view @param {string} id */
function networkWords({i18n: {t}}, view, id) {
  const {groups, cut} = view.network;
  const sides = sidesOf(view, groups);
  const side = sides.findIndex(group => group.includes(id)) + 1;
  const isBeyond = (/** @type {string} */ other) => side > 0 && !sides[side - 1].includes(other);
  const nodes = joined(...cut.map(([src, dst]) => src === id && !isBeyond(dst) && dst));
  return joined(side > 0 && t('stage.table.side', {side}), nodes && t('stage.table.cut', {nodes}));
}

/** @param {Ctx} ctx @param {View} view */
function sideLines({lens, i18n: {t}}, view) {
  const {groups} = view.network;
  const isCounted = !lens.hidesCounts && sidesOf(view, groups).length > 0;
  return groups.map((group, i) => {
    const strength = isCounted && strengthOf(view, lens, group);
    const sum = strength ? joined(t('stage.side', strength), !strength.isEnough && t('stage.side.few')) : '';
    return [t('stage.table.side.has', {side: i + 1, nodes: joined(...group)}), sum].filter(Boolean).join('; ');
  });
}

/** @param {import('../../lenses/shared/boards/types.js').Money} money @param {Ctx['i18n']['t']} t */
export function moneyLine({accounts, notes}, t) {
  const balances = accounts.map(it => t(it.isLocked ? 'board.money.locked' : 'board.money.has', it));
  return [...balances, ...notes.map(({text}) => text)].join('; ');
}

/** Returns the lines for screen readers about what the table leaves out: the accounts' balances, and the lens's `spoken`
 * lines. @param {Board} board @param {Ctx['i18n']['t']} t */
const markLines = ({money, spoken = []}, t) => [...(money ? [moneyLine(money, t)] : []), ...spoken];

/** @param {Board} board @param {Ctx['i18n']['t']} t */
function remarkLines({kind, remark, columns}, t) {
  const isCut = kind === 'logs' && Number(columns[0]?.key) > 1;
  return [
    ...(remark && !remark.isKey ? [[remark.text, remark.sub].filter(Boolean).join(' ')] : []),
    ...(isCut ? [t('stage.table.window', {count: columns.length})] : []),
  ];
}

/** @param {Ctx} ctx @param {Shown & {view: View}} shown @param {{board: Board, operation: Operation|null}|null} found
 * @param {string} [held] the column that is being read, which stays even if it has nothing to say
 * @param {string[]} [drawnLines] what the picture shows besides its board @returns {Reading} */
export function readingOf(ctx, {view, time, playing}, found, held = '', drawnLines = []) {
  const {lens, i18n, shot} = ctx;
  const {t} = i18n;
  const shows = (/** @type {string} */ part) => !(shot ?? ctx.beat)?.hidden.includes(part);
  const drawn = shows('board') ? found : null;
  const board = drawn?.board ?? ringBoard(ctx, view);
  const partOf = (/** @type {Row} */ {id, timer}) => timer ?? ringOf(lens, view.nodes[id], time);
  const stateOf = (/** @type {Row} */ {id, sub}) => joined(sub, networkWords(ctx, view, id));
  const hasTimers = shows('timers') && (held === TIMER || board.rows.some(row => partOf(row) >= 0));
  const state = held === STATE || board.rows.some(stateOf) ? stateOf : undefined;
  const timer = hasTimers ? (/** @type {Row} */ row) => timerWords(partOf(row), playing, t) : undefined;
  const operation = shows('phases') && drawn?.operation;
  const flying = shows('messages') && !playing ? flyingMessages(ctx, view) : [];
  const marks = shot ? [] : markLines(board, t);
  return {
    caption: t(drawn ? `stage.board.${board.kind}` : 'stage.table.nodes'),
    table: drawn || state || timer ? describeBoard(board, t, {state, timer}) : null,
    lists: {
      remarks: {title: '', lines: [...new Set([...drawnLines, ...marks, ...remarkLines(board, t)])]},
      phases: {title: operation ? operation.title : '', lines: operation ? phaseLines(operation, t) : []},
      lanes: {title: t('stage.table.lanes'), lines: board.lanes ? laneLines(board.lanes, t) : []},
      sides: {title: t('stage.table.sides'), lines: sideLines(ctx, view)},
      messages: {title: t('stage.table.messages'), lines: messageLines(flying, lens, i18n)},
    },
  };
}
