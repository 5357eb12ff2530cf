/** The History tab: what the clients asked and heard, as bars in time, and whether one order explains it. */

import {html, nothing, render} from '../../../vendor/lit-html/lit-html.js';
import {withTerms} from '../../core/terms.js';
import {Asked, progress} from './asked.js';
import {operationsBefore, isOpen, layOut, overlapping} from '../../figure/history/bars.js';
import {barShape, laneShape} from '../../figure/history/shapes.js';
import {drawShapes} from '../../figure/board/shapes.js';
import {moment} from '../../figure/format.js';
import {onPress, set, svg} from '../../core/dom.js';
import {whileVisible} from './visible.js';
import {eventLink, goToEvent} from './eventlink.js';

/** @import {Ctx, Shown} from '../../types.js' */
/** @import {Shape} from '../../figure/board/shapes.js' */
/** @typedef {import('../../figure/history/bars.js').Operation} Operation */
/** @typedef {{guarantee: string, read: number, wanted: number}} Breach */
/** @typedef {{key: string, operation: number, possible: (string|null)[], core: number[], whateverBefore: boolean}} Refusal */

const LANE = 30;
const GUTTER = 30;
const TYPE = 12;

/** @param {number} lane */
const middleOf = lane => (lane + 0.5) * LANE;

/** @param {HTMLElement} root @param {Ctx} ctx */
export function mountHistory(root, ctx) {
  root.classList.add('p-panel', 'p-history');
  const panel = new HistoryPanel(root, ctx);
  return {draw: whileVisible(root, shown => panel.draw(shown))};
}

class HistoryPanel {
  /** @param {HTMLElement} root @param {Ctx} ctx */
  constructor(root, ctx) {
    this.root = root;
    this.ctx = ctx;
    this.service = '';
    /** @type {Shown|null} */ this.shown = null;
    this.asked = new Asked(ctx.store, () => this.shown && this.draw(this.shown));
    this.drawing = svg('svg', {class: 'p-bars', role: 'group'});
    const go = onPress((/** @type {any} */ e) => {
      const seq = e.target.closest('[data-seq]')?.dataset.seq;
      if (seq) goToEvent(ctx, Number(seq));
    });
    for (const kind of ['click', 'keydown']) this.drawing.addEventListener(kind, go);
  }

  /** @param {Shown} shown */
  draw(shown) {
    this.shown = shown;
    const judged = this.services();
    if (!judged.includes(this.service)) this.service = judged[0] ?? '';
    if (this.service) this.ask(shown);
    render(
      this.service ? this.panel(shown, judged) : html`<p class="p-empty">${this.ctx.i18n.t('history.notjudged')}</p>`,
      this.root,
    );
  }

  /** Whose clients put and get values. */
  services() {
    const {services} = this.ctx.store;
    return Object.keys(services).filter(name => {
      const operations = services[name].operations ?? {};
      return !services[name].server && ['put', 'get'].every(op => op in operations);
    });
  }

  /** @param {Shown} shown */
  ask(shown) {
    const {service} = this;
    const path = `linearizability?${new URLSearchParams({service})}`;
    this.asked.want(path, `${this.ctx.store.branch} ${service}`, progress(shown));
  }

  /** @param {Shown} shown @param {string[]} judged */
  panel(shown, judged) {
    const {t} = this.ctx.i18n;
    const {answer, failed} = this.asked;
    const choice = judged.length > 1 ? this.choice(judged) : nothing;
    if (!answer) return html`${choice}<p class="p-empty">${t(failed ? 'history.failed' : 'history.loading')}</p>`;
    /** @type {Operation[]} */
    const history = answer.history;
    const called = operationsBefore(history, shown.seq);
    /** @type {Refusal[]} */
    const refusals = answer.refusals.filter((/** @type {Refusal} */ r) => !isOpen(history[r.operation], shown.seq));
    return html`${choice}${this.verdict(answer, called, refusals)}
      ${called.length ? this.bars(history, shown, refusals) : html`<p class="p-empty">${t('history.none')}</p>`}
      ${refusals.map(refusal => this.refusal(history, refusal))}
      ${answer.sessions.filter((/** @type {Breach} */ b) => !isOpen(history[b.read], shown.seq)).map((/** @type {Breach} */ b) => this.breach(history, b))}
      ${answer.first > 1 ? html`<p class="p-aside">${t('history.window', {first: answer.first})}</p>` : nothing}
      <p class="p-aside">${withTerms(t('history.about'), this.ctx.i18n)}</p>`;
  }

  /** @param {string[]} judged */
  choice(judged) {
    const {t} = this.ctx.i18n;
    const choose = (/** @type {string} */ name) => {
      this.service = name;
      if (this.shown) this.draw(this.shown);
    };
    return html`<p class="p-segments" role="group">${judged.map(
      name => html`<button type="button" class="button small"
      aria-pressed="${name === this.service}" @click=${() => choose(name)}>${t(`protocol.${name}`)}</button>`,
    )}</p>`;
  }

  /** @param {any} answer @param {number[]} called @param {Refusal[]} refusals */
  verdict(answer, called, refusals) {
    const {t} = this.ctx.i18n;
    const keys = new Set(called.map(number => answer.history[number].command.key)).size;
    const kind = refusals.length ? 'broken' : answer.givenUp.length ? 'gaveup' : 'linearizable';
    return html`<p class="p-lead ${refusals.length ? 'bad' : 'good'}">${t(`history.${kind}`, {
      operations: called.length,
      keys,
      given: answer.givenUp,
    })}</p>`;
  }

  /** @param {Operation[]} history @param {Shown} shown @param {Refusal[]} refusals */
  bars(history, shown, refusals) {
    const refused = new Set(refusals.map(r => r.operation));
    const core = new Set(refusals.flatMap(r => r.core));
    const {lanes, bars, from, to} = layOut(history, shown, [...refused, ...core]);
    const lookOf = (/** @type {{number: number}} */ {number}) =>
      refused.has(number) ? 'refused' : core.has(number) ? 'core' : '';
    const width = Math.max(240, this.root.clientWidth);
    const x = (/** @type {number} */ time) => GUTTER + ((time - from) / (to - from)) * (width - GUTTER - 2);
    const heads = lanes.flatMap((name, lane) => [
      /** @type {Shape} */ (['text', {key: name, class: 'p-bars-name', x: 0, y: middleOf(lane)}, name]),
      laneShape(name, GUTTER, width, middleOf(lane)),
    ]);
    const drawn = bars.map(bar => this.bar(bar, lookOf(bar), x(bar.from), Math.max(3, x(bar.to) - x(bar.from))));
    set(this.drawing, {width, height: lanes.length * LANE, 'aria-label': this.ctx.i18n.t('history.title')});
    drawShapes(this.drawing, [...heads, ...drawn], false);
    return html`${this.drawing}
      <ol class="hidden" aria-label=${this.ctx.i18n.t('history.list')}>${bars.map(
        bar => html`<li>${this.line(bar, bars, lookOf(bar))}</li>`,
      )}</ol>`;
  }

  /** What a bar's place, length and colour say. @param {import('../../figure/history/bars.js').Bar} bar
   * @param {import('../../figure/history/bars.js').Bar[]} bars @param {string} look */
  line(bar, bars, look) {
    const {t} = this.ctx.i18n;
    const others = overlapping(bar, bars).map(one => bars.indexOf(one) + 1);
    const params = {...this.paramsOf(bar.operation), from: moment(bar.from), to: moment(bar.to)};
    return [
      t(bar.open ? 'history.list.open' : 'history.list.done', params),
      others.length ? t('history.list.overlaps', {others: others.join(', ')}) : '',
      look && t(`history.list.${look}`),
    ].join(' ');
  }

  /** @param {import('../../figure/history/bars.js').Bar} bar @param {string} look @param {number} left @param {number} width */
  bar(bar, look, left, width) {
    const label = this.spokenText(bar.operation, bar.open);
    const place = {x: left, y: middleOf(bar.lane), width, height: LANE - 8};
    const seq = bar.open ? bar.operation.called : Number(bar.operation.returned);
    const button = {role: 'button', tabindex: 0, 'aria-label': `${bar.operation.process}: ${label}`, 'data-seq': seq};
    const shape = barShape(bar, place, [[label]], TYPE, {...button, class: `p-op ${look}`});
    return /** @type {Shape} */ ([...shape, ['title', {}, label]]);
  }

  /** @param {Operation[]} history @param {Refusal} refusal */
  refusal(history, refusal) {
    const {t} = this.ctx.i18n;
    const culprit = history[refusal.operation];
    const params = {
      key: refusal.key,
      ...this.paramsOf(culprit),
      possible: refusal.possible
        .slice(0, 8)
        .map(value => this.value(value))
        .join(t('history.or')),
    };
    return html`<section class="p-refusal"><p>${t('history.refused', params)} ${refusal.possible.length ? t('history.possible', params) : nothing}</p>
      ${
        refusal.core.length
          ? html`<p>${t(refusal.whateverBefore ? 'history.core' : 'history.core.start', params)}</p>
        <ul role="list">${refusal.core.map(number => this.operationRow(history[number]))}</ul>`
          : this.operationRow(culprit)
      }</section>`;
  }

  /** A session guarantee that is broken. @param {Operation[]} history @param {Breach} breach */
  breach(history, {guarantee, read, wanted}) {
    const {t} = this.ctx.i18n;
    const [found, missed] = [history[read], history[wanted]];
    return html`<section class="p-refusal"><p>${t('history.session', {
      guarantee: t(`law.quorum-${guarantee}`),
      ...this.paramsOf(found),
      writer: missed.process,
      wanted: operationText(missed),
    })}</p>
      <ul role="list">${this.operationRow(missed)}${this.operationRow(found)}</ul></section>`;
  }

  /** @param {Operation} o */
  operationRow(o) {
    const [called, returned] = [o.called, Number(o.returned)].map(seq => eventLink(this.ctx, seq));
    return html`<li>${o.process}: ${this.spokenText(o, false)} · ${called} – ${returned}</li>`;
  }

  /** What a sentence says of it. @param {Operation} o */
  paramsOf(o) {
    const when = `${moment(o.begun ?? 0)} – ${moment(o.ended ?? 0)}`;
    return {process: o.process, operation: operationText(o), result: this.value(o.result), when};
  }

  /** @param {Operation} o @param {boolean} open */
  spokenText(o, open) {
    return open ? `${operationText(o)} …` : `${operationText(o)} → ${this.value(o.result)}`;
  }

  /** @param {string|null|undefined} value */
  value(value) {
    return value === null || value === undefined ? this.ctx.i18n.t('history.nothing') : value;
  }
}

/** @param {Operation} o */
const operationText = ({command}) => [command.op, command.key, command.value].filter(Boolean).join(' ');
