/** Films a lesson. The page's own navigation goes to each screen, and no time is spent on reading. */

import {plainText} from '../../../static/js/core/reading.js';
import {Showing} from '../../../static/js/core/showing.js';
import {Spotlight} from '../../../static/js/figure/authored/spotlight.js';
import {splitAtValues} from '../../../static/js/figure/stage/value-words.js';
import {restMs} from '../../../static/js/figure/story/machine.js';
import {movementMs} from '../../../static/js/figure/story/motion.js';
import {asTaught} from '../../../static/js/figure/taught.js';
import {unconcluded} from '../../../static/js/figure/unconcluded.js';
import {coloursOf} from '../../../static/js/figure/value-colours.js';
import {piece} from '../page.js';
import {Clock, makeContext} from '../theatre.js';
import {developed, frameNow} from './camera.js';

// No lesson has been taken before, so every question is asked.
Object.defineProperty(globalThis, 'localStorage', {value: {getItem: () => null, setItem() {}}, configurable: true});

const {Navigation} = await import('../../../static/js/learn/lesson/navigation.js');

/** As learn/lesson/main.js, without the page's parts. */
async function openLesson(lesson, run, lang) {
  globalThis.location = {search: '', hash: '', href: 'http://lesson/'};
  const ctx = await makeContext({services: run.services, show: lesson.steps[0].show[0], config: run.config}, lang, new Clock());
  Object.assign(ctx, {story: undefined, narrator: undefined, away: {end() {}}, connection: {send: async () => ({})}});
  ctx.showing = new Showing(ctx);
  ctx.store.openRecording(`lesson.${lesson.name}`, run);
  ctx.showing.settle();
  ctx.playhead.taught = lesson.breaks;
  ctx.lenses.usePicture = () => {}; // a step with the tree is not filmed
  ctx.spotlight = new Spotlight(ctx, piece());
  const navigation = new Navigation(ctx, lesson, () => {});
  navigation.showPlans = navigation.note = () => {};
  const taught = asTaught(() => navigation.step);
  ctx.lenses.onStage = lens => (navigation.phase === 'ask' ? unconcluded(taught(lens)) : taught(lens));
  return navigation;
}

/** Goes through the screens of a step, and yields the phase of each frame. @param {Navigation} navigation */
function* screensOf(navigation, index) {
  navigation.go(index, 'start');
  if (navigation.phase === 'ask') yield 'rests';
  navigation.peek();
  for (const [index, beat] of navigation.beats.entries()) {
    const moving = movementMs(beat) ? {begins: 0, midway: movementMs(beat) / 2} : {};
    for (const [phase, elapsedMs] of Object.entries({...moving, rests: restMs(beat)})) {
      navigation.player.send({type: 'load', beats: navigation.beats, index, elapsedMs, isPaused: phase === 'rests'});
      yield phase;
    }
  }
  if (!navigation.step.predict) return;
  navigation.showSequel('explanation');
  yield 'rests';
}

/** One film for each protocol of the lesson. @param {import('./camera.js').Options} options */
export async function filmLesson({lesson, run, lang, options}) {
  const navigation = await openLesson(lesson, run, lang);
  const {ctx} = navigation;
  const frames = [];
  for (const [index, step] of lesson.steps.entries()) {
    if (step.picture || run.picture) continue;
    for (const phase of screensOf(navigation, index)) {
      ctx.playhead.shown = ctx.playhead.resolve();
      const sentence = plainText(navigation.words[lang]);
      const told = {sentence, phase, place: step.id, step: `${step.id}${navigation.phase === 'ask' ? '?' : ''}`};
      for (const service of step.show) {
        const stage = Object.create(ctx, {lens: {value: ctx.lenses.onStage(ctx.lenses.of(service))}});
        const words = splitAtValues(sentence, coloursOf(stage, ctx.playhead.shown.view));
        frames.push(frameNow(stage, options, {...told, words}));
      }
    }
  }
  return [...Map.groupBy(frames.filter(Boolean), ({truth}) => truth.lens.service).values()].map(developed);
}
