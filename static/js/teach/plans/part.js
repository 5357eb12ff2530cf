/** The fields of each kind of part. */

import {html, nothing} from '../../../vendor/lit-html/lit-html.js';
import {live} from '../../../vendor/lit-html/directives/live.js';
import {BASE} from '../../core/base.js';
import {pickedFile, readTextFile} from '../../core/textfile.js';
import {load as loadLesson} from '../../learn/lesson/own.js';
import {translated} from '../storyboard/card.js';
import {choiceFields} from './choices.js';
import {PACKED, experimentFields, momentIn} from './experiment.js';
import {setField} from './fields.js';
import {Languages} from './languages.js';
import {PracticeFields} from './practice.js';
import {slideFields} from './slide.js';

const ASKS = ['choices', 'number', 'node', 'text'];
/** What a scenario that is written here begins as. */
const EXAMPLE = `protocol = "raft"
nodes = 5
until = "1s"

[[step]]
at = "10ms"
do = "timeout n1 election"

[[step]]
at = "200ms"
do = "crash n1"
`;

/** A part that has just been added. @param {string} kind @returns {any} */
export function fresh(kind) {
  if (kind === 'build') return {kind, minutes: 20};
  if (kind === 'experiment') return {kind, minutes: 5};
  if (kind === 'scenario') return {kind, minutes: 5, toml: EXAMPLE};
  if (kind === 'practice') return {kind, minutes: 6, skill: 'raft-electable'};
  if (kind === 'question') return {kind, minutes: 3, ask: 'choices', text: {}, choices: [{}, {}]};
  return {kind, minutes: {slide: 2, break: 10}[kind] ?? 5, text: {}};
}

/** The answers that a question had under each way of answering. @type {WeakMap<object, Record<string, object>>} */
const setAside = new WeakMap();

/** Going back to an earlier way of answering brings its choices and its key back. @param {any} part @param {string} ask */
function setAsk(part, ask) {
  /** @type {Record<string, object>} */
  const answers = {...setAside.get(part), [part.ask]: {choices: part.choices, truth: part.truth}};
  setAside.set(part, answers);
  Object.assign(part, {ask, choices: ask === 'choices' ? [{}, {}] : undefined, truth: undefined}, answers[ask]);
}

export class PartForm {
  /** @param {import('./edit-main.js').Editor} editor @param {any[]} lessons @param {any[]} scenarios */
  constructor(editor, lessons, scenarios) {
    const draw = () => editor.draw();
    this.editor = editor;
    this.i18n = editor.i18n;
    this.lessons = lessons;
    this.scenarios = scenarios;
    this.changed = () => editor.onChange();
    this.practice = new PracticeFields(this.i18n, draw);
    this.languages = new Languages(this.i18n, draw, this.changed);
  }

  /** A lesson that a visitor has brought is in no list, but may be in the plan. @param {any[]} parts */
  async loadLessonsOf(parts) {
    for (const {lesson: name} of parts) {
      if (!name || this.lessons.some(it => it.name === name)) continue;
      this.lessons.push(await loadLesson(name).catch(() => ({name, steps: []})));
      this.editor.draw();
    }
  }

  /** @param {any} part */
  template(part) {
    if (part.kind === 'lesson') return this.lesson(part);
    if (part.kind === 'build') return html`<p class="fs-help">${this.i18n.t('plan.build.text')}</p>`;
    if (part.kind === 'experiment') return experimentFields(this, part);
    if (part.kind === 'slide') return slideFields(this, part);
    if (part.kind === 'scenario') return this.ownScenario(part);
    if (part.kind === 'practice') return this.practice.template(part, 'fs-field', this.changed);
    if (part.kind === 'question') return this.question(part);
    return html`${this.words(part, 'text', `plan.${part.kind}.text`)}${this.languages.template(part)}${part.kind === 'explore' ? this.moment(part) : nothing}`;
  }

  /** @param {string} key @param {string[][]} offered names and their labels
   * @param {string} chosen @param {(value: string) => void} take */
  choice(key, offered, chosen, take) {
    return html`<label class="fs-field">${this.i18n.t(key)}<select @change=${this.editor.edits(take)}>${offered.map(([name, label]) => html`<option value=${name} .selected=${live(name === chosen)}>${label}</option>`)}</select></label>`;
  }

  /** @param {any} part */
  lesson(part) {
    const {steps: ids, begin} = this.lessons.find(({name}) => name === part.lesson) ?? {steps: []};
    const {t} = this.i18n;
    const lang = this.i18n.lang();
    const steps = /** @type {string[]} */ (ids).map((id, i) => [id, `${i + 1} · ${begin?.[lang][i] ?? id}`]);
    const end = (/** @type {string} */ key, /** @type {string} */ whole) =>
      this.choice(`plan.${key}`, [['', t(whole)], ...steps], part[key] ?? '', value =>
        this.editor.changeSteps(part, () => setField(part, key, value)),
      );
    return html`<div class="pl-two">${end('from', 'plan.from.first')}${end('to', 'plan.to.last')}</div>`;
  }

  /** A button that picks a file. @param {string} key
   * @param {string} accept @param {(file: File) => Promise<any>} take */
  fileButton(key, accept, take) {
    const pick = (/** @type {Event} */ e) => {
      const file = pickedFile(e);
      if (file) this.editor.runAndReport(() => take(file));
    };
    return html`<label class="button small pl-file">${this.i18n.t(key)}<input type="file" accept=${accept} @change=${pick}></label>`;
  }

  /** The teacher's own scenario file, for a scenario part or as the run of a question. @param {any} part */
  ownScenario(part) {
    const {t} = this.i18n;
    const set = (/** @type {string} */ toml) => {
      part.toml = toml;
      delete part.scenario;
      delete part.moment;
      this.changed();
    };
    const remove = () => {
      delete part.toml;
      delete part.scenario;
      delete part.at;
      this.changed();
    };
    const file = this.fileButton('plan.toml.file', '.toml', async picked => set(await readTextFile(picked)));
    const removal =
      part.kind === 'question'
        ? html`<button type="button" class="quiet" @click=${remove}>${t('plan.toml.remove')}</button>`
        : nothing;
    if (part.kind === 'scenario' && part.scenario) return nothing;
    if (part.toml === undefined)
      return html`<div class="pl-tools">${file}<button type="button" class="quiet" @click=${() => set(EXAMPLE)}>${t('plan.toml.write')}</button>
        ${part.scenario ? removal : nothing}</div>`;
    return html`<label class="fs-field">${t('plan.toml')}<textarea class="pl-code" rows="8" spellcheck="false" .value=${live(part.toml)} @input=${(/** @type {any} */ e) => set(e.target.value)}></textarea></label>
      <div class="pl-tools">${file}${removal}
        <a class="quiet" href=${`${BASE}/manual/scenarios`} target="_blank" rel="noopener">${t('plan.toml.help')}</a></div>`;
  }

  /** A question's own run: a link to a moment, or a scenario and the time at which it waits. @param {any} part */
  run(part) {
    const {t} = this.i18n;
    if (part.toml === undefined && !part.scenario) return html`${this.moment(part)}${this.ownScenario(part)}`;
    const setTime = this.editor.edits(value => setField(part, 'at', value.trim()));
    return html`${this.scenario(part)}<label class="fs-field">${t('plan.at')}<input type="text" maxlength="64" placeholder="0ms" .value=${live(part.at ?? '')} @input=${setTime}></label>`;
  }

  /** @param {any} part a question */
  scenario(part) {
    const {editor, i18n} = this;
    if (part.toml !== undefined) return this.ownScenario(part);
    const title = this.scenarios.find(({name}) => name === part.scenario)?.title ?? {en: part.scenario};
    return html`<p class="pl-tools"><b>${translated(title, i18n)}</b>
        <button type="button" class="button" @click=${() => editor.runAndReport(() => editor.search.open(part))}>${i18n.t('plan.scenario.choose')}</button></p>
      ${this.ownScenario(part)}`;
  }

  /** A field for each language that is shown. @param {any} part @param {string} name of its text @param {string} key of the label */
  words(part, name, key, {rows = 2, most = 300} = {}) {
    return this.languages.of(part).langs.map(
      lang => html`<label class="fs-field">${this.languages.label(part, this.i18n.t(key), lang)}<textarea rows=${rows} maxlength=${most} lang=${lang}
        .value=${live(part[name]?.[lang] ?? '')} @input=${this.writes(part, () => (part[name] ??= {}), lang)}></textarea></label>`,
    );
  }

  /** A listener for the field of a text in one language. @param {any} part @param {() => Record<string, string>} texts @param {string} lang */
  writes(part, texts, lang) {
    return this.editor.edits(value => {
      this.languages.of(part).isEdited = true;
      setField(texts(), lang, value);
    });
  }

  /** @param {any} part */
  question(part) {
    const {t} = this.i18n;
    const kinds = ASKS.map(name => [name, t(`class.kind.${name}`)]);
    return html`${this.words(part, 'text', 'class.ask.text')}
      <div class="pl-two">${this.choice('plan.answers', kinds, part.ask, value => setAsk(part, value))}${this.truth(part)}</div>
      ${part.ask === 'choices' ? choiceFields(this, part) : nothing}${this.words(part, 'explanation', 'plan.explanation')}
      ${this.languages.template(part)}${this.run(part)}`;
  }

  /** @param {any} part */
  truth(part) {
    const {t} = this.i18n;
    if (part.ask === 'choices') return nothing;
    return html`<label class="fs-field">${t('plan.truth')}<input type="text" maxlength="64" placeholder=${t('plan.truth.none')} .value=${live(part.truth ?? '')}
      @input=${this.editor.edits(value => setField(part, 'truth', value.trimStart()))}></label>`;
  }

  /** A link to a moment of any room; its picture stands on the stage. @param {any} part */
  moment(part) {
    const {t} = this.i18n;
    const set = async (/** @type {{target: HTMLInputElement}} */ e) => {
      setField(part, 'moment', await momentIn(e.target.value));
      this.changed();
    };
    const link = PACKED.test(part.moment ?? '') ? `${location.origin}${BASE}/open#j=${part.moment}` : '';
    return html`<label class="fs-field">${t('plan.moment')}<input type="text" placeholder=${t(part.kind === 'question' && part.ask !== 'node' ? 'plan.moment.no-picture' : 'plan.moment.none')} .value=${live(link || part.moment || '')} @input=${set}></label>
      ${link ? html`<a class="quiet" href=${link} target="_blank" rel="noopener">${t('plan.moment.look')}</a>` : nothing}`;
  }
}
