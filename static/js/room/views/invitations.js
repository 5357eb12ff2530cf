/** Draws the invitations: the large action buttons, such as a write or a crash. Which ones are offered depends on the
 * protocol and on the cluster's state. */

import {askedAfter, invitationId, offered, toAction} from '../actions/invitations.js';
import {labelButton} from '../../core/button-label.js';
import {compactWindow} from '../../core/compact.js';
import {h, hide, set, text} from '../../core/dom.js';
import {doubleTapIn} from '../../core/double-tap.js';
import {stageWidth} from '../../core/widths.js';
import {isRepair, kindOf, labelOf} from '../actions/places.js';
import {bestOf, usualThree, withUrgent} from '../actions/row-places.js';

/** @typedef {import('../../types.js').Ctx} Ctx */
/** @typedef {import('../../types.js').Invitation} Invitation */
/** A place in the row, and what stands there. Its element stays, and so does the keyboard's focus.
 * @typedef {{el: HTMLElement, id: string, name: string, kind: string, title: string, label: string, lenses: unknown[]}} Button */

export class Invitations {
  /** @param {HTMLElement} root @param {Ctx} ctx @param {boolean} isInRow whether they are part of the row of controls */
  constructor(root, ctx, isInRow) {
    this.ctx = ctx;
    this.isInRow = isInRow;
    this.guard = doubleTapIn(ctx);
    /** The indices in `buttons` of the three that the row shows, from left to right. @type {number[]} */ this.inRow =
      [];
    /** The buttons that are offered while nothing is broken. @type {Pick<Button, 'id'|'name'|'title'>[]} */ this.usual =
      [];
    /** The tab's best experiment, while it is offered. @type {Button|undefined} */ this.best = undefined;
    /** Whether the best experiment breaks nothing, so that it can be offered again at the end of its own story. */ this.isBestRepeatable = false;
    /** The button that is highlighted as the natural next step. @type {Button|undefined} */ this.suggested = undefined;
    /** The action of the button that was pressed last. */ this.pressed = '';
    /** @type {Button[]} */ this.buttons = [];
    /** The one under the mouse, which does not become one of another kind. @type {Button|null} */ this.aimed = null;
    /** The action to which the mouse has been moved since the last press, or ''. */ this.approached = '';
    this.list = h('div', {class: 'invitation-list'});
    this.table = h('table', {class: 'race'});
    /** Fetched when two first stand side by side; null meanwhile. @type {import('./race.js').Race|null|undefined} */
    this.race = undefined;
    this.heading = h('h2', {class: 'hidden'});
    root.append(this.heading, this.list, this.table);
  }

  /** @param {import('../../types.js').Shown} shown */
  draw(shown) {
    const {ctx, buttons} = this;
    const {lens, i18n, actions} = ctx;
    const {list, usual, all, suggested, params} = offered(ctx);
    for (const [i, one] of list.entries()) this.fill(buttons[i] ?? this.addButton(), one, params(one));
    for (const one of lens.invitations.small ?? []) actions.add(toAction(lens, one)); // its picture has their buttons
    while (buttons.length > list.length && !this.isHeld(buttons[buttons.length - 1])) buttons.pop()?.el.remove();
    this.suggested = buttons.find(({name}) => name === suggested);
    if (this.isInRow) this.arrange(usual, all, params);
    this.list.classList.toggle('outdated', ctx.lenses.isLoading(ctx.showing.names));
    text(this.heading, i18n.t('invitation'));
    hide(this.table, !ctx.showing.pair || (ctx.layers?.isFolded && !this.pressed.endsWith('.race')));
    if (ctx.showing.pair && this.race === undefined) this.fetchRace().catch(() => {}); // the stages do without it
    if (ctx.showing.pair) this.race?.draw(shown);
    for (const {id, el} of buttons) {
      const may = actions.enabled(id);
      set(el, {'aria-disabled': may !== true, title: may === true ? '' : i18n.t(may)});
      const isArranged = ctx.playhead.arrangement?.some(({target}) => id === `invitation.${lens.service}.${target}`);
      el.ariaPressed = isArranged ? 'true' : null;
      el.classList.toggle('suggested', el === this.suggested?.el);
    }
  }

  /** @param {Invitation[]} usual @param {import('../../types.js').Invitations} all
   * @param {(one: Invitation) => Record<string, any>} params */
  arrange(usual, all, params) {
    const {buttons, ctx} = this;
    this.usual = usual.map(one => ({
      id: invitationId(ctx.lens, one),
      name: one.name,
      ...this.wordsOf(one, params(one)),
    }));
    const best = bestOf(usual, all);
    this.best = buttons.find(({name}) => name === best?.name);
    this.isBestRepeatable = Boolean(best?.worksDuringFaults && !best.after && usual.length > 3);
    const states = buttons.map(it => ({
      name: it.name,
      isPossible: ctx.actions.enabled(it.id) === true,
      isAimed: it === this.aimed && Boolean(it.el.dataset.slot),
    }));
    this.inRow = withUrgent(usualThree(usual, all), states);
    for (const [place, {el}] of buttons.entries()) set(el, {'data-slot': this.inRow.indexOf(place) + 1 || ''});
    const widths = this.inRow.map(place => stageWidth(buttons[place]?.label ?? '', 1));
    this.list.style.setProperty('--widest-ems', Math.max(1, ...widths).toFixed(2));
  }

  /** Shows all buttons except the one for `action`, because the main (forward) button already offers that action.
   * @param {string} action */
  leaveOut(action) {
    /** @type {HTMLElement|null} */ let next = null;
    for (const {id, el} of this.buttons.toReversed()) {
      if (id === action) el.remove();
      else if (el.parentNode !== this.list) this.list.insertBefore(el, next);
      if (id !== action) next = el;
    }
  }

  /** Returns a button's full text (`title`) and the text to print on it (`label`), which is a short form if space is
   * tight.
   * @param {Invitation} invitation @param {Record<string, any>} params */
  wordsOf({name}, params) {
    const {lenses, lens, i18n} = this.ctx;
    const key = labelOf(name, lenses.onStage(lens).invitations);
    const isShort = (this.isInRow || compactWindow().matches) && i18n.has(`${key}.short`);
    return {title: i18n.t(key, params), label: i18n.t(isShort ? `${key}.short` : key, params)};
  }

  async fetchRace() {
    this.race = null;
    const [{Race}] = await Promise.all([import('./race.js'), this.ctx.i18n.more('race')]);
    this.race = new Race(this.table, this.ctx, () => askedAfter(this.ctx));
    this.ctx.playhead.changed({all: true});
  }

  addButton() {
    const el = h('button', {
      type: 'button',
      class: 'button invitation',
      onclick: (/** @type {MouseEvent} */ e) => this.click(button.id, e?.detail > 1),
      onpointerenter: (/** @type {PointerEvent} */ e) => this.aim(e.pointerType === 'mouse' ? button : null),
      onpointerleave: () => this.aim(null),
    });
    /** @type {Button} */ const button = {el, id: '', name: '', kind: '', title: '', label: '', lenses: []};
    this.buttons.push(button);
    this.list.append(el);
    return button;
  }

  /** @param {Button|null} button */
  aim(button) {
    this.aimed = button;
    this.approached = button?.id ?? '';
    this.ctx.playhead.changed({transport: true});
  }

  /** A double click crashes one server, and not its successor too. @param {string} id @param {boolean} isSecond */
  click(id, isSecond) {
    const isRepeatedCrash = isSecond && id === this.pressed && /\.crash-/.test(id);
    if (this.guard.admits(id, isSecond) && !isRepeatedCrash) this.press(id);
  }

  /** @param {string} id */
  press(id) {
    this.pressed = id;
    this.approached = '';
    return this.ctx.actions.run(id);
  }

  /** The one under the mouse stays until it has been pressed and has nothing left to do. For a repair, either is enough.
   * A retry comes at a story's end, so it also replaces a button on which the mouse has only been left.
   * @param {Button} button @param {string} [next] the name of what would take its place */
  isHeld(button, next = '') {
    if (button !== this.aimed) return false;
    if (next === 'retry') return button.id === this.approached;
    const isUnused = ![button.id, `${button.id}-all`].includes(this.pressed), // *Restart all* passes through *Restart n2*
      isPossible = this.ctx.actions.enabled(button.id) === true;
    return isRepair(next) ? isUnused && isPossible : isUnused || isPossible;
  }

  /** @param {Button} button @param {Invitation} invitation @param {Record<string, any>} params */
  fill(button, invitation, params) {
    const {title, label} = this.wordsOf(invitation, params);
    const {actions, lens, showing} = this.ctx;
    const id = invitationId(lens, invitation),
      kind = kindOf(invitation.name, this.ctx.lenses.onStage(lens).invitations);
    const lenses = [lens, ...showing.names.map((/** @type {string} */ name) => this.ctx.lenses.of(name))];
    const isSameTab = lenses.length === button.lenses.length && lenses.every((one, i) => one === button.lenses[i]);
    const isHeld = kind !== button.kind && this.isHeld(button, invitation.name);
    if (isSameTab && isHeld) return;
    actions.add(toAction(lens, invitation)); // a fault can change what one of the same name does
    if (isSameTab && id === button.id && label === button.label) return;
    Object.assign(button, {id, name: invitation.name, kind, title, label, lenses});
    set(button.el, {'data-action': id});
    labelButton(button.el, label);
  }
}

/** Mounts only the large buttons, without the rest of the row of controls. @param {HTMLElement} root @param {Ctx} ctx */
export const mountInvitations = (root, ctx) => new Invitations(root, ctx, false);
