/**
 * The shot of *Details* says what a frame shows, lights and words. It is computed here from a lesson's direction or from the
 * beat that is being told. Whatever draws the stage or describes it reads only the shot.
 */

import {wantsDetails} from '../choice.js';
import {clientsIn, litBy, namesOf, presentIn} from './direction.js';

/** @import {Ctx, Shown} from '../../types.js' */
/** @import {Cells, Narration} from '../story/types.js' */
/** @import {Objects} from './direction.js' */
/**
 * Which messages the picture rests on (relevant.js), and which of them have words:
 *
 * | traffic | rests on | with words |
 * |---|---|---|
 * | all | every message, because the switch *Details* is on | all, with their types |
 * | news | all but routine, because the sentence may be about any | all |
 * | wave | the wave of a story's message | that message |
 * | step | those that a lesson's step is about | one of each wave |
 * | question | all that the answer to a lesson's open question may depend on | one of each wave |
 *
 * @typedef {'all'|'news'|'wave'|'step'|'question'} Traffic
 */
/**
 * @typedef {object} Shot
 * @property {Objects} focus of a lesson
 * @property {Objects} named by a lesson's words
 * @property {string[]} hidden the parts that a lesson withholds, from the text forms too. Its terminals take the clients' `output`
 * @property {string[]|null} present the nodes and clients on the stage; null for all
 * @property {string[]|null} lit those that the sentence or its step is about; null if it singles nobody out
 * @property {string[]} seated the clients that get a seat first, where not all have one
 * @property {string[]} outlined parts of the board
 * @property {Cells} [cells] of the board, which the beat is about
 * @property {number} [since] the event at which a lesson's step began
 * @property {string[][][]} [partitions] those that a prepared run is known to make; absent where anything may come
 * @property {boolean} hasPanel whether a lesson's panel takes the place of the hidden board
 * @property {string} client whose request the board follows, or ''
 * @property {string} txn the transaction that the board follows, or ''
 * @property {Traffic} traffic
 * @property {number} message the id of the message that has words in any case, or 0
 * @property {number} [restsAt] the time at which the picture will rest on its sentence's messages. Without it, all are shown
 * @property {number[]} [lost] the messages whose loss the sentence tells
 * @property {boolean} isArranging whether time stands, so that every message that matters can be touched
 * @property {string[]} timingOut the servers that, as the sentence tells, will time out first
 * @property {boolean} stressesTimers whether the sentence is about the timers
 */

/** @param {Ctx} ctx of one stage @param {Partial<Shown>} [shown] @returns {Shot} */
export function shotOf(ctx, shown = {}) {
  const {direction, pointed} = ctx;
  const {focus = ctx.showing?.lessonFocus ?? [], named = [], hide = [], since, hasPanel = false} = direction ?? {};
  const beat = ctx.narrator?.narrationOf(ctx.lens.service);
  const subject = beat?.subject ?? [];
  const isArranging = Boolean(ctx.playhead?.arrangement || ctx.hands?.mode === 'arranging');
  const lit = litBy(pointed ? {focus: pointed} : {focus, named}, shown.view ?? null);
  const traffic = trafficOf(ctx, shown, beat);
  return {
    focus,
    named,
    hidden: direction?.hasShell && !direction.asks ? [...hide, 'output'] : hide,
    present: presentIn({focus, named, hide}),
    lit: isArranging ? null : (lit ?? (subject.length ? subject : null)),
    seated: [...clientsIn({focus, named}), ...subject.filter(id => shown.view?.nodes[id]?.client)],
    outlined: namesOf(pointed ?? [...focus, ...named], 'board'),
    cells: beat?.cells,
    since,
    partitions: isPrepared(ctx) ? (direction?.partitions ?? []) : undefined,
    hasPanel,
    client: beat?.client ?? '',
    txn: beat?.txn ?? '',
    traffic,
    message: beat?.message ?? 0,
    restsAt: traffic === 'all' ? undefined : restingTime(ctx, shown, beat),
    lost: lostIn(ctx, beat),
    isArranging,
    timingOut: beat?.params?.earlyIds ?? [],
    stressesTimers: Boolean(direction ? direction.namesTimers : beat?.timers),
  };
}

/** @param {Ctx} ctx @param {Partial<Shown>} shown @param {Narration} [beat] @returns {Traffic} */
function trafficOf(ctx, {view}, beat) {
  const {direction, lens} = ctx;
  if (wantsDetails(ctx)) return 'all';
  if (direction) return direction.isAsked ? 'question' : 'step';
  if (!beat || view?.network.manual) return 'news';
  const isPredicted = lens.isUnconcluded || lens.hidesCounts;
  return !beat.message && (beat.event || beat.about || isPredicted) ? 'news' : 'wave';
}

/** Returns the virtual time at which the animation will pause. Returns undefined if that is not known, or if the user may want
 * to pick any message: when messages are delivered by hand, or in a room that is paused between stories.
 * @param {Ctx} ctx @param {Partial<Shown>} shown @param {Narration} [beat] */
function restingTime({direction, playhead, story}, {view, time = 0, playing}, beat) {
  const played = playhead?.directed ? playhead.player?.beat : undefined;
  const end = played && (played.segments.at(-1)?.[0] ?? played.start);
  if (direction?.since !== undefined) return playing ? end : time;
  if (direction || view?.network.manual) return undefined;
  const standsStill = !playing && (story?.hasMoves || (beat && !playhead?.player));
  return end ?? (standsStill ? time : undefined);
}

/** Returns the ids of the messages whose loss a sentence describes. Returns undefined once the story's next step has begun to
 * play: the sentence is then still on screen, but the picture is no longer about those messages.
 * @param {Ctx} ctx @param {Narration} [narration] @returns {number[]|undefined} */
function lostIn({playhead, lens}, narration) {
  const coming = playhead?.directed && playhead.player?.beat?.narrations?.[lens.service];
  return coming && coming.from > playhead.time ? undefined : narration?.params?.lostIds;
}

/** Whether the run is known beforehand: a lesson, a recording, or a class that follows a lesson or a scenario. @param {Ctx} ctx */
const isPrepared = ({direction, store, narrator}) =>
  direction?.since !== undefined || Boolean(store?.isRecording || narrator?.script || direction?.isLecture);

/** Whether the frame belongs to a hand-written lesson step or question, and not to a generated story. @param {Shot} [shot] */
export const isDirected = shot => shot?.traffic === 'step' || shot?.traffic === 'question';
