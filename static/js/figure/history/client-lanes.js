/** A quorum store's ring beside one lane for each client, with its reads and writes as bars. It is a layout of the
 * usual stage, which keeps drawing the discs, the messages and the network. */

import {set, svg} from '../../core/dom.js';
import {requestsOf} from '../../lenses/quorum/requests.js';
import {Scene} from '../../lenses/shared/scene.js';
import {drawShapes} from '../board/shapes.js';
import {overlapping} from './bars.js';
import {LanesLayout} from './client-layout.js';
import {OLD_TONE, nameOf, pictureOf} from './client-model.js';
import {chipShape, lanesShapes, placedChips} from './client-shapes.js';

/** @import {Ctx, Message, View} from '../../types.js' */

export class ClientLanes {
  /** In a step of a lesson that declares them. @param {Ctx} ctx */
  static isWanted({lens, direction}) {
    return lens.service === 'quorum' && Boolean(direction?.lanes);
  }

  /** @param {import('../stage/stage.js').Stage} stage */
  constructor(stage) {
    this.stage = stage;
    this.root = svg('g', {class: 'client-lanes', role: 'img'});
    stage.svg.insertBefore(this.root, stage.figuresRoot);
    /** @type {LanesLayout|undefined} */ this.layout = undefined;
    /** @type {import('./client-model.js').Picture|undefined} */ this.picture = undefined;
    /** @type {Scene|undefined} */ this.scene = undefined;
    /** What the picture was made from, besides its scene. */ this.madeFor = '';
    /** Where the servers' values stand. @type {import('./client-shapes.js').PlacedChip[]} */ this.written = [];
  }

  remove() {
    this.root.remove();
  }

  /** Takes in a moment. @param {View} view @returns {string} what the layout depends on */
  read(view) {
    const {lens, direction, shot, i18n} = this.stage.ctx;
    const {lanes, isAsked = false} = direction ?? {};
    const madeFor = JSON.stringify([lanes, isAsked, shot?.present, i18n.lang()]);
    if (lanes && (view !== this.scene?.view || madeFor !== this.madeFor)) {
      this.scene = new Scene(view, lens);
      this.madeFor = madeFor;
      const clients = this.scene.clients.map(id => (this.absent.includes(id) ? '' : id));
      this.picture = pictureOf(this.scene, lanes, clients, isAsked, i18n);
    }
    return 'lanes';
  }

  get absent() {
    const present = this.stage.shot.present;
    return this.scene?.clients.filter(id => present && !present.includes(id)) ?? [];
  }

  /** @param {import('./client-layout.js').Frame} frame @param {number} type @returns {import('../stage/layout.js').Layout} */
  layOut(frame, type) {
    const {members = [], clients = []} = this.scene ?? {};
    const layout = (this.layout = new LanesLayout(frame, type, members, clients));
    return {
      ...{w: frame.w, h: frame.top + frame.h, top: frame.top, type, ...layout.ring, unit: type / 16},
      ...{
        clients: layout.clients,
        clientR: layout.clientR,
        narrow: frame.w < 480,
        bare: false,
        more: null,
      },
      own: this,
    };
  }

  /** A message has the colour of the value that it carries, and is neutral without one. @param {Message} m */
  colourOf({fields: {command, versions}}) {
    const made = versions?.at?.(-1) ?? command;
    return (made && this.picture?.tones.get(nameOf(made))) || OLD_TONE;
  }

  /** The colour says the value, so only a copy that is held needs a word. @param {Message} m */
  wordsOf(m) {
    return m.held && m.type === 'StoreRequest' ? this.stage.ctx.i18n.t('board.quorum.lanes.stuck') : '';
  }

  /** A question to a replica that is still held after its read has ended explains nothing. @param {Message} m */
  isSpent({held, type, src}) {
    const {scene} = this;
    if (!held || type !== 'FetchRequest' || !scene) return false;
    return !requestsOf(scene).some(({op, server, outcome}) => op === 'get' && server === src && !outcome);
  }

  /** A disc has no crown and no timer here, and a screen reader hears its values.
   * @template {{aria: string}} T @param {T} model @param {string} id */
  nodeModel(model, id) {
    const values = this.picture?.chips[id].map(({text}) => text) ?? [];
    return {...model, standing: 'follows', timer: -1, aria: [id, ...values].join(', ')};
  }

  /** Its bars say what a client has asked and heard. @template T @param {T} model */
  clientModel(model) {
    return {...model, told: null, isSilent: true, waiting: -1};
  }

  draw() {
    const {picture, layout} = this;
    if (!picture || !layout) return;
    const {t} = this.stage.ctx.i18n;
    this.written = placedChips(picture, layout);
    const values = this.written.map(chip => chipShape(chip, layout.type));
    drawShapes(
      this.root,
      [...values, ...lanesShapes(picture, layout, this.absent, t('board.quorum.lanes.time'))],
      false,
    );
    const lines = picture.bars.map(bar => {
      const others = overlapping(bar, picture.bars).map(it => it.operation.process);
      const meanwhile = others.length ? t('board.quorum.lanes.during', {clients: [...new Set(others)].join(', ')}) : '';
      const verdict = bar.isForbidden ? picture.verdict?.text : '';
      const rank = bar.rank ? t('board.quorum.lanes.rank', {rank: bar.rank}) : '';
      return [`${bar.step.process} ${bar.labels[0][0]}`, meanwhile, verdict, rank].filter(Boolean).join(', ');
    });
    const kept = picture.verdict?.isKept ? [picture.verdict.text] : [];
    set(this.root, {'aria-label': [t('board.quorum.lanes.title'), ...lines, ...kept].join('; ')});
  }
}
