/** Some words in a picture give a reason or a guarantee that a changed rule can make false. Each has a second text,
 * `KEY.mutated`, which says only what is the case. */

/** @import {I18n, Lens} from '../../types.js' */

/** @param {I18n} i18n @returns {I18n} */
export function withoutGuarantees(i18n) {
  /** @type {I18n['t']} */
  const t = (key, params) => i18n.t(i18n.has(`${key}.mutated`) ? `${key}.mutated` : key, params);
  return Object.assign(Object.create(i18n), {t});
}

/** The texts that are true of the protocol that this lens shows. @param {Lens} lens @param {I18n} i18n */
export const textsFor = (lens, i18n) => (lens.described?.mutant ? withoutGuarantees(i18n) : i18n);
