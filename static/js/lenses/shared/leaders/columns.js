/** Finds the log positions that a story needs, from its outline, and those that one frame of it shows. */

import {Moment} from '../boards/moment.js';
import {Holdings} from './holdings.js';
import {linedPositions, nearNewest, shelfPositions, storyPositions} from './positions.js';

/** @import {Outline} from '../shelf-types.js' */
/** @import {LogShelves} from './shelves.js' */
/** What one moment needs to show: the `newest` position of any log, the end of the log that `leads`, the position of the entry
 * at `stake` or 0, and those that sentences have `pointed` at.
 * @typedef {{newest: number, leads: number, stake: number, pointed: number[]}} Needs */

/** By the rests of outlines, in the positions of their own views. @type {WeakMap<Outline['rests'][0], Needs>} */
const knownNeeds = new WeakMap();

/** @param {Holdings} logs @param {number} [stake] @param {number[][]} [pointed] by sentence @returns {Needs} */
function needsOf(logs, stake = 0, pointed = []) {
  const {scene, kind, alive} = logs;
  const eraOf = (/** @type {string} */ id) => scene.lens.era(scene.state(id));
  const [leader] = alive.filter(id => kind.reign(scene.state(id))).sort((a, b) => eraOf(b) - eraOf(a));
  return {
    newest: Math.max(0, ...scene.members.map(logs.last)),
    leads: leader ? logs.last(leader) : logs.highest,
    stake,
    pointed: pointed.flatMap(nearNewest),
  };
}

/** @param {Outline['rests'][0]} rest @param {Holdings} logs those of the rest @param {Holdings} first @param {Moment} present */
function needsAtRest(rest, logs, first, {lens, i18n, trace}) {
  const {view, named, pointed} = rest;
  if (!knownNeeds.has(rest)) {
    const opening = first.scene.view;
    const moment = new Moment(view, lens, view.time, i18n, trace);
    const write = lens.stake?.(moment, {named, opening, earlier: [opening]})?.entry;
    const positions = [logs, first].flatMap(it =>
      write ? it.copiesOf(write).map(([, at]) => at && at + logs.shiftFrom(it)) : [],
    );
    knownNeeds.set(rest, needsOf(logs, positions.find(Boolean), pointed));
  }
  return /** @type {Needs} */ (knownNeeds.get(rest));
}

/** @param {Needs} needs @param {number} shift @returns {Needs} */
const shifted = ({newest, leads, stake, pointed}, shift) => ({
  newest: newest + shift,
  leads: leads + shift,
  stake: stake && stake + shift,
  pointed: pointed.map(it => it + shift),
});

/** Returns the positions on the shelves, and those of the lined-up logs. @param {LogShelves} story @param {Outline} outline */
export function columnsOf({moment, kind, now, past, stake, pointed}, {opening, rests, spare, isAuthored}) {
  const first = opening ? Holdings.of(opening, moment.lens, kind) : now;
  const start = shifted(needsOf(first), now.shiftFrom(first));
  const present = needsOf(now, stake?.position, [pointed.map(([, key]) => Number(key))]);
  const all = rests.map(rest => {
    const logs = Holdings.of(rest.view, moment.lens, kind);
    return shifted(needsAtRest(rest, logs, first, moment), now.shiftFrom(logs));
  });
  if (!rests.some(({view}) => view.seq >= moment.view.seq)) all.push(present);
  all.reverse();
  const highest = Math.max(start.newest, present.newest, ...all.map(it => it.newest));
  const chosen = storyPositions(
    [highest, all[0].leads, ...all.map(it => it.stake), ...all.flatMap(it => it.pointed), start.newest, start.leads],
    start.leads + spare,
  );
  const earlier = past.map(({logs, shift}) => needsOf(logs).newest + shift);
  const reached = Math.max(start.newest, present.newest, ...earlier);
  // Until a step's own write is in a log, the present stake is still that of the step before.
  const followed = all.some(it => it.stake === present.stake) ? present.stake : 0;
  const named = isAuthored ? present.pointed : [];
  const shelf = shelfPositions(chosen, reached, [present.newest, ...named, followed, present.leads]);
  return {shelf, lined: linedPositions(shelf, Math.max(highest, chosen[2]))};
}
