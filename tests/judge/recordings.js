/** Plays the recording in its input as a frame does, and says what was read, for how long, and what was false. */

import './page.js';
import {readFileSync} from 'node:fs';
import {plainText, readingTime} from '../../static/js/core/reading.js';
import {textOf} from '../../static/js/figure/narrator/speech.js';
import {directedBeats, loadDirector, scriptedBeats} from '../../static/js/figure/player/lines.js';
import {TapePlayer} from '../../static/js/figure/player/tape-player.js';
import {endOf, fromStart, isSilent, linesOfRun} from '../../static/js/figure/player/tape.js';
import {StoryJudge} from './stories.js';
import {Clock, makeContext} from './theatre.js';

const FRAME_MS = 100;
const LONGEST_MS = 600_000;

async function showOf(run, clock) {
  const [service] = Object.keys(run.services);
  const ctx = await makeContext({services: run.services, show: service, config: {}}, 'en', clock);
  ctx.store.openRecording('', run);
  Object.assign(ctx, {story: undefined, showing: {names: [service]}});
  const [start, end] = [{seq: run.view.seq, time: run.view.time}, endOf(run)];
  const beats = isSilent({run})
    ? directedBeats(ctx, await loadDirector(ctx.i18n), start, end, run.speed)
    : scriptedBeats(ctx, fromStart(linesOfRun(run), start, run.speed, null), end);
  const show = new TapePlayer(ctx, false, () => {});
  show.open(beats, end);
  return show;
}

async function watch(run) {
  const clock = new Clock();
  const show = await showOf(run, clock);
  const {playhead, narrator, lens} = show.ctx;
  const judge = new StoryJudge(show.ctx);
  const [said, untrue] = [[], new Set()];
  for (show.start(); !show.isOver && clock.now < LONGEST_MS; await null) {
    const before = playhead.shown.seq;
    clock.tick(FRAME_MS);
    if (show.isOver) break;
    const {seq} = playhead.shown;
    const beat = show.narrationOf(lens.service);
    const told = beat ?? show.beat.words;
    const words = show.beat.words ? plainText(show.beat.words.en) : textOf(narrator.speechOf(lens.service).parts);
    if (!said.length || said.at(-1).told !== told) said.push({told, words, isBeat: Boolean(told), ms: 0, needs: readingTime(words)});
    said.at(-1).ms += FRAME_MS;
    if (seq < before) untrue.add(`the run goes back from event ${before} to ${seq}`);
    for (const error of beat ? judge.errorsIn(seq, beat) : []) untrue.add(error);
  }
  return {said: said.map(({told, ...rest}) => rest), untrue: [...untrue], isOver: show.isOver, ms: clock.now, announced: show.durationMs};
}

console.log(JSON.stringify(await watch(JSON.parse(readFileSync(0, 'utf8')))));
