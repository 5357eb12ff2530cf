/** Keeps the frames that a stage shows: when a sentence begins, midway through its movement, and at rest. */

import {pictureIn} from '../../../static/js/figure/choice.js';
import {airOf} from '../../../static/js/figure/ring/flights-placed.js';
import {frameOf, frameShapes} from '../../../static/js/figure/ring/still.js';
import {movementMs} from '../../../static/js/figure/story/motion.js';
import {markupOf} from '../overlaps.js';

/**
 * @typedef {object} Frame
 * @property {string} sentence
 * @property {string} place the sentence's number in its story, or its step in a lesson
 * @property {'begins'|'midway'|'rests'} phase
 * @property {any} narration the director's sentence, unless it is a lesson's
 * @property {any} shown the moment, with the cluster's true state as `view`
 * @property {any} lens
 * @property {any} shot
 * @property {Record<string, any>} layouts by device
 * @property {any[]} flights
 * @property {string} [markup]
 */
/** `sizes` has each device's picture. Frames get markup for the device `drawn`.
 * @typedef {{sizes: Record<string, [number, number]>, drawn?: string}} Options */

/** The present frame, or null if the stage has no ring. @param {Options} options @returns {Frame|null} */
export function frameNow(ctx, {sizes, drawn}, told) {
  const {shown} = ctx.playhead;
  if (!shown.view || pictureIn(ctx, shown.view) === 'details') return null;
  const frames = Object.entries(sizes).map(([device, size]) => [device, frameOf(ctx, shown, ...size)]);
  const [[, {shot, layout}]] = frames;
  return {
    ...told,
    shown,
    shot,
    lens: ctx.lens,
    layouts: Object.fromEntries(frames.map(([device, it]) => [device, it.layout])),
    flights: airOf(ctx, shown, shot, layout).flights,
    markup: drawn && markupOf(frameShapes(ctx, shown, ...sizes[drawn])),
  };
}

/** A film as films.py reads it. @param {Frame[]} frames */
export const developed = frames => ({
  frames: frames.map(({sentence, place, phase, markup = ''}) => ({sentence, place, phase, markup})),
  faults: [],
});

function phaseOf({state, beat}) {
  if (state.name !== 'playing') return 'rests';
  return state.elapsedMs < movementMs(beat) / 2 ? 'begins' : 'midway';
}

/** Films the stories of a room's page, one film for each. */
export class Camera {
  /** @param {Options} options */
  constructor(ctx, caption, options) {
    Object.assign(this, {ctx, caption, options});
    /** @type {Frame[][]} */ this.films = [];
    this.story = this.moment = '';
  }

  /** Call this after each picture. */
  look() {
    const {playhead, narrator, lens} = this.ctx;
    const {player, roomPlayer} = playhead;
    const narration = narrator.narrationOf(lens.service);
    if (!narration || !player?.beat || playhead.activity.isWaiting) return;
    const origin = roomPlayer.plan?.origin;
    const story = JSON.stringify([lens.service, origin?.since, origin?.actions[0]]);
    const [sentence, phase] = [this.caption.words.textContent, phaseOf(player)];
    const moment = JSON.stringify([story, player.index, sentence, phase]);
    if (moment === this.moment) return;
    if (story !== this.story) this.films.push([]);
    Object.assign(this, {story, moment});
    const frame = frameNow(this.ctx, this.options, {sentence, phase, narration, place: String(player.index + 1)});
    if (frame) this.films.at(-1).push(frame);
  }

  /** Hands over the films so far. */
  take() {
    this.story = '';
    return this.films.splice(0).filter(frames => frames.length).map(developed);
  }
}
