/** Converts between the wall time since a beat began, in ms, and the virtual time that its picture shows, in µs. */

/** @import {Beat} from './types.js' */

/** The virtual time at which a beat rests. @param {Beat} beat */
export const endOf = ({start, segments}) => segments.at(-1)?.[0] ?? start;

/** Returns a copy of a story's step that has no pause points and ends at `parksAt`, while its messages are still in flight.
 * @template {Beat} T @param {T} beat @returns {T} */
export function untilParked(beat) {
  const {segments, parksAt = Infinity} = beat;
  const kept = segments.filter((_, i) => (segments[i - 1]?.[0] ?? beat.start) < parksAt);
  return {...beat, stops: undefined, segments: kept.map(([to, speed]) => [Math.min(to, parksAt), speed])};
}

/** Whether a beat says what has become of an entry, just before a client's retry would hide that. The story waits there.
 * @param {Beat} beat */
export const restsBeforeRetry = ({narrations = {}}) => Object.values(narrations).some(it => it.params.isBeforeRetry);

/** The sentence that gives an experiment's answer, of the last action that has one. @param {Beat[]} beats */
export const answerIn = beats =>
  beats
    .flatMap(({narrations = {}}) => Object.values(narrations))
    .findLast(({params}) => params.ending && !params.isPrevious);

/** The wall time that a beat takes to reach a virtual time. @param {Beat} beat @param {number} time */
export const msUntil = ({start, segments}, time) =>
  segments.reduce(
    (ms, [to, speed], i) => ms + Math.max(0, Math.min(to, time) - (segments[i - 1]?.[0] ?? start)) / (1000 * speed),
    0,
  );

/** The wall time of a beat's whole movement. @param {Beat} beat */
export const movementMs = beat => msUntil(beat, Infinity);

/** The segment that is being played, or none once the beat rests. @param {Beat} beat @param {number} elapsedMs */
export const segmentAt = (beat, elapsedMs) => beat.segments.find(([to]) => msUntil(beat, to) > elapsedMs);

/** The virtual time on screen. @param {Beat} beat @param {number} elapsedMs */
export function timeAt(beat, elapsedMs) {
  const [to, speed] = segmentAt(beat, elapsedMs) ?? [endOf(beat), 0];
  return Math.max(beat.start, Math.round(to - (msUntil(beat, to) - elapsedMs) * 1000 * speed));
}
