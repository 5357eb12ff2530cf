/** The trail under a story's sentence: one mark for each step, the name of the present one, and the viewer's controls. */

import {button, h, hide, icon, replace, set, text} from '../../core/dom.js';

/** @import {Ctx} from '../../types.js' */

/** On the trail, the arrow keys move by beats and not by events. @type {Record<string, string>} */
const ARROWS = {ArrowLeft: 'story.back', ArrowRight: 'story.go'};

export class Trail {
  /** @param {HTMLElement} root @param {Ctx} ctx @param {import('./player.js').Player} player */
  constructor(root, ctx, player) {
    this.ctx = ctx;
    this.player = player;
    const control = (/** @type {string} */ id, /** @type {Node[]} */ ...children) =>
      button('trail-button', () => ctx.actions.run(id), children, {'data-action': id});
    this.marks = h('span', {class: 'trail-marks', role: 'img'});
    this.phase = h('span', {class: 'trail-phase', 'aria-hidden': 'true'});
    this.speed = control('story.speed');
    this.controls = [
      control('story.back', icon('back')),
      control('story.go', icon('forward')),
      control('story.result', icon('result')),
      this.speed,
    ];
    const [back, ...onwards] = this.controls;
    this.root = h('div', {class: 'trail', hidden: true}, [this.phase, back, this.marks, ...onwards]);
    this.root.addEventListener('keydown', (/** @type {KeyboardEvent} */ e) => this.key(e));
    root.append(this.root);
  }

  /** @param {KeyboardEvent} e */
  key(e) {
    if (!ARROWS[e.key] || e.shiftKey || e.altKey || e.ctrlKey || e.metaKey) return;
    e.preventDefault();
    e.stopPropagation();
    this.ctx.actions.run(ARROWS[e.key]);
  }

  /** @returns {boolean} whether there is a story */
  draw() {
    const {i18n, actions, showing, narrator, story, lens} = this.ctx;
    const {steps = [], count = 0, holds = false} = this.player.told ?? {};
    const isHere = steps.some(({beats}) => showing.names.some(name => name in beats));
    const isShown = count > 0 && isHere && lens.service === (showing.told ?? showing.names)[0];
    if (!holds || count) hide(this.root, !isShown); // between two stories it stays, and so does the keyboard's focus
    if (!isShown) return count > 0;
    replace(this.marks, `${steps.length} ${count}`, () =>
      Array.from({length: count}, (_, i) => h('i', {class: i < steps.length ? 'told' : ''})),
    );
    set(this.marks, {'aria-label': i18n.t('beat.position', {number: steps.length, count})});
    const phase = narrator?.beatOf(lens.service)?.phase;
    text(this.phase, phase && !showing.pair ? i18n.t(phase) : '');
    text(this.speed, i18n.t(`beat.speed.${story?.speed}`));
    for (const control of this.controls) {
      const id = control.getAttribute('data-action');
      const name = id === 'story.speed' ? i18n.t(`story.speed.${story?.speed}`) : i18n.t(id);
      const label = id === 'story.speed' ? `${i18n.t(`beat.speed.${story?.speed}`)} ${name}` : name;
      set(control, {'aria-label': label, title: name, 'aria-disabled': actions.enabled(id) !== true});
    }
    const isWaitedFor = holds && this.player.waits && steps.length < count;
    this.controls[1].classList.toggle('awaited', isWaitedFor && this.player.canGoOn);
    return true;
  }
}
