/** Traces that are written down instead of simulated. */

import {Moment} from '../../static/js/lenses/shared/boards/moment.js';
import {Scene} from '../../static/js/lenses/shared/scene.js';
import {i18n, lensOf, viewOf} from './hand-made.js';

/** The events of one service, 20 ms apart. A reason is `[rule, data]`. */
export class Written {
  events = [];

  constructor(service) {
    this.service = service;
  }

  /** Returns the event's number. */
  add(kind, node, body = [], why = []) {
    const seq = this.events.length + 1;
    return this.events.push({seq, time: 20_000 * seq, kind, service: this.service, node, body, why, patch: []});
  }

  send(src, dst, type, fields) {
    return this.add('send', src, [dst, type, fields]);
  }

  deliver(id, ...why) {
    const {node, body} = this.events[id - 1];
    return this.add('deliver', body[0], [id, node, body[1]], why);
  }

  /** Sends a message and delivers it. */
  pass(src, dst, type, fields, ...why) {
    return this.deliver(this.send(src, dst, type, fields), ...why);
  }

  drop(id) {
    return this.add('drop', this.events[id - 1].body[0], [id, 'cut']);
  }

  /** The moment after all events. The page lacks the first `more.missing` of them. */
  moment(lens, states, more = {}) {
    const view = {...viewOf(lens, states, more), seq: this.events.length};
    const trace = {range: (from, to) => this.events.slice(Math.max(from - 1, more.missing ?? 0), to)};
    return new Moment(view, lens, 100, more.i18n ?? i18n, trace);
  }
}

export const plainLens = (service, options = {}) => lensOf(service, base => base, {options});

export const sceneOf = (lens, states, more) => new Scene(viewOf(lens, states, more), lens);

/** The keys of sentences or situations, without their first part. */
export const keysOf = told =>
  [told]
    .flat()
    .filter(Boolean)
    .map(({key}) => key.replace(/^\w+\./, ''));

/** What a run or an experiment answers to `all`, from rules such as `[node, rule, data, time]`. */
export const applying =
  (...applied) =>
  (...rules) =>
    applied
      .filter(([, rule]) => rules.includes(rule))
      .map(([node, rule, data = {}, time = 0]) => ({node, rule, data, time}));

/** The first of some situations: its key, and those of these parameters that it has. */
export function firstOf(told, ...names) {
  const first = [told].flat().find(Boolean);
  return first ? [...keysOf(first), ...names.flatMap(name => first.params[name] ?? [])].join(' ') : '';
}
