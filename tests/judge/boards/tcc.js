/** What the lanes and phases of TCC claim. The first node coordinates. */

import {isOnlyAskedFor, numbersIn, who} from './mail.js';
import {orderedCalls} from './order.js';

const ENDS = {confirmed: 'confirm', cancelled: 'cancel', 'empty rollback': 'empty-rollback', 'said yes': 'reserve'};

function isPhaseTrue({key: txn, steps, at, failed}, {members: [coordinator, ...others], state}) {
  const did = call => others.filter(id => state(id).statement[txn]?.includes(call)).length;
  const empty = others.filter(id => state(id).fence[txn] === 'suspended').length;
  const phase = state(coordinator).transactions[txn]?.phase;
  const [done, of] = [steps[1].startsWith('Confirm') ? did('confirm') : did('cancel') + empty, others.length];
  if (numbersIn(steps[0]) !== `${did('try')},${of}` || (/\d/.test(steps[1]) && numbersIn(steps[1]) !== `${done},${of}`)) return false;
  if (phase) return steps[at].startsWith({trying: 'Try:', confirming: 'Confirm:', cancelling: 'Cancel:'}[phase]);
  const end = did('confirm') === of ? 'Confirmed' : did('cancel') + empty === of ? 'Cancelled' : 'Unfinished';
  return at === steps.length && steps.at(-1) === end && failed === (end !== 'Confirmed');
}

function isRowTrue({id, cells: {account: cell}}, {board: {lanes}, state, events}) {
  const [{available, reserved} = {}] = Object.values(state(id).accounts);
  if (available === undefined) return !cell?.text;
  const bar = lanes.spans.find(span => span.id === id && span.look === 'locked');
  if (Boolean(bar) !== Boolean(state(id).statement[lanes.txn]?.includes('try'))) return false;
  if (bar && state(id).fence[lanes.txn] !== 'tried' && bar.to > lanes.rounds.findLastIndex(({title, out}) => !title.endsWith('Try') && out[id]) * 2) return false;
  if (cell.text !== String(available)) return false;
  return reserved ? cell.sub === `${reserved} reserved` : !cell.sub || who(events, lanes.txn, ENDS[cell.sub]).has(id);
}

function isOn({type}, {title}, side) {
  const [request, reply] = title.endsWith('Try') ? ['Try', 'Tried'] : [title, 'Finished'];
  return type === (side === 'out' ? request : reply);
}

export const ordered = frame => orderedCalls(frame, {isOn, rulesOf: {}});

export default function claims(frame) {
  const {board, members, events, operations, state, view} = frame;
  if (members.some(id => !state(id).fence)) return {};
  const {txn, rounds, spans} = board.lanes;
  const late = rounds.filter(({title}) => title === 'late Try').flatMap(({out}) => Object.entries(out));
  const free = members.flatMap(id => Object.values(state(id).accounts)).find(one => one.reserved > 0)?.available;
  return {
    ...ordered(frame),
    'a late Try that is called refused was': late.every(([id, {word}]) => !word || who(events, txn, 'try-refused').has(id)),
    'each account has that': board.rows.every(row => isRowTrue(row, frame)),
    'who is down has a bar': members.every(
      id => spans.some(span => span.id === id && span.look === 'down' && !span.isOver) === (view.nodes[id].status === 'crashed'),
    ),
    'that much is free': numbersIn(board.remark?.text) === String(free ?? ''),
    'each transfer has come so far': operations.every(one => (one.about?.txn === '' ? isOnlyAskedFor : isPhaseTrue)(one, frame)),
  };
}
