/** What the one forward button offers, as a pure function. A room's row, the trail under a caption and a class's desk share it. */

import {NEXT_TURN} from '../../core/double-tap.js';

/** A button's label is `words`, or else the translation of `key`. A press opens `href`, or else runs `action`. Two offers with
 * the same `turn` mean the same to somebody who presses twice. By default, it is the action.
 * @typedef {{action: string, key?: string, params?: Record<string, any>, words?: string, href?: string, turn?: string}} Offer */

/**
 * @typedef {object} Facts
 * @property {'none'|'open'|'over'} story `over` once its last sentence is on screen, and *Next* leads nowhere from there
 * @property {Offer} [question] a class's question, which covers the story and does not wait for the room
 * @property {Offer} [prediction] asks a class how the story ends, or shows what it has voted on
 * @property {string} [resume] the action that lets time go on, if somebody has stopped it
 * @property {{key: string, params?: Record<string, any>}} [otherEnding] while the picture rests on an experiment's answer
 * @property {{next?: {title: string, href: string}, live: {href: string}}} [claim] the ways on from the claim on stage
 * @property {Offer} [next] *Next* in other words
 * @property {Offer} [atRest] where there is no story
 * @property {Offer} [followUp] after a story
 */

/** @type {Offer} */
export const NEXT = {action: 'story.go', key: 'story.next', turn: NEXT_TURN};

/** @param {import('../../core/activity.js').Activity['name']} state @param {Facts} facts @returns {Offer & {turn: string}} */
export function offerOf(state, facts) {
  const offer = choose(state, facts);
  return {turn: offer.action, ...offer};
}

/** @param {string} state @param {Facts} facts @returns {Offer} */
function choose(state, {story, question, prediction, resume, otherEnding, claim, next, atRest, followUp}) {
  if (question) return question;
  if (state === 'waiting') return NEXT;
  if (prediction) return prediction;
  if (resume) return {action: resume, key: 'time.go', turn: NEXT_TURN};
  if (otherEnding) return {action: 'hands.other-ending', key: otherEnding.key, params: otherEnding.params};
  if (story === 'open') return next ?? NEXT;
  if (!claim) return (story === 'over' ? followUp : atRest) ?? NEXT;
  if (story === 'none' && state !== 'resting') return NEXT; // the claim has yet to begin
  if (!claim.next) return {action: 'claim.live', key: 'invitation.row.show.live', href: claim.live.href};
  return {action: 'claim.next', key: 'story.next.claim', params: {title: claim.next.title}, href: claim.next.href};
}
