/** *Add*: the kinds of parts, and one search over all lessons and scenarios. */

import {html, nothing} from '../../../vendor/lit-html/lit-html.js';
import {fetchJson} from '../../core/api.js';
import {knownLessons} from '../../learn/lesson/own.js';
import {translated} from '../storyboard/card.js';
import {signOf} from '../storyboard/filmstrip.js';
import {fresh} from './part.js';

/** @import {Claim} from '../../core/claims.js' */
/** @import {Editor} from './edit-main.js' */
/** @typedef {Record<string, string>} Texts */
/** A lesson or scenario that a teacher can add to a plan. Only *Show me…* demonstrations have alternative `names`.
 * @typedef {{kind: 'lesson'|'scenario', name: string, title: Texts, summary?: Texts, names?: string[], services: string[],
 *   still: string}} Offer */

/** The kinds that the teacher writes. A scenario that is added this way is the teacher's own. */
const KINDS = ['slide', 'question', 'break', 'experiment', 'explore', 'voices', 'practice', 'build', 'scenario'];
const RESULTS_PER_PAGE = 24;

/** @param {{name: string, own?: boolean}} lesson */
function stillAddress({name, own}) {
  const address = `/api/lessons/${name}/stills#`;
  return own ? address : `lessons#${name}`;
}

/** @returns {Promise<Offer[]>} */
async function loadOffers() {
  const [lessons, scenarios, claims] = await Promise.all(
    ['lessons', 'scenarios', 'claims'].map(it => fetchJson(`/api/${it}`)),
  );
  const namesOf = (/** @type {string} */ name) => claims.find((/** @type {Claim} */ it) => it.name === name)?.names;
  const brought = knownLessons().map(it => ({...it, own: true, services: []}));
  return [
    ...[...brought, ...lessons].map(it => ({
      ...it,
      kind: 'lesson',
      still: stillAddress(it),
    })),
    ...scenarios.map((/** @type {any} */ it) => ({
      ...it,
      kind: 'scenario',
      names: namesOf(it.name),
      services: [it.protocol],
      still: `scenarios/${it.protocol}#${it.name}`,
    })),
  ];
}

export class PartSearch {
  /** @type {Offer[]|null} */ offers = null;
  query = '';
  shown = RESULTS_PER_PAGE;
  /** The question whose scenario is being replaced, if that is what the search is for. @type {any} */ question = null;

  /** @param {Editor} editor @param {{name: string, title: Texts}[]} lessons all of this server's, also exams and rounds of games */
  constructor(editor, lessons) {
    this.editor = editor;
    this.i18n = editor.i18n;
    this.lessons = lessons;
  }

  /** @param {any} [question] */
  async open(question = null) {
    Object.assign(this, {question, query: '', shown: RESULTS_PER_PAGE});
    this.editor.showPane('add', '.pl-search');
    if (this.offers) return;
    const offers = await loadOffers();
    const unlisted = this.lessons.filter(it => !offers.some(({kind, name}) => kind === 'lesson' && name === it.name));
    const kind = /** @type {const} */ ('lesson');
    this.offers = [...offers, ...unlisted.map(it => ({...it, kind, services: [], still: `lessons#${it.name}`}))];
  }

  /** @param {Offer} offer */
  kindOf({kind, names}) {
    return this.i18n.t(names ? 'plan.search.claim' : `plan.kind.${kind}`);
  }

  /** @param {Offer} offer */
  protocolsOf({services}) {
    const {i18n} = this;
    return services.map(name => (i18n.has(`protocol.${name}`) ? i18n.t(`protocol.${name}`) : name));
  }

  /** The lessons and scenarios that match every word of the query, in either language. Those with more of the words in
   * their titles or alternative names come first. In a tie, *Show me…* demonstrations come first. */
  get found() {
    const words = this.query.toLowerCase().split(/\s+/).filter(Boolean);
    const count = (/** @type {string[]} */ texts) =>
      words.filter(it => texts.join(' ').toLowerCase().includes(it)).length;
    const textsOf = (/** @type {Offer} */ it) => [
      it.name,
      this.kindOf(it),
      ...(it.names ?? []),
      ...it.services,
      ...this.protocolsOf(it),
      ...Object.values(it.title),
      ...Object.values(it.summary ?? {}),
    ];
    const rank = (/** @type {Offer} */ {title, names}) => count([...Object.values(title), ...(names ?? [])]);
    const isClaim = (/** @type {Offer} */ it) => Number(Boolean(words.length && it.names));
    return (this.offers ?? [])
      .filter(it => (!this.question || it.kind === 'scenario') && count(textsOf(it)) === words.length)
      .sort((a, b) => rank(b) - rank(a) || isClaim(b) - isClaim(a));
  }

  /** @param {Offer} offer */
  take({kind, name}) {
    const {editor, question} = this;
    if (!question) {
      editor.add({kind, minutes: 5, [kind]: name});
      return;
    }
    question.scenario = name;
    delete question.at;
    editor.onChange();
    editor.showPane('part', '.fs-pane h2');
  }

  /** @param {Partial<{query: string, shown: number}>} state */
  show(state) {
    Object.assign(this, {shown: RESULTS_PER_PAGE}, state);
    this.editor.draw();
  }

  kinds() {
    const {editor} = this;
    const {t} = this.i18n;
    const pick = (/** @type {{target: HTMLInputElement}} */ e) => {
      editor.addFiles([...(e.target.files ?? [])], editor.nextPlace);
      e.target.value = '';
    };
    const button = (/** @type {string} */ kind) =>
      html`<button type="button" class="chip" @click=${() => editor.add(fresh(kind))}>${signOf(kind)}${t(kind === 'scenario' ? 'plan.toml' : `plan.kind.${kind}`)}</button>`;
    return html`<div class="pl-kinds">${KINDS.map(button)}
      <label class="chip pl-file" title=${t('plan.deck.text')}>${signOf('slide')}${t('plan.deck')}<input type="file" accept="image/*" multiple ?disabled=${Boolean(editor.upload)} @change=${pick}></label></div>`;
  }

  /** @param {Offer} offer */
  result(offer) {
    const {i18n} = this;
    const about = [this.kindOf(offer), ...this.protocolsOf(offer).slice(0, 1)];
    return html`<li><button type="button" title=${translated(offer.summary ?? {}, i18n) ?? nothing} @click=${() => this.take(offer)}>
      <span class="fs-thumb">${this.editor.pictures.still(offer, offer.still)}</span><b>${translated(offer.title, i18n)}</b> <small>${about.join(' · ')}</small></button></li>`;
  }

  template() {
    const {t} = this.i18n;
    const {found, question, shown} = this;
    const label = t(question ? 'plan.search.scenarios' : 'plan.search');
    const type = (/** @type {{target: HTMLInputElement}} */ e) => this.show({query: e.target.value});
    return html`<input class="pl-search" type="search" aria-label=${label} placeholder=${label} .value=${this.query} @input=${type}>
      ${question || this.query ? nothing : this.kinds()}
      <p class="fs-help" data-announce>${this.offers ? t('plan.search.found', {count: found.length}) : nothing}</p>
      <ul class="pl-found" role="list">${found.slice(0, shown).map(it => this.result(it))}</ul>
      ${found.length > shown ? html`<button type="button" class="button" @click=${() => this.show({shown: shown + RESULTS_PER_PAGE})}>${t('plan.search.more')}</button>` : nothing}`;
  }
}
