/** At most one message of a frame is labelled. This file chooses it, and places its label. */

import {requestOf, rulesBehind} from '../stage/effects.js';
import {splitAtValues} from '../stage/value-words.js';
import {boxOf, reachedAt} from './flights-way.js';
import {along, boxAround, overlaps} from './geometry.js';
import {widthOf} from './text.js';

/** @import {Ctx} from '../../types.js' */
/** @import {Colours, Tone} from '../../lenses/shared/shelf-types.js' */
/** @import {Timing} from './flights-chosen.js' */
/** @import {Air, Flight, Words} from './flights-placed.js' */
/** @import {Box} from './types.js' */

/** The positions at which a message's label is tried, in this order, as fractions of its route. */
const WORD_PLACES = [0.5, 0.4, 0.6, 0.3, 0.7, 0.22, 0.78, 0.14, 0.86];

/** Returns the one message that gets a label, if any. A message drawn as a log entry usually needs none, because it shows its
 * value. @param {Flight[]} flights @param {number} worded @param {Timing} timing */
export function speakerOf(flights, worded, {state}) {
  const chosen = state === 'flying' ? undefined : flights.find(({isChosen}) => isChosen);
  const told = flights.find(({id, cargo}) => id === worded && !cargo);
  const parked = flights.filter(it => it.state === 'parked');
  return (
    chosen ??
    told ??
    parked.find(({m}) => m.held) ??
    (state === 'arranging' ? parked.find(({cargo}) => !cargo) : undefined)
  );
}

/** Returns a message's label, at the first position on or beside its route where it covers nothing. If there is no such
 * position, the label goes in a corner of the picture.
 * @param {Ctx} ctx @param {Flight} speaker @param {Flight[]} flights @param {Box[]} taken
 * @param {Pick<Air, 'timing'|'layout'> & {colours?: Colours, cuts?: string[][]}} air the line of a link in `cuts` would strike words out
 * @returns {Words|undefined} */
export function wordsOf(ctx, speaker, flights, taken, {timing, layout, colours, cuts = []}) {
  const text = textOf(ctx, speaker);
  const size = layout.sizes.roleType + (layout.geometry === 'phone' ? 0 : 2);
  const [width, height] = [widthOf(text, size) + 0.6 * size, 1.35 * size];
  // The label avoids the positions where messages will stop, so that it need not move when the animation pauses.
  const standing = flights.flatMap(it => {
    const at = it.state === 'flying' ? reachedAt(it, timing.restsAt) : it.at;
    return at < 1 && it.tone !== 'node' ? [boxOf(it, layout, at)] : [];
  });
  const isFree = (/** @type {Box} */ box) =>
    box.left >= 0 &&
    box.top >= 0 &&
    box.right <= layout.width &&
    box.bottom <= layout.height &&
    ![...taken, ...standing].some(other => overlaps(box, other));
  const points = WORD_PLACES.map(at => along(speaker.route, Math.min(at, speaker.cargo ? 1 : at * speaker.stop)));
  if (speaker.cargo) points.unshift(along(speaker.way, speaker.at));
  const aside = speaker.cargo ? (height + layout.sizes.cellHeight) / 2 + 1 : height;
  const isCut = cuts.some(link => link.includes(speaker.m.src) && link.includes(speaker.m.dst));
  const shifts = [
    ...(speaker.cargo || isCut ? [] : [[0, 0]]),
    [0, -aside],
    [0, aside],
    [-0.6 * width, 0],
    [0.6 * width, 0],
    [0, -2 * aside],
    [0, 2 * aside],
  ];
  const boxes = shifts.flatMap(([dx, dy]) => points.map(({x, y}) => boxAround({x: x + dx, y: y + dy}, width, height)));
  const box = text ? boxes.find(isFree) : undefined;
  const isPlain = speaker.tone === 'muted' || speaker.tone === 'node' || speaker.cargo;
  const value = splitAtValues(text, colours).find(it => it.tone);
  const tone = isPlain ? (value?.tone ?? 'ink') : /** @type {Tone} */ (speaker.tone);
  if (box || !text) return box && {text, size, box, tone};
  return atEdge({text: `${speaker.m.src} → ${speaker.m.dst}: ${text}`, size, tone}, isFree, layout);
}

/** Returns the label placed in a free corner of the picture, or undefined if no corner is free.
 * @param {Omit<Words, 'box'>} words @param {(box: Box) => boolean} isFree @param {Air['layout']} layout @returns {Words|undefined} */
function atEdge(words, isFree, layout) {
  const [width, height] = [widthOf(words.text, words.size) + 0.6 * words.size, 1.35 * words.size];
  const xs = [width / 2 + 1, layout.width - width / 2 - 1];
  const ys = [layout.height - height / 2 - 1, height / 2 + 1];
  const box = ys.flatMap(y => xs.map(x => boxAround({x, y}, width, height))).find(isFree);
  return box && {...words, box};
}

/** @param {Ctx} ctx @param {Flight} flight */
function textOf(ctx, flight) {
  const delayed = ctx.i18n.t('flight.held');
  if (flight.m.held && flight.cargo) return delayed;
  const pill = pillOf(ctx, flight);
  return pill && flight.isSlow ? `${pill} · ${delayed}` : pill;
}

/** @param {Ctx} ctx @param {Flight} flight */
function pillOf({lens, i18n, store}, {m, tone}) {
  const {reply, ok} = lens.message(m);
  const request = reply && ok && requestOf(m, store);
  const known = {...(request && {op: request.fields.command?.op}), ...(reply && !ok && {rules: rulesBehind(m, store)})};
  return lens.pill({...m, isRoutine: tone === 'node', ...known}, i18n);
}
