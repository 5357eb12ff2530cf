/** Which messages of a wave have its words, and what each of them says. */

import {withTransaction, withType} from './pills.js';
import {isDirected} from './shot.js';
import {along, lengthOf} from './tracks.js';

/** @import {Figure} from './messages.js' */
/** @typedef {Pick<Figure, 'm'|'words'|'dead'|'doomed'>} Worded */

/** Where part of a wave gets through, that part has the words, and a cross is enough for the rest.
 * @template {Worded} T @param {T[]} figures */
export function withoutLostCopies(figures) {
  const isLost = (/** @type {T} */ {dead, doomed}) => dead || doomed;
  /** @type {(a: T, b: T) => boolean} */
  const isSameWave = (a, b) => a.words === b.words && (a.m.src === b.m.src || a.m.dst === b.m.dst);
  return figures.filter(one => !isLost(one) || !figures.some(it => !isLost(it) && isSameWave(it, one)));
}

/** A sentence that tells losses names what is left of a broadcast, and else the lost messages. Those have the words.
 * @template {Worded} T @param {T[]} figures */
export function toldOfLosses(figures) {
  const lost = figures.filter(({dead, doomed}) => dead || doomed);
  const isOfBroadcast = lost.some(one => lost.some(it => it !== one && it.m.src === one.m.src));
  return lost.length && !isOfBroadcast ? lost : withoutLostCopies(figures);
}

/** A marked message's cross stands where its words stood, so that a second touch finds it.
 * @param {Pick<Figure, 'l'|'centre'|'stop'|'x'|'y'>} figure */
export function crossPlace({l, centre, stop, x, y}) {
  const share = ((centre.x - l.x1) * l.ux + (centre.y - l.y1) * l.uy) / lengthOf(l);
  return centre.x && !l.via ? along(l, Math.max(0, Math.min(stop, share))) : {x, y};
}

/** @param {Figure} figure @param {import('./messages.js').Messages} messages @param {boolean} playing @returns {import('./pills.js').Said} */
export function saidBy({m, l, words, glyph: {reply, color}, at, stop, x, y, left, dead}, messages, playing) {
  const {shot} = messages.ctx;
  const [isBeats, isArranging] = [m.id === shot?.message, shot?.isArranging];
  const own = withType(
    withTransaction(words || messages.wordsOf(m), m, messages.txn),
    shot?.traffic === 'all' && messages.ctx.layers.hasSwitch ? m.type : '',
  );
  return {
    ...{m, l, reply, color, at, stop, dead, words: own},
    isMain: isBeats && !isArranging,
    pale: !words && !isBeats,
    isOfWave: isDirected(shot) && shot?.since !== undefined,
    isTouchable: isArranging || Boolean(shot?.lost),
    dot: m.held && at < stop ? along(l, stop) : {x, y},
    fades: left < (playing ? 0.6 : 0.3),
  };
}
