/** The controls for experimenting by hand: *Pause* and *Clear* beside the forward button, *Undo* and *Share* in the header, the
 * touch targets, and one hint. */

import {button, h, hide, icon, replace, set, text} from '../../core/dom.js';
import {isUndo} from '../../core/keys.js';
import {linkOfRoom, takeHandover} from '../../core/handover.js';
import {tryStyles} from '../../core/styles.js';
import {playerOf} from '../actions/common.js';
import {addHands} from './actions.js';
import {otherEndingOf} from './other-ending.js';
import {leaveKeysToStory} from './space.js';
import {ExperimentSpeech} from './speech.js';
import {Targets} from './targets.js';

/** @import {Ctx} from '../../types.js' */
/** @import {Stages} from '../../figure/stages.js' */

class Controls {
  /** @param {Ctx} ctx @param {Stages} stages */
  constructor(ctx, stages) {
    this.ctx = ctx;
    this.stages = stages;
    this.hands = addHands(ctx);
    this.targets = new Targets(ctx);
    this.isOnDesk = Boolean(document.body.dataset.seat);
    this.speech = new ExperimentSpeech(ctx);
    const control = (/** @type {string} */ look, /** @type {string} */ id) =>
      button(look, () => ctx.actions.run(id), [], {'data-action': id});
    this.pause = button('button pause', () => this.togglePause());
    this.clear = control('quiet', 'hands.clear');
    this.undo = control('quiet undo', 'hands.undo');
    this.share = button('quiet share', () => ctx.dialogs.exports(), [], {hidden: this.isOnDesk});
    /** A button, visible only with keyboard focus, that makes stories wait for *Next*. The menu has this setting
     * too. */
    this.waits = button('button until-focused', () =>
      ctx.actions.run('story.speed', ctx.story?.speed === 'wait' ? 'read' : 'wait'),
    );
    this.bar = h('div', {class: 'hands'}, [this.pause, this.clear]);
    this.hint = h('p', {class: 'hands-hint'});
    document.querySelector('header .top-right')?.append(this.undo, this.share);
    this.drawHeader();
    ctx.playhead.changed({transport: true}); // the top bar makes room for Undo now, and not at the first press
    addEventListener('keydown', e => this.onKey(e), {signal: ctx.signal});
    leaveKeysToStory(ctx);
  }

  get everyFrame() {
    return this.hands.collectsMarks;
  }

  /** A second press ends the pause. Where nothing can be arranged, it is a plain pause. */
  togglePause() {
    const {hands, actions} = this.ctx;
    return actions.run(hands?.resumeAction || (hands?.isOffered ? 'time.stop' : 'time.toggle'));
  }

  /** @param {KeyboardEvent} e */
  onKey(e) {
    if (!isUndo(e) || document.querySelector('dialog[open]')) return;
    e.preventDefault();
    this.ctx.actions.run('hands.undo');
  }

  draw() {
    const {ctx, hands, stages} = this;
    const part = stages.parts.find(({service}) => service === ctx.lens.service);
    if (!part) return;
    if (!this.isOnDesk) otherEndingOf(ctx); // the room is asked as soon as the story is cut
    const {mode, collectsMarks} = hands;
    const isArranging = mode === 'arranging';
    const place = document.querySelector('.controls-middle') ?? part.caption?.foot;
    if (this.bar.parentNode !== place) place?.append(this.bar);
    if (this.hint.parentNode !== part.box) part.box.append(this.hint, this.waits);
    stages.root.classList.toggle('is-stopped', isArranging);
    const focused = document.activeElement;
    const hasFocus = this.targets.root.contains(focused) || place?.contains(focused);
    this.targets.draw(collectsMarks && hands.offersGoOn ? part.stage : undefined, isArranging);
    this.speech.draw(this.targets.messageCount);
    this.drawButtons(mode);
    this.drawHint(part.stage, isArranging);
    if (hasFocus && (!focused?.isConnected || focused.closest('[hidden]'))) this.takeFocus();
  }

  /** A control that goes away leaves the keyboard's focus in the row. */
  takeFocus() {
    const forward = /** @type {HTMLElement|null} */ (document.querySelector('.forward-button:not([hidden])'));
    (forward ?? this.pause).focus({preventScroll: true});
  }

  /** With *Details*, these buttons show only after Back and while one arranges, because the time bar has its own Pause.
   * @param {import('./mode.js').Mode} mode */
  drawButtons(mode) {
    const {hands} = this;
    const {i18n, layers, playhead, story} = this.ctx;
    const isShown = this.isOnDesk
      ? hands.isOffered
      : layers.isQuiet || mode === 'arranging' || playhead.player?.state.isBack;
    const name = i18n.t('actions.time.pause');
    hide(this.bar, !isShown);
    replace(this.pause, name, () => [icon('pause')]);
    set(this.pause, {'aria-label': name, title: name, 'aria-pressed': String(Boolean(hands.resumeAction))});
    hide(this.waits, this.isOnDesk || !layers.isQuiet);
    text(this.waits, i18n.t('hands.waits'));
    set(this.waits, {'aria-pressed': String(story?.speed === 'wait')});
    hide(this.clear, !hands.marks.length);
    text(this.clear, i18n.t('hands.clear'));
    this.drawHeader();
  }

  drawHeader() {
    const {actions, i18n} = this.ctx;
    const share = i18n.t('actions.export');
    replace(this.share, share, () => [icon('share'), h('span', {}, [share])]);
    set(this.share, {'aria-label': share});
    const [may, name] = [actions.enabled('hands.undo'), i18n.t('hands.undo')];
    replace(this.undo, name, () => [icon('back2'), h('span', {}, [name])]);
    set(this.undo, {'aria-disabled': may !== true, 'aria-label': name, title: may === true ? 'Ctrl+Z' : i18n.t(may)});
  }

  /** Shows a hint that messages can be dropped while time is paused. It disappears once the user has marked a fault.
   * @param {Stages['parts'][0]['stage']} stage @param {boolean} isArranging */
  drawHint({surface}, isArranging) {
    const {layers, showing, i18n} = this.ctx;
    const isOfUse = layers.isFolded && !this.isOnDesk && surface && !showing.pair && this.targets.messageCount > 0;
    hide(this.hint, !isOfUse || !isArranging || this.hands.marks.length > 0);
    text(this.hint, i18n.t('hands.hint.lose'));
  }
}

/** Opens a detour from a lesson: stops time, and repeats the touch that the learner made there. It also loads the story of the
 * messages that are in flight, so that Next can step to a later moment.
 * @param {Ctx} ctx @param {[string, unknown?]} touch */
async function beginDetour(ctx, touch) {
  await ctx.actions.run('time.stop');
  await ctx.actions.run(...touch);
  const player = await playerOf(ctx);
  if (ctx.hands?.collectsMarks && !player.hasOwnStory) await player.ask('upcoming');
}

/** @param {Ctx} ctx @param {Stages} stages */
export async function mountHands(ctx, stages) {
  await Promise.all([ctx.i18n.more('hands'), tryStyles('hands')]);
  if (ctx.signal?.aborted) return {draw() {}};
  const controls = new Controls(ctx, stages);
  const {touch, experiment} = takeHandover();
  if (touch) beginDetour(ctx, touch).catch(() => {}); // it works without a story
  const earlier = !experiment && linkOfRoom(ctx.store.room.id);
  if (earlier) import('./link.js').then(m => m.keepHeading(ctx, earlier)).catch(() => {}); // it works without a heading
  // Without its module, the link still opens its last moment.
  const telling =
    experiment && ctx.playhead.activity.during(() => import('./link.js').then(m => m.tellLink(ctx, experiment)));
  Promise.allSettled([telling]).then(() => {
    if (!('awaitsTelling' in document.documentElement.dataset)) return;
    delete document.documentElement.dataset.awaitsTelling;
    stages.isMuted = false;
  });
  return controls;
}
