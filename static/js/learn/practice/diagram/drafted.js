/** The diagram of a draft, whose rows are processes and whose items are events (`diagram_table` in app/learn/practice/form.py). */

/** @import {Diagram, DraftRow, Values} from '../types.js' */

/** The slot of a message that an event sends as it receives another. Not every kind has it. */
export const THEN = 'then';

/** @param {Values} event */
const received = ({does, message = ''}) => (does === 'receive' ? message : '');
/** @param {Values} event */
const sent = ({does, message = '', [THEN]: then = ''}) => (does === 'send' ? message : does === 'receive' ? then : '');

/** @param {Values} event @param {string} receives @param {string} sends */
function rewrite(event, receives, sends) {
  Object.assign(event, {does: receives ? 'receive' : sends ? 'send' : 'local', message: receives || sends});
  if (receives && sends) Object.assign(event, {[THEN]: sends});
  else delete event[THEN];
}

/** @param {number} r @param {number} i */
export const idOf = (r, i) => `${r}/${i}`;

/** Each event stands one column after its causes. An arrow that would close a cycle does not count.
 * A message to its own sender has no arrow, which would lie on the lane.
 * @param {DraftRow[]} rows @returns {Omit<Diagram, 'processes'> & {columns: Record<string, number>}} */
export function diagramOf(rows) {
  const all = rows.flatMap(({items}, r) =>
    items.map((event, i) => ({event, r, id: idOf(r, i), before: i ? [idOf(r, i - 1)] : []})),
  );
  const arrows = all
    .filter(({event}) => received(event))
    .flatMap(({event: {message}, r, id}) => {
      const send = all.find(({event}) => sent(event) === message);
      return send && send.r !== r ? [{start: send.id, end: id, label: message}] : [];
    });
  /** @type {Record<string, number>} */ const columns = {};
  const isPlaced = (/** @type {string} */ id) => id in columns;
  const causesOf = (/** @type {typeof all[number]} */ {id, before}) => [
    ...before,
    ...arrows.filter(it => it.end === id).map(it => it.start),
  ];
  for (let left = all; left.length; left = left.filter(({id}) => !isPlaced(id))) {
    const next = left.find(it => causesOf(it).every(isPlaced)) ?? left[0];
    columns[next.id] = 1 + Math.max(-1, ...causesOf(next).map(id => columns[id] ?? -1));
  }
  return {type: 'diagram', arrows, columns};
}

/** Removes an event's arrows, and its messages from the events that then have no arrow for them.
 * @param {DraftRow[]} rows @param {Values} event @param {{ins?: boolean, outs?: boolean}} [which] */
export function unlink(rows, event, {ins = true, outs = true} = {}) {
  const all = rows.flatMap(it => it.items);
  const [lost, withdrawn] = [ins ? received(event) : '', outs ? sent(event) : ''];
  if (!lost && !withdrawn) return;
  rewrite(event, ins ? '' : received(event), outs ? '' : sent(event));
  for (const it of all) {
    if (withdrawn && received(it) === withdrawn) rewrite(it, '', sent(it));
    if (lost && sent(it) === lost && !all.some(other => received(other) === lost)) rewrite(it, received(it), '');
  }
}

/** Draws a message. From an event that sends one already, it makes a broadcast.
 * @param {DraftRow[]} rows @param {Values} from @param {Values} to @param {boolean} canDoBoth whether an event can receive and send */
export function link(rows, from, to, canDoBoth) {
  unlink(rows, to, {outs: !canDoBoth});
  if (!canDoBoth) unlink(rows, from, {outs: false});
  const used = new Set(rows.flatMap(row => row.items.flatMap(it => [sent(it), received(it)])));
  let number = 1;
  while (used.has(`m${number}`)) number++;
  rewrite(from, received(from), sent(from) || `m${number}`);
  rewrite(to, sent(from), sent(to));
}
