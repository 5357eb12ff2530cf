/** Whether a press had another effect than its picture promised, because the room was further on than that picture. */

import {isOf} from '../../core/steps.js';
import {Scene} from '../../lenses/shared/scene.js';
import {WORTH_TELLING, weightOf} from '../stage/weight.js';

/** @import {Ctx, Event as TraceEvent} from '../../types.js' */

const FAULTS_AND_REPAIRS = ['crash', 'restart', 'erase', 'network'];
const ELECTION_MARKS = ['candidate', 'election', 'leader'];

/** Says so if a viewer's commands have met another situation than the one that the viewer saw.
 * @param {Ctx} ctx @param {import('./sources.js').Commands} commands */
export function sayIfLate(ctx, {events: [first], branch, seen, hasWaited}) {
  if (!seen) return;
  const isEarlier = (ctx.store.event(first)?.time ?? Infinity) < seen.time; // another command has ended the story
  if (seen.branch !== branch || isEarlier || hasMovedOn(ctx, seen.seq, first))
    ctx.actions.notice(ctx.i18n.t(hasWaited ? 'beat.late.waited' : 'beat.late'));
}

/** Late replies and an idle program's pings change nothing for a press. Faults and elections do, and so does the progress of
 * a request that the picture shows as open.
 * @param {Ctx} ctx @param {number} seen the event on screen @param {number} command the press's first event */
function hasMovedOn(ctx, seen, command) {
  const {store, playhead, lenses, showing} = ctx;
  const unseen = store.range(seen + 1, command - 1).filter(event => isOf(event, playhead.services));
  if (unseen.some(event => changesServers(ctx, event))) return true;
  const view = store.viewAt(seen);
  const hasOpenRequest = view && showing.names.some(name => new Scene(view, lenses.of(name)).waiting.length);
  return Boolean(hasOpenRequest) && unseen.some(event => weightOf(event, lenses) >= WORTH_TELLING);
}

/** Whether an event changes who is up, who reaches whom, or who leads. @param {Ctx} ctx @param {TraceEvent} event */
function changesServers({store}, {kind, service, why, patch}) {
  const landmarks = store.services[service]?.landmarks ?? {};
  return (
    FAULTS_AND_REPAIRS.includes(kind) ||
    patch.some(([field]) => field === 'role') ||
    why.some(([rule]) => ELECTION_MARKS.includes(landmarks[rule]))
  );
}
