/** The shown moment as a lens gets it for its board and phases: a scene, and the trace that has led to it. */

import {Scene} from '../situations/scene.js';

/** @import {Event as TraceEvent, I18n, Lens, View} from '../../types.js' */

/** How many events, of all services together, a board can look back. */
const MEMORY_EVENTS = 4000;

export class Moment extends Scene {
  /** @param {View} view @param {Lens} lens @param {number} time @param {I18n} i18n
   * @param {{range: (from: number, to: number) => TraceEvent[]}} trace */
  constructor(view, lens, time, i18n, trace) {
    super(view, lens);
    this.time = time;
    this.i18n = i18n;
    this.trace = trace;
    /** The last position that a board of logs shows. */
    this.upTo = Infinity;
    /** How many positions it has, if not as many as a stage can draw. @type {number|undefined} */
    this.mostColumns = undefined;
    /** In a lesson, the moment at which the step began. @type {Moment|null} */ this.start = null;
    /** @type {TraceEvent[]|null} */ this.known = null;
  }

  /** The recent events of this service, its clients and the machines, oldest first. Whoever has just joined a room has few. */
  get events() {
    const {view, lens} = this;
    return (this.known ??= this.trace
      .range(Math.max(1, view.seq - MEMORY_EVENTS), view.seq)
      .filter(({service}) => !service || service === lens.service || service === lens.client));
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

  /** What the older questions of a lens are asked with. @param {string} id @returns {import('../../types.js').Here} */
  at(id) {
    return {view: this.view, id, time: this.time, i18n: this.i18n};
  }
}
