/** What a tag adds to a server's figure, and the words and signs that it makes unnecessary. */

/** @import {Shot} from './shot.js' */

const BETWEEN = ' · ';

/** An open tag takes in the padlock, and a grey one needs no “crashed” beside its cross. A lesson keeps that word and its ticks,
 * because its sentences speak of them.
 * @param {any} model as it would be drawn without a tag @param {string} id @param {Shot} shot @param {import('../../types.js').I18n} i18n */
export function withTag(model, id, {stake, unheard: silenced, isStep, band, slots}, i18n) {
  const tag = stake?.tags[id];
  const account = stake?.balances?.[id]?.includes(BETWEEN) ? '' : stake?.balances?.[id]; // a disc has room for one
  const lack = silenced?.includes(id) ? 'unheard' : !isStep && stake?.missing?.includes(id) && 'missing';
  const unheard = lack && model.status !== 'crashed' ? i18n.t(`stage.tag.${lack}`) : '';
  if (!isStep && (band || stake?.name)) model = {...model, flash: 0}; // a halo would compete with band and tags
  if (!isStep && stake?.entry && !slots) model = {...model, backs: ''}; // nobody counts these votes
  if (!tag && !account && !unheard) return model;
  const said = [tag?.text, account, tag && !isStep && i18n.t('stage.status.crashed')];
  const isNew = (/** @type {string} */ words) => !said.includes(words);
  const isDecided = !isStep && (tag?.look === 'final' || tag?.look === 'aborted');
  /** @type {{sign: string}[]} */
  const signs = model.signs.slice(0, model.mostSigns);
  const isLocked = tag?.look === 'stored' && signs.some(({sign}) => sign === 'padlock');
  return {
    ...{...model, tag: tag && {...tag, isLocked}, account, unheard},
    roleText: model.roleText.split(BETWEEN).filter(isNew).join(BETWEEN),
    flash: tag && (model.waitsFor || tag.isTimedOut) ? 0 : model.flash, // a blocked server times out again and again
    facts: model.facts?.filter(isNew),
    signs: signs.filter(({sign}) => !(isDecided && sign.endsWith('done')) && !(isLocked && sign === 'padlock')),
    aria: [model.aria, tag?.said, unheard].filter(Boolean).join(', '),
  };
}
