/** What the generals' board and phases claim, held against the orders that were sent and obeyed. */

import {areWorded, countIn, sends, uses} from './trace.js';

export default function claims({board, pills, members, operations, events, state, view, up}) {
  const {battle, by: commander, seq = 0, order: given} = uses(events, 'command').at(-1) ?? {};
  const since = events.slice(seq - 1);
  const orders = sends(events, 'Order').filter(m => m.battle === battle);
  const obeyed = ['obey', 'choose', 'exposed'].flatMap(rule => uses(since, rule)).filter(one => one.battle === battle);
  const orderOf = id => (id === commander ? given : obeyed.find(({by}) => by === id)?.order);
  const loyal = up.filter(id => !view.nodes[id].byzantine && state(id).battle === battle);
  const decided = loyal.filter(id => state(id).decision);
  const isCellTrue = (id, from, cell) => {
    const sent = new Set(orders.filter(m => m.src === from && m.dst === id).map(m => m.order));
    const heard = state(id).battle === battle && state(id).heard?.[from === commander ? from : `${commander} ${from}`];
    if (id === from) return !cell || cell.text === given;
    if (cell?.text === 'both') return sent.size === 2;
    if (cell?.text.endsWith('*')) return cell.text === `${state(id).reports[from]}*` && cell.sub === `said ${heard}`;
    if (heard) return cell?.text === heard && sent.has(heard);
    return !cell || cell.text === 'nothing' || sent.has(cell.text) || (cell.look === 'doomed' && sent.size > 0);
  };
  const {what, have} = countIn(operations[0] ?? {steps: []});
  const counts = {
    'Loyal lieutenants told': loyal.filter(id => state(id).heard?.[commander]).length,
    'Loyal lieutenants decided': decided.filter(id => id !== commander).length,
  };
  const [, all] = /^all loyal generals (\w+)$/.exec(board.remark?.text ?? '') ?? [];
  return {
    'each message has its words': areWorded(pills),
    'each machine has its row': board.rows.map(row => row.id).join() === members.join(),
    'each has heard what its row says': board.rows.every(({id, cells}) => members.every(from => isCellTrue(id, from, cells[from]))),
    'each decides as its row says': board.rows.every(({id, note}) => (note?.text || undefined) === (decided.includes(id) || note?.text ? orderOf(id) : undefined)),
    'they agree, or not, as the remark says': all
      ? decided.every(id => orderOf(id) === all)
      : !board.remark || new Set(decided.map(orderOf)).size > 1,
    'the phase counts right': !what || (what in counts ? have === counts[what] : have <= orders.filter(m => m.path.length > 1).length),
  };
}
