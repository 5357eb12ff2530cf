/** A presenter's remote control. The projector's window has no rights, so it hands the keys to the lead's page, if that is
 * open in the same browser, and hears from there why a press has changed nothing. */

import {isShortcut} from '../../core/keys.js';
import {PAGE_MOVES, keepPress, keptPress, markTaken} from './presses.js';

/** @import {Press} from './presses.js' */

const HIDDEN_FRAME_MS = 250;

/** Keys that move the class forwards or backwards. @type {Record<string, number>} */
const MOVES = {...PAGE_MOVES, x: 1, X: 1};
/** Without a cluster, and in the projector's window, the keys of the cluster's time move the class too. @type {Record<string, number>} */
const SLIDE_MOVES = {...MOVES, ArrowRight: 1, ArrowLeft: -1, ' ': 1};
/** What remotes send to blank the screen. */
const BLANKING = ['.', 'b'];

export class Clicker {
  /** The key of the text that the wall shows for the lead, or ''. */
  note = '';
  /** Whether the lead's page has heard all that a press depends on. */
  isInformed = false;
  /** The time of the last press that this page has taken. */
  takenAt = 0;

  /** @param {import('./desk.js').Desk} desk */
  constructor(desk) {
    this.desk = desk;
    this.isWall = desk.model.role === 'projector';
    this.channel = new BroadcastChannel(`quorumscope.clicker.${desk.id}`);
    this.channel.onmessage = ({data}) => this.receive(data);
    addEventListener('keydown', e => this.onKey(e), {capture: true});
    addEventListener('pointerdown', () => this.isBlank && this.blank(false), {capture: true});
    desk.model.subscribe(what => {
      this.isInformed ||= what === 'lead';
    });
    const early = this.isWall && keptPress();
    if (early) this.channel.postMessage(early);
    // The projector's window may cover the lead's, and a hidden page gets no frames.
    if (!this.isWall) setInterval(() => document.hidden && desk.ctx.playhead.frame(), HIDDEN_FRAME_MS);
  }

  get isBlank() {
    return document.body.classList.contains('blanked');
  }

  /** @param {KeyboardEvent} e */
  onKey(e) {
    const {cluster, detour, plan} = this.desk.model.everybody ?? {};
    const isSlide = cluster === false || this.isWall;
    const by = (isSlide ? SLIDE_MOVES : MOVES)[e.key];
    const isPrepared = Boolean(plan || this.desk.lesson) && !detour; // elsewhere, these keys are the room's
    const blanks = BLANKING.includes(e.key) && (isSlide || isPrepared || this.isBlank);
    if (!(by || blanks) || !isShortcut(e)) return;
    e.preventDefault();
    if (e.repeat) return;
    if (blanks || this.isBlank) this.blank(!this.isBlank);
    else if (this.isWall) this.channel.postMessage(keepPress(by));
    else if (this.isReady) this.move(by);
    else keepPress(by);
  }

  /** Whether the lead's page can move the class: it has arrived in the class's room, and is not about to leave it. */
  get isReady() {
    return this.isInformed && !this.desk.moving;
  }

  /** Carries out a press of the wall's, or one from before this page was ready. @param {Press|null} press */
  deliver(press = keptPress()) {
    if (!press || !this.isReady || press.at <= this.takenAt) return;
    this.takenAt = press.at;
    markTaken(press);
    this.desk.follower?.guide?.take();
    const {agenda, course, view} = this.desk;
    const isUnseen = course?.showsOpening || view.stepper?.coming?.[0] === 'class.plan.next'; // what the press would end
    if (!(press.isEarly && press.by > 0 && agenda.plan?.at && isUnseen)) this.move(press.by);
  }

  /** @param {number} by */
  move(by) {
    const {view} = this.desk;
    return by > 0 ? view.goOn?.() : view.goBack?.();
  }

  /** @param {boolean} isBlank */
  blank(isBlank) {
    document.body.classList.toggle('blanked', isBlank);
    this.channel.postMessage({isBlank});
  }

  /** @param {string} note */
  tellWall(note) {
    if (note !== this.note) this.channel.postMessage({note});
    this.note = note;
  }

  /** @param {Press|{isBlank: boolean}|{note: string}} data */
  receive(data) {
    if ('by' in data) {
      if (!this.isWall) this.deliver(data);
    } else if ('isBlank' in data) document.body.classList.toggle('blanked', data.isBlank);
    else if (this.isWall) {
      this.note = data.note;
      this.desk.draw();
    }
  }
}
