/** A quorum store's servers in a row, with its writer above and its reader below. It is a layout of the usual stage, which
 * keeps drawing the discs, the messages and the network, and keeps its gestures. */

import {set, svg} from '../../core/dom.js';
import {serversOf} from '../../core/leaders.js';
import {Scene} from '../../lenses/shared/scene.js';
import {drawShapes} from '../board/shapes.js';
import {measureOfClient} from '../stage/measures.js';
import {Facts} from './facts.js';
import {RowLayout, wayThrough} from './layout.js';
import {isAnswer, isDrawn, modelOf, sideOfMessage} from './model.js';
import {formulaText, shapesOver, shapesUnder} from './shapes.js';

/** @import {Ctx, Message, View} from '../../types.js' */
/** @import {Frame} from './layout.js' */
/** @import {Aim, Model, Side} from './model.js' */
/**
 * The playground's controls around the picture.
 * @typedef {object} Controls
 * @property {(facts: Facts) => Record<Side, Aim>} aims
 * @property {(frame: Frame, type: number) => Frame} place takes its part of a frame, and returns the rest
 * @property {(facts: Facts, model: Model, layout: RowLayout) => void} draw
 * @property {() => void} remove
 */

/** More servers than these have no room for their values on a phone. */
export const MOST_SERVERS = 5;

export class Row {
  /** In the playground, in a lesson that hides the ring, and on a page that asks for it. @param {Ctx} ctx @param {View} view */
  static isWanted({lens, lenses, shot}, view) {
    if (lens.service !== 'quorum' || !lens.isStore || serversOf(view, lens).length > MOST_SERVERS) return false;
    const hidden = lens.hiddenParts?.() ?? shot?.hidden ?? [];
    return hidden.includes('ring') || Boolean(lenses.playground?.isOn || document.body?.dataset.prefersRow);
  }

  /** @param {import('../stage/stage.js').Stage} stage */
  constructor(stage) {
    this.stage = stage;
    this.under = svg('g', {class: 'row', 'aria-hidden': 'true'});
    this.over = svg('g', {class: 'row', role: 'img'}, stage.svg);
    stage.svg.insertBefore(this.under, stage.ring);
    stage.svg.toggleAttribute('data-row', true);
    /** @type {Controls|undefined} */ this.controls = undefined;
    /** @type {RowLayout|undefined} */ this.layout = undefined;
    this.facts = new Facts(new Scene(/** @type {View} */ (stage.shown?.view), stage.ctx.lens));
    this.model = modelOf(this.facts, stage.ctx.i18n);
  }

  remove() {
    for (const part of [this.under, this.over, this.controls]) part?.remove();
    this.stage.svg.toggleAttribute('data-row', false);
  }

  /** Takes in a moment. @param {View} view @returns {string} what the layout depends on */
  read(view) {
    const {lens, lenses, i18n, shot, direction} = this.stage.ctx;
    const isInPlayground = Boolean(lenses.playground?.isOn);
    if (isInPlayground !== Boolean(this.controls)) {
      this.controls?.remove();
      this.controls = isInPlayground ? lenses.playground?.mount(this.stage.root) : undefined;
    }
    const {scene} = this.facts;
    if (view !== scene.view || lens !== scene.lens || !this.layout)
      this.facts = new Facts(new Scene(view, lens), isInPlayground);
    this.model = modelOf(this.facts, i18n, this.controls?.aims(this.facts));
    this.model.hasApples = direction?.topics?.includes('state');
    if (this.model.hasApples) for (const server of this.model.servers) server.tone += '-apple';
    for (const client of this.model.clients)
      client.sub = measureOfClient(this.stage.ctx, view, client.id, view.time)[0] ?? client.sub;
    if (shot?.hidden.includes('messages')) this.model.late = [];
    if (shot?.hidden.includes('phases')) this.model.formula = undefined;
    const seats = this.model.clients.map(({id, at, title, sub}) => [id, at, title, sub]);
    return `${seats} ${this.facts.all.at(-1)?.asked} ${Boolean(this.controls)}`;
  }

  /** @param {Frame} frame @param {number} type @returns {import('../stage/layout.js').Layout} */
  layOut(frame, type) {
    const layout = (this.layout = new RowLayout(this.model, this.controls?.place(frame, type) ?? frame, type));
    const {cx, cy, r, ids, seats, gaps} = layout;
    const present = seats.filter(({id}) => id in this.facts.scene.view.nodes);
    return {
      ...{w: frame.w, h: frame.top + frame.h, top: frame.top, type, cx, cy, r, ring: 0, unit: type / 16},
      ...{clientR: layout.clientHigh / 2, narrow: frame.w < 480, bare: false, more: null},
      nodes: Object.fromEntries(ids.map(id => [id, {x: layout.xOf(id), y: cy, angle: 0}])),
      clients: Object.fromEntries(present.map(({id, x, y}) => [id, {x, y, side: 0}])),
      row: {gaps, wayOf: m => this.wayOf(m, layout)},
    };
  }

  /** @param {Message} m @param {RowLayout} layout */
  wayOf(m, layout) {
    const {facts} = this;
    const isBack = isAnswer(m.type);
    const [from, to] = isBack ? [m.dst, m.src] : [m.src, m.dst];
    if (!isDrawn(facts, m)) return null;
    if (layout.ids.includes(from)) return wayThrough(layout.branch(from, to, sideOfMessage(m)), isBack);
    const isRead = facts.requests.findLast(({client}) => client === from)?.op === 'get';
    return wayThrough(layout.stem(from, to, isRead ? 'r' : 'w'), isBack);
  }

  /** A disc has no crown here, and a screen reader hears its version.
   * @template {{aria: string}} T @param {T} model @param {string} id */
  nodeModel(model, id) {
    const version = this.model.servers.find(it => it.id === id)?.version;
    return {...model, standing: 'follows', aria: [model.aria, version].filter(Boolean).join(', ')};
  }

  draw() {
    const {model, layout, facts} = this;
    if (!layout) return;
    for (const {id, tone} of model.servers) set(this.stage.figures.get(id)?.root, {'data-tone': tone});
    drawShapes(this.under, shapesUnder(model, layout), false);
    drawShapes(this.over, shapesOver(model, layout), false);
    const clients = model.clients.map(({title, sub, request}) => [title, sub, ...(request?.quorum ?? [])].join(', '));
    set(this.over, {'aria-label': [...clients, formulaText(model.formula)].join('; ')});
    this.controls?.draw(facts, model, layout);
  }
}
