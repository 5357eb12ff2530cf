/** The board and phases of HDFS: the edits in the NameNodes' memory and on the JournalNodes' disks, and who may write. */

import {machinesOf} from './situations.js';
import {majority} from '../shared/leaders/situations.js';
import {commandText, eraLook} from '../values.js';
import {numberedBoard, requestsOf, stepsOf} from '../shared/boards/numbered.js';

/** @import {Fields, I18n} from '../../types.js' */
/** @import {Moment} from '../shared/boards/moment.js' */
/** @import {Board, BoardCell, Note, Operation, Row} from '../shared/boards/types.js' */

/** The phases of a takeover, each with the calls that it consists of. */
const TAKEOVER = Object.entries({
  epoch: ['GetJournalState', 'NewEpoch'],
  recover: ['PrepareRecovery', 'AcceptRecovery', 'FinalizeLogSegment'],
  read: ['GetEdits'],
  open: ['StartLogSegment', 'Journal'],
  active: [],
});

/** @param {Fields} s */
export const keeps = s => s.role === 'journalnode' || Boolean(s.lastPromisedEpoch);
/** @param {Fields} edit @param {I18n} i18n */
export const editWords = ({op, path}, {t}) => (path ? `${op} ${path}` : t(`board.hdfs.${op}`));
/** How many JournalNodes have said yes to its present call. @param {Moment} moment @param {Fields} s */
const countOf = (moment, s) => ({
  have: Object.values(s.replies ?? {}).filter(reply => !reply.error).length,
  need: majority(machinesOf(moment).journals),
});

/** The later epoch that keeps a writer from any majority, or 0. @param {Moment} moment @param {Fields} s */
function fenceOf(moment, s) {
  const {journals} = machinesOf(moment);
  const later = journals.map(id => moment.state(id).lastPromisedEpoch).filter(epoch => epoch > s.epoch);
  const isWriter = s.epoch && (s.role === 'active' || s.call);
  return isWriter && journals.length - later.length < majority(journals) ? Math.max(...later) : 0;
}

/** @param {Moment} moment @param {string} id */
function canWrite(moment, id) {
  const {journals} = machinesOf(moment);
  return !fenceOf(moment, moment.state(id)) && moment.reach(id, journals).length >= majority(journals);
}

/** @param {Moment} moment @returns {Operation[]} */
export function operations(moment) {
  const writers = machinesOf(moment)
    .namenodes.filter(id => moment.up.includes(id) && (moment.state(id).role === 'active' || moment.state(id).call))
    .sort((a, b) => moment.state(a).epoch - moment.state(b).epoch);
  const active = writers.filter(id => moment.state(id).role === 'active');
  const all = [
    ...writers.map(id => takeover(moment, id)),
    ...requestsOf(moment).flatMap(one => write(moment, one, active)),
  ];
  if (writers.length) return all.sort((a, b) => a.about?.txid - b.about?.txid);
  const steps = stepsOf(moment, ['nobody', ...TAKEOVER.slice(0, -1).map(([name]) => name)], 0, {});
  return [...all, {key: 'nobody', title: moment.i18n.t('board.hdfs.failover'), steps, at: 0, election: true}];
}

/** @param {Moment} moment @param {string} node @returns {Operation} */
function takeover(moment, node) {
  const s = moment.state(node);
  const names = TAKEOVER.map(([name]) => name);
  const isOver = s.role === 'active';
  const at = isOver ? names.length : TAKEOVER.findIndex(([, calls]) => calls.some(call => call === s.call));
  if (!isOver) names[at] = `call.${s.call}`;
  return {
    ...{key: `takeover ${node}`, title: moment.i18n.t('board.hdfs.takeover', {node}), at, election: true},
    steps: stepsOf(moment, names, at, {node, ...countOf(moment, s)}),
    failed: !isOver && !canWrite(moment, node),
    about: {node, txid: s.segment?.first ?? 0},
  };
}

/** @param {Moment} moment @param {ReturnType<typeof requestsOf>[0]} asked @param {string[]} active the latest epoch last
 * @returns {Operation} */
function write(moment, {key, client, serial, op, s: own}, active) {
  const node = active.findLast(id => moment.state(id).retryCache?.[client]?.serial === serial) ?? '';
  const s = moment.state(node);
  const txid = s.retryCache?.[client].txid ?? 0;
  const names = op.op === 'ls' ? ['request', 'answer'] : ['request', 'durable', 'answer'];
  const isOpen = txid > s.synced;
  const isAnswered = moment.isAnswering(client, serial);
  const at = !own.pending ? names.length : isOpen ? 1 : node || isAnswered ? names.length - 1 : 0;
  const steps = stepsOf(moment, names, -1, {client});
  if (isOpen && s.call === 'Journal' && txid <= s.segment.last)
    steps[1] = moment.i18n.t('board.hdfs.copies', {node, ...countOf(moment, s)});
  const failed = isOpen ? !canWrite(moment, node) : !at && !active.length;
  return {key, client, serial, title: commandText(op), steps, at, failed, about: {txid}};
}

/** @param {Moment} moment @param {Operation|null} followed @returns {Board} */
export function board(moment, followed) {
  const {t} = moment.i18n;
  const states = moment.members.map(id => moment.state(id));
  const logs = numberedBoard(
    moment,
    followed?.client ? followed.about?.txid : 0,
    s => s.edits?.at(-1)?.txid ?? 0,
    (s, txid) => cellOf(s, txid, moment.i18n),
    (id, s) => rowOf(moment, id, s),
  );
  const durable = Math.max(
    ...states.map(s =>
      Math.max(s.synced ?? 0, s.segments?.findLast((/** @type {Fields} */ one) => one.finalized)?.last ?? 0),
    ),
    moment.events.findLast(e => e.why[0]?.[0] === 'durable')?.why[0][1].txid ?? 0,
  );
  const last = logs.columns.findLast(({key}) => Number(key) <= durable);
  const recovering = states.find(s => s.call === 'AcceptRecovery');
  return {
    ...logs,
    hasGap: last !== logs.columns.at(-1) && moment.hasMissed('durable'),
    notes: states.some(s => fenceOf(moment, s)) ? t('board.hdfs.notes') : '',
    line: last && {after: last.key, text: t('board.hdfs.line')},
    remark: recovering && {text: t('board.hdfs.ends', recovering.segment)},
  };
}

/** @param {Fields} s @param {number} txid @param {I18n} i18n @returns {BoardCell|undefined} */
function cellOf(s, txid, i18n) {
  const edit = s.edits?.findLast((/** @type {Fields} */ one) => one.txid <= txid);
  if (edit?.txid !== txid) return undefined;
  const {isSettled, era, word} = keeps(s) ? onDisk(s, txid) : inMemory(s, txid);
  const sub = word ? i18n.t(`board.hdfs.${word}`) : i18n.t('stage.era.epoch', {era});
  const said = word ? '' : i18n.t('board.hdfs.unfinished');
  const text = editWords(edit, i18n);
  return {
    text,
    sub,
    said,
    brief: word ? text : `${text} · ${sub}`,
    look: isSettled ? 'solid' : 'dashed',
    colour: `era-${eraLook(era)}`,
  };
}

/** An open segment has the epoch by which a recovery ranks it. @param {Fields} s @param {number} txid */
function onDisk({segments = [], accepted = [], lastWriterEpoch}, txid) {
  const segment = segments.findLast((/** @type {Fields} */ {first}) => first <= txid);
  if (segment?.finalized) return {isSettled: true, era: 0, word: 'finalized'};
  const recovered = accepted.find((/** @type {Fields} */ {first}) => first === segment?.first)?.epoch ?? 0;
  const era = Math.max(recovered, segment === segments.at(-1) ? lastWriterEpoch : 0);
  return {isSettled: false, era, word: era ? '' : 'unfinished'};
}

/** Only the segment that a NameNode writes has its epoch's colour. @param {Fields} s @param {number} txid */
function inMemory({synced, segment, role, epoch}, txid) {
  const isSettled = txid <= synced;
  const isOwn = !isSettled || (role === 'active' && txid >= segment?.first);
  return {isSettled, era: isOwn ? epoch : 0, word: isSettled ? 'synced' : 'unsynced'};
}

/** @param {Moment} moment @param {string} id @param {Fields} s @returns {Partial<Row>} */
function rowOf(moment, id, s) {
  const {t} = moment.i18n;
  if (machinesOf(moment).journals.includes(id)) {
    return s.lastPromisedEpoch > 1 ? {note: {text: '', sub: t('board.hdfs.refuses')}} : {};
  }
  const title = t(`board.hdfs.role.${s.role || 'stopped'}`);
  const epoch = fenceOf(moment, s);
  const [lock] = moment.lens.signs(s, moment.at(id));
  /** @type {Note|undefined} */
  const note = epoch
    ? {text: t('board.hdfs.fenced'), sub: t('board.hdfs.fenced.why', {epoch}), tone: 'bad'}
    : lock && {text: '', sub: lock.title};
  const sub = s.epoch ? undefined : 'NameNode';
  return {
    title,
    sub,
    note,
    brief: moment.up.includes(id) ? title : '',
    ...(s.edits?.length ? {} : {earlier: t('board.hdfs.empty')}),
  };
}
