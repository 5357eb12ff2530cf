/** The shown moment as a lens gets it for its board and phases: a scene, and the trace that has led to it. */

import {textsFor} from '../guarantees.js';
import {Scene} from '../scene.js';

/** @import {Event as TraceEvent, Fields, I18n, Lens, View} from '../../../types.js' */

/** A board looks back in steps of this many events of all services, until it has enough of its own or has come to the limit. */
const STEP_EVENTS = 4000,
  ENOUGH_EVENTS = 1000,
  MOST_EVENTS = 20_000;

export class Moment extends Scene {
  /** @param {View} view @param {Lens} lens @param {number} time @param {I18n} i18n
   * @param {{range: (from: number, to: number) => TraceEvent[], head?: number, room?: import('../../../types.js').Room,
   *   viewAt?: (seq: number) => View|null,
   *   excerpts?: {before: (service: string, seq: number) => {since: number, events: TraceEvent[]}|null}|null}} trace */
  constructor(view, lens, time, i18n, trace) {
    super(view, lens);
    this.time = time;
    this.i18n = textsFor(lens, i18n);
    this.trace = trace;
    /** The last position that a board of logs shows. */
    this.upTo = Infinity;
    /** How many positions it has, if not as many as a stage can draw. @type {number|undefined} */
    this.mostColumns = undefined;
    /** In a lesson, the moment at which the step began. @type {Moment|null} */ this.start = null;
    /** @type {{events: TraceEvent[], missing: number}|null} */ this.known = null;
  }

  /** The recent events of this service, its clients and the machines, oldest first and without holes. */
  get events() {
    return (this.known ??= recentEvents(this)).events;
  }

  /** The latest event that comes before `events`, or 0 if they go back to the beginning of the run. */
  get missing() {
    return (this.known ??= recentEvents(this)).missing;
  }

  /** Returns the events of a story so far, from the action that it follows. Between stories there are none.
   * @param {import('../shelf-types.js').Plot} plot */
  eventsOf({opening, told}) {
    const since = Math.min(opening?.seq ?? Infinity, told[0]?.before?.seq ?? Infinity);
    return told.length ? this.events.filter(({seq}) => seq > since) : [];
  }

  /** Whether a rule may have been applied before `events`, and was not since.
   * @param {string} rule @param {(data: Fields, node: string) => boolean} [matches] */
  hasMissed(rule, matches = () => true) {
    return (
      this.missing > 0 && !this.events.some(e => e.why.some(([one, data]) => one === rule && matches(data, e.node)))
    );
  }

  /** Whether the answer to a client's request is on its way. @param {string} client @param {number} serial */
  isAnswering(client, serial) {
    return this.flying.some(m => m.dst === client && m.fields.status === 'ok' && m.fields.serial === serial);
  }

  /** How far a running timer has come, from 0 to 1. @param {string} id @param {string} name */
  timer(id, name) {
    const [setAt, due] = this.view.nodes[id]?.services[this.lens.service]?.timers[name] ?? [];
    return setAt === undefined || due === undefined ? undefined : Math.min(1, (this.time - setAt) / (due - setAt || 1));
  }

  /** What the older questions of a lens are asked with. @param {string} id @returns {import('../../../types.js').Here} */
  at(id) {
    return {view: this.view, id, time: this.time, i18n: this.i18n};
  }
}

/** They end at the first hole, because a message that has arrived there would seem to be still on its way.
 * Beyond the trace's head they come from a look-ahead, which leaves out only other services. @param {Moment} moment */
function recentEvents({view, lens, trace}) {
  const isOwn = (/** @type {TraceEvent} */ {service}) =>
    !service || service === lens.service || service === lens.client;
  let missing = Math.min(view.seq, trace.head ?? Infinity);
  const events =
    missing < view.seq
      ? trace
          .range(missing + 1, view.seq)
          .filter(isOwn)
          .reverse()
      : [];
  const enough = events.length + ENOUGH_EVENTS;
  while (missing > 0 && events.length < enough && view.seq - missing < MOST_EVENTS) {
    const from = Math.max(1, missing - STEP_EVENTS + 1);
    const loaded = trace.range(from, missing);
    for (let i = loaded.length - 1; loaded[i]?.seq === missing; i--, missing--)
      if (isOwn(loaded[i])) events.push(loaded[i]);
    if (missing >= from) break;
  }
  const earlier = missing && events.length < enough ? trace.excerpts?.before(lens.service, missing) : null;
  return {events: (earlier?.events ?? []).concat(events.reverse()), missing: earlier?.since ?? missing};
}
