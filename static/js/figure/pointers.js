/** What a scenario's sentences point at (`point` in docs/scenarios.md). They direct the stage as a lesson's words do. */

/** @import {ScriptStep} from '../core/wire.js' */
/** @import {View} from '../types.js' */
/** @import {Direction, Objects} from './stage/direction.js' */
/** @import {Cells} from './story/types.js' */

const MEASURES = ['times', 'delays', 'votes', 'losses', 'connections', 'timers', 'machines'];

/** @type {Record<string, number>} */
const MICROSECONDS = {us: 1, µs: 1, ms: 1e3, s: 1e6, min: 6e7, h: 3.6e9};

/** What a recording needs of a script, if anything. @param {ScriptStep[]} [script] */
export function directingSteps(script = []) {
  const steps = script.filter(({point, topics, rest}) => point || topics || rest);
  return steps.length ? steps.map(({say, point, topics, rest}) => ({say, point, topics, rest})) : undefined;
}

/** Returns the `point` list (the things to highlight) of each step of a script that has such a list.
 * @param {ScriptStep[]} [script] */
export const pointersIn = (script = []) => script.flatMap(({point}) => (point ? [point] : []));

/** @param {ScriptStep[]} script @param {Record<string, string>} words */
const stepOf = (script, words) => script.find(({say}) => say?.en === words.en);

/** How many µs after its sentence the picture rests; Infinity if its step does not say.
 * @param {ScriptStep[]} script @param {Record<string, string>} words */
export function restAfter(script, words) {
  const [, amount, unit] = /^\s*([\d.]+)\s*(us|µs|ms|s|min|h)\s*$/.exec(stepOf(script, words)?.rest ?? '') ?? [];
  return unit ? Math.round(Number(amount) * MICROSECONDS[unit]) : Infinity;
}

/** As `kind_of` in app/sim/references.py, which has checked the name. @param {string} name @param {View} view */
function kindOf(name, {nodes}) {
  if (Object.hasOwn(nodes, name)) return nodes[name].client ? 'client' : 'node';
  if (/^k\d+$/.test(name)) return 'client';
  if (MEASURES.includes(name)) return 'measure';
  if (name.includes('->')) return 'link';
  if (/^era \d+$/.test(name)) return 'era';
  return name === 'remark' || name.includes(' ') ? 'board' : 'message';
}

/** The number of the log's column that a name means or lies in, or NaN. @param {string} name */
export const columnOf = name => Number(/^(?:column|\S+ at) (\d+)$/.exec(name)?.[1]);

/** Returns the cells that some names mean, as pairs of server and column. `n2 at 5` is one cell, and `column 5` is one on each of
 * `servers`. @param {string[]} names @param {string[]} servers @returns {Cells} */
export const cellsOf = (names, servers) =>
  names.flatMap(name => {
    const [, node, key] = /^(?:column|(\S+) at) (.+)$/.exec(name) ?? [];
    return key ? (node ? [node] : servers).map(id => /** @type {Cells[0]} */ ([id, key])) : [];
  });

/** Guesses what to highlight for a scenario's sentence that has no `point` list: every capitalised word, because it may be a
 * message type, and all facts about the servers that the sentence names.
 * @param {string[]} spelled its words @param {View} view @returns {Pick<ScriptStep, 'point'|'topics'>} */
function guessedPointers(spelled, {nodes}) {
  const servers = spelled.filter(word => Object.hasOwn(nodes, word) && !nodes[word].client);
  const types = spelled.filter(word => /^[A-Z]/.test(word));
  return {point: [...types, ...servers.map(id => `note ${id}`), 'delays', 'machines'], topics: ['era', 'state']};
}

/** The servers and clients that a sentence names are pointed at without being listed.
 * @param {ScriptStep[]} script @param {Record<string, string>} words of a `say` event
 * @param {number} since the event at which the sentence's stretch of the run begins @param {View} view @returns {Direction} */
export function directionOfSentence(script, words, since, view) {
  const spelled = words.en.match(/[A-Za-z][\w-]*/g) ?? [];
  const pointers = pointersIn(script);
  const {point = [], topics = []} = pointers.length ? (stepOf(script, words) ?? {}) : guessedPointers(spelled, view);
  const spoken = spelled.filter(word => Object.hasOwn(view.nodes, word));
  /** @type {Objects} */ const objects = [...new Set([...spoken, ...point])].map(name => [kindOf(name, view), [name]]);
  return {
    focus: objects.filter(([kind, [name]]) => kind === 'measure' || (kind === 'client' && point.includes(name))),
    named: objects.filter(([kind]) => kind !== 'measure'),
    namesTimers: point.includes('timers'),
    tagged: {column: point.map(columnOf).find(Boolean)},
    pointers,
    topics,
    since,
  };
}
