/** What sentences and predictions claim about one log entry. They give its `place`, its `era` and its command `op`. */

import {majority, same} from '../picture.js';
import {voters} from './leaders.js';

const equal = (a, b) => JSON.stringify(a) === JSON.stringify(b);

/** Whether a server has this very entry. In Multi-Paxos, a later leader adopts it under its own ballot. */
function has(s, {place, era, op, value}) {
  if (value) return s.accepted?.value === value;
  if (s.accepted) return equal(place <= s.log.length ? s.log[place - 1] : s.accepted[place]?.value, op);
  if ('currentEpoch' in s) return s.log.some(({zxid}) => zxid === place) || (place <= s.snapshot.zxid && s.snapshot.zxid - place < 1000);
  return s.log?.[place - 1 - (s.snapshot?.lastIncludedIndex ?? 0)]?.term === era;
}
const hasCommitted = (s, p) => has(s, p) && p.place <= (s.commitIndex ?? s.committed ?? s.log.length);
const holders = (p, pic) => pic.members.filter(id => has(pic.state(id), p));
const isLater = (s, {era}) => (s.accepted ? !equal(s.promised, era) : (s.currentTerm ?? s.currentEpoch) > era);
const isReassigned = (p, past) => past.applied('assign-slot').filter(it => it.slot === p.place && equal(it.op, p.op)).length > 1;

const wasDeleted = (p, pic, past) => pic.members.some(id => !has(pic.state(id), p) && past.hasBeen(id, s => has(s, p)));
/** Whether a server has any entry at that index, slot or zxid. */
function usesPlace(s, {place}) {
  if ('currentEpoch' in s) return s.log.some(({zxid}) => zxid === place);
  return place <= s.log.length + (s.snapshot?.lastIncludedIndex ?? 0);
}
const isReplaced = (p, pic) => pic.count(s => usesPlace(s, p) && !has(s, p)) > 0;
const isOutdated = (p, pic, past) => ({
  'there has been a later leader': pic.count(s => isLater(s, p)) > 0,
  'it is not committed': !pic.count(s => hasCommitted(s, p)) || isReassigned(p, past),
});
const isDiscarded = (p, pic, past) => ({...isOutdated(p, pic, past), 'a log has lost it': wasDeleted(p, pic, past), 'nothing has its place': !isReplaced(p, pic)});
const isResent = (p, pic) => ({
  'a log has the request again': p.op.client === p.sender && pic.count(s => JSON.stringify([s.log, s.accepted]).includes(JSON.stringify(p.op))) > 0,
});
const isLost = (p, pic, past) => ({
  ...isOutdated(p, pic, past),
  'what was overwritten has another entry in its place': !p.isOverwritten || isReplaced(p, pic) || isReassigned(p, past),
  'a log has lost it, or else one still has it': (p.isOverwritten ? wasDeleted(p, pic, past) : holders(p, pic).length > 0) || isReassigned(p, past),
});

/** A value of Paxos is chosen once a majority has accepted it in one ballot. */
const chosenIn = pic =>
  pic.all.find(({s}) => s.accepted && pic.all.every(it => (it.s.promised.decree ?? 0) <= (s.accepted.ballot.decree ?? 0)) && pic.count(it => equal(it.accepted, s.accepted)) >= majority(pic.members.length))?.s.accepted.value ??
  pic.all.find(({s}) => s.learned && pic.all.every(it => (it.s.promised.decree ?? 0) <= (s.promised.decree ?? 0)))?.s.learned;
const hadIt = (p, pic, past, id) => has(pic.state(id), p) || past.hasBeen(id, s => has(s, p));

function hasEnded(p, pic, past) {
  if (p.value) return {'that is what is chosen': p.ending === (!chosenIn(pic) ? 'open' : chosenIn(pic) === p.value ? 'yes' : 'no')};
  const isCommitted = pic.count(s => hasCommitted(s, p)) > 0;
  return p.ending === 'no' ? isOutdated(p, pic, past) : {'it is committed if it has survived': isCommitted === (p.ending === 'yes')};
}
const answer = (endings, more = () => ({})) => (p, pic, past, beat) => ({
  'it ends so': endings.split(' ').includes(p.ending),
  ...hasEnded(p, pic, past),
  ...more(p, pic, past, beat),
});
const isCurrent = (pic, id) => pic.all.every(({s}) => (s.promised.decree ?? 0) <= (pic.state(id).accepted.ballot.decree ?? 0));
const areGone = (p, pic) => ({'they are in no majority': !p.nodes.some(id => electorate(pic).includes(id))});
const wasRace = (p, pic, past) => ({'they have had it': p.holders.every(id => hadIt(p, pic, past, id))});

const areUnheard = (p, pic) => ({'nobody hears them': p.silenced.every(id => pic.unheard.includes(id))});
const hasWon = (p, pic, past, {band}) => ({'it has won, or is a voter of the winner': p.isReported ? band.members.includes(p.decider) : band.node === p.decider});
/** The term, epoch or round of the latest thing that a server has stored. */
const eraOf = (s, p) => (p.value ? s.accepted?.ballot.round : s.accepted ? (p.place <= s.log.length ? Infinity : s.accepted[p.place]?.ballot.round) : (s.currentEpoch ?? s.log.at(-1)?.term)) ?? 0;
/** A server has no state before its first event. */
const isLaterWithout = (s, p) => Object.keys(s).length > 0 && !has(s, p) && eraOf(s, p) >= (p.isReported ? 1 : p.era + 1);
const isBeaten = (p, pic) => ({'a server without it has stored something later': pic.count(s => isLaterWithout(s, p)) > 0});

/** Which ending was certain, tests/judge/histories.py tries in copies of the run. */
const ANSWERS = {
  'answer.leader': answer('yes open', (p, pic) => ({'it reaches a majority': electorate(pic).includes(p.node)})),
  'answer.leader.without': answer('no open', (p, pic) => ({'it leads': pic.lens.standing(pic.state(p.node)) === 'leads', 'it lacks it': p.ending === 'no' || !has(pic.state(p.node), p)})),
  'answer.finished': answer('yes', (p, pic, past) => ({'it runs, and has had it': pic.runs(p.node) && hadIt(p, pic, past, p.node)})),
  'answer.overlap': answer('yes open'),
  'answer.unseen': answer('no', areGone),
  'answer.unseen.open': answer('open', (p, pic) => ({...areGone(p, pic), 'only they have it': same(p.nodes, holders(p, pic).filter(id => !p.value || isCurrent(pic, id)))})),
  'answer.beaten': answer('no open', isBeaten),
  'answer.forced.overlap': answer('yes open', areUnheard),
  'answer.forced.unseen': answer('no open', (p, pic) => ({...areUnheard(p, pic), ...areGone(p, pic)})),
  'answer.forced.beaten': answer('no open', (p, pic) => ({...areUnheard(p, pic), ...isBeaten(p, pic)})),
  'answer.unsent': answer('no open', (p, pic) => ({'its proposer is down': !pic.runs(p.node), 'no other server has it': !holders(p, pic).some(id => id !== p.node && isCurrent(pic, id))})),
  'answer.replaced': answer('no'),
  'answer.race.kept': answer('yes', (p, pic, past, beat) => ({...hasWon(p, pic, past, beat), 'it has had it': hadIt(p, pic, past, p.decider)})),
  'answer.race.kept.despite': answer('yes', (p, pic, past, beat) => ({...hasWon(p, pic, past, beat), 'it has had it': hadIt(p, pic, past, p.decider), 'the rival has been later without it': [pic.state(p.rival)].some(s => isLaterWithout(s, p)) || past.hasBeen(p.rival, s => isLaterWithout(s, p))})),
  'answer.race.lost': answer('no', (p, pic, past, beat) => ({...hasWon(p, pic, past, beat), 'it lacks it': !has(pic.state(p.decider), p) || isReassigned(p, past)})),
  'answer.race.beaten': answer('no', (p, pic, past, beat) => ({...hasWon(p, pic, past, beat), ...isBeaten(p, pic)})),
  'answer.race.open': answer('open', wasRace),
};

const lacksMajority = (p, pic) => ({
  'no majority is left': !electorate(pic).length,
  'exactly they have it': same(p.nodes, holders(p, pic).filter(id => !p.value || isCurrent(pic, id))),
  'no server knows that it is decided': !pic.count(s => (p.value ? s.learned === p.value && pic.all.every(it => (it.s.promised.decree ?? 0) <= (s.promised.decree ?? 0)) : hasCommitted(s, p))),
});

export const ENTRIES = {
  ...ANSWERS,
  'commit.mixed.forgotten': ({txn, coordinator, committed, aborted}, pic) => ({
    'it has no record': !pic.state(coordinator).log.some(it => it.txn === txn),
    'they differ': [[committed, 'commit'], [aborted, 'abort']].every(([ids, kind]) => ids.every(id => pic.state(id).log.some(it => it.txn === txn && it.kind === kind))),
  }),
  undecided: (p, pic) => ({...lacksMajority(p, pic), 'they are no majority': p.nodes.length < majority(voters(pic).length)}),
  'undecided.stored': (p, pic) => ({...lacksMajority(p, pic), 'they are so many': p.count === p.nodes.length && p.of === voters(pic).length}),
  'entry.kept': (p, pic, past) => ({'that entry is committed': pic.count(s => hasCommitted(s, p)) > 0, 'it is no retry': !isReassigned(p, past)}),
  'entry.open': (p, pic) => ({'they have it': p.nodes.every(id => has(pic.state(id), p)), 'none has committed it': !pic.count(s => hasCommitted(s, p))}),
  'entry.lost': isLost,
  'entry.replaced': (p, pic, past) => ({...isOutdated(p, pic, past), 'another entry has its place': isReplaced(p, pic)}),
  'entry.retried': (p, _, past) => ({
    'its client has sent it': p.op.client === p.sender,
    'the leader has just logged it': JSON.stringify([past.began.state(p.leader).log, past.began.state(p.leader).accepted]).includes(JSON.stringify(p.op)),
  }),
  'entry.resent': (p, pic, past) => ({...isLost(p, pic, past), ...isResent(p, pic)}),
  'entry.discarded': isDiscarded,
  'entry.discarded.resent': (p, pic, past) => ({...isDiscarded(p, pic, past), ...isResent(p, pic)}),
};

const gets = (p, pic, id) =>
  has(pic.state(id), p) || Object.values(pic.view.messages).some(m => m.dst === id && (p.value ? m.type === 'Accept' && m.fields.value === p.value : m.type === 'NewLeader' || JSON.stringify(m.fields).includes(JSON.stringify(p.op))));
const electorate = pic => pic.up.filter(id => voters(pic).includes(id) && pic.near(id, voters(pic)).length >= majority(voters(pic).length));

/** By `predict.given.KEY`. */
export const GIVEN_ENTRY = {
  entry: (p, pic) => p.nodes.every(id => gets(p, pic, id)) && holders(p, pic).every(id => p.nodes.includes(id) || !voters(pic).includes(id)),
  reaches: (p, pic) => p.nodes.every(id => gets(p, pic, id)),
  unaccepted: (p, pic) => !holders(p, pic).some(id => isCurrent(pic, id)),
  proposed: (p, pic) => pic.count(s => s.accepted?.value === p.value && s.accepted.ballot.node === p.node) > 0 || [pic.before.state(p.node).value, pic.before.state(p.node).wanted].includes(p.value),
  unheard: (p, pic) => same(p.nodes, pic.unheard),
  stale: (p, pic) => same(p.nodes, holders(p, pic)) && pic.count(s => isLater(s, p)) > 0,
  newer: (p, pic) => p.newer.every(id => electorate(pic).includes(id)),
  first: (p, pic) => pic.state(p.node).role === 'candidate',
  led: (p, {before, lens}) => lens.standing(before.state(p.node)) === 'leads',
};

/** By `predict.why.KEY`. */
export const SURVIVALS = {
  'survives.leader': ['yes', (p, pic) => electorate(pic).includes(p.node) && has(pic.state(p.node), p)],
  'survives.leader.without': ['no', (p, pic) => electorate(pic).includes(p.node) && !has(pic.state(p.node), p)],
  'survives.overlap': ['yes', (p, pic) => electorate(pic).some(id => gets(p, pic, id))],
  'survives.beaten': ['no', (p, pic) => electorate(pic).some(id => gets(p, pic, id))],
  'survives.winner-has': ['yes', (p, pic) => has(pic.state(p.node), p)],
  'survives.winner-lacks': ['no', (p, pic) => !has(pic.state(p.node), p) && electorate(pic).filter(id => !has(pic.state(id), p)).length >= majority(voters(pic).length)],
  'survives.race': ['either', (p, pic) => [p.keeping, p.losing].every(ids => ids.length === majority(voters(pic).length) && ids.every(id => electorate(pic).includes(id)))],
  'survives.unsent': ['no', (p, pic) => !pic.runs(p.node)],
  'survives.unseen': ['no', (p, pic) => !electorate(pic).some(id => has(pic.state(id), p))],
  'survives.replaced': ['no', (p, pic) => pic.count(s => isLater(s, p) && !has(s, p)) >= majority(voters(pic).length)],
};
