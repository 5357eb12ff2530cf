/** Draws a moment of a run where there is no browser: the stage's own picture, and the caption's words. */

import {sizes} from './document.js';
import {h} from '../../core/dom.js';
import {valuesOnly} from '../valuesonly.js';
import {unconcluded} from '../unconcluded.js';
import '../board/all-painters.js';
import {holdsAnything} from '../board/held.js';
import {directStage} from '../authored/beat.js';
import {recordedContext} from './recorded.js';
import {Stage, stillOf} from './details.js';
import {ringStillOf} from './still.js';
import {playAt} from './reel.js';
import {directionOfLine, linesOfRun} from '../player/tape.js';
import {pictureIn} from '../choice.js';
import {coloursOf} from '../value-colours.js';
import {smallShapes} from '../ring/small.js';
import {Narrator} from '../narrator/narrator.js';
import {splitAtValues} from '../stage/value-words.js';
import {colouredWords} from '../stage/wording.js';

/** @import {Ctx} from '../../types.js' */
/** @import {Makers, Recorded} from './recorded.js' */
/** @typedef {Recorded & {seq: number, time: number|null, plain: boolean, hide: string[], asks: boolean, lanes: import('../history/client-model.js').Lanes|null, topics: string[]|null, named: import('../stage/direction.js').Objects, quiet: boolean, details: boolean, scenario: string|null, caption: string|null, beat: import('../story/types.js').Narration|null, film: import('./reel.js').Position|null, width: number, height: number, sizes: Record<string, string>}} Asked */

/** @param {Asked} asked @param {Makers} makers @returns {string} JSON: the drawing, and the words */
export function draw(asked, makers) {
  const {service, beat} = asked;
  Object.assign(sizes, asked.sizes);
  const ctx = recordedContext(asked, makers);
  const narrator = new Narrator(ctx);
  if (beat) ctx.narrator = Object.assign(narrator, {narrationOf: () => beat});
  direct(ctx, asked);
  const still = ringOf(ctx, asked) ?? detailsOf(ctx, asked);
  narrator.tick(ctx.playhead.shown, {all: true});
  const speech = narrator.speechOf(ctx.lens.service);
  const lens = ctx.lenses.of(speech.service ?? service);
  const colours = asked.details ? undefined : coloursOf(ctx, ctx.playhead.shown.view, lens);
  const words = asked.caption
    ? splitAtValues(asked.caption, colours).map(({text, tone = ''}) => ({text, look: tone}))
    : [...h('p', {}, colouredWords(speech.parts, lens, colours)).childNodes].map(piece);
  return JSON.stringify({drawing: String(still), words});
}

/** Sets up `ctx` as a room page (if `quiet`) or a lesson page would, so that the image matches that page.
 * @param {Ctx} ctx @param {Asked} asked */
function direct(ctx, {run, service, plain, quiet, scenario, hide, asks, lanes}) {
  const lens = ctx.lenses.of(service);
  if (quiet) {
    Object.assign(ctx, {layers: {isQuiet: true}});
    Object.assign(ctx.store, {room: {...ctx.store.room, config: {scenario, script: run.script}}});
  } else
    Object.assign(ctx, {
      direction: {focus: [], hide, asks, isAsked: asks, lanes},
    });
  ctx.lens = plain ? valuesOnly(lens) : lens;
  if (asks) ctx.lens = unconcluded(ctx.lens);
}

/** Returns what a static image of the ring should highlight: the direction of a lesson's sentence, or of a scenario's latest
 * sentence. Images of a room or of any other run have no direction.
 * @param {Ctx} ctx @param {Asked} asked @returns {Ctx['direction']} */
function directionOf(ctx, {run, seq, quiet, topics, named}) {
  if (quiet) return ctx.direction;
  if (topics) return {focus: [], ...ctx.direction, topics, named, since: seq};
  const lines = linesOfRun(run);
  const line = lines.findLast(it => it.seq <= seq) ?? lines[0];
  return line && directionOfLine(line, run.view);
}

/** Draws the servers in a ring, in rows, or as a lens's own stage does. Returns undefined if the *Details* picture should be drawn instead.
 * @param {Ctx} ctx @param {Asked} asked */
function ringOf(ctx, asked) {
  const {seq, time, film, width, height} = asked;
  const direction = directionOf(ctx, asked);
  const [directed, view] = [{...ctx, direction}, ctx.store.viewAt(seq)];
  const isThumbnail = Number(sizes['--stage-bare']) > 0;
  const ownShapes = isThumbnail ? undefined : ctx.lens.ownStage?.(directed, view)?.frameShapes;
  if (asked.details || (!ownShapes && pictureIn(directed, view) === 'details')) return undefined;
  directStage(ctx, direction);
  if (film) playAt(ctx, asked, film);
  const [top, bottom] = ['--stage-top', '--stage-bottom'].map(name => Number(sizes[name]));
  const shapesOf = isThumbnail ? smallShapes : ownShapes;
  return ringStillOf(ctx, seq, '', {width, height, top, bottom}, time ?? undefined, shapesOf);
}

/** @param {Ctx} ctx @param {Asked} asked */
function detailsOf(ctx, {seq, time, width, height}) {
  if (sizes['--stage-part'] === 'either' && holdsAnything(ctx, seq)) sizes['--stage-part'] = 'board';
  const root = Object.assign(h('div', {class: 'stage'}), {clientWidth: width, clientHeight: height});
  return stillOf(new Stage(root, ctx), ctx, seq, '', time ?? undefined);
}

/** A piece of the caption, and the classes that colour it. @param {any} node */
const piece = node => ({text: node.textContent, look: node.className ?? ''});
