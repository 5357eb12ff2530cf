/** The commands that carry out a move in the playground. They are all given at one moment, so a move is one action. */

import {READER, RIVAL, WRITER, roleOf} from '../../core/roles.js';
import {FIRST_VALUE, VALUES} from '../../lenses/quorum/policies.js';
import {Scene} from '../../lenses/shared/scene.js';
import {includes, replicasInRow} from '../../lenses/quorum/versions.js';
import {quoteWord} from '../actions/common.js';
import {coordinatorOf, widestRepair} from '../../figure/row/sets.js';

/** @import {Fields} from '../../types.js' */
/** @import {Facts} from '../../figure/row/facts.js' */
/** @import {Settings} from '../../lenses/quorum/policies.js' */
/** @import {Version} from '../../lenses/quorum/versions.js' */
/**
 * @typedef {object} Move
 * @property {Partial<Settings>} [settings]
 * @property {boolean} [resets] whether the key gets its first value again
 * @property {string[][]} [sides] of the network from now on; none for a whole one
 * @property {string[]} [write] the replicas that a new value reaches in time
 * @property {string[]} [read] the replicas that answer a read in time
 * @property {boolean} [repairs] whether a read of all replicas fills those that lack something
 * @property {boolean} [isRival] whether the second writer writes
 */

const ON = 'on quorum';

/** Read repair starts off, whatever the store's options say. @param {Facts} facts @param {Partial<Settings>} [change] @returns {Settings} */
export function settingsAfter(facts, change) {
  const {settings, policy, scene} = facts;
  const {n, w, r, sloppy, readRepair} = {...settings, readRepair: Boolean(policy?.readRepair), ...change};
  const isSloppy = sloppy && n < scene.members.length;
  return {key: settings.key, n, w: Math.min(w, n), r: Math.min(r, n), sloppy: isSloppy, readRepair};
}

/** A change of settings keeps the key, and copies nothing: a new replica is empty until a write or a repair reaches it.
 * @param {Facts} facts @param {Move} move @param {string[]} [departed] the clients that have left, whose names are used up
 * @returns {string[]|string} the commands, or the key of the reason why there are none */
export function commandsFor(facts, move, departed = []) {
  if (!facts.scene.up.length) return 'actions.why.all-crashed';
  const repair = move.repairs ? widestRepair(facts) : undefined;
  if (move.repairs && !repair) return 'playground.why.none-lacking';
  const script = new Script(facts, settingsAfter(facts, move.settings), departed);
  const resets = move.resets || (!facts.policy && !facts.stored.length);
  if (move.sides) script.divide(move.sides);
  const [writer, reader] = [WRITER, READER].map(role => script.client(role));
  const rival = move.isRival || script.find(RIVAL) ? script.client(RIVAL) : '';
  if (move.write) script.write(move.isRival ? rival : writer, move.write, resets);
  else if (move.read) script.read(reader, move.read, resets);
  else if (repair) script.repair(writer, repair.server);
  else if (resets || !facts.policy) script.takeOver(writer, resets);
  return script.texts.length ? script.texts : 'playground.why.same';
}

/** Lets the late copies go on, except those that would cross a cut or meet a server that is down. @param {Facts} facts */
export function deliveries({late, scene}) {
  const open = late.filter(({type, src, dst}) => type !== 'Fetched' && scene.up.includes(dst) && scene.talk(src, dst));
  return open.length ? open.map(({id}) => `delay #${id} 20ms`) : 'playground.why.none-late';
}

class Script {
  /** @param {Facts} facts @param {Settings} settings @param {string[]} departed */
  constructor({scene, options, lastWrite}, settings, departed) {
    /** With the network as the commands so far leave it. */
    this.scene = scene;
    this.options = options;
    this.lastValue = lastWrite?.value;
    this.settings = settings;
    this.quotedKey = quoteWord(settings.key);
    this.departed = departed;
    this.replicas = replicasInRow(settings, scene.members);
    /** @type {string[]} */ this.texts = [];
  }

  /** @param {string} client */
  stateOf(client) {
    return this.scene.view.nodes[client]?.services[this.scene.lens.client]?.state;
  }

  /** @param {string} role */
  find(role) {
    return Object.keys(this.scene.view.nodes).find(id => roleOf(id) === role && this.stateOf(id));
  }

  /** @param {string} client @param {string} order */
  tell(client, order) {
    this.texts.push(`tell ${client} ${order} ${ON}`);
  }

  /** Has a client present, running and set. @param {string} role @returns {string} its name */
  client(role) {
    const {key, n, w, r, sloppy, readRepair} = this.settings;
    const id = this.find(role) ?? this.join(role);
    const state = this.stateOf(id);
    if (this.scene.view.nodes[id]?.status === 'paused') this.texts.push(`resume ${id}`);
    if (Object.entries({key, n, sloppy, readRepair}).some(([name, value]) => state?.policy?.[name] !== value))
      this.setPolicy(id, this.settings);
    if (state?.w !== w || state.r !== r) this.tell(id, `levels ${w} ${r}`);
    return id;
  }

  /** @param {string} client @param {Settings} settings */
  setPolicy(client, {n, sloppy, readRepair}) {
    this.tell(client, `policy ${this.quotedKey} ${n} ${sloppy ? 'sloppy' : 'strict'} ${readRepair ? 'on' : 'off'}`);
  }

  /** @param {string} role */
  join(role) {
    let id = role;
    for (let i = 2; id in this.scene.view.nodes || this.departed.includes(id); i++) id = role + i;
    this.texts.push(`join ${id} ${ON}`);
    return id;
  }

  /** @param {string[][]} groups */
  divide(groups) {
    const {view, lens, cut: before} = this.scene;
    if (before.size) this.texts.push('heal');
    if (groups.length) this.texts.push(`partition ${groups.map(ids => ids.join(' ')).join(' | ')}`);
    const apart = (/** @type {string} */ a) => groups.filter(ids => !ids.includes(a)).flat();
    const cut = groups.flat().flatMap(a => apart(a).map(b => /** @type {[string, string]} */ ([a, b])));
    const network = {...view.network, groups, cut, rules: before.size ? [] : view.network.rules};
    this.scene = new Scene({...view, network}, lens);
  }

  /** Replaces the rules of the last request, and clears away what they have held, so that nothing piles up.
   * @param {string[]} selectors of the messages to hold @param {string[]} outdated the types of those to clear away */
  hold(selectors, outdated) {
    const wanted = selectors.map(it => `hold every ${it} ${ON}`);
    const rules = this.scene.view.network.rules.filter(it => /^hold .* on quorum$/.test(it));
    this.texts.push(
      ...outdated.flatMap(type => this.dropHeld(type)),
      ...rules.filter(it => !wanted.includes(it)).map(it => it.replace('hold', 'allow')),
      ...wanted.filter(it => !rules.includes(it)),
    );
  }

  /** One command if possible: the server limits the number of commands in a press. @param {string} type */
  dropHeld(type) {
    const all = this.scene.flying.filter(m => m.type === type);
    if (all.length && all.every(m => m.held)) return [`drop ${type} * -> * ${ON} if any`];
    return all.filter(m => m.held).map(({id}) => `drop #${id} if any`);
  }

  /** The coordinator for these replicas, and the others that it reaches. @param {string[]} first */
  split(first) {
    const server = coordinatorOf(this.scene, first) ?? this.scene.up[0];
    return {server, late: this.scene.reach(server, this.replicas).filter(id => id !== server && !first.includes(id))};
  }

  /** @param {string} client @param {string[]} first @param {boolean} resets */
  write(client, first, resets) {
    const {server, late} = this.split(first);
    this.hold(
      late.map(id => `StoreRequest ${server} -> ${id}`),
      ['StoreRequest', 'Fetched'],
    );
    this.prepare(client, late[0] ?? server, resets);
    this.texts.push(`request ${client} put ${this.quotedKey} ${this.nextValue()} at ${server} ${ON}`);
  }

  /** @param {string} client @param {string[]} first @param {boolean} resets */
  read(client, first, resets) {
    const {server, late} = this.split(first);
    this.hold(
      late.map(id => `Fetched ${id} -> ${server}`),
      resets ? ['StoreRequest', 'Fetched'] : ['Fetched'],
    );
    if (resets) this.prepare(client, late[0] ?? server, resets);
    this.texts.push(`request ${client} get ${this.quotedKey} at ${server} ${ON}`);
  }

  /** Reads all replicas that a coordinator reaches, with read repair. Late copies go on waiting.
   * @param {string} client @param {string} server */
  repair(client, server) {
    this.hold([], ['Fetched']);
    this.readAll(client, server, {sloppy: false, readRepair: true});
  }

  /** The picture shows the settings of the client that has asked last, so the playground's first settings need a request.
   * @param {string} client @param {boolean} resets */
  takeOver(client, resets) {
    const reached = (/** @type {string} */ id) => this.scene.reach(id, this.replicas).length;
    const [server] = [...this.scene.up].sort((a, b) => reached(b) - reached(a));
    this.hold([], ['StoreRequest', 'Fetched']);
    if (resets) this.prepare(client, server, resets);
    else this.readAll(client, server);
  }

  /** Queues a read that waits for every replica within reach.
   * @param {string} client @param {string} server @param {Partial<Settings>} [change] of the settings, for this read only */
  readAll(client, server, change) {
    const settings = {...this.settings, ...change};
    const reached = this.scene.reach(server, replicasInRow(settings, this.scene.members));
    this.tell(client, `route ${server}`);
    if (change) this.setPolicy(client, settings);
    this.tell(client, `read ${this.quotedKey} ${reached.length || 1}`);
    if (change) this.setPolicy(client, this.settings);
  }

  /** Queues what must come before a write: a read of what the client has not seen, which would stay as a sibling, and the
   * key's first value if it starts afresh. That value also replaces what former replicas hold.
   * @param {string} client @param {string} server one whose messages no rule holds @param {boolean} resets */
  prepare(client, server, resets) {
    const {key} = this.settings;
    const reached = this.scene.reach(server, this.replicas);
    const others = this.scene.reach(server).filter(id => !reached.includes(id));
    const seen = this.stateOf(client)?.seen[key] ?? [];
    const hasNews = (/** @type {string[]} */ ids) => this.versionsAt(ids).some(it => !includes(this.options, seen, it));
    if (resets && hasNews(others))
      this.readAll(client, server, {n: this.scene.members.length, sloppy: false, readRepair: false});
    else if (hasNews(reached)) this.readAll(client, server);
    else if (resets) this.tell(client, `route ${server}`);
    if (resets) this.tell(client, `write ${this.quotedKey} ${FIRST_VALUE} ${reached.length || 1}`);
  }

  /** @param {string[]} ids @returns {Version[]} */
  versionsAt(ids) {
    return ids.flatMap(id => this.scene.state(id).store[this.settings.key] ?? []);
  }

  nextValue() {
    const stored = this.versionsAt(this.scene.members).map(({value}) => value);
    const values = [...VALUES.slice(VALUES.indexOf(this.lastValue) + 1), ...VALUES];
    return values.find(value => !stored.includes(value)) ?? values[0];
  }
}
