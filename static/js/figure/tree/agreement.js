/** *How they agreed*: the last write again, as ZAB's story on the ring. */

import {votersOf} from '../../lenses/zab/situations.js';
import {replication} from '../../lenses/shared/leaders/replication.js';
import {BROADCAST} from '../../lenses/zab/story.js';
import {finish} from '../story/director.js';
import {replay} from '../story/replay.js';
import {Run} from '../story/run.js';
import {beatsOf, flightsIn} from '../story/timing.js';
import {around, makingOf} from '../story/why.js';
import {SERVICE} from '../zookeeper-values.js';
import {shortPath} from './spelling.js';

/** @import {Ctx} from '../../types.js' */

/** The beats of a transaction's broadcast, or none if the trace no longer has it. @param {Ctx} ctx @param {number} zxid */
async function agreementOn({store, lens, lenses}, zxid) {
  const isThere = (/** @type {import('../../lenses/shared/scene.js').Scene} */ scene) =>
    scene.members.some(id => scene.state(id).log?.at(-1)?.zxid >= zxid);
  const made = await makingOf(store, lens, /** @type {any} */ ({isThere}), store.head);
  const before = made && store.viewAt(made.seq - 1);
  if (!made || !before) return [];
  const events = await around(store, made, 1, store.head);
  const stretch = {before, events, began: made.time, end: events[events.length - 1].time};
  const run = new Run(lens, stretch);
  const taken = run.all('propose').find(({data}) => Number(data.zxid) === zxid);
  const {cues} = replication(run, BROADCAST, taken, taken?.data.op.replace(/\/.*/s, shortPath), votersOf(run.before));
  const narrations = finish(cues, run).map(it => ({...it, board: true}));
  const flights = flightsIn({...stretch, events: run.events}, lenses);
  return beatsOf({[SERVICE]: narrations}, made.time, flights, store.room.config.speed);
}

/** Turns to the ring, plays the beats, and turns back. @param {Ctx} ctx @param {number} zxid */
export async function showAgreement(ctx, zxid) {
  const {showing, actions, i18n, playhead} = ctx;
  const [beats] = await Promise.all([agreementOn(ctx, zxid), i18n.more('stories')]);
  if (!beats.length) return actions.notice(i18n.t('tree.agreed.forgotten'));
  showing.choose(SERVICE);
  actions.notice(i18n.t('tree.agreed.about', {request: beats[0].narrations?.[SERVICE].params.op}));
  const player = replay(ctx, beats);
  const turnBack = () => {
    if (showing.picture && player.hasStage) playhead.follow();
    else if (player.hasStage) playhead.later(turnBack, 15);
    else if (playhead.following && showing.names.join() === SERVICE) showing.choose(SERVICE, 'tree');
  };
  turnBack();
}
