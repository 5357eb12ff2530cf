/** Shortens a story about whether a write survives. The story keeps the election, its effect on the write, and the final
 * answer. */

import {isSameRequest} from '../../lenses/stories/cues.js';

/** @import {Lens} from '../../types.js' */
/** @import {WholeStory} from './director.js' */
/** @import {Experiment} from './experiment.js' */
/** @import {Stretch} from './run.js' */
/** @import {Cue, Narration} from './types.js' */

/** The phases that an answer makes needless: how requests travel, and how the logs are repaired and committed. */
const IMPLIED = ['request', 'repair', 'commit'].map(name => `beat.phase.${name}`);

/** Matches the steps that are kept although their phase is in `IMPLIED`, because they show how the outcome comes about: a new
 * leader commits an entry of an earlier term, or an entry is removed. */
const DECISIVE = /\.(inherits|truncates|replaced)$/;

/** How a new leader finishes its recovery. A large button's story has no room for that: it also tells the step before its fault. */
const END_OF_RECOVERY = ['beat.raft.inherits', 'beat.zab.syncs', 'conclusion.elected.zab'];

/** Without a look-ahead a story may end before the write's fate, and with a seeded bug the steps are its point.
 * @param {Stretch} stretch of an action @param {Lens} lens @returns {Stretch} */
export const allowingBrevity = (stretch, {described, hidesLaws}) => ({
  ...stretch,
  mayBeBrief: Boolean(stretch.settled) && !described.mutant && !hidesLaws,
});

/** Where an action has touched a sender's last messages, its opening says which of them arrive.
 * @param {Cue[]} cues @param {Experiment} [action] */
export function withoutHousekeeping(cues, action) {
  const senders = action?.mishaps.map(({message}) => message.src) ?? [];
  const isInOpening = (/** @type {Cue} */ {params}) => params.cause && senders.includes(params.src[0]);
  return cues.filter(cue => !cue.isMinor && !cue.isDetail && !cue.isRoutine && !isInOpening(cue));
}

/** What is worth telling after a story's result. @param {Cue[]} cues @param {import('./director.js').Story} story */
export function inSequel(cues, {isBrief, conclusion}) {
  if (isBrief || cues.some(cue => cue.isBrief)) return withoutHousekeeping(cues);
  return conclusion.some(({isElection}) => isElection) ? cues.filter(({isRoutine}) => !isRoutine) : cues;
}

/** Whether a sentence says what a client of Paxos gets for its proposal. @param {Narration['params']} params */
const isToldToProposer = ({client, wanted}) => Boolean(client && wanted);

/** Whether a beat says that the request of the story has succeeded, while its answer is about another write.
 * @param {Narration} beat @param {Narration} answer @param {WholeStory} story */
const isOtherSuccess = ({key, params}, answer, {conclusion}) =>
  Boolean(params.client) &&
  conclusion.some(it => it.key === key && it.outcome === 'majority') &&
  !isSameRequest(params.op, answer.params.op);

/** Whether a story's step only repeats that a server leads, after an earlier step has described its election. The reply to the
 * write shows that anyway. @param {Narration} beat @param {Narration[]} beats */
const isConfirmedLeader = (beat, beats) =>
  beat.phase === 'beat.phase.leader' &&
  beats.slice(0, beats.indexOf(beat)).some(it => it.phase === beat.phase && it.params.leader === beat.params.leader);

/** Only a large button loses a message in the very moment in which it is sent. @param {Experiment} [action] */
const isOfButton = action => Boolean(action?.mishaps.some(({message}) => message.sent === action.began));

/** Leaves out what a story's answer says better. The stage shows that a client has no reply, and the board a rival's write.
 * @param {WholeStory} story @returns {WholeStory} */
export function straightToAnswer(story) {
  const answer = story.beats.at(-1);
  if (!story.isBrief || !answer?.params.ending) return story;
  const isRemark = (/** @type {Narration} */ {phase, params, from}) =>
    phase === answer.phase && from >= story.end && !params.place && !isToldToProposer(params);
  const isReply = (/** @type {Narration} */ {phase, params}) =>
    phase === 'beat.phase.commit' && params.client && isSameRequest(params.op, answer.params.op);
  const isDecisive = (/** @type {Narration} */ {key, params}) => DECISIVE.test(key) && `${params.lost}` !== 'no-op';
  const isNeedless = (/** @type {Narration} */ beat) =>
    (IMPLIED.includes(beat.phase) && !isReply(beat) && !isDecisive(beat)) ||
    (isOfButton(story.action) && END_OF_RECOVERY.includes(beat.key)) ||
    (isRemark(beat) && !isOtherSuccess(beat, answer, story));
  const needed = story.beats.filter((beat, i) => !i || beat === answer || !isNeedless(beat));
  const beats = needed.filter((beat, i) => !(isConfirmedLeader(beat, needed) && isReply(needed[i + 1])));
  return {...story, beats, result: beats.find(beat => beat === story.result) ?? answer};
}
