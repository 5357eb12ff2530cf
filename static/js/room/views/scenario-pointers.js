/** Directs a room's stage as its scenario's sentences point, until somebody interferes. From then on, stories direct it. */

import {bodyOf} from '../../core/events.js';
import {directStage} from '../../figure/authored/beat.js';
import {directionOfSentence} from '../../figure/pointers.js';
import {hasPointers} from '../../figure/stage/direction.js';
import {loggedActions} from '../actions/action-log.js';

/** @import {Ctx, Shown} from '../../types.js' */
/** @import {Direction} from '../../figure/stage/direction.js' */

/** Events before the shown one that are searched for a sentence. */
const LOOK_BACK_EVENTS = 500;

/** @param {Ctx} ctx @param {number} seq */
function isUntouched({store, playhead, narrator}, seq) {
  const hasActed =
    loggedActions(store).some(action => action.seq < seq) || store.transport.story?.origin?.actions.length;
  return !hasActed && !playhead.arrangement && !narrator?.script?.isSuspended;
}

/** None with *Details*; under ZooKeeper's tree, which a direction would take out of the viewer's hands; or beside a question,
 * whose picture must give nothing away.
 * @param {Ctx} ctx @param {Shown} shown @returns {Direction|undefined} */
function directionAt(ctx, {view, seq}) {
  const {store, layers, lenses, narrator} = ctx;
  const {script, interruptible} = store.room.config;
  if (!view || !layers.isQuiet || lenses.picture || !isUntouched(ctx, seq)) return undefined;
  if (interruptible && !narrator?.script) return undefined; // such a script is told as beats, which have the pointers
  if (!hasPointers(script) && !ctx.lens.shelves) return undefined;
  const {isUnconcluded, hidesCounts} = lenses.onStage(ctx.lens);
  if (isUnconcluded || hidesCounts) return undefined;
  const said = store.range(Math.max(1, seq - LOOK_BACK_EVENTS), seq).findLast(({kind}) => kind === 'say');
  const isSpoken = said && narrator?.script?.sentence !== '';
  const words = isSpoken ? bodyOf.say(said).words : {en: ''};
  return directionOfSentence(script, words, said?.seq ?? 0, view);
}

/** @param {Ctx} ctx */
export function mountScenarioPointers(ctx) {
  /** @param {Shown} shown */
  const draw = shown => {
    const direction = directionAt(ctx, shown);
    if (JSON.stringify(direction) === JSON.stringify(ctx.direction)) return;
    directStage(ctx, direction);
    ctx.playhead.changed({hover: true, size: true});
  };
  ctx.playhead.addView({everyFrame: true, draw}, true); // before the stage, so that no frame has the previous sentence's pointers
  return {draw() {}};
}
