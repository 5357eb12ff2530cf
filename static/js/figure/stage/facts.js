/** Helpers that read timers, clocks and the state of the network from a view. All pictures share them. */

/** @import {Ctx, Lens, NetworkState as Network, NodeView, View} from '../../types.js' */

/** Returns the label for a node's faulty clock: its rate, or how far it is ahead or behind. Returns '' for a correct clock.
 * @param {NodeView} node @param {Ctx['i18n']} i18n */
export function clockText({clock, ahead}, i18n) {
  if (clock !== 1) return i18n.t('stage.clock', {rate: clock});
  return ahead
    ? i18n.t('stage.clock.ahead', {by: `${ahead > 0 ? '+' : '−'}${Math.round(Math.abs(ahead) / 1000)}`})
    : '';
}

/** Returns the elapsed share of the timer that is drawn around a node, from 0 to 1, or -1 if no such timer is running.
 * @param {Lens} lens
 * @param {NodeView} node @param {number} time */
export function ringOf(lens, {status, services}, time) {
  const {state = {}, timers = {}} = services[lens.service] ?? {};
  return status === 'crashed' ? -1 : timerPart(timers[lens.ring(state, timers)] ?? null, time);
}

/** Returns the elapsed share of a client's retry or timeout timer, from 0 to 1, or -1 if there is none to show.
 * @param {Lens} lens
 * @param {NodeView} node @param {number} time */
export function patienceOf(lens, {services}, time) {
  const {state = {}, timers = {}} = services[lens.client] ?? {};
  return state.pending && !lens.hidesPatience ? timerPart(timers.retry ?? timers.timeout ?? null, time) : -1;
}

/** @param {[number, number]|null} timer @param {number} time */
function timerPart(timer, time) {
  if (!timer) return -1;
  const [setAt, due] = timer;
  return due > setAt ? (time - setAt) / (due - setAt) : 1;
}

/** Returns the messages in flight that belong to this stage's protocol or its clients.
 * @param {Ctx} ctx @param {View} view */
export const flyingMessages = ({lens}, view) =>
  Object.values(view.messages).filter(m => [lens.service, lens.client, lens.hears].includes(m.service));

/** Returns the slow links that are not cut. A link that is equally slow in both directions is listed once, with `both` set.
 * @param {Network} network */
export function slowLinks({slow = [], cut}) {
  const closed = new Set(cut.map(String));
  const open = slow.filter(([a, b]) => !closed.has(`${a},${b}`));
  const back = new Map(open.map(([a, b, micros]) => [`${b} ${a}`, micros]));
  return open
    .map(([src, dst, micros]) => ({src, dst, micros, both: back.get(`${src} ${dst}`) === micros}))
    .filter(({src, dst, both}) => !both || src < dst);
}

/** @param {string[][]} groups @param {string} a @param {string} b */
export function isSeparated(groups, a, b) {
  const mine = groups.filter(g => g.includes(a));
  return mine.length > 0 && groups.some(g => g.includes(b)) && !mine.some(g => g.includes(b));
}
