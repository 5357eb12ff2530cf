/** A leader gives up, and a server whose log is behind or wrong gets the leader's: in Raft, Multi-Paxos and ZAB. */

import {FAULTS} from '../../../core/events.js';
import {arriving, cue, flying} from '../../stories/cues.js';
import {cellsOf, logIn, without} from './logs.js';

/** @import {Cue} from '../../../figure/story/types.js' */
/** @import {Applied, Run} from '../../../figure/story/run.js' */
/** @import {Scene} from '../scene.js' */
/** @import {Placed} from './logs.js' */

const TRUNCATES = ['append-truncated', 'truncate'],
  SNAPSHOTS = ['install-snapshot', 'receive-snap'],
  CATCHES_UP = ['append-stored', 'learned', 'receive-diff', ...SNAPSHOTS];
/** The rules by which a leader gives up without hearing of a rival, with their sentences. @type {Record<string, string>} */
const YIELDS = {
  'quorum-lost': 'yields.alone',
  'no-quorum-in-time': 'yields.alone',
  'removed-steps-down': 'yields.removed',
};
/** A sentence names at most this many deleted entries. */
const MOST_NAMED = 2;

/** @param {Scene} scene @param {string} id */
const leads = (scene, id) => scene.up.includes(id) && scene.lens.standing(scene.state(id)) === 'leads';

/** @param {Run} run @returns {Cue[]} */
export function comeback(run) {
  const {before} = run;
  const old = before.members.filter(
    id => before.view.nodes[id].status !== 'crashed' && run.lens.standing(before.state(id)) === 'leads',
  );
  const reigns = [...old.map(node => ({node, time: 0})), ...run.all('become-leader', 'established')];
  const endOf = (/** @type {{node: string, time: number}} */ reign) =>
    run.applied.find(
      ({node, time, rule}) =>
        node === reign.node && time > reign.time && (rule === 'recovered' || !leads(run.sceneAt(time), node)),
    );
  const ends = reigns
    .flatMap(reign => endOf(reign) ?? [])
    .filter(({node, time, rule}) => rule !== 'recovered' && run.sceneAt(time).up.includes(node));
  const truncations = run.all(...TRUNCATES);
  const truncated = truncations.find(({node}) => old.includes(node)) ?? truncations.at(0);
  const atOnce = ends.find(({node, time}) => truncated?.node === node && truncated.time === time);
  const repair = truncated ? truncating(run, truncated, Boolean(atOnce)) : catchingUp(run);
  return [...ends.filter(end => end !== atOnce || !repair.length).flatMap(end => yielding(run, end)), ...repair];
}

/** A leader steps down. @param {Run} run @param {Applied} end @returns {Cue[]} */
function yielding(run, end) {
  const {node, time} = end;
  const reason = run.all(...Object.keys(YIELDS)).find(it => it.node === node && it.time === time);
  const scene = run.sceneAt(time);
  const [led, term] = [run.sceneAt(time - 1), scene].map(at => at.state(node).currentTerm);
  const showsWinner = (/** @type {string} */ id) => leads(scene, id) || scene.state(id).log.at(-1)?.term > led;
  const more = {cause: arriving(run, end)};
  if (term > led + 1 && !scene.members.some(showsWinner))
    return cue(end, 'leader', 'yields.disturbed', {node, term}, more);
  const key = reason ? YIELDS[reason.rule] : 'yields';
  const covers = reason?.rule === 'quorum-lost' ? 'conclusion.elected.cut-off' : undefined;
  return cue(end, 'leader', key, {node}, {...more, covers});
}

/** @param {Run} run @param {Applied} truncated @param {boolean} isYielding whether it stops leading at that moment @returns {Cue[]} */
function truncating(run, truncated, isYielding) {
  const {node, time, data} = truncated;
  const [had, has] = [logIn(run.sceneAt(time - 1), node), logIn(run.sceneAt(time), node)];
  const gone = data.index ? had.filter(({index}) => index >= data.index) : without(had, has);
  if (!gone.length) return []; // a first lesson shows no logs
  const names = gone.map(({name, label}) => name ?? (label === '∅' ? 'no-op' : label));
  const lost = names.length > MOST_NAMED ? [names[0], '…', names.at(-1)] : names;
  const replaced = has.filter(({column}) => gone.some(entry => entry.column === column));
  const more = {board: true, cause: arriving(run, truncated), cells: cellsOf(node, replaced)};
  const ofRaft = gone[0].committed ? 'truncates.committed' : isYielding ? 'yields.truncates' : 'truncates';
  return [
    ...failedCheck(run, truncated),
    ...cue(truncated, isYielding ? 'leader' : 'repair', data.index ? ofRaft : 'zab.truncates', {node, lost}, more),
  ];
}

/** The first server that gets entries which it has missed. @param {Run} run @returns {Cue[]} */
function catchingUp(run) {
  const faults = run.events.filter(({kind}) => FAULTS.has(kind));
  const earlier = [run.began, ...faults.map(({time}) => time)];
  for (const offer of run.all(...CATCHES_UP).filter(({rule, data}) => data.count !== 0 || SNAPSHOTS.includes(rule))) {
    const {node, rule, time, data} = offer;
    const leader = data.leader ?? data.source;
    const away = earlier.findLast(
      at =>
        at <= time &&
        !run
          .sceneAt(at - 1)
          .reach(leader)
          .includes(node),
    );
    const since = refusalsBefore(run, offer).at(0)?.time ?? away;
    if (since === undefined) continue;
    const scene = run.sceneAt(since - 1);
    const missed = without(logIn(scene, leader), logIn(scene, node));
    const isSnapshot = SNAPSHOTS.includes(rule); // ZAB can send one to a server that has missed nothing
    const caught = isSnapshot ? offer : arrivalOf(run, offer, missed);
    if (!caught || !leads(run.sceneAt(caught.time), leader)) continue; // its last message can outlast a leader
    const has = logIn(run.sceneAt(caught.time), node);
    const lacked = without(missed, logIn(run.sceneAt(caught.time - 1), node));
    const cells = cellsOf(node, without(has, without(has, lacked)));
    const check = failedCheck(run, offer).slice(0, isSnapshot ? 1 : 2); // a compacted log has no place to back up to
    const more = {board: true, cells, isMinor: !check.length, isDetail: true, cause: arriving(run, caught)};
    return [...check, ...cue(caught, 'repair', 'catches-up', {node, leader, isSnapshot}, more)];
  }
  return [];
}

/** When the first of these entries is in a server's log. In ZAB that is later than the offer.
 * @param {Run} run @param {Applied} offer @param {Placed[]} missed */
function arrivalOf(run, {node, time}, missed) {
  const lacking = (/** @type {number} */ at) => without(missed, logIn(run.sceneAt(at), node)).length;
  const before = missed.length && lacking(time - 1);
  return before ? run.applied.find(it => it.node === node && it.time >= time && lacking(it.time) < before) : undefined;
}

/** The failed checks that a repair ends. @param {Run} run @param {Applied} repair */
function refusalsBefore(run, {node, time}) {
  const since = run.by(node, 'append-stored', 0, time - 1).at(-1)?.time ?? 0;
  return run.by(node, 'append-denied-log', since, time);
}

/** A follower's check of the entry before fails, and the leader steps back (Raft, §5.3). Further steps are left out.
 * @param {Run} run @param {Applied} repair @returns {Cue[]} */
function failedCheck(run, repair) {
  const [refusal] = refusalsBefore(run, repair);
  if (!refusal) return [];
  const {node, time} = refusal,
    {leader, index} = refusal.data;
  const at = (/** @type {string} */ id) => logIn(run.sceneAt(time), id).filter(entry => entry.index === index);
  const cells = [leader, node].flatMap(id => cellsOf(id, at(id)));
  const reply = flying(run.wave(refusal, 'AppendEntriesReply'));
  const steps = run.by(leader, 'back-up', time, repair.time).filter(({data}) => data.peer === node);
  const back = steps.find(({data}) => data.index === steps.at(-1)?.data.index);
  const again = flying(run.wave(back, ({dst}) => dst === node));
  const key = at(node).length ? 'raft.check.differs' : 'raft.check.lacks';
  return [
    ...cue(
      refusal,
      'repair',
      key,
      {node, leader, index},
      {...reply, cells, board: true, cause: arriving(run, refusal), isDetail: true},
    ),
    ...cue(back, 'repair', 'raft.steps-back', {leader, node}, {...again, board: true, isDetail: true}),
  ];
}
