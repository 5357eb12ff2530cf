/** PBFT's board and phases: how far each number has come at each replica, and what a liar has told whom. */

import {bodyOf} from '../../core/events.js';
import {limits, need as quorumOf} from './situations.js';
import {commandText, eraLook} from '../values.js';
import {commandWords} from '../shared/boards/logs.js';
import {numberedBoard, requestsOf, stepsOf} from '../shared/boards/numbered.js';

/** @import {Fields, I18n} from '../../types.js' */
/** @import {Moment} from '../shared/boards/moment.js' */
/** @import {Board, BoardCell, Note, Operation, Row} from '../shared/boards/types.js' */

const STAGES = ['', 'pre-prepared', 'prepared', 'committed'];
/** @type {BoardCell['look'][]} */
const LOOKS = ['none', 'dashed', 'hollow', 'solid'];
/** Messages that say which request has which number. */
export const ORDERS = new Set(['PrePrepare', 'Prepare', 'Commit']);

/** @param {Moment} moment */
const faultyOf = ({lens}) => Number(lens.described.options?.faulty ?? 1);
/** @param {Moment} moment */
const needOf = moment => quorumOf(moment.members.length, faultyOf(moment));
/** The pre-prepare that it holds for a number. @param {Fields} s @param {number} n @returns {Fields|undefined} */
const orderAt = (s, n) => (n > s.executed ? s.log?.[n] : undefined) ?? s.prepared?.[n]?.prePrepare;
/** @param {Fields} s */
const numbersOf = s => Object.keys({...s.log, ...s.prepared}).map(Number);
/** @param {Fields} order a pre-prepare @param {I18n} i18n */
export const orderWords = (order, i18n) => commandWords(commandText(order.request?.command), i18n);
/** How many of these prepares or commits are for the order. @param {Fields|undefined} heard @param {Fields} order */
const fitting = (heard, {digest}) => Object.values(heard ?? {}).filter(one => (one.digest ?? one) === digest).length;

/** An index of STAGES. @param {Moment} moment @param {Fields} s @param {number} n */
function stageOf(moment, s, n) {
  const order = orderAt(s, n);
  if (n <= s.executed) return 3;
  if (!order) return 0;
  if (s.prepared?.[n]?.prePrepare.view !== order.view) return 1;
  return order.view === s.view && fitting(s.commits?.[n], order) >= needOf(moment) ? 3 : 2;
}

/** @param {Moment} moment @returns {Operation[]} */
export function operations(moment) {
  const change = viewChange(moment);
  const isHeld = change.some(({at, steps, failed}) => at < steps.length && !failed) || Boolean(limits(moment)?.isStuck);
  const requests = requestsOf(moment).map(one => request(moment, one, isHeld));
  return [...change, ...requests].sort((a, b) => a.about?.view - b.about?.view || a.about?.n - b.about?.n);
}

/** Under the number that most replicas give it. @param {Moment} moment @param {ReturnType<typeof requestsOf>[0]} asked
 * @param {boolean} isHeld whether no view can go on now @returns {Operation} */
function request(moment, {key, client, serial, op, s}, isHeld) {
  const isIt = (/** @type {Fields|undefined} */ command) => command?.client === client && command.serial === serial;
  const states = moment.members.map(id => moment.state(id));
  const held = states.flatMap(its =>
    numbersOf(its)
      .filter(n => isIt(orderAt(its, n)?.request?.command))
      .map(n => ({n, view: orderAt(its, n)?.view, stage: stageOf(moment, its, n)})),
  );
  const [same = []] = held.map(one => held.filter(({n}) => n === one.n)).sort((a, b) => b.length - a.length);
  const replies = Object.values(s.replies ?? {});
  const counts = [
    same.length,
    same.filter(({stage}) => stage > 1).length,
    states.filter(its => its.sessions?.[client]?.serial >= serial).length,
    Math.max(0, ...replies.map(result => replies.filter(other => other === result).length)),
  ];
  const needs = [needOf(moment), needOf(moment), faultyOf(moment) + 1, faultyOf(moment) + 1];
  const passed = counts.findLastIndex((have, i) => have >= needs[i]) + 1;
  const at = !s.pending ? 5 : passed || same.length ? passed + 1 : 0;
  const names = ['request', 'step.pre-prepare', 'step.prepare', 'step.execute', 'step.reply'];
  const steps = stepsOf(moment, names, at, {have: counts[at - 1], need: needs[at - 1]});
  const title = commandWords(commandText(op), moment.i18n);
  const view = same[0]?.view ?? Math.max(...states.map(its => its.view ?? 0));
  return {key, client, serial, title, steps, at, failed: isHeld && at < 4, about: {n: same[0]?.n ?? 0, view}};
}

/** The change to the latest view that a running replica wants. @param {Moment} moment @returns {Operation[]} */
function viewChange(moment) {
  const {members, up, i18n} = moment;
  const view = Math.max(0, ...up.map(id => moment.state(id).view ?? 0));
  if (!view) return [];
  const need = needOf(moment);
  const wanting = members.filter(id => moment.state(id).view === view);
  const entered = wanting.filter(id => moment.state(id).role !== 'changing');
  const at = entered.length >= need ? 3 : entered.length ? 2 : wanting.length >= need ? 1 : 0;
  const count = at === 1 ? {} : {have: (at ? entered : wanting).length, need};
  const steps = stepsOf(moment, ['wants', 'announces', 'enters'], at, {node: members[view % members.length], ...count});
  const mayJoin = wanting.length > faultyOf(moment) || up.some(id => moment.timer(id, 'patience') !== undefined);
  const failed = at < 3 && (!mayJoin || Boolean(limits(moment)?.isStuck));
  const title = i18n.t('board.pbft.change', {view});
  return [{key: `view ${view}`, title, steps, at, failed, election: true, about: {view, n: 0}}];
}

/** @param {Moment} moment @param {Operation|null} followed @returns {Board} */
export function board(moment, followed) {
  const {t} = moment.i18n;
  const lit = followed?.about?.n ?? 0;
  const logs = numberedBoard(
    moment,
    lit,
    s => Math.max(s.executed ?? 0, ...numbersOf(s)),
    (s, n) => cellOf(moment, s, n),
    (id, s) => rowOf(moment, id, s, lit),
  );
  const honest = logs.rows.filter(({id}) => !moment.view.nodes[id].byzantine);
  const last = logs.columns.findLast(({key}) => honest.some(({id}) => Number(key) <= moment.state(id).executed));
  const fork = logs.columns.find(
    ({key}) => new Set(honest.flatMap(({cells: {[key]: cell}}) => (cell?.look === 'solid' ? cell.text : []))).size > 1,
  );
  const isSeenToTurn = (/** @type {string} */ id) =>
    moment.events.some(({kind, node}) => kind === 'byzantine' && node === id);
  return {
    ...logs,
    hasGap: logs.rows.some(row => !honest.includes(row) && moment.missing > 0 && !isSeenToTurn(row.id)),
    notes: honest.length < logs.rows.length ? t('board.pbft.notes') : '',
    line: last && {after: last.key, text: t('stage.board.committed')},
    remark: fork && {text: t('board.pbft.fork', {n: fork.key}), tone: 'bad'},
  };
}

/** @param {Moment} moment @param {Fields} s @param {number} n @returns {BoardCell|undefined} */
function cellOf(moment, s, n) {
  const {t} = moment.i18n;
  const order = orderAt(s, n);
  if (!order)
    return n <= s.stable?.n ? {text: t('board.pbft.checkpoint'), look: 'hollow', isCompacted: true} : undefined;
  const stage = stageOf(moment, s, n);
  const text = orderWords(order, moment.i18n);
  const isEarlier = order.view < s.view; // else the row's head prints the view that gives it its colour
  const word = t(`board.pbft.${stage === 2 && isEarlier ? 'earlier' : STAGES[stage]}`, order);
  const sub = isEarlier && stage !== 2 ? t('board.pbft.of-view', {word, view: order.view}) : word;
  return {text, sub, said: '', brief: `${text} · ${sub}`, look: LOOKS[stage], colour: `era-${eraLook(order.view + 1)}`};
}

/** @param {Moment} moment @param {string} id @param {Fields} s @param {number} lit @returns {Partial<Row>} */
function rowOf(moment, id, s, lit) {
  const {i18n, lens} = moment;
  const lie = moment.view.nodes[id].byzantine;
  const title = s.role === 'changing' ? i18n.t('board.pbft.changing') : undefined;
  if (!moment.up.includes(id)) return {};
  if (lie) return {title, note: lieOf(moment, id, s) ?? {text: i18n.t(`board.pbft.lie.${lie}`), tone: 'bad'}};
  const stage = stageOf(moment, s, lit);
  const order = s.log?.[lit];
  if (order && stage < 3) {
    const have = fitting((stage === 1 ? s.prepares : s.commits)?.[lit], order);
    const count = {have, need: needOf(moment) - Number(stage === 1)};
    return {note: {text: i18n.t(`board.pbft.heard.${STAGES[stage]}`, count), sub: i18n.t('board.pbft.needs', count)}};
  }
  const value = lens.centre(s, i18n);
  return {title, note: value ? {text: '', sub: i18n.t('stage.board.holds', {value})} : undefined};
}

/** The last thing that it has said of a number against its own log, and to whom.
 * @param {Moment} moment @param {string} id @param {Fields} s @returns {Note|undefined} */
function lieOf({events, i18n}, id, s) {
  const lies = events
    .filter(e => e.kind === 'send' && e.node === id)
    .map(bodyOf.send)
    .filter(({type, fields: {n, view}}) => ORDERS.has(type) && view === s.view && n > s.stable.n)
    .filter(({fields: {n, digest}}) => s.log[n]?.digest !== digest);
  const said = lies.at(-1)?.fields;
  const order = said?.request ? said : Object.values(s.log ?? {}).find(({digest}) => digest === said?.digest);
  if (!said || !order) return undefined;
  const told = new Set(lies.filter(({fields: {n, digest}}) => n === said.n && digest === said.digest).map(m => m.dst));
  const nodes = [...told].sort().join(', ');
  return {
    text: i18n.t(told.size > 3 ? 'board.pbft.told.many' : 'board.pbft.told', {nodes, count: told.size}),
    sub: i18n.t('board.pbft.claim', {what: orderWords(order, i18n), n: said.n}),
    tone: 'bad',
  };
}
