/** The judge in a real page, whose modules are served one by one: it looks at every stage with each picture. */

import {Judge} from './judge.js';
import {claimOf, wordsAround} from './labels.js';

/** Stages with their captions. @param {any[]} views @returns {any[]} */
const partsOf = views => views.flatMap(view => (Array.isArray(view.parts) ? view.parts : [])).filter(part => part.stage?.box);

/** @param {{prototype: any}} Playhead the page's own @param {Record<string, Record<string, string>>} catalogues by language, which can change
 * @param {{untrue: Set<string>, pictures: number}} notes */
export function judgeStages({prototype}, catalogues, notes) {
  const judges = new Map(Object.entries(catalogues).map(([lang, texts]) => [lang, new Judge(texts)]));
  const {present} = prototype;
  prototype.present = function (/** @type {number} */ wall) {
    present.call(this, wall);
    const views = this.views.map((/** @type {any} */ slot) => slot.view);
    const chips = this.views.find((/** @type {any} */ slot) => slot.view.laws && slot.view.facts);
    const isDrawn = chips && !Object.keys(chips.pending).length; // they take their turn some pictures later
    const overlay = isDrawn ? chips.view : {laws: {hidden: true}, facts: {hidden: true}};
    const {view} = this.shown;
    const judge = judges.get(document.documentElement.lang.slice(0, 2));
    for (const {ctx, stage, caption} of partsOf(views)) {
      if (!view || this.glide) continue;
      notes.pictures++;
      const isTold = caption.words.checkVisibility() && caption.speech?.kind === 'situation';
      const seen = {
        sentence: isTold ? claimOf(caption.speech) : '',
        followed: stage.about?.txn,
        ...wordsAround(stage.figures, overlay, ctx),
      };
      for (const error of judge.errorsOn(seen, view, ctx.lens)) notes.untrue.add(`${error} (event ${view.seq})`);
    }
  };
}
