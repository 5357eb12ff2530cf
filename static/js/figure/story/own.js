/** A lens's own story and conclusions. While those cannot be fetched, it is told as a lens that has none. */

import {conclusionsFrom} from '../../lenses/shared/conclusions/any.js';
import {storyFrom} from '../../lenses/shared/stories/any.js';
import {shippedFor} from './library.js';

/** @param {import('./run.js').Run} run */
export function ownStory(run) {
  const shipped = shippedFor(run.lens.service, 'story');
  return shipped && storyFrom(run, shipped);
}

/** @param {import('../../types.js').Lens} lens */
export function conclusionsOf(lens) {
  const shipped = shippedFor(lens.service, 'conclusions');
  return conclusionsFrom(shipped ? lens : {...lens, conclusions: undefined}, shipped);
}
