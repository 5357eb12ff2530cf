/** What the lanes and phases of a snapshot claim. What is recorded is counted again from the payments in the trace. */

import {fits, mailOf, numbersIn} from './mail.js';

/** By node: its balance when it recorded, what has come since on channels without a marker, and the markers that it has taken. */
function recount({events, members, options}, number) {
  const nodes = Object.fromEntries(members.map(id => [id, {now: options.balance, way: 0, closed: new Set()}]));
  for (const {node: id, why} of events)
    for (const [rule, {snapshot, sender, amount}] of why) {
      const node = nodes[id];
      const isMoney = rule === 'received' || rule === 'on-its-way';
      if (rule === 'pay' || isMoney) node.now += isMoney ? amount : -amount;
      if (isMoney && 'balance' in node && !node.closed.has(sender)) node.way += amount;
      if (snapshot !== number) continue;
      if (rule === 'begin' || rule === 'record') node.balance = node.now;
      if (rule === 'record' || rule === 'channel') node.closed.add(sender);
    }
  const parts = Object.values(nodes).filter(node => 'balance' in node);
  const sum = of => parts.reduce((all, node) => all + of(node), 0);
  const [markers, count] = [sum(node => node.closed.size), members.length];
  const found = sum(node => node.balance + node.way);
  return {nodes, have: parts.length, markers, found, isOver: parts.length === count && markers === count * (count - 1)};
}

function isPhaseTrue({key, steps, at, failed}, frame) {
  const {have, markers, found, isOver} = recount(frame, Number(key));
  const n = frame.members.length;
  const counts = [`${have},${n}`, `${markers},${n * (n - 1)}`, isOver ? found : ''];
  return steps.map(numbersIn).join(' ') === counts.join(' ') && (at === 3) === isOver && failed === (isOver && found !== n * frame.options.balance);
}

export default function claims(frame) {
  const {board, members, events, operations, state, options} = frame;
  if (members.some(id => !Object.keys(state(id).sent ?? {}).length)) return {};
  const {txn, arrows, spans} = board.lanes;
  const {nodes, found, isOver} = recount(frame, Number(txn));
  const mail = mailOf(events);
  const markers = mail.filter(m => m.snapshot === Number(txn));
  const is = (arrow, m) => m.src === arrow.src && m.dst === arrow.dst && String(m.amount ?? '') === arrow.text && fits(arrow, m);
  const drawn = markers.map((m, i) => [m, arrows.filter(({text}) => !text)[i]]);
  const isRight = found === members.length * options.balance;
  return {
    'each arrow is a message with that fate': arrows.every(arrow => arrow.from <= arrow.to && mail.some(m => is(arrow, m))),
    'markers are drawn, in the order of their arrival': drawn.every(
      ([m, arrow]) => arrow && is(arrow, m) && drawn.every(([other, its]) => !(m.endTime < other.endTime) || arrow.to < its?.to),
    ),
    'who has recorded has a bar': members.every(id => spans.some(span => span.id === id) === 'balance' in nodes[id]),
    'each node has recorded that': board.rows.every(({id, cells: {account, way}}) => {
      const {balance, closed} = nodes[id];
      if (balance === undefined) return !account && !way;
      return account?.text === String(balance) && way.text === String(nodes[id].way) && (way.look === 'dashed') === closed.size < members.length - 1;
    }),
    'each node has that now': board.rows.every(({id, title, status}) => status !== 'up' || title === `has ${nodes[id].now}`),
    'the sum is that': isOver ? board.remark?.text.includes(`= ${found}`) && (board.remark.tone === 'good') === isRight : !board.remark,
    'each snapshot has come so far': operations.every(one => isPhaseTrue(one, frame)),
  };
}
