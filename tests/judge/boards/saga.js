/** What the lanes and phases of a saga claim. The first node coordinates. */

import {isOnlyAskedFor, mailOf, numbersIn, who} from './mail.js';
import {orderedCalls} from './order.js';

const TYPES = {step: ['Step', 'Stepped'], undo: ['Compensate', 'Compensated'], release: ['Release', 'Released']};
const RULES = {committed: 'step', failed: 'refuse', compensated: 'compensate', irreversible: 'irreversible'};

function isPhaseTrue({key: txn, steps, at, failed}, {members: [coordinator, ...others], state, events}) {
  const [done, undone] = ['step', 'compensate'].map(rule => who(events, txn, rule).size);
  const phase = state(coordinator).sagas[txn]?.phase;
  if (phase === 'forward') return steps[at] === `Steps: ${done} of ${others.length} done`;
  if (phase === 'backward') return steps[at] === `Compensated: ${undone} of ${done}`;
  const end = done === others.length ? 'Complete' : !done ? 'Nothing has changed' : undone === done ? 'Undone' : 'Half done';
  return at === steps.length && steps.at(-1) === end && failed === (end !== 'Complete');
}

function isRowTrue({id, cells: {account: cell}}, {board: {lanes}, state, events}, mail) {
  const [[name, balance] = []] = Object.entries(state(id).accounts);
  if (!name) return !cell?.text;
  const bar = lanes.spans.find(span => span.id === id && span.look !== 'down');
  const moved = mail.find(m => m.type === 'Step')?.amount;
  const isBarTrue = who(events, lanes.txn, 'step').has(id) ? numbersIn(bar?.text) === String(name === 'A' ? -moved : moved) : !bar;
  const {pending} = state(id);
  const isSaid = pending ? cell.sub === `marked by ${pending}` : !cell.sub || who(events, lanes.txn, RULES[cell.sub]).has(id);
  return cell.text === String(balance) && isBarTrue && isSaid;
}

function isOn(m, {title}, side) {
  const [name, number] = title.split(' ');
  return m.type === TYPES[name][Number(side === 'back')] && String(m.number) === String(number);
}

export const ordered = frame => orderedCalls(frame, {isOn, rulesOf: {}});

export default function claims(frame) {
  const {board, members, events, operations, state, options} = frame;
  if (members.some(id => !state(id).steps)) return {};
  const mail = mailOf(events).filter(m => m.txn === board.lanes.txn);
  const {A, B} = Object.assign({}, ...members.map(id => state(id).accounts));
  const isWhole = Number.isNaN(A + B) || A + B === 2 * options.balance;
  return {
    ...ordered(frame),
    'each account has that': board.rows.every(row => isRowTrue(row, frame, mail)),
    'that sum is visible': numbersIn(board.remark?.text) === (isWhole ? '' : `${A + B},${2 * options.balance}`),
    'each saga has come so far': operations.every(one => (one.about?.txn === '' ? isOnlyAskedFor : isPhaseTrue)(one, frame)),
  };
}
