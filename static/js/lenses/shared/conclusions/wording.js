/** Builds a story's last sentence about a write: whether the write survived, which fact decided that, and whether the
 * outcome was certain. */

import {say} from '../../conclusions/saying.js';
import {byRank, decidersOf, ranked, truthOf} from './majorities.js';

/** @import {Fields, Sentence} from '../../../types.js' */
/** @import {Applied, Run} from '../../../figure/story/run.js' */
/** @import {Histories} from './majorities.js' */
/** @import {Survival} from './survival.js' */
/** A write's state at the end of a run: kept (`yes`), lost (`no`) or still undecided (`open`).
 * @typedef {'yes'|'no'|'open'} Ending */
/** What one election means for a write. `decider` is the server whose history prevailed, and `has` is whether that history
 * has the write. `beats` is whether it lacks the write and was newer than a history that has it.
 * @typedef {{win: Applied, decider: string, has: boolean, beats: boolean}} Decision */

/** @param {Histories} kind @param {Fields} write @param {Run} run @param {Applied} win @returns {Decision} */
function decisionIn(kind, write, run, win) {
  const scene = run.sceneAt(win.time - 1);
  const rank = (/** @type {string[]} */ ids) => ranked(kind, write, ids, id => scene.state(id));
  const promisers = Object.keys(run.sceneAt(win.time).state(win.node).promises ?? {});
  const lastFirst = (/** @type {string} */ a, /** @type {string} */ b) => promisers.indexOf(b) - promisers.indexOf(a);
  // If several promises report the same ballot, take the last one, as the election's sentence and the shelves do.
  const [newest] = rank(write.isReported ? win.data.quorum.toSorted(lastFirst) : [win.node]).slice(-1);
  const rivals = rank(write.isReported ? win.data.quorum : scene.reach(win.node));
  const beats = !newest.has && rivals.some(it => it.has && byRank(newest, it) > 0);
  return {win, decider: newest.has || beats ? newest.id : win.node, has: newest.has, beats};
}

/** Returns the last sentence about a write, or null if nothing in the run explains its ending. If the run ended otherwise
 * than `answer` predicted, because an assumption did not hold, the sentence does not call the ending certain.
 * @param {Histories} kind @param {Survival} answer @param {Run} run @param {Ending} ending
 * @param {{wins: Applied[], label: string}} elections the run's elections, and the label for a winner's majority
 * @returns {Sentence|null} */
export function survivalInWords(kind, answer, run, ending, {wins, label}) {
  const all = wins.map(win => decisionIn(kind, answer.params, run, win));
  // Of the elections after which the write's fate no longer changed, the last one's winner is in the picture. With ballots,
  // only the first one counts, because a value that is known to be chosen is not reported again.
  const agreeing = all.slice(1 + all.findLastIndex(({has}) => has !== (ending === 'yes')));
  const decision = agreeing.at(answer.params.isReported ? 0 : -1);
  const isAsRuled = ending === 'open' || [ending, 'either'].includes(answer.truth ?? '');
  const truth = isAsRuled ? answer.truth : undefined;
  const [key, more] = (truth && ofRule(answer, ending, decision)) || ofRun(answer, ending, decision) || [];
  if (!key) return null;
  const {decider = key === 'forced.beaten' ? answer.ranking.servers.at(-1)?.id : '', win} = decision ?? {};
  const band = win && key !== 'replaced' ? {label, node: win.node, members: win.data.quorum} : undefined;
  const isLuck = truth === 'either' || Boolean(answer.isTimed);
  const flags = {isLuck, isOpen: ending === 'open', isAssumed: Boolean(answer.assumes)};
  const isValue = 'value' in answer.params;
  const isOwn = key === 'race.kept' && !isValue && decider === win?.node; // a winner reports nothing to itself
  const wording = {isChosen: isValue && ending === 'yes', isReported: answer.params.isReported && !isOwn};
  const subject = key.startsWith('leader') ? answer.params.node : decider;
  const sentence = say(`answer.${key}`, {...answer.params, ...more, ...flags, ...wording, decider, truth, ending}, '', {
    band,
  });
  return {...sentence, ...(subject && {subject: [subject]})};
}

/** Returns the key and parameters of the sentence that says why the ending was certain, or why it is still open. Returns
 * null if the majority rule alone does not explain the ending.
 * @param {Survival} answer @param {Ending} ending @param {Decision} [decision]
 * @returns {[string, Fields?]|null} */
function ofRule({reason, ranking, free, silenced}, ending, decision) {
  if (reason.startsWith('leader')) return decision && ending !== 'open' ? null : [reason];
  if (reason === 'race') {
    const holders = decidersOf(ranking).flatMap(({id, has}) => (has ? id : []));
    return ending === 'open' ? ['race.open', {holders: holders.sort()}] : null;
  }
  if (['overlap', 'unseen', 'beaten'].includes(reason) && silenced.length && truthOf(free) === 'either')
    return [`forced.${reason}`, {silenced}];
  if (reason === 'unseen' && ending === 'open') return ['unseen.open'];
  return reason === 'proposer' || reason.startsWith('winner') ? null : [reason];
}

/** Returns the key of the sentence that says what decided the write's fate in this particular run: an election, or its
 * leader finishing the write. Returns null if neither did.
 * @param {Survival} answer @param {Ending} ending @param {Decision} [decision]
 * @returns {[string]|null} */
function ofRun({truth, params, ranking}, ending, decision) {
  if (ending === 'open') return null;
  // A rival that has the write would get its newer history only from a message in flight, which it may refuse.
  const hasRival = truth === 'either' && params.newer.length > 0 && !params.nodes.includes(params.rival);
  if (decision?.has) return [hasRival ? 'race.kept.despite' : 'race.kept'];
  if (decision) return [decision.beats ? 'race.beaten' : 'race.lost'];
  // After a forced new cluster there are two leaders, and the other one may have finished the write.
  const isOwn = params.isValue || params.nodes.includes(params.node);
  return ending === 'yes' && isOwn && ranking.servers.some(({id}) => id === params.node) ? ['finished'] : null;
}
