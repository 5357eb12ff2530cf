/**
 * The stage: the ring, its nodes and clients, what flies between them, and what a person can do to them by
 * pointing. It draws the shown moment and nothing else; every change goes through an action.
 */

import {serversOf} from '../../core/leaders.js';
import {h, hide, icon, set, svg, text} from '../../core/dom.js';
import {noteSpacing} from '../../core/widths.js';
import {BoardFigure} from '../board/board.js';
import {needsOf} from '../board/needs.js';
import {effects, Fading} from './effects.js';
import {readFrame} from './frame.js';
import {ringDashes} from './layout.js';
import {layOutStage} from './layouts.js';
import {Links, seatClients} from './links.js';
import {pendingNetwork, withPendingCrashes} from '../../core/pending.js';
import {inFocus, measures} from './measures.js';
import {Messages} from './messages.js';
import {patienceOf, ringOf} from './facts.js';
import {clientModel, nodeModel} from './model.js';
import {ClientFigure, NodeFigure} from './nodes.js';
import {Pointing} from './pointing.js';
import {readingOf} from './reading.js';
import {isDirected, shotOf} from './shot.js';
import {Sides} from './sides.js';
import {surfaceOf} from './surface.js';
import {light} from './light.js';
import {Tree} from './tree.js';
import {Waits} from './waits.js';

/** @import {Changed, Ctx, Shown} from '../../types.js' */

/** In wall ms: while time goes on, messages move with every frame; rings turn and lights fade so slowly that this is enough. */
const PAUSE = 40,
  FADES = 120;
/** In wall ms: so often a timer's ring goes on, also where more happens. The browser paints all that stands around it anew. */
const TURNS = 170;
/** In wall ms: so often what is said of time is written anew, where only that goes on. */
const WORDS = 250;

/** Nothing but time has gone on. @param {Shown} shown @param {Changed} changed */
const flows = ({playing}, changed) =>
  playing && Object.keys(changed).every(what => what === 'time' || what === 'seq' || what === 'events');

export class Stage {
  /** @param {HTMLElement} root @param {Ctx} shared */
  constructor(root, shared) {
    /** @type {Ctx} */ const ctx = Object.create(shared, {shot: {get: () => this.shot}});
    this.shot = shotOf(shared);
    this.root = root;
    this.ctx = ctx;
    this.everyFrame = true;
    this.svg = svg('svg', {class: 'stage-svg', role: 'group'}, root);
    this.ring = svg('circle', {class: 'ring', 'aria-hidden': 'true'}, this.svg);
    const open = (/** @type {string} */ id) => this.pointing.openMenu({kind: 'node', id});
    this.board = new BoardFigure(this.svg, root, ctx, {open, readingOf});
    this.tree = new Tree(this.svg);
    this.links = new Links(this.svg);
    this.sides = new Sides(this.svg);
    this.waitsFor = new Waits(this.svg);
    this.figuresRoot = svg('g', {}, this.svg);
    this.more = svg('text', {class: 'more-clients', role: 'img'}, this.svg);
    const canvas = document.createElement('canvas');
    canvas.className = 'stage-canvas';
    canvas.setAttribute('aria-hidden', 'true');
    root.append(canvas);
    this.messages = new Messages(canvas, ctx);
    /** @type {Map<string, NodeFigure|ClientFigure>} */ this.figures = new Map();
    /** @type {any} */ this.box = null;
    /** @type {import('../board/parts.js').Parts} */ this.parts = {ring: null, board: null, canSwap: false};
    /** Which part somebody has chosen to see, where there is room for only one. */
    this.part = '';
    /** How far the whole stage is moved to the right and down, in px. */
    this.shift = [0, 0];
    this.swap = h('button', {class: 'stage-swap', type: 'button', onclick: () => this.showOther()}, [icon('pair')]);
    root.append(this.swap);
    this.names = '';
    /** The nodes at whose empty labels the ring's line is closed. @type {string|null} */ this.unlabelled = null;
    /** Identifies the transaction that the board shows. The ring shows the same one.
     * @type {import('../../types.js').Fields|undefined} */
    this.about = undefined;
    /** Whose request a lesson's phases follow. */
    this.asker = '';
    this.drawn = 0;
    /** The view that the figures were drawn for, and when. @type {{view: Shown['view'], time: number, at: number}} */
    this.whole = {view: null, time: 0, at: 0};
    /** When timers' rings went on. */
    this.turned = 0;
    this.waits = false;
    /** @type {ReturnType<typeof effects>} */ this.recent = [];
    this.fading = new Fading(ctx.playhead);
    /** @type {import('../stage-types.js').Surface|null} */ this.surface = null;
    /** The lanes of a quorum store's clients, in place of the board.
     * @type {import('../history/client-lanes.js').ClientLanes|undefined} */
    this.lanes = undefined;
    /** @type {Pointing} */ this.pointing = this.makePointing();
    this.listen();
  }

  /** @returns {Pointing} */
  makePointing() {
    return new Pointing(this);
  }

  listen() {
    const {root, ctx} = this;
    this.resized = new ResizeObserver(() => ctx.playhead.changed({size: true}));
    this.resized.observe(root);
  }

  // -- drawing -----------------------------------------------------------------------------------------------

  /** @param {Shown} shown @param {Changed} changed */
  draw(shown, changed) {
    if (!shown.view || this.staysAsItIs(shown, changed)) return;
    this.shown = shown;
    const {box, shot: before} = this;
    this.shot = shotOf(this.ctx, shown);
    const names = `${Object.keys(shown.view.nodes)} ${Boolean(this.ctx.lens.board)} ${serversOf(shown.view, this.ctx.lens)} ${this.readLanes(shown.view)}`;
    const isNewView =
      (box?.column && this.whole.view?.network.groups.join('|') !== shown.view.network.groups.join('|')) ||
      !before.partitions !== !this.shot.partitions;
    if (changed.all || changed.size || changed.theme || isNewView || names !== this.names)
      this.arrange(shown.view, names);
    if (!this.box || names !== this.names) return; // others have come while the stage had no room
    const now = this.ctx.playhead.wall();
    if (!flows(shown, changed) || now - this.drawn > PAUSE) {
      this.drawn = now;
      const turns = !flows(shown, changed) || now - this.turned > TURNS;
      if (turns) this.turned = now;
      const {view, at} = this.whole;
      if (flows(shown, changed) && view === shown.view && !this.recent.length && now - at < WORDS) {
        if (turns) this.turnRings(shown);
      } else {
        this.whole = {view: shown.view, time: shown.time, at: now};
        this.drawFigures(shown, turns);
      }
    }
    if (this.whole.at === now || this.turned === now) {
      this.board.draw(shown, this.parts, this.box.type, !changed.all && !changed.size && !changed.scrubbed);
      light(this.svg, this.shot);
    }
    this.messages.hovered = this.pointing.hovered.message;
    this.messages.draw(shown, this.recent, () => this.written());
    this.seatAsker();
    if (this.isFading && !changed.time && this.ctx.playhead.directed) this.ctx.playhead.moves = true;
  }

  /** @param {import('../../types.js').View} view @returns {string} what the layout of the lanes depends on, if there are any */
  readLanes(view) {
    const {ClientLanes} = this.ctx.lenses;
    const Wanted = ClientLanes?.isWanted(this.ctx) ? ClientLanes : undefined;
    if (Wanted !== this.lanes?.constructor) {
      this.lanes?.remove();
      this.lanes = Wanted && new Wanted(this);
    }
    return this.lanes?.read(view) ?? '';
  }

  /** A story rests, and its picture has been drawn. @param {Shown} shown @param {Changed} changed */
  staysAsItIs(shown, changed) {
    const {view, time} = this.whole;
    const isDrawn = view === shown.view && time === shown.time && !changed.time;
    return this.ctx.playhead.directed && isDrawn && flows(shown, changed) && !this.isFading;
  }

  /** Whether a flash or a lost message is on screen: they fade while time stands still. */
  get isFading() {
    return this.recent.some(({event}) => event.kind !== 'drop') || this.messages.gone.some(({dead}) => dead);
  }

  get isCalm() {
    return !this.messages.figures.length && !this.messages.gone.length && !this.recent.length;
  }

  /** Whether a crash jolts and a crown lands. */
  get isLively() {
    return !this.ctx.playhead.reduced();
  }

  /** A gutter's client stands beside the title of the phases, so it is taken for the one who has asked.
   * A client that the sentence is about gets a seat in any layout. */
  seatAsker() {
    const isPrepared = isDirected(this.shot) || this.ctx.store.isRecording;
    const followed = this.box.column && isPrepared ? this.board.last?.found?.operation?.client : '';
    const asker = (isDirected(this.shot) ? '' : this.shot.seated[0]) || followed;
    if (!asker || asker === this.asker) return;
    this.asker = asker;
    if (!(asker in this.box.clients)) this.ctx.playhead.changed({size: true});
  }

  /** Where words can be seen, which messages keep clear of. */
  written() {
    const hidesRoles = this.shot.hidden.includes('roles');
    const absent = this.absent();
    const labelled = [...this.figures.values()].filter(
      figure => !absent.includes(figure.id) && !(hidesRoles && figure instanceof NodeFigure),
    );
    const parts = [this.sides, ...(this.parts.ring ? [this.waitsFor, this.tree] : []), ...labelled];
    return [...parts, this.links].flatMap(part => part.written).concat(this.box.own?.written ?? []);
  }

  /** While nothing happens, only timers run. @param {Shown} shown */
  turnRings({view, time}) {
    const {lens} = this.ctx;
    for (const [id, figure] of this.figures) {
      const node = /** @type {import('../../types.js').View} */ (view).nodes[id];
      figure.drawTimer(figure instanceof NodeFigure ? ringOf(lens, node, time) : patienceOf(lens, node, time));
    }
  }

  /** All that does not fly. @param {Shown} shown @param {boolean} turns whether timers' rings go on */
  drawFigures(shown, turns) {
    const {ctx, box, isLively} = this;
    if (!shown.view) return;
    const recent = (this.recent = effects(shown, ctx.store, ctx.lens, this.fading));
    this.fadeOn(shown);
    const {shot} = this;
    this.about = ctx.lens.stateAbout && this.board.read(shown)?.board.about;
    this.messages.txn = this.about?.txn ?? '';
    /** @type {[string, string][]} */ const waiting = [];
    for (const [id, figure] of this.figures) {
      if (figure instanceof NodeFigure) {
        const model = {...nodeModel(ctx, shown.view, id, shown.time, box, recent, this.about), isLively};
        if (model.waitsFor) waiting.push([id, model.waitsFor]);
        figure.draw(this.lanes?.nodeModel(model, id) ?? model, turns);
      } else {
        const model = clientModel(ctx, shown.view, id, shown.time);
        figure.draw(box.own?.clientModel(model) ?? model);
      }
    }
    this.lanes?.draw();
    set(this.svg, {'data-timers': shot.stressesTimers ? 'bold' : 'thin'});
    this.drawRing();
    this.waitsFor.draw(box, waiting);
    this.tree.draw(box, ctx.lens.tree?.(shown.view) ?? null);
    const network = pendingNetwork(ctx, shown.view.network);
    const isTimed = !isDirected(shot) || measures(ctx, 'delays');
    this.links.draw(box, network, this.pointing.hovered.link, {i18n: ctx.i18n, isTimed, absent: this.absent()});
    const labels = [...this.figures.values()].flatMap(({written}) => written);
    this.sides.draw(box, withPendingCrashes(ctx, shown.view), network.groups, ctx, labels);
  }

  drawRing() {
    const isHidden = this.shot.hidden.includes('roles');
    const ids = Object.keys(this.box.nodes).filter(id => isHidden || !this.figures.get(id)?.words.written.length);
    if (this.box.ring && `${ids}` !== this.unlabelled) set(this.ring, ringDashes(this.box, ids));
    this.unlabelled = `${ids}`;
  }

  /** Those whom a lesson does not show now. */
  absent() {
    const {present, hidden} = this.shot;
    const hidesClients = hidden.includes('clients');
    return [...this.figures.keys()].filter(
      id => (present && !present.includes(id)) || (hidesClients && id in this.box.clients),
    );
  }

  /** While time stands still for a reader, nothing else asks for pictures. @param {Shown} shown */
  fadeOn({playing}) {
    const {playhead} = this.ctx;
    if (this.waits || playing || !playhead.isRead || !this.recent.length) return;
    this.waits = true;
    playhead.later(() => {
      this.waits = false;
      if (this.root.isConnected) playhead.changed({fades: true});
    }, FADES);
  }

  /** New size, theme or cast. @param {import('../../types.js').View} view @param {string} names */
  arrange(view, names) {
    const {clientWidth: w, clientHeight: h} = this.root;
    if (!w || !h) return;
    const nodes = this.castOf(view).filter(id => !view.nodes[id].client);
    this.box = this.layOut(w, h, nodes, this.clientsOf(view));
    this.surface = surfaceOf(this);
    hide(this.swap, !this.parts.canSwap);
    const other = this.ctx.i18n.t(`stage.board.show.${this.parts.ring ? 'board' : 'ring'}`);
    set(this.swap, {'aria-label': other, title: other});
    this.svg.classList.toggle('board-alone', !this.parts.ring);
    const cast = [...Object.keys(this.box.nodes), ...Object.keys(this.box.clients)];
    this.names = names;
    if (cast.join() !== [...this.figures.keys()].join()) this.cast(view, cast);
    this.hideParts(w, this.box);
    this.placeMore(this.box);
    set(this.svg, {viewBox: `0 0 ${w} ${h}`, width: w, height: h, 'aria-label': this.ctx.i18n.t('stage.aria')});
    set(this.ring, {cx: this.box.cx, cy: this.box.cy, r: this.box.ring});
    this.unlabelled = null;
    for (const figure of this.figures.values()) figure.place(this.box);
    this.messages.place(this.box);
    this.pointing.moveButton(this.pointing.near);
  }

  /** The servers and clients of its service. @param {import('../../types.js').View} view */
  castOf(view) {
    const {lens} = this.ctx;
    const servers = serversOf(view, lens);
    return Object.keys(view.nodes).filter(id => servers.includes(id) || lens.client in view.nodes[id].services);
  }

  /** @param {import('../../types.js').View} view */
  clientsOf(view) {
    return this.castOf(view).filter(id => view.nodes[id].client);
  }

  /** Divides the stage, and places nodes and clients. @param {number} w @param {number} h @param {string[]} nodes @param {string[]} clients */
  layOut(w, h, nodes, clients) {
    const style = getComputedStyle(this.root);
    noteSpacing(style);
    const frame = readFrame(style, w, h);
    const {shot, shown, ctx} = this;
    if (this.lanes) {
      const {h: height, top, type} = frame.room;
      this.parts = {ring: {w, h: height}, board: null, canSwap: false};
      return this.lanes.layOut({left: 0, top, w, h: height - top}, type);
    }
    const {parts, box} = layOutStage({
      frame,
      shot,
      cast: {nodes, clients, asker: this.asker, groups: shown?.view?.network.groups ?? []},
      board: ctx.lens.board ? needsOf(shown && this.board.read(shown)?.board) : null,
      chosen: this.part,
    });
    this.parts = parts;
    return shot.partitions && parts.ring ? seatClients(box, ctx.store, shot.partitions) : box;
  }

  /** While a lesson hides the board, the ring keeps its size and stands in the middle. So do the few who are left of it.
   * @param {number} w @param {import('./layout.js').Layout} box */
  hideParts(w, box) {
    const {hidden: hiddenParts, present} = this.shot;
    const {ring, board, spare = 0} = this.parts;
    const isAlone = ring && board && hiddenParts.includes('board');
    for (const [id, figure] of this.figures)
      for (const el of figure instanceof NodeFigure ? [figure.root, figure.label] : [figure.root])
        set(el, {'data-absent': Boolean(present && !present.includes(id))});
    set(this.ring, {'data-absent': Boolean(present)});
    const heights = (present ?? []).flatMap(id => (box.nodes[id] ?? box.clients[id])?.y ?? []);
    const [high, low] = [Math.min(...heights), Math.max(...heights)];
    const lowest = Math.max(low, ...Object.values(box.nodes).map(({y}) => y));
    const down =
      heights.length && !this.lanes && (isAlone || !board) ? Math.min(box.cy - (high + low) / 2, lowest - low) : 0;
    const [freeWidth, freeHeight] = isAlone ? [w - ring.w, Math.max(0, board.bottom - ring.h)] : [0, spare];
    this.shift = [freeWidth / 2, freeHeight / 2 + down].map(Math.round);
    this.root.style.translate = this.shift.some(Boolean) ? this.shift.map(px => `${px}px`).join(' ') : '';
    set(this.svg, {'data-hidden': hiddenParts.join(' '), 'data-measures': inFocus(this.ctx, 'measure').join(' ')});
    if (hiddenParts.includes('board')) hide(this.swap, true);
  }

  /** Where only one part has room, the other takes its place. */
  showOther() {
    this.part = this.parts.ring ? 'board' : 'ring';
    this.ctx.playhead.changed({size: true});
  }

  /** Who stays keeps their figure. @param {import('../../types.js').View} view @param {string[]} ids */
  cast(view, ids) {
    const known = this.figures;
    for (const [id, figure] of known) if (!ids.includes(id)) figure.remove();
    this.figures = new Map(
      ids.map(id => [
        id,
        known.get(id) ??
          (view.nodes[id].client ? new ClientFigure(id, this.figuresRoot) : new NodeFigure(id, this.figuresRoot)),
      ]),
    );
  }

  /** Those whom there is no room to draw. @param {import('./layout.js').Layout} box */
  placeMore({more, type}) {
    const count = more?.ids.size ?? 0;
    text(this.more, count ? `+${count}` : '');
    set(this.more, {
      x: more?.x ?? 0,
      y: more?.y ?? 0,
      'font-size': type,
      'aria-hidden': !count,
      'aria-label': count ? this.ctx.i18n.t('stage.clients.more', {count}) : '',
    });
  }

  remove() {
    this.resized?.disconnect();
    this.board.remove();
    this.lanes?.remove();
  }

  /** Where something is on the stage, for a menu opened by key. @param {string} kind @param {any} id */
  placeOf(kind, id) {
    return this.pointing.placeOf(kind, id);
  }
}
