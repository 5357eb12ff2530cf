/** The words on a majority's band. */

/** @import {I18n} from '../../types.js' */

/** What the members have done: “voted for n2”. @param {import('../story/types.js').Band} band @param {I18n} i18n */
export const bandWords = ({label, node}, i18n) => i18n.t(label.replace('beat.slots.', 'stage.band.'), {node});
