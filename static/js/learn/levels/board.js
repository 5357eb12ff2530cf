/**
 * The picture of a level. Each server has a row with its figure, its log, its moves and the messages that wait for it.
 * On the ring of a room, messages that all stand still would cover each other on a phone.
 */

import {html, nothing, render} from '../../../vendor/lit-html/lit-html.js';
import {set, svg} from '../../core/dom.js';
import {wantsNoMotion} from '../../core/motion.js';
import {eraLook, shortText} from '../../lenses/values.js';
import {clientModel, nodeModel} from '../../figure/stage/model.js';
import {NodeFigure} from '../../figure/stage/nodes.js';
import {messageBrief, moveLabel, moveText, ownerOf} from './words.js';

/** @typedef {import('./types.js').Frame} Frame */

const FLIGHT_MS = 450;
const reducedMotion = wantsNoMotion();
const MOST_CELLS = 9;
const MESSAGE_SIGNS = {drop: '✕', duplicate: '×2'};

/** The geometry that a figure asks for. Each stands in the middle of its own drawing. @param {string[]} servers @returns {any} */
function boxOf(servers) {
  return {r: 30, type: 16, alone: true, nodes: Object.fromEntries(servers.map(id => [id, {x: 0, y: 0}]))};
}

/** While time stands still, how long something has lasted says nothing. @param {unknown} text */
const withoutZeroTime = text => String(text).replace(/\s+0 µs/g, '');

export class Board {
  /** @param {import('../../types.js').Ctx} ctx @param {import('./types.js').Level} level @param {(move: string) => void} [play] */
  constructor(ctx, level, play) {
    this.ctx = ctx;
    this.level = level;
    this.play = play;
    this.root = Object.assign(document.createElement('ul'), {className: 'lv-board', role: 'list'});
    const {nodes} = level.start.frames[0];
    this.box = boxOf(Object.keys(nodes).filter(id => !nodes[id].client));
    this.figures = new Map(Object.keys(this.box.nodes).map(id => [id, this.figureOf(id)]));
    /** @type {Frame|null} */ this.frame = null;
    /** @type {string[]} */ this.offers = [];
    this.suggested = '';
  }

  /** @param {string} id */
  figureOf(id) {
    const drawing = svg('svg', {class: 'lv-figure', viewBox: '-44 -50 88 88', 'aria-hidden': 'true'});
    const figure = new NodeFigure(id, drawing);
    figure.label.remove(); // the row says all that
    set(figure.root, {tabindex: -1, role: 'presentation'});
    figure.place(this.box);
    return {drawing, figure};
  }

  /** @param {Frame} frame @param {string[]} [offers] @param {string} [suggested] the move that a hint points at */
  show(frame, offers = [], suggested = '') {
    const isNew = this.frame !== null && frame !== this.frame;
    Object.assign(this, {frame, offers, suggested});
    const view = {...frame, network: {groups: [], cut: [], rules: []}};
    const row = (/** @type {string} */ id) =>
      html`<li class="lv-row ${frame.nodes[id].status}" data-row=${id} tabindex="-1">
        ${frame.nodes[id].client ? this.client(id, view) : this.server(id, view)}
        <div class="lv-moves">${offers.filter(move => ownerOf(move) === id).map(move => this.button(move))}</div>
        <div class="lv-inbox">${frame.messages.filter(m => m.dst === id).map(m => this.message(m))}</div>
      </li>`;
    render(Object.keys(frame.nodes).map(row), this.root);
    if (isNew && !reducedMotion()) this.animate(frame);
    return this.root;
  }

  /** @param {string} id @param {any} view */
  server(id, view) {
    const {i18n, lens} = this.ctx;
    const model = nodeModel(this.ctx, view, id, view.time, this.box, []);
    const {drawing, figure} = /** @type {ReturnType<Board['figureOf']>} */ (this.figures.get(id));
    figure.draw({...model, timer: -1});
    const {state} = view.nodes[id].services[lens.service];
    const era = state.currentTerm === 0 ? i18n.t('levels.brief.term', {term: 0}) : lens.eraText(state, i18n); // a room hides term 0
    const shown = this.level.show.map(label => ({label, value: shortText(state[label])}));
    const isShown = !model.value || shown.some(({value}) => value === model.value);
    const held = state.accounts
      ? Object.entries(state.accounts).map(([label, value]) => ({label, value}))
      : isShown
        ? []
        : [{label: i18n.t('levels.value'), value: model.value}];
    const unsaved = view.unsaved[id]?.filter((/** @type {string} */ name) =>
      ['log', ...this.level.show].includes(name),
    );
    return html`${drawing}<div class="lv-state" role="group" aria-label=${model.aria}>
      <b>${id}</b> <span class="lv-role">${[withoutZeroTime(model.roleText), era].filter(Boolean).join(' · ')}</span>
      <span class="lv-log">${lens.lastCells(state, MOST_CELLS).cells.map(cell)}</span>
      ${[...held, ...model.lines, ...shown].map(({label, value}) => html`<span class="lv-field">${label} <b>${withoutZeroTime(value)}</b></span> `)}
      ${unsaved?.length ? html`<span class="lv-field unsaved">${i18n.t('levels.unsaved', {fields: unsaved})}</span>` : nothing}
    </div>`;
  }

  /** @param {string} id @param {any} view */
  client(id, view) {
    const {i18n} = this.ctx;
    const {note} = clientModel(this.ctx, view, id, view.time);
    return html`<span class="lv-figure lv-client">${id}</span>
      <div class="lv-state"><span class="lv-role">${note || i18n.t('levels.client')}</span></div>`;
  }

  /** @param {string} move @param {unknown} [label] @param {string} [kind] */
  button(move, label = moveLabel(this.ctx, move), kind = 'button small') {
    const name = moveText(this.ctx, move);
    return html`<button type="button" class="${kind} ${move === this.suggested ? 'suggested' : ''}" data-move=${move}
      title=${name} aria-label=${kind === 'lv-deliver' ? nothing : name} @click=${() => this.play?.(move)}>${label}</button>`;
  }

  /** @param {import('./types.js').Flying} message */
  message(message) {
    const {lens, i18n} = this.ctx;
    const label = html`<b>${message.src}: ${message.type}</b> <small>${messageBrief(this.ctx, message)}</small>`;
    const deliver = `deliver ${message.name}`;
    const others = Object.entries(MESSAGE_SIGNS)
      .map(([verb, sign]) => [`${verb} ${message.name}`, sign])
      .filter(([move]) => this.offers.includes(move));
    return html`<span class="lv-message" data-message=${message.id} .style=${`--family: var(--${lens.message(message).color})`}
      title=${lens.describeMessage(message, i18n)}>
      ${this.offers.includes(deliver) ? this.button(deliver, label, 'lv-deliver') : html`<span class="lv-deliver">${label}</span>`}
      ${others.map(([move, sign]) => this.button(move, sign, 'lv-sign'))}</span>`;
  }

  /** New messages fly from their senders, and each server that has acted lights up. @param {Frame} frame */
  animate(frame) {
    const find = (/** @type {string} */ selector) => this.root.querySelector(selector);
    for (const {id, src} of frame.messages.filter(message => message.new)) {
      const chip = find(`[data-message="${id}"]`);
      const from = find(`[data-row="${src}"] .lv-figure`)?.getBoundingClientRect();
      const to = chip?.getBoundingClientRect();
      if (!from || !to) continue;
      const start = `translate(${from.x - to.x}px, ${from.y - to.y}px) scale(0.3)`;
      chip?.animate({transform: [start, 'none'], opacity: [0.3, 1]}, {duration: FLIGHT_MS, easing: 'ease-out'});
    }
    for (const node of new Set(frame.events.map(event => event.node)))
      find(`[data-row="${node}"]`)?.animate({backgroundColor: ['var(--changed)', 'transparent']}, 2 * FLIGHT_MS);
  }
}

/** An entry of a log: its term's colour and number, and solid once it is committed. @param {any} entry */
const cell = ({era, label, longLabel, committed, name}) =>
  html`<span class="lv-cell era-${eraLook(era)} ${committed ? 'committed' : ''}">${longLabel || label || '∅'}${era ? html`<sub>${name ?? era}</sub>` : nothing}</span>`;
