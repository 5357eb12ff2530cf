/** Plays a scenario up to a moment, so that the picture rests on the evidence before the run repairs it. */

import {html} from '../../../vendor/lit-html/lit-html.js';
import {teachWords} from '../../core/words.js';
import {Player} from '../../figure/player/player.js';
import {changesOfBalance, latestAnswers} from './answers.js';

export class ExcerptPlayer extends Player {
  untilUs = Infinity;
  /** In a run without a rule, the client that is harmed. */
  victim = '';
  /** @type {import('./prediction.js').Prediction|undefined} */ prediction;
  counting = () => (/** @type {import('../../types.js').Shown} */ shown) => this.answers(shown);

  /** @param {string} name */
  async recording(name) {
    const run = await super.recording(name);
    const now = Math.min(run.now, this.untilUs, this.prediction?.untilUs ?? Infinity);
    const picture = this.victim && run.services.zookeeper ? 'tree' : run.picture;
    return {...run, picture, now, events: run.events.filter(([, time]) => time <= now)};
  }

  /** @param {import('../../core/wire.js').Recording} run @param {import('../../types.js').Ctx} ctx */
  open(run, ctx) {
    teachWords(ctx);
    super.open(run, ctx);
    this.root.removeAttribute('aria-busy');
  }

  /** Loads the rest of a run that has stopped for a question. @param {number} time */
  async playOnFrom(time) {
    await this.load();
    const {show} = this;
    if (!show) return;
    show.isAnnounced = true;
    show.grow(show.beats, show.end, time);
  }

  get showsEnd() {
    const {show, prediction} = this;
    return Boolean(show?.isLast && show.hasMoved && show.end.time > 1000 * (prediction?.asked.at_ms ?? 0));
  }

  get words() {
    return this.prediction?.words || super.words;
  }

  changed() {
    super.changed();
    this.prediction?.draw();
  }

  /** @param {import('../../types.js').Shown} shown */
  answers({view}) {
    const {run, victim, i18n} = this;
    if (!run || !view?.nodes[victim]) return '';
    const clients = Object.keys(view.nodes).filter(id => view.nodes[id].client);
    const told = latestAnswers(run, view, clients, i18n);
    const harmful = this.showsEnd && told.findLast(({client}) => client === victim);
    const items = told.map(
      it => html`<li class=${it === harmful ? 'is-harmed' : ''}><b>${it.client}</b> ${it.text}</li>`,
    );
    const balances = changesOfBalance(run, view).map(it => html`<span>${it}</span>`);
    if (balances.length) items.push(html`<li class="tp-balances">${balances}</li>`);
    return html`<ol class="tp-told" aria-label=${i18n.t('topics.told')}>${items}</ol>`;
  }
}
