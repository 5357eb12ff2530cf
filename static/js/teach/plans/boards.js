/** The screens of the parts in the editor. The server is asked only about parts that have changed. */

import {postJson} from '../../core/api.js';

/** @import {Entry, Part} from '../storyboard/types.js' */
/** @typedef {Part|{lacks: string}} Answer */

/** The first cards appear while the server still runs the lessons of the later ones. */
const PARTS_PER_REQUEST = 10;

/** A part without what does not change its screens. @param {any} part */
const essenceOf = ({notes: _notes, hidden: _hidden, ...part}) => JSON.stringify({...part, minutes: 1});

export class Boards {
  /** By a part's essence. @type {Map<string, Promise<Answer>>} */
  asked = new Map();
  /** What is known of each part. Its screens stay while the teacher types, also while it is unfinished.
   * @type {WeakMap<object, {board?: Part, lacks?: string}>} */
  latest = new WeakMap();

  /** @param {() => void} draw */
  constructor(draw) {
    this.draw = draw;
  }

  /** @param {any} part @returns {Entry} */
  entryOf(part) {
    return {id: part, part, ...this.latest.get(part)};
  }

  /** @param {any[]} parts @returns {Promise<Answer[]>} about the parts as they are now */
  ask(parts) {
    const essences = parts.map(essenceOf);
    const missing = [...new Set(essences)].filter(it => !this.asked.has(it));
    if (missing.length) {
      const request = postJson('/api/plans/parts', {parts: missing.map(it => JSON.parse(it))});
      request.catch(() => missing.map(it => this.asked.delete(it)));
      for (const [i, essence] of missing.entries())
        this.asked.set(
          essence,
          request.then(answers => answers[i]),
        );
    }
    return Promise.all(essences.map(it => /** @type {Promise<Answer>} */ (this.asked.get(it))));
  }

  /** @param {any[]} parts */
  async update(parts) {
    for (let at = 0; at < parts.length; at += PARTS_PER_REQUEST) {
      const some = parts.slice(at, at + PARTS_PER_REQUEST);
      const essences = some.map(essenceOf);
      const answers = await this.ask(some);
      for (const [i, answer] of answers.entries()) {
        const part = some[i];
        if (essenceOf(part) !== essences[i]) continue; // a newer answer will come
        this.latest.set(part, 'lacks' in answer ? {...this.latest.get(part), ...answer} : {board: answer});
      }
      this.draw();
    }
  }

  /** The minutes that a lesson's screens take, or 0 while it is unfinished. @param {any} part */
  async estimate(part) {
    const [answer] = await this.ask([part]);
    return 'lacks' in answer ? 0 : answer.estimate;
  }
}
