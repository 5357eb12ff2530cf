/** The cues for a follower whose connection has broken, as it does after a lost message. It joins the same leader again, which
 * synchronises it. */

import {COUNTERS, zxidText} from '../shared/zxids.js';
import {cue} from '../stories/cues.js';

/** @import {Cue} from '../../figure/story/types.js' */
/** @import {Applied, Run} from '../../figure/story/run.js' */

/** Returns the cues for each such follower, except those that other cues about a repair name.
 * @param {Run} run @param {Cue[]} told @returns {Cue[]} */
export function rejoining(run, told) {
  const isTold = (/** @type {string} */ id) => told.some(({phase, params}) => phase === 'repair' && params.node === id);
  const all = run.all('up-to-date').filter(({node}) => !isTold(node));
  return all.flatMap(done => rejoined(run, done)).filter((it, i) => !i || it.phase === 'repair');
}

/** @param {Run} run @param {Applied} done the end of the follower's synchronisation @returns {Cue[]} */
function rejoined(run, done) {
  const {node, time} = done,
    {leader, epoch} = done.data;
  const offer = run.all('send-diff', 'send-snap').findLast(it => it.data.learner === node && it.time <= time);
  const wasFollower = run.before.reach(leader).includes(node) && run.before.state(node).currentEpoch === epoch;
  if (!offer || !wasFollower || run.sceneAt(offer.time).state(leader).phase !== 'broadcast') return [];
  const silent = run.by(node, 'leader-silent', 0, time).at(-1);
  const zxid = Number(offer.data.zxid);
  const {committed} = (silent ? run.sceneAt(silent.time - 1) : run.before).state(node);
  const way = wayOf(offer, committed < zxid && zxid % COUNTERS > 0);
  const [sent] = run.wave(offer, ({dst, type}) => dst === node && (type === 'Diff' || type === 'Snap'));
  const params = {node, leader, zxid: zxidText(zxid), ...(way !== 'level' && {caughtUp: node})};
  return [
    ...cue(silent, 'timeout', 'zab.gives-up', {node, leader}, {isMinor: true}),
    ...cue(done, 'repair', `zab.rejoins.${way}`, params, {message: sent?.id, subject: [node], board: true}),
  ];
}

/** Returns the end of the sentence's key. @param {Applied} offer the rule by which the leader synchronises
 * @param {boolean} lacksCommit whether the follower did not know of the leader's last commit */
function wayOf({rule, data}, lacksCommit) {
  if (rule === 'send-snap') return 'snap';
  if (data.count) return 'diff';
  return lacksCommit ? 'commit' : 'level';
}
