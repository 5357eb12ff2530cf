/** ZooKeeper's second lens, which shows the tree, the sessions and the watches. A page fetches it with its tab. */

import {isHere} from '../../core/server.js';
import {loadStyles} from '../../core/styles.js';
import {invitationsOf} from './invitations.js';
import {TreeStage} from './live.js';
import {modelAt} from './models.js';
import {predictionIn} from './prediction.js';
import {condensed, retold, situationsIn, storyOf, withNeutralOpening} from './story.js';

/** @import {Ctx, Lens} from '../../types.js' */

/** Fetches the picture's texts and styles. @param {Pick<Ctx, 'i18n'>} ctx */
export const prepare = ctx => Promise.all([ctx.i18n.more('tree'), loadStyles('tree')]);

/** @param {Lens} ring ZooKeeper's own lens @param {Ctx} ctx @returns {Lens} */
export function treeLens(ring, ctx) {
  const departed = () => ctx.store.marks().flatMap(({mark, node}) => (mark === 'leave' ? node : []));
  // What happened in a room before this picture was opened is no news.
  const opened = ctx.story ? ctx.store.now : 0;
  const withNews = (/** @type {import('../../types.js').View} */ view) => {
    const model = modelAt(ctx, view);
    return {...model, recent: model.recent.filter(({time}) => time >= opened || view.time < opened)};
  };
  return {
    ...ring,
    showsTree: true,
    ownStage: () => TreeStage,
    reference: name => (['who', 'notified', 'ghosts'].includes(name) ? 'client' : ring.reference(name)), // also one that has left
    situation: ({view}) => situationsIn(withNews(view), ring, ctx.store.isPrivate && !isHere(ctx.store.room.id)),
    direct(stretch, isProvoked, usual) {
      const first = modelAt(ctx, stretch.before);
      if (ctx.story?.hasMoves) return retold(usual(ctx.lenses.onStage(ring)), first, ring, stretch);
      if (!isProvoked && stretch.events.some(({kind}) => kind === 'say')) return usual(ring); // a scenario's own sentences
      const story = storyOf(first, ring, stretch, isProvoked);
      return ctx.store.people.inClass || ctx.story?.asksFirst ? withNeutralOpening(story) : condensed(story, first);
    },
    prediction: (experiment, shipped) =>
      predictionIn(modelAt(ctx, experiment.before.view), experiment) ??
      (experiment.asks.length ? null : (ring.prediction?.(experiment, shipped) ?? null)),
    invitations: invitationsOf(ring.invitations, view => modelAt(ctx, view), departed),
  };
}
