/** What the stages show, as a value that can be kept and shown again. */

import {servicesOf} from './marks.js';

/** @import {Ctx} from '../../types.js' */
/** @import {Tab} from '../actions/action-log.js' */

/** @param {Ctx} ctx @returns {Tab} */
export const tabOnScreen = ({showing: {names, picture}}) => ({names, picture});

/** @param {Tab} one @param {Tab} [other] */
export const isSameTab = (one, other) => one.names.join() === other?.names.join() && one.picture === other.picture;

/** Whether a mark is on something that no stage shows. @param {Ctx} ctx @param {import('../../core/wire.js').Mark[]} marks */
export function isOfOtherTab({showing, lenses, playhead, store}, marks) {
  const drawn = showing.names.map(name => lenses.of(name)).flatMap(it => [it.service, it.client, it.hears]);
  const marked = servicesOf(marks, id => (playhead.shown.view?.messages[id] ?? store.event(id))?.service);
  return marked.some(service => !drawn.includes(service));
}

/** Resolves when its picture is here. @param {Ctx} ctx @param {Tab} tab */
export async function turnTo({showing}, tab) {
  if (isSameTab(showing, tab)) return;
  if (tab.names.length > 1) showing.showPair(tab.names);
  else showing.showAlone(tab.names[0], tab.picture);
  await showing.fetch(tab.names);
}
