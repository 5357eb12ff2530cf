/** The tags, the band and who is not heard, in words. */

/** @import {I18n} from '../../types.js' */
/** @import {Shot} from './shot.js' */

/** What the members have done: “voted for n2”. @param {import('../story/types.js').Band} band @param {I18n} i18n */
export function bandWords({label, node}, i18n) {
  const own = label.replace('beat.slots.', 'stage.band.');
  return i18n.t(i18n.has(own) ? own : label, {node});
}

/** Servers with the same tag share a line. @param {Shot|undefined} shot @param {I18n} i18n @returns {string[]} */
export function stakeLines(shot, i18n) {
  const {stake, band, unheard = []} = shot ?? {};
  const line = (/** @type {string[]} */ ids, /** @type {string} */ words) => `${ids.join(', ')}: ${words}`;
  const tags = Object.entries(stake?.tags ?? {});
  const holding = (/** @type {string} */ words) => tags.flatMap(([id, {said}]) => (said === words ? id : []));
  return [
    ...[...new Set(tags.map(([, {said}]) => said))].map(said => line(holding(said), said)),
    ...(band ? [line(band.members, bandWords(band, i18n))] : []),
    ...(stake?.missing ? [line(stake.missing, i18n.t('stage.tag.missing'))] : []),
    ...(unheard.length ? [line(unheard, i18n.t('stage.tag.unheard'))] : []),
  ];
}
