/** While a write is at stake, an election is one beat. It shows the majority that decides, and says whether that has the write. */

import {fateOf, holdersOf, nameOf, writesIn} from '../conclusions/entries.js';
import {cue, isSameRequest} from './cues.js';

/** @import {Cue, Slots} from '../../figure/story/types.js' */
/** @import {Applied, Run} from '../../figure/story/run.js' */
/** @import {Entry, Log} from '../conclusions/entries.js' */
/** When an election is decided, and by whom. @typedef {{time: number, slots: Slots}} Decision */
/**
 * @typedef {object} Elections
 * @property {string} wins the rule by which a server begins to lead
 * @property {(run: Run, won: Applied) => Cue[]} tell the whole election. The first cue of the phase `leader` is its result
 * @property {Log} log
 * @property {(run: Run, won: Applied) => Decision|undefined} [decided] where that is earlier than the result
 * @property {(run: Run, won: Applied, entry: Entry) => string|undefined} [reporterOf] the voter from which a leader adopts an entry
 */

/** Every election of a run. One that a later one supersedes before the action's result gets only its own result.
 * @param {Run} run @param {Elections} kind @returns {Cue[]} */
export function everyElection(run, kind) {
  const wins = run.all(kind.wins);
  return wins.flatMap(won => {
    const cues = kind.tell(run, won);
    const isSuperseded = run.isConcluded && won !== wins.at(-1);
    return briefly(run, kind, won, cues) ?? cues.filter(({phase}) => phase === 'leader' || !isSuperseded);
  });
}

/** Undefined for a plain election. @param {Run} run @param {Elections} kind @param {Applied} won @param {Cue[]} cues all of them */
function briefly(run, kind, won, cues) {
  const result = cues.find(({phase}) => phase === 'leader');
  if (!run.mayBeBrief || !result?.slots) return undefined;
  const decision = kind.decided?.(run, won) ?? {time: won.time, slots: result.slots};
  const entry = entryAtStake(run, kind.log, {node: won.node, time: decision.time});
  if (!entry) return isAboutRequest(run) ? [{...result, isBrief: true}] : undefined;
  const verdict = verdictOn(run, kind, won, decision, entry);
  const {place, era, op} = entry;
  const params = {leader: won.node, entry: nameOf(entry), place, era, op, node: verdict.node};
  const more = {slots: decision.slots, client: op.client, board: true, covers: result.key, isBrief: true};
  return [...chosenLosers(run, won, cues), ...cue(decision, 'leader', `elects.${verdict.name}`, params, more)];
}

/** @param {Run} run */
const isAboutRequest = ({asked, before}) => asked?.asks.some(({node}) => before.view.nodes[node]?.client);

/** The entry of the story's request, or else the latest one that was undecided, or that the winner is going to remove.
 * @param {Run} run @param {Log} log @param {{node: string, time: number}} win */
function entryAtStake(run, log, {node: winner, time}) {
  const {asked, before} = run;
  const scene = run.sceneAt(time - 1);
  const writes = writesIn(log, scene);
  const older = asked ? writesIn(log, asked.before) : writes;
  const isAsked = (/** @type {Entry} */ entry) =>
    asked?.request ? isSameRequest(entry.op, asked.request) : !older.some(it => !log.byAge(it, entry));
  const isUndecided = (/** @type {Entry} */ entry) => {
    const fate = fateOf(log, before, entry);
    return fate === 'open' || (fate === 'lost' && scene.reach(winner, holdersOf(log, scene, entry)).length > 0);
  };
  return writes.find(isAsked) ?? writes.findLast(isUndecided);
}

/** @param {Run} run @param {Elections} kind @param {Applied} won @param {Decision} decision @param {Entry} entry */
function verdictOn(run, {log, reporterOf}, won, {time, slots}, entry) {
  const node = reporterOf?.(run, won, entry);
  if (node) return {name: 'reported', node};
  const scene = run.sceneAt(time);
  const holders = holdersOf(log, scene, entry);
  if (!slots.names.some(([id]) => holders.includes(id))) return {name: 'without'};
  if (!reporterOf) return {name: holders.includes(won.node) ? 'holder' : 'newer'};
  return {name: log.verdictOf(scene.state(won.node), entry) === 'kept' ? 'holder' : 'outranked'};
}

/** A visitor who has chosen a server's timer is told why that server does not win.
 * @param {Run} run @param {Applied} won @param {Cue[]} cues */
function chosenLosers({events}, won, cues) {
  const commands = events.filter(({kind}) => kind === 'command').map(({seq}) => seq);
  const chosen = events.filter(({kind, cause}) => kind === 'timeout' && commands.includes(cause)).map(({node}) => node);
  return cues.filter(({params: {voter, node}}) => voter && node !== won.node && chosen.includes(node));
}
