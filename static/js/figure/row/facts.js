/** What the row is about: one key, with its last recorded write and read. */

import {requestsOf, shownKey} from '../../lenses/quorum/requests.js';
import {FIRST_VALUE, isPreparation, latestPolicy, policyOf} from '../../lenses/quorum/policies.js';
import {includes, levelsOf, missedBy, newestOf, replicasInRow, valuesOf} from '../../lenses/quorum/versions.js';
import {WRITER, roleOf} from '../../core/roles.js';

/** @import {Request} from '../../lenses/quorum/requests.js' */
/** @import {Settings} from '../../lenses/quorum/policies.js' */
/** @import {Scene} from '../../lenses/shared/scene.js' */
/** @import {Version} from '../../lenses/quorum/versions.js' */

export class Facts {
  /** @param {Scene} scene @param {boolean} [isInPlayground] where the room's own finished requests are no news */
  constructor(scene, isInPlayground = false) {
    const {view, lens, members} = scene;
    this.scene = scene;
    this.isInPlayground = isInPlayground;
    this.options = lens.described.options ?? {};
    this.policy = latestPolicy(view, lens);
    const {n, sloppy, readRepair} = this.options;
    /** @type {Settings} */
    this.settings = this.policy ?? {key: shownKey(scene), n, sloppy, readRepair, ...levelsOf(view, this.options)};
    this.replicas = replicasInRow(this.settings, members);
    this.stored = members.flatMap(id => this.versionsAt(id));
    this.all = requestsOf(scene).filter(({key}) => key === this.settings.key);
    const since = this.policy ? this.lastReset() : isInPlayground && this.isAtRest ? Infinity : 0;
    /** Those that are drawn, oldest first. */
    this.requests = this.all.filter(it => it.asked >= since && !isPreparation(it));
    this.lastWrite = this.requests.findLast(({op}) => op === 'put');
    const last = this.requests.at(-1);
    const isOver = last && this.policy && (!this.hasPresentSettings(last) || this.isOvertaken(last));
    /** A read is drawn until the next write; in the playground also until its settings, or its servers' copies, have changed. */
    this.read = last?.op === 'get' && !isOver ? last : undefined;
    /** The confirmed write that this read has missed. @type {Request|undefined} */
    this.missed = this.read && missedBy(this.options, [{answers: this.all}], this.read);
    this.write = this.missed ?? (this.hasOutdatedFailure ? undefined : this.lastWrite);
  }

  /** A value as it is drawn: with its key, if the store has others and the page has no playground to name it. @param {string} value */
  named(value) {
    const {scene, settings, isInPlayground, policy} = this;
    const hasOthers = (/** @type {string} */ id) =>
      Object.keys(scene.state(id).store ?? {}).some(it => it !== settings.key);
    return !isInPlayground && !policy && scene.members.some(hasOthers) ? `${settings.key}=${value}` : value;
  }

  /** @param {Request} read */
  hasPresentSettings(read) {
    const {n, sloppy} = policyOf(this.options, read);
    return read.level === this.settings.r && n === this.settings.n && sloppy === this.settings.sloppy;
  }

  /** The servers to which a request was sent, by its own N. @param {Request} request */
  replicasOf(request) {
    return replicasInRow({key: request.key, n: policyOf(this.options, request).n}, this.scene.members);
  }

  /** The N with which a write's W and the present R must be compared. The replicas for a smaller N are among those for a
   * larger one, so it is the larger of the write's N and the present one. @param {Request} [write] */
  widestN(write) {
    return Math.max(this.settings.n, write ? policyOf(this.options, write).n : 0);
  }

  /** Whether the servers that answered a read would now give another result. @param {Request} request */
  isOvertaken({op, outcome, quorum, versions}) {
    if (op !== 'get' || outcome !== 'ok') return false;
    const held = quorum.flatMap((/** @type {string} */ id) => this.versionsAt(id));
    const covers = (/** @type {Version[]} */ have, /** @type {Version[]} */ wanted) =>
      wanted.every(it => includes(this.options, have, it));
    return !covers(versions, held) || !covers(held, versions);
  }

  /** Whether the last write has failed with a W that its client no longer uses. Its arcs could pass for a success. */
  get hasOutdatedFailure() {
    const {lastWrite, scene} = this;
    const w = scene.view.nodes[lastWrite?.client ?? '']?.services[scene.lens.client].state.w;
    return lastWrite?.outcome === 'failed' && w > 0 && w <= lastWrite.quorum.length;
  }

  /** Whether no request is under way, and all replicas hold the same. */
  get isAtRest() {
    const values = new Set(this.replicas.map(id => valuesOf(this.versionsAt(id))));
    return values.size === 1 && this.all.every(({outcome}) => outcome);
  }

  /** The key's starting value, if the writer has written nothing since. @returns {string|undefined} */
  get startingValue() {
    const last = this.all.findLast(({op}) => op === 'put');
    return last?.outcome === 'ok' && isPreparation(last) && roleOf(last.client) === WRITER ? last.value : undefined;
  }

  /** When the key was last given its starting value. A client forgets its oldest requests, so the copies count too. */
  lastReset() {
    const asked = this.all.filter(it => it.op === 'put' && isPreparation(it)).map(it => it.asked);
    return Math.max(0, ...asked, ...this.stored.filter(it => it.value === FIRST_VALUE).map(it => it.stamp.at));
  }

  /** @param {string} id @returns {Version[]} */
  versionsAt(id) {
    return this.scene.state(id).store?.[this.settings.key] ?? [];
  }

  /** The replicas for which a server stands in. @param {string} id @returns {string[]} */
  homesAt(id) {
    /** @type {{key: string, home: string}[]} */ const hints = this.scene.state(id).hints ?? [];
    return hints.filter(({key}) => key === this.settings.key).map(({home}) => home);
  }

  /** The stored versions that nothing has replaced, each once, oldest first. */
  get newest() {
    return newestOf(this.options, this.stored);
  }

  /** The latest confirmed write that a read would miss if these servers answered it now.
   * @param {string[]} ids @param {Request[]} [writes] @returns {Request|undefined} */
  missedAt(ids, writes = this.all) {
    const versions = ids.flatMap(id => this.versionsAt(id));
    const read = {op: 'get', outcome: 'ok', key: this.settings.key, asked: Infinity, versions};
    return missedBy(this.options, [{answers: writes}], read);
  }

  /** @param {string[]} ids */
  wouldBeStale(ids) {
    return Boolean(this.missedAt(ids));
  }

  /** The latest confirmed write that R replicas lack, so that a read can miss it. */
  get missable() {
    return this.all.findLast(it => this.replicas.filter(id => this.missedAt([id], [it])).length >= this.settings.r);
  }

  /** Whether the read lacks something that the one before it returned. */
  get isOlder() {
    const {read} = this;
    if (read?.outcome !== 'ok') return false;
    const before = this.requests.findLast(it => it.op === 'get' && it.outcome === 'ok' && it.answered <= read.asked);
    return Boolean(before?.versions.some((/** @type {Version} */ it) => !includes(this.options, read.versions, it)));
  }

  /** The messages about this key that are held back. */
  get late() {
    return this.scene.flying.filter(({held, fields}) => held && fields.key === this.settings.key);
  }
}
