/**
 * Holds the boards and phases of a run against its trace, and their shapes against each other. Reads one run from its input.
 *
 * A protocol's oracle is the file SERVICE.js beside this one. Its default export gets a frame (see frame.js), whose texts
 * are English, and returns its claims as `{what is claimed: whether it holds}`. Its export `unwatched` gets the frames of
 * somebody who has just joined, and lacks most events.
 */

import '../page.js';
import {existsSync, readFileSync} from 'node:fs';
import {boardShapes} from '../../../static/js/figure/board/draw.js';
import {divide} from '../../../static/js/figure/board/parts.js';
import {phaseShapes} from '../../../static/js/figure/board/phases.js';
import {Clock, makeContext} from '../theatre.js';
import {frameOf} from './frame.js';
import {lossesOn} from './kept.js';
import {faultsOf} from './shapes.js';

const STAGES = {laptop: {w: 1366, h: 456, top: 50, type: 16}, phone: {w: 390, h: 530, top: 34, type: 13}};

function faultsInLayout({board, operation}, i18n) {
  return Object.entries(STAGES).flatMap(([name, stage]) => {
    const area = divide(stage, board.rows.length, 'board').board;
    const drawn = boardShapes(board, area, stage.type, i18n);
    const shapes = [...drawn.shapes, ...drawn.controls, phaseShapes(operation, false, area, stage.type)];
    return faultsOf(shapes, area, stage.type).map(fault => `${name}: ${fault}`);
  });
}

const {run, lang, late} = JSON.parse(readFileSync(0, 'utf8'));
const file = new URL(`./${run.show}.js`, import.meta.url);
const {default: oracle = () => ({}), unwatched} = lang === 'en' && existsSync(file) ? await import(file) : {};
const ctx = await makeContext(run, lang, new Clock());
ctx.store.openRecording('r', {...run, events: run.batches.flatMap(batch => batch.events), now: run.batches.at(-1).now});
const events = ctx.store.range(1, ctx.store.head);
const telling = events.filter((e, i) => e.time !== events[i + 1]?.time && (e.patch.length || !e.service || e.kind === 'send'));
const errors = new Map();
const seen = new Set();
telling.forEach((event, i) => {
  const frame = frameOf(ctx, ctx.store.viewAt(event.seq), events.slice(0, event.seq));
  const drawn = JSON.stringify([frame.board, frame.operation]);
  const earlier = late && frameOf(ctx, ctx.store.viewAt(telling[Math.max(0, i - late)].seq), []);
  const claims = oracle(earlier ? {...frame, board: earlier.board} : frame);
  for (const known of unwatched ? [0, 4, 20] : [])
    for (const [claim, holds] of Object.entries(unwatched(frameOf(ctx, frame.view, frame.events, known))))
      claims[`${claim}, with ${known} events known`] = holds;
  const found = [
    ...Object.keys(claims).flatMap(claim => (claims[claim] ? [] : `not that ${claim}`)),
    ...(seen.has(drawn) ? [] : [...faultsInLayout(frame, ctx.i18n), ...lossesOn(frame.board, frame.complete(), ctx)]),
  ];
  seen.add(drawn);
  for (const error of found) if (!errors.has(error)) errors.set(error, `${error} (event ${event.seq}, ${event.time / 1000} ms)`);
});
console.log(JSON.stringify({boards: seen.size, errors: [...errors.values()]}));
