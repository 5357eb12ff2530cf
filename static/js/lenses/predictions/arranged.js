/** What can be asked when a server crashes and its last messages reach only some. */

import {RAFT_LOG, fateOf, holdersOf, writesIn} from '../conclusions/entries.js';
import {compareLogs, votersOf} from '../situations/raft.js';
import {majority} from '../situations/leaders.js';
import {given, isPlain, trapped} from './cluster.js';
import {commit} from './commit.js';
import {question, survival} from './entries.js';

/** @import {Experiment} from '../../figure/story/experiment.js' */

const DECISIONS = ['PreCommit', 'Commit', 'DoCommit', 'Abort'];
/** A request for votes, a vote and the first heartbeat take at most this long. */
const ELECTION_US = 75_000;

/** A sender that lives may send again, so then nothing is asked. @param {Experiment} experiment */
export function ofArrangement(experiment) {
  const {mishaps, timers, asks, scene, lens} = experiment;
  const isFinal = mishaps.every(
    ({verb, message}) => verb === 'drop' && scene.view.nodes[message.src].status === 'crashed',
  );
  if (asks.length || !isFinal || !isPlain(scene) || scene.cut.size || trapped(scene).length) return null;
  if (scene.flying.some(({held}) => held)) return null;
  if (timers.length) return lens.service === 'raft' && timers.length === 1 ? ofCandidate(scene, timers[0].node) : null;
  if (!['2pc', '3pc'].includes(lens.service)) return survival(experiment);
  return mishaps.every(({message}) => DECISIONS.includes(message.type)) ? commit(experiment) : null;
}

/** A candidate that is sure to win decides the fate of an open entry. @param {Experiment['scene']} scene @param {string} node */
function ofCandidate(scene, node) {
  const {view, up, flying} = scene;
  const [own, entry] = [scene.state(node), writesIn(RAFT_LOG, scene).at(-1)];
  if (!entry || own.role !== 'candidate' || fateOf(RAFT_LOG, scene, entry) !== 'open') return null;
  const waits = (/** @type {string} */ id) => {
    const {state, timers} = view.nodes[id].services.raft;
    return (
      state.role === 'follower' && state.currentTerm < own.currentTerm && timers.election?.[1] > view.time + ELECTION_US
    );
  };
  const isCalm = flying.every(m => (m.src === node && m.arrives <= view.time + ELECTION_US / 3) || !up.includes(m.dst));
  const voters = votersOf(scene);
  const backers = voters.filter(id => up.includes(id) && compareLogs(scene.state(id), own) <= 0);
  const isUsual = !scene.lens.described.options.checkQuorum && scene.lens.described.options.noOp !== false;
  if (!isCalm || !isUsual || !up.every(id => id === node || waits(id)) || backers.length < majority(voters))
    return null;
  const nodes = holdersOf(RAFT_LOG, scene, entry);
  const asked = nodes.includes(node)
    ? question(entry, nodes, 'yes', 'winner-has', {node})
    : question(entry, nodes, 'no', 'winner-lacks', {node});
  return given(asked, 'first', {node});
}
