/** A class's page: the room in the middle, and around it what a lead, a student or a projector needs. */

import {addressForOthers} from '../../core/base.js';
import {postJson} from '../../core/api.js';
import {failAtStart} from '../../core/loading.js';
import {RoomFrame} from '../../room/mount.js';
import {enterWithLink} from '../entering.js';
import {classPolicy} from './story-policy.js';

/** What each sees beside the room: nobody loads another's, and it comes after the picture. */
const PARTS = {
  lead: () => import('./lead.js').then(m => ({View: m.LeadView, Desk: m.Desk})),
  student: () => import('./student.js').then(m => ({View: m.StudentView, Desk: m.Desk})),
  projector: () => import('./projector.js').then(m => ({View: m.ProjectorView, Desk: m.Desk})),
};
const {class: id = '', seat = 'student', room = '', lesson, planned} = document.body.dataset;
const role = /** @type {keyof typeof PARTS} */ (seat);

export const frame = new RoomFrame(room);

/** The token of a private or personal link becomes a cookie before anything else is asked for.
 * @returns {Promise<import('./desk.js').Arrival>} */
async function prove() {
  const name = role === 'lead' ? 'lead' : 'seat';
  const token = new URLSearchParams(location.hash.slice(1)).get(name);
  if (!token) return {link: '', problem: ''};
  const link = addressForOthers();
  history.replaceState(null, '', location.pathname + location.search);
  try {
    if (role === 'lead') await postJson(`/api/classes/${id}/lead`, {token});
    else await enterWithLink(`/api/classes/${id}/seat`, {token}, frame.i18n);
    return {link, problem: ''};
  } catch (/** @type {any} */ error) {
    return {link, problem: error.code ? error.message : ''};
  }
}

async function start() {
  const arrival = await prove();
  const {ctx} = frame;
  if (ctx.story) ctx.story.policy = classPolicy(ctx, role, undefined, Boolean(lesson || planned));
  await frame.mount();
  const [{View, Desk}] = await Promise.all([
    PARTS[role](),
    ctx.i18n.more('student', ...(role === 'student' ? [] : ['class', 'playing'])),
  ]);
  new Desk(frame, arrival, View).start();
}

// A link that is pasted into the tab of its class changes only the fragment.
addEventListener('hashchange', () => /^#(seat|lead)=/.test(location.hash) && location.reload());
start().catch(failAtStart);
