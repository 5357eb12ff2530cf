/** Kafka's board: each replica's log, who is in sync, what consumers can see, and what ZooKeeper stores. */

import {listed, partitionOf} from './partition.js';
import {eraLook} from '../values.js';
import {indicesOf, unlistedOf} from '../shared/boards/logs.js';

/** @import {Fields} from '../../types.js' */
/** @import {Partition} from './partition.js' */
/** @import {Moment} from '../shared/boards/moment.js' */
/** @import {Board, BoardCell, Note, Operation, Row} from '../shared/boards/types.js' */

/** In virtual µs: how long a row says that its log was cut. */
const CUT_SHOWN_US = 400_000;

/** Epochs begin at 0, which has no colour. @param {number} epoch */
export const eraOf = epoch => epoch + 1;

/** A broker that does not run has only its checkpoint. @param {Fields} s */
export const watermarkOf = s => (s.role && s.role !== 'stopped' ? s.highWatermark : s.checkpoint);

/** The key of a running broker's place in the partition, after `role.kafka.`. @param {Partition} p @param {string} id */
export function placeOf(p, id) {
  const {role} = p.scene.state(id);
  if (role === 'leader') return id === p.decided?.leader ? role : 'old-leader';
  if (role !== 'follower') return role || 'starting';
  return p.isr.includes(id) ? 'in-sync' : 'out-of-sync';
}

/** @param {Moment} moment @param {Operation|null} followed @returns {Board} */
export function board(moment, followed) {
  const {t} = moment.i18n;
  const p = partitionOf(moment);
  const lit = followed?.about?.lit ?? -1;
  const longest = Math.max(...p.brokers.map(id => moment.state(id).log?.length ?? 0));
  const offsets = indicesOf(moment, longest, lit + 1).map(position => position - 1);
  const replicas = p.brokers.map(id => replicaRow(moment, p, id, offsets));
  const after = offsets.findLast(offset => offset < p.s.highWatermark);
  return {
    kind: 'logs',
    hasSideNotes: true,
    hasGap: hasGap(moment),
    notes: replicas.some(({note}) => note?.tone === 'bad') ? t('board.kafka.notes') : '',
    columns: offsets.map(n => ({key: String(n), title: t('board.kafka.column', {n}), lit: n === lit})),
    rows: [...replicas, ...p.zookeepers.map((id, i) => zookeeperRow(moment, p, id, !i))],
    line: after === undefined ? undefined : {after: String(after), text: t('board.kafka.line', p.s)},
    remark: remarkOf(moment, p, replicas),
    summary: summaryOf(moment, p),
  };
}

/** @param {Moment} moment @param {Partition} p @param {string} id @param {number[]} offsets @returns {Row} */
function replicaRow(moment, p, id, offsets) {
  const {t} = moment.i18n;
  const s = moment.state(id);
  const held = offsets.filter(offset => s.log?.[offset]);
  const values = /** @type {Fields[]} */ (s.log ?? []).map(({value}) => value);
  const title = t(`role.kafka.${placeOf(p, id)}`);
  const isUp = moment.up.includes(id);
  const membership = p.decided ? t(`board.kafka.${p.isr.includes(id) ? 'still-in-sync' : 'not-in-sync'}`) : '';
  const isEligible = p.decided?.elr.includes(id);
  const epoch = moment.lens.eraText(s, moment.i18n);
  return {
    id,
    title,
    sub: isEligible ? t('board.kafka.eligible') : isUp && epoch ? epoch : membership,
    brief: isUp ? title : '',
    cells: Object.fromEntries(held.map(offset => [offset, cellOf(moment, p, s, offset)])),
    unlisted: unlistedOf(
      values.length,
      offsets.map(offset => offset + 1),
    ),
    earlier: values.length ? t('board.kafka.earlier', {values: listed(values)}) : t('stage.board.empty'),
    note: s.log && noteOf(moment, p, id),
  };
}

/** Whether a follower will cut this record: the leader has none of its epoch there. @param {Partition} p @param {Fields} s
 * @param {number} offset */
const isDoomed = (p, s, offset) => Boolean(p.leader) && p.s.log[offset]?.epoch !== s.log[offset].epoch;

/** @param {Moment} moment @param {Partition} p @param {Fields} s @param {number} offset @returns {BoardCell} */
function cellOf({i18n: {t}, lens}, p, s, offset) {
  const record = s.log[offset];
  const isTold = p.isAcknowledged(record);
  const text = isTold ? `${record.value} ✓` : record.value;
  const sub = t('stage.era.epoch', {era: record.epoch});
  const look = isDoomed(p, s, offset) && !lens.isUnconcluded ? 'doomed' : offset < watermarkOf(s) ? 'solid' : 'dashed';
  const facts = [look, isTold && 'acknowledged', offset >= s.flushed && 'unflushed'];
  const said = facts.flatMap(fact => (fact ? [t(`board.kafka.cell.${fact}`)] : [])).join(', ');
  const colour = `era-${eraLook(eraOf(record.epoch))}`;
  return {text, sub, brief: `${text} · ${sub}`, said, look, isMarked: isTold, colour};
}

/** Where its log ends and what of it is safe; but first, what is wrong with it. @param {Moment} moment @param {Partition} p
 * @param {string} id @returns {Note} */
function noteOf(moment, p, id) {
  const {t} = moment.i18n;
  const s = moment.state(id);
  const {status, how} = moment.view.nodes[id];
  const params = {end: s.log.length, watermark: watermarkOf(s), count: s.log.length - s.flushed};
  const ends = t(status === 'crashed' ? 'board.kafka.end' : 'board.kafka.ends', params);
  const cut = recentCut(moment, id);
  /** @param {string} text @returns {Note} */
  const wrong = text => ({text, sub: ends, tone: 'bad'});
  if (how || (s.role === 'starting' && lastCrash(moment, id)?.body[0])) return wrong(t('board.kafka.power'));
  if (p.stalling.includes(id)) return wrong(t('board.kafka.awaited'));
  if (cut) return wrong(t('board.kafka.cut', cut));
  const sub = t(`board.kafka.${params.count ? 'unflushed' : params.end ? 'flushed' : 'end'}`, params);
  const text = status === 'crashed' ? '' : t('board.kafka.watermark', params);
  return {text, sub, tone: 'muted'};
}

/** @param {Moment} moment @param {string} id */
const lastCrash = ({events}, id) => events.findLast(({kind, node}) => kind === 'crash' && node === id);

/** Whether the page may have missed a recent cut, or how a starting broker had gone down. @param {Moment} moment */
function hasGap(moment) {
  const {missing, events, time, up} = moment;
  const isUnexplained = (/** @type {string} */ id) => moment.state(id).role === 'starting' && !lastCrash(moment, id);
  return missing > 0 && (!(events[0]?.time < time - CUT_SHOWN_US) || up.some(isUnexplained));
}

/** What a follower has just cut from its log, or in this step of a lesson. @param {Moment} moment @param {string} id */
function recentCut({events, start, time}, id) {
  const since = start?.time ?? time - CUT_SHOWN_US;
  const cuts = events
    .slice(events.findLastIndex(e => e.time < since) + 1)
    .flatMap(e => (e.node === id ? e.why.filter(([rule]) => rule === 'truncate') : []));
  return cuts.length ? {count: cuts.reduce((sum, [, {count}]) => sum + count, 0)} : null;
}

/** ZooKeeper has no records and no offsets. @param {Moment} moment @param {Partition} p @param {string} id
 * @param {boolean} isFirst of several, only that says what all store @returns {Row} */
function zookeeperRow({i18n: {t}, up}, {decided, controller}, id, isFirst) {
  const row = {id, cells: {}, title: t('role.kafka.zookeeper'), sub: up.includes(id) ? '' : t('role.kafka.zookeeper')};
  if (!isFirst || !decided) return row;
  return {
    ...row,
    isApart: true,
    earlier: t(decided.leader ? 'board.kafka.stored' : 'board.kafka.stored.none', {
      ...decided,
      isr: decided.isr.join(' ') || '–',
    }),
    note: {
      text: '',
      sub: controller ? t('board.kafka.controller', {controller}) : t('board.kafka.no-controller'),
    },
  };
}

/** @param {Moment} moment @param {Partition} p @param {Row[]} rows @returns {Note|undefined} */
function remarkOf({i18n: {t}, lens}, p, rows) {
  const lost = lens.isUnconcluded ? [] : p.lost;
  const loss = lost.every(({key: acks}) => acks === '1') ? 'board.kafka.lost.alone' : 'board.kafka.lost';
  if (lost.length) return {text: t(loss, {values: lost.map(({value}) => value)}), tone: 'bad'};
  if (p.isBelowMinimum) return {text: t('board.kafka.too-few', {count: p.s.isr.length, min: p.min}), tone: 'bad'};
  const cells = rows.flatMap(row => Object.values(row.cells));
  const [text, sub] = [
    cells.some(({look}) => look === 'doomed') && 'doomed',
    cells.some(cell => cell.isMarked) && 'acknowledged',
    cells.some(({look}) => look === 'dashed') && 'dashed',
  ].flatMap(key => (key ? [t(`board.kafka.key.${key}`)] : []));
  return text ? {text, sub: sub && `· ${sub}`, tone: 'muted', isKey: true} : undefined;
}

/** The board in sentences. @param {Moment} moment @param {Partition} p */
function summaryOf(moment, p) {
  const {t} = moment.i18n;
  if (!p.decided) return [];
  const logs = p.brokers.map(node => {
    const s = moment.state(node);
    const params = {node, end: s.log.length, watermark: watermarkOf(s), count: s.log.length - s.flushed};
    return t(s.log.length ? 'board.kafka.said.log' : 'board.kafka.said.empty', {...params, ...s.log.at(-1)});
  });
  return [
    t(p.decided.leader ? 'board.kafka.said.leader' : 'board.kafka.said.no-leader', p.decided),
    ...logs,
    ...(p.leader && !moment.lens.isUnconcluded ? [t('board.kafka.said.visible', {count: p.s.highWatermark})] : []),
  ];
}
