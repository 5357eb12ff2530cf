/** Draws a moment of a run where there is no browser: the stage's own picture, and the caption's words. */

import {sizes} from './document.js';
import {h} from '../../core/dom.js';
import {I18n} from '../../core/i18n.js';
import {Lenses} from '../lenses.js';
import {teachWords} from '../../core/words.js';
import {hasBriefSteps} from '../../lenses/shared/boards/brief.js';
import {playable} from '../recording.js';
import {valuesOnly} from '../valuesonly.js';
import {unconcluded} from '../unconcluded.js';
import '../board/all-painters.js';
import {holdsAnything} from '../board/held.js';
import {stillOf} from './still.js';
import {Narrator} from '../narrator/narrator.js';
import {colouredWords} from '../stage/wording.js';
import {ClientLanes} from '../history/client-lanes.js';
import {Row} from '../row/row.js';
import {Stage} from '../stage/stage.js';

/** @typedef {{run: import('../../core/wire.js').Recording, lang: 'en'|'zh', texts: Record<string, string>, service: string}} Recorded */
/** @typedef {Recorded & {seq: number, time: number|null, plain: boolean, hide: string[], asks: boolean, lanes: import('../history/client-model.js').Lanes|null, topics: string[]|null, quiet: boolean, scenario: string|null, beat: import('../story/types.js').Narration|null, width: number, height: number, sizes: Record<string, string>}} Asked */
/** @typedef {Record<string, import('../../types.js').MakeLens>} Makers */

/** @param {Recorded} recorded @param {Makers} makers */
export function recordedContext({run, lang, texts, service}, makers) {
  const i18n = new I18n(lang, {load: async () => texts});
  i18n.catalogues[lang] = texts;
  const lenses = Object.assign(new Lenses(), {Row, ClientLanes});
  for (const [name, make] of Object.entries(makers)) lenses.makers.set(name, make);
  const ctx = playable('', run, lenses, i18n, {raf: () => 0, wall: () => 0});
  ctx.showing.names = [service];
  teachWords(ctx);
  return ctx;
}

/** @param {Asked} asked @param {Makers} makers @returns {string} JSON: the drawing, and the words */
export function draw(asked, makers) {
  const {seq, time, service, plain, beat, width, height, ...rest} = asked;
  Object.assign(sizes, rest.sizes);
  const ctx = recordedContext(asked, makers);
  const {lenses} = ctx;
  const step = rest.topics && !plain && hasBriefSteps(lenses.of(service)) && {topics: rest.topics, since: seq};
  if (rest.quiet) {
    Object.assign(ctx, {layers: {isQuiet: true}});
    Object.assign(ctx.store, {room: {...ctx.store.room, config: {scenario: rest.scenario}}});
  } else
    Object.assign(ctx, {
      direction: {focus: [], hide: rest.hide, asks: rest.asks, isAsked: rest.asks, lanes: rest.lanes, ...step},
      isQuiet: !Number(sizes['--stage-bare']),
    });
  ctx.lens = plain ? valuesOnly(lenses.of(service)) : lenses.of(service);
  if (rest.asks) ctx.lens = unconcluded(ctx.lens);
  if (sizes['--stage-part'] === 'either' && holdsAnything(ctx, seq)) sizes['--stage-part'] = 'board';
  const root = Object.assign(h('div', {class: 'stage'}), {clientWidth: width, clientHeight: height});
  const narrator = new Narrator(ctx);
  if (beat) ctx.narrator = Object.assign(narrator, {narrationOf: () => beat});
  const still = stillOf(new Stage(root, ctx), ctx, seq, '', time ?? undefined);
  narrator.tick(ctx.playhead.shown, {all: true});
  const speech = narrator.speechOf(ctx.lens.service);
  const words = h('p', {}, colouredWords(speech.parts, lenses.of(speech.service ?? service)));
  return JSON.stringify({drawing: String(still), words: [...words.childNodes].map(piece)});
}

/** A piece of the caption, and the classes that colour it. @param {any} node */
const piece = node => ({text: node.textContent, look: node.className ?? ''});
