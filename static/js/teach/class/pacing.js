/** The lead sets the pace of the class's cluster, whoever drives it. */

import {html, nothing} from '../../../vendor/lit-html/lit-html.js';

/** @import {Desk} from './desk.js' */

/** A driving student's page only begins a story. The desk takes it over, so that the clicker, the preview and predictions
 * work as for the lead's own action, and a phone that falls asleep holds nobody up.
 * @param {Desk} desk @param {import('../../figure/story/room-player.js').RoomPlayer} player of the desk's room */
export function adoptStudentsStories(desk, player) {
  const {store, playhead} = player.ctx;
  let adopted = '';
  const draw = () => {
    const {story} = store.transport;
    if (!story?.holds || !('byStudent' in story) || story !== player.mirrored) return;
    const name = `${store.you.id} ${store.branch} ${story.origin?.after}`;
    if (name === adopted) return;
    adopted = name;
    if (desk.model.question?.predicts) desk.say('dismiss'); // it was about the story before
    player.ask('resume');
  };
  playhead.addView({everyFrame: true, draw});
}

/** Starts the clock, if it is paused. @param {Desk} desk */
export function letRun(desk) {
  const {playhead, store} = desk.ctx;
  if (playhead.mayDrive) return playhead.playing || desk.reportErrors(playhead.play());
  return store.transport.playing || desk.reportErrors(playhead.transport('play'));
}

/** Says that the live cluster is paused, because the quiet desk has no bar of time. A poll always pauses it, which is worth
 * a line only if somebody is waiting to see an action's effect. @param {import('./lead.js').LeadView} view */
export function pausedNote(view) {
  const {desk} = view;
  const {i18n, store, playhead} = desk.ctx;
  const {clip, everybody, question} = desk.model;
  const isLive =
    everybody.cluster && !everybody.waits && !clip && !desk.showsOwnCluster && !playhead.activity.isWaiting;
  if (!isLive || store.transport.playing || question?.predicts || !(view.isQuiet || everybody.driver)) return nothing;
  const isPolling = question && question.phase !== 'revealed';
  if (isPolling && !everybody.driver && !store.transport.story?.holds) return nothing;
  return html`<p class="k-line k-head k-paused"><span data-announce="story">${i18n.t(isPolling ? 'class.paused.poll' : 'class.paused')}</span>
    ${isPolling ? nothing : view.button('class.paused.run', () => letRun(desk))}</p>`;
}
