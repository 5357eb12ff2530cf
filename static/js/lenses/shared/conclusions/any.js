/** Asks a lens what comes of an experiment. Where it has no answer, it gets what can be said of any protocol. */

import {afterOrder, plainAnswer, stuck, whatWorks} from '../../conclusions/saying.js';
import {situationsOf} from '../scene.js';

/** @typedef {import('../../../types.js').Conclusions} Conclusions */
/** @typedef {import('../../../figure/story/experiment.js').Experiment} Experiment */

/** @type {Conclusions} */
const ANY = {fault: whatWorks, request: plainAnswer, obstacle: stuck, order: afterOrder};

/** Conclusions that would take any command for one of their own orders.
 * @param {Partial<Conclusions>} own @param {(experiment: Experiment) => boolean} [isOther] @returns {Partial<Conclusions>} */
export const ownOrdersOnly = (own, isOther = ({isTimeout}) => isTimeout) => ({
  ...own,
  question: experiment => (isOther(experiment) ? null : (own.question?.(experiment) ?? null)),
  order: experiment => (isOther(experiment) ? afterOrder(experiment) : (own.order?.(experiment) ?? null)),
});

/** An error in one of the lens's conclusions counts as a failure of the lens.
 * @param {import('../../../types.js').Lens} lens @param {any} shipped the conclusions that it is handed @returns {Conclusions} */
export function conclusionsFrom({conclusions, fail}, shipped) {
  const own = typeof conclusions === 'function' ? conclusions(shipped) : conclusions;
  /** @type {any} */ const all = {...ANY, ...own};
  for (const [name, conclude] of Object.entries(fail ? all : {}))
    all[name] = (/** @type {any[]} */ ...given) => {
      try {
        return conclude?.call(all, ...given);
      } catch (error) {
        fail?.(error);
        return /** @type {any} */ (ANY)[name]?.(...given);
      }
    };
  return all;
}

/** The most urgent situation with this topic, or null. @param {Experiment['scene']} scene @param {string} topic */
export const situationOn = ({view, lens}, topic) => situationsOf(view, lens).find(it => it.topic === topic) ?? null;
