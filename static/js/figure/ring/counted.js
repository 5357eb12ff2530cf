/** Works out which servers a story's sentences have counted for a quorum, and of which of them that is still true. */

import {serversOf} from '../../core/leaders.js';
import {Scene as Cluster} from '../../lenses/shared/scene.js';

/** @import {Band, Narration} from '../story/types.js' */
/** @import {Scene} from './shot.js' */
/** The servers that have been counted for a quorum so far. `need` is the size of that quorum.
 * @typedef {Band & {need: number}} Count */

/** Matches the labels of majorities that decide something. A transaction needs every vote, so its count is not among them. */
const DECIDING = /\.(votes|promises|acceptances|copies|synced)$/;
/** The one label that speaks of the present, as in “5 of 5 follow n3”. */
const FOLLOWING = 'beat.slots.synced';

/** Returns the counts of a sentence, with the servers that have answered by `time`.
 * @param {Narration} narration @param {number} time @returns {Count[]} */
export function countsOf({band, slots}, time) {
  const counts = band ? [{...band, need: band.members.length}] : [];
  if (!slots) return counts;
  const {names, ...quorum} = slots;
  return [...counts, {...quorum, members: names.flatMap(([name, at]) => (at <= time ? [name] : []))}];
}

/** Returns the story's deciding counts so far, oldest first. A claim has several episodes, so only its present sentence
 * counts. @param {Scene} scene */
function countsSoFar({position: {told}, time}) {
  const isClaim = told.at(-1)?.narration.event;
  const counts = told.slice(isClaim ? -1 : 0).flatMap(({narration}) => countsOf(narration, time));
  return counts.filter(({label}) => DECIDING.test(label));
}

/** Returns the servers of a count for which its fact holds now. @param {Scene} scene @param {Band} count */
function supportersOf({lens, view}, count) {
  if (!view.nodes[count.node]) return [];
  const own = lens.supporters?.(new Cluster(view, lens), count);
  return own ?? (view.nodes[count.node].status === 'crashed' ? [] : count.members);
}

/** Returns the latest majority that the story has counted. Returns null once its fact has ended, or the story has begun to
 * count the same thing again. An earlier majority never comes back in its place. @param {Scene} scene @returns {Band|null} */
export function standingBand(scene) {
  const counts = countsSoFar(scene);
  const latest = counts.findLast(({members, need}) => need > 1 && members.length >= need);
  if (!latest || latest !== counts.findLast(({label}) => label === latest.label)) return null;
  if (supportersOf(scene, latest).length < latest.members.length) return null;
  return latest.label === FOLLOWING ? withLatecomers(scene, latest) : latest;
}

/** Returns a band of followers with the voters that have joined it since it was counted. @param {Scene} scene @param {Band} band */
function withLatecomers(scene, band) {
  const {lens, view} = scene;
  const others = serversOf(view, lens).filter(id => !band.members.includes(id) && !lens.isObserver?.(id));
  return {...band, members: [...band.members, ...supportersOf(scene, {...band, members: others})]};
}

/** Returns the number to draw on a running server's rim. It is the size of that server's band, so that the two agree. Without a
 * band it is the server's own count, or for the leader of a log, the story's latest count.
 * @param {Scene} scene @param {string} id @param {number} [own] the count on its shelf */
export function rimOf(scene, id, own) {
  const {lens, view} = scene;
  const isFollower = lens.standing(view.nodes[id].services[lens.service]?.state ?? {}) === 'follows';
  if (!own && (isFollower || !lens.hasLogShelves)) return undefined;
  const [band, latest] = [standingBand(scene), countsSoFar(scene).at(-1)];
  if (band?.node === id) return band.members.length;
  return own || (latest?.node === id && supportersOf(scene, latest).length) || undefined;
}
