/** Keeps the frames that a stage shows: when a sentence begins, midway through its movement, and at rest. */

import {endedBy} from '../../../static/js/core/events.js';
import {pictureIn} from '../../../static/js/figure/choice.js';
import {airOf} from '../../../static/js/figure/ring/flights-placed.js';
import {airShapes} from '../../../static/js/figure/ring/flights-shapes.js';
import {layOut} from '../../../static/js/figure/ring/layout.js';
import {pictureShapes} from '../../../static/js/figure/ring/picture.js';
import {frameOf, frameShapes} from '../../../static/js/figure/ring/still.js';
import {movementMs} from '../../../static/js/figure/story/motion.js';
import {markupOf} from '../overlaps.js';
import {rowFrameNow} from './check-row.js';
import {faultsOf} from './checks.js';
import {Truth} from './truth.js';

/**
 * @typedef {object} Frame
 * @property {string} sentence
 * @property {string} place the sentence's number in its story, or its step in a lesson
 * @property {string} [step] of a lesson. Its question counts as a step of its own
 * @property {string[]} hidden what a lesson's author has hidden, such as `clients`
 * @property {'begins'|'midway'|'rests'} phase
 * @property {{text: string, tone: string}[]} words the coloured words of the sentence
 * @property {string[]} untrue the sentence's claims (tests/judge/claims) that have failed since the frame before
 * @property {Truth} truth
 * @property {any} i18n
 * @property {any} shot
 * @property {Record<string, any>} layouts by device
 * @property {any[]} flights as on a phone. A lost one has the kind of the event that has ended it as `ending`
 * @property {string[]} texts all that a phone shows, if the picture rests
 * @property {string} [markup]
 */
/** `sizes` has each device's picture. Frames get markup for the device `drawn`.
 * @typedef {{sizes: Record<string, [number, number]>, drawn?: string}} Options */

/** @returns {string[]} */
const textsOf = shapes =>
  shapes.filter(Array.isArray).flatMap(([tag, , ...children]) => {
    return tag === 'text' ? children.map(it => (Array.isArray(it) ? it[2] : it)).join('') : textsOf(children);
  });

const withEnding = (flight, {store}, {seq}) =>
  flight.state === 'lost' ? {...flight, ending: store.range(flight.id, seq).find(it => endedBy(it) === flight.id)?.kind} : flight;

/** The present frame, or null if the stage has neither the ring nor the row. @param {Options} options @returns {Frame|null} */
export function frameNow(ctx, {sizes, drawn}, told) {
  const {shown} = ctx.playhead;
  if (shown.view && ctx.lenses.RowStage && ctx.lens.ownStage?.(ctx, shown.view) === ctx.lenses.RowStage) return rowFrameNow(ctx, {sizes, drawn}, told);
  if (!shown.view || pictureIn(ctx, shown.view) === 'details') return null;
  const {shot, layout} = frameOf(ctx, shown, ...sizes.phone);
  const air = airOf(ctx, shown, shot, layout);
  return {
    untrue: [],
    ...told,
    hidden: ctx.direction?.hide ?? [],
    shot,
    truth: new Truth(shown.view, ctx.lens),
    i18n: ctx.i18n,
    layouts: {laptop: layOut(shot, ...sizes.laptop), phone: layout},
    flights: air.flights.map(it => withEnding(it, ctx, shown)),
    texts: told.phase === 'rests' ? textsOf([...pictureShapes(shot, layout), ...airShapes(air)]) : [],
    markup: drawn && markupOf(frameShapes(ctx, shown, ...sizes[drawn])),
  };
}

/** A film as films.py reads it. @param {Frame[]} frames */
export const developed = frames => ({
  frames: frames.map(({sentence, place, phase, markup = ''}) => ({sentence, place, phase, markup})),
  faults: faultsOf(frames),
});

function phaseOf({state, beat}) {
  if (state.name !== 'playing') return 'rests';
  return state.elapsedMs < movementMs(beat) / 2 ? 'begins' : 'midway';
}

const colouredIn = ({words}) =>
  words.children.filter(it => it.tag === 'b').map(it => ({text: it.textContent, tone: it.getAttribute('class').split(' ')[1]}));

/** Films the stories of a room's page, one film for each. */
export class Camera {
  /** @param {Options} options */
  constructor(ctx, caption, options) {
    Object.assign(this, {ctx, caption, options});
    /** @type {Frame[][]} */ this.films = [];
    this.story = this.moment = '';
  }

  /** Call this after each picture. @param {string[]} untrue the claims that have failed in it */
  look(untrue) {
    const {playhead, narrator, lens} = this.ctx;
    const {player, roomPlayer} = playhead;
    const narration = narrator.narrationOf(lens.service);
    if (!narration || !player?.beat || playhead.activity.isWaiting) return;
    const origin = roomPlayer.plan?.origin;
    const story = JSON.stringify([lens.service, origin?.since, origin?.actions[0]]);
    const [sentence, phase] = [this.caption.words.textContent, phaseOf(player)];
    const moment = JSON.stringify([story, player.index, sentence, phase]);
    if (moment === this.moment && !untrue.length) return;
    if (story !== this.story) this.films.push([]);
    Object.assign(this, {story, moment});
    const frame = frameNow(this.ctx, this.options, {sentence, words: colouredIn(this.caption), phase, untrue, place: String(player.index + 1)});
    if (frame) this.films.at(-1).push(frame);
  }

  /** Hands over the films so far. */
  take() {
    this.story = '';
    return this.films.splice(0).filter(frames => frames.length).map(developed);
  }
}
