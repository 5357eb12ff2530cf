/** Finds things that a lesson's or scenario's sentence points at, but that the picture does not draw. `lesson check` and the
 * scenarios' tests use this. */

import {lessonTape, linesOfRun} from '../player/tape.js';
import {directionOfSentence} from '../pointers.js';
import {pictureIn} from '../choice.js';
import {labelsOf} from '../ring/labels.js';
import {drawnCells} from '../ring/rows.js';
import {frameOf} from '../ring/still.js';
import {endpointsOf, namesOf} from '../stage/direction.js';
import {recordedContext} from './recorded.js';
import {asTaught} from '../taught.js';
import {unconcluded} from '../unconcluded.js';
import {plainText} from '../../core/reading.js';
import {directStage} from '../authored/beat.js';

/** @import {Ctx, Step} from '../../types.js' */
/** @import {Line} from '../player/tape.js' */
/** @import {Makers, Recorded} from './recorded.js' */
/** @typedef {ReturnType<typeof frameOf>} Frame */
/** A recorded lesson or scenario. A lesson's sentences are in `steps`, and a scenario's are in the recorded run.
 * @typedef {Recorded & {steps?: Step[]|null}} Told */

/** The size of a lesson's picture in a 390×664 phone window. Whatever fits at this size also fits at larger ones. */
export const PHONE = {width: 390, height: 390};

/** @param {Told} told @returns {Line[]} each with its direction and the moment at which it rests */
function linesOf({run, steps}) {
  if (steps) return lessonTape('', {en: '', zh: ''}, run, steps).lines ?? [];
  return linesOfRun(run).map((line, i, all) => {
    const {seq, time} = all[i + 1] ?? {seq: (run.events.at(-1)?.[0] ?? 0) + 1, time: run.now + 1};
    const direction =
      line.direction ?? directionOfSentence([], {en: plainText(line.words?.en ?? [])}, line.seq, run.view);
    return {rest: {seq: Math.max(line.seq, seq - 1), time: Math.max(line.time, time - 1)}, ...line, direction};
  });
}

/** Returns the moments at which to check a sentence. A lesson's sentence is checked where the animation pauses. A scenario's is
 * also checked where it first appears, because the simulation keeps running while it is read. @param {Line} line */
const momentsOf = ({seq, time, rest = {seq, time}, step}) => (step ? [rest] : [{seq, time}, rest]);

/** Yields a page context for each moment at which a sentence is read, and for each service shown then. Services drawn as
 * *Details* are skipped. @param {Told} told @param {Makers} makers @returns {Generator<{ctx: Ctx, line: Line}>} */
export function* restsOf(told, makers) {
  const ctx = recordedContext(told, makers);
  const {store, lenses, playhead} = ctx;
  const moments = linesOf(told).flatMap(line => momentsOf(line).map(at => ({line, ...at})));
  for (const {line, seq, time} of moments) {
    const view = store.viewAt(seq);
    if (!view || line.direction?.picture || told.run.picture) continue;
    playhead.shown = {...playhead.shown, seq, time, view, playing: false};
    directStage(ctx, line.direction);
    for (const service of line.show.length ? line.show : (told.run.pair ?? [told.service])) {
      const lens = asTaught(() => line.taught)(lenses.of(service));
      ctx.lens = line.asks ? unconcluded(lens) : lens;
      if (pictureIn(ctx, view) !== 'details') yield {ctx, line};
    }
  }
}

/** @param {string} name of a part of the board @param {Frame} frame */
function isPartDrawn(name, {shot, layout}) {
  const labels = labelsOf(shot, layout).placed.map(({key}) => key);
  const cellsAt = (/** @type {string} */ id) => {
    const shelf = shot.servers.find(it => it.id === id)?.shelf;
    return shelf ? drawnCells(shelf, layout.seats[id], layout.isLined) : [];
  };
  const [first, rest] = name.split(/ (.*)/);
  if (name === 'commit line') return layout.isLined && Boolean(shot.shelves.committed);
  if (name === 'remark') return labels.includes('remark') || labels.includes('imbalance');
  if (first === 'phase')
    return shot.servers.some(({shelf}) => shelf.votes || shelf.cells.some(isCount)) || Boolean(shot.majority);
  if (first === 'note') {
    const hasWords = labels.some(key => key.startsWith(`note ${rest} `) || key.startsWith(`discarded ${rest} `));
    const hasTally = shot.servers.some(({id, shelf}) => id === rest && shelf.votes);
    return hasWords || hasTally || cellsAt(rest).some(it => it.key === 'vote' && it.decides);
  }
  const isShown = (/** @type {string} */ id, /** @type {string} */ key) =>
    cellsAt(id).some(cell => cell.look !== 'empty' && (cell.key === key || (cell.decides && !Number(key))));
  if (first === 'column') return shot.servers.some(({id}) => isShown(id, rest));
  return isShown(first, rest.slice('at '.length));
}

/** Whether a cell shows voting: either a `vote` cell, as in ZAB, or a coordinator's `disk` cell with a count in its label.
 * @param {import('../../lenses/shared/shelf-types.js').Cell} cell */
const isCount = ({key, label = ''}) => key === 'vote' || (key === 'disk' && /\d/.test(label));

/** Returns the names of the things that the current sentence points at, but that the frame does not draw.
 * @param {Ctx} ctx @param {Frame} frame */
export function undrawnIn(ctx, frame) {
  const {named = [], hide = []} = ctx.direction ?? {};
  const {seats, clients} = frame.layout;
  const nodes = ctx.playhead.shown.view?.nodes ?? {};
  const isOfService = (/** @type {string} */ id) =>
    [ctx.lens.service, ctx.lens.client].some(name => name in (nodes[id]?.services ?? {}));
  const parts = ctx.direction?.pointers?.length ? namesOf(named, 'board') : [];
  return [
    ...endpointsOf(named).filter(id => isOfService(id) && !(id in seats) && !(id in clients)),
    ...parts.filter(name => !isPartDrawn(name, frame)),
    ...(hide.includes('messages') ? namesOf(named, 'message') : []),
  ];
}

/** Finds the sentences that point at something undrawn. If a sentence is checked in several pictures or at several moments, a
 * thing needs to be drawn in only one of them.
 * @param {Told} told @param {Makers} makers @returns {string} JSON: each sentence that lacks something, with its step and the names */
export function missingEvidence(told, makers) {
  /** @type {Map<Line, string[]>} */ const lacking = new Map();
  for (const {ctx, line} of restsOf(told, makers)) {
    const names = undrawnIn(ctx, frameOf(ctx, ctx.playhead.shown, PHONE.width, PHONE.height));
    lacking.set(
      line,
      [...new Set(names)].filter(name => lacking.get(line)?.includes(name) ?? true),
    );
  }
  const found = [...lacking].filter(([, names]) => names.length);
  return JSON.stringify(
    found.map(([{step = '', words}, names]) => ({step, sentence: plainText(words?.en ?? []), names})),
  );
}
