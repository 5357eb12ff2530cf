/** Turns the lines of a recording into beats. */

import {plainText, readingTime} from '../../core/reading.js';
import {endOf} from '../story/motion.js';
import {beatsOf, flightsOf} from '../story/timing.js';
import {silentLine} from './tape.js';

/** @import {Ctx} from '../../types.js' */
/** @import {Narration, Segment} from '../story/types.js' */
/** @import {Moment} from './directed.js' */
/** @import {Line, TapeBeat} from './tape.js' */
/** @typedef {typeof import('./directed.js').narrationsOfRun} Director */

/** It is fetched with its sentences for the first run that needs it. @param {Ctx['i18n']} i18n @returns {Promise<Director>} */
export async function loadDirector(i18n) {
  const [directed] = await Promise.all([import('./directed.js'), i18n.more('conclusions'), i18n.more('stories')]);
  return directed.narrationsOfRun;
}

/** @typedef {typeof import('./experiment.js').tellExperiment} Teller */

/** The same for an experiment. @param {Ctx['i18n']} i18n @returns {Promise<Teller>} */
export async function loadTeller(i18n) {
  const [module] = await Promise.all([
    import('./experiment.js'),
    i18n.more('conclusions', 'stories', 'whatif', 'playground'),
  ]);
  return module.tellExperiment;
}

/** Each line is a beat, which rests where its lesson says, or else just before the next one. @param {Line[]} lines @param {Moment} end
 * @param {(line: Line, to: number) => Segment[]} segmentsOf its movement up to a later time @returns {TapeBeat[]} */
export const beatsOfLines = (lines, end, segmentsOf) =>
  lines.map((line, i) => {
    const {seq, time} = lines[i + 1] ?? {seq: end.seq + 1, time: end.time + 1};
    const {rest = {seq: Math.max(line.seq, seq - 1), time: time - 1}} = line;
    const segments = rest.time > line.time ? segmentsOf(line, rest.time) : [];
    return {...line, start: line.time, segments, firstSeq: line.seq, lastSeq: rest.seq};
  });

/** Each beat plays at its line's speed, or slower if the movement would end before the line's reading time.
 * @param {Ctx} ctx @param {Line[]} lines @param {Moment} end */
export const steadyBeats = ({i18n}, lines, end) =>
  beatsOfLines(lines, end, ({time, speed, words}, to) => {
    const readMs = readingTime(plainText(words?.[i18n.lang()] ?? []));
    return [[to, Math.min(speed, (to - time) / (1000 * Math.max(1, readMs)))]];
  });

/** Timed as a room times its beats: slow while messages fly, quick in between. The last one plays to the end.
 * @param {Ctx} ctx @param {Line[]} lines @param {Moment} end */
export function scriptedBeats(ctx, lines, end) {
  const flights = flightsOf(ctx, lines[0], end);
  const toEnd = lines.map((line, i) => (i + 1 < lines.length ? line : {...line, rest: undefined}));
  return beatsOfLines(toEnd, end, ({seq, time, speed}, to) => {
    const narration = /** @type {Narration} */ ({from: time, to, event: seq || 1});
    return beatsOf({all: [narration]}, time, flights, speed)[0].segments;
  });
}

/** The director's beats, and one more for messages that fly after the last.
 * @param {Ctx} ctx @param {Director} director @param {Moment} start @param {Moment} end @param {number} speed @returns {TapeBeat[]} */
export function directedBeats(ctx, director, start, end, speed) {
  const flights = flightsOf(ctx, start, end);
  const lineAt = (/** @type {number} */ time) => silentLine({seq: ctx.store.seqAt(time), time}, speed);
  const beats = beatsOf(director(ctx, start, end), start.time, flights, speed).map(beat => {
    const lastSeq = Math.max(...Object.values(beat.narrations ?? {}).map(it => it.lastSeq ?? end.seq));
    return {...lineAt(beat.start), ...beat, lastSeq};
  });
  const last = beats.at(-1);
  const time = last ? endOf(last) : start.time;
  const goesOn = !last || flights.some(([sent]) => sent > time);
  return goesOn ? [...beats, ...scriptedBeats(ctx, [lineAt(time)], end)] : beats;
}
