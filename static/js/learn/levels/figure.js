/** The figure on which a level is played: the stage, the messages that wait on it, and the menu of a node's moves. */

import {html, nothing, render} from '../../../vendor/lit-html/lit-html.js';
import {h} from '../../core/dom.js';
import {LevelStage} from './stage.js';
import {pillView, styleOf, Waiting} from './waiting.js';
import {moveLabel, ownerOf} from './words.js';

/** @import {Flying, Level, Step} from './types.js' */
/** `node` is '' in the menu of all that has no place in the ring. @typedef {{node: string, x: number, y: number, away: number}} Menu */

const MARGIN_PX = 4;

/** The page follows the keyboard, but never moves under a finger. @param {HTMLElement|SVGElement|null} el */
function focusInView(el) {
  el?.focus({preventScroll: true});
  if (el?.matches(':focus-visible')) el.scrollIntoView({block: 'nearest'});
}

export class Figure {
  /** @param {import('../../types.js').Ctx} ctx @param {Level} level
   * @param {{play: (move: string) => void, explain: (key: string, params: Flying) => void}} [player] */
  constructor(ctx, level, player) {
    this.ctx = ctx;
    this.level = level;
    this.player = player;
    /** @type {Step[]} */ this.steps = [];
    /** @type {string[]} */ this.offers = [];
    /** @type {Menu|null} */ this.menu = null;
    this.isAsked = false;
    this.suggested = '';
    this.lang = '';
    const open = (/** @type {string} */ node, /** @type {any} */ at) => this.open({...at, node, away: at.away ?? 0});
    const dialogs = {node: open, client: open, message() {}, link() {}, close: () => this.close()};
    const resized = () => this.draw({size: true});
    const chosen = () => this.menu?.node ?? '';
    this.stage = new LevelStage(h('div', {class: 'stage'}), ctx, level, {dialogs, chosen, resized});
    this.waiting = new Waiting(this);
    this.over = h('div');
    this.root = h('div', {class: 'lv-figure'}, [this.stage.holder, this.waiting.root, this.over]);
    const nodes = Object.values(level.start.frames[0].nodes);
    this.root.style.setProperty('--rows', String(nodes.filter(node => !node.client).length));
    this.root.classList.toggle(
      'with-clients',
      nodes.some(node => node.client),
    );
    this.root.addEventListener('keydown', (/** @type {KeyboardEvent} */ event) => this.key(event));
    this.root.addEventListener('focusout', (/** @type {FocusEvent} */ event) => {
      const next = /** @type {Node|null} */ (event.relatedTarget);
      if (next && !this.over.contains(next) && !this.stage.holder.contains(next)) this.close();
    });
  }

  /** @param {Step[]} steps up to the one to show
   * @param {{isAsked?: boolean, suggested?: string}} [state] whether the verdict is open, and the move that a hint points at */
  show(steps, {isAsked = false, suggested = ''} = {}) {
    const [before, last] = [this.steps.at(-1)?.frame, steps[steps.length - 1]];
    const [isNext, lang] = [Boolean(before) && steps.at(-2)?.frame === before, this.ctx.i18n.lang()];
    if (last.frame !== before) this.menu = null;
    const all = lang !== this.lang;
    Object.assign(this, {steps, isAsked, suggested, lang, offers: isAsked ? [] : last.offers});
    this.draw({all, scrubbed: !isNext}, isNext);
    return this.root;
  }

  /** @param {import('../../types.js').Changed} changed @param {boolean} [isNext] */
  draw(changed, isNext = false) {
    const {stage, steps, root} = this;
    if (!steps.length) return;
    const hadFocus = root.contains(document.activeElement);
    stage.show(steps, this.isAsked, changed);
    const {ground} = stage.picture;
    if (!ground) return; // not on the page yet
    const isBroken = steps.some(({frame}) => frame.events.some(({kind}) => kind === 'violation'));
    root.classList.toggle('broken', isBroken);
    root.classList.toggle('played', this.offers.length > 0);
    root.style.fontSize = `${ground.type}px`;
    if (this.player) this.waiting.draw(ground, steps, isNext);
    for (const [id, disc] of stage.discs) {
      disc.toggleAttribute('data-acts', this.movesOf(id).length > 0);
      disc.toggleAttribute('data-suggested', ownerOf(this.suggested) === id);
      disc.setAttribute('aria-expanded', String(this.menu?.node === id));
    }
    render([this.moreView(), this.menu ? this.menuView(this.menu) : nothing], this.over);
    if (this.menu) this.placeMenu(this.menu);
    else if (hadFocus && !root.contains(document.activeElement)) this.focus('');
  }

  /** The moves of a node, or with '', of all clients for whom the ring has no room. @param {string} node */
  movesOf(node) {
    const owns = (/** @type {string} */ owner) => (node ? owner === node : owner && !this.stage.discs.has(owner));
    return this.offers.filter(move => owns(ownerOf(move)));
  }

  /** @param {string} move */
  markOf(move) {
    return move === this.suggested ? 'suggested' : '';
  }

  moreView() {
    const {others, places} = this.waiting;
    const count = others.length + this.movesOf('').length;
    if (!count || !places?.more) return nothing;
    const {t} = this.ctx.i18n;
    const isSuggested = others.some(({name}) => this.suggested.endsWith(` ${name}`));
    return html`<button type="button" class="lv-more" ?data-suggested=${isSuggested} .style=${styleOf(places.more)} aria-expanded=${this.menu?.node === ''}
      title=${t('levels.more.title')} @click=${() => this.close() || this.openFor('')}>${t('levels.more', {count})}</button>`;
  }

  /** @param {Menu} menu */
  menuView({node}) {
    const {ctx} = this;
    const moves = this.movesOf(node);
    const title = node || ctx.i18n.t('levels.more.title');
    const item = (/** @type {string} */ move) =>
      html`<button type="button" class=${this.markOf(move)} data-move=${move}
        @click=${() => this.press(move, ownerOf(move))}>${node ? '' : `${ownerOf(move)}: `}${moveLabel(ctx, move)}</button>`;
    const note = ctx.i18n.t(this.isAsked ? 'levels.cannot.asked' : 'levels.cannot.node', {node});
    return html`<div class="menu" role="dialog" aria-label=${title} tabindex="-1">
      <p class="menu-title">${title}</p>
      ${node && !moves.length ? html`<p class="menu-note">${note}</p>` : nothing}
      <div class="menu-list">${moves.map(item)}</div>
      ${node ? nothing : this.waiting.others.map(message => pillView(this, message))}</div>`;
  }

  /** Under what was pressed, or above it, so that no move comes to lie under the finger. @param {Menu} menu */
  placeMenu({x, y, away}) {
    const el = /** @type {HTMLElement} */ (this.find('.menu'));
    const {clientWidth, clientHeight} = this.root;
    const [above, below] = [y - away, clientHeight - y - away];
    el.style.maxHeight = `${Math.max(above, below)}px`;
    const left = Math.min(x - el.offsetWidth / 2, clientWidth - el.offsetWidth - MARGIN_PX);
    el.style.left = `${Math.max(MARGIN_PX, left)}px`;
    el.style.top = `${el.offsetHeight <= below ? y + away : above - el.offsetHeight}px`;
  }

  /** @param {string} selector @returns {HTMLElement|null} */
  find(selector) {
    return this.root.querySelector(selector);
  }

  /** @param {Menu} menu */
  open(menu) {
    if (!this.player && menu.node) return;
    this.menu = menu;
    this.draw({});
    focusInView(this.find('.menu button') ?? this.find('.menu'));
  }

  /** @param {string} node */
  openFor(node) {
    const {left = 0, top = 0, bottom = 0} = this.waiting.places?.more ?? {};
    const more = {x: left, y: (top + bottom) / 2, away: (bottom - top) / 2 + MARGIN_PX};
    const {x, y, away = 0} = node ? this.stage.picture.placeOf('node', node) : more;
    this.open({node, x, y, away});
  }

  /** @returns {boolean} whether a menu was open */
  close() {
    if (!this.menu) return false;
    this.menu = null;
    this.draw({});
    return true;
  }

  /** @param {string} node */
  focus(node) {
    focusInView(this.stage.discs.get(node) ?? this.find('.lv-more') ?? this.find('.node'));
  }

  /** Opens the menu that has the suggested move, unless that is in the ring. */
  revealSuggested() {
    if (!this.suggested || this.suggested === 'run' || this.find('.suggested')) return;
    const owner = ownerOf(this.suggested);
    this.openFor(this.stage.discs.has(owner) ? owner : '');
  }

  /** The pressed button is about to go, so the node that the move concerns takes the focus. @param {string} move @param {string} node */
  press(move, node) {
    if (!this.stage.picture.board.takeFocusBack()) this.focus(node);
    this.close();
    this.player?.play(move);
  }

  /** @param {Flying} message */
  deliver(message) {
    const {nodes, messages} = this.steps[this.steps.length - 1].frame;
    const {name, src, dst} = message;
    if (this.offers.includes(`deliver ${name}`)) return this.press(`deliver ${name}`, dst);
    const first = messages.find(m => m.src === src && m.dst === dst);
    const isBehind = this.offers.includes(`deliver ${first?.name}`);
    const why = nodes[dst].status === 'crashed' ? 'down' : isBehind ? 'behind' : 'message';
    return this.player?.explain(`levels.cannot.${this.isAsked ? 'asked' : why}`, message);
  }

  /** @param {KeyboardEvent} event */
  key(event) {
    const {node} = /** @type {HTMLElement} */ (event.target).dataset;
    if (event.key === 'Escape' && this.menu) {
      if (!this.stage.picture.board.takeFocusBack()) this.focus(this.menu.node);
      this.close();
    } else if (event.key === ' ' && node) {
      event.preventDefault();
      this.openFor(node);
    }
  }
}
