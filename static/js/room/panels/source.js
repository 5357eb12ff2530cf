/** The protocols' real source, fetched once for each service, and which lines of it an event ran. */

import {bodyOf} from '../../core/events.js';
import {fetchJson} from '../../core/api.js';
import {tokenize} from './python.js';

/** @typedef {import('../../types.js').Event} Event */
/** @typedef {{rules: Record<string, [number, string, number, number]>, handlers: Record<string, [number, number]>, programs: Record<string, [number, number]>}} Places */
/** @typedef {Places & {file: string, source: string}} SourceMap */
/** @typedef {{file: string, map: SourceMap, lines: import('./python.js').Piece[][]}} Source */
/** @typedef {{name: string, first: number, last: number}} Span */
/** @typedef {{focus: Span, line: number, functions: Span[], lines: Set<number>}} Ran */

/** @type {Map<string, any>} By address below /api: what has arrived, or 'loading' or 'failed'. */
const cache = new Map();

/** They may have changed, on the workbench. */
export const forget = () => cache.clear();

/** Whether it has been asked for. @param {string} service */
export const isKnown = service => cache.has(`source/${service}`);

/**
 * @param {string} service @param {() => void} loaded called once it has arrived
 * @returns {Source|'loading'|'failed'}
 */
export const sourceOf = (service, loaded) =>
  fetched('source', service, loaded, map => ({file: map.file, map, lines: tokenize(map.source)}));

/**
 * The source of each law's plain definition.
 * @param {string} service @param {() => void} loaded @returns {Record<string, string>|'loading'|'failed'}
 */
export const definitionsOf = (service, loaded) => fetched('laws', service, loaded, laws => laws);

/** @param {string} kind @param {string} service @param {() => void} loaded @param {(answer: any) => any} read */
function fetched(kind, service, loaded, read) {
  const key = `${kind}/${service}`;
  const known = cache.get(key);
  if (known) return known;
  cache.set(key, 'loading');
  fetchJson(`/api/${kind}/${encodeURIComponent(service)}`)
    .then(answer => cache.set(key, read(answer)))
    .catch(() => cache.set(key, 'failed'))
    .finally(loaded);
  return 'loading';
}

/**
 * What an event ran: the functions, the lines at which its rules are stated, and where to look first, which is
 * the rule that matters most.
 * @param {Places} map @param {Event|undefined} event @param {(rule: string) => number} [weight]
 * @returns {Ran|null}
 */
export function codeThatRan(map, event, weight = () => 0) {
  const rules = (event?.why ?? [])
    .filter(([rule]) => map.rules[rule])
    .map(([rule]) => ({weight: weight(rule), place: map.rules[rule]}));
  const functions = new Map(rules.map(({place: [, name, first, last]}) => [name, {name, first, last}]));
  const program = programOf(map, event);
  if (program) return {focus: program, line: program.first, functions: [program], lines: new Set([program.first])};
  const handler = handlerOf(map, event);
  if (handler) functions.set(handler.name, handler);
  if (!functions.size) return null;
  const main = rules.reduce((best, rule) => (best && best.weight >= rule.weight ? best : rule), rules[0])?.place;
  const focus = main ? /** @type {Span} */ (functions.get(main[1])) : /** @type {Span} */ (handler);
  return {
    focus,
    line: main?.[0] ?? focus.first,
    functions: [...functions.values()],
    lines: new Set(rules.map(({place}) => place[0])),
  };
}

/** What a client was told to run is worth more than how it is begun. @param {Places} map @param {Event|undefined} event @returns {Span|null} */
function programOf(map, event) {
  const begun = event?.why.find(([rule, data]) => rule.startsWith('program-') && map.programs?.[data.name]);
  const name = begun?.[1].name;
  return name ? {name, first: map.programs[name][0], last: map.programs[name][1]} : null;
}

/** @param {Places} map @param {Event|undefined} event @returns {Span|null} */
function handlerOf(map, event) {
  const name = event && HANDLERS[event.kind]?.(event);
  const place = name && map.handlers[name];
  return place ? {name, first: place[0], last: place[1]} : null;
}

/** How actors name their handlers. @type {Record<string, (event: Event) => string>} */
const HANDLERS = {
  deliver: e => `on_${snake(bodyOf.deliver(e).type)}`,
  timeout: e => `on_${snake(bodyOf.timeout(e).timer)}_timeout`,
  start: () => 'start',
  restart: () => 'restart',
};

/** @param {string} name */
const snake = name => name.replace(/(?<=[a-z0-9])(?=[A-Z])/g, '_').toLowerCase();
