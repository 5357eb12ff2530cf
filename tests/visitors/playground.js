/** visitor.js with the NWR playground. The control `move` makes a move, `commands` gives some as one, `row` reports
 * the picture as a notice, and `class` lets the page believe that a class is watching. */

import '../judge/theatre.js';
import {Showing} from '../../static/js/core/showing.js';
import {modelOf} from '../../static/js/figure/row/model.js';
import {experiment} from '../../static/js/room/actions/common.js';
import {Playground} from '../../static/js/room/playground/playground.js';
import {allSets, coordinatorOf} from '../../static/js/figure/row/sets.js';

function report({lenses: {playground}, playhead, i18n, actions}) {
  const facts = playground.factsAt(playhead.shown.view);
  const {scene, replicas, settings} = facts;
  const reads = allSets(scene, replicas, settings.r).filter(ids => coordinatorOf(scene, ids));
  const model = modelOf(facts, i18n, {w: playground.aim(facts, 'w'), r: playground.aim(facts, 'r')});
  actions.notice(JSON.stringify({...model, settings, reads, stale: reads.filter(ids => facts.wouldBeStale(ids))}));
}

const {settle} = Showing.prototype;
Showing.prototype.settle = function () {
  const {ctx} = this;
  if (ctx.actions && !ctx.lenses.playground) {
    ctx.i18n.more('playground');
    ctx.lenses.playground = new Playground(ctx);
    ctx.lenses.describe(ctx.lenses.services);
    ctx.actions.add({id: 'move', enabled: () => true, run: (_, move) => ctx.lenses.playground.play(() => move)});
    ctx.actions.add({id: 'commands', enabled: () => true, run: (_, texts) => experiment(ctx, texts, {isUntimed: true})});
    ctx.actions.add({id: 'row', group: 'page', enabled: () => true, run: report});
    ctx.actions.add({id: 'class', enabled: () => true, run: () => (ctx.store.people.inClass = true)});
  }
  ctx.store.room.config.scenario = null; // as in the live room of a server
  settle.call(this);
};

await import('./visitor.js');
