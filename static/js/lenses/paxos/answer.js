/** The answer about a value of Paxos that some acceptors have, and that a fault or a rival's proposal puts at stake. */

import {compare, decreeOf, isSameBallot} from '../shared/ballot-order.js';
import {hasFreeMajority, survivalInWords, survivalOf} from '../shared/conclusions/majorities.js';
import {inFlight, isPlain, trapped} from '../shared/conclusions/plain.js';
import {majorityIn} from '../shared/leaders/situations.js';
import {latestIn} from './situations.js';

/** @import {Scene} from '../shared/scene.js' */
/** @import {Survival} from '../shared/conclusions/majorities.js' */
/** What an acceptor reports in its next promise. @typedef {{id: string, ballot: any, value: string}} Report */

/** No timer begins a ballot that overtakes an Accept which arrives within this time. */
const SOON_US = 75_000;

/** Whether all servers have all roles, and nothing hidden is about to happen. The Accepts of a server that writes to its disk are
 * not in the picture yet. @param {Scene} scene */
export function isUsual(scene) {
  const {proposers, acceptors, learners, distinguishedProposer} = scene.lens.described.options;
  const hasRoles = proposers || acceptors || learners || distinguishedProposer;
  return !hasRoles && !trapped(scene).length && !scene.up.some(id => scene.isWriting(id));
}

/** A proposer that has crashed may be the only one that has begun it. @param {Scene} scene */
const latestDecree = scene => Math.max(...scene.members.map(id => decreeOf(scene.state(id).promised)));

/** @param {Scene} scene @param {string} id */
const isCurrent = (scene, id) => decreeOf(scene.state(id).promised) === latestDecree(scene);

/** The reports of the latest instance once the Accepts in flight have arrived, the highest ballot first.
 * @param {Scene} scene @returns {Report[]} */
function reportsIn(scene) {
  const {up, view, members} = scene;
  const decree = latestDecree(scene);
  const coming = inFlight(scene, 'Prepare', 'Accept').filter(
    ({src, dst, held}) =>
      !held && up.includes(dst) && !view.network.cut.some(link => link[0] === src && link[1] === dst),
  );
  const reports = members.flatMap(id => {
    let {promised, accepted} = scene.state(id);
    for (const {type, fields} of coming.filter(m => m.dst === id).sort((a, b) => a.arrives - b.arrives))
      if (compare(fields.ballot, promised) >= 0)
        [promised, accepted] = [fields.ballot, type === 'Accept' ? fields : accepted];
    return accepted && decreeOf(accepted.ballot) === decree
      ? [{id, ballot: accepted.ballot, value: accepted.value}]
      : [];
  });
  return reports.sort((a, b) => compare(b.ballot, a.ballot));
}

/** @param {Report} report @param {Omit<Report, 'id'>|null} accepted */
const isSameReport = (report, accepted) =>
  accepted?.value === report.value && compare(accepted.ballot, report.ballot) === 0;

/** About the value with the highest ballot, unless a server of the majority knows the choice.
 * @param {import('../../figure/story/experiment.js').Experiment} experiment @returns {Survival|null} */
function answer({before, after: scene, faults}) {
  const {members, view} = scene;
  if (!isUsual(scene) || !isPlain(scene, view.network.rules) || !hasFreeMajority(scene, members)) return null;
  const {side} = majorityIn(scene);
  const reports = reportsIn(scene);
  const isKnown = side.some(id => isCurrent(scene, id) && scene.state(id).learned);
  if (!reports.length && !isKnown) return faults.length ? ofOrphan(before, scene) : null;
  if (isKnown || inFlight(scene, 'Accept').some(m => !m.held && m.arrives > view.time + SOON_US)) return null;
  const [{value, ballot}] = reports;
  const {node} = ballot;
  // A holder that is heard decides only if no other value has a higher ballot.
  const rival = reports.find(it => it.value !== value && side.includes(it.id));
  const [own, outbid] = [1, -1].map(sign =>
    reports.filter(it => it.value === value && sign * (rival ? compare(it.ballot, rival.ballot) : 1) > 0),
  );
  const isAt = (/** @type {Scene} */ at, /** @type {string} */ id) =>
    at.state(id).phase === 'accept' && isSameBallot(at.state(id).ballot, ballot);
  const isBusy = (/** @type {Scene} */ at) => at.up.some(id => at.state(id).phase !== 'idle' && !isAt(at, id));
  const isLed = side.includes(node) && isAt(scene, node) && !isBusy(scene) && !inFlight(scene, 'ClientRequest').length;
  const write = {value, entry: value, node, nodes: own.map(({id}) => id).sort()};
  const stored = own.filter(it => isSameReport(it, scene.state(it.id).accepted)).map(({id}) => id);
  const found = survivalOf(scene, members, write, isLed, stored);
  const isChosen = reports.filter(it => isSameBallot(it.ballot, ballot)).length >= found.params.need;
  if (!isChosen && isOvertaken(scene, value, write.nodes)) return null;
  const isOverridden = inFlight(scene, 'Accept').some(m => m.fields.value !== value);
  // Promises that another proposer has collected may be older than these reports.
  const isUnsure = isBusy(before) || isOverridden || outbid.length > 0;
  const next = nextProposal(scene);
  const isRivalled = next && next.value !== value && side.includes(next.node) && !isChosen && !isBusy(before);
  if ((isUnsure && !isChosen) || !(faults.length || isRivalled)) return null;
  return isRivalled ? withProposer(found, next.node, stored) : found;
}

/** Whether a higher Prepare happens to reach an acceptor just before the value does. That is luck, and no rule's doing.
 * @param {Scene} scene @param {string} value @param {string[]} holders */
const isOvertaken = (scene, value, holders) =>
  inFlight(scene, 'Accept').some(
    ({dst, fields, held}) =>
      !held &&
      fields.value === value &&
      !holders.includes(dst) &&
      compare(fields.ballot, scene.state(dst).promised) >= 0 &&
      inFlight(scene, 'Prepare').some(m => m.dst === dst && compare(m.fields.ballot, fields.ballot) > 0),
  );

/** The only proposal that is under way or about to begin. @param {Scene} scene @returns {{node: string, value: string}|undefined} */
function nextProposal(scene) {
  const proposers = scene.up.filter(id => scene.state(id).phase !== 'idle');
  const all = [
    ...proposers.map(node => ({node, value: scene.state(node).wanted})),
    ...inFlight(scene, 'ClientRequest').map(m => ({node: m.dst, value: m.fields.command.value})),
  ];
  return all.length === 1 && !inFlight(scene, 'ClientRequest')[0]?.held ? all[0] : undefined;
}

/** A proposer counts its own promise first, so one that has the value keeps it. One that lacks it is named last, because the
 * other ending silences the first. @param {Survival} found @param {string} node
 * @param {string[]} stored those that have the value already @returns {Survival} */
function withProposer(found, node, stored) {
  const {truth, params, sides} = found;
  if (truth === 'either' && sides.holders.includes(node)) {
    const assumes = stored.includes(node) ? undefined : 'copies';
    return {...found, truth: 'yes', reason: 'proposer', params: {...params, proposer: node}, assumes};
  }
  const lacking = sides.lacking.toSorted((a, b) => Number(a === node) - Number(b === node));
  return {...found, sides: {...sides, lacking}};
}

/** The value of a lone proposer that has crashed in phase 1. @param {Scene} before @param {Scene} scene @returns {Survival|null} */
function ofOrphan(before, scene) {
  const [node = '', ...rivals] = before.up.filter(id => before.state(id).phase !== 'idle');
  const value = before.state(node).wanted;
  if (!value || rivals.length || scene.view.nodes[node].status !== 'crashed') return null;
  if (inFlight(scene, 'Accept', 'ClientRequest').length) return null;
  return {...survivalOf(scene, scene.members, {value, entry: value, node, nodes: []}, false), reason: 'unsent'};
}

/** @param {Survival} found @param {import('../../figure/story/run.js').Run} run */
function inWords(found, run) {
  const scene = run.sceneAt(run.end);
  const value = scene.up.some(id => isCurrent(scene, id)) ? latestIn(scene).value : undefined;
  const first = found.reason === 'leader' ? undefined : run.all('adopt', 'free').find(({data}) => data.value === value);
  const band = first && {label: 'beat.slots.promises', node: first.node, members: first.data.quorum};
  return survivalInWords(found, !value ? 'open' : value === found.params.value ? 'yes' : 'no', band);
}

export const ofValues = {answer, inWords};
