/** What sentences claim about what still works. The simulator decides that: see ../probes.py. */

import {preference} from '../../../static/js/lenses/quorum/versions.js';

export class Probes {
  constructor(outcomes, pic) {
    const own = outcomes.filter(({clients}) => clients.length);
    this.pic = pic;
    /** Those of the run's own clients, if it has any. */
    this.outcomes = own.length ? own : outcomes;
    this.canAnywhere = outcomes.some(({op, succeeds}) => op === 'write' && succeeds);
  }
  /** Those that a request for this key would share its replicas with. */
  of(key) {
    return this.withHome(preference(key, this.pic.members)[0]);
  }
  withHome(home) {
    return new Probes(this.outcomes.filter(({key}) => preference(key, this.pic.members)[0] === home), this.pic);
  }
  /** Whether the operation succeeds for this client, or for any. */
  can(op, client) {
    return this.outcomes.some(it => it.op === op && it.succeeds && (!client || it.clients.includes(client)));
  }
  allCan(op) {
    return this.can(op) && this.outcomes.every(({clients}) => this.can(op, clients[0]));
  }
  /** One for each place on a quorum store's ring, and otherwise itself. */
  get byKey() {
    return this.outcomes[0]?.key ? this.pic.members.map(home => this.withHome(home)) : [this];
  }
}

/** Whether crashes and a clean partition are all that is wrong with a service that is set up, and recovers within a probe's patience. */
function isPlain(pic) {
  const {rules, slow, manual, cut, groups} = pic.view.network;
  const isSluggish = /^\d\ds/.test(pic.option('electionTimeout'));
  const isOdd = Object.values(pic.view.nodes).some(({byzantine, trap}) => byzantine || trap) || pic.lens.described.mutant;
  const isPartition = cut.every(([a, b]) => groups.length && !groups.some(group => group.includes(a) && group.includes(b)));
  const overlaps = new Set(groups.flat()).size < groups.flat().length;
  const mayDuel = pic.option('backoff')?.includes('..') === false;
  const memberships = new Set(pic.running.filter(({s}) => s.log?.length).map(({s}) => String(s.configuration?.voters)));
  const isChanging = memberships.size > 1 || pic.count(s => s.configuration?.oldVoters?.length) > 0 || (pic.lens.service === 'hdfs' && !pic.count(s => s.epoch));
  return !isChanging && !overlaps && !mayDuel && !rules.length && !slow && !manual && !isSluggish && !isOdd && isPartition;
}

/** The lens's answer is never wrong, and in a plain case it is also complete. */
export const ofLimits = ({isStuck, isImpaired, unserved = []}, probes, pic) => ({
  'no write succeeds': !isStuck || !probes.can('write'),
  'some write fails': !isImpaired || probes.byKey.some(it => !it.allCan('write')),
  'these clients cannot write': probes.byKey.some(it => unserved.every(client => !it.can('write', client))),
  'all can write, as no limit is named': isStuck || isImpaired || !isPlain(pic) || probes.byKey.every(it => it.allCan('write')),
});

const noWrite = (_, probes) => ({'no write succeeds': !probes.can('write')});
const noRead = (_, probes) => ({'no read succeeds': !probes.can('read')});
const nothing = (p, probes) => ({...noWrite(p, probes), ...noRead(p, probes)});
/** The servers can be well while no client reaches them, so this counts a probe that has all its links. */
const someWrite = (_, probes) => ({'a write succeeds': probes.canAnywhere});
const isUnserved = ({client, clients = [client]}, probes) => ({'their writes fail': clients.every(id => !probes.can('write', id))});
const forAll = (reads, writes) => ({key}, probes) => ({
  'every client reads as said': reads ? probes.of(key).allCan('read') : !probes.of(key).can('read'),
  'every client writes as said': writes ? probes.of(key).allCan('write') : !probes.of(key).can('write'),
});
const each = (kind, keys, claims) => Object.fromEntries(keys.split(/\s+/).map(key => [`${kind}.${key}`, claims]));

/** By the whole key. These hold in addition to the claims about the trace. */
export const PROBED = {
  ...each('conclusion', 'majority.down majority.down.voters majority.cut kafka.stuck', noWrite),
  ...each('conclusion', 'still-leads elected.majority-back hdfs.still kafka.left paxos.orphan paxos.orphans paxos.stranded', someWrite),
  ...each(
    'situation',
    `majority.none leader.alone zab.alone majority.crashed majority.crashed.waits majority.cut majority.cut.waits paxos.crashed paxos.cut paxos.stays
    transfer.no-coordinator transfer.without pbft.few generals.no-commander hdfs.journals mutex.without snapshot.without
    kafka.no-topic kafka.too-few kafka.blocked kafka.offline kafka.no-broker kafka.no-election hdfs.no-namenode hdfs.no-journals
    hdfs.no-failover.controller hdfs.no-failover.majority hdfs.no-failover.link`,
    noWrite,
  ),
  ...each('situation', 'leader.without leaders.two paxos.without paxos.through pbft.without', someWrite),
  'conclusion.none': nothing,
  'situation.rest.none': nothing,
  'conclusion.majority.no-reads': noRead,
  'conclusion.no-service': isUnserved,
  'situation.unserved': isUnserved,
  'situation.quorum.left.all': forAll(true, true),
  'situation.quorum.left.side': (p, probes) => ({
    ...forAll(true, true)(p, probes),
    'a request fails at each other server': probes.pic.up.every(id => p.nodes.includes(id) || probes.of(p.key).outcomes.some(it => it.server === id && !it.succeeds)),
  }),
  'situation.quorum.left.none': forAll(false, false),
  'situation.quorum.left.sides': forAll(true, true),
  'situation.quorum.left.only': (p, probes) => ({...forAll(true, true)(p, probes), 'some write fails': probes.byKey.some(it => !it.allCan('write'))}),
  'situation.quorum.left.each': forAll(true, true),
  'situation.quorum.left.stand-ins': forAll(true, true),
  'situation.quorum.left.reads': forAll(true, false),
  'situation.quorum.left.writes': forAll(false, true),
  'situation.quorum.left.nothing': forAll(false, false),
  'situation.quorum.left.client': (p, probes) => isUnserved(p, probes.of(p.key)),
  'situation.quorum.left.pinned': (p, probes) => ({...isUnserved(p, probes.of(p.key)), 'its reads fail': !probes.of(p.key).can('read', p.client)}),
  'situation.quorum.left.others': (p, probes) => ({...forAll(true, true)(p, probes), ...noWrite(p, probes.withHome(p.nodes[0]))}),
  'comparison.outcome.works': (_, probes) => ({'every client can write': probes.allCan('write')}),
  'comparison.outcome.impaired': (_, probes) => ({'some write fails': probes.byKey.some(it => !it.allCan('write'))}),
  'comparison.outcome.stuck': noWrite,
};
