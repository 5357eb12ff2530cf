/**
 * The player as a state machine: `play(state, input)` returns the next state and its effects. It reads no clock, socket or
 * DOM. Rooms, rounds, lessons, classes, recordings and proofs all use it, and differ only in where their beats come from.
 *
 *     idle ─load─► playing ─► resting ─► (the next beat) … ─► ended
 *                     │          │
 *                     │          └─► waiting ─next─► (the next beat)
 *                     └─pause─► paused ─resume─► playing
 */

import {endOf, movementMs, msUntil, restsBeforeRetry, timeAt} from './motion.js';

/** @import {Beat} from './types.js' */

/** At reading pace, twice as fast, or waiting for Next after every beat. @typedef {'read'|'double'|'wait'} Pace */

/** When a beat's sentence appears, in ms after the beat began, and how long it takes to read.
 * @typedef {{appearsMs: number, readMs: number}} Reading */

/**
 * @typedef {object} State
 * @property {'idle'|'playing'|'resting'|'waiting'|'paused'|'ended'} name
 * @property {Beat[]} beats
 * @property {number} index of the beat on screen
 * @property {number} elapsedMs how far that beat has come, at reading pace
 * @property {number} enteredMs where the viewer came into it: reading begins no earlier
 * @property {boolean} isBack whether Back has led here, so that it stays until the viewer goes on
 */

/**
 * `tick` reports that `ms` of wall time have passed. The picture does not pass `knownUs`, the end of the known trace.
 * @typedef {{type: 'load', beats: Beat[], index?: number, elapsedMs?: number, isPaused?: boolean, isBack?: boolean}
 *   | {type: 'tick', ms: number, pace: Pace, reading: Reading, knownUs?: number}
 *   | {type: 'seek', index: number, elapsedMs: number}
 *   | {type: 'skip', passesRests?: boolean}
 *   | {type: 'next'|'step'|'back'|'park'|'pause'|'resume'|'end'|'stop'}} Input
 */

/** `moved`: the position has jumped, or another beat has begun. `ended`: the last beat has been read.
 * @typedef {'moved'|'ended'} Effect */
/** @typedef {[State, Effect[]]} Result */

/** The picture rests at least this long after a movement, however short the sentence. */
export const MIN_REST_MS = 450;
/** The same after a beat that has no sentence to read. */
const SILENT_REST_MS = 100;

/** At the pace *Step*, playback can wait midway through a sentence to show a client's answer in flight. *Next* then jumps ahead
 * by this much virtual time, past the near-standstill that shows the answer (`MIDWAY_US` in timing.js). */
const PAST_STOP_US = 2;

/** @type {State} */
export const IDLE = {name: 'idle', beats: [], index: 0, elapsedMs: 0, enteredMs: 0, isBack: false};

/** How many times faster than reading pace. @param {Pace} pace */
export const factorOf = pace => (pace === 'double' ? 2 : 1);

/** The wall time of a beat at reading pace. @param {Beat} beat @param {Reading} reading */
export const lengthMs = (beat, {appearsMs, readMs}, enteredMs = 0) =>
  Math.max(
    movementMs(beat) + (beat.haste === 'silent' ? SILENT_REST_MS : MIN_REST_MS),
    Math.max(appearsMs, enteredMs) + readMs,
  );

/** Returns the wall time from the start of a story's step to `parksAt`, where its messages are shown in flight. Without
 * `parksAt`, returns the duration of the step's animation. @param {Beat} beat */
const parkMs = beat => msUntil(beat, beat.parksAt ?? Infinity);

/** Returns the elapsed wall time at which a step's animation pauses when the user steps through a story. It is always above 0,
 * because 0 means that the step has not begun. @param {Beat} beat */
export const restMs = beat =>
  beat.parksAt === undefined ? movementMs(beat) + 1 : Math.max(Number.MIN_VALUE, parkMs(beat));

/** @param {State} state */
export const isLast = ({beats, index}) => index === beats.length - 1;

/** Whether the story's current step has played up to `parksAt`, where its messages are shown in flight, or to the end of its
 * animation if it has no `parksAt`. @param {State} state */
export const hasMoved = ({beats, index, elapsedMs}) => beats.length > 0 && elapsedMs >= parkMs(beats[index]);

/** @param {State} state */
const isMoving = ({beats, index, elapsedMs}) => elapsedMs < movementMs(beats[index]);

/** @param {State} state @param {Input} input @returns {Result} */
export function play(state, input) {
  if (input.type === 'load') return onLoad(input);
  if (input.type === 'stop' || state.name === 'idle') return [IDLE, []];
  switch (input.type) {
    case 'tick':
      return onTick(state, input);
    case 'seek':
      return enter({...state, name: 'paused'}, input.index, input.elapsedMs, 0);
    case 'next':
      return onNext(state);
    case 'step':
      return onStep(state);
    case 'back':
      return state.index ? stayAt(state, state.index - 1) : stayAt(state, 0, 0);
    case 'skip':
      return state.name === 'ended' ? [state, []] : enterAtRest(state, resultIndex(state, input.passesRests));
    case 'park':
      return hasPassedPark(state)
        ? enter(state, state.index, restMs(state.beats[state.index]), state.enteredMs)
        : [state, []];
    case 'pause':
      return [state.name === 'playing' || state.name === 'resting' ? {...state, name: 'paused'} : state, []];
    case 'resume':
      if (state.name === 'waiting') return onNext(state);
      return [state.name === 'paused' ? running(state) : state, []];
    case 'end':
      return [ended(state), []];
  }
}

/** @param {Extract<Input, {type: 'load'}>} input @returns {Result} */
function onLoad({beats, index = 0, elapsedMs, isPaused = false, isBack = false}) {
  if (!beats.length) return [IDLE, []];
  /** @type {State} */ const state = {...IDLE, beats, name: isPaused ? 'paused' : 'playing'};
  return isBack ? stayAt(state, index, elapsedMs) : enter(state, index, elapsedMs ?? 0);
}

/** @param {State} state @param {Extract<Input, {type: 'tick'}>} input @returns {Result} */
function onTick(state, {ms, pace, reading, knownUs = Infinity}) {
  if (state.name === 'paused' || state.name === 'ended' || state.isBack) return [state, []];
  const beat = state.beats[state.index];
  const length = lengthMs(beat, reading, state.enteredMs);
  const limit = knownUs < endOf(beat) ? msUntil(beat, knownUs) : length;
  const later = {
    ...state,
    elapsedMs: Math.max(state.elapsedMs, Math.min(state.elapsedMs + ms * factorOf(pace), limit)),
  };
  const stopMs = stopsMs(beat).find(at => at >= state.elapsedMs) ?? Infinity;
  if (pace === 'wait' && later.elapsedMs >= stopMs) return [{...later, elapsedMs: stopMs, name: 'waiting'}, []];
  if (isMoving(later)) return [{...later, name: 'playing'}, []];
  if ((pace === 'wait' || restsBeforeRetry(beat)) && !isLast(later)) return [{...later, name: 'waiting'}, []];
  if (later.elapsedMs < length) return [{...later, name: 'resting'}, []];
  return beat.waits ? [{...later, name: 'waiting'}, []] : onNext(later);
}

/** Returns the pause points (`stops`) that lie within a step's animation. A step that was cut short can have stops outside it,
 * and *Next* would get stuck at those. @param {Beat} beat */
const stopsIn = beat => (beat.stops ?? []).filter(({from}) => beat.start <= from && from < endOf(beat));

/** Returns the elapsed wall times within a story's step at which the player waits for *Next* in the mode *Step*.
 * @param {Beat} beat */
const stopsMs = beat => [
  ...stopsIn(beat).map(({from}) => msUntil(beat, from)),
  ...(beat.parksAt === undefined ? [] : [restMs(beat)]),
];

/** Returns the pause point (one of the step's `stops`) at which the player is now, or undefined. @param {State} state */
export const stopOf = ({beats, index, elapsedMs}) =>
  stopsIn(beats[index]).find(({from}) => msUntil(beats[index], from) === elapsedMs);

/** Whether the story's current step has played past `parksAt`, the moment at which its messages are shown in flight.
 * @param {State} state */
export const hasPassedPark = ({beats, index, elapsedMs}) =>
  beats[index]?.parksAt !== undefined && elapsedMs > restMs(beats[index]);

/** The beat to which a skip leads: the last one, or a result before it that a retry would erase. @param {State} state */
function resultIndex({beats, index}, passesRests = false) {
  const rest = passesRests ? -1 : beats.findIndex((beat, i) => i > index && restsBeforeRetry(beat));
  return rest < 0 ? beats.length - 1 : rest;
}

/** Next goes on by one sentence. On the last one, and on an answer before a retry, it first completes the movement, so that
 * nobody misses the result.
 * @param {State} state @returns {Result} */
function onNext(state) {
  if (state.name === 'ended') return [state, []];
  const beat = state.beats[state.index];
  const stop = stopOf(state);
  const sentences = [...Object.values(beat.narrations ?? {}), ...(beat.stops ?? [])];
  if (stop && (isLast(state) || beat.parksAt || sentences.some(({from}) => from > stop.from)))
    return enter(state, state.index, msUntil(beat, stop.from + PAST_STOP_US), 0);
  if (state.isBack && !hasMoved(state) && !stop) return enter(state, state.index, 0);
  if (restsBeforeRetry(beat) && !hasMoved(state)) return enterAtRest(state, state.index);
  if (isLast(state)) return hasMoved(state) ? [ended(state), ['ended']] : enterAtRest(state, state.index);
  if (state.name === 'paused') return enterAtRest(state, state.index + 1);
  const landedMs = hasPassedPark(state) ? msUntil(state.beats[state.index + 1], timeAt(beat, state.elapsedMs)) : 0;
  return enter(state, state.index + 1, landedMs);
}

/** Next while time stands: goes to the next rest, and stays there. @param {State} state @returns {Result} */
function onStep(state) {
  const isOver = hasMoved(state) && !isLast(state);
  const index = state.index + Number(isOver);
  const beat = state.beats[index];
  return stayAt(state, index, stopsMs(beat).find(at => isOver || at > state.elapsedMs) ?? restMs(beat));
}

/** Back shows the beat before at rest, or the beginning of the first beat, and stays there.
 * @param {State} state @param {number} index @returns {Result} */
function stayAt(state, index, elapsedMs = restMs(state.beats[index])) {
  const [there, effects] = enter(state, index, elapsedMs);
  return [there.name === 'paused' ? there : {...there, name: 'waiting', isBack: true}, effects];
}

/** Goes to a position. A paused player stays paused.
 * @param {State} state @param {number} index @param {number} elapsedMs @returns {Result} */
function enter(state, index, elapsedMs, enteredMs = elapsedMs) {
  const there = {...state, index, elapsedMs, enteredMs, isBack: false};
  return [state.name === 'paused' ? there : running(there), ['moved']];
}

/** @param {State} state @param {number} index */
const enterAtRest = (state, index) => enter(state, index, restMs(state.beats[index]));

/** @param {State} state @returns {State} */
const running = state => ({...state, name: isMoving(state) ? 'playing' : 'resting'});

/** @param {State} state @returns {State} */
function ended(state) {
  const index = state.beats.length - 1;
  return {...state, name: 'ended', index, elapsedMs: restMs(state.beats[index]), isBack: false};
}
