/** What the board and phases of HDFS claim. */

import {areWorded, countIn, sends, uses} from './trace.js';

const WORDS = {'start-segment': 'new segment', 'end-segment': 'end segment'};

function isCellTrue(cell, s, txid, isJournal) {
  const edit = s.edits?.find(one => one.txid === txid);
  if (!edit || !cell) return !edit && !cell;
  if (cell.text !== (WORDS[edit.op] ?? `${edit.op} ${edit.path}`)) return false;
  if (!isJournal) return (cell.sub === 'durable') === txid <= s.synced;
  const {first, finalized} = s.segments.find(one => one.first <= txid && txid <= one.last);
  const epochs = [s.lastWriterEpoch, ...s.accepted.filter(one => one.first === first).map(({epoch}) => epoch)];
  const subs = finalized ? ['finalized'] : ['left open', ...epochs.map(epoch => `epoch ${epoch}`)];
  return subs.includes(cell.sub) && (cell.look === 'solid') === Boolean(finalized);
}

function isPhaseTrue(operation, {state, events}, journals) {
  const {client, serial, at, steps, about} = operation;
  const {what, have, need} = countIn(operation);
  if (client && !what) return (at === steps.length) === (state(client).pending?.serial !== serial);
  if (!what) return !about || (at === steps.length && state(about.node).role === 'active');
  const node = about.node ?? what;
  const {epoch, serial: call} = state(node);
  const yes = sends(events, 'JournalReply').filter(m => m.dst === node && m.epoch === epoch && m.serial === call && !m.error);
  return need === Math.floor(journals.length / 2) + 1 && have < need && have <= yes.length;
}

export default function claims(frame) {
  const {board, members, operations, state, events, options} = frame;
  const journals = members.slice(Number(options.namenodes ?? 2));
  const isFenced = ({epoch}) => 2 * journals.filter(id => state(id).lastPromisedEpoch <= epoch).length <= journals.length;
  const ends = journals.flatMap(id => state(id).segments ?? []).flatMap(one => (one.finalized ? one.last : []));
  const durable = Math.max(0, ...ends, ...uses(events, 'durable').map(({txid}) => txid));
  return {
    'each message has its words': areWorded(frame.pills),
    'each machine has its row': board.rows.map(row => row.id).join() === members.join(),
    'each cell is in that log': board.rows.every(({id, cells}) =>
      board.columns.every(({key}) => isCellTrue(cells[key], state(id), Number(key), journals.includes(id))),
    ),
    'the line is behind what is durable': Number(board.line?.after ?? 0) === Math.min(durable, Number(board.columns.at(-1).key)),
    'an active NameNode is fenced if no majority takes its epoch': board.rows.every(
      ({id, note}) => state(id).role !== 'active' || Boolean(note?.text.startsWith('fenced')) === isFenced(state(id)),
    ),
    'each operation has come so far': operations.every(one => isPhaseTrue(one, frame, journals)),
  };
}
