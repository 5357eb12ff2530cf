/** The desk words what it sends to the class in both languages, because each phone shows its own. */

import {I18n} from '../../core/i18n.js';
import {teachWords} from '../../core/words.js';

/** @import {Ctx} from '../../types.js' */

export const LANGS = /** @type {const} */ (['en', 'zh']);

/** @type {Map<string, I18n>} */ const loaded = new Map();

/** @template T @param {Ctx} ctx @param {(speaking: Ctx) => T} word is given the page's context in each language
 * @returns {Promise<Record<'en'|'zh', T>>} */
export async function inBothLanguages(ctx, word) {
  const [en, zh] = await Promise.all(
    LANGS.map(async lang => {
      const i18n = loaded.get(lang) ?? new I18n(lang, {load: ctx.i18n.load});
      loaded.set(lang, i18n);
      Object.assign(i18n, {extent: 'all', own: ctx.i18n.own});
      await i18n.more('stories', 'whatif', 'predictions');
      const speaking = {...ctx, i18n};
      teachWords(speaking);
      return word(speaking);
    }),
  );
  return {en, zh};
}
