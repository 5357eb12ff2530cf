/** The text of the label on the band that is drawn around a majority. */

/** @import {I18n} from '../../types.js' */

/** Returns the text that says what the servers of a majority have done, such as “voted for n2”.
 * @param {import('../story/types.js').Band} band @param {I18n} i18n */
export const bandWords = ({label, node}, i18n) => i18n.t(label.replace('beat.slots.', 'stage.band.'), {node});
