/** Adds a pause point (a stop) for each group of messages that no sentence describes. In the mode *Step*, the player waits
 * there, so that the user can click those messages. */

import {endedBy} from '../../core/events.js';
import {flying} from '../../lenses/stories/cues.js';
import {endOf} from './motion.js';
import {isRoutine} from './waves.js';

/** @import {Message} from '../../types.js' */
/** @import {Traffic} from './landing.js' */
/** @import {Beat, Narration} from './types.js' */

/** @param {Beat[]} beats of one stage @param {Traffic} traffic @param {Message[]} answers those that clients take @returns {Beat[]} */
export function withStops(beats, traffic, answers) {
  const standsAt = (/** @type {Beat} */ beat) => beat.parksAt ?? endOf(beat);
  const told = new Set(beats.slice(0, -1).flatMap(beat => traffic.toldIn(beat))); // the last beat does not park
  const result = Math.max(...Object.values(beats.at(-1)?.narrations ?? {}).map(({to}) => to));
  const delivered = new Set(traffic.events.filter(({kind}) => kind === 'deliver').map(endedBy));
  const matters = (/** @type {Message} */ m) =>
    answers.some(({id}) => id === m.id) ||
    (m.arrives <= result && delivered.has(m.id) && !isRoutine(m, traffic.lenses.of(m.service), traffic));
  const untold = traffic.messages.filter(m => !told.has(m) && matters(m));
  const times = beats.map(standsAt);
  return beats.map(beat => {
    /** @type {Narration[]} */ const stops = [];
    const passed = new Set();
    const [own] = Object.values(beat.narrations ?? {});
    // Add no pause point after a sentence about messages has begun. That sentence also covers what leads up to them,
    // such as a client's new session.
    const latest = own?.message && beat !== beats.at(-1) ? Math.min(own.from, standsAt(beat)) : standsAt(beat);
    for (const m of untold.filter(({sent, arrives}) => arrives > beat.start && sent < standsAt(beat))) {
      if (passed.has(m.type)) continue; // one stop for each type of message is enough in a beat
      const wave = traffic.waveOf(m.id).filter(it => untold.includes(it));
      const {to: time = 0} = flying(
        wave.map(it => ({...it, time: it.sent})),
        [m.src, m.dst],
      );
      const inFlightAt = (/** @type {number} */ at) => wave.filter(it => it.sent <= at && at < it.arrives);
      const isNeeded = times.every(at => inFlightAt(at).length < inFlightAt(time).length);
      if (!isNeeded || time <= beat.start || time >= latest) continue;
      passed.add(m.type);
      times.push(time);
      stops.push(stopAt(time, beat, sentenceOf(inFlightAt(time), traffic, answers)));
    }
    return stops.length ? {...beat, stops: stops.sort((a, b) => a.from - b.from)} : beat;
  });
}

/** @param {Message[]} wave @param {Traffic} traffic @param {Message[]} answers */
function sentenceOf(wave, {lenses}, answers) {
  const [m] = wave;
  const [senders, receivers] = [wave.map(it => it.src), wave.map(it => it.dst)].map(ids => [...new Set(ids)].sort());
  const about = {subject: [...senders, ...receivers], message: m.id};
  if (answers.some(({id}) => id === m.id))
    return {...about, key: 'beat.answer', params: {server: m.src, client: m.dst}};
  return lenses.of(m.service).message(m).reply && receivers.length === 1
    ? {...about, key: 'wave.replies', params: {nodes: senders, node: m.dst}}
    : {...about, key: 'wave.sends', params: {node: m.src, nodes: receivers, type: m.type}};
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
