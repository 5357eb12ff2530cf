/** The Journey tab: the stops of one request, one sentence each; it can be watched slowly on the stage. */

import {bodyOf} from '../../core/events.js';
import {html, nothing, render} from '../../../vendor/lit-html/lit-html.js';
import {moment, span} from '../../figure/format.js';
import {replay} from '../../figure/story/replay.js';
import {journeyOf, requestsBefore} from './journey.js';
import {widenPanel} from './widen.js';
import {zxidText} from '../../figure/zookeeper-values.js';

/** @typedef {import('../../types.js').Shown} Shown */

/** So slow that a hop can be read. */
const SLOWLY = 0.008;
/** A longer wait between two stops is played faster. */
const MAX_HOP_SECONDS = 3;
/** So often the list of requests is made anew while time goes on, in virtual microseconds. */
const AGAIN = 2_000_000;

/** Characters of a path in the list of requests. */
const LONGEST = 36;

/** @param {HTMLElement} root @param {import('../../types.js').Ctx} ctx */
export function mount(root, ctx) {
  root.classList.add('z-panel', 'z-journey');
  return new JourneyView(root, ctx);
}

class JourneyView {
  /** @param {HTMLElement} root @param {import('../../types.js').Ctx} ctx */
  constructor(root, ctx) {
    this.root = root;
    this.ctx = ctx;
    /** @type {import('./journey.js').Journey|null} */ this.journey = null;
    this.of = '';
    this.busy = false;
    /** @type {import('../../types.js').Event[]} */ this.calls = [];
    this.listed = {branch: '', time: -1, seq: 0};
    this.listing = false;
    this.searching = true;
    this.watching = false;
    /** @type {string|undefined} the stop last brought into view */ this.seen = '';
    /** @type {Shown|null} */ this.shown = null;
  }

  /** @param {Shown} shown */
  draw(shown) {
    this.shown = shown;
    const {ctx} = this;
    const {store} = ctx;
    const {call} = ctx.journey;
    const over = this.journey && this.journey.call === call && this.journey.done;
    const wanted = `${store.branch} ${call} ${over ? Math.min(store.head, call + 800) : store.head}`;
    if (call && wanted !== this.of && !this.busy) this.load(call, wanted);
    if (this.watching && this.journey?.done) this.watch();
    render(call ? this.panel(shown) : this.choice(shown), this.root);
    this.bringIntoView();
  }

  /** The stop that the picture has reached, when that is another one. A journey that is over opens at its beginning. */
  bringIntoView() {
    const stop = /** @type {HTMLElement|null} */ (this.root.querySelector('.z-stop.current'));
    const body = /** @type {HTMLElement|null} */ (this.root.closest('.panel-body, .l-panel'));
    if (!stop || !body || stop.dataset.seq === this.seen) return;
    const isOpened = !this.journey?.stops.some(({seq}) => String(seq) === this.seen);
    this.seen = stop.dataset.seq;
    if (isOpened && this.journey?.done && stop.matches(':last-child')) return void (body.scrollTop = 0);
    const at = stop.getBoundingClientRect();
    const box = body.getBoundingClientRect();
    if (at.bottom > box.bottom) body.scrollTop += at.bottom - box.bottom + 60;
    else if (at.top < box.top) body.scrollTop -= box.top - at.top + 20;
  }

  /** @param {number} call @param {string} wanted */
  async load(call, wanted) {
    this.busy = true;
    this.of = wanted;
    this.journey = await journeyOf(this.ctx.store, call).catch(() => null);
    this.busy = false;
    if (this.journey) this.journey.stops.sort((a, b) => a.seq - b.seq);
    this.ctx.journey.messages = this.journey?.messages ?? null;
    this.ctx.playhead.changed({all: true});
    if (this.ctx.journey.play && this.journey) {
      this.ctx.journey.play = false;
      this.watch();
    }
  }

  /** Before anything was chosen: the latest requests, one's own first. @param {Shown} shown */
  choice(shown) {
    const {ctx} = this;
    const {t} = ctx.i18n;
    this.list(shown);
    const isOwn = (/** @type {{node: string}} */ e) => Number(e.node === ctx.hand?.name);
    const calls = [...this.calls].sort((a, b) => isOwn(b) - isOwn(a));
    return html`<div class="z-bar"><p class="p-aside">${t('zk.journey.choose')}</p><span class="p-spacer"></span>${widenPanel(ctx)}</div>
      ${
        calls.length
          ? html`<ul class="z-requests" role="list">${calls.map(e => this.offer(e))}</ul>`
          : html`<p class="p-empty">${t(this.searching ? 'zk.loading' : 'zk.journey.none')}</p>`
      }`;
  }

  /** One request to choose. @param {import('../../types.js').Event} e */
  offer(e) {
    const request = operationText(bodyOf.send(e).fields.operation);
    return html`<li><button type="button" class="p-link" title=${request} @click=${() => this.ctx.journey.follow(e.seq)}>${e.node}
      → ${bodyOf.send(e).dst}: ${ending(request)}</button> <span class="p-aside">${moment(e.time)}</span></li>`;
  }

  /** Finds them, one search at a time; the first shows what it finds at once. @param {Shown} shown */
  async list(shown) {
    const {store, playhead} = this.ctx;
    const {branch, time, seq} = this.listed;
    if (this.listing || (branch === store.branch && (seq === shown.seq || Math.abs(shown.time - time) < AGAIN))) return;
    this.listing = true;
    this.listed = {branch: store.branch, time: shown.time, seq: shown.seq};
    /** @type {import('../../types.js').Event[]} */ let found = [];
    for await (found of requestsBefore(store, shown.seq)) {
      if (!this.searching || !found.length) continue;
      this.calls = found;
      playhead.changed({all: true});
    }
    this.calls = found;
    this.listing = this.searching = false;
    playhead.changed({all: true});
  }

  /** @param {Shown} shown */
  panel(shown) {
    const {ctx, journey} = this;
    const {t} = ctx.i18n;
    if (!journey) return html`<p class="p-empty">${t('zk.loading')}</p>`;
    const {stops} = journey;
    const from = stops[0].time;
    return html`<div class="z-bar"><h3 class="z-path">${journey.client}: ${operationText(journey.operation)}</h3><span class="p-spacer"></span>${widenPanel(ctx)}</div>
      <p class="p-aside">${journey.zxid ? t('zk.journey.zxid', {zxid: zxidText(journey.zxid), hex: `0x${journey.zxid.toString(16)}`}) : nothing}
        ${t(journey.done ? 'zk.journey.took' : 'zk.journey.underway', {time: span(stops[stops.length - 1].time - from), stops: stops.length})}</p>
      <div class="z-actions"><button type="button" class="button small primary" @click=${() => this.watch()}>${t('zk.journey.watch')}</button>
        <button type="button" class="button small" @click=${() => this.step(shown, -1)}>${t('zk.journey.back')}</button>
        <button type="button" class="button small" @click=${() => this.step(shown, 1)}>${t('zk.journey.next')}</button>
        <button type="button" class="button small" @click=${() => this.leave()}>${t('zk.journey.end')}</button></div>
      <ol class="z-stops">${stops.map(stop => this.stop(shown, stop, from))}</ol>`;
  }

  /** @param {Shown} shown @param {import('./journey.js').Stop} stop @param {number} from */
  stop(shown, stop, from) {
    const {ctx} = this;
    const {t} = ctx.i18n;
    const state = stop.seq > shown.seq ? 'ahead' : stop.seq === this.current(shown)?.seq ? 'current' : 'past';
    return html`<li class="z-stop ${state} stage-${stop.stage}" data-seq=${stop.seq} aria-current=${state === 'current' ? 'step' : nothing}><button type="button" @click=${() => this.goToEvent(stop.seq)}>
      <span class="z-where"><b>${stop.node}</b><span>${t(`zk.stage.${stop.stage}`)}</span><span class="p-when">+${span(stop.time - from)}</span></span>
      <span class="z-say">${this.sentence(stop)}</span></button></li>`;
  }

  /** From the rules that the event gave. @param {import('./journey.js').Stop} stop */
  sentence(stop) {
    const {i18n, store} = this.ctx;
    const event = store.event(stop.seq);
    if (stop.stage === 'asks')
      return i18n.t('zk.journey.asks', {
        client: stop.node,
        server: this.journey?.server,
        request: operationText(this.journey?.operation),
      });
    const why = event ? i18n.why(event).filter(reason => stop.rules.includes(reason.rule)) : [];
    return [...new Set(why.map(({text, data}) => withZxid(text, data)))].join(' ');
  }

  /** @param {Shown} shown */
  current(shown) {
    return this.journey?.stops.filter(stop => stop.seq <= shown.seq).at(-1);
  }

  /** @param {number} seq */
  goToEvent(seq) {
    this.watching = false;
    this.ctx.journey.hold?.();
    this.ctx.selection.set({event: seq});
    this.ctx.playhead.seek({seq, glide: true});
  }

  /** @param {Shown} shown @param {number} n */
  step(shown, n) {
    const seqs = this.journey?.stops.map(stop => stop.seq) ?? [];
    const at = this.current(shown)?.seq ?? 0;
    const to = n > 0 ? seqs.find(seq => seq > shown.seq) : seqs.findLast(seq => seq < at);
    if (to !== undefined) this.goToEvent(to);
  }

  /** Plays the stops as beats, each for as long as its sentence takes to read. A journey that is under way is played when
   * it is over. */
  watch() {
    const {ctx, journey} = this;
    this.watching = !journey?.done;
    if (!journey?.done) return ctx.playhead.following && !ctx.playhead.playing ? ctx.playhead.play() : undefined;
    ctx.journey.hold?.();
    const beats = journey.stops.map((stop, i) => {
      const text = [this.sentence(stop)];
      const next = journey.stops[i + 1] ?? {seq: stop.seq + 1, time: stop.time};
      /** @type {import('../../figure/story/types.js').Segment[]} */
      const segments =
        next.time - 1 > stop.time
          ? [[next.time - 1, Math.max(SLOWLY, (next.time - stop.time) / 1e6 / MAX_HOP_SECONDS)]]
          : [];
      return {
        start: stop.time,
        segments,
        firstSeq: stop.seq,
        lastSeq: Math.max(stop.seq, next.seq - 1),
        words: {en: text, zh: text},
      };
    });
    return replay(ctx, beats, {stays: true});
  }

  leave() {
    const {journey, playhead} = this.ctx;
    this.watching = false;
    this.journey = null;
    Object.assign(journey, {call: 0, messages: null});
    journey.turned?.();
    playhead.changed({all: true});
  }
}

/** With the zxid as the board writes it: the journey's heading has both forms. @param {string} text @param {Record<string, any>} data */
const withZxid = (text, {zxid: hex}) =>
  hex ? text.replace(new RegExp(`(zxid )?${hex}\\b`), `zxid ${zxidText(Number(hex))}`) : text;

/** With the end of a long path, which tells more than its beginning. @param {string} request */
function ending(request) {
  const [op, path = ''] = request.split(' ', 2);
  return request.startsWith('multi') || path.length <= LONGEST ? request : `${op} …${path.slice(1 - LONGEST)}`;
}

/** An operation as one would say it. @param {any} operation */
export function operationText(operation) {
  if (!operation) return '';
  if (operation.op === 'multi')
    return `multi (${operation.operations.map(operationText).slice(0, 3).join(', ')}${operation.operations.length > 3 ? ', …' : ''})`;
  return [operation.op, operation.path].filter(Boolean).join(' ');
}
