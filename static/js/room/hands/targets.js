/** While time stands, each message and timer of a ring has a button. Those of messages are for the keyboard and screen readers:
 * a pointer hits the nearest message on the canvas. */

import {button, h, icon, set} from '../../core/dom.js';
import {markOf} from '../../core/pending.js';
import {messageInWords} from '../../figure/stage/sentences.js';

/** @import {Ctx} from '../../types.js' */
/** @import {LiveStage as Stage, Surface} from '../../figure/stage-types.js' */
/** @typedef {{kind: 'message'|'timer', id: string|number, x: number, y: number, label: string}} Target */

export class Targets {
  /** @param {Ctx} ctx */
  constructor(ctx) {
    this.ctx = ctx;
    this.root = h('div', {class: 'targets'});
    /** @type {Map<string|number, HTMLElement>} */ this.buttons = new Map();
  }

  get messageCount() {
    return [...this.buttons.keys()].filter(id => typeof id === 'number').length;
  }

  /** @param {Stage} [stage] none while time runs @param {boolean} [hasTimers] only after *Pause* or a first mark */
  draw(stage, hasTimers) {
    const surface = stage?.surface;
    const targets = surface ? [...this.messagesOn(surface), ...(hasTimers ? this.timersOn(surface) : [])] : [];
    if (stage && this.root.parentNode !== stage.root) {
      this.buttons.clear(); // their menus open on the stage that they were made for
      this.root.replaceChildren();
      stage.root.append(this.root);
    }
    for (const [id, el] of this.buttons) {
      if (targets.some(it => it.id === id)) continue;
      el.remove();
      this.buttons.delete(id);
    }
    for (const {kind, id, x, y, label} of targets) {
      const el = this.buttons.get(id) ?? this.add(kind, id, /** @type {Stage} */ (stage));
      set(el, {'aria-label': label, title: label, 'aria-pressed': String(Boolean(markOf(this.ctx, id)))});
      Object.assign(el.style, {left: `${x}px`, top: `${y}px`});
    }
  }

  /** @param {Target['kind']} kind @param {Target['id']} id @param {Stage} stage */
  add(kind, id, stage) {
    const {actions, dialogs} = this.ctx;
    const el = button(
      `${kind}-target`,
      () => actions.run(`${kind}.touch`, id),
      kind === 'timer' ? [icon('timer')] : [],
    );
    el.addEventListener('contextmenu', (/** @type {Event} */ e) => {
      e.preventDefault();
      e.stopPropagation();
      if (kind === 'message') dialogs.message(id, stage.placeOf(kind, id));
    });
    this.buttons.set(id, el);
    return this.root.appendChild(el);
  }

  /** @param {Surface} surface @returns {Target[]} */
  messagesOn(surface) {
    const {ctx} = this;
    return surface.messages().map(({id, m, x, y}) => {
      const verb = m.held ? 'release' : markOf(ctx, id) === 'hold' ? 'hold' : 'lose';
      return {kind: 'message', id, x, y, label: ctx.i18n.t(`hands.${verb}`, {message: messageInWords(ctx, m)})};
    });
  }

  /** @param {Surface} surface @returns {Target[]} */
  timersOn(surface) {
    const {t} = this.ctx.i18n;
    return surface.timers().map(({id, x, y}) => ({kind: 'timer', id, x, y, label: t('hands.timer', {node: id})}));
  }
}
