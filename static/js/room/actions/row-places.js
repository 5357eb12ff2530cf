/** Chooses which actions the row of controls shows: the protocol's best experiment on the main (forward) button, and
 * three others on the large buttons beside it. */

import {isRepair, kindOf} from './places.js';

/** @import {Invitation, Invitations} from '../../types.js' */

const IN_ROW = 3;

/** Returns the experiment to offer on the main button. In order of preference, that is the protocol's “what if”, a
 * fault timed to hit a request, a crash, or the first action.
 * @param {Invitation[]} usual the actions on offer while nothing is broken
 * @param {Invitations} all @returns {Invitation|undefined} */
export function bestOf(usual, all) {
  const timed = usual.filter(one => one.after);
  const isOf = (/** @type {string} */ kind) => (/** @type {Invitation} */ one) => kindOf(one.name, all) === kind;
  const whatIf = usual.find(({name}) => name === all.whatIf?.name);
  return whatIf ?? timed.find(isOf('cut')) ?? timed[0] ?? usual.find(isOf('crash')) ?? usual[0];
}

/** Returns the indices in `usual` of the three actions that get a button in the row. If there are more than three, the
 * best experiment is dropped first, because the main button offers it. The plain request and the partition go last.
 * @param {Invitation[]} usual @param {Invitations} all @returns {number[]} */
export function usualThree(usual, all) {
  const best = bestOf(usual, all);
  const isBasic = (/** @type {Invitation} */ one) => one.name === all.ask.name || kindOf(one.name, all) === 'cut';
  const rank = (/** @type {number} */ place) => (usual[place] === best ? 0 : isBasic(usual[place]) ? 2 : 1);
  const places = [...usual.keys()].sort((a, b) => rank(a) - rank(b)).slice(-IN_ROW);
  while (places.length < IN_ROW) places.push(places.length);
  return places.sort((a, b) => a - b);
}

/** Whether a button must be visible whenever it is offered. That holds for a repair, a retry, a request to the old
 * leader, and a challenge's own button.
 * @param {string} name */
const isUrgent = name => isRepair(name) || /^(retry|task-|(read-)?old-leader)/.test(name);

/** Returns the indices of the row's three buttons, after swapping in those that must be visible (see `isUrgent`). Each
 * of those replaces a disabled button, or else the last one that may give way.
 * @param {number[]} three @param {{name: string, isPossible: boolean, isAimed: boolean}[]} buttons by their places */
export function withUrgent(three, buttons) {
  const places = [...three];
  const givesWay = (/** @type {number} */ place) => !buttons[place]?.isAimed && !isUrgent(buttons[place]?.name ?? '');
  for (const [place, {name, isAimed}] of buttons.entries()) {
    if (places.includes(place) || !(isUrgent(name) || isAimed)) continue;
    const idle = places.findLastIndex(other => givesWay(other) && !buttons[other]?.isPossible);
    const slot = idle > 0 ? idle : places.findLastIndex(givesWay);
    if (slot >= 0) places[slot] = place;
  }
  return places;
}
