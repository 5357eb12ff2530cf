/** A majority's band in words. */

/** @import {I18n} from '../../types.js' */

/** What the members have done: “voted for n2”. @param {import('../story/types.js').Band} band @param {I18n} i18n */
export function bandWords({label, node}, i18n) {
  const own = label.replace('beat.slots.', 'stage.band.');
  return i18n.t(i18n.has(own) ? own : label, {node});
}
