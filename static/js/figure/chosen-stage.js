/** Wraps the stage that a lens brings or that choice.js selects, and replaces it when another class of stage is needed. */

import {pictureIn} from './choice.js';

/** @import {Changed, Ctx, Lens, Shown, View} from '../types.js' */
/** @import {LiveStage, StageClass} from './stage-types.js' */

/** The stage classes that a page has loaded. Without `RingStage`, the page always shows the picture `details`. If `Stage` is
 * missing, it is fetched when first needed.
 * @typedef {{RingStage?: typeof import('./ring/live.js').RingStage, Stage?: typeof import('./stage/stage.js').Stage}} Kinds */

/** @param {Kinds} kinds */
export async function loadDetails(kinds) {
  kinds.Stage ??= (await import('./stage/stage.js')).Stage;
}

/** Loads the code of the *Details* picture if any of these services needs it, so that the first frame need not wait.
 * @param {Kinds} kinds @param {Ctx} ctx @param {string[]} services @param {View|null} view */
export async function loadDetailsFor(kinds, ctx, services, view) {
  const needsDetails = (/** @type {Lens} */ lens) =>
    !lens.ownStage?.(ctx, view) && pictureIn(ctx, view, lens) === 'details';
  if (services.some(name => needsDetails(ctx.lenses.of(name)))) await loadDetails(kinds);
}

export class ChosenStage {
  /** @param {HTMLElement} holder empty. Each later stage gets a copy of it @param {Ctx} ctx of one stage
   * @param {string} service @param {Kinds} kinds */
  constructor(holder, ctx, service, kinds) {
    this.ctx = ctx;
    this.service = service;
    this.kinds = kinds;
    this.holder = holder;
    this.emptyHolder = holder.cloneNode();
    this.everyFrame = true;
    this.isFetching = false;
    const First = /** @type {StageClass} */ (this.kindFor(ctx.playhead.shown) ?? kinds.RingStage);
    /** @type {LiveStage} */ this.stage = new First(holder, ctx);
  }

  /** Returns the stage class that this moment needs, or undefined while that class or the protocol's lens is loading.
   * @param {Shown} shown @returns {StageClass|undefined} */
  kindFor({view}) {
    const {ctx, kinds, service} = this;
    const Own = ctx.lens.ownStage?.(ctx, view);
    if (Own) return Own;
    if (!kinds.RingStage) return kinds.Stage;
    if (ctx.lenses.isLoading([service])) return undefined;
    if (pictureIn(ctx, view) !== 'details') return kinds.RingStage;
    if (!kinds.Stage) this.fetchDetails();
    return kinds.Stage;
  }

  /** Loads the code of the *Details* picture, and redraws. A failed load is retried at the next change of tab or view. */
  async fetchDetails() {
    const {playhead, actions, i18n} = this.ctx;
    if (this.isFetching) return;
    this.isFetching = true;
    await loadDetails(this.kinds).then(
      () => playhead.changed({all: true, size: true}),
      () => actions?.notice(i18n.t('stage.connection.failed')),
    );
  }

  /** @param {Shown} shown @param {Changed} changed */
  draw(shown, changed) {
    if (changed.all) this.isFetching = false;
    const Kind = this.kindFor(shown);
    if (!Kind && !this.stage.shown) return; // a picture that is there stays until the next has come
    const isOther = Kind && this.stage.constructor !== Kind;
    if (isOther) this.replaceStage(Kind);
    this.stage.draw(shown, isOther ? {...changed, all: true, size: true} : changed);
  }

  /** Replaces the stage with a new instance of `Kind`. Its element is replaced too, which drops the old event listeners. If the
   * keyboard focus was inside, it moves to the container of the stages. @param {StageClass} Kind */
  replaceStage(Kind) {
    const [old, holder] = [this.holder, /** @type {HTMLElement} */ (this.emptyHolder.cloneNode())];
    /** @type {HTMLElement|null} */ const stages = old.closest('.stages');
    if ([old, this.stage.root].some(it => it.contains(document.activeElement))) stages?.focus({preventScroll: true});
    this.stage.remove();
    old.replaceWith(holder);
    this.holder = holder;
    this.stage = new Kind(holder, this.ctx);
  }

  remove() {
    this.stage.remove();
  }
}
