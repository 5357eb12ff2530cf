/** The wall: the stage, what is asked, and how to join, in type that is read from the last row. */

import {html, nothing} from '../../../vendor/lit-html/lit-html.js';
import {isClaim} from '../../core/claims.js';
import {deadlineText} from '../../core/dates.js';
import {WallClicker} from './clicker.js';
import {Display} from './display.js';
import {Due} from './due.js';
import {experimentTitle} from './experiment.js';
import {lobby} from './lobby.js';
import {breakAddress, isLocal, waysIn, whenPhonesAreLetIn} from './waysin.js';
import {inWords, nameOf} from './model.js';
import {questionText, answerCount, forClass, results} from './question.js';
import {nodesVotes} from './teams.js';
import {Turns} from './turns.js';
import {voicesOnWall} from './voices.js';
import {solutionCard, taskOf, wordElements} from './words.js';

/** @import {Question, Says, Step} from './wire.js' */
/** @import {Desk} from './desk.js' */
export {Desk} from './desk.js';

/** How large a question is written: as large as there is room for it and for how to join. */
const SIZES = [1, 0.95, 0.9, 0.85, 0.8, 0.7, 0.6, 0.5];
/** What needs a column beside the figure. Without it, the figure has the whole width. */
const IN_COLUMN = ':scope > :not(.k-join, .k-detour, .k-line, .k-full-screen), .k-grow[aria-expanded="true"]';
/** The parts of a question, in the order in which they are read. Once somebody has answered or the lead has pressed on, the first ones wait no longer.
 * A prediction's never do, because its first sentences only repeat the picture. */
const FIRST = {
  text: '.k-question .k-piece',
  answers: ':is(.k-options, .k-results)',
  reason: '.k-why .k-piece:first-child',
};
const PARTS = {...FIRST, count: '.k-count', why: '.k-why .k-piece + .k-piece', chance: '.k-results ~ .k-note'};

/** @param {Question|null} q */
const isUnderWay = q => Boolean(q?.count || q?.predicts) || q?.phase === 'revealed';

export class ProjectorView {
  /** @param {Desk} desk */
  constructor(desk) {
    this.desk = desk;
    this.clicker = new WallClicker(desk);
    this.display = new Display(desk);
    this.turns = new Turns(
      desk,
      PARTS,
      name => name in FIRST && (isUnderWay(desk.model.question) || Boolean(desk.model.everybody.warning)),
    );
    /** Whether the code for cameras is large; until somebody touches it, as long as nobody is here. @type {boolean|null} */
    this.large = null;
    /** Once a course's class has ended. @type {Due|null} */ this.due = null;
    /** Fetched when the driver first opens a shell or a znode. @type {typeof import('./zookeeper-cards.js')|null} */
    this.cards = null;
    desk.model.subscribe(what => what === 'place' && this.followOpened());
    whenPhonesAreLetIn(join => Object.assign(desk, {join}).draw());
    addEventListener('resize', () => this.fit());
  }

  enterRoom() {
    const {desk} = this;
    desk.ctx.playhead.addView({draw: (_, {seq}) => seq && this.opened && desk.draw()});
    this.followOpened();
  }

  /** The driver's place, if a shell or a znode is open there. */
  get opened() {
    const {place} = this.desk.model;
    return place?.shell || place?.znode ? place : null;
  }

  async followOpened() {
    const {desk, opened} = this;
    if (opened && !this.cards) {
      const loading = Promise.all([import('./zookeeper-cards.js'), desk.ctx.i18n.more('zookeeper')]);
      [this.cards] = await loading.catch(() => [null]); // offline: tried again with the next place
    }
    if (!this.cards) return;
    desk.ctx.selection.set({opened: this.opened?.znode ?? ''});
    desk.draw();
  }

  /** Nobody scrolls a wall. Gaps and how to join give way before the question's type does. */
  fit() {
    if (!this.desk.model.everybody) return;
    const {root, layout} = this.desk;
    const hasColumn = root.querySelector(IN_COLUMN) || layout.asking || layout['no-cluster'] || layout.ended;
    document.body.classList.toggle('join-below', !hasColumn);
    const asked = /** @type {HTMLElement|null} */ (root.querySelector('.k-asked, .k-solution, .k-due, .k-opened'));
    root.classList.remove('tight');
    if (!asked) return;
    asked.style.zoom = '1';
    root.classList.toggle('tight', root.scrollHeight > root.clientHeight);
    for (const size of SIZES) {
      asked.style.zoom = String(size);
      if (root.scrollHeight <= root.clientHeight) return;
    }
  }

  /** Small once the class is in, and at a touch the other way round. @param {Says['class']} e */
  code({here, id}) {
    const {ctx, join} = this.desk;
    if (isLocal(join)) return nothing;
    const large = this.large ?? !here;
    const turn = () => {
      this.large = !large;
      this.desk.draw();
    };
    return html`<button type="button" class="k-grow" aria-expanded=${String(large)} @click=${turn}>${waysIn({ctx, join, id}, 200)}</button>`;
  }

  /** @param {Step} step */
  challenge(step) {
    const {ctx, model} = this.desk;
    const {t} = ctx.i18n;
    return html`<section class="card k-card k-asked"><p class="k-note">${t('class.challenge')}</p><p class="k-question">${wordElements(taskOf(step, ctx.i18n), ctx)}</p>
      <p class="k-count">${t('class.challenge.count', model.solvedCount(step.id))}</p></section>`;
  }

  detour() {
    const {agenda, ctx} = this.desk;
    return html`<p class="card k-card k-detour" data-announce="story">${ctx.i18n.t(agenda.teaches ? 'class.detour.wall.lesson' : 'class.detour.wall.plan')}</p>`;
  }

  /** The code still works. @param {Says['class']} e */
  homework({code, skills, until}) {
    const {ctx, join} = this.desk;
    const {t} = ctx.i18n;
    const key = skills ? 'class.assigned.until' : 'class.home.until';
    return html`<section class="k-join" aria-label=${t('class.at')}><p class="k-address"><span>${t(key, {count: skills, day: deadlineText(until, ctx.i18n)})}</span> <b>${breakAddress(join)}</b></p>
      <p class="k-code" translate="no">${code}</p></section>`;
  }

  template() {
    return html`${this.content()}${this.display.template()}`;
  }

  /** Returns the title of the current *Show me…* demonstration for the picture's corner, because the projector's page
   * has no header to show it. */
  claimTitle() {
    const {ctx, model, stage} = this.desk;
    if (!stage || !isClaim(ctx.store) || !model.everybody.cluster || model.question) return nothing;
    return html`<h2 class="k-claim">${ctx.store.room.title?.[ctx.i18n.lang()]}</h2>`;
  }

  content() {
    const {model, ctx} = this.desk;
    const e = model.everybody;
    if (!e) return nothing;
    if (e.waits) return lobby(this.desk);
    const {t} = ctx.i18n;
    const q = e.ended ? null : model.question;
    if (e.ended && document.body.dataset.coursePage) this.due ??= new Due(this.desk);
    const note = e.warning;
    return html`${e.detour && !q?.predicts && !model.screen.experiment ? this.detour() : nothing}${experimentTitle(this.desk)}${this.claimTitle()}${
      q?.practice
        ? (this.desk.practice?.wallCard() ?? nothing)
        : q
          ? html`<section class="card k-card k-asked">${questionText(q, ctx.i18n, true)}
        ${q.kind === 'choices' && q.phase !== 'revealed' ? html`<ol class="k-options" role="list">${q.choices.map((_, i) => html`<li>${inWords(q, String(i))}</li>`)}</ol>` : nothing}
        ${q.phase === 'revealed' ? results(forClass(q), ctx.i18n) : answerCount(q, ctx.i18n)}</section>`
          : nothing
    }
      ${note && !e.ended ? html`<p class="k-line k-for-lead">${t(note)}</p>` : nothing}
      ${q || e.ended ? nothing : html`${solutionCard(this.desk)}${this.desk.agenda.break()}${voicesOnWall(this.desk)}${nodesVotes(this.desk)}`}
      ${q || e.ended || !this.opened ? nothing : this.cards?.zookeeperCard(ctx, this.opened)}
      ${!q && this.desk.trial.step ? this.challenge(this.desk.trial.step) : nothing}
      ${
        e.ended
          ? html`<p class="k-over">${t('class.over')}</p>${this.due?.template() ?? nothing}${e.until > model.serverTime && (e.skills || e.hasLessons) ? this.homework(e) : nothing}`
          : html`<section class="k-join" aria-label=${t('class.at')}>
        <p class="k-address"><span>${t('class.at')}</span> <b>${breakAddress(this.desk.join)}</b></p>
        <p class="k-code" translate="no"><span class="hidden">${t('class.code')}</span>${e.code}</p>
        ${this.code(e)}
        <p class="k-people">${t('class.here', {count: e.here})}${e.driver ? html` · ${t('class.driver.other', {name: nameOf(e.driver, ctx.i18n)})}` : nothing}</p></section>`
      }`;
  }
}
