/**
 * The row of controls under a room's sentence. Its places are the same on every tab, whatever stands in them:
 *
 *     Show me…  Servers  Line up      Back  [ the forward button ]  Pause      three actions, or Try…
 *
 * Pause and Clear belong to the hands (hands/controls.js), which put them into the middle part.
 */

import {button, h, hide, icon, set, text} from '../../core/dom.js';
import {ViewSlot} from '../../core/view-slot.js';
import {pictureIn} from '../../figure/choice.js';
import {Forward, moveByArrows} from '../../figure/story/forward.js';
import {Trail} from '../../figure/story/trail.js';
import {showsTrail} from '../../figure/story/room-trail.js';
import {loggedActions} from '../actions/action-log.js';
import {isBroken} from '../actions/last-presses.js';
import {isRepair} from '../actions/places.js';
import {claimEnd} from '../claims/ending.js';
import {Invitations} from '../views/invitations.js';
import {dropUp} from './drop.js';
import {comparisonWords, experimentsOf, viewsOf} from './experiments.js';
import {Servers} from './servers.js';
import {drawEntries} from './show-me.js';

/** @import {Ctx, Shown} from '../../types.js' */
/** @import {Facts, Offer} from '../../figure/story/offer.js' */
/** @import {Button} from '../views/invitations.js' */
/** `wide` has all in the row, and `beside` the same in less room, next to a panel. `desk` has the actions in *Try…*, with
 * *Servers* next to that. `phone` also has *Servers* and *Line up* in *Try…*.
 * @typedef {'wide'|'beside'|'desk'|'phone'} Size */

const WIDE_PX = 1230;
const BESIDE_PX = 900;
const DESK_PX = 800;
const SIDES_PAUSE_MS = 500;
/** The most characters that fit on the forward button in one line, on a laptop. */
const LONGEST_TITLE = 28;
const AGAIN = {action: 'story.again', key: 'story.again'};
const NO_STORY = {index: 0, count: 0, isLast: false, hasMoved: false};

/** @param {number} width of the row @param {number} windowWidth @returns {Size} */
function sizeOf(width, windowWidth) {
  if (width >= WIDE_PX) return 'wide';
  if (width >= BESIDE_PX && windowWidth >= WIDE_PX) return 'beside';
  return width >= DESK_PX ? 'desk' : 'phone';
}

class Row {
  /** @param {HTMLElement} holder @param {Ctx} ctx */
  constructor(holder, ctx) {
    this.ctx = ctx;
    this.invitations = new Invitations(holder, ctx, true);
    this.servers = new Servers(ctx);
    this.trail = new Trail(ctx.i18n, ['back', 'marks'], () => ctx.actions.run('story.back'));
    this.forward = new Forward(ctx, id =>
      id.startsWith('invitation.') ? this.invitations.press(id) : ctx.actions.run(id),
    );
    /** At a claim's end, it takes the place of *Pause*. */
    this.wayBack = h('a', {class: 'way-back', hidden: true});
    this.words = {show: h('span'), try: h('span'), lineUp: h('span')};
    this.showMe = dropUp('show-me', [this.words.show, icon('back')]);
    this.try = dropUp('try', [this.words.try]);
    this.lineUp = button('line-up', () => ctx.actions.run('view.lineUp'), [icon('rows'), this.words.lineUp]);
    this.views = h('div', {class: 'controls-views'}, [this.servers.root, this.lineUp]);
    this.left = h('div', {class: 'controls-left'}, [this.showMe.root]);
    this.right = h('div', {class: 'controls-right'}, [this.try.root]);
    const middle = h('div', {class: 'controls-middle'}, [this.trail.root, this.forward.root, this.wayBack]);
    this.root = h('div', {class: 'controls', id: 'controls'}, [this.left, middle, this.right]);
    /** Whether a story (the narration of an action) is on screen or is being prepared. */
    this.hasStory = false;
    /** Whether this visitor has had control of the room, or has seen an action in it. */
    this.hasPressed = false;
    /** @type {Pick<Facts, 'atRest'|'followUp'>} */ this.offers = {};
    /** Redraws the buttons on the left and right of the row. It is throttled, so that it skips most frames of a
     * story. */
    this.sides = new ViewSlot({draw: shown => this.drawSides(shown)}, SIDES_PAUSE_MS);
    /** The page's state and the story's position when the side buttons were last drawn. When it changes, they are redrawn without delay. */
    this.position = '';
    /** @type {Size|''} */ this.size = '';
    holder.append(this.root);
    for (const el of [this.trail.root, this.forward.root]) moveByArrows(el, ctx);
    this.showMe.root.addEventListener('toggle', () => this.drawEntries());
    this.fit(holder.clientWidth);
    new ResizeObserver(() => this.fit(holder.clientWidth)).observe(holder);
  }

  /** Whether the row must be drawn in every frame, because the forward button follows the story's position. */
  get everyFrame() {
    const {player, activity} = this.ctx.playhead;
    return activity.isWaiting || (this.hasStory && !player?.isFinished);
  }

  /** Adapts the row to its width: controls that do not fit move into the *Try…* menu, and back when they fit.
   * @param {number} width */
  fit(width) {
    const size = sizeOf(width, innerWidth);
    if (!width || size === this.size) return;
    this.size = this.root.dataset.size = size;
    this.try.root.open = false;
    (this.isFolded ? this.try.card : this.right).append(this.invitations.list);
    (size === 'phone' ? this.try.card : this.left).append(this.views);
    (this.isFolded ? this.right : this.left).append(this.try.root);
    (size === 'desk' ? this.right : this.views).prepend(this.servers.root);
    this.drawTry();
    this.ctx.playhead.changed({transport: true});
  }

  /** Whether the row is so narrow that the action buttons are in the *Try…* menu. */
  get isFolded() {
    return this.size === 'desk' || this.size === 'phone';
  }

  /** @param {Shown} shown @param {import('../../types.js').Changed} changed */
  draw(shown, changed) {
    const {ctx, invitations, forward} = this;
    if (ctx.story?.hasMoves) return this.root.remove(); // such a challenge has buttons of its own
    const {player, activity} = ctx.playhead;
    const position = `${activity.name} ${player?.index} ${player?.hasMoved}`;
    const isDue = !this.everyFrame || position !== this.position;
    this.position = position;
    this.sides.draw(shown, isDue ? {all: true} : changed, ctx.playhead.wall());
    this.drawTrail();
    const claim = claimEnd(ctx);
    forward.draw(this.hasStory, true, {...this.offers, claim});
    invitations.leaveOut(forward.offer.action);
    hide(this.wayBack, forward.offer.action !== 'claim.next');
    set(this.wayBack, {href: claim?.live.href ?? '', title: ctx.i18n.t('invitation.row.show.live')});
    text(this.wayBack, ctx.i18n.t('story.live'));
  }

  /** @param {Shown} shown */
  drawSides(shown) {
    const {actions, i18n} = this.ctx;
    this.invitations.draw(shown);
    this.offers = {atRest: this.offerAtRest(), followUp: this.followUp() ?? AGAIN};
    this.servers.draw();
    this.drawTry();
    text(this.words.show, i18n.t('invitation.row.show'));
    text(this.words.try, i18n.t('invitation.row.try'));
    text(this.words.lineUp, i18n.t('actions.line-up'));
    const may = actions.enabled('view.lineUp');
    set(this.lineUp, {
      'aria-pressed': may === true && pictureIn(this.ctx, shown.view) === 'lined',
      'aria-disabled': may !== true,
      title: may === true ? '' : i18n.t(may),
    });
    if (this.showMe.root.open) this.drawEntries();
  }

  /** *Try…* also has the switches of the quorum playground. In a wide row it then takes the place of *Line up*. */
  drawTry() {
    const playground = /** @type {import('../playground/playground.js').Playground|undefined} */ (
      this.ctx.lenses.playground
    );
    const options = playground?.isOn && playground.options?.isConnected && playground.options;
    if (options && options.parentNode !== this.try.card) this.try.card.append(options);
    hide(this.try.root, !this.isFolded && !options);
    hide(this.lineUp, !this.isFolded && Boolean(options));
  }

  drawEntries() {
    drawEntries(this.showMe.card, this.ctx, [...experimentsOf(this.ctx, this.invitations), ...viewsOf(this.ctx)]);
  }

  drawTrail() {
    const {actions, playhead} = this.ctx;
    const hadStory = this.hasStory;
    this.hasStory = playhead.activity.isWaiting || showsTrail(this.ctx, hadStory);
    if (this.hasStory !== hadStory) playhead.changed({transport: true});
    const mayGoBack = this.hasStory && actions.enabled('story.back') === true;
    this.trail.draw((this.hasStory && playhead.player) || NO_STORY, 'read', () => mayGoBack);
    hide(this.trail.marks, !this.hasStory);
  }

  /** @param {Button} invitation @returns {Offer} */
  offerOf({id, title, label}) {
    return {action: id, words: this.size === 'wide' && title.length <= LONGEST_TITLE ? title : label};
  }

  /** The action buttons that are on offer, but are not visible in the row. */
  get outOfSight() {
    const {buttons, inRow} = this.invitations;
    return buttons.filter((_, place) => this.isFolded || !inRow.includes(place));
  }

  /** Whether to offer *Start over* on the forward button: the visitor has found a room that others have used, and has pressed
   * nothing yet. */
  get offersCleanStart() {
    const {store, playhead, actions, hands, layers} = this.ctx;
    const {driving, inClass} = store.people;
    this.hasPressed ||= playhead.mayDrive || store.actions.length > 0;
    const isLeftBehind = store.wasUsed && !this.hasPressed && !driving && !inClass;
    return (
      isLeftBehind && Boolean(hands) && layers.isQuiet && actions.enabled('branch.startOver') !== 'actions.why.unknown'
    );
  }

  /** Returns what the main (forward) button offers while no story plays. That is usually the protocol's best
   * experiment. If a fault has disabled it or taken its place, it is another action that is possible.
   * @returns {Offer|undefined} */
  offerAtRest() {
    const {actions, i18n} = this.ctx;
    if (this.offersCleanStart) return {action: 'branch.startOver', words: i18n.t('hands.clean')};
    const {best, buttons} = this.invitations;
    const isPossible = best && actions.enabled(best.id) === true;
    const needsRepair = buttons.some(({name}) => isRepair(name));
    const chosen = (!isPossible && (needsRepair || !best) && this.standIn) || best;
    return chosen && this.offerOf(chosen);
  }

  /** The action button that replaces the best experiment. One from the row comes last, because it leaves a gap there. */
  get standIn() {
    const repairsFirst = (/** @type {Button[]} */ all) => [...all.filter(({name}) => isRepair(name)), ...all];
    const candidates = [this.outOfSight, this.invitations.buttons].flatMap(repairsFirst);
    return candidates.find(({id}) => this.ctx.actions.enabled(id) === true);
  }

  /** Returns the next action that the main (forward) button offers when a story ends and has no alternative outcome to
   * show.
   * @returns {Offer|undefined} */
  followUp() {
    const {ctx, invitations} = this;
    const {best, suggested, isBestRepeatable} = invitations;
    if (best && isBestRepeatable && ctx.actions.enabled(best.id) === true) return this.offerOf(best);
    const next = this.outOfSight.find(it => (it === suggested && it.name === 'retry') || it.name.startsWith('task-'));
    if (next && ctx.actions.enabled(next.id) === true) return this.offerOf(next);
    const isComparable = ctx.lens.invitations.areInterchangeable && ctx.layers.isFolded && ctx.layers.hasQuiet;
    if (isComparable && hasFault(ctx) && ctx.actions.enabled('page.compareOwn') === true)
      return {action: 'page.compareOwn', words: comparisonWords(ctx)};
    return undefined;
  }
}

/** Whether the visitor has acted, and something in the cluster is broken now. @param {Ctx} ctx */
const hasFault = ({store, playhead}) => loggedActions(store).length > 0 && isBroken(playhead.shown.view);

/** @param {HTMLElement} holder @param {Ctx} ctx */
export const mountRow = (holder, ctx) => new Row(holder, ctx);
