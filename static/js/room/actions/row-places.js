/** Chooses a tab's best experiment, for the forward button, and the three large buttons beside it in the row of controls. */

import {isRepair, kindOf} from './places.js';

/** @import {Invitation, Invitations} from '../../types.js' */

const IN_ROW = 3;

/** The tab's best experiment: the lens's “what if”, or else a fault that hits a request at a chosen moment, or a crash, or the
 * plain request.
 * @param {Invitation[]} usual those while all is well @param {Invitations} all @returns {Invitation|undefined} */
export function bestOf(usual, all) {
  const timed = usual.filter(one => one.after || one.then);
  const isOf = (/** @type {string} */ kind) => (/** @type {Invitation} */ one) => kindOf(one.name, all) === kind;
  const whatIf = usual.find(({name}) => name === all.whatIf?.name);
  return whatIf ?? timed.find(isOf('cut')) ?? timed[0] ?? usual.find(isOf('crash')) ?? usual[0];
}

/** The indices of the three buttons in the row. If there are more, the best experiment is left out first, and the request and the
 * cut last.
 * @param {Invitation[]} usual @param {Invitations} all @returns {number[]} */
export function usualThree(usual, all) {
  const best = bestOf(usual, all);
  const isBasic = (/** @type {Invitation} */ one) => one.name === all.ask.name || kindOf(one.name, all) === 'cut';
  const rank = (/** @type {number} */ place) => (usual[place] === best ? 0 : isBasic(usual[place]) ? 2 : 1);
  const places = [...usual.keys()].sort((a, b) => rank(a) - rank(b)).slice(-IN_ROW);
  while (places.length < IN_ROW) places.push(places.length);
  return places.sort((a, b) => a - b);
}

/** Whether a button must be visible when it is offered: a repair, a second try, a request to the old leader, or a challenge's own
 * button.
 * @param {string} name */
const isUrgent = name => isRepair(name) || /^(retry|task-|(read-)?old-leader)/.test(name);

/** The row's three buttons, with urgent ones put in. An urgent button replaces one that is disabled, or else the last.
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
