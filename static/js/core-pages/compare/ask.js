/** Two questions lead to one protocol, and to the failure that hurts it most: it is played at once. */

import {html, render} from '../../../vendor/lit-html/lit-html.js';
import {teachWords} from '../../core/words.js';
import {Player} from '../../figure/player/player.js';
import {speakScenes} from '../../figure/player/scenes.js';
import {queryAll, byId} from '../../pages/page.js';

/** @typedef {{ask: string, answers: Record<string, string|Question>}} Question an answer is a protocol, or asks on */

/** @type {Question} */
const FIRST = {
  ask: 'what',
  answers: {
    transaction: {ask: 'wait', answers: {may: '2pc', never: '3pc'}},
    value: 'paxos',
    order: {ask: 'who', answers: {own: 'raft', service: 'zookeeper'}},
    writable: 'quorum',
  },
};

export class Ask {
  /** @param {import('../../types.js').Ctx['i18n']} i18n */
  constructor(i18n) {
    this.i18n = i18n;
    this.worst = JSON.parse(queryAll('.c-ask')[0].dataset.worst ?? '{}');
    /** @type {string[]} What has been answered so far. */
    this.answers = [];
    /** @type {Player|null} */
    this.player = null;
  }

  /** @param {number} depth @param {string} answer */
  choose(depth, answer) {
    this.answers = [...this.answers.slice(0, depth), answer];
    this.draw();
    const found = this.protocolFound();
    this.player?.hold();
    byId('worst').hidden = !found;
    if (!found) return;
    const run = this.worst[found];
    this.player ??= new Player(byId('worst'), this.i18n, [run]);
    Object.assign(this.player, {choices: [run], touched: false});
    this.player
      .load(run.name)
      .then(() => {
        if (this.player?.ctx) teachWords(this.player.ctx);
        this.player?.see(true);
      })
      .catch(() => {}); // the words stand without it
  }

  /** The questions so far, each with its answers. @returns {Question[]} */
  questionsSoFar() {
    const asked = [FIRST];
    for (const answer of this.answers) {
      const next = asked[asked.length - 1].answers[answer];
      if (typeof next === 'object') asked.push(next);
    }
    return asked;
  }

  /** The protocol to which the answers lead, or "". */
  protocolFound() {
    const asked = this.questionsSoFar();
    const last = asked[asked.length - 1].answers[this.answers[asked.length - 1]];
    return typeof last === 'string' ? last : '';
  }

  draw() {
    const {t} = this.i18n;
    const found = this.protocolFound();
    const [first, ...more] = this.questionsSoFar().map(
      ({ask, answers}, depth) => html`
      <fieldset class="c-question"><legend data-announce>${t(`compare.ask.${ask}`)}</legend>${Object.keys(answers).map(
        answer => html`
        <button type="button" class="chip f-choice" aria-pressed=${this.answers[depth] === answer} @click=${() => this.choose(depth, answer)}>${t(`compare.ask.${ask}.${answer}`)}</button>`,
      )}
      </fieldset>`,
    );
    render(
      html`${first}<div class="c-next">${more}
      ${
        found &&
        html`<h2 class="c-found" data-announce><a href="#${found}">${t(`protocol.${found}`)}</a></h2>
        <p>${t(`compare.${found}.problem`)} ${t('compare.ask.worst')}</p>`
      }</div>`,
      byId('questions'),
    );
    speakScenes(this.player ? [this.player] : []);
  }
}
