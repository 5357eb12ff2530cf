/** Read from left to right, each lane tells what its server did and heard in the order of the trace. It may leave things out. */

import {fits, mailOf} from './mail.js';

/** The events at which one of these messages left. A copy is the network's doing. */
const sendings = mail => mail.filter(m => !m.copyOf).map(m => m.seq);
const arrivals = mail => mail.filter(m => m.end === 'deliver').map(m => m.endSeq);

/** What a line says of one lane, each thing with the events that it could stand for. One arrowhead stands for the replies
 * of all who are drawn as having got through. */
function claimsOfLine(id, marks, mail, isShared) {
  const mark = marks[id];
  if (!mark) return [];
  if (mark.sign !== 'to') return [sendings(mail.filter(m => m.src === id))];
  if (mark.fate) return [];
  const heard = mail.filter(m => m.dst === id);
  const senders = Object.keys(marks).filter(src => marks[src].sign !== 'to' && !marks[src].fate && !marks[src].isAlone);
  return isShared && senders.length ? senders.map(src => arrivals(heard.filter(m => m.src === src))) : [arrivals(heard)];
}

/** @returns {[place: number, events: number[]][]} */
function claimsOfLane(id, {board: {lanes}, events}, {isOn, rulesOf}) {
  const mail = mailOf(events).filter(m => m.txn === lanes.txn);
  const own = events.filter(e => e.node === id);
  const applying = rules => own.filter(e => e.why.some(([rule, {txn}]) => txn === lanes.txn && rules.includes(rule))).map(e => e.seq);
  const power = kind => own.filter(e => e.kind === kind).map(e => e.seq);
  const marks = lanes.rounds.flatMap((round, i) =>
    ['out', 'back'].flatMap((side, k) => {
      const isShared = side === 'back' && round.title !== 'outcome?'; // there, several ask and several answer
      const claims = round[side][id]?.isAlone
        ? [applying(rulesOf[round.title])]
        : claimsOfLine(id, round[side], mail.filter(m => isOn(m, round, side)), isShared);
      return claims.map(seqs => [2 * i + k, seqs]);
    }),
  );
  const bars = lanes.spans.filter(span => span.id === id).flatMap(({look, from, to, isOver}) => {
    if (look === 'down') return [[from, power('crash')], ...(isOver ? [[to, power('restart')]] : [])];
    return isOver && rulesOf[look] ? [[from, applying(rulesOf[look])]] : [];
  });
  return [...marks, ...bars];
}

/** Each thing takes the first event that is not before those of the things to its left. */
function isInOrder(claims) {
  let reached = 0;
  for (const place of [...new Set(claims.map(([at]) => at))].sort((a, b) => a - b))
    reached = Math.max(...claims.filter(([at]) => at === place).map(([, seqs]) => Math.min(...seqs.filter(seq => seq >= reached))));
  return reached < Infinity;
}

/** @param protocol `isOn(message, round, side)` says whether a line is of such messages, and `rulesOf` which rules begin
 *   a bar of some look, or decide alone in a round of some title */
export const hasTrueOrder = (frame, protocol) =>
  !frame.board.lanes.txn || frame.members.every(id => isInOrder(claimsOfLane(id, frame, protocol)));

/** For TCC and sagas: the order, that no mark is invented, and that no request which has arrived is left out. */
export function orderedCalls(frame, protocol) {
  const {txn, rounds} = frame.board.lanes;
  const mail = mailOf(frame.events).filter(m => m.txn === txn);
  const isOf = (id, mark, m) =>
    mark.sign === 'to' ? m.dst === id && fits(mark, m) : m.src === id && (mark.sign === 'no') === (m.ok === false) && (!mark.fate || fits(mark, m));
  const isTrue = (round, side) =>
    Object.entries(round[side]).every(([id, mark]) => mail.some(m => protocol.isOn(m, round, side) && isOf(id, mark, m)));
  const isMarked = m => rounds.some(round => protocol.isOn(m, round, 'out') && round.out[m.dst] && !round.out[m.dst].fate);
  return {
    'each mark is a message with that fate': rounds.every(round => isTrue(round, 'out') && isTrue(round, 'back')),
    'each request that has arrived is marked': mail.every(m => m.dst === frame.members[0] || m.end !== 'deliver' || isMarked(m)),
    'each lane has the order of its server': hasTrueOrder(frame, protocol),
  };
}
