/**
 * The situation: what is going on at the shown moment and why, as a text's key with its parameters. It is a pure
 * function of the view, so it is true of the picture. What can be going on is each protocol's to say: its lens is asked with a scene.
 */

/** @typedef {import('../../types.js').View} View */
/** @typedef {import('../../types.js').Lens} Lens */
/** @typedef {import('../../types.js').Told} Told */

import {leaders, serversOf} from '../../core/leaders.js';

/** A view as one protocol sees it: who runs, who reaches whom, who waits for an answer. */
export class Scene {
  /** @param {View} view @param {Lens} lens */
  constructor(view, lens) {
    this.view = view;
    this.lens = lens;
    this.members = serversOf(view, lens);
    this.up = this.members.filter(id => view.nodes[id].status === 'up');
    this.cut = new Set(view.network.cut.map(link => link.join(' ')));
  }

  /** @param {string} id @returns {Record<string, any>} */
  state(id) {
    return this.view.nodes[id]?.services[this.lens.service]?.state ?? {};
  }

  /** Until a write is on disk, a crash undoes it, and what was sent after it has not left. @param {string} id */
  isWriting(id) {
    return this.view.nodes[id].services[this.lens.service]?.busyUntil > 0;
  }

  /** The groups into which cuts divide the members, or null if a member is connected to two that cannot talk. */
  get sides() {
    const {members} = this;
    const distinct = new Map(members.map(a => members.filter(b => this.talk(a, b))).map(side => [String(side), side]));
    const sides = [...distinct.values()];
    return sides.flat().length === members.length ? sides : null;
  }

  /** Whether both hear each other. @param {string} a @param {string} b */
  talk(a, b) {
    return a === b || !(this.cut.has(`${a} ${b}`) || this.cut.has(`${b} ${a}`));
  }

  /** Those of some that run and exchange messages with a node, itself among them. @param {string} id @param {string[]} [some] */
  reach(id, some = this.members) {
    return some.filter(other => this.up.includes(other) && this.talk(id, other));
  }

  /** The most of some that one of them reaches. @param {string[]} [some] */
  largest(some = this.members) {
    return Math.max(0, ...this.up.filter(id => some.includes(id)).map(id => this.reach(id, some).length));
  }

  /** The messages of this service and its clients that are on their way. */
  get flying() {
    const {service, client} = this.lens;
    return Object.values(this.view.messages).filter(m => m.service === service || m.service === client);
  }

  /** The clients that run and wait for an answer. @returns {{client: string, s: Record<string, any>}[]} */
  get waiting() {
    return Object.entries(this.view.nodes)
      .filter(([, node]) => node.client && node.status === 'up')
      .map(([client, node]) => ({client, s: node.services[this.lens.client]?.state ?? {}}))
      .filter(({s}) => s.pending);
  }
}

/** What has been found out about a view: it is asked for with each picture. @type {WeakMap<View, {lens: Lens, told: Told[]}>} */
const found = new WeakMap();

/** All that is true now and worth saying, the most urgent first. @param {View} view @param {Lens} lens @returns {Told[]} */
export function situationsOf(view, lens) {
  const known = found.get(view);
  if (known?.lens === lens) return known.told;
  const told = [lens.situation?.(new Scene(view, lens)) ?? []].flat().filter(one => one !== null);
  found.set(view, {lens, told});
  return told;
}

/** What is going on, or null where the protocol has no words for it. @param {View} view @param {Lens} lens @returns {Told|null} */
export const situationOf = (view, lens) => situationsOf(view, lens)[0] ?? null;

/** From the third time on that a client asks for the same, something is wrong. */
const IN_VAIN = 3;

/** Whether no write can succeed now: nobody is up, no server leads a majority, or all clients ask in vain. @param {View} view @param {Lens} lens
 * @param {boolean} [isLeaderNew] whether a leader has just been elected, which clients have yet to find */
export function isStuck(view, lens, isLeaderNew = false) {
  const scene = new Scene(view, lens);
  const asked = Object.values(view.nodes)
    .filter(node => node.client && node.status === 'up')
    .map(node => node.services[lens.client]?.state ?? {})
    .filter(s => s.serial);
  if (scene.members.length && !scene.up.length) return true;
  if (!isLeaderNew && !lens.takesLong && asked.length && asked.every(s => s.pending && s.attempts >= IN_VAIN))
    return true;
  if (!lens.needsLeader) return false;
  const states = scene.members.map(id => scene.state(id));
  const need = lens.majority(lens.voters?.(states) || states.length);
  return !leaders(view, lens).some(id => scene.up.includes(id) && scene.reach(id).length >= need);
}
