/** `/practice`: a question, the editor for one's own, and the overview of skills. */

import {BASE, homeAddress} from '../../core/base.js';
import {COPY_KEYS, copy} from '../../core/clipboard.js';
import {byId, enable, queryAll, startPage} from '../../pages/page.js';
import {Drill} from './drill.js';
import {advice, examLabel, todaysSession} from './session.js';
import {drawSkills, plan, whereTaught} from './skills.js';
import {addressOf, kindsOfPage} from './source.js';
import {progress} from '../progress/store.js';
import {isTaught} from '../progress/taught.js';
import {warnOfLoss} from '../progress/warning.js';

/** @param {'drill'|'choice'|'own'|'planner'} id */
function showSheet(id) {
  for (const sheet of queryAll('.pr-sheet')) sheet.hidden = sheet.id !== id;
}

class PracticePage {
  /** @param {import('../../core/i18n.js').I18n} i18n */
  constructor(i18n) {
    this.i18n = i18n;
    this.kinds = kindsOfPage();
    const chosen = this.kinds.find(({name}) => name === byId('drill').dataset.kind);
    this.drill = new Drill(this.kinds, chosen, i18n, () => this.draw());
    /** @type {Promise<import('./own.js').OwnQuestion>|undefined} */ this.own = undefined;
    /** @type {Promise<import('./planner.js').Planner>|undefined} */ this.planner = undefined;
    byId('skip').addEventListener('click', () => this.drill.next());
    byId('short').addEventListener('click', () => {
      this.closeOwn();
      this.drill.startSession();
    });
    byId('date').addEventListener('click', () => this.openPlanner());
    for (const button of queryAll('#ask, #choice-ask')) button.addEventListener('click', () => this.openOwn());
    byId('back').addEventListener('click', () => this.closeOwn());
    byId('share').addEventListener('click', () => this.drill.sheet && this.share(addressOf(this.drill.sheet), 'link'));
    byId('own-share').addEventListener('click', async () => this.share((await this.editor()).address, 'own-link'));
    queryAll('.pr-tools button, #date').forEach(enable);
    addEventListener('pageshow', () => this.catchUp());
    addEventListener('storage', () => this.catchUp());
    addEventListener('hashchange', () => this.followLink());
    this.followLink();
    this.drill.start();
    if (!byId('drill').hidden) this.showDrill();
    if (!chosen && !this.drill.isInSession) this.offerReview();
  }

  async offerReview() {
    if (!progress.names('lesson').length) return;
    const {reviewCard} = await import('../review/card.js');
    byId('today').before(await reviewCard(this.i18n, {needsPredictions: true}));
  }

  showDrill() {
    showSheet(this.drill.needsChoice ? 'choice' : 'drill');
  }

  /** A lesson may have taught the first skill meanwhile. */
  catchUp() {
    if (!byId('choice').hidden && !this.drill.needsChoice) this.drill.start();
    this.draw();
  }

  followLink() {
    if (!byId('own').hidden || history.state?.isOwn || /[#&](own|board)=/.test(location.hash)) this.openOwn();
  }

  /** Most visits never open it. */
  editor() {
    this.own ??= Promise.all([import('./own.js'), this.i18n.more('practice-editor')]).then(
      ([{OwnQuestion}]) => new OwnQuestion(this.kinds, this.i18n, () => this.drill.pending?.fingerprint),
    );
    return this.own;
  }

  /** It shows a link's question, or else what was entered before, the question just answered, or an example. */
  async openOwn() {
    showSheet('own');
    history.replaceState({...history.state, isOwn: true}, ''); // for a reload
    byId('own').scrollIntoView({block: 'start'});
    byId('own-title').focus({preventScroll: true});
    const {kind, sheet, pending} = this.drill;
    (await this.editor()).open(kind, location.hash.slice(1), pending ? null : sheet);
  }

  async openPlanner() {
    const close = (/** @type {boolean} */ starts) => {
      this.closeOwn();
      if (starts) this.drill.startSession();
      this.draw();
    };
    this.planner ??= Promise.all([import('./planner.js'), this.i18n.more('planner')]).then(
      ([{Planner}]) => new Planner(byId('planner'), this.kinds, this.i18n, close),
    );
    const planner = await this.planner;
    showSheet('planner');
    planner.open();
  }

  closeOwn() {
    const path = location.pathname.startsWith(`${BASE}/practice/own`) ? `${BASE}/practice` : location.pathname;
    history.replaceState({...history.state, isOwn: false}, '', path + location.search);
    this.showDrill();
    if (this.drill.needsChoice) byId('choice-title').focus();
    else this.drill.view.focus();
  }

  /** @param {string} address @param {string} place the id of the element that shows it */
  async share(address, place) {
    const link = Object.assign(document.createElement('code'), {textContent: homeAddress() + address});
    byId(place).replaceChildren(link);
    const isCopied = await copy(homeAddress() + address, link);
    link.before(this.i18n.t(isCopied ? 'practice.copied' : 'practice.copy', {keys: COPY_KEYS}), ' ');
  }

  draw() {
    const {kind, sheet, isInSession, onward} = this.drill;
    byId('skill').textContent = `${this.i18n.t(`practice.topic.${kind.topic}`)} · ${kind.title[this.i18n.lang()]}`;
    byId('plan').textContent =
      isInSession || (todaysSession() && !this.drill.chosen) ? '' : plan(progress.of('skill', kind.name), this.i18n);
    if (!byId('choice').hidden) this.showDrill();
    byId('untaught').replaceChildren(...(isTaught(kind) || isInSession ? [] : whereTaught(kind, this.i18n)));
    for (const link of queryAll('.pr-onward')) Object.assign(link, {hidden: !onward, href: onward});
    byId('begin').hidden = Boolean(onward);
    byId('share').hidden = !sheet;
    byId('link').textContent = '';
    drawSkills(this.kinds, this.i18n);
    warnOfLoss(byId('loss'), this.i18n);
    const {sentence, offer} = advice(this.kinds, kind, isInSession, this.i18n);
    const session = todaysSession();
    Object.assign(byId('done'), {hidden: !session, max: session?.of || 1, value: session?.asked.length ?? 0});
    byId('date').textContent = examLabel(this.i18n);
    byId('advice').textContent = sentence;
    byId('short').hidden = !offer;
    byId('short').textContent = offer;
  }
}

/** @type {PracticePage|undefined} */ let page;
startPage(({i18n}) => {
  page ??= new PracticePage(i18n);
  page.draw();
});
