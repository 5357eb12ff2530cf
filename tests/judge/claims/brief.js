/** What the one beat of an election claims, while a write is at stake. Its band is drawn from its slots. */

import {majority} from '../picture.js';
import {voters} from './leaders.js';

const equal = (a, b) => JSON.stringify(a) === JSON.stringify(b);
const bandOf = ({slots}) => slots.names.map(([id]) => id);

/** Whether a server's disk has that very entry, in Raft, ZAB or Multi-Paxos. */
function has(s, {place, era, op}) {
  if (s.accepted) return equal(s.log[place - 1] ?? s.accepted[place]?.value, op);
  if (place <= s.snapshot?.zxid && s.snapshot.zxid - place < 1000) return true; // a SNAP that ends in the same epoch
  const first = (s.snapshot?.lastIncludedIndex ?? 0) + 1;
  return s.log.some((it, i) => equal(it.command, op) && (it.zxid ? it.zxid === place : it.term === era && first + i === place));
}

/** Whether a server has voted for another, or has promised its ballot. */
function backs(id, leader, {began, sent}) {
  const {currentTerm, ballot, vote} = began.state(leader);
  const isBacking = ({type, fields}) =>
    (fields.voteGranted && fields.term === currentTerm) || (type === 'Promise' && equal(fields.ballot, ballot)) || (type === 'Notification' && fields.leader === vote.leader);
  return id === leader || sent(m => m.src === id && m.dst === leader && isBacking(m));
}

const elects = (leader, past, beat) => ({
  'the band is a majority': new Set(bandOf(beat)).size >= majority(voters(past.began).length),
  'all in it back that server': bandOf(beat).every(id => backs(id, leader, past)),
});
const leads = ({leader}, past, beat) => ({...elects(leader, past, beat), 'it has won': ['leader', 'leading'].includes(past.began.state(leader).role)});
/** The term of the last entry that a new leader has brought along, or in ZAB its epoch. */
const lastEra = s => s.currentEpoch ?? s.log.findLast(({term}) => term < s.currentTerm)?.term ?? s.snapshot.lastIncludedTerm;
const promiseOf = (past, node, id) => past.began.state(node).promises[id];

/** By key, without its first part. */
export const BRIEF = {
  'elects.holder': (p, _, past, beat) => ({...leads(p, past, beat), 'it has the entry': has(past.began.state(p.leader), p)}),
  'elects.without': (p, _, past, beat) => ({...leads(p, past, beat), 'none in the band has the entry': !bandOf(beat).some(id => has(past.began.state(id), p))}),
  'elects.newer': (p, _, past, beat) => ({
    ...leads(p, past, beat),
    'it lacks the entry': !has(past.began.state(p.leader), p),
    'its log ends in a later term or epoch': lastEra(past.began.state(p.leader)) > p.era,
  }),
  'elects.outranked'(p, _, past, beat) {
    const {log, chosen, proposals} = past.began.state(p.leader);
    const value = log[p.place - 1] ?? chosen[p.place] ?? proposals[p.place];
    return {...leads(p, past, beat), 'it has another value there': Boolean(value) && !equal(value, p.op)};
  },
  'elects.reported': (p, _, past, beat) => ({
    ...leads(p, past, beat),
    'one in the band has reported it': bandOf(beat).includes(p.node) && equal(promiseOf(past, p.leader, p.node)[p.place]?.value, p.op),
    'it proposes that': equal(past.began.state(p.leader).proposals[p.place], p.op),
  }),
  'elects.own': (p, pic, past, beat) => ({...BRIEF['elects.reported'](p, pic, past, beat), 'that is the winner': p.node === p.leader}),
  'zab.voted': ({leader}, _, {began}, {band}) => ({
    'the band is a majority': new Set(band.members).size >= majority(voters(began).length),
    'it has counted their votes': band.members.every(id => began.state(leader).votes[id].leader === leader),
    'it does not serve yet': began.state(leader).role === 'leading' && began.state(leader).phase !== 'broadcast',
  }),
  'raft.hands-on': ({leader, op}, _, past) => ({
    'its message has the write, and a no-op of a later term': past.sent(({src, fields: {entries = [], term}}) =>
      src === leader && entries.some(it => equal(it.command, op) && it.term < term) && entries.some(it => !it.command && it.term === term)),
  }),
  'paxos.promised.reported': ({node, holder, value}, _, past, beat) => ({
    ...elects(node, past, beat),
    'one in the band has reported it': bandOf(beat).includes(holder) && promiseOf(past, node, holder)?.value === value,
    'it proposes that': past.began.state(node).value === value,
  }),
  'paxos.promised.without': ({node, value, own}, _, past, beat) => ({
    ...elects(node, past, beat),
    'none in the band has reported a value': bandOf(beat).every(id => promiseOf(past, node, id) === null),
    'another has accepted it': past.began.all.some(({s}) => s.accepted?.value === value),
    'it proposes its own': past.began.state(node).value === own && past.began.state(node).wanted === own,
  }),
  'paxos.chosen.binds': ({value, need, loser, wanted}, pic, past) => ({
    'a majority has accepted it': pic.count(s => s.accepted?.value === value) >= need,
    'the loser wanted another': past.began.state(loser).wanted === wanted && wanted !== value,
    'nobody learns that one': !pic.count(s => s.learned === wanted && s.accepted?.value === wanted),
  }),
  'paxos.gives-up': ({node, value, ballot, higher}, pic, past) => ({
    'that ballot is promised': past.began.all.some(({s}) => equal(s.promised, higher)),
    'its own is lower': equal(past.began.state(node).ballot, ballot) && (ballot.round - higher.round || ballot.node.localeCompare(higher.node)) < 0,
    'it wanted that': past.began.state(node).wanted === value,
    'it proposes no more': !['prepare', 'accept'].includes(pic.state(node).phase),
  }),
};
