/** The commands that carry out a move in the playground. They are all given at one moment, so a move is one action. */

import {READER, RIVAL, WRITER, roleOf} from '../../core/roles.js';
import {requestsOf} from '../../lenses/quorum/board.js';
import {FIRST_VALUE, PLAYGROUND_KEYS, VALUES} from '../../lenses/quorum/policies.js';
import {Scene} from '../../lenses/shared/scene.js';
import {includes, preference, replicasInRow, valuesOf} from '../../lenses/quorum/versions.js';
import {quoteWord} from '../actions/common.js';
import {coordinatorOf} from './sets.js';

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
 * @property {boolean} [isRival] whether the second writer writes
 */

const ON = 'on quorum';

/** Changing N or sloppiness under a key's copies would break the overlap, so each pair has a key of its own. For the store's
 * own pair that is the key which the room's clients have used last. The replicas of the others begin at the first server.
 * @param {Facts} facts @param {number} n @param {boolean} sloppy */
function keyFor({scene, settings, options}, n, sloppy) {
  const {members} = scene;
  const isPairOf = (/** @type {Fields} */ it) => it.n === n && (Boolean(it.sloppy) && n < members.length) === sloppy;
  if (isPairOf(settings)) return settings.key;
  if (isPairOf(options)) return requestsOf(scene).findLast(({policy}) => !policy)?.key ?? 'x';
  const keys = PLAYGROUND_KEYS.filter(key => preference(key, members)[0] === members[0]);
  return keys[members.length - n + (sloppy ? members.length : 0)];
}

/** Read repair starts off, whatever the store's options say. @param {Facts} facts @param {Partial<Settings>} [change] @returns {Settings} */
export function settingsAfter(facts, change) {
  const {settings, policy, scene} = facts;
  const {n, w, r, sloppy, readRepair} = {...settings, readRepair: Boolean(policy?.readRepair), ...change};
  const isSloppy = sloppy && n < scene.members.length;
  return {key: keyFor(facts, n, isSloppy), n, w: Math.min(w, n), r: Math.min(r, n), sloppy: isSloppy, readRepair};
}

/** A change of settings keeps the value that is shown, unless the move says otherwise.
 * @param {Facts} facts @param {Move} move @param {string[]} [departed] the clients that have left, whose names are used up
 * @returns {string[]|string} the commands, or the key of the reason why there are none */
export function commandsFor(facts, move, departed = []) {
  if (!facts.scene.up.length) return 'actions.why.all-crashed';
  const script = new Script(facts, settingsAfter(facts, move.settings), departed);
  const isOtherKey = script.settings.key !== facts.policy?.key;
  const resets = move.resets || (isOtherKey && !script.versionsAt(facts.scene.members).length);
  if (move.sides) script.divide(move.sides);
  const [writer, reader] = [WRITER, READER].map(role => script.client(role));
  const rival = move.isRival || script.find(RIVAL) ? script.client(RIVAL) : '';
  if (move.write) script.write(move.isRival ? rival : writer, move.write, resets);
  else if (move.read) script.read(reader, move.read, resets);
  else if (move.resets || isOtherKey) script.turnToKey(writer, startingValue(facts, script, move));
  return script.texts.length ? script.texts : 'playground.why.same';
}

/** What the key of a move's settings must be given, or undefined if it has the value that is shown.
 * @param {Facts} facts @param {Script} script @param {Move} move @returns {string|undefined} */
function startingValue({newest, settings}, script, {resets}) {
  const shown = newest.at(-1)?.value;
  if (resets || shown === undefined) return FIRST_VALUE;
  const hasIt = (/** @type {string} */ id) => valuesOf(script.versionsAt([id])) === shown;
  return script.settings.key === settings.key || script.replicas.every(hasIt) ? undefined : shown;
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
      this.tell(id, `policy ${key} ${n} ${sloppy ? 'sloppy' : 'strict'} ${readRepair ? 'on' : 'off'}`);
    if (state?.w !== w || state.r !== r) this.tell(id, `levels ${w} ${r}`);
    return id;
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
    this.prepare(client, late[0] ?? server, resets ? FIRST_VALUE : undefined);
    this.texts.push(`request ${client} put ${this.settings.key} ${this.nextValue()} at ${server} ${ON}`);
  }

  /** @param {string} client @param {string[]} first @param {boolean} resets */
  read(client, first, resets) {
    const {server, late} = this.split(first);
    this.hold(
      late.map(id => `Fetched ${id} -> ${server}`),
      resets ? ['StoreRequest', 'Fetched'] : ['Fetched'],
    );
    if (resets) this.prepare(client, late[0] ?? server, FIRST_VALUE);
    this.texts.push(`request ${client} get ${this.settings.key} at ${server} ${ON}`);
  }

  /** The picture follows the latest request, so settings for another key need one. A read leaves the key's value alone.
   * @param {string} client @param {string} [value] with which the key starts */
  turnToKey(client, value) {
    const reached = (/** @type {string} */ id) => this.scene.reach(id, this.replicas).length;
    const [server] = [...this.scene.up].sort((a, b) => reached(b) - reached(a));
    this.hold([], ['StoreRequest', 'Fetched']);
    if (value !== undefined) return this.prepare(client, server, value);
    this.tell(client, `route ${server}`);
    this.tell(client, `read ${this.settings.key} ${reached(server) || 1}`);
  }

  /** Queues what must come before a write: a read of what the client has not seen, or that would stay as a sibling, and
   * the key's starting value. A value of the visitor's is drawn as a write, so it waits for W and not for all.
   * @param {string} client @param {string} server one whose messages no rule holds @param {string} [value] */
  prepare(client, server, value) {
    const {key, w} = this.settings;
    const reached = this.scene.reach(server, this.replicas);
    const seen = this.stateOf(client)?.seen[key] ?? [];
    const hasNews = this.versionsAt(reached).some(it => !includes(this.options, seen, it));
    if (hasNews || value !== undefined) this.tell(client, `route ${server}`);
    if (hasNews) this.tell(client, `read ${key} ${reached.length}`);
    if (value === undefined) return;
    const level = Math.min(VALUES.includes(value) ? w : Infinity, reached.length || 1);
    this.tell(client, `write ${key} ${quoteWord(value)} ${level}`);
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
