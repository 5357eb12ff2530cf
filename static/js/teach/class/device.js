/**
 * A student's own cluster on its own device: where the server has no place left, or the lead wants it so. It goes on from
 * the room's moment.
 */

import {journalOf} from '../../core/api.js';
import {ROOM, device} from '../../core/program/device.js';

/** A room with the run that leads to that moment. @param {string} journal as a server writes it @returns {Promise<string>} its id */
export const begin = async journal => (await device.begin(`{"journal":${journal}}`)).id;

/** From now on the page shows that room. @param {import('../../types.js').Ctx} ctx @param {string} room */
export function show({connection, playhead}, room) {
  playhead.follow();
  connection.url = connection.url.replace(ROOM, `/rooms/${encodeURIComponent(room)}`);
  connection.anew();
}

/** Whether a challenge of a lesson is met in the room that is shown here, as the program here says; `journal` of the run up to then.
 * A teacher's own lesson has no name here, so the server alone judges it.
 * @param {import('../../types.js').Ctx['store']} store @param {string} lesson @param {string} step @returns {Promise<{problem: string, back: any, again: Record<string, number>, moves: string[]|null, journal: string}>} */
export async function tried(store, lesson, step) {
  const {branch, room, head, now} = store;
  const unjudged = {reached: true, problem: '', back: null, again: null, moves: null, seq: head, time: now};
  const query = new URLSearchParams({room: room.id, branch});
  const {reached, problem, back, again, moves, seq, time} = lesson
    ? await device.json(`/api/lessons/${encodeURIComponent(lesson)}/steps/${step}/verdict?${query}`)
    : unjudged;
  return {
    problem,
    back,
    again: again ?? {},
    moves,
    journal: reached ? await journalOf(store, {branch, seq, time}) : '',
  };
}
