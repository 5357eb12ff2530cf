/** Side by side, a phone has room for one stage. The story of an action then has the beats of one protocol, those of the other for
 * the same stretch of time, and the comparison. The screen shows the stage that the beat is about. */

import {leadIn, planOf} from './plan.js';

/** @import {Ctx} from '../../types.js' */
/** @import {Future} from './future.js' */
/** @import {Plan} from './plan.js' */
/** @import {Beat, Origin} from './types.js' */

/** The room takes 24 beats (app/rooms/wire.py), and the first protocol's lead-in may need two of them. */
const MAX_BEATS = 22;

/** The services that a beat has a sentence about. @param {Beat} [beat] */
const sidesOf = beat => Object.keys(beat?.narrations ?? {});

/** Whether an action concerns both protocols: it sent requests to both, or to neither. A request made before the comparison
 * began went to only one, so the other has no story about it. @param {Ctx} ctx @param {Origin} origin */
function isOfBoth({store, showing, lenses}, {actions}) {
  const events = actions.flatMap(([first, last]) => store.range(first, last));
  const asked = new Set(events.flatMap(({kind, service}) => (kind === 'request' ? lenses.of(service).service : [])));
  return actions.length > 0 && (!asked.size || showing.names.every(name => asked.has(name)));
}

/** The context in which only one service's story is told. @param {Ctx} ctx @param {string} service @returns {Ctx} */
const telling = (ctx, service) =>
  Object.create(ctx, {showing: {value: Object.create(ctx.showing, {told: {value: [service]}})}});

/** Cuts a story as `planOf` does, but for both protocols where they take turns.
 * @param {Ctx} ctx @param {Origin} origin @param {Future} [future]
 * @param {Beat} [opening] the first beat, if the story has been cut before. Otherwise the protocol in focus begins @returns {Plan} */
export function planByTurns(ctx, origin, future, opening) {
  const {showing, lens} = ctx;
  if (!showing.isByTurns || !isOfBoth(ctx, origin)) return planOf(ctx, origin, future);
  const [name = lens.service] = sidesOf(opening);
  const ofSecond = telling(ctx, showing.names.find(other => other !== name) ?? name);
  const [first, second] = [planOf(telling(ctx, name), origin, future), planOf(ofSecond, origin, future, true)];
  const [, request] = origin.actions;
  const lead = request ? leadIn(ofSecond, origin, request, second.beats.length) : [];
  const beats = [...first.beats, ...lead, ...second.beats];
  if (beats.length > MAX_BEATS) return first;
  return {
    ...second,
    beats,
    stories: {...first.stories, ...second.stories},
    end: Math.max(first.end, second.end),
    isStuck: first.isStuck || second.isStuck,
    isOverdue: first.isOverdue || second.isOverdue,
  };
}

/** Turns to the stage that a player's beat is about. The room has run on during the first turn, so a command in the second one
 * starts a branch, as after Back. @param {import('./room-player.js').RoomPlayer} player */
export function turnToBeat(player) {
  const {ctx, beat, state, session} = player;
  const [side, beside] = sidesOf(beat);
  if (!ctx.showing.isByTurns || !side || beside) return;
  ctx.showing.focus(side);
  player.hasGoneBack ||= session.name === 'telling' && side !== sidesOf(state.beats[0])[0];
}
