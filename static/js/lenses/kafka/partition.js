/** Kafka's partition as we can see it from outside: what was last decided about it, and what has come of that. */

/** @import {Fields, View} from '../../types.js' */
/** @import {Scene} from '../shared/scene.js' */
/** @typedef {{leader: string, epoch: number, isr: string[], elr: string[], version: number}} Decision */

const STATE_PATH = '/brokers/topics/logs/partitions/0/state';
/** A loss is shown until its producer has had this many later records acknowledged. */
const RECENT_ANSWERS = 3;

/** @type {WeakMap<View, Partition>} */
const known = new WeakMap();

/** @param {Scene} scene */
export function partitionOf(scene) {
  if (!known.has(scene.view)) known.set(scene.view, new Partition(scene));
  return /** @type {Partition} */ (known.get(scene.view));
}

export class Partition {
  /** @param {Scene} scene */
  constructor(scene) {
    this.scene = scene;
    /** @type {Fields} */ this.options = scene.lens.described.options ?? {};
    const count = Number(this.options.zookeepers ?? 1);
    this.brokers = scene.members.slice(0, -count);
    this.zookeepers = scene.members.slice(-count);
    this.min = Math.min(Number(this.options.minInsyncReplicas ?? 1), this.brokers.length);
    /** Null until the topic exists. */
    this.decided = this.latestDecision();
    const {leader = '', isr = []} = this.decided ?? {};
    this.isr = isr;
    /** The chosen leader, if it runs and knows that it leads; else ''. */
    this.leader = this.runs(leader) && scene.state(leader).role === 'leader' ? leader : '';
    /** That leader's state. */
    this.s = scene.state(this.leader);
    const controllers = this.brokers.filter(id => this.runs(id) && scene.state(id).controls);
    this.controller = controllers.sort((a, b) => scene.state(b).controls - scene.state(a).controls)[0] ?? '';
  }

  /** ZooKeeper's log has it, unless a snapshot has replaced that part. @returns {Decision|null} */
  latestDecision() {
    const {scene, brokers} = this;
    const states = brokers.map(id => scene.state(id));
    const told = states.flatMap(s => [s.partition, s]).filter(one => one?.version >= 0);
    return (
      [
        ...this.zookeepers.flatMap(id => storedAt(scene.view, id, brokers)),
        ...told.map(({leader, leaderEpoch, isr, elr = [], version}) => ({
          ...{leader: leader ?? '', epoch: leaderEpoch, isr, elr, version},
        })),
      ].sort((a, b) => b.version - a.version)[0] ?? null
    );
  }

  /** Whether its machine is up and its broker has not been shut down. @param {string} id */
  runs(id) {
    return this.scene.up.includes(id) && this.scene.state(id).role !== 'stopped';
  }

  /** Whether a broker reaches a server of ZooKeeper that has a majority. @param {string} id */
  reachesZooKeeper(id) {
    const {scene, zookeepers} = this;
    const hasMajority = (/** @type {string} */ server) =>
      2 * scene.reach(server, zookeepers).length > zookeepers.length;
    return this.runs(id) && scene.reach(id, zookeepers).some(hasMajority);
  }

  /** The session that has an ephemeral znode: 0 if it has been removed, and undefined if no log tells.
   * @param {string} path @returns {number|undefined} */
  ownerOf(path) {
    const {view, up} = this.scene;
    const server = this.zookeepers.find(id => up.includes(id)) ?? this.zookeepers[0];
    const changes = appliedAt(view, server).flatMap(body => body.bodies ?? body);
    const last = changes.findLast(one =>
      ['create', 'delete'].includes(one.txn) ? one.path === path : one.paths?.includes(path),
    );
    return last && (last.owner ?? 0);
  }

  /** Whether ZooKeeper has ended a broker's session, which the broker may not know. @param {string} id */
  isExpired(id) {
    return this.ownerOf(`/brokers/ids/${this.brokers.indexOf(id) + 1}`) === 0;
  }

  /** Whether any broker could be the controller. */
  get canDecide() {
    return this.brokers.some(id => this.reachesZooKeeper(id));
  }

  /** Those that the controller may elect, whether they run or not. */
  get electable() {
    return this.options.uncleanLeaderElection ? this.brokers : [...this.isr, ...(this.decided?.elr ?? [])];
  }

  /** Whether there is no leader, and none until a broker comes back. */
  get isOffline() {
    const {decided, electable} = this;
    return Boolean(decided && !decided.leader && electable.length) && !electable.some(id => this.reachesZooKeeper(id));
  }

  /** Brokers that believe that they lead, although another or nobody has been chosen. */
  get deposed() {
    const isLeading = (/** @type {string} */ id) => this.runs(id) && this.scene.state(id).role === 'leader';
    return this.brokers.filter(id => id !== this.decided?.leader && isLeading(id));
  }

  /** What keeps a follower from fetching in time. @param {string} id @returns {'down'|'starting'|'cut'|'slow'|''} */
  hindrance(id) {
    const {scene, leader} = this;
    if (!this.runs(id)) return 'down';
    if (scene.state(id).role === 'starting') return 'starting';
    if (!scene.talk(id, leader)) return 'cut';
    const {slow = [], rules} = scene.view.network;
    const stopsFetches = (/** @type {string} */ rule) => {
      const [, , type, src, , dst] = rule.split(' ');
      const meets = (/** @type {string[]} */ ...message) =>
        [type, src, dst].every((it, i) => it === '*' || it === message[i]);
      return meets('Fetch', id, leader) || meets('FetchResponse', leader, id);
    };
    const isSlow = slow.some(link => link.includes(id) && link.includes(leader)) || rules.some(stopsFetches);
    return id !== leader && isSlow ? 'slow' : '';
  }

  /** Those that the leader counts as in sync. One that is joining counts from the proposal on. @returns {string[]} */
  get counted() {
    return this.brokers.filter(id => this.s.isr?.includes(id) || this.s.proposal?.isr.includes(id));
  }

  /** Those of them that have not told the leader that they have this record. @param {number} offset */
  awaited(offset) {
    return this.counted.filter(id => id !== this.leader && !(this.s.followers[id]?.endOffset > offset));
  }

  /** The in-sync followers that hold up the first uncommitted record, and will for a while. */
  get stalling() {
    const {s} = this;
    const isOpen = this.leader && s.highWatermark < s.log.length && !this.isBelowMinimum;
    return isOpen ? this.awaited(s.highWatermark).filter(id => this.hindrance(id)) : [];
  }

  get isBelowMinimum() {
    return Boolean(this.leader) && this.s.isr.length < this.min;
  }

  /** Where the leader has a client's record, or -1. @param {string} client @param {number} serial */
  offsetOf(client, serial) {
    return indexIn(this.s.log ?? [], client, serial);
  }

  /** The acknowledgements of records that the leader lacks; without a leader, that every broker lacks. @returns {Fields[]} */
  get lost() {
    const {view, lens} = this.scene;
    const logs = (this.leader ? [this.leader] : this.brokers).map(id => this.scene.state(id).log ?? []);
    return Object.entries(view.nodes).flatMap(([client, {services}]) => {
      const told = /** @type {Fields[]} */ (services[lens.client]?.state.answers ?? []).filter(isAcknowledgement);
      const lacking = told.filter(({serial}) => logs.every(log => indexIn(log, client, serial) < 0));
      const isNews = told.slice(-RECENT_ANSWERS).some(answer => lacking.includes(answer));
      return isNews ? lacking : [];
    });
  }

  /** Whether a producer has had no record acknowledged since one that is lost. */
  get isLatestLost() {
    const {lost, scene} = this;
    const answers = Object.values(scene.view.nodes).map(({services}) => services[scene.lens.client]?.state.answers);
    return answers.some(all => lost.includes(all?.findLast(isAcknowledgement)));
  }

  /** Whether its producer was told that it is written. A client remembers only its latest answers. @param {Fields} record */
  isAcknowledged({client, serial}) {
    const {view, lens} = this.scene;
    const answers = /** @type {Fields[]} */ (view.nodes[client]?.services[lens.client]?.state.answers ?? []);
    return answers.some(answer => answer.serial === serial && isAcknowledgement(answer));
  }
}

/** @param {Fields[]} log @param {string} client @param {number} serial */
const indexIn = (log, client, serial) =>
  log.findLastIndex(record => record.client === client && record.serial === serial);

/** A few values in full, and of more the first and the last. @param {string[]} values */
export const listed = values => (values.length > 3 ? `${values[0]} … ${values.at(-1)}` : values.join(' '));

/** Whether a client's result is one of Kafka's errors. @param {string} result */
export const isErrorCode = result => /^(NOT|REQUEST|OFFSET)_[A-Z_]+$/.test(result);

/** @param {Fields} answer */
const isAcknowledgement = ({op, result}) => op === 'produce' && result === 'ok';

/** The bodies of the transactions that a server of ZooKeeper has applied. @param {View} view @param {string} id
 * @returns {Fields[]} */
function appliedAt({nodes}, id) {
  const {log = [], lastProcessed} = nodes[id].services.zookeeper?.state ?? {};
  const applied = /** @type {Fields[]} */ (log).filter(({zxid}) => !lastProcessed || zxid <= lastProcessed);
  return applied.flatMap(txn => txn.command?.body ?? []);
}

/** The partition's state that a server of ZooKeeper has applied last. @param {View} view @param {string} id
 * @param {string[]} brokers @returns {Decision[]} none or one */
function storedAt(view, id, brokers) {
  const write = stateWrite(appliedAt(view, id).findLast(body => stateWrite(body.bodies))?.bodies);
  const stored = write && decodeState(write.data);
  if (!stored) return [];
  const named = (/** @type {number[]} */ ids) => brokers.filter((_, i) => ids.includes(i + 1));
  const {leader, epoch, isr, elr} = stored;
  return [{leader: brokers[leader - 1] ?? '', epoch, isr: named(isr), elr: named(elr), version: write.version ?? 0}];
}

/** Of the parts of a multi, the one that writes the partition's state. @param {Fields[]} [parts] */
export const stateWrite = parts => parts?.find(({path, data}) => path === STATE_PATH && data);

/** In the znode, a broker's id is its place among the brokers, from 1. @param {string} data its JSON, in base64
 * @returns {{leader: number, epoch: number, isr: number[], elr: number[]}|null} */
export function decodeState(data) {
  try {
    const {leader, leader_epoch: epoch, isr, elr = []} = JSON.parse(atob(data));
    return {leader, epoch, isr: [...isr], elr: [...elr]};
  } catch {
    return null; // anybody can write to a znode
  }
}
