/** What a scenario's sentences point at (`point` in docs/scenarios.md). They direct the stage as a lesson's words do. */

/** @import {ScriptStep} from '../core/wire.js' */
/** @import {View} from '../types.js' */
/** @import {Direction, Objects} from './stage/direction.js' */

const MEASURES = ['times', 'delays', 'votes', 'losses', 'connections', 'timers'];

/** What a recording needs of a script. @param {ScriptStep[]} script @returns {ScriptStep[]} */
export const sentencesOf = script => script.flatMap(({say, point, topics}) => (say ? {say, point, topics} : []));

/** As `kind_of` in app/sim/references.py, which has checked the name. @param {string} name @param {View} view */
function kindOf(name, {nodes}) {
  if (Object.hasOwn(nodes, name)) return nodes[name].client ? 'client' : 'node';
  if (/^k\d+$/.test(name)) return 'client';
  if (MEASURES.includes(name)) return 'measure';
  if (name.includes('->')) return 'link';
  if (/^era \d+$/.test(name)) return 'era';
  return name === 'remark' || name.includes(' ') ? 'board' : 'message';
}

/** The servers and clients that a sentence names are pointed at without being listed.
 * @param {ScriptStep[]} script @param {Record<string, string>} words of a `say` event
 * @param {number} since the event at which the sentence's stretch of the run begins @param {View} view @returns {Direction} */
export function directionOfSentence(script, words, since, view) {
  const {point = [], topics = []} = script.find(({say}) => say?.en === words.en) ?? {};
  const spoken = words.en.match(/[A-Za-z][\w-]*/g)?.filter(word => Object.hasOwn(view.nodes, word)) ?? [];
  /** @type {Objects} */ const objects = [...new Set([...spoken, ...point])].map(name => [kindOf(name, view), [name]]);
  return {
    focus: objects.filter(([kind]) => kind === 'measure'),
    named: objects.filter(([kind]) => kind !== 'measure'),
    namesTimers: point.includes('timers'),
    topics,
    since,
  };
}
