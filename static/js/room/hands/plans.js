/** Draws the marks of machines and links as plans: the picture stays as it is, and a dashed label says what will happen. All
 * who watch the room see them, and read their question in the caption. A lesson's question has the same marks. */

import {h, text} from '../../core/dom.js';
import {markOf, pendingVerb} from '../../core/pending.js';
import {tryStyles} from '../../core/styles.js';
import {questionOfMarks} from '../../figure/story/question.js';

/** @import {Ctx} from '../../types.js' */
/** @import {Stages} from '../../figure/stages.js' */

const OF_NETWORK = ['partition', 'cut', 'mend', 'heal'];

/** @param {string[]} commands */
const networkVerbs = commands => OF_NETWORK.filter(verb => commands.some(it => it.split(' ')[0] === verb));

/** @param {DOMRect} a @param {DOMRect} b @returns {number} the area that they share */
const overlap = (a, b) =>
  Math.max(0, Math.min(a.right, b.right) - Math.max(a.left, b.left)) *
  Math.max(0, Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top));

/** Positions a label below, beside or above a node's disc, wherever it covers the least, and within `frame`.
 * @param {HTMLElement} label @param {DOMRect} disc @param {DOMRect} frame @param {DOMRect[]} taken the picture's texts and discs */
function placeLabel(label, disc, frame, taken) {
  const {offsetWidth: width, offsetHeight: height} = label;
  const [left, top] = [disc.left + (disc.width - width) / 2, disc.top + (disc.height - height) / 2];
  const places = [
    [left, disc.bottom - height / 4],
    [disc.left - width - 4, top],
    [disc.right + 4, top],
    [left, disc.top - 0.75 * height],
  ].map(([x, y]) => new DOMRect(Math.max(frame.left, Math.min(x, frame.right - width)), y, width, height));
  const covered = places.map(place => taken.reduce((sum, it) => sum + overlap(place, it), 0));
  const best = places[covered.indexOf(Math.min(...covered))];
  Object.assign(label.style, {left: `${best.left - disc.left}px`, top: `${best.top - disc.top}px`});
}

class Plans {
  /** @param {Ctx} ctx @param {Stages} stages */
  constructor(ctx, stages) {
    this.ctx = ctx;
    this.stages = stages;
    this.network = h('p', {class: 'plan-label plan-network'});
    this.root = h('div', {class: 'plans'}, [this.network]);
    /** The outline of each marked machine's disc, by that disc. @type {Map<Element, HTMLElement>} */
    this.outlines = new Map();
    stages.root.append(this.root);
    if (ctx.narrator) ctx.narrator.readMarks = view => this.question(view);
    for (const type of /** @type {const} */ (['transitionrun', 'transitionend', 'transitioncancel']))
      stages.root.addEventListener(type, event => this.onSlide(event));
  }

  /** A lesson's stage slides to its place without drawing frames, so outlines wait until it is there. @param {TransitionEvent} event */
  onSlide({propertyName, target}) {
    if (propertyName !== 'translate' || !(target instanceof Element) || !target.matches('.stage')) return;
    this.root.style.visibility = target.getAnimations().length ? 'hidden' : '';
    this.draw();
  }

  /** @param {import('../../types.js').View} view */
  question(view) {
    const {playhead, i18n} = this.ctx;
    const question = playhead.arrangement && questionOfMarks(view, playhead.arrangement);
    return question && i18n.parts(question.key, question.params);
  }

  /** Outlines are placed in every frame, because a disc also moves when the tree is scrolled. */
  get everyFrame() {
    return this.outlines.size > 0;
  }

  draw() {
    const {playhead, i18n, direction} = this.ctx;
    const marked = playhead.pending.length ? [] : (playhead.arrangement ?? []).flatMap(mark => mark.commands);
    const commands = [...marked, ...(direction?.planned ?? [])];
    this.stages.root.dataset.plans = networkVerbs(commands).join(' ');
    const labels = networkVerbs(marked).map(verb => i18n.t(`hands.plan.${verb}`)); // a lesson's question says it itself
    text(this.network, labels.join(' · '));
    this.drawMachines(commands.length ? [...this.stages.root.querySelectorAll('[data-node]')] : []);
  }

  /** What will happen to a machine, or ''. A page that arranges marks the timer's own target instead. @param {string} id */
  planOf(id) {
    const {ctx} = this;
    const announced = ctx.direction?.planned?.findLast(it => it.split(' ').slice(1).join() === id)?.split(' ')[0];
    const [, verb = announced] = pendingVerb(ctx, id).split('plan-');
    const node = ctx.playhead.shown.view?.nodes[id];
    if (verb === 'restart' && node && ctx.lens.crashedKey?.(node) === 'role.unstarted') return 'start';
    return verb || (!ctx.hands?.isOffered && markOf(ctx, id) === 'timer' ? 'timer' : '');
  }

  /** Returns the rectangles of all texts and all other discs in the pictures, which a label should not cover.
   * @param {Element} disc */
  takenBesides(disc) {
    const all = [...this.stages.root.querySelectorAll('svg text, svg .body')];
    return all.filter(el => el !== disc).map(el => el.getBoundingClientRect());
  }

  /** @param {Element[]} figures */
  drawMachines(figures) {
    const {ctx, outlines, root} = this;
    const unused = new Set(outlines.keys());
    for (const figure of figures) {
      const verb = this.planOf(figure.getAttribute('data-node') ?? '');
      const disc = verb && (figure.querySelector('.body') ?? figure.querySelector('circle'));
      if (!disc || !ctx.i18n.has(`hands.plan.${verb}`)) continue;
      const [seen, frame] = [disc, root].map(el => el.getBoundingClientRect());
      const {left, top, width, height} = seen;
      if (!width) continue;
      const outline =
        outlines.get(disc) ?? root.appendChild(h('div', {class: 'plan'}, [h('span', {class: 'plan-label'})]));
      outlines.set(disc, outline);
      unused.delete(disc);
      const label = /** @type {HTMLElement} */ (outline.firstChild);
      text(label, ctx.i18n.t(`hands.plan.${verb}`));
      const box = {left: left - frame.left, top: top - frame.top, width, height};
      const key = JSON.stringify([box, label.textContent, ctx.playhead.shown.seq]);
      if (outline.dataset.placed === key) continue;
      outline.dataset.placed = key;
      for (const [name, px] of Object.entries(box)) outline.style.setProperty(name, `${px}px`);
      placeLabel(label, seen, frame, this.takenBesides(disc));
    }
    for (const disc of unused) {
      outlines.get(disc)?.remove();
      outlines.delete(disc);
    }
  }
}

/** @param {Ctx} ctx @param {Stages} stages */
export async function mountPlans(ctx, stages) {
  await Promise.all([ctx.i18n.more('hands', 'stories', 'whatif'), tryStyles('hands')]);
  return ctx.signal?.aborted ? {draw() {}} : new Plans(ctx, stages);
}
