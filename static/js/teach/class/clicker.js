/** A presenter's remote control. It works in the desk's window and in the wall's, which tell each other of its keys. */

import {isShortcut, keyOf} from '../../core/keys.js';
import {withWaitNotice} from '../../core/loading.js';
import {ClassLine} from './line.js';
import {PressQueue} from './press-queue.js';

const HIDDEN_FRAME_MS = 250;
/** A desk that has not confirmed a key after this time has gone without saying so. */
const CONFIRM_MS = 2000;

/** Keys that move the class forwards or backwards. @type {Record<string, Signal['way']>} */
const MOVES = {PageDown: 'next', PageUp: 'back', x: 'next', X: 'next'};
/** Without a cluster, and in the projector's window, the keys of the cluster's time move the class too. @type {Record<string, Signal['way']>} */
const SLIDE_MOVES = {...MOVES, ArrowRight: 'next', ArrowLeft: 'back', ' ': 'next'};
/** What remotes send to blank the screen. */
const BLANKING = ['.', 'b'];

/** @typedef {{way?: 'next'|'back', isBlank?: boolean, hasDesk?: boolean, seeksDesk?: boolean}} Signal */

/** A field of one line, such as ZooKeeper's shell, has no use for Page Up and Page Down. @param {KeyboardEvent} e */
const isPagingInLine = ({key, target, ctrlKey, metaKey}) =>
  key.startsWith('Page') && !ctrlKey && !metaKey && target instanceof HTMLInputElement && !target.closest('dialog');

class Clicker {
  isBlank = false;

  /** @param {import('./desk.js').Desk} desk */
  constructor(desk) {
    this.desk = desk;
    this.channel = new BroadcastChannel(`quorumscope.clicker.${desk.id}`);
    this.channel.onmessage = ({data}) => this.receive(data);
    addEventListener('keydown', e => this.onKey(e), {capture: true});
    addEventListener('pointerdown', () => this.isBlank && this.blank(false), {capture: true});
  }

  /** @param {KeyboardEvent} e */
  onKey(e) {
    const {cluster, detour, plan} = this.desk.model.everybody ?? {};
    const isSlide = cluster === false || this.desk.model.role === 'projector';
    const way = (isSlide ? SLIDE_MOVES : MOVES)[keyOf(e)];
    const isPrepared = Boolean(plan) && !detour; // elsewhere, these keys are the room's
    const blanks = BLANKING.includes(keyOf(e)) && (isSlide || isPrepared || this.isBlank);
    if (!(way || blanks) || !(isShortcut(e) || isPagingInLine(e))) return;
    e.preventDefault();
    if (e.repeat) return;
    if (blanks || this.isBlank) this.blank(!this.isBlank);
    else if (way) this.press(way);
  }

  /** @param {'next'|'back'} way */
  press(way) {
    this.desk.view.press?.(way);
  }

  /** @param {boolean} isBlank */
  blank(isBlank) {
    this.receive({isBlank});
    this.channel.postMessage({isBlank});
  }

  /** @param {Signal} signal */
  receive({isBlank = this.isBlank}) {
    this.isBlank = isBlank;
    document.body.classList.toggle('blanked', isBlank);
  }
}

export class DeskClicker extends Clicker {
  /** @param {import('./desk.js').Desk} desk */
  constructor(desk) {
    super(desk);
    desk.line.subscribe(() => this.tellPresence());
    addEventListener('pagehide', () => this.channel.postMessage({hasDesk: false}));
    // The projector's window may cover the lead's, and a hidden page gets no frames.
    setInterval(() => document.hidden && desk.ctx.playhead.frame(), HIDDEN_FRAME_MS);
  }

  tellPresence() {
    if (this.desk.line.state === 'open') this.channel.postMessage({hasDesk: true});
  }

  /** @param {Signal} signal */
  receive(signal) {
    super.receive(signal);
    if (signal.seeksDesk || signal.way || signal.hasDesk === false) this.tellPresence();
    if (signal.way) this.press(signal.way);
  }
}

/** It hands a press to a desk in the same browser, because only a desk can tell a detour's story. Without one it connects as
 * the lead itself, which the server allows if this browser has the lead's cookie. */
export class WallClicker extends Clicker {
  hasDesk = false;
  confirmations = 0;
  /** @type {PressQueue|null} */ presses = null;

  /** @param {import('./desk.js').Desk} desk */
  constructor(desk) {
    super(desk);
    this.channel.postMessage({seeksDesk: true});
  }

  /** @param {Signal} signal */
  receive(signal) {
    super.receive(signal);
    this.hasDesk = signal.hasDesk ?? this.hasDesk;
    if (signal.hasDesk) this.confirmations++;
  }

  /** @param {'next'|'back'} way */
  press(way) {
    const {ctx, model} = this.desk;
    const {people, transport} = ctx.store;
    if (model.everybody?.lead === false) this.hasDesk = false;
    if (this.hasDesk) this.handOver(way);
    else if ((transport.story?.holds || model.screen.experiment) && people.driving) this.say('class.clicker.no-desk');
    else this.desk.reportErrors(withWaitNotice((this.presses ??= this.connect()).press(way)));
  }

  /** @param {'next'|'back'} way */
  handOver(way) {
    this.channel.postMessage({way});
    const {confirmations} = this;
    setTimeout(() => (this.hasDesk &&= this.confirmations > confirmations), CONFIRM_MS);
  }

  connect() {
    const {id, model} = this.desk;
    const line = new ClassLine({id, role: 'lead', lang: model.lang});
    line.subscribe(state => {
      if (state !== 'failed') return;
      this.presses = null;
      this.say('class.clicker.no-rights');
    });
    line.open();
    return new PressQueue(
      line,
      () => undefined,
      key => this.say(key),
    );
  }

  /** @param {string} key */
  say(key) {
    const {actions, i18n} = this.desk.ctx;
    actions.notice(i18n.t(key));
  }
}
