/** The calculator: what it is set to, and everything that follows from it, drawn while somebody moves a slider. */

import {html, nothing, render} from '../../../vendor/lit-html/lit-html.js';
import {queryAll, byId} from '../../pages/page.js';
import {freshChart, latencyChart, valueAt} from './charts.js';
import {Unreadable} from '../../core/unreadable.js';
import {CLASSICS, available, mayFail, minutesAYear, probabilityOfMissing, unavailable} from './formulas.js';
import {outage, percent, percentOfTrials, time} from './numbers.js';
import {liveAddress, tabAddress} from '../playground/addresses.js';
import {Card, sets} from './card.js';
import {comparison} from './comparison.js';
import {NAMES, SYSTEMS, fitOf, fromLink, parseValue, toLink} from './settings.js';
import {Trials} from './trials.js';
import {ALONG, PERCENTS} from './wars.js';

/** @import {Name, Settings} from './settings.js' */
/** @typedef {import('./wars.js').Summary} Summary */

export const TRIALS = 100_000;
/** Marks the place of a figure in a sentence. */
const FIGURE = '\uFFFC';
/** Where the slider of p can stand. */
const RISKS = [0, 0.0001, 0.001, 0.002, 0.005, 0.01, 0.02, 0.05, 0.1, 0.15, 0.2, 0.3, 0.4, 0.5];

export class Calculator {
  /** @param {import('../../core/i18n.js').I18n} i18n */
  constructor(i18n) {
    this.i18n = i18n;
    const {settings, wrong} = fromLink(new URLSearchParams(location.search));
    this.settings = settings;
    this.wrong = wrong;
    /** The room that the address names. */
    this.namedRoom = new URLSearchParams(location.search).get('room')?.trim() ?? '';
    /** The room in which a setting can be tried, or ''. */
    this.room = this.namedRoom || (byId('q-form').dataset.live ?? '');
    /** What was typed and cannot be; it stays until it is mended. @type {Map<Name, string>} */
    this.typed = new Map([...wrong.keys()].map(name => [name, new URLSearchParams(location.search).get(name) ?? '']));
    /** For each setting, once it is shown. @type {Trials[]} */ this.trials = [];
    /** @type {(Summary|null)[]} */ this.summaries = [];
    this.t = (/** @type {string} */ key, params = {}) => i18n.t(key, params);
    this.cards = [
      new Card(byId('q-first'), this.t, what => this.change(what)),
      new Card(byId('q-second'), this.t, what => this.changeSecond(what)),
    ];
    byId('q-levels').append(this.cards[0].formula.el); // it stays in sight above the figures
    byId('q-second').prepend(this.cards[1].formula.el);
  }

  start() {
    for (const field of queryAll('#q-form [data-name]'))
      field.addEventListener('input', () => this.fieldMoved(/** @type {HTMLInputElement} */ (field)));
    byId('q-form').addEventListener('submit', e => e.preventDefault());
    byId('q-compare').addEventListener('click', () => this.toggleSecond());
    new ResizeObserver(() => this.drawCurves()).observe(byId('q-fresh'));
    addEventListener('popstate', () => this.change(fromLink(new URLSearchParams(location.search)).settings));
    this.count();
  }

  /** @param {HTMLInputElement} field */
  fieldMoved(field) {
    const name = /** @type {Name} */ (field.dataset.name);
    this.set(name, field.dataset.risks === undefined ? field.value : String(RISKS[field.valueAsNumber]), field);
  }

  /** @param {Name} name @param {string} text @param {HTMLElement} [by] the field that says so itself */
  set(name, text, by) {
    this.wrong.delete(name);
    this.typed.delete(name);
    try {
      this.change({[name]: parseValue(name, text.normalize('NFKC'), this.settings)}, by);
    } catch (error) {
      if (!(error instanceof Unreadable)) throw error;
      this.wrong.set(name, error);
      this.typed.set(name, text);
      this.drawFields(by);
    }
  }

  /** @param {Partial<Settings>} what @param {HTMLElement} [by] */
  change(what, by) {
    const next = {...this.settings, ...what};
    next.w = Math.min(next.w, next.n);
    next.r = Math.min(next.r, next.n);
    next.down = next.down.filter(node => node <= Math.max(next.n, next.vs[0] ?? 0));
    for (const name of NAMES) {
      if (!this.wrong.has(name) || !(name in what || next[name] !== this.settings[name])) continue;
      this.wrong.delete(name);
      this.typed.delete(name);
    }
    this.settings = next;
    this.draw(by);
    if (Object.keys(what).some(name => name !== 't')) this.count();
    this.keep();
  }

  /** The address says what is set: browsers allow this only so often. */
  keep() {
    clearTimeout(this.keeping);
    this.keeping = setTimeout(
      () =>
        history.replaceState(
          null,
          '',
          `${location.pathname}?${this.namedRoom ? `room=${encodeURIComponent(this.room)}&` : ''}${toLink(this.settings)}${location.hash}`,
        ),
      250,
    );
  }

  /** The first setting, and the second if there is one. A crash hits both. @returns {Settings[]} */
  get shown() {
    const {settings} = this;
    const [n, w, r] = settings.vs;
    return n ? [settings, {...settings, n, w, r}] : [settings];
  }

  /** @param {Partial<Settings>} what */
  changeSecond(what) {
    const {n, w, r, down} = {...this.shown[1], ...what};
    this.change({vs: [n, Math.min(w, n), Math.min(r, n)], down});
  }

  /** The second setting begins as the fastest one, or as majorities if the first is that already. */
  toggleSecond() {
    const {n, w, r, vs} = this.settings;
    const level = w + r > 2 ? 1 : CLASSICS.majority(n).w;
    this.change({vs: vs.length ? [] : [n, level, level]});
    byId('q-second').scrollIntoView({block: 'nearest'});
  }

  /** Asks for trials with the replicas that are up. */
  count() {
    for (const [i, setting] of this.shown.entries()) {
      const {w, r} = setting;
      const {up, wrote, asked} = sets(setting);
      const trials = (this.trials[i] ??= new Trials());
      const show = (/** @type {Summary|null} */ summary) => {
        this.summaries[i] = summary;
        this.drawCurves();
      };
      if (wrote && asked) trials.ask({fit: fitOf(setting), n: up.length, w, r, trials: TRIALS}, show);
      else {
        trials.forget();
        show(null);
      }
    }
  }

  /** @param {HTMLElement} [by] */
  draw(by) {
    this.drawFields(by);
    this.drawPicture();
    this.drawCurves();
  }

  /** @param {HTMLElement} [by] */
  drawFields(by) {
    const {settings} = this;
    for (const el of queryAll('#q-form [data-name]')) {
      const field = /** @type {HTMLInputElement} */ (el);
      const name = /** @type {Name} */ (field.dataset.name);
      const wrong = this.wrong.get(name);
      if (field.dataset.risks !== undefined) {
        const at = RISKS.findIndex(risk => risk >= settings.p);
        field.value = String(at < 0 ? RISKS.length - 1 : at);
        field.setAttribute('aria-valuetext', percent(settings.p));
      } else if (field !== by)
        field.value = (field.type === 'range' ? undefined : this.typed.get(name)) ?? String(settings[name]);
      field.toggleAttribute('data-wrong', Boolean(wrong));
      field.setAttribute('aria-invalid', String(Boolean(wrong)));
    }
    for (const el of queryAll('#q-form [data-wrong-of]')) {
      const wrong = this.wrong.get(/** @type {Name} */ (el.dataset.wrongOf));
      const words = wrong ? this.t(`errors.${wrong.code}`, wrong.params) : '';
      if (el.textContent !== words) el.textContent = words;
    }
    byId('q-own').hidden = settings.fit !== 'own';
  }

  drawPicture() {
    const {shown, t} = this;
    const {n, w} = this.settings;
    byId('q-second').hidden = shown.length < 2;
    byId('q-compare').textContent = t(shown.length < 2 ? 'quorum.compare' : 'quorum.compare.end');
    for (const [i, setting] of shown.entries()) this.cards[i].draw(setting, this.room);
    this.linkTabs();
    byId('q-writes').textContent = t(2 * w > n ? 'quorum.writes.meet' : 'quorum.writes.miss');
    render(this.tiles(), byId('q-tiles'));
    render(this.classics(), byId('q-classics'));
    render(this.systems(), byId('q-systems'));
  }

  /** If the visitor has come from a room, the header's NWR tab leads back there with the setting. */
  linkTabs() {
    if (!this.namedRoom) return;
    const address = liveAddress(this.settings, this.namedRoom) || tabAddress(this.namedRoom);
    for (const tab of queryAll('.top-tabs a[href*="show=quorum"]')) tab.setAttribute('href', address);
  }

  /** A text with a figure in the place of `{figure}`. @param {string} key @param {string} name of the figure
   * @param {unknown} figure @param {Record<string, unknown>} [params] */
  sentence(key, name, figure, params) {
    const [before, after] = this.t(key, {...params, figure: FIGURE}).split(FIGURE);
    return html`${before}<b data-figure=${name}>${figure}</b>${after}`;
  }

  tiles() {
    const {n, w, r, p, k} = this.settings;
    const availability = (/** @type {string} */ name, /** @type {number} */ level) => {
      const down = unavailable(n, level, p);
      const {unit, count} = outage(minutesAYear(down));
      const figure = percent(available(n, level, p), down);
      return html`<li>${this.sentence(`quorum.available.${name}`, `available-${name}`, figure)}
        <small>${this.t(`quorum.down.${unit}`, {count})}</small></li>`;
    };
    const failing = Object.entries(mayFail(n, w, r)).map(
      ([what, count]) => html`<li>${this.sentence(`quorum.may-fail.${what}`, `fail-${what}`, count, {n})}</li>`,
    );
    const missed = percent(probabilityOfMissing(n, w, r, k));
    return html`${availability('reads', r)}${availability('writes', w)}
      <li>${this.sentence(k > 1 ? 'quorum.missed' : 'quorum.missed.one', 'missed', missed, {k})}
        <small>${this.t('quorum.missed.when')} (C(${n - w}, ${r}) / C(${n}, ${r}))${k > 1 ? html`<sup>${k}</sup>` : nothing}</small></li>
      ${failing}`;
  }

  classics() {
    const {
      settings: {n, w, r},
      t,
    } = this;
    const rows = Object.entries(CLASSICS).map(([id, of]) => ({id, ...of(n)}));
    const now = rows.find(row => row.w === w && row.r === r)?.id;
    return html`<div class="q-chips">${rows.map(
      row => html`<button type="button" class="chip q-chip" data-classic=${row.id} aria-pressed=${String(row.id === now)}
        @click=${() => this.change({w: row.w, r: row.r})}><b>${t(`quorum.classic.${row.id}`)}</b> W=${row.w} R=${row.r}</button>`,
    )}</div>
      <p class="q-note">${t(now ? `quorum.classic.${now}.text` : 'quorum.classic.other')}</p>`;
  }

  systems() {
    const {settings, t} = this;
    return SYSTEMS.map(({id, n, w, r}) => {
      const same = settings.n === n && settings.w === w && settings.r === r;
      return html`<li class="card q-system" ?data-now=${same}>
        <div><b>${t(`quorum.system.${id}`)}</b><span class="q-levels">N=${n} W=${w} R=${r}</span></div>
        <p>${t(`quorum.system.${id}.text`)}</p>
        <button type="button" class="button" data-system=${id} aria-pressed=${String(same)} aria-label=${t('quorum.system.try.of', {name: t(`quorum.system.${id}`)})}
          @click=${() => this.change({n, w, r, down: []})}>${t('quorum.system.try')}</button></li>`;
    });
  }

  drawCurves() {
    const {summaries, t} = this;
    const [summary] = summaries;
    const columns = this.shown.map((it, i) => ({...it, summary: summaries[i]}));
    render(columns.length > 1 ? comparison(columns, t) : nothing, byId('q-comparison'));
    const place = byId('q-curves');
    place.dataset.trials = String(summary?.trials ?? 0);
    place.classList.toggle('none', !summary);
    const width = Math.max(260, byId('q-fresh').clientWidth);
    const none = html`<p class="q-note">${t('quorum.no-answer')}</p>`;
    render(summary ? this.fresh(summary, width) : none, byId('q-fresh'));
    render(summary ? this.latency(summary, width) : none, byId('q-latency'));
    byId('q-trials').textContent = summary ? t('quorum.trials', {count: summary.trials.toLocaleString('en')}) : '';
  }

  /** @param {Summary} summary @param {number} width */
  fresh(summary, width) {
    const {t} = this;
    const curve = /** @type {import('./charts.js').Point[]} */ (summary.curve);
    const end = curve[curve.length - 1][0];
    const at = Math.min(this.settings.t, end);
    const {w, r} = this.settings;
    const mustOverlap = w + r > sets(this.settings).up.length;
    const inWords = (/** @type {number} */ share) =>
      mustOverlap ? percent(share) : percentOfTrials(share, summary.trials);
    const fresh = valueAt(curve, at);
    const unsure = (summary.tails.t.to - summary.tails.t.from) / 2;
    const params = {
      at: time(at),
      stale: inWords(1 - fresh),
      within: time(summary.within),
      once: inWords(1 - summary.atOnce),
    };
    const within = html`${params.within}${unsure > 0 ? html` <small>± ${Number(unsure.toPrecision(2))} ms</small>` : nothing}`;
    return html`<p class="q-figures"><span>${this.sentence('quorum.stale.once', 'stale', params.once)}</span>
        <span>${this.sentence('quorum.stale.within', 'within', within)}</span></p>
      ${freshChart({width, curve, at, value: inWords(fresh), label: t('quorum.stale.chart', params), axis: t('quorum.stale.axis')})}
      <label class="q-at"><span>${t('quorum.stale.at', params)}</span>
        <input type="range" min="0" max="1000" .value=${String(Math.round((at / end) * 1000))} aria-valuetext=${params.at}
          @input=${(/** @type {any} */ e) => this.change({t: Number(((end * e.target.valueAsNumber) / 1000).toPrecision(3))})}></label>`;
  }

  /** @param {Summary} summary @param {number} width */
  latency(summary, width) {
    const {t} = this;
    const line = (/** @type {string} */ name, /** @type {number[]} */ along) => ({
      class: `${name}s`,
      name: t(`quorum.latency.${name}`),
      points: ALONG.map((p, i) => /** @type {[number, number]} */ ([along[i], p])),
    });
    const lines = [line('read', summary.readsAlong), line('write', summary.writesAlong)];
    const row = (
      /** @type {string} */ name,
      /** @type {number[]} */ times,
    ) => html`<tr><th scope="row" class=${name}>${t(`quorum.latency.${name}`)}</th>
      ${times.map(ms => html`<td>${time(ms)}</td>`)}</tr>`;
    const [read, write] = [summary.reads, summary.writes].map(times => time(times[PERCENTS.indexOf(50)]));
    return html`<p class="q-figures">${t('quorum.latency.half', {read, write})}</p>
      <table class="q-percentiles"><thead><tr><th>${t('quorum.latency.percentile')}</th>${PERCENTS.map(p => html`<th scope="col">${p} %</th>`)}</tr></thead>
        <tbody>${row('read', summary.reads)}${row('write', summary.writes)}</tbody></table>
      ${latencyChart({width, lines, label: t('quorum.latency.chart')})}`;
  }
}
