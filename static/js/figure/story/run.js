/** A stretch of trace as one service sees it, with the view after each event. A protocol's story is read from this. */

import {bodyOf} from '../../core/events.js';
import {reduce} from '../../core/reduce.js';
import {countWhile} from '../../core/sorted.js';
import {Scene} from '../../lenses/shared/scene.js';
import {conclusionsOf} from './own.js';

/** @import {Event as TraceEvent, Fields, Lens, Sentence, View} from '../../types.js' */
/** The events after `before`, from `began` up to `end`. The cluster has `settled` at some time in it, if that is known.
 * @typedef {{before: View, events: TraceEvent[], began: number, end: number, settled?: number, mayBeBrief?: boolean}} Stretch */
/** A rule that a node has applied. @typedef {{rule: string, node: string, data: Fields, time: number}} Applied */
/** @typedef {{id: number, src: string, time: number} & ReturnType<typeof bodyOf.send>} Sent */

export class Run {
  /** @param {Lens} lens @param {Stretch} stretch @param {Sentence[]} [conclusion] the result of an action, if it ends with that
   * @param {import('./experiment.js').Experiment} [asked] the request or order that its story is about */
  constructor(lens, {before, events, began, end, mayBeBrief = false}, conclusion, asked) {
    this.asked = asked;
    this.lens = lens;
    /** Whether its story may go straight to what becomes of a write. */
    this.mayBeBrief = mayBeBrief;
    this.before = new Scene(before, lens);
    this.began = began;
    this.end = end;
    this.conclusion = conclusion ?? [];
    this.isConcluded = Boolean(conclusion);
    const services = [lens.service, lens.client, lens.hears, ''];
    this.events = events.filter(e => e.time <= end && (services.includes(e.service) || e.kind === 'command'));
    let view = before;
    this.views = this.events.map(event => (view = reduce(view, event)));
    /** @type {Applied[]} */
    this.applied = this.events.flatMap(({why, node, time}) => why.map(([rule, data]) => ({rule, data, node, time})));
    /** @type {Sent[]} */
    this.sent = this.events
      .filter(({kind}) => kind === 'send')
      .map(e => ({id: e.seq, src: e.node, time: e.time, ...bodyOf.send(e)}));
  }

  /** @param {...string} rules */
  all(...rules) {
    return this.applied.filter(({rule}) => rules.includes(rule));
  }

  /** Each time that one node applies a rule between two times. @param {string} node @param {string} rule */
  by(node, rule, since = 0, until = this.end) {
    return this.all(rule).filter(it => it.node === node && it.time >= since && it.time <= until);
  }

  /** Chooses the operation that the story is about: the last in a run that ends with a result, and otherwise the first.
   * @template T @param {T[]} list @returns {T|undefined} */
  pick(list) {
    return list.at(this.isConcluded ? -1 : 0);
  }

  /** What stands for an election's cues while a write is at stake. Undefined for a plain election.
   * @param {Applied} won @param {import('./types.js').Cue[]} cues */
  briefElection(won, cues) {
    return this.mayBeBrief ? conclusionsOf(this.lens).election?.(this, won, cues) : undefined;
  }

  /** The scene after all events up to and including that time. @param {number} time */
  sceneAt(time) {
    const count = countWhile(this.events, event => event.time <= time);
    return count ? new Scene(this.views[count - 1], this.lens) : this.before;
  }

  /** The part after one time, up to another. @param {number} began @param {number} end */
  part(began, end) {
    const events = this.events.filter(({time}) => time > began);
    return new Run(this.lens, {before: this.sceneAt(began).view, events, began, end, mayBeBrief: this.mayBeBrief});
  }

  /** The first group of messages of that kind that a node sends at one moment, from a time on.
   * @param {{node: string, time: number}|undefined} since @param {string|((message: Sent) => boolean)} kind a type, or a test */
  wave(since, kind) {
    const isOne = typeof kind === 'string' ? (/** @type {Sent} */ m) => m.type === kind : kind;
    const all = since ? this.sent.filter(m => m.src === since.node && m.time >= since.time && isOne(m)) : [];
    return all.filter(m => m.time === all[0].time);
  }

  /** Each time at which something happens, with its events and the view after the last of them. */
  *moments() {
    let first = 0;
    for (const [i, {time}] of this.events.entries()) {
      if (this.events[i + 1]?.time === time) continue;
      yield {time, events: this.events.slice(first, i + 1), view: this.views[i]};
      first = i + 1;
    }
  }
}
