/** Computes the frames of a GIF without a browser. They show the same moments and sentences that a page would play. */

import {narrationsOfRun} from '../player/directed.js';
import {directedBeats, scriptedBeats} from '../player/lines.js';
import {restMs} from '../story/machine.js';
import {TapePlayer} from '../player/tape-player.js';
import {linesOfRun, silentLine} from '../player/tape.js';
import {recordedContext} from './recorded.js';

/** @import {Ctx, MakeLens} from '../../types.js' */
/** @import {Recorded} from './recorded.js' */
/** `start` is in virtual µs. @typedef {{start: number, isScripted: boolean}} Film */
/** Identifies a frame of a film by its playback time `ms`. @typedef {Film & {ms: number}} Position */

/** Caches the latest film's story steps (beats) for all its frames, because computing them from a run is slow.
 * @type {{key: string, beats: import('../player/tape.js').TapeBeat[]}|undefined} */
let lastCut;

/** @param {Ctx} ctx @param {Recorded} recorded @param {Film} film */
function openShow(ctx, {run, service, lang}, {start, isScripted}) {
  const end = {seq: ctx.store.head, time: ctx.store.now};
  const key = JSON.stringify([run, service, lang, start, isScripted]);
  if (lastCut?.key !== key) lastCut = {key, beats: beatsOf(ctx, run, {start, isScripted}, end)};
  const show = new TapePlayer(ctx, false, () => {});
  show.open(lastCut.beats, end);
  return show;
}

/** Seeks the film's player to `position` and starts it, so that messages are drawn in flight.
 * @param {Ctx} ctx @param {Recorded} recorded @param {Position} position */
export function playAt(ctx, recorded, position) {
  const show = openShow(ctx, recorded, position);
  ctx.playhead.reduced = () => false;
  show.seek(position.ms);
  if (!show.isOver) show.start();
}

/** Lists the frames of a film, one for every `frameMs`. Identical frames get the same position, so that they are drawn once.
 * @param {Recorded & Film & {frameMs: number}} asked @param {Record<string, MakeLens>} makers
 * @returns {string} JSON: each frame's moment, beat and position */
export function reel(asked, makers) {
  const {start, isScripted, frameMs, service} = asked;
  const ctx = recordedContext(asked, makers);
  const show = openShow(ctx, asked, asked);
  /** @type {Map<string, number>} */ const firstMs = new Map();
  const frames = Array.from({length: Math.ceil(show.durationMs / frameMs) + 1}, (_, i) => {
    show.seek(i * frameMs);
    const {time, seq} = (ctx.playhead.shown = ctx.playhead.resolve());
    const frame = {time: Math.round(time), seq, beat: show.narrationOf(service) ?? null};
    const key = JSON.stringify([frame, show.state.elapsedMs >= restMs(show.beat)]);
    if (!firstMs.has(key)) firstMs.set(key, i * frameMs);
    return {...frame, film: {start, isScripted, ms: firstMs.get(key)}};
  });
  return JSON.stringify(frames);
}

/** @param {Ctx} ctx @param {Recorded['run']} run @param {Film} film @param {{seq: number, time: number}} end */
function beatsOf(ctx, run, {start: time, isScripted}, end) {
  const start = {seq: time ? ctx.store.seqAt(time) : run.view.seq, time};
  if (!isScripted) return directedBeats(ctx, narrationsOfRun, start, end, run.speed);
  const all = linesOfRun(run);
  const first = {...silentLine(start, run.speed), words: all.findLast(({seq}) => seq <= start.seq)?.words ?? null};
  return scriptedBeats(ctx, [first, ...all.filter(({seq}) => seq > start.seq)], end);
}
