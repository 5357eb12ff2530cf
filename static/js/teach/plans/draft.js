/** A stored plan while it is edited. Other windows may edit it too, and the server merges their changes.
 * The tab keeps each change until the server has it, so that a reload loses nothing. */

import {inTab} from '../../core/keeping.js';
import {PlanHistory, refill} from './history.js';
import {RemovedImages} from './images.js';
import {change} from './storage.js';

export class PlanDraft {
  /** @type {Promise<unknown>} */ saving = Promise.resolve();

  /** @param {string} key @param {any} stored the plan as the server has it */
  constructor(key, stored) {
    this.key = key;
    this.slot = `quorumscope.unsaved-plan.${key}`;
    const left = inTab.readJson(this.slot);
    /** The editor changes it in place, and then calls `keep`. */
    this.plan = left?.plan ?? stored;
    /** The plan without the changes that have yet to be saved, as JSON. @type {string} */
    this.base = left?.base ?? JSON.stringify(stored);
    /** A version that was sent without an answer, as JSON. The server may or may not have it. @type {string} */
    this.unanswered = left?.unanswered ?? '';
    this.history = new PlanHistory(this.plan);
    this.removedImages = new RemovedImages(key);
  }

  get isUnsaved() {
    return Boolean(this.unanswered) || JSON.stringify(this.plan) !== this.base;
  }

  keep() {
    const {plan, base, unanswered} = this;
    inTab.write(this.slot, this.isUnsaved ? {plan, base, unanswered} : null);
  }

  /** Gives up the unsaved changes, because the plan is gone or they have gone into a copy. */
  discard() {
    Object.assign(this, {base: JSON.stringify(this.plan), unanswered: ''});
    this.keep();
  }

  /** Saves after the requests before it. @param {'mine'|'theirs'} [prefer] who wins a conflict */
  save(prefer) {
    const saved = this.saving.then(() => this.send(prefer)).finally(() => this.keep());
    this.saving = saved.catch(() => {});
    return saved;
  }

  /** If the teacher has typed on meanwhile, the changes from elsewhere come with the next save.
   * @param {'mine'|'theirs'} [prefer] @returns {Promise<{lacks: string, lacking: any}>} why no class can follow it yet, and that part */
  async send(prefer) {
    // Without this, the unanswered version would count as another window's, and conflict with what was typed after it.
    if (this.unanswered) await this.post(this.unanswered, prefer);
    const [sent, parts] = [JSON.stringify(this.plan), [...this.plan.parts]];
    const {lacks, part, plan, origins} = await this.post(sent, prefer);
    const own = origins?.map(index => (index === null ? {} : parts[index])) ?? parts;
    if (plan && sent === JSON.stringify(this.plan)) {
      refill(this.plan, {...plan, parts: own.map((it, index) => refill(it, plan.parts[index]))});
      this.base = JSON.stringify(this.plan);
      this.history.skipChange();
    }
    return {lacks, lacking: own[part - 1]};
  }

  /** @param {string} version of the plan, as JSON @param {'mine'|'theirs'} [prefer] */
  async post(version, prefer) {
    const [plan, base] = [JSON.parse(version), JSON.parse(this.base)];
    await this.removedImages.prepareSave(base, plan);
    if (version !== this.base) this.unanswered = version;
    this.keep();
    try {
      const answer = await change(this.key, plan, base, prefer);
      Object.assign(this, {base: version, unanswered: ''});
      return answer;
    } catch (/** @type {any} */ error) {
      if (error.code) this.unanswered = ''; // a refusal stores nothing
      throw error;
    }
  }
}
