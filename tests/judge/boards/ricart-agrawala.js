/** What the lanes and phases of mutual exclusion claim, by its messages and rules alone. */

import {isLineTrue, mailOf, numbersIn} from './mail.js';

/** Each request by `node number`: whether it waits, is inside or has left, and who holds a reply to it back. */
function requestsOf(events) {
  const [all, latest] = [new Map(), {}];
  for (const {node, why} of events)
    for (const [rule, {number, asker}] of why) {
      if (rule === 'ask') all.set(`${node} ${number}`, (latest[node] = {id: node, number, at: 'waits', deferring: new Set()}));
      if (rule === 'enter' || rule === 'leave') latest[node].at = rule === 'enter' ? 'inside' : 'left';
      if (rule === 'defer') all.get(`${asker} ${number}`).deferring.add(node);
      if (rule === 'leave') for (const one of all.values()) one.deferring.delete(node);
    }
  return all;
}

export default function claims({board, events, operations, members}) {
  const [all, mail] = [requestsOf(events), mailOf(events)];
  const of = (type, {id, number}) => mail.filter(m => m.type === type && m.number === number && m[type === 'Reply' ? 'dst' : 'src'] === id);
  const rounds = board.lanes.rounds.filter(({title}) => title).map(round => ({...round, ...all.get(round.key)}));
  const open = [...all.values()].filter(({at}) => at !== 'left');
  open.sort((a, b) => a.number - b.number || members.indexOf(a.id) - members.indexOf(b.id));
  const signed = (marks, is) => Object.fromEntries(Object.entries(marks).filter(([, {sign}]) => (sign === 'defers') === is));
  const names = some => [...some].sort().join();
  const inside = open.filter(({at}) => at === 'inside');
  return {
    'open requests stand in the order of their numbers': rounds.filter(({at}) => at !== 'left').map(({title}) => title).join() === open.map(({id, number}) => `${id}: timestamp ${number}`).join(),
    'each mark is a message with that fate': rounds.every(
      round => isLineTrue(round.out, of('Request', round)) && isLineTrue(signed(round.back, false), of('Reply', round)),
    ),
    'these defer': rounds.every(({back, deferring}) => names(Object.keys(signed(back, true))) === names([...deferring].filter(id => back[id]?.sign !== 'yes'))),
    'each lets these wait': board.rows.every(({id, cells: {defers}}) => {
      const waiting = [...all.values()].filter(({deferring}) => deferring.has(id)).map(one => one.id);
      return names(defers.text.match(/n\d+/g) ?? []) === names(new Set(waiting)) || defers.text === `${waiting.length} nodes`;
    }),
    'each lane ends in what is so': open.every(({id, at}) => board.lanes.spans.findLast(span => span.id === id)?.text === at),
    'that one goes first': inside.length > 1 ? board.remark?.tone === 'bad' : !board.remark || board.remark.text.endsWith(`${open[0]?.id} goes first`),
    'each request has come so far': operations.every(({key, steps, at}) => {
      const agreed = new Set(of('Reply', all.get(key)).flatMap(m => (m.end === 'deliver' ? m.src : []))).size;
      return at === {waits: 0, inside: 1, left: 3}[all.get(key).at] && numbersIn(steps[0]) === `${agreed},${members.length - 1}`;
    }),
  };
}
