/** The board of the chat: the latest conversation on lanes, what each node shows of it, and what it holds back. */

import {awaitedBy, chatOf, disagreement, heldBy, idOf, tooEarly, wordsOf} from './situations.js';
import {candidateHue} from '../values.js';
import {lacksMail, mailOf, rulesOf} from '../shared/boards/mail.js';

/** @import {Fields, Message} from '../../types.js' */
/** @import {Post} from './situations.js' */
/** @import {Moment} from '../shared/boards/moment.js' */
/** @import {Board, BoardCell, Lanes, Note, Operation, Row} from '../shared/boards/types.js' */

const MOST_POSTS = 6;
/** On the lanes, a usual hop is one place wide. Shorter and longer waits stay within these widths, so that all can be seen. */
const HOP_US = 20_000,
  LEAST_GAP = 0.5,
  MOST_GAP = 3;
/** The lanes have room for this number of places, so that a question and its answer do not move. */
const LEAST_PLACES = 6;

/** @param {Moment} moment @param {string} key @param {Fields} [params] */
const t = (moment, key, params) => moment.i18n.t(`board.broadcast.${key}`, params);
/** @param {{fields: Fields}} message @returns {Post} */
const postIn = ({fields}) => fields.post ?? fields;

/** The event at which a node was last told to speak while nothing was on its way. @param {Moment} moment */
function openingOf(moment) {
  const mail = mailOf(moment);
  return moment.events.findLast(
    ({kind, why, time}) =>
      kind === 'order' && why.some(([rule]) => rule === 'say') && !mail.some(m => m.sent < time && m.ended > time),
  );
}

/** The messages since then. @param {Moment} moment @returns {Post[]} */
function conversation(moment) {
  const since = openingOf(moment)?.time ?? 0;
  const sent = mailOf(moment)
    .filter(m => m.sent >= since)
    .map(postIn);
  const posts = sent.length ? sent : chatOf(moment, moment.members[0]).slice(-2);
  return [...new Map(posts.map(post => [idOf(post), post])).values()].slice(-MOST_POSTS);
}

/** @param {Post[]} some @param {Post[]} posts */
const among = (some, posts) => some.filter(one => posts.some(post => idOf(post) === idOf(one)));

/** @param {Moment} moment @returns {Operation[]} */
export function operations(moment) {
  const posts = conversation(moment);
  if (!posts.length) return [];
  const count = (/** @type {typeof chatOf} */ listOf) =>
    moment.members.reduce((sum, id) => sum + among(posts, listOf(moment, id)).length, 0);
  const [delivered, of] = [count(chatOf), posts.length * moment.members.length];
  const received = delivered + count(heldBy);
  const steps = [t(moment, 'received', {have: received, of}), t(moment, 'delivered', {have: delivered, of})];
  const title = t(moment, `order.${posts[posts.length - 1].order}`);
  return [{key: idOf(posts[0]), title, steps, at: delivered === of ? 2 : received === of ? 1 : 0}];
}

/** @param {Moment} moment @returns {Board} */
export function board(moment) {
  const posts = conversation(moment);
  const opening = openingOf(moment);
  const lines = Array.from({length: Math.max(2, posts.length)}, (_, i) => ({
    key: String(i + 1),
    title: t(moment, i < 2 ? `line.${i + 1}` : 'line', {number: i + 1}),
    short: i ? undefined : t(moment, 'line.1.short'),
  }));
  return {
    kind: 'lanes',
    columns: [...lines, {key: 'held', title: t(moment, 'held'), short: t(moment, 'held.short')}],
    rows: moment.members.map(id => rowOf(moment, id, posts)),
    isSqueezed: true,
    leastEm: 4.6,
    hasGap: moment.missing > 0 && (!opening || lacksMail(moment, opening.seq)),
    remark: remarkOn(moment, posts),
    lanes: lanesOf(moment, posts),
  };
}

/** @param {Moment} moment @param {string} id @param {Post[]} posts @returns {Row} */
function rowOf(moment, id, posts) {
  const {order, latest = {}} = moment.state(id);
  const lines = among(chatOf(moment, id), posts).map((post, i) => [String(i + 1), cellOf(moment, post)]);
  const counts = moment.members.map(sender => latest[sender] ?? 0);
  return {
    id,
    title: t(moment, `order.${order ?? 'none'}`),
    sub: order === 'causal' && counts.length <= 5 ? `[${counts.join(' ')}]` : roleOf(moment, id),
    cells: {...Object.fromEntries(lines), held: queueOf(moment, id)},
  };
}

/** @param {Moment} moment @param {string} id */
const roleOf = (moment, id) => (moment.lens.role(moment.state(id)) ? moment.i18n.t('role.broadcast.sequencer') : '');

/** @param {Moment} moment @param {Post} post @returns {BoardCell} */
function cellOf(moment, {text, sender}) {
  const words = t(moment, 'words', {text});
  return {text: words, sub: t(moment, 'from', {sender}), look: 'solid', said: '', colour: candidateHue(sender)};
}

/** The oldest message that a node holds back, and how many more. @param {Moment} moment @param {string} id @returns {BoardCell} */
function queueOf(moment, id) {
  const [post, ...more] = heldBy(moment, id);
  if (!post) return {text: '–', look: 'none'};
  const cell = cellOf(moment, post);
  const short = more.length ? `${cell.text} +${more.length}` : cell.text;
  const text = more.length
    ? short
    : moment.lens.pill(/** @type {Message} */ ({type: 'Post', fields: /** @type {Fields} */ (post)}), moment.i18n);
  return {...cell, text, short, sub: t(moment, 'until', awaitedBy(moment, id, post)), look: 'dashed'};
}

/** @param {Moment} moment @param {Post[]} posts @returns {Note|undefined} */
function remarkOn(moment, posts) {
  const node = moment.members.find(id => heldBy(moment, id).length);
  if (node) {
    const [post] = heldBy(moment, node);
    const key = post.order === 'causal' && moment.members.length <= 5 ? 'waits.causal' : 'waits';
    const other = awaitedBy(moment, node, post).text;
    return {text: t(moment, key, {node, other, text: post.text, counts: post.vector.join(' ')})};
  }
  const early = tooEarly(moment, posts);
  if (early) return {text: t(moment, 'early', wordsOf(early)), tone: 'bad'};
  const differs = disagreement(moment, posts);
  if (differs) return {text: t(moment, 'differ', differs)};
  const isComplete = moment.members.every(id => among(posts, chatOf(moment, id)).length === posts.length);
  return isComplete && posts.length > 1 ? {text: t(moment, 'same'), tone: 'good'} : undefined;
}

/** @param {Moment} moment @param {Post[]} posts @returns {Lanes} */
function lanesOf(moment, posts) {
  const ids = posts.map(idOf);
  const mail = mailOf(moment).filter(m => ids.includes(idOf(postIn(m))));
  const rules = rulesOf(moment).filter(({id}) => ids.includes(id));
  const places = placesOf([...mail.flatMap(m => [m.sent, m.ended]), ...rules.map(({time}) => time)]);
  const present = Math.max(0, ...places.values()) + 2;
  const place = (/** @type {number} */ time) => places.get(time) ?? present;
  const spans = rules
    .filter(({rule}) => rule === 'hold')
    .map(({node, id, time}) => {
      const end = rules.find(one => one.rule === 'release' && one.node === node && one.id === id);
      const look = /** @type {const} */ ('queued');
      return {id: node, look, from: place(time), to: place(end?.time), text: t(moment, 'held'), isOver: Boolean(end)};
    });
  const arrows = mail.map(m => {
    const {text, sender} = postIn(m);
    const words = {text: t(moment, 'words', {text}), colour: candidateHue(sender)};
    return {src: m.src, dst: m.dst, fate: m.fate, from: place(m.sent), to: place(m.ended), ...words};
  });
  const length = Math.ceil(Math.max(LEAST_PLACES, ...arrows.map(({to}) => to + 0.2), ...spans.map(({to}) => to)));
  return {txn: ids[0] ?? '', rounds: [], present: -1, columnsEm: 21, length, spans, arrows};
}

/** The place of each of these times on the lanes. @param {number[]} times @returns {Map<number, number>} */
function placesOf(times) {
  const sorted = [...new Set(times)].filter(Number.isFinite).sort((a, b) => a - b);
  const gap = (/** @type {number} */ i) => (i ? (sorted[i] - sorted[i - 1]) / HOP_US : 0);
  let place = 0;
  return new Map(sorted.map((time, i) => [time, (place += Math.min(MOST_GAP, Math.max(LEAST_GAP, gap(i))))]));
}
