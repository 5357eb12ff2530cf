/** What a room gets that was opened from a lesson. */

import {tryStyles} from '../../core/styles.js';
import {asTaught} from '../../figure/taught.js';
import {Aside} from './aside.js';
import {fetchLesson} from './source.js';

/** @param {import('../../types.js').Ctx} ctx @param {URLSearchParams} query
 * @param {Promise<unknown>} started the room's start, during which the lesson is fetched */
export async function mountAside(ctx, query, started) {
  const [lesson, played] = await Promise.all([
    fetchLesson(query.get('lesson') ?? ''),
    query.get('challenge') === 'moves' ? import('./played.js') : null,
    ctx.i18n.more('lessons'),
    query.has('challenge') || ctx.i18n.more('detour'),
    tryStyles('lessonaside'),
    started,
  ]);
  const step = lesson.steps.find(({id}) => id === query.get('step')) ?? lesson.steps[0];
  ctx.i18n.isPlain = step.plain;
  ctx.lenses.onStage = asTaught(() => step);
  const Kind = played && step.challenge ? played.Played : Aside;
  await new Kind(ctx, lesson, step.id, query.has('challenge'), query.get('class') ?? '').start();
}
