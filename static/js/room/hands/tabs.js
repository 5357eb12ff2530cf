/** What the stages show, as a value that can be kept and shown again. */

/** @import {Ctx} from '../../types.js' */
/** @import {Tab} from '../actions/action-log.js' */

/** @param {Ctx} ctx @returns {Tab} */
export const tabOnScreen = ({showing: {names, picture}}) => ({names, picture});

/** @param {Tab} one @param {Tab} [other] */
export const isSameTab = (one, other) => one.names.join() === other?.names.join() && one.picture === other.picture;

/** Resolves when its picture is here. @param {Ctx} ctx @param {Tab} tab */
export async function turnTo({showing}, tab) {
  if (isSameTab(showing, tab)) return;
  if (tab.names.length > 1) showing.showPair(tab.names);
  else showing.showAlone(tab.names[0], tab.picture);
  await showing.fetch(tab.names);
}
