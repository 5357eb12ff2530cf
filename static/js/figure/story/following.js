/** What a room's player does with a story that is not its own. */

import {session} from '../../core/page.js';
import {endOf, msUntil} from './motion.js';
import {replay} from './replay.js';
import {fromWire} from './reporter.js';

/** @import {RoomPlayer} from './room-player.js' */

/** A follower plays up to this far behind the driver, which absorbs the network's jitter. */
const MAX_LAG_MS = 700;

/** Shows the room's story, whoever leads it. This page's own beats stay when it has ended, so that Back can lead again.
 * @param {RoomPlayer} player */
export function showRoomsStory(player) {
  const {transport, room, you, now, head} = player.ctx.store;
  const {story = null} = transport;
  const before = player.mirrored;
  if (story === before && (story || !player.plan)) return;
  if (!story?.holds) session('driver-id', room.id, '');
  if (!story?.steps.length) return player.unload();
  const beats = story.steps.map(fromWire);
  const index = story.position ?? beats.length - 1;
  const isEarly = Math.min(story.until ?? 0, beats[index].start) > now || (story.origin?.after ?? 0) > head;
  if (isEarly) return; // its events are on their way
  const isOwn = story.teller === you.id && !story.holds;
  Object.assign(player, {mirrored: story, plan: isOwn ? player.plan : null, hasGoneBack: false});
  if (player.plan) return;
  const isSameBeat = before?.holds && index === player.index && beats[index].start === player.beat?.start;
  const time = Math.max(Math.min(story.until ?? 0, now), isSameBeat && !transport.arrangement ? player.time : 0);
  player.send({type: 'load', beats, index, elapsedMs: msUntil(beats[index], time)});
  if (!story.holds) player.send({type: 'end'});
}

/** A follower that was hidden or away jumps to the driver's position, which is the time of a held room. It waits until that
 * time has advanced since the beat was announced.
 * @param {RoomPlayer} player */
export function catchUp(player) {
  const {ledTo, transport} = player.ctx.store;
  const {beats, index, elapsedMs: shownMs} = player.state;
  if (!player.mirrored?.holds || player.mirrored !== transport.story) return;
  const announcedAt = (player.mirrored.behind ? player.mirrored.until : undefined) ?? transport.now;
  if (ledTo <= announcedAt) return;
  const elapsedMs = msUntil(beats[index], ledTo);
  if (elapsedMs - shownMs > MAX_LAG_MS) player.send({type: 'load', beats, index, elapsedMs});
}

/** Only the beats whose events have all come are replayed. A later command can have the time of the last one.
 * @param {RoomPlayer} player */
export function goBackAlone(player) {
  const {ledTo, head} = player.ctx.store;
  const known = player.state.beats.filter(beat => endOf(beat) <= ledTo);
  const beats = known.map(beat => ({...beat, waits: false, lastSeq: head}));
  const index = Math.max(0, Math.min(beats.length, player.index) - 1);
  if (beats.length) replay(player.ctx, beats, {index, isBack: true, origin: player.origin});
}
