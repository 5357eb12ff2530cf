/**
 * The situation: what is going on at the shown moment and why, as a text's key with its parameters. It is a pure
 * function of the view, so it is true of the picture. What can be going on is each protocol's to say: its lens is asked with a scene.
 */

/** @typedef {import('../../types.js').View} View */
/** @typedef {import('../../types.js').Lens} Lens */
/** @typedef {import('../../types.js').Told} Told */

import {serversOf} from '../../core/leaders.js';
import {TROUBLE, stuckIn, tell} from '../situations/telling.js';
import {unheardIn} from './unheard.js';

/** A view as one protocol sees it: who runs, who reaches whom, who waits for an answer. */
export class Scene {
  /** @param {View} view @param {Lens} lens */
  constructor(view, lens) {
    this.view = view;
    this.lens = lens;
    this.members = serversOf(view, lens);
    this.up = this.members.filter(id => view.nodes[id].status === 'up');
    /** The servers whose messages are all dropped. They count as cut off. */
    this.unheard = unheardIn(view, lens.service);
    const muted = this.unheard.flatMap(src =>
      Object.keys(view.nodes).flatMap(dst => (dst === src ? [] : `${src} ${dst}`)),
    );
    this.cut = new Set([...view.network.cut.map(link => link.join(' ')), ...muted]);
  }

  /** @param {string} id @returns {Record<string, any>} */
  state(id) {
    return this.view.nodes[id]?.services[this.lens.service]?.state ?? {};
  }

  /** Whether a server has a state yet. It has none before the run's first event. @param {string} id */
  hasStarted(id) {
    return Object.keys(this.state(id)).length > 0;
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

  /** The same moment without standing rules. */
  get withAllHeard() {
    const {view, lens} = this;
    return new Scene({...view, network: {...view.network, rules: []}}, lens);
  }

  /** Whether a link is cut in one direction only. */
  get hasOneWayCut() {
    return this.view.network.cut.some(([src, dst]) => !this.cut.has(`${dst} ${src}`));
  }

  /** Whether both hear each other. @param {string} a @param {string} b */
  talk(a, b) {
    return a === b || !(this.cut.has(`${a} ${b}`) || this.cut.has(`${b} ${a}`));
  }

  /** Whether a standing rule drops or holds this service's messages on a link: those of one type, or of any.
   * @param {string} src @param {string} dst @param {string} [type] */
  isRuled(src, dst, type) {
    return (this.view.network.rules ?? []).some(rule => {
      const [, , kind, from, , to, , service = '*'] = rule.split(' ');
      const wanted = [type ?? kind, src, dst, this.lens.service];
      return [kind, from, to, service].every((it, i) => it === '*' || it === wanted[i]);
    });
  }

  /** Those of some that a node reaches without any rule in the way. @param {string} id @param {string[]} [some] */
  reachFreely(id, some) {
    return this.reach(id, some).filter(other => other === id || !(this.isRuled(id, other) || this.isRuled(other, id)));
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

  /** The running clients of this service. */
  get clients() {
    const {nodes} = this.view;
    return Object.keys(nodes).filter(
      id => nodes[id].client && nodes[id].status === 'up' && nodes[id].services[this.lens.client],
    );
  }

  /** The clients that run and wait for an answer. @returns {{client: string, s: Record<string, any>}[]} */
  get waiting() {
    return this.clients
      .map(client => ({client, s: this.view.nodes[client].services[this.lens.client].state}))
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

/** What still works, and for whom, once the cluster has settled. Null if nothing is missing, or if the lens cannot tell.
 * @param {Scene} scene @returns {Told|null} */
export function limitsOf(scene) {
  if (scene.members.length && !scene.up.length) return stuckIn(tell('rest.none', {}, TROUBLE));
  return scene.lens.limits?.(scene) ?? null;
}

/** Whether no new write succeeds until something is repaired. @param {View} view @param {Lens} lens */
export const isStuck = (view, lens) => Boolean(limitsOf(new Scene(view, lens))?.isStuck);
