/** Chooses the clients of a story, and their places. The cluster's order gives the places, so they are the same in every story
 * and step, and on a page that has the run only up to the present. */

import {MOST_CLIENTS} from '../choice.js';

/** @import {Ctx, Lens, View} from '../../types.js' */
/** @import {Scene} from './shot.js' */

/** Returns the clients of a lens's service. @param {View} view @param {Lens} lens */
export const clientsOn = ({nodes}, lens) =>
  Object.keys(nodes).filter(id => nodes[id].client && lens.client in nodes[id].services);

/** Whether a client has come with the cluster or with a button, unlike a real client or a guest of the background work.
 * @param {View} view @param {string} id */
const isRegular = (view, id) => !view.nodes[id].joined || /^c\d+$/.test(id);

/** Returns the clients that the story's sentences are about, or between stories those that have a request.
 * @param {Ctx} ctx @param {Omit<Scene, 'cast'>} scene */
function involvedIn({playhead, lens, beat}, {position: {told}, requests}) {
  if (beat || !told.length) return Object.keys(requests).filter(id => beat || requests[id]);
  const planned = (playhead.player?.state?.beats ?? []).flatMap(({narrations}) => narrations?.[lens.service] ?? []);
  return [...planned, ...told.map(it => it.narration)].flatMap(({client = [], subject}) => [client, subject].flat());
}

/** Returns as many clients as have a place. An involved one without a place takes that of the last who is not involved.
 * @param {string[]} wanted @param {string[]} involved */
function fitting(wanted, involved) {
  const placed = wanted.slice(0, MOST_CLIENTS);
  for (const id of wanted.slice(MOST_CLIENTS).filter(it => involved.includes(it))) {
    const place = placed.findLastIndex(it => !involved.includes(it));
    if (place >= 0) placed[place] = id;
  }
  return placed;
}

/** Returns the regular clients, and then any other that is involved. One that joins or leaves during the story has its place
 * throughout.
 * @param {Ctx} ctx @param {Omit<Scene, 'cast'>} scene @returns {string[]} */
export function clientsInCast(ctx, scene) {
  const {lens, view, position} = scene;
  const views = [position.told[0]?.before, view, position.ending].flatMap(it => it ?? []);
  const all = views.flatMap(it => clientsOn(it, lens));
  const regular = views.flatMap(it => clientsOn(it, lens).filter(id => isRegular(it, id)));
  const involved = involvedIn(ctx, scene);
  return fitting([...new Set([...regular, ...all.filter(id => involved.includes(id))])], involved);
}
