/** What a pointer does on the stage: a click crashes or restarts a server, a touch on a message stops time or loses it, a drag
 * partitions the ring, and the rest opens menus. */

import {wantsDetails} from '../choice.js';
import {button, hide, icon, set, svg, text} from '../../core/dom.js';
import {gestures, splitByLine} from './gestures.js';
import {messageInWords} from './sentences.js';

/** @import {Target} from './gestures.js' */
/** @import {Link, LiveStage} from '../stage-types.js' */
/** @typedef {{x: number, y: number}} Point */

/** A node's menu button is shown while the mouse is this near to its rim. */
const NEAR_PX = 26;
/** A tap this near to a moving message stops time. */
const STOP_PX = 90;

export class Pointing {
  /** @param {LiveStage} stage */
  constructor(stage) {
    this.stage = stage;
    this.ctx = stage.ctx;
    /** The node that has the menu button: the one under the mouse, or the one that was touched last. */
    this.near = '';
    /** Whether the latest click has crashed or restarted a node. */
    this.hasActed = false;
    /** What is under the mouse. @type {{message: number, link: Link|null}} */
    this.hovered = {message: 0, link: null};
    this.knife = svg('g', {class: 'knife', 'aria-hidden': 'true'}, stage.svg);
    const open = () => this.openMenu({kind: 'node', id: this.near});
    // The keyboard has Enter on the node itself.
    this.button = button('node-menu', open, [icon('more')], {hidden: true, tabindex: -1});
    stage.root.append(this.button);
    gestures(stage.root, this);
    stage.svg.addEventListener('keydown', (/** @type {KeyboardEvent} */ e) => this.key(e));
    // Listen on the root, because Chromium makes an SVG with a focus listener a tab stop.
    stage.root.addEventListener('focusin', (/** @type {any} */ e) => {
      const id = e.target.closest('[data-node]')?.dataset.node;
      if (id && e.target.matches(':focus-visible')) this.ctx.selection.set({node: id});
    });
  }

  /** The server or client whose disc is at this point. @param {number} x @param {number} y @param {number} [margin] */
  discAt(x, y, margin = 6) {
    const {servers, clients} = this.stage.surface ?? {};
    return Object.entries({...servers, ...clients}).find(([, p]) => Math.hypot(p.x - x, p.y - y) < p.r + margin)?.[0];
  }

  /** @param {number} x @param {number} y @param {boolean} touch @returns {Target} */
  find(x, y, touch) {
    const {surface} = this.stage;
    if (!surface) return {kind: '', id: ''};
    const disc = this.discAt(x, y);
    const isByHand = this.stage.shown?.view?.network.manual;
    if (disc && !isByHand && this.discAt(x, y, 0)) return {kind: 'node', id: disc}; // a passing message must not take its click
    const message = surface.messageAt(x, y, disc ? 0 : touch ? 22 : 12); // one that leaves a node lies over its rim
    if (message) return {kind: 'message', id: message};
    const node = disc ?? surface.crownAt(x, y) ?? surface.rowAt(x, y)?.id;
    if (node) return {kind: 'node', id: node};
    const link = surface.linkAt(x, y, touch ? 14 : 7);
    return link ? {kind: 'link', id: link} : {kind: '', id: ''};
  }

  /** Whether a click on this node crashes or restarts it. @param {string} id */
  isSwitch(id) {
    return this.ctx.actions?.enabled('node.click', id) === true;
  }

  /** In manual mode a tap on a message delivers it. @param {Target} t @param {number} x @param {number} y */
  tap(t, x, y) {
    const {actions, dialogs, selection} = this.ctx;
    const disc = t.kind === 'node' && this.discAt(x, y) === t.id ? t.id : undefined;
    const isByHand = t.kind === 'message' && this.stage.shown?.view?.network.manual;
    this.moveButton(this.ctx.hands?.collectsMarks ? '' : disc);
    this.hasActed = Boolean(disc && this.isSwitch(disc));
    if (disc && !this.hasActed) this.explainClick(disc);
    if (this.hasActed) this.switchNode(t.id);
    else if (isByHand && actions.enabled('message.deliver', t.id) === true) actions.run('message.deliver', t.id);
    else if (t.kind === 'message' && this.touchesMessages) dialogs.close() || actions.run('message.touch', t.id);
    else if (this.isNearMessage(t, x, y)) dialogs.close() || actions.run('time.stop');
    else if (t.kind) this.openMenu(t, x, y);
    else if (!dialogs.close()) selection.set({node: '', message: 0});
  }

  /** With *Details*, a click in a room that is merely paused opens the message's menu. Not so in a lesson's, where the
   * first command would start the clock. */
  get touchesMessages() {
    const {actions, hands, playhead, showing} = this.ctx;
    return (
      actions?.enabled('message.touch') === true &&
      Boolean(!wantsDetails(this.ctx) || showing.ofLesson || playhead.playing || hands?.collectsMarks)
    );
  }

  /** Whether a tap has missed a message. @param {Target} t @param {number} x @param {number} y */
  isNearMessage({kind}, x, y) {
    const {surface} = this.stage;
    const isGround = !kind || (kind === 'link' && !wantsDetails(this.ctx));
    return isGround && this.touchesMessages && Boolean(surface?.messageAt(x, y, STOP_PX));
  }

  /** Says why a click does not crash a node, unless it has another meaning here. @param {string} id */
  explainClick(id) {
    const {actions, i18n} = this.ctx;
    const why = actions?.enabled('node.click', id);
    if (typeof why === 'string' && why !== 'actions.why.unknown') actions.notice(i18n.t(why));
  }

  /** A double click is one crash, also on a row of the board, where the first click has opened the menu. @param {Target} t */
  double(t) {
    if (!this.hasActed && this.isSwitch(t.id)) this.switchNode(t.id);
    this.hasActed = true;
  }

  /** @param {string} id */
  switchNode(id) {
    this.ctx.dialogs.close();
    if (!this.ctx.hands?.collectsMarks) this.ctx.selection.set({node: id});
    this.ctx.actions.run('node.click', id);
  }

  /** @param {Target} t @param {number} [x] @param {number} [y] */
  openMenu(t, x = 0, y = 0) {
    const {dialogs, selection} = this.ctx;
    const {surface, board} = this.stage;
    const row = this.discAt(x, y) ? null : surface?.rowAt(x, y);
    if (t.kind === 'message' && this.touchesMessages) this.ctx.actions.run('time.stop');
    if (t.kind === 'message') selection.set({message: t.id});
    if (t.kind === 'node') selection.set({node: t.id});
    if (t.kind === 'message') dialogs.message(t.id, this.outside({x, y}));
    else if (t.kind === 'link') dialogs.link(t.id, this.outside({x, y}));
    else if (!surface?.servers[t.id]) dialogs.client(t.id, this.placeOf('node', t.id));
    else if (row) dialogs.node(t.id, this.outside({x, y, away: 16}), Number(row.column) || undefined);
    else dialogs.node(t.id, this.placeOf('node', t.id), Number(board?.held) || undefined);
  }

  /** A place on this stage, in the coordinates of what holds the stages. @param {Point & {away?: number}} spot */
  outside({x, y, away}) {
    const {root} = this.stage;
    const holder = root.closest('.stages')?.getBoundingClientRect();
    const own = root.getBoundingClientRect();
    const [left, top] = holder ? [own.left - holder.left, own.top - holder.top] : [root.offsetLeft, root.offsetTop];
    return {x: x + left, y: y + top, away};
  }

  /** Where something is, and how far from it a menu keeps. @param {string} kind @param {any} id */
  placeOf(kind, id) {
    const {servers = {}, clients = {}, middle = {x: 0, y: 0}, placeOfMessage} = this.stage.surface ?? {};
    if (kind === 'message') return this.outside(placeOfMessage?.(id) ?? middle);
    const disc = servers[id] ?? clients[id];
    return this.outside(disc ? {x: disc.x, y: disc.y, away: disc.r + 16} : middle);
  }

  /** Only a room has menus. In a column of rows, the row is the button. @param {string} [id] */
  moveButton(id = '') {
    const {surface} = this.stage;
    const place = this.ctx.layers && surface?.hasMenuButton && surface.servers[id];
    this.near = place ? id : '';
    hide(this.button, !place);
    if (!place) return;
    const label = this.ctx.i18n.t('stage.node.menu', {node: id});
    const offset = (place.r + 5) * Math.SQRT1_2;
    set(this.button, {'aria-label': label, title: label});
    Object.assign(this.button.style, {left: `${place.x + offset}px`, top: `${place.y + offset}px`});
  }

  /** @param {Target} t @param {number} x @param {number} y */
  hover(t, x, y) {
    const {stage} = this;
    const link = t.kind === 'link' ? t.id : null;
    const message = t.kind === 'message' ? t.id : 0;
    this.moveButton(this.discAt(x, y) ?? this.discAt(x, y, NEAR_PX));
    stage.root.classList.toggle('pointing', Boolean(t.kind));
    set(stage.root, {title: message ? this.describeMessage(message) : this.describeClick(this.discAt(x, y))});
    if (JSON.stringify({message, link}) === JSON.stringify(this.hovered)) return;
    this.hovered = {message, link};
    this.ctx.playhead.changed({hover: true});
  }

  /** @param {number} id */
  describeMessage(id) {
    const {ctx} = this;
    const m = this.stage.shown?.view?.messages[id];
    return m ? `${messageInWords(ctx, m)}\n${ctx.lens.describeMessage(m, ctx.i18n)}` : '';
  }

  /** @param {string} [id] */
  describeClick(id) {
    return id && this.isSwitch(id) ? this.ctx.i18n.t('actions.power') : '';
  }

  /** Dragging across the ring splits it. @param {Point} a @param {Point} b @param {boolean} done */
  cut(a, b, done) {
    const {knife} = this;
    const groups = splitByLine(this.stage.surface?.servers ?? {}, a, b);
    const whole = groups.some(g => !g.length) || Math.hypot(b.x - a.x, b.y - a.y) < 60;
    knife.replaceChildren();
    if (done) {
      if (!whole) this.ctx.actions.run('network.partition', groups);
      return;
    }
    const may = this.ctx.actions.enabled('network.partition') === true;
    svg('line', {x1: a.x, y1: a.y, x2: b.x, y2: b.y, class: may ? '' : 'no'}, knife);
    if (!whole) text(svg('text', {x: b.x + 14, y: b.y - 12}, knife), `${groups[0].length} | ${groups[1].length}`);
  }

  cancelCut() {
    this.knife.replaceChildren();
  }

  /** @param {KeyboardEvent} e */
  key(e) {
    const id = /** @type {any} */ (e.target).closest('[data-node]')?.dataset.node;
    if (!id || e.key !== 'Enter') return;
    e.preventDefault();
    e.stopPropagation();
    this.openMenu({kind: 'node', id});
  }
}
