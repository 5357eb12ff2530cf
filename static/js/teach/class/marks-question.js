/** Whether marks that wait will have a ready question. The room gives them in a copy of its run. */

import {decodeEvent, reduce} from '../../core/reduce.js';
import {horizonOf} from '../../core/horizon.js';
import {predict} from '../../figure/story/prediction.js';
import {moment} from '../../room/actions/common.js';
import {isOfMessage} from '../../room/hands/marks.js';
import {isAsPlanned} from './experiment.js';

/** @import {Desk} from './desk.js' */
/** @import {Mark} from '../../core/wire.js' */

/** @typedef {{of: string, hasQuestion?: boolean}} Trial */

/** @type {WeakMap<Desk['ctx'], Trial>} */ const tried = new WeakMap();

/** @param {Desk} desk @param {string[]} commands */
async function tryInCopy(desk, commands) {
  const {ctx} = desk;
  const {connection, lens, showing, store} = ctx;
  const at = (!isAsPlanned(desk) && moment(ctx)) || {branch: store.branch, seq: store.head, time: store.now};
  const {services} = horizonOf(ctx);
  const answer = await connection.send({type: 'ahead', services, span: 0, at, commands});
  const copy = /** @type {import('../../core/wire.js').LookAhead} */ (answer);
  const events = copy.events.map(decodeEvent).filter(({seq}) => seq <= copy.seq);
  const before = store.viewAt(at.seq);
  if (!before || showing.pair) return false;
  const after = events.reduce((view, event) => reduce(view, event), before);
  return Boolean(predict(lens, before, events, after));
}

/** Undefined until the room has answered. If it cannot, the marks go on, and their story's first sentence offers what there is.
 * @param {Desk} desk @param {Mark[]} marks @returns {boolean|undefined} */
export function haveQuestion(desk, marks) {
  const {ctx} = desk;
  const commands = [...marks.filter(isOfMessage), ...marks.filter(it => !isOfMessage(it))].flatMap(
    mark => mark.commands,
  );
  const of = [ctx.store.branch, ctx.store.head, ctx.lens.service, ...commands].join('\n');
  if (tried.get(ctx)?.of !== of) {
    /** @type {Trial} */ const trial = {of};
    tried.set(ctx, trial);
    tryInCopy(desk, commands)
      .catch(() => false)
      .then(hasQuestion => {
        trial.hasQuestion = hasQuestion;
        desk.draw();
      });
  }
  return tried.get(ctx)?.hasQuestion;
}
