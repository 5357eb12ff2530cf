/** Loads the classes that draw a lesson's pictures (`RingStage`, `Stage`), but only those that its steps need. */

import {hasShelves} from '../../figure/choice.js';
import {loadDetails} from '../../figure/chosen-stage.js';

/** @import {Ctx, Step} from '../../types.js' */

/** A step with the tree counts as one with the ring, which stands in until the tree has come.
 * `stages_of` in app/learn/web/lesson_pages.py lets the browser fetch them early. @param {Ctx} ctx @param {Step[]} steps */
export async function loadStages({lenses}, steps) {
  /** @type {import('../../figure/chosen-stage.js').Kinds} */ const kinds = {};
  const areShelved = steps.flatMap(({show, picture}) =>
    show.map(service => Boolean(picture) || hasShelves(lenses.of(service))),
  );
  const loadRing = async () => Object.assign(kinds, {RingStage: (await import('../../figure/ring/live.js')).RingStage});
  await Promise.all([areShelved.includes(true) && loadRing(), areShelved.includes(false) && loadDetails(kinds)]);
  return kinds;
}
