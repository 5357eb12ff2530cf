/** While time stands, each message and timer of a ring has a button. Those of messages are for the keyboard and screen readers:
 * a pointer hits the nearest message on the canvas. */

import {button, h, icon, set} from '../../core/dom.js';
import {markOf} from '../../core/pending.js';
import {messageInWords} from '../../figure/stage/sentences.js';
import {timerSpots} from '../../figure/stage/touchable.js';

/** @import {Ctx} from '../../types.js' */
/** @import {Stage} from '../../figure/stage/stage.js' */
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
    const targets =
      stage?.box && !stage.picture ? [...this.messagesOn(stage), ...(hasTimers ? this.timersOn(stage) : [])] : [];
    if (stage && this.root.parentNode !== stage.root) stage.root.append(this.root);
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

  /** @param {Stage} stage @returns {Target[]} */
  messagesOn({messages}) {
    const {ctx} = this;
    return messages.figures
      .filter(({isPast}) => !isPast)
      .map(({id, m, pill, centre, x, y}) => {
        const verb = m.held ? 'release' : markOf(ctx, id) === 'hold' ? 'hold' : 'lose';
        const label = ctx.i18n.t(`hands.${verb}`, {message: messageInWords(ctx, m)});
        return {kind: 'message', id, label, ...(pill ? centre : {x, y})};
      });
  }

  /** @param {Stage} stage @returns {Target[]} */
  timersOn({box}) {
    const {t} = this.ctx.i18n;
    return timerSpots(this.ctx, box).map(({id, x, y}) => ({
      kind: 'timer',
      id,
      x,
      y,
      label: t('hands.timer', {node: id}),
    }));
  }
}
