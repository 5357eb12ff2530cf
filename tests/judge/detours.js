/** Cuts the story of a detour from a lesson as a teacher's page does, and judges it. detours.py plays the room. */

import './page.js';
import {createInterface} from 'node:readline';
import {horizonOf} from '../../static/js/core/horizon.js';
import {decodeEvent, reduce} from '../../static/js/core/reduce.js';
import {countWhile} from '../../static/js/core/sorted.js';
import {endOf} from '../../static/js/figure/story/motion.js';
import {SOURCES} from '../../static/js/figure/story/sources.js';
import {partsOfNarration} from '../../static/js/figure/stage/wording.js';
import {advance, modelOf} from '../../static/js/figure/tree/model.js';
import {storyOf} from '../../static/js/figure/tree/story.js';
import {valuesOnly} from '../../static/js/figure/valuesonly.js';
import {Scene, limitsOf, situationOf} from '../../static/js/lenses/shared/scene.js';
import {ofComparison} from './claims/comparison.js';
import {LASTING} from './claims/lasting.js';
import {PROBED, Probes, ofLimits} from './claims/probed.js';
import {Judge, broken} from './judge.js';
import {Picture} from './picture.js';
import {StoryJudge} from './stories.js';
import {Clock, catalogue, makeContext} from './theatre.js';

const lines = createInterface({input: process.stdin})[Symbol.asyncIterator]();
const receive = async () => JSON.parse((await lines.next()).value ?? 'null');
const judge = new Judge(catalogue('en'));

function send(message) {
  console.log(JSON.stringify(message));
  return receive();
}

/** What a story reads of a store. Branches share the lesson's views, which a real store would compute again for each. */
class Trace {
  constructor(views, events = []) {
    const {seq: head, time: now} = views.at(-1);
    Object.assign(this, {views, events, head, now, oldest: 1, branch: 'b1', history: this, people: {inClass: true}});
  }
  countUpTo = seq => countWhile(this.events, event => event.seq <= seq);
  range = (first, last) => this.events.slice(this.countUpTo(first - 1), this.countUpTo(last));
  event = seq => this.range(seq, seq)[0];
  viewAt = seq => this.views[this.countUpTo(seq)];
  viewAtTime = time => this.views[countWhile(this.events, event => event.time <= time)];
  ensureRange() {}

  /** The branch in which these events follow those before the first of them. */
  with(events) {
    const count = this.countUpTo((events[0]?.seq ?? Infinity) - 1);
    const views = this.views.slice(0, count + 1);
    for (const event of events) views.push(reduce(views.at(-1), event));
    return new Trace(views, [...this.events.slice(0, count), ...events]);
  }
}

async function openLesson({services, speed, view, events}) {
  const ctx = await makeContext({services, show: Object.keys(services)[0], config: {}}, 'en', new Clock());
  await Promise.all(['stories', 'conclusions', 'lessons'].map(name => ctx.i18n.more(name)));
  const store = new Trace([view]).with(events.map(decodeEvent));
  return {...ctx, store, speed, services, connection: {send}};
}

async function judgeDetour(lesson, names, events) {
  const shown = {lens: lesson.lenses.of(names[0]), showing: {names, fetch() {}}};
  const ctx = {...lesson, ...shown, store: Object.assign(lesson.store.with(events), {transport: {speed: lesson.speed}, services: lesson.services})};
  const ahead = await send({type: 'ahead', ...horizonOf(ctx)});
  const {plan, future} = await SOURCES.action({ctx}, {events: [events[0].seq, ctx.store.head], branch: 'b1', tab: names.join(), ahead}, () => true);
  const last = Math.max(plan.end, ...Object.values(plan.stories).map(({beats}) => beats.at(-1).to));
  const store = ctx.store.with(future.events.filter(({time}) => time <= last));
  const [untrue, probed] = [[], {}];
  for (const [service, {beats, end}] of Object.entries(plan.stories)) {
    const stage = {...ctx, store, lens: ctx.lenses.of(service)};
    const outcomes = await send({type: 'probe', service, time: end});
    const pic = new Picture(store.viewAtTime(end), stage.lens);
    probed[service] = outcomes && new Probes(outcomes, pic);
    untrue.push(...againstTrace(stage, beats), ...unfinished(stage, beats, plan), ...miscounted(stage, beats, pic));
    untrue.push(...(await againstLater(beats, pic, Math.max(end, beats.at(-1).from))));
    if (outcomes) untrue.push(...againstProbes(beats.filter(({from}) => from === end), pic, probed[service]));
  }
  if (names.join() === 'zookeeper') untrue.push(...underTree(ctx, plan.origin, future));
  const serviceOf = new Map(plan.beats.flatMap(({narrations = {}}) => Object.entries(narrations).map(([service, beat]) => [beat, service])));
  for (const beat of [...serviceOf.keys()].filter(({key}) => key.startsWith('comparison.'))) {
    const whole = ctx.store.with(future.events.filter(({time}) => time <= beat.from));
    untrue.push(...inComparison(beat, probed), ...broken(beat.key, ofComparison({...ctx, store: whole}, beat, whole.head, plan.origin)));
  }
  const told = [...serviceOf].map(([beat, service]) => inWords({...ctx, store, lens: ctx.lenses.onStage(ctx.lenses.of(service))}, beat));
  return {type: 'verdict', untrue: [...new Set(untrue)], told, end: endOf(plan.beats.at(-1))};
}

/** The same detour as it is told under the tree of znodes: each sentence where its picture rests. */
function underTree({store: past, lens}, {since, began, horizon, settled}, future) {
  const store = past.with(future.events);
  const first = store.range(1, since).reduce((model, event) => advance(model, event)[0], modelOf(store.views[0], lens.client));
  const stretch = {before: store.viewAt(since), events: store.range(since + 1, store.head), began, end: horizon, settled};
  const stories = new StoryJudge({store, lens, playhead: {}});
  return storyOf(first, lens, stretch, true).beats.flatMap(beat => stories.errorsIn(store.viewAtTime(beat.to).seq, beat));
}

function inWords(stage, beat) {
  const parts = partsOfNarration(stage, beat, stage.store.viewAtTime(beat.from));
  return {key: beat.key, params: beat.params, words: parts.map(({text}) => text).join('')};
}

/** Each sentence in the frame in which it begins. */
function againstTrace({store, lens, lenses, i18n}, beats) {
  const state = {beats: beats.map(beat => ({narrations: {[lens.service]: beat}})), index: 0};
  const stories = new StoryJudge({store, lens: {...lens, board: lenses.onStage(lens).board}, playhead: {player: {state}}});
  return beats.flatMap((beat, index) => {
    state.index = index;
    const view = store.viewAtTime(beat.from);
    if (beat.key.startsWith('situation.plain.')) return []; // other words for a situation that is judged elsewhere
    return beat.key.startsWith('situation.') ? judge.errors(i18n.t(beat.key, beat.params), view, lens) : stories.errorsIn(view.seq, beat);
  });
}

/** A quorum store's requests and a battle always end, so a story may not end before them. */
function unfinished({store, lens}, beats, {origin}) {
  const [before, last] = [origin.since, store.head].map(seq => new Picture(store.viewAt(seq), lens));
  const open = lens.service === 'quorum' ? before.clients.filter(id => before.asks(id).pending && !before.asks(id).load && !before.asks(id).probe) : [];
  const isDeciding = id => lens.service === 'byzantine-generals' && last.view.nodes[id].services[lens.service].timers.patience;
  return broken('the story', {
    'it tells of each open request': open.every(id => beats.some(({params, client}) => [params.client, params.clients, client].flat().includes(id))),
    'the lieutenants have decided': !last.up.some(isDeciding),
  });
}

/** “2 of 3 servers” is false of five servers, of which three vote. */
function miscounted({i18n}, beats, {servers}) {
  return beats.flatMap(({key, params}) => {
    const [, of = servers.length] = /\d of (\d+) (?:servers|nodes)/.exec(i18n.t(key, params)) ?? [];
    return broken(key, {'there are so many servers': Number(of) === servers.length});
  });
}

/** The last sentences, the situation that follows them, and the lens's own answer. */
function againstProbes(beats, pic, probes) {
  const {view, lens} = pic;
  const sentences = [...beats, situationOf(view, lens) ?? []].flat();
  return [
    ...sentences.flatMap(({key, params}) => broken(key, PROBED[key]?.(params, probes, pic) ?? {})),
    ...broken(`limits of ${lens.service}`, ofLimits(limitsOf(new Scene(view, lens)) ?? {}, probes, pic)),
  ];
}

/** The story's sentences and the situation after it, as far as they call something final. */
async function againstLater(beats, {view, lens}, time) {
  const sentences = [...beats, situationOf(view, lens) ?? []].flat().filter(({key}) => LASTING[key]);
  if (!sentences.length) return [];
  const later = new Picture(await send({type: 'later', service: lens.service, time}), lens);
  return sentences.flatMap(it => broken(it.key, LASTING[it.key](it.params, later, it)));
}

function inComparison({params: {left, right, outcome, other = outcome}}, probed) {
  const sides = outcome?.phrase ? [[probed[left.nameOf], outcome], [probed[right.nameOf], other]] : [];
  return sides.flatMap(([probes, {phrase}]) => broken(phrase, (probes && PROBED[phrase]?.({}, probes)) ?? {}));
}

let lesson;
for (let message = await receive(); message; ) {
  if (message.type === 'lesson') lesson = await openLesson(message);
  else lesson.lenses.onStage = message.isPlain ? valuesOnly : lens => lens;
  message = await send(message.type === 'lesson' ? {} : await judgeDetour(lesson, message.shown, message.events.map(decodeEvent)));
}
