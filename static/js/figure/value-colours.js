/** Chooses the colours of the values in a story, a claim or a lesson. The picture and the sentence both ask here. */

import {Moment} from '../lenses/shared/boards/moment.js';
import {isAboutWrite, logColours} from '../lenses/shared/leaders/colours.js';
import {pictureIn} from './choice.js';
import {openingOf} from './ring/cast-story.js';

/** @import {Ctx, Lens, View} from '../types.js' */
/** @import {Colours} from '../lenses/shared/shelf-types.js' */

/** The latest choice for each service, and what it was made from.
 * @type {WeakMap<Ctx['store'], Map<string, {inputs: unknown[], colours: Colours}>>} */
const choices = new WeakMap();

/** Returns undefined for a picture that does not colour values.
 * @param {Ctx} ctx @param {View|null} view the one that is shown @param {Lens} [lens] @returns {Colours|undefined} */
export function coloursOf(ctx, view, lens = ctx.lens) {
  const own = view && lens.ownStage?.(ctx, view)?.coloursOf?.(view, lens);
  if (own) return own;
  if (!view || !(lens.stake || lens.colours) || pictureIn(ctx, view, lens) === 'details') return undefined;
  if (lens.colours) return lens.colours;
  const {store, i18n} = ctx;
  const {opening, since} = openingOf(ctx, view, lens.service);
  if (!opening) return undefined;
  const sends = store.range(since, Infinity).filter(it => isAboutWrite(it, lens.client) && it.time >= opening.time);
  const inputs = [store.branch, opening.seq, sends.length, sends.at(-1), i18n.lang()];
  const known = choices.get(store) ?? new Map();
  choices.set(store, known);
  const last = known.get(lens.service);
  if (inputs.every((it, i) => it === last?.inputs[i])) return last.colours;
  const colours = logColours(new Moment(opening, lens, opening.time, i18n, store), sends, seq => store.viewAt(seq));
  known.set(lens.service, {inputs, colours});
  return colours;
}
