/** Which languages have fields in a part: the page's, until the teacher asks for the other too. */

import {html, nothing} from '../../../vendor/lit-html/lit-html.js';

/** @import {I18n} from '../../core/i18n.js' */

/** @param {string} lang */
export const otherThan = lang => (lang === 'en' ? 'zh' : 'en');

/** @param {any} part @returns {Record<string, string>[]} all its texts, each by language */
const textsOf = part => [part.title, part.text, part.explanation, ...(part.choices ?? [])].filter(Boolean);

/** @param {any} part @param {string} lang */
const isWrittenIn = (part, lang) => textsOf(part).some(it => it[lang]);

export class Languages {
  /** Chosen once for each language of the page, so that no field goes away while it is being emptied.
   * @type {WeakMap<object, {page: string, langs: string[], isEdited: boolean}>} */
  states = new WeakMap();

  /** @param {I18n} i18n @param {() => void} draw @param {() => void} changed */
  constructor(i18n, draw, changed) {
    this.i18n = i18n;
    this.draw = draw;
    this.changed = changed;
  }

  /** A part that is written only in the other language shows that one. @param {any} part */
  of(part) {
    const page = this.i18n.lang();
    const known = this.states.get(part);
    if (known?.page === page) return known;
    const isForeign = !isWrittenIn(part, page) && isWrittenIn(part, otherThan(page));
    const state = {page, langs: [isForeign ? otherThan(page) : page], isEdited: false};
    this.states.set(part, state);
    return state;
  }

  /** @param {any} part @param {string} label @param {string} lang */
  label(part, label, lang) {
    const {page, langs} = this.of(part);
    return String(langs) === page ? label : `${label} · ${this.i18n.t(`plan.lang.${lang}`)}`;
  }

  /** The way to the language without fields. After an edit, it says that students may still get the old words in it. @param {any} part */
  template(part) {
    const {t} = this.i18n;
    const {langs, isEdited} = this.of(part);
    if (langs.length > 1) return nothing;
    const [shown, other] = [langs[0], otherThan(langs[0])];
    const exists = isWrittenIn(part, other);
    const named = {language: t(`plan.lang.${other}`)};
    const open = () => {
      langs.push(other);
      this.draw();
    };
    const remove = () => {
      for (const texts of textsOf(part)) if (texts[shown]) delete texts[other];
      this.changed();
    };
    const button = (/** @type {string} */ key, /** @type {() => void} */ run) =>
      html`<button type="button" class="quiet" @click=${run}>${t(key, named)}</button>`;
    if (!exists || !isEdited)
      return html`<p class="pl-tools">${button(exists ? 'plan.lang.edit' : 'plan.lang.add', open)}</p>`;
    return html`<p class="pl-tools pl-notice">${t('plan.lang.old', named)} ${button('plan.lang.edit', open)}${button('plan.lang.remove', remove)}</p>`;
  }
}
