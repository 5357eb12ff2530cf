/** What PBFT's board and phases claim, held against what the replicas have done and sent. */

import {areWorded, countIn, sends, uses} from './trace.js';

const isSaid = (text, op) => (op ? op.op !== 'put' || text === `${op.key}=${op.value}` : text === 'no-op');
const quorumOf = ({members, options}) => Math.ceil((members.length + Number(options.faulty ?? 1) + 1) / 2);

function isCellTrue(cell, id, n, {state, events}) {
  const s = state(id);
  const did = rule => uses(events, rule).filter(one => one.by === id && one.n === n);
  if (n <= s.stable.n) return cell?.text === 'checkpoint';
  const [executed] = [...did('execute'), ...did('execute-null')];
  const [stage, view] = cell?.sub?.split(', view ') ?? [];
  if (view && Number(view) >= s.view) return false;
  if (executed && n <= s.executed) return stage === 'committed' && cell.look === 'solid' && isSaid(cell.text, executed.op);
  const order = s.log[n] ?? s.prepared[n]?.prePrepare;
  if (!order || !cell) return !order && !cell;
  const committers = sends(events, 'Commit').filter(m => m.n === n && m.digest === order.digest && m.dst === id);
  const isPrepared = did('prepared').some(({view}) => view === order.view);
  const stages = {'pre-prepared': !isPrepared, committed: isPrepared && committers.length > 1};
  const prepared = order.view < s.view ? `prepared in view ${order.view}` : 'prepared';
  return isSaid(cell.text, order.request?.command) && (stages[stage] ?? (isPrepared && cell.sub === prepared));
}

function isNoteTrue({id, note}, {view, events, state}) {
  const [, whom] = /^lied to (\D.*)$/.exec(note?.text ?? '') ?? [];
  if (!whom) return note?.tone !== 'bad' || Boolean(view.nodes[id].byzantine);
  const [, what, n] = /^“(.+) is number (\d+)”$/.exec(note.sub);
  const {digest} = sends(events, 'PrePrepare').findLast(m => m.request && isSaid(what, m.request.command) && m.request.command.op === 'put') ?? {};
  const said = ['PrePrepare', 'Prepare', 'Commit'].flatMap(type => sends(events, type)).filter(m => m.src === id && m.n === Number(n));
  const isLie = m => m.digest !== state(id).log[n]?.digest && (!what.includes('=') || m.digest === digest);
  return whom.split(', ').every(dst => said.some(m => m.dst === dst && isLie(m)));
}

function isPhaseTrue(operation, frame) {
  const {state, members, events, options} = frame;
  const {client, serial, at, steps, about} = operation;
  const {what, have, need} = countIn(operation);
  const count = isSo => members.filter(isSo).length;
  const isIt = op => op?.client === client && op.serial === serial;
  const did = (rule, id) => uses(events, rule).filter(one => one.by === id);
  const truths = {
    'Asked for': () => have === count(id => did('view-change', id).at(-1)?.view === about.view),
    Entered: () => have <= count(id => [...did('enters', id), ...did('new-view', id)].some(({view}) => view === about.view)),
    'Pre-prepared': () => have <= count(id => [...did('accept', id), ...did('assign', id)].some(one => one.n === about.n && isIt(one.op)) || did('new-view', id).length),
    Prepared: () => have <= count(id => did('prepared', id).some(({n}) => n === about.n)),
    'Commit, execute': () => have === count(id => did('execute', id).some(({op}) => isIt(op))),
    'Equal replies': () => have <= sends(events, 'Reply').filter(m => m.dst === client && m.serial === serial).length,
  };
  const needed = what === 'Commit, execute' || what === 'Equal replies' ? Number(options.faulty ?? 1) + 1 : quorumOf(frame);
  if (what) return need === needed && have < need && truths[what]();
  return !client || (at === steps.length) === (state(client).pending?.serial !== serial);
}

export default function claims(frame) {
  const {board, members, operations, state, view} = frame;
  const executed = Math.max(0, ...members.filter(id => !view.nodes[id].byzantine).map(id => state(id).executed ?? 0));
  const started = board.rows.filter(({id}) => state(id).stable);
  return {
    'each message has its words': areWorded(frame.pills),
    'each machine has its row': board.rows.map(row => row.id).join() === members.join(),
    'each number has come so far': started.every(({id, cells}) => board.columns.every(({key}) => isCellTrue(cells[key], id, Number(key), frame))),
    'the line is behind what an honest replica has executed': Number(board.line?.after ?? 0) === executed,
    'a liar has said what its row says': board.rows.every(row => isNoteTrue(row, frame)),
    'each operation has come so far': operations.every(one => isPhaseTrue(one, frame)),
  };
}
