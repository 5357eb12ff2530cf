/** An experiment of a plan. The server stands the room at its pose, with its marks. From there it is a detour like any other. */

import {html, nothing} from '../../../vendor/lit-html/lit-html.js';
import {bodyOf} from '../../core/events.js';
import {reworded} from '../../figure/story/rewording.js';
import {silencedBy} from '../../lenses/shared/unheard.js';
import {titleOf} from './experiment-title.js';

/** @import {Desk} from './desk.js' */

/** What was done for a story, in an order that does not depend on the touches.
 * @param {import('../../types.js').Ctx['store']} store @param {import('../../figure/story/types.js').Origin} origin */
export function commandsOf(store, {actions: [action]}) {
  const events = action ? store.range(...action).filter(({kind}) => kind === 'command') : [];
  return events.map(event => bodyOf.command(event).text).sort();
}

/** @param {string[]} commands */
export const silencesAnybody = commands => commands.some(text => silencedBy(text));

/** @param {import('./wire.js').Experiment} experiment @param {number} seq @param {string[]} commands sorted */
const isPose = (experiment, seq, commands) =>
  seq === experiment.seq && String(commands) === String(experiment.commands.toSorted());

/** The teacher's words go into the story of the plan's experiment, but not into one with other marks. @param {Desk} desk */
export function useOwnSentences({ctx: {store, story}, model}) {
  if (!story) return;
  story.reword = (beats, origin) => {
    const {experiment} = model.screen;
    const isPlanned = experiment && isPose(experiment, origin.since, commandsOf(store, origin));
    return isPlanned ? reworded(beats, experiment.service, model.lead.lecture?.sentences) : beats;
  };
}

/** Whether the stage shows the plan's experiment, and the teacher has chosen to run it without a vote. @param {Desk} desk */
export const runsWithoutVote = desk => desk.model.lead.lecture?.predicts === false && isAsPlanned(desk);

/** Whether the stage shows the plan's experiment, and not one that the teacher has made of it. @param {Desk} desk */
export function isAsPlanned({ctx: {playhead, store}, model: {everybody, screen}}) {
  const {experiment} = screen;
  if (!experiment) return false;
  if (screen.kind === 'lead-up') return !everybody.detour;
  const {arrangement, roomPlayer} = playhead;
  const origin = roomPlayer?.origin;
  if (arrangement?.length) return isPose(experiment, store.head, arrangement.flatMap(mark => mark.commands).sort());
  return Boolean(origin && isPose(experiment, origin.since, commandsOf(store, origin)));
}

/** The class and the room have a socket each, so the pose's screen can come before its marks. @param {Desk} desk */
export function awaitsMarks({ctx: {playhead, store}, model: {everybody, screen}}) {
  const isAtPose = screen.kind === 'experiment' && !everybody.detour && !everybody.ended;
  return isAtPose && !playhead.arrangement && store.head <= (screen.experiment?.seq ?? 0);
}

/** Marks are given at the moment on screen, and one for a message that is not there yet is left out. So a quick press first takes the
 * picture to the pose, from the lead-up or the previous ending. @param {Desk} desk */
export function showPose(desk) {
  const {playhead} = desk.ctx;
  if (!isAsPlanned(desk) || !playhead.following) return;
  playhead.follow();
  playhead.present(playhead.wall());
}

/** The experiment's title, or that of its other ending, until a question takes its place. @param {Desk} desk */
export function experimentTitle(desk) {
  const {ctx, model} = desk;
  const {experiment} = model.screen;
  if (!experiment || model.everybody.ended || model.question || desk.showsOwnCluster) return nothing;
  const origin = ctx.playhead.roomPlayer?.origin;
  const isPlanned = isAsPlanned(desk);
  if (!isPlanned && !(origin?.since === experiment.seq && silencesAnybody(commandsOf(ctx.store, origin))))
    return nothing;
  const {t} = ctx.i18n;
  return html`<section class="card k-card k-experiment"><p class="k-eyebrow">${t('class.experiment')}</p>
    <h2 class="k-question">${experiment.isOther || !isPlanned ? t('class.experiment.is-other') : titleOf(desk, experiment)}</h2></section>`;
}

/** After an experiment's run, the desk offers its marks again, for an ending of the teacher's choice. @param {import('./lead.js').LeadView} view */
export function otherEnding(view) {
  const {ctx, model} = view.desk;
  const isOver =
    ['class.plan.next', 'hands.other-ending', ''].includes(view.nextLabel) &&
    ctx.actions.enabled('hands.undo') === true;
  if (model.screen.kind !== 'experiment' || !model.everybody.detour || !isOver) return nothing;
  return html`<p class="k-row">${view.button('class.experiment.again', () => ctx.actions.run('hands.undo'))}</p>`;
}
