/** The task of a lab's step: what is to be written, its rule, hints one by one, and whether it is right. */

import {BASE} from '../../core/base.js';
import {icon} from '../../core/dom.js';
import {html, nothing} from '../../../vendor/lit-html/lit-html.js';
import {assigned} from '../progress/assigned.js';
import {assignmentBar} from '../progress/barplace.js';
import {progress} from '../progress/store.js';
import {addressOf, readProgress, countSolved} from './labs.js';

/** @typedef {import('./bench.js').Bench} Bench */
/** How far the check is: see app/learn/labs/examine.py. @typedef {{passed: number, runs: number, broken: string, scenario: string, done: boolean}} Verdict */

/** In a narrower or lower window, the code, the task and what came of it do not fit together. */
const ROOMY_PX = {width: 700, height: 800};

/** Code stands between `backticks`. @param {string} text */
const prose = text => text.split('`').map((part, i) => (i % 2 ? html`<code>${part}</code>` : part));

export class Task {
  /** @param {Bench} bench @param {import('./labs.js').Lab} lab @param {string} id of the step */
  constructor(bench, lab, id) {
    this.bench = bench;
    this.lab = lab;
    this.id = id;
    this.step = lab.step[id];
    /** @type {Verdict|null} */ this.verdict = null;
    this.isFolded = false;
    this.showsAnswer = false;
    this.assignment = assigned ? assignmentBar(bench.ctx.i18n, `lab:${lab.name}/${id}`) : nothing;
  }

  get ownRecord() {
    return readProgress(this.lab.name, this.id);
  }
  get isChecking() {
    return Boolean(this.verdict && !this.verdict.done);
  }
  get isSolved() {
    return Boolean(this.verdict?.done && !this.verdict.broken);
  }
  get address() {
    return addressOf(this.lab.name, this.id);
  }

  /** The step after this one; after the last, the first that was left out. */
  get nextStep() {
    const {steps, name} = this.lab;
    return steps[steps.indexOf(this.id) + 1] ?? steps.find(id => !readProgress(name, id).solved);
  }

  /** The lab after this one that is not solved yet. */
  get nextLab() {
    const {labs} = this.bench;
    const after = labs.findIndex(({name}) => name === this.lab.name) + 1;
    return [...labs.slice(after), ...labs.slice(0, after)].find(lab => countSolved(lab) < lab.steps.length);
  }

  /** What was written here before, else what one begins with; the first check plays. */
  get initialProgram() {
    return {
      name: this.lab.name,
      source: this.ownRecord.source ?? this.step.source[this.bench.ctx.i18n.lang()],
      scenario: this.step.scenario,
    };
  }

  /** @param {Partial<import('../progress/kinds.js').Lab>} change */
  keep(change) {
    return progress.note('lab', `${this.lab.name}/${this.id}`, change);
  }

  /** Asks whether what runs is right, or stops asking. */
  async check() {
    this.isFolded ||= innerWidth < ROOMY_PX.width || innerHeight < ROOMY_PX.height;
    this.verdict = this.isChecking ? null : {passed: 0, runs: 0, broken: '', scenario: '', done: false};
    this.bench.draw();
    if (this.verdict && !(await this.bench.isCurrent())) {
      this.verdict = null;
      return this.bench.draw();
    }
    return this.bench.ask('check', {name: this.lab.name, step: this.verdict ? this.id : ''});
  }

  /** What fails plays on the stage. @param {Verdict} verdict */
  judged(verdict) {
    if (!this.isChecking) return undefined;
    this.verdict = verdict;
    if (this.isSolved) progress.attempt('lab', `${this.lab.name}/${this.id}`, {solved: true}, {passed: true});
    if (!verdict.done || !verdict.scenario) return this.bench.draw();
    return this.bench.direct(verdict.scenario);
  }

  /** What was found may no longer be so; what went wrong stays to be read. */
  onChange() {
    if (!this.verdict?.broken) this.verdict = null;
  }

  // -- what is seen --------------------------------------------------------------------------------------------

  draw() {
    const {bench, lab, step} = this;
    const {i18n} = bench.ctx;
    const {t} = i18n;
    const words = step.texts[i18n.lang()];
    return html`<section class="bench-task" aria-label=${t('workbench.lab')}>
      <div class="task-head"><h2>${lab.title[i18n.lang()]}</h2>
        <button type="button" aria-expanded=${String(!this.isFolded)} @click=${() => {
          this.isFolded = !this.isFolded;
          bench.draw();
        }}>${t(this.isFolded ? 'workbench.lab.unfold' : 'workbench.lab.fold')}</button></div>
      <nav class="task-steps" aria-label=${t('workbench.lab.steps')}>${lab.steps.map((id, i) => this.link(id, i + 1))}</nav>
      ${this.isFolded ? nothing : html`<p>${prose(words.task)}</p><p class="task-rule"><b>${t('workbench.lab.rule', {section: step.section})}</b> ${prose(words.rule)}</p>${this.hints(words.hints)}`}
    </section>`;
  }

  /** Below the code. */
  foot() {
    const {bench, step} = this;
    const {i18n} = bench.ctx;
    const {t} = i18n;
    return html`${this.assignment}<div class="task-foot">
      <div><button type="button" class="button ${this.isSolved ? '' : 'primary'}" data-bench="check" ?disabled=${bench.state !== 'running' && !this.isChecking} @click=${() => this.check()}>${icon(this.isChecking ? 'pause' : 'laws')} ${t(this.isChecking ? 'workbench.judge.stop' : 'workbench.lab.check')}</button>
        ${this.isSolved ? this.onwards() : nothing}
        ${this.ownRecord.source ? html`<button type="button" class="button" @click=${() => this.again()}>${t('workbench.lab.again')}</button>` : nothing}</div>
      <p class="task-said ${this.isSolved ? 'good' : this.verdict?.broken ? 'wrong' : ''}" data-announce>${this.verdictText(step.texts[i18n.lang()])}</p>
    </div>`;
  }

  /** What comes next: a step, another lab, or where all lessons and labs are. */
  onwards() {
    const {bench, lab, nextStep: next, nextLab} = this;
    const {i18n} = bench.ctx;
    const button = (/** @type {string} */ words, /** @type {() => void} */ open) =>
      html`<button type="button" class="button primary" data-bench="next" @click=${open}>${words}</button>`;
    if (next) return button(i18n.t('workbench.lab.next'), () => bench.openStep(lab, next));
    if (nextLab)
      return button(i18n.t('workbench.lab.other', {title: nextLab.title[i18n.lang()]}), () =>
        bench.openLab(addressOf(nextLab.name, '')),
      );
    return html`<a href=${`${BASE}/lessons`}>${i18n.t('workbench.lab.all')}</a>`;
  }

  /** @param {string} id @param {number} number */
  link(id, number) {
    const {lab, bench} = this;
    const {i18n} = bench.ctx;
    const isDone = readProgress(lab.name, id).solved;
    return html`<a href=${addressOf(lab.name, id)} aria-current=${id === this.id ? 'step' : nothing} class=${isDone ? 'done' : ''}
      @click=${(/** @type {Event} */ e) => {
        e.preventDefault();
        bench.openStep(lab, id);
      }}>${number} ${lab.step[id].texts[i18n.lang()].title}${isDone ? html` <span aria-label=${i18n.t('workbench.lab.solved')}>✓</span>` : nothing}</a>`;
  }

  /** One more each time; after the last, the piece as it is right. @param {string[]} hints */
  hints(hints) {
    const {t} = this.bench.ctx.i18n;
    const shown = Math.min(this.ownRecord.hints, hints.length);
    const more = () => {
      if (shown < hints.length) this.keep({hints: shown + 1});
      else this.showsAnswer = !this.showsAnswer;
      this.bench.draw();
    };
    const next =
      shown < hints.length
        ? t('workbench.lab.hint', {number: shown + 1, of: hints.length})
        : t(this.showsAnswer ? 'workbench.lab.answer.hide' : 'workbench.lab.answer');
    return html`${shown ? html`<ol class="task-hints">${hints.slice(0, shown).map(hint => html`<li>${prose(hint)}</li>`)}</ol>` : nothing}
      ${this.showsAnswer ? html`<pre class="task-answer">${this.step.answer}</pre>` : nothing}
      <button type="button" class="task-more" @click=${more}>${next}</button>`;
  }

  /** @param {import('./labs.js').StepWords} words */
  verdictText(words) {
    const {verdict, step, bench} = this;
    const {i18n} = bench.ctx;
    if (!verdict) return '';
    const {passed, runs, broken, done} = verdict;
    if (broken && !done) return i18n.t('workbench.lab.shortening');
    if (broken)
      return (
        words.check[broken] ??
        (i18n.has(`law.${broken}`)
          ? i18n.t('workbench.lab.law', {what: i18n.t(`law.${broken}`)})
          : broken === 'linearizable'
            ? i18n.t('workbench.lab.law', {what: i18n.t('hunt.answers')})
            : broken)
      );
    if (done) return this.nextStep ? words.done : i18n.t('workbench.lab.end', {done: words.done});
    return passed < step.checks
      ? i18n.t('workbench.lab.checks', {passed, of: step.checks})
      : i18n.t('workbench.lab.judge', {runs, of: step.runs});
  }

  /** From the beginning of this step. */
  again() {
    this.keep({source: undefined});
    this.bench.openStep(this.lab, this.id);
  }
}
