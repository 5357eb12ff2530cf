/** The calculator: a cluster on the left, and what a thousand crashes of its leader say about it on the right. */

import {html, nothing, render} from '../../../vendor/lit-html/lit-html.js';
import {live} from '../../../vendor/lit-html/directives/live.js';
import {postJson, sentenceOf} from '../../core/api.js';
import {byId} from '../../pages/page.js';
import {roundTime, time} from '../../room/quorum/numbers.js';
import {watch} from '../../core/sight.js';
import {Advice} from './advice.js';
import {chart, frameOf, pointAt} from './chart.js';
import {detection, fieldsOf, survivesOneLoss, withValue} from './cluster.js';
import {curveOf, isHopeless, nearestRun, mergeAnswers} from './figures.js';
import {Mine} from './configuration.js';
import {OutagePlayer} from './player.js';
import {howLong, readWaits} from './waits.js';

/** @typedef {import('./cluster.js').Cluster} Cluster */
/** @typedef {import('./cluster.js').Field} Field */
/** @typedef {import('./figures.js').Found} Found */
/** @typedef {import('./waits.js').Wait} Wait */
/** @typedef {import('./figures.js').Outage} Outage */
/** @typedef {{site: string[], goes: 'others'|'itself'|'none', leads: boolean, answered: number|null}} Cut */
/** @typedef {{presets: Record<string, Cluster>, waits: Record<string, Wait[]>, published: import('./chart.js').Published[], parts: number}} Given */

/** In ms: so long after the last move of a slider the elections begin. */
const SOON = 120;
const LIKE = ['etcd', 'zookeeper', 'consul', 'kafka', 'raft'];
const PAUSES = [0, 100, 200, 300, 500, 750, 1000, 1500, 2000, 3000, 5000, 10_000, 15_000, 20_000, 30_000];

export class Calculator {
  /** @param {import('../../core/i18n.js').I18n} i18n */
  constructor(i18n) {
    this.i18n = i18n;
    const given = byId('outage').dataset;
    /** @type {Given} */
    this.given = {
      presets: JSON.parse(given.presets ?? ''),
      waits: JSON.parse(given.waits ?? ''),
      published: JSON.parse(given.published ?? ''),
      parts: Number(given.parts),
    };
    /** Which product it is like, or was read from. */
    this.like = 'etcd';
    this.pause = 500;
    /** Who else waits, if a configuration says more than is usual. @type {Wait[]|undefined} */ this.waits = undefined;
    this.cluster = this.given.presets.etcd;
    /** @type {Found[]} */ this.parts = [];
    /** @type {Cut[]} */ this.cuts = [];
    /** @type {Outage|null} */ this.chosen = null;
    this.problem = '';
    this.asked = 0;
    this.mine = new Mine(byId('o-mine'), i18n, (read, cluster) => this.useMine(read, cluster));
    this.advice = new Advice(byId('o-set'), i18n, cluster => this.change(cluster));
    this.player = new OutagePlayer(byId('o-player'), i18n);
    watch(byId('o-player'), {threshold: 0.5}, isSeen => this.player.see(isSeen));
    new ResizeObserver(() => this.drawChart()).observe(byId('o-chart'));
    const area = byId('o-chart');
    area.addEventListener('click', e => this.pick(e));
    area.addEventListener('pointermove', e => area.toggleAttribute('data-near', Boolean(this.pointUnder(e))));
    addEventListener('hashchange', () => this.arrive());
    byId('o-headline').replaceChildren();
    this.arrive();
  }

  /** Shows what the address asks for. */
  async arrive() {
    this.recall();
    this.drawForm();
    await this.ask();
    if (location.hash === '#mine') this.openMine(); // below the figures, which had no height before
  }

  // -- what is asked -------------------------------------------------------------------------------------------

  /** @param {Cluster} cluster @param {string} [like] */
  change(cluster, like = this.like) {
    [this.cluster, this.like] = [cluster, like];
    this.drawForm();
    this.keep();
    clearTimeout(this.waiting);
    this.waiting = setTimeout(() => this.ask(), SOON);
  }

  /** @param {string} name */
  usePreset(name) {
    this.waits = undefined;
    this.change(this.given.presets[name], name);
  }

  /** The answer stands far above the form. @param {import('./configuration.js').Read} read @param {Cluster} cluster */
  useMine({product, waits}, cluster) {
    this.waits = waits;
    this.change(cluster, product);
    byId('o-headline').scrollIntoView({behavior: 'smooth', block: 'center'});
  }

  /** Part by part, so that the first is there at once. A newer question ends this one, and where no leader lasts,
   * one part says it all. */
  async ask() {
    const mine = ++this.asked;
    const {cluster, pause} = this;
    let count = survivesOneLoss(cluster) ? this.given.parts : 0;
    /** @param {number} part @returns {Promise<any>} */
    const asked = part =>
      part < count
        ? postJson('/api/outage', {config: cluster, part, pause: pause ? `${pause}ms` : ''})
        : postJson('/api/outage/sites', {config: cluster});
    /** @type {Found[]} */
    const parts = [];
    byId('outage').dataset.state = 'working';
    try {
      let coming = asked(0);
      for (let part = 0; part < count; part++) {
        const found = await coming;
        if (mine !== this.asked) return;
        if (isHopeless(found)) count = part + 1;
        coming = asked(part + 1); // is computed while this one is drawn
        parts.push(found);
        [this.parts, this.problem] = [parts, ''];
        if (!part) this.chosen = null;
        this.drawResults();
      }
      const cuts = await coming;
      if (mine !== this.asked) return;
      [this.parts, this.cuts, this.problem] = [parts, cuts, ''];
    } catch (error) {
      if (mine !== this.asked) return;
      [this.parts, this.problem] = [parts, sentenceOf(error, this.i18n)];
    }
    byId('outage').dataset.state = 'ready';
    this.drawResults();
    const typical = nearestRun(this.answered, this.answered.median);
    if (typical) this.play(typical);
  }

  /** @param {Outage} run */
  play(run) {
    this.chosen = run;
    this.drawChart();
    this.player.choose(this.cluster, run).catch(error => {
      this.problem = sentenceOf(error, this.i18n);
      this.drawResults();
    });
  }

  /** The address says what is set, so that it can be sent to somebody. */
  keep() {
    const {like, pause, cluster, waits} = this;
    const plain = cluster === this.given.presets[like] && pause === 500;
    const hash = plain
      ? like === 'etcd'
        ? ''
        : `#${like}`
      : `#${encodeURIComponent(JSON.stringify({like, pause, cluster, waits}))}`;
    clearTimeout(this.keeping);
    this.keeping = setTimeout(
      () => history.replaceState(null, '', `${location.pathname}${location.search}${hash}`),
      250,
    );
  }

  recall() {
    try {
      const said = decodeURIComponent(location.hash.slice(1)) || 'etcd';
      if (Object.hasOwn(this.given.presets, said)) {
        [this.like, this.cluster, this.waits] = [said, this.given.presets[said], undefined];
      }
      if (!said.startsWith('{')) return;
      const {like, pause, cluster, waits} = JSON.parse(said);
      fieldsOf(cluster);
      Object.assign(this, {like, pause, cluster, waits: waits && readWaits(waits)});
    } catch {
      /* a link that was cut short begins with the usual cluster */
    }
  }

  // -- drawing -------------------------------------------------------------------------------------------------

  get mergedAnswer() {
    return mergeAnswers(this.parts);
  }
  get led() {
    return curveOf(this.mergedAnswer.outages, 2);
  }
  get answered() {
    return curveOf(this.mergedAnswer.outages, 3);
  }

  draw() {
    this.drawForm();
    this.mine.draw();
    this.drawResults();
    this.player.speak();
    this.player.ctx?.playhead.changed({all: true, lang: true});
  }

  drawForm() {
    const {t} = this.i18n;
    render(
      html`<div class="o-like" role="group" aria-label=${t('outage.like')}>${LIKE.map(
        name => html`<button type="button" class="chip q-chip"
        aria-pressed=${this.cluster === this.given.presets[name]} @click=${() => this.usePreset(name)}>${t(`outage.like.${name}`)}</button>`,
      )}
        <a class="chip q-chip" href="#mine" aria-current=${this.cluster === this.mine.read?.config ? 'true' : 'false'} @click=${(/** @type {Event} */ e) => this.openMine(e)}>${t('outage.like.mine')}</a></div>
      ${fieldsOf(this.cluster).map(field => this.slider(field))}
      ${this.slider({name: /** @type {any} */ ('pause'), value: this.pause, steps: PAUSES, time: true})}`,
      byId('o-form'),
    );
  }

  /** @param {Event} [e] */
  openMine(e) {
    e?.preventDefault();
    const mine = /** @type {HTMLDetailsElement} */ (byId('mine'));
    mine.open = true;
    mine.scrollIntoView({behavior: 'smooth', block: 'center'});
    mine.querySelector('textarea')?.focus({preventScroll: true});
  }

  /** @param {Field} field */
  slider({name, value, steps, time: isTime}) {
    const {t} = this.i18n;
    const said = isTime ? (value ? roundTime(value) : t('outage.none')) : String(value);
    const move = (/** @type {any} */ e) => {
      const next = steps[e.target.valueAsNumber];
      if (/** @type {string} */ (name) !== 'pause') return this.change(withValue(this.cluster, name, next));
      this.pause = next;
      return this.change(this.cluster);
    };
    return html`<div class="q-field"><label for="o-${name}">${t(`outage.field.${name}`)} <output aria-live="off">${said}</output></label>
      <span class="q-range"><input type="range" id="o-${name}" min="0" max=${steps.length - 1} step="1" autocomplete="off"
        .value=${live(String(steps.indexOf(value)))} aria-valuetext=${said} @input=${move}></span></div>`;
  }

  drawResults() {
    const {t} = this.i18n;
    const {answered} = this;
    const stops = !survivesOneLoss(this.cluster);
    const never = isHopeless(this.mergedAnswer);
    const known = answered.points.length > 0 && !stops && !never;
    byId('o-curve').hidden = stops || never;
    this.advice.about(this.cluster, this.like, this.pause);
    render(
      html`${this.problem ? html`<p class="h-problem" data-announce>${this.problem}</p>` : nothing}
      <p class="o-answer" data-announce>${stops ? t('outage.stops') : never ? t('outage.never') : known ? this.answer() : this.problem ? nothing : t('outage.working')}</p>
      ${known ? html`<p class="o-more">${this.howOften()}</p>${this.otherWaits()}` : nothing}`,
      byId('o-headline'),
    );
    render(known ? this.tiles() : nothing, byId('o-tiles'));
    this.drawChart();
  }

  /** What stands still while there is no leader. */
  answer() {
    const {t} = this.i18n;
    return this.like === 'kafka'
      ? withNumber(t('outage.answer.kafka'), time(this.led.median))
      : withNumber(t('outage.answer'), time(this.answered.median));
  }

  /** Of the crashes so far: the others follow while this is read already. */
  howOften() {
    const {never, points, most, worst} = this.answered;
    const count = never + points.length;
    return never
      ? this.i18n.t('outage.endless', {never, count})
      : this.i18n.t('outage.more', {most: time(most), worst: time(worst), count});
  }

  otherWaits() {
    const {t} = this.i18n;
    const waits = this.waits ?? this.given.waits[this.like] ?? [];
    return waits.length
      ? html`<dl class="o-waits" aria-label=${t('outage.waits')}>${waits.map(wait => html`<div><dt>${t(`outage.waits.${wait[0]}`)}</dt><dd>${howLong(wait, this.led.median, t)}</dd></div>`)}</dl>`
      : nothing;
  }

  tiles() {
    const {t} = this.i18n;
    const {mergedAnswer: found, led, answered} = this;
    /** @param {string} key @param {import('./figures.js').Curve} curve */
    const three = (key, curve) =>
      html`<div class="q-tile ${key}"><dt>${t(`outage.${key}`)}</dt><dd class="q-three">${(/** @type {const} */ (['median', 'most', 'worst'])).map(which => html`<span><b>${time(curve[which])}</b>${t(`outage.${which}`)}</span>`)}</dd></div>`;
    const hours = found.observed / 3.6e9;
    return html`${three('led', led)}${three('answered', answered)}
      <div class="q-tile"><dt>${t('outage.healthy')}</dt><dd>${found.lost ? t('outage.healthy.lost', {count: Math.ceil(found.lost / hours)}) : t('outage.healthy.kept')}
        <span class="q-small">${t('outage.healthy.observed', {time: time(found.observed / 1000)})}${found.paused ? html`<br>${t('outage.healthy.paused', {pause: time(this.pause).replace(/\.0+ /, ' '), count: found.replaced, of: found.paused})}` : nothing}</span></dd></div>
      <div class="q-tile"><dt>${t('outage.cut')}</dt><dd class="o-cuts">${this.sites()}</dd></div>`;
  }

  /** Where all servers are in one place, one of them stands for all. */
  sites() {
    const {t} = this.i18n;
    const alone = this.cuts.every(({site}) => site.length === 1) && !this.cluster.script?.length;
    const shown = alone ? this.cuts.filter(({leads}) => leads).slice(0, 1) : this.cuts;
    /** @param {Cut} cut */
    const follows = ({goes, leads, answered}) => {
      if (goes !== 'others' || !leads) return t(`outage.cut.${goes}`);
      return answered ? t('outage.cut.after', {time: time(answered / 1000)}) : t('outage.cut.never');
    };
    return shown.map(cut => html`<span><b>${cut.site.join(', ')}</b> ${follows(cut)}</span>`);
  }

  drawChart() {
    const area = byId('o-chart');
    if (!area.clientWidth || !this.answered.points.length) return;
    const words = {
      label: this.i18n.t('outage.chart'),
      published: this.i18n.t('outage.published'),
      median: this.i18n.t('outage.median'),
    };
    const published =
      this.cluster.services[0] === 'raft'
        ? this.given.published.filter(({timeout: [low, high]}) =>
            detection(this.cluster) >= 150 ? low === 150 && (high === 155 || high === 300) : low < 150,
          )
        : [];
    byId('o-published').hidden = !published.length;
    render(
      chart({width: area.clientWidth, led: this.led, answered: this.answered, published, chosen: this.chosen, words}),
      area,
    );
  }

  /** @param {MouseEvent} e */
  pointUnder(e) {
    const area = byId('o-chart');
    const box = area.getBoundingClientRect();
    const {led, answered} = this;
    return answered.points.length
      ? pointAt(frameOf(area.clientWidth, answered.worst), [answered, led], e.clientX - box.left, e.clientY - box.top)
      : null;
  }

  /** @param {MouseEvent} e */
  pick(e) {
    const run = this.pointUnder(e);
    if (!run) return;
    this.player.touched = false;
    this.play(run);
  }
}

/** The sentence with its number in it, which is what one came for. @param {string} sentence @param {string} number */
function withNumber(sentence, number) {
  const [before, after] = sentence.split('{time}');
  return html`${before}<b>${number}</b>${after}`;
}
