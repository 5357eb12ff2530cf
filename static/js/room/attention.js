/** Tells the room that somebody attends to this page. Without that, its clock rests, and the stage says so. */

import {announce} from '../core/announcer.js';
import {h} from '../core/dom.js';

const SIGNS = ['pointermove', 'pointerdown', 'keydown', 'wheel', 'focusin', 'visibilitychange'];
/** While there are signs of attention, the room is told so this often. It rests after two minutes (app/rooms/resting.py). */
const REPEAT_MS = 20_000;
/** A room that rests is told at once, and again if it has not woken within this time. */
const WAKE_MS = 1000;

export class Attention {
  toldAt = 0;
  wasPast = false;
  note = h('p', {class: 'rest-note'});

  /** @param {import('../types.js').Ctx} ctx */
  constructor(ctx) {
    this.ctx = ctx;
    for (const sign of SIGNS) document.addEventListener(sign, () => this.attend(), {capture: true, passive: true});
    ctx.store.subscribe(what => {
      if (this.isPast !== this.wasPast) ctx.showing.tellServer();
      if (what === 'transport') this.drawNote();
    });
    ctx.connection.subscribe(() => this.drawNote());
  }

  /** Whether an earlier moment is in use: on screen, or in a dialog such as *Share*. */
  get isPast() {
    return !this.ctx.playhead.following || Boolean(document.querySelector('dialog[open]'));
  }

  /** The fields that a `show` gains. */
  report() {
    this.toldAt = performance.now();
    this.wasPast = this.isPast;
    return {rests: true, past: this.wasPast};
  }

  attend() {
    const {store, showing} = this.ctx;
    const pauseMs = store.transport.rests ? WAKE_MS : REPEAT_MS;
    if (!document.hidden && performance.now() - this.toldAt > pauseMs) showing.tellServer();
  }

  drawNote() {
    const {store, connection, playhead, i18n} = this.ctx;
    const {note} = this;
    if (!store.transport.rests || connection.state !== 'open' || !playhead.following) return note.remove();
    if (note.isConnected) return;
    note.textContent = i18n.t('stage.rests');
    document.getElementById('stage')?.append(note);
    announce(note.textContent);
  }
}
