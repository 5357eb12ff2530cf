/** What the miners' board and phases claim. */

import {areWorded, countIn, sends} from './trace.js';

export default function claims({board, pills, members, operations, events, state, up, options}) {
  const needed = Number(options.confirmations ?? 2);
  const published = new Set(sends(events, 'Found').flatMap(m => m.blocks.map(({id}) => id)));
  const isCellTrue = (cell, {chain = []}, height) => {
    const at = chain.findIndex(block => block.height === height);
    if (at < 0 || !cell) return at < 0 && !cell;
    const {id, miner, payments: [paid] = []} = chain[at];
    if (paid ? !cell.sub.startsWith(`${paid.coin} to ${paid.to}`) : cell.sub) return false;
    if (cell.text === 'secret') return !published.has(id);
    return cell.text === `by ${miner}` && (cell.look === 'solid') === chain.slice(at).length >= needed;
  };
  const isPhaseTrue = operation => {
    const {client, serial, at, steps, about} = operation;
    const {have, need} = countIn(operation);
    if (!client) {
      const blocks = up.flatMap(id => state(id).chain.filter(({height}) => height === about.height));
      const count = at === steps.length ? up.length : have;
      return blocks.some(({id, miner}) => steps[0] === `${miner} finds it` && blocks.filter(one => one.id === id).length === count);
    }
    if (!need) return (at === steps.length) === (state(client).pending?.serial !== serial);
    const {chain} = state(state(client).server);
    const buried = chain.findIndex(({payments = []}) => payments.some(one => one.client === client && one.serial === serial));
    return need === needed && have === chain.slice(buried).length;
  };
  return {
    'each message has its words': areWorded(pills),
    'each machine has its row': board.rows.map(row => row.id).join() === members.join(),
    'each cell is in that chain': board.rows.every(({id, cells}) => board.columns.every(({key}) => isCellTrue(cells[key], state(id), Number(key)))),
    'each operation has come so far': operations.every(isPhaseTrue),
  };
}
