/** One of the thousand runs on the stage: from before the crash until a write is answered again. */

import {Player} from '../../figure/player/player.js';
import {endOf} from '../../figure/story/motion.js';
import {fetchJson} from '../../core/api.js';

/** @typedef {import('./cluster.js').Cluster} Cluster */
/** @typedef {import('./figures.js').Outage} Outage */

/** In wall seconds: so long a message between servers travels, and so long the silence takes in which there are none. */
const HOP = 0.45,
  SILENCE = 6;

export class OutagePlayer extends Player {
  /** @param {HTMLElement} root @param {import('../../types.js').Ctx['i18n']} i18n */
  constructor(root, i18n) {
    super(root, i18n, [{name: 'outage', title: {en: '', zh: ''}}]);
    this.asked = '';
    /** When messages between servers are on their way. @type {[number, number][]} */
    this.busy = [];
    this.hop = 1;
    this.length = 1;
  }

  /** @param {Cluster} cluster @param {Outage} run */
  choose(cluster, [seed, at]) {
    this.asked = JSON.stringify({config: cluster, seed, at});
    this.hold();
    return this.load(`${seed}-${at}`);
  }

  recording() {
    return fetchJson('/api/outage/run', {method: 'POST', body: this.asked});
  }

  /** @type {Player['open']} */
  open(run, ctx) {
    this.measure(run.events);
    super.open(run, ctx);
  }

  /** The silence is what this page is about, so it keeps a pace of its own. @type {Player['beatsOf']} */
  beatsOf(...given) {
    return super.beatsOf(...given).map(beat => ({...beat, segments: this.segmentsOf(beat.start, endOf(beat))}));
  }

  get room() {
    return this.run ? {journal: this.run.journal, title: this.i18n.t('outage.headline')} : {};
  }

  /** @param {import('../../core/wire.js').WireEvent[]} events */
  measure(events) {
    this.busy = events
      .filter(([, , kind, , , , body]) => kind === 'send' && !body[1].startsWith('Client'))
      .map(([, time, , , , , body]) => [time, body[3]]);
    const hops = this.busy.map(([from, to]) => to - from).sort((a, b) => a - b);
    this.hop = Math.max(1, hops[hops.length >> 1] ?? 1);
    this.length = Math.max(1, events[events.length - 1][1] - events[0][1]);
  }

  /** Slow while servers talk, and quick while nothing happens. @param {number} start @param {number} end
   * @returns {import('../../figure/story/types.js').Segment[]} */
  segmentsOf(start, end) {
    const {busy, hop} = this;
    const quick = this.length / SILENCE / 1e6;
    const talks = (/** @type {number} */ time) => busy.some(([from, to]) => from - hop / 2 < time && time <= to);
    const bounds = busy.flatMap(([from, to]) => [Math.round(from - hop / 2), to]);
    const times = [...new Set([...bounds, end])].filter(time => time > start && time <= end).sort((a, b) => a - b);
    return times
      .filter((time, i) => i === times.length - 1 || talks(time) !== talks(times[i + 1]))
      .map(time => [time, talks(time) ? Math.min(quick, hop / HOP / 1e6) : quick]);
  }
}
