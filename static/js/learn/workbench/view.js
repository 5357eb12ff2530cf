/** What stands around the editor: what it can begin with, what can be done with it, and how it goes. */

import {copy} from '../../core/clipboard.js';
import {icon} from '../../core/dom.js';
import {pickedFile} from '../../core/textfile.js';
import {html, nothing, render} from '../../../vendor/lit-html/lit-html.js';
import {drafts} from './drafts.js';
import {addressOf, countSolved} from './labs.js';
import {STARTS} from './starts.js';

/** @typedef {import('./bench.js').Bench} Bench */

/** What the judge finds though no law says it. @type {Record<string, string>} */
const UNWRITTEN = {linearizable: 'hunt.answers', liveness: 'hunt.liveness'};

/** By language: making one takes longer than using it. @type {Map<string, Intl.DateTimeFormat>} */
const formats = new Map();

/** @param {number} at @param {string} lang */
function timeText(at, lang) {
  if (!formats.has(lang)) formats.set(lang, new Intl.DateTimeFormat(lang, {dateStyle: 'short', timeStyle: 'short'}));
  return formats.get(lang)?.format(at);
}

export class BenchView {
  /** @param {HTMLElement} root @param {Bench} bench */
  constructor(root, bench) {
    this.root = root;
    this.bench = bench;
    this.host = document.createElement('div');
    this.host.className = 'bench-editor';
    this.switch = /** @type {HTMLElement} */ (document.getElementById('bench-sides'));
    this.ours = (document.body.dataset.copies ?? '').split(' ').filter(Boolean);
    /** What has been done with a link. */ this.told = '';
    /** What breaks the code plays beside it, and on a phone nobody has seen it yet. */ this.isUnseen = false;
    this.waits = 0;
  }

  /** Not for each line that is printed. */
  soon() {
    this.waits ||= requestAnimationFrame(() => {
      this.waits = 0;
      this.draw();
    });
  }

  draw() {
    this.host.hidden = this.bench.mapped.isShown;
    this.bench.mapped.draw();
    render(
      html`${this.bar()}${this.bench.task?.draw() ?? nothing}${this.files()}${this.host}${this.bench.mapped.root}${this.bench.task?.foot() ?? nothing}${this.foot()}`,
      this.root,
    );
    render(this.sides(), this.switch);
  }

  /** The code, and the scenario that it runs in. */
  files() {
    const {bench} = this;
    const {t} = bench.ctx.i18n;
    const file = (/** @type {string} */ which, /** @type {string} */ name) =>
      html`<button type="button" aria-pressed=${String(!bench.mapped.isShown && bench.editor.shown === which)} data-file=${which} @click=${() => {
        bench.mapped.close();
        bench.turn(which);
      }}>${name}</button>`;
    return html`<div class="bench-files" role="group" aria-label=${t('workbench.files')}>${file('code', `${bench.name}.py`)}${file('scenario', t('workbench.scenario'))}
      <button type="button" aria-pressed=${String(bench.mapped.isShown)} data-file="map" ?disabled=${bench.state !== 'running'} @click=${() => bench.mapped.open()}>${t('workbench.map')}</button>
      ${bench.scenario ? html`<button type="button" class="bench-drop" @click=${() => bench.direct('')}>${t('workbench.scenario.drop')}</button>` : nothing}</div>`;
  }

  /** On a phone there is room for one of the two. */
  sides() {
    const {t} = this.bench.ctx.i18n;
    const {classList} = document.body;
    this.isUnseen &&= classList.contains('writing');
    const side = (
      /** @type {boolean} */ writing,
      /** @type {string} */ key,
    ) => html`<button type="button" aria-pressed=${String(classList.contains('writing') === writing)}
      @click=${() => {
        classList.toggle('writing', writing);
        this.draw();
        this.bench.ctx.playhead.changed({size: true});
      }}>${t(key)}</button>`;
    const run =
      this.bench.state === 'waiting' && !classList.contains('writing')
        ? html`<button type="button" class="primary" @click=${() => this.bench.run()}>${t('workbench.run')}</button>`
        : nothing;
    return html`${side(false, this.isUnseen ? 'workbench.side.broken' : 'workbench.side.stage')}${side(true, 'workbench.side.code')}${run}`;
  }

  bar() {
    const {bench} = this;
    const {t} = bench.ctx.i18n;
    const waits = bench.state === 'waiting';
    return html`<div class="bench-bar">
      ${waits ? html`<button type="button" class="button small primary" data-bench="run" @click=${() => bench.run()}>${icon('play')} ${t('workbench.run')}</button>` : nothing}
      <select aria-label=${t('workbench.start')} data-bench="start" @change=${(/** @type {any} */ e) => this.start(e.target)}>${this.starts()}</select>
      <label class="button small bench-file">${t('workbench.open')}<input type="file" accept=".py,text/x-python,text/plain" @change=${(/** @type {Event} */ e) => this.open(e)}></label>
      <button type="button" class="button small" data-bench="save" @click=${() => bench.save()}>${t('workbench.save')}</button>
      <button type="button" class="button small ${bench.isHunting ? 'on' : ''}" data-bench="judge" ?disabled=${bench.state !== 'running' && !bench.isHunting} @click=${() => bench.judge()}>${icon(bench.isHunting ? 'pause' : 'laws')} ${t(bench.isHunting ? 'workbench.judge.stop' : 'workbench.judge')}</button>
      <button type="button" class="button small" data-bench="link" ?disabled=${bench.state !== 'running'} @click=${() => this.link()}>${icon('link')} ${t('workbench.link')}</button>
    </div>`;
  }

  starts() {
    const {i18n} = this.bench.ctx;
    const {t} = i18n;
    const kept = drafts();
    const far = (/** @type {import('./labs.js').Brief} */ lab) =>
      t('workbench.start.lab', {title: lab.title[i18n.lang()], solved: countSolved(lab), of: lab.steps.length});
    return html`<option value="">${t('workbench.start')}</option>
      ${this.bench.labs.length ? html`<optgroup label=${t('workbench.start.labs')}>${this.bench.labs.map(lab => html`<option value=${addressOf(lab.name, '')}>${far(lab)}</option>`)}</optgroup>` : nothing}
      <optgroup label=${t('workbench.start.small')}>${STARTS.map(name => html`<option value=${name}>${t(`workbench.start.${name}`)}</option>`)}</optgroup>
      <optgroup label=${t('workbench.start.ours')}>${this.ours.map(name => html`<option value=${name}>${t(`protocol.${name}`)}</option>`)}</optgroup>
      ${kept.length ? html`<optgroup label=${t('workbench.start.drafts')}>${kept.map(({id, name, at}) => html`<option value=${`draft ${id}`}>${name}, ${timeText(at, i18n.lang())}</option>`)}</optgroup>` : nothing}`;
  }

  /** @param {HTMLSelectElement} select */
  async start(select) {
    const {value} = select;
    select.value = '';
    if (value.startsWith('#')) return this.bench.openLab(value);
    const draft = drafts().find(({id}) => value === `draft ${id}`);
    if (draft) return this.bench.replaceProgram(draft);
    return value ? this.bench.startWith(value) : undefined;
  }

  /** @param {Event} e */
  async open(e) {
    const file = pickedFile(e);
    if (!file) return;
    this.told = '';
    await this.bench.open(file).catch(problem => {
      this.told = problem.textIn?.(this.bench.ctx.i18n) ?? problem.message;
    });
    this.draw();
  }

  async link() {
    const {t} = this.bench.ctx.i18n;
    const address = await this.bench.link();
    if (!address) {
      this.bench.save();
      this.told = t('workbench.link.long');
    } else {
      history.replaceState(null, '', address);
      this.told = t((await copy(address, null)) ? 'workbench.link.copied' : 'workbench.link.shown');
    }
    this.draw();
  }

  /** @param {import('./bench.js').Hunt} hunt */
  hunted({runs, found, steps, done, moments = 0, small = {}}) {
    const {i18n} = this.bench.ctx;
    const what =
      found in UNWRITTEN ? i18n.t(UNWRITTEN[found]) : i18n.has(`law.${found}`) ? i18n.t(`law.${found}`) : found;
    if (found)
      return i18n.t(done ? (steps ? 'workbench.judge.found' : 'workbench.judge.alone') : 'workbench.judge.shortening', {
        what,
        steps,
      });
    if (this.bench.isLawless) return i18n.t('workbench.judge.lawless');
    if (!done)
      return i18n.t(runs ? 'workbench.judge.runs' : 'workbench.judge.small', {
        runs,
        moments: moments.toLocaleString(i18n.lang()),
      });
    return [small[i18n.lang()], i18n.t('workbench.judge.nothing', {runs})].filter(Boolean).join(' ');
  }

  foot() {
    const {bench} = this;
    const {t} = bench.ctx.i18n;
    const {mistake, state} = bench;
    const said = mistake
      ? mistake.line
        ? t('workbench.state.wrong', {line: mistake.line})
        : bench.words(mistake)
      : bench.why === 'endless' && state === 'ended'
        ? t('workbench.ended.endless')
        : t(`workbench.state.${state}`, {why: bench.why});
    return html`<div class="bench-foot">
      <p class="bench-state ${state}" data-announce><span>${said}</span>
        ${mistake?.line ? html`<button type="button" @click=${() => bench.editor.goTo(mistake.line)}>${t('workbench.goto')}</button>` : nothing}
        ${state === 'ended' ? html`<button type="button" @click=${() => bench.run()}>${t('workbench.again')}</button>` : nothing}
        <span class="bench-keys" data-announce="off">${t('workbench.keys')}</span></p>
      ${bench.hunt ? html`<p class="bench-hunt ${bench.hunt.found && 'found'}" data-announce=${bench.hunt.done ? 'result' : 'off'}>${this.hunted(bench.hunt)}</p>` : nothing}
      ${bench.isKept === false ? html`<p data-announce>${t('workbench.unkept')}</p>` : nothing}
      ${this.told ? html`<p data-announce>${this.told}</p>` : nothing}
      ${bench.printed.length ? html`<ol class="bench-printed" aria-label=${t('workbench.printed')}>${bench.printed.map(line => this.printedLine(line)).reverse()}</ol>` : nothing}</div>`;
  }

  /** A printed line, the latest first. Its node and moment lead there. @param {import('./bench.js').Printed} line */
  printedLine({text, node, time = 0, seq}) {
    const {i18n, playhead} = this.bench.ctx;
    const at = node
      ? html`<button type="button" @click=${() => playhead.seek({seq})}>${node} ${i18n.time(time)}</button> `
      : nothing;
    return html`<li>${at}${text}</li>`;
  }
}
