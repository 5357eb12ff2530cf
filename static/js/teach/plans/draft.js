/** A stored plan while it is edited. Other windows may edit it too, and the server merges their changes. */

import {change} from './storage.js';

export class PlanDraft {
  /** @type {Promise<unknown>} */ saving = Promise.resolve();

  /** @param {string} key @param {any} plan as stored. The editor changes it in place */
  constructor(key, plan) {
    this.key = key;
    this.plan = plan;
    /** The plan without the changes that have yet to be saved, as JSON. */
    this.base = JSON.stringify(plan);
  }

  /** Saves after the requests before it. @param {'mine'|'theirs'} [prefer] who wins a conflict */
  save(prefer) {
    const saved = this.saving.then(() => this.send(prefer));
    this.saving = saved.catch(() => {});
    return saved;
  }

  /** If the teacher has typed on meanwhile, the changes from elsewhere come with the next save.
   * @param {'mine'|'theirs'} [prefer] @returns {Promise<{lacks: string, lacking: any}>} why no class can follow it yet, and that part */
  async send(prefer) {
    const [sent, parts] = [JSON.stringify(this.plan), [...this.plan.parts]];
    const {lacks, part, plan, origins} = await change(this.key, JSON.parse(sent), JSON.parse(this.base), prefer);
    const own = origins?.map(index => (index === null ? {} : parts[index])) ?? parts;
    this.base = sent;
    if (plan && sent === JSON.stringify(this.plan)) {
      // A part stays the same object, so that its card keeps the focus.
      refill(this.plan, {...plan, parts: own.map((it, index) => refill(it, plan.parts[index]))});
      this.base = JSON.stringify(this.plan);
    }
    return {lacks, lacking: own[part - 1]};
  }
}

/** @param {Record<string, unknown>} target @param {object} fields */
function refill(target, fields) {
  for (const name of Object.keys(target)) delete target[name];
  return Object.assign(target, fields);
}
