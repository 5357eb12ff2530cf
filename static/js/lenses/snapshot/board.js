/**
 * The board of a global snapshot: markers and payments between the lanes, and what each node has recorded. The order
 * of arrivals is the whole point here, so each message is an arrow from when it left to when it came.
 */

import {lacksMail, mailOf, rulesOf} from '../shared/boards/mail.js';

/** @import {Fields} from '../../types.js' */
/** @import {Moment} from '../shared/boards/moment.js' */
/** @import {Board, Lanes, Note, Operation, Row} from '../shared/boards/types.js' */

/** The lanes have room for at least this number of moments, so that the first ones keep their places. */
const LEAST_MOMENTS = 7;

/** @param {Moment} moment @returns {(key: string, params?: Fields) => string} */
const wordsOf = moment => (key, params) => moment.i18n.t(`board.snapshot.${key}`, params);
/** @param {number[]} amounts */
const total = amounts => amounts.reduce((sum, amount) => sum + amount, 0);
/** The latest two. @param {Moment} moment */
const numbersOf = moment =>
  [...new Set(moment.members.flatMap(id => Object.keys(moment.state(id).records ?? {}).map(Number)))]
    .sort((a, b) => a - b)
    .slice(-2);

/** What all records of a snapshot come to. @param {Moment} moment @param {number} number */
function tallyOf(moment, number) {
  const of = moment.members.length;
  const parts = moment.members.flatMap(id => moment.state(id).records?.[number] ?? []);
  const accounts = total(parts.map(part => part.balance));
  const way = total(parts.flatMap(part => Object.values(part.channels)));
  const markers = total(parts.map(part => of - 1 - part.open.length));
  const all = of * Number(moment.lens.described.options?.balance ?? 1000);
  const isOver = parts.length === of && markers === of * (of - 1);
  return {have: parts.length, of, markers, accounts, way, sum: accounts + way, all, isOver};
}

/** @param {Moment} moment @returns {Operation[]} */
export function operations(moment) {
  const t = wordsOf(moment);
  const numbers = numbersOf(moment);
  const isAbandoned = (/** @type {number} */ number) =>
    number !== numbers.at(-1) &&
    !tallyOf(moment, number).isOver &&
    !moment.flying.some(({fields}) => fields.snapshot === number);
  return numbers
    .filter(number => !isAbandoned(number))
    .map(number => {
      const {have, of, markers, sum, all, isOver} = tallyOf(moment, number);
      const steps = [
        t('step.accounts', {have, of}),
        t('step.markers', {have: markers, of: of * (of - 1)}),
        isOver ? t('step.found', {sum}) : t('step.sum'),
      ];
      const at = isOver ? 3 : have < of ? 0 : 1;
      return {key: String(number), title: t('title', {number}), steps, at, failed: isOver && sum !== all};
    });
}

/** @param {Moment} moment @param {Operation|null} followed @returns {Board} */
export function board(moment, followed) {
  const t = wordsOf(moment);
  const number = Number(followed?.key ?? numbersOf(moment).at(-1) ?? 0);
  return {
    kind: 'lanes',
    columns: ['account', 'way'].map(key => ({key, title: t(key)})),
    rows: moment.members.map(id => rowOf(moment, id, number)),
    remark: remarkOn(moment, number),
    hasGap: hasGap(moment, number),
    lanes: lanesOf(moment, number),
  };
}

/** Whether the page has missed the beginning of a snapshot, or the sending of a payment that was then on its way.
 * @param {Moment} moment @param {number} number */
function hasGap(moment, number) {
  const begun = rulesOf(moment).find(({rule, snapshot}) => rule === 'begin' && snapshot === number);
  return moment.missing > 0 && ((number > 0 && !begun) || lacksMail(moment, begun?.seq));
}

/** @param {Moment} moment @param {string} id @param {number} number @returns {Row} */
function rowOf(moment, id, number) {
  const t = wordsOf(moment);
  const {balance = 0, records} = moment.state(id);
  const record = records?.[number];
  const head = {id, title: t('has', {balance}), sub: ''};
  if (!record) return {...head, cells: {}};
  const senders = Object.keys(record.channels).filter(name => record.channels[name]);
  const from = senders.length === 1 ? t('from', {node: senders[0]}) : '';
  const [text, colour] = [String(total(Object.values(record.channels))), 'era-4'];
  return {
    ...head,
    cells: {
      account: {text: String(record.balance), look: 'solid', colour},
      way: record.open.length
        ? {text, sub: t('so-far'), look: 'dashed', colour}
        : {text, sub: from, look: 'solid', colour},
    },
  };
}

/** @param {Moment} moment @param {number} number @returns {Note|undefined} */
function remarkOn(moment, number) {
  const tally = tallyOf(moment, number);
  if (!tally.isOver) return undefined;
  const isRight = tally.sum === tally.all;
  return {text: wordsOf(moment)(isRight ? 'right' : 'wrong', tally), tone: isRight ? 'good' : 'bad'};
}

/** The payments are those that were on their way at some time during the snapshot; before the first, those that are now.
 * @param {Moment} moment @param {number} number @returns {Lanes} */
function lanesOf(moment, number) {
  const t = wordsOf(moment);
  const rules = rulesOf(moment).filter(({snapshot}) => snapshot === number);
  const when = (/** @type {string} */ id, /** @type {string[]} */ ...names) =>
    rules.find(({node, rule}) => node === id && names.includes(rule))?.time;
  const first = rules[0]?.time ?? moment.time;
  const last = tallyOf(moment, number).isOver ? (rules.at(-1)?.time ?? -Infinity) : Infinity;
  const mail = mailOf(moment).filter(({type, fields, sent, ended}) =>
    type === 'Marker' ? fields.snapshot === number : sent < last && ended > first,
  );
  const shown = mail.filter((m, i) => m.type === 'Marker' || i >= mail.length - 30 || m.sent <= first);
  const times = [...new Set([...shown.flatMap(m => [m.sent, m.ended]), ...rules.map(({time}) => time)])]
    .filter(Number.isFinite)
    .sort((a, b) => a - b);
  const place = (/** @type {number} */ time) => (time === Infinity ? times.length : times.indexOf(time)) + 1;
  return {
    txn: String(number),
    rounds: [],
    present: -1,
    columnsEm: 12.6,
    length: Math.max(LEAST_MOMENTS, times.length + 2),
    spans: moment.members.flatMap(id => {
      const record = moment.state(id).records?.[number];
      if (!record) return [];
      const [from, to] = [when(id, 'begin', 'record'), record.open.length ? Infinity : when(id, 'recorded')];
      return [{id, look: 'recording', from: place(from), to: place(to) + 0.2, text: '', isOver: !record.open.length}];
    }),
    arrows: shown.map(({src, dst, type, fields, sent, ended, fate}) => ({
      ...{src, dst, fate, from: place(sent), to: place(ended)},
      text: type === 'Marker' ? '' : String(fields.amount),
    })),
    key: {recording: t('key.recording'), plain: t('key.marker'), worded: t('key.payment')},
  };
}
