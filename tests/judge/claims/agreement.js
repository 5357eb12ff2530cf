/** What is said of Paxos, ZAB and ZooKeeper. */

import {shortText} from '../../../static/js/lenses/values.js';
import {majority, names, same} from '../picture.js';

const decreeOf = ballot => ballot?.decree ?? 0;
/** The decree that is being decided, and the acceptors' part in it. */
const latest = pic => Math.max(0, ...pic.running.flatMap(({s}) => [decreeOf(s.promised), decreeOf(s.ballot)]), ...pic.all.map(({s}) => decreeOf(s.accepted?.ballot)));
const takesPart = (pic, s) => decreeOf(s.promised) === latest(pic);
const acceptors = pic => {
  const named = pic.option('acceptors') ?? [];
  return pic.all.filter(({id}) => !named.length || named.includes(id));
};
const hasAccepted = (pic, value, ballot) => s =>
  s.accepted?.value === value &&
  decreeOf(s.accepted.ballot) === latest(pic) &&
  (ballot === undefined || shortText(s.accepted.ballot) === ballot);
/** Whether so many have accepted it in one ballot that it can never change. */
const isChosen = (pic, value) => {
  const ballots = acceptors(pic).flatMap(({s}) => (hasAccepted(pic, value)(s) ? [shortText(s.accepted.ballot)] : []));
  const most = Math.max(0, ...ballots.map(ballot => ballots.filter(other => other === ballot).length));
  return most >= majority(acceptors(pic).length) || pic.running.some(({s}) => takesPart(pic, s) && s.learned === value);
};
const anyChosen = pic => acceptors(pic).some(({s}) => s.accepted && isChosen(pic, s.accepted.value));
const size = (pic, p) =>
  Number(p.need) === majority(acceptors(pic).length) && (!p.of || Number(p.of) === acceptors(pic).length);
const knows = (pic, value) => ({s}) => takesPart(pic, s) && s.learned === value;

export const PAXOS = {
  'paxos.without': (p, pic) => ({
    'these are missing': names(p.nodes).every(id => !pic.runs(id) || pic.near(id).length < pic.up.length),
    'enough are left': Number(p.have) <= pic.most() && Number(p.have) >= majority(acceptors(pic).length),
  }),
  'paxos.through': (p, pic) => {
    const ids = acceptors(pic).map(({id}) => id);
    return {'they reach enough': names(p.nodes).every(id => pic.near(id, ids).length >= majority(ids.length))};
  },
  'paxos.stays': (p, pic) => ({
    'it is on some disk': pic.all.some(({s}) => [s.learned, s.accepted?.value].includes(p.value)),
    'too few take part': Number(p.have) <= pic.up.length && Number(p.have) < majority(acceptors(pic).length),
  }),
  'paxos.idle': (_p, pic) => ({'nothing is accepted': !pic.running.some(({s}) => s.accepted && takesPart(pic, s))}),
  'paxos.left': (p, pic) => ({
    'nobody proposes': pic.running.every(({s}) => s.phase === 'idle'),
    'just these have accepted it': same(
      names(p.nodes),
      pic.running.filter(({s}) => hasAccepted(pic, p.value)(s)).map(({id}) => id),
    ),
  }),
  'paxos.crashed': (p, pic) => ({
    'so many run': acceptors(pic).filter(({id}) => pic.runs(id)).length === Number(p.have),
    'too few': Number(p.have) < Number(p.need),
    size: size(pic, p),
  }),
  'paxos.cut': (p, pic) => ({'no side has enough': pic.most(acceptors(pic).map(({id}) => id)) < Number(p.need), size: size(pic, p)}),
  'paxos.two': (p, pic) => ({
    'both propose': [p.first, p.second].every(id => ['prepare', 'accept', 'backing-off'].includes(pic.state(id).phase)),
    'with these ballots':
      shortText(pic.state(p.first).ballot) === p.ballot && shortText(pic.state(p.second).ballot) === p.highest,
    'nothing is chosen': !anyChosen(pic),
  }),
  'paxos.duel': (p, pic) => ({
    'both propose': [p.first, p.second].every(id => ['prepare', 'accept', 'backing-off'].includes(pic.state(id).phase)),
    'nothing is chosen': !anyChosen(pic),
  }),
  'paxos.pause': (p, pic) => ({'it waits': pic.state(p.node).phase === 'backing-off'}),
  'paxos.prepare': (p, pic) => ({
    'it asks': pic.state(p.node).phase === 'prepare' && shortText(pic.state(p.node).ballot) === p.ballot,
    'so many have promised':
      acceptors(pic).filter(({s}) => takesPart(pic, s) && shortText(s.promised) === p.ballot).length === Number(p.have),
    size: size(pic, p),
  }),
  'paxos.accept': (p, pic) => ({
    'it proposes that': pic.state(p.node).phase === 'accept' && pic.state(p.node).value === p.value,
    'so many have accepted it':
      acceptors(pic).filter(({s}) => hasAccepted(pic, p.value, shortText(pic.state(p.node).ballot))(s)).length ===
      Number(p.have),
    size: size(pic, p),
  }),
  'paxos.adopted': (p, pic) => ({
    ...PAXOS['paxos.accept'](p, pic),
    'it wanted something else': pic.state(p.node).wanted === p.wanted && p.wanted !== p.value,
  }),
  'paxos.chosen': (p, pic) => ({
    'it is chosen': isChosen(pic, p.value),
    'so many know': pic.running.filter(knows(pic, p.value)).length === Number(p.have),
  }),
  'paxos.too-late': (p, pic) => ({
    'it is chosen': isChosen(pic, p.value),
    'it still proposes': pic.state(p.node).phase !== 'idle',
  }),
  'paxos.settled': (p, pic) => ({
    'all know': pic.running.every(one => !one.s.roles?.includes('learner') || knows(pic, p.value)(one)),
  }),
};

const COUNTERS = 2 ** 32;
const voters = pic => pic.members.filter(id => !(pic.option('observers') ?? []).includes(id));
const serves = (pic, id) => pic.runs(id) && pic.state(id).role === 'leading' && pic.state(id).phase === 'broadcast';
const nobodyServes = pic => !pic.up.some(id => serves(pic, id));
const quorum = (pic, p) => Number(p.need) === majority(voters(pic).length) && Number(p.of) === voters(pic).length;
const joined = (pic, leader) => id => id === leader || pic.state(leader).learners?.[id] !== undefined;
const hasTxn = (pic, text) => id => {
  const zxid = text.split('.').reduce((all, part) => all * COUNTERS + Number(part), 0);
  const s = pic.state(id);
  return (s.log ?? []).some(txn => txn.zxid === zxid) || (s.snapshot?.zxid ?? 0) >= zxid;
};

export const ZAB = {
  'zab.nobody': (_p, pic) => ({'nobody serves': nobodyServes(pic), 'nobody looks': !pic.running.some(({s}) => s.role === 'looking' && s.vote)}),
  'zab.looking': (p, pic) => ({'nobody leads': !pic.running.some(({s}) => s.role === 'leading'), size: quorum(pic, p)}),
  'zab.agreed': (p, pic) => ({
    'nobody leads': !pic.running.some(({s}) => s.role === 'leading'),
    'so many vote for it': pic.count((s, id) => s.vote?.leader === p.node && !pic.option('observers')?.includes(id), pic.running) === Number(p.have),
    'none of them has a newer history, or the same and a higher ID':
      Boolean(pic.lens.described.mutant) ||
      pic.running
        .filter(({id, s}) => s.role === 'looking' && s.vote?.leader === p.node && voters(pic).includes(id))
        .every(({id, s}) => (s.vote.peerEpoch - s.currentEpoch || s.vote.zxid - s.lastProcessed || pic.members.indexOf(p.node) - pic.members.indexOf(id)) >= 0),
  }),
  'zab.discovery': (p, pic) => ({
    'it is elected': pic.state(p.leader).role === 'leading',
    'so many have joined': voters(pic).filter(joined(pic, p.leader)).length === Number(p.have),
    size: quorum(pic, p),
  }),
  'zab.sync': (p, pic) => ({
    'it is elected': pic.state(p.leader).role === 'leading',
    'so many have it':
      voters(pic).filter(id => pic.state(id).currentEpoch === pic.state(p.leader).acceptedEpoch).length ===
      Number(p.have),
    size: quorum(pic, p),
  }),
  'zab.leader-gone': (p, pic) => ({'it is down': !pic.runs(p.leader), 'nobody serves': nobodyServes(pic)}),
  'zab.joins.begins': (p, pic) => ({
    'one leads': serves(pic, p.leader),
    'one joins': pic.state(p.node).role === 'following' && pic.state(p.node).phase !== 'broadcast',
  }),
  'zab.joins.diff': (p, pic) => ({...ZAB['zab.joins.begins'](p, pic), 'in that way': pic.state(p.node).syncMode === 'DIFF'}),
  'zab.joins.trunc': (p, pic) => ({...ZAB['zab.joins.begins'](p, pic), 'in that way': pic.state(p.node).syncMode === 'TRUNC'}),
  'zab.joins.snap': (p, pic) => ({...ZAB['zab.joins.begins'](p, pic), 'in that way': pic.state(p.node).syncMode === 'SNAP'}),
  'zab.lost': (p, pic) => ({'one leads': serves(pic, p.leader), 'one looks': pic.state(p.node).role === 'looking'}),
  'zab.writing': (p, pic) => ({
    'it leads': serves(pic, p.leader),
    'so many have it': voters(pic).filter(hasTxn(pic, p.zxid)).length === Number(p.have),
    size: quorum(pic, p),
  }),
  'zab.steady': (p, pic) => ({
    'it leads that epoch': serves(pic, p.leader) && pic.state(p.leader).currentEpoch === Number(p.epoch),
    'nobody else leads': pic.up.filter(id => serves(pic, id)).length === 1,
  }),
};

/** Whose sequential znodes stand below a path, the lowest first, by the server that knows most. */
function line(pic, path) {
  const [best] = [...pic.running].sort((a, b) => (b.s.lastProcessed ?? 0) - (a.s.lastProcessed ?? 0));
  const live = new Map();
  const apply = body => {
    if (body?.txn === 'multi') body.bodies.forEach(apply);
    if (body?.txn === 'create') live.set(body.path, body.owner);
    if (body?.txn === 'delete') live.delete(body.path);
    if (body?.txn === 'closeSession') for (const gone of body.paths ?? []) live.delete(gone);
  };
  for (const txn of best.s.log) if (txn.zxid <= best.s.lastProcessed) apply(txn.command?.body);
  return [...live]
    .filter(([place, owner]) => owner && place.startsWith(`${path}/`) && /\d{10}$/.test(place))
    .sort(([a], [b]) => (a.slice(-10) < b.slice(-10) ? -1 : 1))
    .map(([, owner]) => pic.clients.find(id => pic.asks(id).session === owner) ?? '');
}
const first = (p, pic) => ({'it is first': line(pic, p.path)[0] === p.client});
const others = (p, pic) => ({
  ...first(p, pic),
  'so many wait': line(pic, p.path).length - 1 === Number(p.count),
  'that one is next': (line(pic, p.path)[1] || '–') === p.next,
});
const alone = (p, pic) => ({...first(p, pic), 'nobody waits': line(pic, p.path).length === 1});
const lost = (p, pic) => ({'the first is gone': line(pic, p.path)[0] === ''});

export const ZOOKEEPER = {
  'zookeeper.lock': alone,
  'zookeeper.lock.waits': others,
  'zookeeper.lock.lost': lost,
  'zookeeper.lock.shared': (p, pic) => ({...first(p, pic), 'so many others are in the queue': line(pic, p.path).length > Number(p.count)}),
  'zookeeper.master': alone,
  'zookeeper.master.waits': others,
  'zookeeper.master.lost': lost,
  'zookeeper.line': alone,
  'zookeeper.line.waits': others,
  'zookeeper.line.lost': lost,
};
