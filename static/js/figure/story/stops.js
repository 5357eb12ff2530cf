/** Adds a pause point (a stop) for messages that no sentence describes, but on which the result depends: the round that gets a
 * majority, a write on its way to the leader, and a client's answer. At the pace *Step*, the player waits there, so that the user
 * can touch them. */

import {endedBy} from '../../core/events.js';
import {wordsOf} from '../../lenses/shared/stories/losses.js';
import {flying} from '../../lenses/stories/cues.js';
import {requestOf} from '../stage/effects.js';
import {answerIn, endOf} from './motion.js';
import {isRoutine} from './waves.js';

/** @import {Ctx, Message} from '../../types.js' */
/** @import {Traffic} from './landing.js' */
/** @import {Beat, Narration} from './types.js' */

/** Replies that mean this confirm a write which their senders have stored. It survives whether or not they arrive. */
const CONFIRMATIONS = ['accepted', 'stored'];

/** Returns what a message means for the result, as in the key `wave.votes`, or ''. @param {Message} m @param {Traffic} traffic */
const meaningOf = (m, {lenses}) => lenses.of(m.service).stops?.[m.type] ?? '';

/** @param {Beat[]} beats of one stage @param {Traffic} traffic @param {Message[]} answers those that clients take @returns {Beat[]} */
export function withStops(beats, traffic, answers) {
  const standsAt = (/** @type {Beat} */ beat) => beat.parksAt ?? endOf(beat);
  const told = new Set(beats.slice(0, -1).flatMap(beat => traffic.toldIn(beat))); // the last beat does not park
  const result = Math.max(...Object.values(beats.at(-1)?.narrations ?? {}).map(({to}) => to));
  const deciding = decidingWaves(traffic, result).filter(
    ([m]) => m && !(answerIn(beats) && CONFIRMATIONS.includes(meaningOf(m, traffic))),
  );
  const waves = [...deciding, ...answers.map(({id}) => traffic.waveOf(id))];
  const untold = waves.filter(wave => wave.length && !wave.some(m => told.has(m)));
  const times = beats.map(standsAt);
  return beats.map(beat => {
    /** @type {Narration[]} */ const stops = [];
    const [own] = Object.values(beat.narrations ?? {});
    // Add no pause point after a sentence about messages has begun. That sentence also covers what leads up to them,
    // such as a client's new session.
    const latest = own?.message && beat !== beats.at(-1) ? Math.min(own.from, standsAt(beat)) : standsAt(beat);
    for (const wave of untold) {
      const {to: time = 0} = flying(wave.map(it => ({...it, time: it.sent})));
      const inFlightAt = (/** @type {number} */ at) => wave.filter(it => it.sent <= at && at < it.arrives);
      const isNeeded = times.every(at => inFlightAt(at).length < inFlightAt(time).length);
      if (!isNeeded || time <= beat.start || time >= latest) continue;
      times.push(time);
      stops.push(stopAt(time, beat, sentenceOf(inFlightAt(time), answers, traffic)));
    }
    return stops.length ? {...beat, stops: stops.sort((a, b) => a.from - b.from)} : beat;
  });
}

/** The replies that complete a majority, the requests that they answer, and forwarded writes.
 * @param {Traffic} traffic @param {number} result the time of the story's last sentence @returns {Message[][]} */
function decidingWaves(traffic, result) {
  const deliveries = traffic.events.filter(({kind, time}) => kind === 'deliver' && time <= result);
  return deliveries.flatMap(event => {
    const m = traffic.messages.find(({id}) => id === endedBy(event));
    if (!m) return [];
    const lens = traffic.lenses.of(m.service);
    const meaning = meaningOf(m, traffic);
    if (meaning === 'forwards') return event.why.some(([rule]) => rule === 'propose') ? [[m]] : [];
    if (!meaning || !lens.quorum(event) || isRoutine(m, lens, traffic)) return [];
    const request = requestOf(m, /** @type {Ctx['store']} */ (/** @type {unknown} */ (traffic)));
    return [request ? traffic.waveOf(request.id) : [], traffic.waveOf(m.id).filter(it => lens.message(it).ok)];
  });
}

/** @param {Message[]} wave @param {Message[]} answers @param {Traffic} traffic */
function sentenceOf(wave, answers, traffic) {
  const [m] = wave;
  const [senders, receivers] = [wave.map(it => it.src), wave.map(it => it.dst)].map(ids => [...new Set(ids)].sort());
  const about = {subject: [...senders, ...receivers], message: m.id};
  if (answers.some(({id}) => id === m.id))
    return {...about, key: 'beat.answer', params: {server: m.src, client: m.dst}};
  const meaning = meaningOf(m, traffic);
  if (meaning === 'forwards') return {...about, key: 'wave.forwards', params: {node: m.src, leader: m.dst}};
  return meaning
    ? {...about, key: `wave.${meaning}`, params: {nodes: senders, node: m.dst}}
    : {...about, key: 'wave.asks', params: {node: m.src, nodes: receivers, message: wordsOf(m)}};
}

/** @param {number} time @param {Beat} beat @param {Pick<Narration, 'key'|'params'|'subject'|'message'>} sentence @returns {Narration} */
export function stopAt(time, {narrations = {}}, sentence) {
  const [own] = Object.values(narrations);
  return {
    ...own,
    ...sentence,
    from: time,
    to: time,
    slots: undefined,
    cells: undefined,
    band: undefined,
    words: undefined,
    about: undefined,
    event: undefined,
  };
}
