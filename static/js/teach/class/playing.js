/** A student plays a node: its inbox, what can be answered, and whether that was the protocol's answer. */

import {bodyOf} from '../../core/events.js';
import {html, nothing} from '../../../vendor/lit-html/lit-html.js';
import {nameOf} from './model.js';
import {predictions} from './predict.js';
import {ballotOf, wayText} from './teams.js';
import {Moment} from '../../lenses/shared/boards/moment.js';

/** @import {Desk} from './desk.js' */
/** @import {Message, View} from '../../types.js' */

const WARNING_SECONDS = 10;

/** It has its place in a connection, and what was sent before it must be answered first. @param {Message} m */
const isOrdered = m => m.fields.connection !== undefined;

export class Playing {
  /** @param {Desk} desk what the page's parts share */
  constructor(desk) {
    this.desk = desk;
  }

  template() {
    const {model, ctx} = this.desk;
    const {t} = ctx.i18n;
    const node = model.you?.node;
    if (!node)
      return html`${Object.keys(model.everybody.players).length ? predictions(this.desk, this) : nothing}${this.nodes()}`;
    // What waits in a cluster of one's own is nobody's to answer.
    if (this.desk.follower?.exploring)
      return html`<section class="card k-card k-play"><h2>${t('class.play.you', {node})}</h2><p class="k-note">${t('class.follow.no')}</p></section>`;
    const view = this.desk.head();
    const down = view?.nodes[node]?.status === 'crashed';
    return html`<section class="card k-card k-play" aria-labelledby="k-play"><div class="k-head"><h2 id="k-play">${t('class.play.you', {node})}</h2>
        <button type="button" class="button" @click=${() => this.desk.act(down ? 'restart' : 'crash')}>${t(down ? 'class.play.restart' : 'class.play.crash')}</button></div>
      ${this.brokenLaw(view)}
      ${down ? html`<p class="k-note">${t('class.play.down', {node})}</p>` : html`${this.stateToAnswer(view, node)}${this.inbox(view, node)}`}${this.verdictOf(node)}
      <button type="button" class="quiet" @click=${() => this.desk.say('claim')}>${t('class.play.leave', {node})}</button></section>`;
  }

  /** The law that was broken first, and by what. @param {View|null} view */
  brokenLaw(view) {
    const {ctx} = this.desk;
    const {t} = ctx.i18n;
    const [law, seq] =
      Object.entries(view?.laws ?? {})
        .filter(([, at]) => at)
        .sort((a, b) => a[1] - b[1])[0] ?? [];
    if (!law) return nothing;
    const event = ctx.store.event(seq);
    return html`<div class="k-alarm" data-announce><p>${t('class.play.broken', {law: t(`law.${law}`)})}</p><p>${event ? t(`law.${law}.broken`, bodyOf.violation(event).data) : t(`law.${law}.text`)}</p></div>`;
  }

  /** Whether the last answer was the protocol's, and what the protocol's rules say. @param {string} node */
  verdictOf(node) {
    const {model} = this.desk;
    const decided = ballotOf(model, node)?.verdict;
    const verdict = model.everybody.teams ? decided && {...decided, node} : this.desk.verdict;
    return verdict?.node === node ? this.judged(verdict) : nothing;
  }

  /** @param {any} verdict none where a node has crashed or restarted */
  judged(verdict) {
    if (!verdict) return nothing;
    const {i18n} = this.desk.ctx;
    const {node, right, service, rules, done} = verdict;
    const key = right ? 'right' : done === 'ignore' ? 'lost' : done ? 'bug' : 'forced';
    const why = i18n.why({node, service, why: rules});
    return html`<div class="k-judged ${right ? 'right' : key === 'lost' ? '' : 'wrong'}" data-announce><p><b>${i18n.t(`class.play.${key}`, {bug: done ? i18n.t(`mutant.${done}`) : ''})}</b></p>
      ${why.map(reason => html`<p>${reason.text} <small>${reason.section}</small></p>`)}</div>`;
  }

  /** What one must look at to answer. @param {View|null} view @param {string} node */
  stateToAnswer(view, node) {
    const {ctx, model} = this.desk;
    const log = node === model.you?.node ? 'class.play.log' : 'class.predict.log';
    if (!view) return [];
    const here = {view, id: node, time: view.time, i18n: ctx.i18n};
    return Object.entries(view.nodes[node]?.services ?? {})
      .filter(([service]) => model.everybody.ways?.[service])
      .map(([service, {state}]) => {
        const lens = ctx.lenses.of(service);
        const entries = lens.entries(state);
        const cells = (entries ?? []).map((entry, /** @type {number} */ i) => lens.cell(entry, i, state)).slice(-6);
        const facts = [
          lens.eraText(state, ctx.i18n),
          ...lens.lines(state, here).map(l => `${l.label} ${l.value}`),
          lens.apples?.(state, here).title,
          lens.board?.(new Moment(view, lens, view.time, ctx.i18n, ctx.store), null).rows.find(row => row.id === node)
            ?.cells.holds?.text,
          entries ? ctx.i18n.t(cells.length ? log : `${log}.empty`) : '',
        ].filter(Boolean);
        return html`<p class="k-state-of">${facts.join(' · ')} <span class="k-log">${cells.map(c => (c.era ? `${c.index}@${c.era}` : c.label)).join('  ')}</span></p>`;
      });
  }

  /** @param {View|null} view @param {string} node */
  isLeader(view, node) {
    const {ctx, model} = this.desk;
    return Object.keys(model.everybody.ways ?? {}).some(service => {
      const state = view?.nodes[node]?.services[service]?.state;
      return state && ctx.lenses.of(service).standing(state) === 'leads';
    });
  }

  nodes() {
    const {model, ctx} = this.desk;
    const {t} = ctx.i18n;
    const {nodes, players, teams} = model.everybody;
    const whose = (/** @type {string} */ node) =>
      !(node in players)
        ? ''
        : teams
          ? t('class.team', {count: teams[node] ?? 0})
          : t('class.play.taken', {name: nameOf(players[node], ctx.i18n)});
    return html`<section class="card k-card k-play" aria-labelledby="k-play"><h2 id="k-play">${t('class.play')}</h2><p class="k-note">${t(teams ? 'class.teams.text' : 'class.play.text')}</p>
      <div class="k-ways node">${nodes.map(
        (
          /** @type {string} */ node,
        ) => html`<button type="button" class="button large k-way" ?disabled=${!teams && node in players}
        @click=${() => this.desk.say('claim', {node})}>${node}${whose(node) ? html` <small>${whose(node)}</small>` : nothing}</button>`,
      )}</div></section>`;
  }

  /** What waits for the players of those nodes. @param {View|null} view @param {(node: string) => boolean} theirs @returns {any[]} */
  waiting(view, theirs) {
    const ways = this.desk.model.everybody.ways ?? {};
    return Object.values(view?.messages ?? {}).filter(m => m.held && theirs(m.dst) && ways[m.service]?.[m.type]);
  }

  /** @param {View|null} view @param {string} node */
  inbox(view, node) {
    const {model, ctx} = this.desk;
    const {t} = ctx.i18n;
    const {ways} = model.everybody;
    const waiting = this.waiting(view, to => to === node);
    if (!waiting.length)
      return html`<p class="k-note">${t(this.isLeader(view, node) ? 'class.play.leads' : 'class.play.empty', {node})}</p>`;
    /** @type {Map<string, any[]>} a connection keeps the order: its first stands for all */
    const items = new Map();
    for (const m of waiting) {
      const line = isOrdered(m) ? `${m.src} ${m.service}` : `#${m.id}`;
      items.set(line, [...(items.get(line) ?? []), m]);
    }
    return html`<ol class="k-inbox" role="list" aria-label=${t('class.play.inbox')}>${[...items.values()].map(
      ([m, ...more]) => html`<li>
      <p data-announce><b>${t('class.play.from', {type: m.type, node: m.src})}</b> <span class="k-fields">${ctx.lenses.of(m.service).describeMessage(m, ctx.i18n)}</span></p>
      ${this.timeLeft(view, m)}${this.answers(ways[m.service][m.type], m)}${this.voted(node, m.id)}${more.length ? html`<p class="k-note">${t('class.play.behind', {count: more.length})}</p>` : nothing}</li>`,
    )}</ol>`;
  }

  /** How long an answer counts: until the timer of who asked runs out, or the node's own. @param {View|null} view @param {Message} m */
  timeLeft(view, {service, src, dst}) {
    const {i18n, lenses, playhead} = this.desk.ctx;
    const due = [src, dst].map(id => {
      const {state, timers = {}} = view?.nodes[id]?.services[service] ?? {};
      return (state && timers[lenses.of(service).ring(state, timers)]?.[1]) ?? Infinity;
    });
    const seconds = Math.ceil((Math.min(...due) - playhead.shown.time) / 1e6 / playhead.speed);
    return playhead.playing && Number.isFinite(seconds)
      ? html`<p class="k-note k-left" role="timer">${i18n.t('class.play.left', {seconds: Math.max(0, seconds)})}</p>
        ${seconds <= WARNING_SECONDS ? html`<p class="hidden" data-announce>${i18n.t('class.time.short')}</p>` : nothing}`
      : nothing;
  }

  /** A team decides by majority. @param {string} node @param {number} message */
  voted(node, message) {
    const {model, ctx} = this.desk;
    const {teams} = model.everybody;
    const ballot = teams && ballotOf(model, node, message);
    return ballot
      ? html`<p class="k-note">${ctx.i18n.t('class.team.voted', {count: ballot.voted, of: teams[node] ?? 0})}</p>`
      : nothing;
  }

  /** What the protocol would do, and behind a door the known bugs, of which the laws shall judge. @param {string[]} names @param {Message} m */
  answers(names, {id, dst, src, type}) {
    const {desk} = this;
    const {i18n} = desk.ctx;
    const voted = ballotOf(desk.model, dst, id) ? desk.model.you?.said[id] : '';
    const button = (/** @type {string} */ way, style = '') =>
      html`<button type="button" class="button ${voted ? '' : style}" aria-pressed=${voted ? String(way === voted) : nothing} @click=${() => desk.act(way, id)}>${wayText(way, i18n)}</button>`;
    const known = (/** @type {string} */ way) => i18n.has(`class.play.${way}`);
    const wrong = names.filter(way => !known(way));
    return html`<div class="k-row" role="group" aria-label=${i18n.t('class.play.from', {type, node: src})}>${names.filter(known).map(way => button(way, 'primary'))}${button('ignore')}</div>
      ${wrong.length ? html`<details><summary>${i18n.t('class.play.wrong')}</summary><div class="k-row">${wrong.map(way => button(way, 'wrong'))}</div></details>` : nothing}`;
  }
}
