/** While a write is at stake, an election is one beat. It shows the majority that decides, and says whether that has the write. */

import {cue, isSameRequest, slotsOf} from '../../stories/cues.js';
import {holdersOf} from '../conclusions/majorities.js';
import {reportersOf} from './elections.js';
import {fateOf, nameOf, writesIn} from './entries.js';
import {majority, withoutObservers} from './situations.js';

/** @import {Cue, Slots} from '../../../figure/story/types.js' */
/** @import {Applied, Run} from '../../../figure/story/run.js' */
/** @import {Entry, Log} from './entries.js' */
/** Who wins an election, when, and with whose votes. @typedef {{node: string, time: number, slots: Slots}} Decision */

/** Undefined for a plain election. @param {Log} log @param {Run} run @param {Applied} won
 * @param {Cue[]} cues the whole election. The first of the phase `leader` is its result @returns {Cue[]|undefined} */
export function briefElection(log, run, won, cues) {
  const result = cues.find(({phase}) => phase === 'leader');
  if (!result?.slots) return undefined;
  const decision = endOfVote(run, won) ?? {...won, slots: result.slots};
  const entry = entryAtStake(log, run, decision);
  if (!entry) return isAboutRequest(run) ? [{...result, isBrief: true}] : undefined;
  const {name, node} = verdictOn(log, run, decision, entry);
  const params = {...entry, entry: nameOf(entry), leader: won.node, node};
  const more = {slots: decision.slots, client: entry.op.client, board: true, covers: result.key, isBrief: true};
  return [...chosenLosers(run, won, cues), ...cue(decision, 'leader', `elects.${name}`, params, more)];
}

/** A ZAB leader wins its vote some time before it leads. By then its followers have its history, which hides who had a write.
 * @param {Run} run @param {Applied} won @returns {Decision|undefined} */
function endOfVote(run, {node, time, data}) {
  const over = run.by(node, 'election-over', 0, time).at(-1);
  if (over?.data.leader !== node) return undefined;
  const staying = data.quorum.filter((/** @type {string} */ id) => over.data.quorum.includes(id)); // the story ends on those
  // While the winner waits for a better vote, a late one can replace one that it has counted. It wins all the same.
  const counted = run.by(node, 'quorum-of-votes', 0, over.time).at(-1)?.data.quorum ?? [];
  const voters = [...new Set([node, ...staying, ...over.data.quorum, ...counted])];
  return {node, time: over.time, slots: slotsOf('votes', node, majority(withoutObservers(run.before)), [], '', voters)};
}

/** @param {Run} run */
const isAboutRequest = ({asked, before}) => asked?.asks.some(({node}) => before.view.nodes[node]?.client);

/** The entry of the story's request, or else the latest one that was undecided, or that the winner is going to remove.
 * @param {Log} log @param {Run} run @param {Decision} decision */
function entryAtStake(log, run, {node, time}) {
  const {asked, before} = run;
  const scene = run.sceneAt(time - 1);
  const writes = writesIn(log, scene);
  const older = asked ? writesIn(log, asked.before) : writes;
  const isAsked = (/** @type {Entry} */ entry) =>
    asked?.request ? isSameRequest(entry.op, asked.request) : !older.some(it => !log.byAge(it, entry));
  const isUndecided = (/** @type {Entry} */ entry) => {
    const fate = fateOf(log, before, entry);
    return fate === 'open' || (fate === 'lost' && scene.reach(node, holdersOf(log, scene, entry)).length > 0);
  };
  return writes.find(isAsked) ?? writes.findLast(isUndecided);
}

/** The end of the sentence's key. In Raft and ZAB the winner's own log counts, and in Multi-Paxos what its voters report.
 * @param {Log} log @param {Run} run @param {Decision} decision @param {Entry} entry @returns {{name: string, node?: string}} */
function verdictOn(log, run, decision, entry) {
  const {node: winner, time, slots} = decision;
  const scene = run.sceneAt(time);
  const holders = holdersOf(log, scene, entry);
  const adopted = run
    .by(winner, 'adopt', time, time)
    .find(({data}) => data.slot === entry.place && isSameRequest(data.op, entry.op));
  const reporter = adopted && reportersOf(run, decision, adopted).at(-1);
  if (adopted) return {name: reporter === winner ? 'own' : 'reported', node: reporter};
  if (!slots.names.some(([id]) => holders.includes(id))) return {name: 'without'};
  if (!log.reproposes) return {name: holders.includes(winner) ? 'holder' : 'newer'};
  return {name: log.verdictOf(scene.state(winner), entry) === 'kept' ? 'holder' : 'outranked'};
}

/** A visitor who has chosen a server's timer is told why that server does not win.
 * @param {Run} run @param {Applied} won @param {Cue[]} cues */
function chosenLosers({events}, won, cues) {
  const commands = events.filter(({kind}) => kind === 'command').map(({seq}) => seq);
  const chosen = events.filter(({kind, cause}) => kind === 'timeout' && commands.includes(cause)).map(({node}) => node);
  return cues.filter(({params: {voter, node}}) => voter && node !== won.node && chosen.includes(node));
}
