/** What is said of quorum stores, PBFT, generals, HDFS, miners, mutual exclusion and snapshots. */

import {commandText} from '../../../static/js/lenses/values.js';
import {preference, replaces} from '../../../static/js/lenses/quorum/versions.js';
import {majority, names, same} from '../picture.js';
import {inShort} from './raft.js';

const working = (pic, client, op) =>
  pic.running
    .flatMap(({id, s}) => Object.values(s.working ?? {}).map(work => ({id, work})))
    .find(({work}) => work.command.client === client && !work.answered && commandText(work.command) === op);
/** What coordinators know of a client's reads, the last ones that are over among them. */
const reads = (pic, client, key) =>
  pic.running
    .flatMap(({s}) => [...Object.values(s.working ?? {}), ...(s.done ? [s.done] : [])])
    .filter(({command}) => command.client === client && command.key === key && command.op === 'get');
/** How many have stored what a client wrote: each time that it wrote this. */
const copies = (pic, client, op) => {
  const [key, value] = op.split('=');
  const stored = pic.all.flatMap(({s}) => (s.store?.[key] ?? []).filter(v => v.client === client && v.value === value));
  return [0, ...stored.map(({serial}) => stored.filter(other => other.serial === serial).length)];
};
const held = (pic, id, key) => pic.state(id).store?.[key] ?? [];
const isAfter = (pic, a, b) => replaces({versions: pic.option('versions')}, [a], b);
/** The latest version that nothing has replaced, on any disk. */
function latest(pic, key) {
  const all = pic.members.flatMap(id => held(pic, id, key));
  return all.filter(v => !all.some(other => isAfter(pic, other, v))).sort((a, b) => a.stamp.at - b.stamp.at).at(-1);
}
const old = (pic, key) => pic.up.filter(id => held(pic, id, key).some(v => isAfter(pic, latest(pic, key), v)));
const withLatest = (pic, key) => pic.members.filter(id => held(pic, id, key).some(v => `${Object.values(v.stamp)}` === `${Object.values(latest(pic, key).stamp)}`));
const fresh = (pic, key) => withLatest(pic, key).filter(id => replicas(pic, key).includes(id)).length;
/** Each client may have been told for how many replicas its requests wait. */
const isSet = (pic, name, value) =>
  value === undefined || [{}, ...pic.clients].slice(pic.clients.length && 1).every(id => Number(value) === (pic.asks(id)[name] || pic.option(name)));
const settings = (p, pic) => ({'as it is set': ['n', 'w', 'r'].every(name => isSet(pic, name, p[name]))});
const hint = (p, pic) => ({
  'it keeps it': (pic.state(p.node).hints ?? []).some(kept => kept.home === p.home && kept.key === p.key),
});

const replicas = (pic, key) => preference(key, pic.members).slice(0, pic.option('n'));
const running = (pic, key) => replicas(pic, key).filter(id => pic.runs(id));
/** Whether they are enough is for probed.js to say. */
const left = (p, pic) => ({'so many replicas run': Number(p.have) <= running(pic, p.key).length, ...settings(p, pic)});
const spread = mustMeet => (p, pic) => ({
  ...settings(p, pic),
  'just these have an old value': same(names(p.nodes), old(pic, p.key)),
  'so many have the new one': fresh(pic, p.key) === Number(p.have),
  'the others are enough for a read, or not': Number(p.n) - Number(p.have) < Number(p.r) === mustMeet,
});
const isAnyMissing = (_p, pic) => ({'a node is down, or a link is cut': pic.up.length < pic.members.length || pic.cut.size > 0});
/** Just these take no part. */
const without = (p, pic) => ({
  'these are missing': names(p.nodes).every(id => !pic.runs(id) || pic.near(id).length < pic.up.length),
  'so many are left': p.have === undefined || Number(p.have) <= pic.most(),
});

export const QUORUM = {
  'quorum.left.all': left,
  'quorum.left.reads': left,
  'quorum.left.writes': left,
  'quorum.left.nothing': left,
  'quorum.left.none': (p, pic) => ({'no client reaches one': pic.clients.filter(id => pic.runs(id) && pic.asks(id).answers).every(client => pic.near(client).every(id => !pic.near(id, replicas(pic, p.key)).length))}),
  'quorum.left.side': (p, pic) => ({'each reaches enough nodes': names(p.nodes).every(id => pic.near(id).length >= Math.max(p.w, p.r))}),
  'quorum.left.stand-ins': (p, pic) => ({...left(p, pic), 'they run, and are no replicas': names(p.nodes).every(id => pic.runs(id) && !replicas(pic, p.key).includes(id))}),
  'quorum.left.client': (p, pic) => ({'that is its W': Number(p.w) === (pic.asks(p.client).w || pic.option('w')), 'too few': Number(p.have) < Number(p.w)}),
  'quorum.left.pinned': (p, pic) => ({'it has one server': pic.asks(p.client).route !== 'any', 'that is away': !pic.near(p.client).includes(p.server)}),
  'quorum.left.sides': (p, pic) => ({'each reaches enough nodes': pic.up.every(id => pic.near(id).length >= Math.max(p.w, p.r))}),
  'quorum.left.each': isAnyMissing,
  'quorum.left.only': isAnyMissing,
  'quorum.left.others': isAnyMissing,
  'quorum.failed-write': (p, pic) => ({
    'it has read that': pic.asks(p.client).answers.at(-1).versions.some(v => v.value === p.value),
    'such a write has failed': pic.clients.some(id => pic.asks(id).answers?.some(a => a.value === p.value && a.outcome === 'failed')),
  }),
  'quorum.short': (p, pic) => ({'it reaches so many': pic.near(p.node).length === Number(p.have), 'too few': Number(p.have) < Number(p.need)}),
  'quorum.siblings': (p, pic) => ({
    'just these are kept': pic.running.some(
      ({s}) => s.store?.[p.key]?.length > 1 && same(s.store[p.key].map(v => String(v.value)), p.values.split(/, |、/)),
    ),
  }),
  'quorum.stands-in': (p, pic) => ({...hint(p, pic), 'the other is away': !pic.near(p.node).includes(p.home)}),
  'quorum.hands-over': (p, pic) => ({...hint(p, pic), 'the other is back': pic.near(p.node).includes(p.home)}),
  'quorum.writes': (p, pic) => ({
    'so many have it': copies(pic, p.client, p.op).includes(Number(p.have)),
    'so many are needed': working(pic, p.client, p.op) ? working(pic, p.client, p.op).work.need === Number(p.need) : true,
  }),
  'quorum.reads': (p, pic) => {
    const found = reads(pic, p.client, p.key);
    return {
      'it is read': found.length > 0,
      'so many have answered': found.some(work => Object.keys(work.answers).length === Number(p.have)),
      'so many are needed': found.some(work => work.need === Number(p.need)),
    };
  },
  'quorum.away': (p, pic) => ({
    'just these have the newest value': same(names(p.nodes), withLatest(pic, p.key)) && latest(pic, p.key).value === p.value,
    'none of them runs': !names(p.nodes).some(id => pic.runs(id)),
  }),
  'quorum.stale': spread(false),
  'quorum.overlap': spread(true),
  'quorum.alone': (_p, pic) => ({'there is one copy': pic.option('n') === 1}),
  'quorum.steady': settings,
  'quorum.own': (p, pic) => ({
    ...settings(p, pic),
    'they differ': new Set(pic.clients.map(id => ['w', 'r'].map(name => pic.asks(id)[name] || pic.option(name)).join())).size > 1,
  }),
};

const liars = pic => pic.up.filter(id => pic.view.nodes[id].byzantine);
const honest = pic => pic.running.filter(({id}) => !pic.view.nodes[id].byzantine);
const f = pic => Number(pic.option('faulty') ?? 1);
const need = pic => Math.floor((pic.members.length + f(pic)) / 2) + 1;
const heard = pic => pic.running.filter(({id}) => pic.view.nodes[id].byzantine !== 'silent');
const views = pic => Math.max(...heard(pic).map(({s}) => s.view ?? 0));
const isNumbered = (p, pic) => pic.running.some(({s}) => s.log?.[p.n] && commandText(s.log[p.n].request?.command) === inShort(p.op));

export const PBFT = {
  'pbft.without': without,
  'pbft.faulty': (p, pic) => ({
    'each lies or is missing': names(p.nodes).every(id => liars(pic).includes(id) || !pic.runs(id) || pic.near(id).length < pic.up.length),
    'they are too many': names(p.nodes).length > f(pic),
  }),
  'pbft.few': (p, pic) => ({'too few': Number(p.have) < need(pic), 'so many are needed': Number(p.need) === need(pic)}),
  'pbft.changing': (p, pic) => ({
    'just these want it': same(
      names(p.nodes),
      heard(pic).filter(({s}) => s.role === 'changing' && s.view === Number(p.view)).map(({id}) => id),
    ),
    'so many': names(p.nodes).length === Number(p.have),
    'it would be the primary': pic.members[Number(p.view) % pic.members.length] === p.primary,
  }),
  'pbft.proposed': (p, pic) => ({
    'a backup has heard of it, or will': pic.running.filter(({s}) => s.log?.[p.n]).length > 1 || Object.values(pic.view.messages).some(m => ['PrePrepare', 'NewView'].includes(m.type)),
    'it is numbered': isNumbered(p, pic),
    'so many are prepared': honest(pic).filter(({s}) => s.prepared?.[p.n]?.prePrepare.view === views(pic) || s.executed >= Number(p.n)).length === Number(p.have),
    'of so many': honest(pic).length === Number(p.of),
  }),
  'pbft.unheard': (p, pic) => ({
    'it is numbered': isNumbered(p, pic),
    'no backup knows it': pic.running.filter(({s}) => s.view === views(pic) && s.log?.[p.n]?.view === s.view).length === 1,
  }),
  'pbft.committing': (p, pic) => ({
    'so many have executed it': honest(pic).filter(({s}) => s.executed >= Number(p.n)).length === Number(p.have),
    'of so many': honest(pic).length === Number(p.of),
  }),
  'pbft.lying': (p, pic) => ({'just these lie': same(names(p.liars), liars(pic)), 'they are few': liars(pic).length <= f(pic)}),
  'pbft.silent': (p, pic) => ({
    'it is silent': pic.view.nodes[p.primary].byzantine === 'silent' || !pic.runs(p.primary),
    'it is the primary': pic.members[views(pic) % pic.members.length] === p.primary,
  }),
  'pbft.too-many': (p, pic) => ({'just these lie': same(names(p.liars), liars(pic)), 'they are many': liars(pic).length > f(pic)}),
  'pbft.steady': (p, pic) => ({
    'it is the primary': pic.members[Number(p.view) % pic.members.length] === p.primary,
    'of the latest view': Number(p.view) === views(pic),
    'nobody lies': !liars(pic).length,
  }),
};

const battle = pic => Math.max(0, ...pic.running.map(({s}) => s.battle ?? 0));
const fights = (pic, s) => s.battle === battle(pic);
const lieutenants = pic => honest(pic).filter(({s}) => s.role !== 'commander');
const decided = pic => lieutenants(pic).filter(({s}) => fights(pic, s) && s.decision);
const orders = pic => new Set(honest(pic).filter(({s}) => fights(pic, s) && s.decision).map(({s}) => s.decision));
const word = order => (order === '进攻' ? 'attack' : order === '撤退' ? 'retreat' : order);
const agreed = (p, pic) => ({
  'all have decided': decided(pic).length === lieutenants(pic).length,
  'all the same': same([word(p.order)], orders(pic)),
});

export const GENERALS = {
  'generals.without': without,
  'generals.no-commander': (p, pic) => ({
    'it does not run': !pic.runs(p.node),
    'no order of its is under way': !Object.values(pic.view.messages).some(({src, dst, held}) => src === p.node && pic.up.includes(dst) && !held),
  }),
  'generals.idle': (_p, pic) => ({'no lieutenant is deciding': !battle(pic) || pic.clients.some(id => pic.asks(id).pending) || !lieutenants(pic).some(({s}) => fights(pic, s) && !s.decision)}),
  'generals.lucky': (p, pic) => ({
    ...agreed(p, pic),
    'each lies or is unheard': names(p.nodes).every(id => liars(pic).includes(id) || !pic.count(s => fights(pic, s) && Object.keys(s.heard ?? {}).some(path => path.endsWith(id)))),
    'they are a third or more': 3 * names(p.nodes).length >= pic.members.length && !pic.option('signed'),
  }),
  'generals.exchange': (p, pic) => ({
    'it commands': pic.state(p.node).role === 'commander',
    'so many have decided': decided(pic).length === Number(p.have),
    'of so many': lieutenants(pic).length === Number(p.of),
  }),
  'generals.signed': (_p, pic) => ({'orders are signed': Boolean(pic.option('signed'))}),
  'generals.agreed': agreed,
  'generals.withstood': (p, pic) => ({...agreed(p, pic), 'just these are traitors': same(names(p.traitors), liars(pic))}),
  'generals.past': (p, pic) => ({
    'each has told somebody something else': names(p.liars).every(id => {
      const told = pic.running.flatMap(({s}) => Object.entries(s.heard ?? {}).filter(([path]) => path.split(' ').at(-1) === id));
      return told.some(([path, order]) => order !== (path === id ? pic.state(id).decision : pic.state(id).heard[path.split(' ')[0]]));
    }),
    'the others that took part do the same': honest(pic).every(({id, s}) => names(p.liars).includes(id) || !s.decision || s.decision === word(p.order)),
  }),
  'generals.too-few': (p, pic) => ({
    'they disagree': orders(pic).size > 1,
    'just these are traitors': same(names(p.traitors), liars(pic)),
    'so many there are': pic.members.length === Number(p.count),
  }),
  'generals.missing': (p, pic) => ({...GENERALS['generals.split'](p, pic), 'a general is away': pic.members.some(id => pic.near(id).length < pic.members.length)}),
  'generals.split': (_p, pic) => ({'they disagree': orders(pic).size > 1}),
};

const namenodes = pic => pic.members.slice(0, Number(pic.option('namenodes') ?? 2));
const journals = pic => pic.members.slice(namenodes(pic).length);
const active = pic => namenodes(pic).filter(id => pic.runs(id) && pic.state(id).role === 'active');
const standby = pic => namenodes(pic).some(id => pic.runs(id) && pic.state(id).role === 'standby');
const serving = pic => namenodes(pic).filter(id => pic.runs(id) && pic.state(id).role !== 'stopped');
export const hasJournals = (pic, id) => pic.near(id, journals(pic)).length >= majority(journals(pic).length);
const controllers = (node, pic) =>
  pic.clients.filter(id => pic.runs(id) && new RegExp(`"zkfc",[^\\]]*"${node}"`).test(JSON.stringify(pic.view.nodes[id].services)));
const staysStandby = isReason => ({node}, pic) => ({
  'no active one reaches a majority': !active(pic).some(id => hasJournals(pic, id)),
  'it is a standby': pic.state(node).role === 'standby',
  'that is missing': isReason(node, pic),
});

export const HDFS = {
  'hdfs.no-namenode': (_p, pic) => ({'none runs': !serving(pic).length}),
  'hdfs.out-of-sync': ({node, nodes}, pic) => ({
    'it is active': active(pic).includes(node),
    'they have restarted, or lack an edit': names(nodes).every(id => pic.view.nodes[id].since > 0 || pic.state(id).edits.length < pic.state(node).edits.length),
  }),
  'hdfs.no-journals': (_p, pic) => ({'none reaches a majority': !serving(pic).some(id => hasJournals(pic, id))}),
  'hdfs.no-failover.controller': staysStandby((node, pic) => !controllers(node, pic).length),
  'hdfs.no-failover.majority': staysStandby((_, pic) => pic.most() < majority(pic.members.length)),
  'hdfs.no-failover.link': staysStandby((node, pic) => controllers(node, pic).some(id => pic.near(id).length < pic.up.length)),
  'hdfs.none': (_p, pic) => ({'none is active': !active(pic).length}),
  'hdfs.steady': (p, pic) => ({
    'it is active': same(active(pic), [p.node]) && pic.state(p.node).epoch === Number(p.epoch),
    'the other is ready': standby(pic),
  }),
  'hdfs.writing': (p, pic) => ({
    'it is active': active(pic).includes(p.node),
    'it has written that': pic.state(p.node).edits.some(edit => edit.txid === Number(p.txid)),
    'so many have it':
      journals(pic).filter(id => pic.state(id).edits.some(e => e.txid === Number(p.txid))).length === Number(p.have),
  }),
  'hdfs.gone': (p, pic) => ({'it is down': !pic.runs(p.node), 'none is active': !active(pic).length}),
  'hdfs.nobody': (p, pic) => ({...HDFS['hdfs.gone'](p, pic), 'there is no other': !standby(pic)}),
  'hdfs.two': (p, pic) => ({'both are active': same(active(pic), [p.old, p.fresh])}),
  'hdfs.journals': (p, pic) => ({
    'so many run': journals(pic).filter(id => pic.runs(id)).length === Number(p.have),
    'too few': Number(p.have) < majority(journals(pic).length),
  }),
  'hdfs.alone': (p, pic) => ({'it is active': same(active(pic), [p.node]), 'there is no other': !standby(pic)}),
};

const tips = pic => pic.running.flatMap(({id, s}) => (s.chain?.length ? [{id, tip: s.chain.at(-1)}] : []));
const height = pic => Math.max(0, ...tips(pic).map(({tip}) => tip.height));
const at = (pic, is) => tips(pic).filter(({tip}) => is(tip)).map(({id}) => id);

export const POW = {
  'pow.without': without,
  'pow.split': (p, pic) => ({...without(p, pic), 'they run': names(p.nodes).every(id => pic.runs(id))}),
  'pow.start': (_p, pic) => ({'there is no block': height(pic) === 0}),
  'pow.agreed': (p, pic) => ({
    'so many have it':
      pic.running.filter(({s}) => s.chain.some(b => b.height === Number(p.height) && b.miner === p.miner)).length ===
      Number(p.have),
  }),
  'pow.tie': (p, pic) => ({
    'both are as long': [...names(p.first), ...names(p.second)].every(id => pic.state(id).chain.at(-1).height === height(pic)),
    'they differ': pic.state(names(p.first)[0]).chain.at(-1).id !== pic.state(names(p.second)[0]).chain.at(-1).id,
  }),
  'pow.behind': (p, pic) => ({'just these are behind': same(names(p.nodes), at(pic, tip => tip.height < height(pic)))}),
  'pow.pays': (p, pic) => ({
    'it is in no block': !pic.running.some(({s}) => s.chain.some(b => (b.payments ?? []).some(it => it.coin === p.coin))),
    'it is known': pic.running.some(({s}) => s.pool.some(it => it.coin === p.coin)),
  }),
  'pow.hidden': (p, pic) => ({'it hides so many': pic.state(p.node).hidden === Number(p.count)}),
};

const inside = pic => pic.all.filter(({s}) => s.inside).map(({id}) => id);
const wait = pic => pic.all.filter(({s}) => s.number && !s.inside).map(({id}) => id);

export const MUTEX = {
  'mutex.without': without,
  'mutex.lost': ({node, other}, pic) => ({
    'it lacks that reply': pic.state(node).number > 0 && !pic.state(node).replies.includes(other),
    'that is neither deferred nor in flight': !(node in pic.state(other).deferred) && !Object.values(pic.view.messages).some(m => m.service === pic.lens.service && same([m.src, m.dst], [node, other])),
  }),
  'mutex.idle': (_p, pic) => ({'nobody wants to': !wait(pic).length && !inside(pic).length}),
  'mutex.asks': (p, pic) => ({
    'it wants to': wait(pic).includes(p.node) && pic.state(p.node).number === Number(p.number),
    'nobody is inside': !inside(pic).length,
    'so many have agreed': pic.state(p.node).replies.length === Number(p.have),
  }),
  'mutex.inside': (p, pic) => ({'it is alone inside': same(inside(pic), [p.node])}),
  'mutex.line': (p, pic) => ({'it is alone inside': same(inside(pic), [p.node]), 'just these wait': same(names(p.nodes), wait(pic))}),
  'mutex.silent': (p, pic) => ({
    'it wants to': wait(pic).includes(p.node),
    'these have not answered': names(p.nodes).every(id => id !== p.node && !pic.state(p.node).replies.includes(id)),
  }),
};

const records = (pic, number) => pic.all.map(({s}) => s.records?.[number]);
const total = amounts => amounts.reduce((sum, amount) => sum + amount, 0);
const newest = pic => Math.max(0, ...pic.all.flatMap(({s}) => Object.keys(s.records ?? {}).map(Number)));
const complete = (p, pic) => records(pic, p.number).every(part => part && !part.open.length);
const counted = (p, pic) => total(records(pic, p.number).flatMap(part => [part.balance, ...Object.values(part.channels)]));

export const SNAPSHOT = {
  'snapshot.without': without,
  'snapshot.idle': (_p, pic) => ({'there is none': newest(pic) === 0}),
  'snapshot.running': (p, pic) => ({
    'so many have recorded': records(pic, p.number).filter(part => part && !part.open.length).length === Number(p.have),
  }),
  'snapshot.right': (p, pic) => ({
    'it is complete': complete(p, pic),
    'it makes so much': complete(p, pic) && counted(p, pic) === Number(p.sum),
  }),
  'snapshot.wrong': (p, pic) => ({'it is complete': complete(p, pic), 'it makes so much': complete(p, pic) && counted(p, pic) === Number(p.sum)}),
};
