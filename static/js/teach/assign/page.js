/** What the pages of homework and a student's page of a course share. It also serves as the `desk` of parts in js/teach/class. */

import {render} from '../../../vendor/lit-html/lit-html.js';
import {fetchJson, postJson} from '../../core/api.js';
import {attempt, byId, mountPage} from '../../pages/page.js';
import {enterWithLink} from '../entering.js';
import {keepingFocus} from '../focus.js';

export class HomeworkPage {
  /** @param {{i18n: import('../../core/i18n.js').I18n}} ctx */
  constructor(ctx) {
    this.ctx = ctx;
    this.i18n = ctx.i18n;
    this.root = byId('homework');
    /** @type {{id: string, join: string, hadClass: boolean, course?: boolean, scores?: boolean, assistant?: boolean, inCourse?: boolean}} */
    this.about = JSON.parse(this.root.dataset.about ?? '');
    this.id = this.about.id;
    /** The class or the course, below /api. */
    this.api = `classes/${this.id}`;
  }

  /** @param {string} path below `api` @returns {Promise<any>} */
  get(path) {
    return fetchJson(`/api/${this.api}/${path}`);
  }

  /** @param {string} path below `api` @param {object} [body] @returns {Promise<any>} */
  post(path, body = {}) {
    return postJson(`/api/${this.api}/${path}`, body);
  }

  /** Shows why the work failed, if it does. @param {Promise<any>} work @returns {Promise<boolean>} whether it succeeded */
  async reportErrors(work) {
    let succeeded = false;
    await attempt(async () => {
      await work;
      succeeded = true;
    }, this.i18n);
    this.draw();
    return succeeded;
  }

  /** Exchanges the token of a private or personal link for its cookie. @param {'lead'|'seat'|'student'} name
   * @param {string} path that takes the token @returns {Promise<boolean>} whether a token was exchanged */
  async prove(name, path = name) {
    const token = new URLSearchParams(location.hash.slice(1)).get(name);
    if (!token) return false;
    history.replaceState(null, '', location.pathname + location.search);
    if (name === 'lead') return Boolean(await postJson(`/api/${this.api}/${path}`, {token}));
    return Boolean(await enterWithLink(`/api/${this.api}/${path}`, {token}, this.i18n));
  }

  /** @param {Record<string, string>} text in both languages */
  say(text) {
    return text[this.i18n.lang()];
  }

  /** @returns {any} */
  template() {}

  draw() {
    keepingFocus(this.root, () => render(this.template(), this.root));
  }
}

/** @param {new (ctx: import('../../pages/page.js').PageCtx) => HomeworkPage & {start: () => Promise<void>}} Page */
export function startHomeworkPage(Page) {
  // A link that is pasted into this tab changes only the fragment.
  addEventListener('hashchange', () => /^#(seat|lead|student)=/.test(location.hash) && location.reload());
  mountPage(ctx => {
    const page = new Page(ctx);
    ctx.i18n.subscribe(() => page.draw());
    page.reportErrors(page.start());
  });
}

/** A listener that hands a submitted form to `work`. @param {(form: HTMLFormElement, e: SubmitEvent) => any} work */
export const onSubmit = work => (/** @type {SubmitEvent} */ e) => {
  e.preventDefault();
  work(/** @type {HTMLFormElement} */ (e.target), e);
};

/** @param {HTMLFormElement} form @param {string} name */
export const fieldText = (form, name) => String(new FormData(form).get(name) ?? '');
