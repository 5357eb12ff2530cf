/** Clusters that are written down instead of simulated, as a lens gets them. */

import {baseLens} from '../../static/js/lenses/base.js';
import {Moment} from '../../static/js/lenses/shared/boards/moment.js';

/** A text is its key without the first part, and its parameters: `era.term(2)` for `stage.era.term`. An era takes only its own. */
export const i18n = {
  t: (key, params) =>
    key.replace(/^\w+\./, '') +
    (params ? `(${key.startsWith('stage.era.') ? params.era : Object.values(params).join(' ')})` : ''),
  has: () => false,
  comma: ', ',
};

/** The same without parameters. */
export const keysOnly = {...i18n, t: key => i18n.t(key)};

export const lensOf = (service, own, described = {}) => own(baseLens(service, {options: {}, ...described}));

/** The links that are cut by sides such as `n1 n2|n3`. */
function cutBy(groups) {
  const others = side => groups.filter(it => it !== side).flat();
  return groups.flatMap(side => side.flatMap(src => others(side).map(dst => [src, dst])));
}

/** The servers n1, n2 … with these states. `nodes` changes their machines, and a message is `[type, src, dst, fields]`. */
export function viewOf(lens, states, {down = [], sides, nodes, clients = {}, flying = [], network, events = []} = {}) {
  const machine = (id, service, state, client) => {
    const status = down.includes(id) ? 'crashed' : 'up';
    return [id, {status, client, clock: 1, services: {[service]: {state, timers: {}}}, ...nodes?.[id]}];
  };
  const groups = sides?.split('|').map(side => side.split(' ')) ?? [];
  const {service} = lens;
  const messages = flying.map(([type, src, dst, fields = {}, more]) => ({service, type, src, dst, fields, ...more}));
  return {
    seq: events.length,
    time: 100,
    nodes: Object.fromEntries([
      ...states.map((state, i) => machine(`n${i + 1}`, service, state, false)),
      ...Object.entries(clients).map(([id, state]) => machine(id, lens.client, state, true)),
    ]),
    messages: {...messages},
    network: {groups, cut: cutBy(groups), rules: [], ...network},
  };
}

/** The same as a moment. An event is `[node, rule, data]`. */
export function momentOf(lens, states, more = {}) {
  const events = (more.events ?? []).map(([node, rule, data = {}], i) => {
    return {seq: i + 1, time: i, kind: 'deliver', service: lens.service, node, why: [[rule, data]], patch: []};
  });
  const trace = {range: (from, to) => events.slice(from - 1, to)};
  return new Moment(viewOf(lens, states, more), lens, 100, more.i18n ?? i18n, trace);
}

/** A story that has not begun. */
export const NO_PLOT = {named: {}, opening: null, ending: null, told: []};

export const textOf = phrase => phrase.map(({text}) => text).join('');

/** What each server's shelf gives, in the order of the servers. */
export const eachShelf = ({servers}, read) => Object.values(servers).map(read);

/** A prediction's question, key and reason. */
export const keyOf = prediction => prediction && `${prediction.key}: ${prediction.truth}, ${prediction.reason}`;
