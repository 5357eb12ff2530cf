/** The board of mutual exclusion: a round for each request, in the order of their numbers, with who agrees and who defers. */

import {mailOf, marksOf, rulesOf} from '../shared/boards/mail.js';

/** @import {Fields} from '../../types.js' */
/** @import {Letter} from '../shared/boards/mail.js' */
/** @import {Moment} from '../shared/boards/moment.js' */
/** @import {Board, BoardCell, LaneSpan, Note, Operation, Round} from '../shared/boards/types.js' */
/** `asked` and `left` are events; `left` is infinite while it is open. @typedef {{id: string, number: number, asked: number, left: number}} Request */

/** Requests that are over fill the lanes up to this number of rounds. */
const ROUNDS = 3;

/** @param {Moment} moment @returns {(key: string, params?: Fields) => string} */
const wordsOf = moment => (key, params) => moment.i18n.t(`board.ricart-agrawala.${key}`, params);
/** @param {Request} request */
const isOpen = ({left}) => left === Infinity;

/** The latest that are over, then the open ones, the oldest number first. @param {Moment} moment @returns {Request[]} */
function requestsOf(moment) {
  /** @type {Record<string, Request>} */ const asking = {};
  const over = [];
  for (const {rule, node: id, number, seq} of rulesOf(moment)) {
    if (rule === 'ask') asking[id] = {id, number, asked: seq, left: Infinity};
    if (rule === 'leave' && asking[id]) over.push({...asking[id], left: seq});
  }
  const open = moment.members
    .map(id => ({id, number: moment.state(id).number, asked: asking[id]?.asked ?? 0, left: Infinity}))
    .filter(({number}) => number)
    .sort((a, b) => a.number - b.number); // of one number, in the cluster's order
  return [...over.slice(Math.max(0, over.length + open.length - ROUNDS)), ...open];
}

/** @param {Moment} moment @returns {Operation[]} */
export function operations(moment) {
  const t = wordsOf(moment);
  const of = moment.members.length - 1;
  return requestsOf(moment).map(request => {
    const {id, number} = request;
    const {replies, inside} = moment.state(id);
    const steps = [
      t('step.agree', {have: isOpen(request) ? replies.length : of, of}),
      t('step.inside'),
      t('step.left'),
    ];
    return {key: `${id} ${number}`, title: t('title', {id}), steps, at: !isOpen(request) ? 3 : inside ? 1 : 0};
  });
}

/** @param {Moment} moment @param {Operation|null} followed @returns {Board} */
export function board(moment, followed) {
  const requests = requestsOf(moment);
  const mail = mailOf(moment);
  const rounds = requests.map(request => roundOf(moment, request, mail));
  while (rounds.length < ROUNDS) rounds.push({key: String(rounds.length), title: '', out: {}, back: {}});
  const present = requests.findIndex((request, i) => isOpen(request) && rounds[i].key === followed?.key);
  return {
    kind: 'lanes',
    columns: [{key: 'defers', title: wordsOf(moment)('column')}],
    rows: moment.members.map(id => ({id, cells: {defers: cellOf(moment, id)}})),
    hasGap: moment.missing > 0 && (requests.length < ROUNDS || requests.some(({asked}) => !asked)),
    remark: remarkOn(moment, requests.filter(isOpen)),
    lanes: {txn: '', rounds, present, spans: spansOf(moment, requests), roundEm: 1.8, columnsEm: 6.2},
  };
}

/** @param {Moment} moment @param {Request} request @param {Letter[]} mail @returns {Round} */
function roundOf(moment, request, mail) {
  const {id, number} = request;
  const own = mail.filter(m => m.fields.number === number && (m.type === 'Request' ? m.src : m.dst) === id);
  const out = marksOf(own.filter(m => m.type === 'Request'));
  const back = marksOf(
    own.filter(m => m.type === 'Reply'),
    () => ({sign: 'yes'}),
  );
  if (isOpen(request)) {
    for (const other of moment.state(id).replies) back[other] = {sign: 'yes'};
    for (const other of moment.members)
      if (moment.state(other).deferred?.[id] === number) back[other] ??= {sign: 'defers', isAlone: true};
  }
  return {key: `${id} ${number}`, title: wordsOf(moment)('round', request), out, back};
}

/** A node waits beside all requests that were open when it asked, and is inside behind its replies.
 * @param {Moment} moment @param {Request[]} requests @returns {LaneSpan[]} */
function spansOf(moment, requests) {
  const t = wordsOf(moment);
  const lastInside = requests.findLastIndex(request => isOpen(request) && moment.state(request.id).inside);
  return requests.flatMap((request, i) => {
    const {id, asked} = request;
    const from = 2 * requests.findIndex(({left}) => left > asked);
    /** @type {LaneSpan} */ const waits = {id, look: 'queued', from, to: 2 * i + 1, text: t('waits')};
    if (isOpen(request) && !moment.state(id).inside) return [waits];
    const to = 2 * (isOpen(request) ? lastInside : i) + 1.95;
    return [waits, {id, look: 'done', from: waits.to, to, text: t('inside'), isOver: !isOpen(request)}];
  });
}

/** @param {Moment} moment @param {string} id @returns {BoardCell} */
function cellOf(moment, id) {
  const names = Object.keys(moment.state(id).deferred ?? {});
  const text = names.length > 3 ? wordsOf(moment)('many', {count: names.length}) : names.join(', ');
  return text ? {text, look: 'dashed', colour: 'era-3'} : {text: '–', look: 'none'};
}

/** Why the first goes before the second. @param {Moment} moment @param {Request[]} open @returns {Note|undefined} */
function remarkOn(moment, open) {
  const t = wordsOf(moment);
  const count = open.filter(({id}) => moment.state(id).inside).length;
  if (count > 1) return {text: t('crowded', {count}), tone: 'bad'};
  const [first, second] = open;
  if (!second || (count && !moment.state(first.id).inside)) return undefined;
  return {text: t(first.number === second.number ? 'tie' : 'older', {id: first.id})};
}
