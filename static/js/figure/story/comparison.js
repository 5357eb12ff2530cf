/** The last beat of a story side by side: what one action on a settled cluster shows to differ between two protocols. */

import {leaders, serversOf} from '../../core/leaders.js';
import {reduce} from '../../core/reduce.js';
import {crashLeader} from '../../lenses/invitations.js';
import {Scene, isStuck, limitsOf} from '../../lenses/shared/scene.js';
import {CALM} from '../../lenses/situations/telling.js';
import {isAnyInDoubt} from '../../lenses/shared/transactions/situations.js';
import {Tally} from './tally.js';

/** @import {Lens, View} from '../../types.js' */
/** @import {Story} from './director.js' */
/** @import {Stretch} from './run.js' */
/** @import {Narration} from './types.js' */
/** @typedef {{lens: Lens, story: Story}} Side */

/** The outcomes of requests that have succeeded, and whose message delays can be compared. */
const SUCCESSES = ['commits', 'majority', 'replicas', 'succeeds'];
/** The outcome of a request whose conclusion names none, by the rule that has ended it. @type {Record<string, string>} */
const ENDINGS = {answered: 'succeeds', failed: 'fails', 'timed-out': 'unretried'};

/** @param {Side[]} sides @param {Stretch} stretch @returns {Pick<Narration, 'key'|'params'>|undefined} */
export function compare(sides, stretch) {
  if (sides.length !== 2 || sides.some(({story}) => !story.conclusion.length)) return undefined;
  const end = Math.max(...sides.map(({story}) => Math.max(story.end, story.beats.at(-1)?.to ?? 0)));
  const told = {...stretch, events: stretch.events.filter(({time}) => time <= end)};
  const after = told.events.reduce(reduce, told.before);
  if (!sides.every(side => wasSettled(side.lens, beginningOf(side) ?? told.before, after))) return undefined;
  const outcomes = outcomesOf(sides, after);
  if (outcomes.includes('')) return undefined;
  const byDelays = outcomes.every(name => SUCCESSES.includes(name)) && compareDelays(sides, told);
  if (byDelays) return byDelays;
  const [left, right] = sides.map(({lens}) => ({nameOf: lens.service}));
  const [outcome, other] = outcomes.map(name => ({phrase: `comparison.outcome.${name}`}));
  return {
    key: outcomes[0] === outcomes[1] ? 'comparison.same' : 'comparison.differ',
    params: {left, right, outcome, other},
  };
}

/** Where two protocols take the same steps, a fault and the request that it interrupts are one experiment. @param {Side} side */
const beginningOf = ({lens, story}) =>
  lens.invitations.areInterchangeable ? story.action?.interrupted?.before.view : undefined;

/** Whether nothing was under way before the action, or only what has waited for this repair.
 * @param {Lens} lens @param {View} before @param {View} after */
function wasSettled(lens, before, after) {
  const scene = new Scene(before, lens);
  const isIdle = scene.waiting.every(({s}) => s.load) && !isAnyInDoubt(scene);
  if (isStuck(before, lens)) return isIdle || !isStuck(after, lens);
  return isIdle && (leaders(before, lens).length > 0 || !lens.invitations.calm.includes(crashLeader));
}

/** Their words are `comparison.outcome.NAME`. An unknown one is ''. @param {Side[]} sides @param {View} after */
function outcomesOf(sides, after) {
  const outcomes = sides.map(side => outcomeOf(side, after));
  const haveTwoLeaders = sides.map(({lens}) => leaders(after, lens).length > 1);
  const haveElected = sides.every(({story}) => story.conclusion.some(({isElection}) => isElection));
  if (!haveElected || haveTwoLeaders[0] === haveTwoLeaders[1]) return outcomes;
  return haveTwoLeaders.map(hasTwo => (hasTwo ? 'two-leaders' : 'steps-down'));
}

/** What has come of a request, or else of the cluster. @param {Side} side @param {View} after */
function outcomeOf({lens, story}, after) {
  const {action} = story;
  if (action?.asks.length && !action.isTimeout) {
    const named = (action.outcome?.sentences ?? story.conclusion).find(it => it.outcome)?.outcome;
    if (named) return named;
    if (action.answer) return ENDINGS[action.answer.rule];
    return story.isStuck ? 'no-answer' : '';
  }
  const named = story.conclusion.find(it => it.outcome && !it.params.client)?.outcome;
  if (named) return named;
  return story.isOverdue ? 'unsettled' : healthOf(new Scene(after, lens));
}

/** @param {Scene} scene */
function healthOf(scene) {
  const limits = limitsOf(scene);
  if (limits?.isStuck) return 'stuck';
  if (limits?.isImpaired) return 'impaired';
  const isWhole = scene.members.every(id => scene.reachFreely(id).length === scene.members.length);
  return isWhole || limits?.weight === CALM ? 'works' : '';
}

/** The sentence for two requests that have taken different numbers of message delays. @param {Side[]} sides @param {Stretch} stretch */
function compareDelays(sides, stretch) {
  if (sides.some(({story}) => story.action?.all('retry').length)) return undefined; // only the last attempt would count
  const costs = sides.map(({lens}) => costOf(lens, stretch));
  const [fast, slow] = costs.toSorted((a, b) => a.delays - b.delays);
  if (!fast.delays || fast.delays === slow.delays) return undefined;
  const isForwarded = slow.isForwarded && !fast.isForwarded && slow.delays === fast.delays + 1;
  const [left, right] = isForwarded ? [fast, slow] : costs;
  return {
    key: isForwarded ? 'comparison.delays.forwarded' : 'comparison.delays',
    params: {left: left.name, count: left.delays, right: right.name, otherCount: right.delays},
  };
}

/** The message delays that the request has taken, as the table of a race counts them, or 0 if they are not known;
 * and whether its client has asked a follower, which must hear of the decision before it can answer.
 * @param {Lens} lens @param {Stretch} stretch */
function costOf(lens, {before, events}) {
  const tally = new Tally(lens, serversOf(before, lens), before.seq);
  const bySeq = new Map(events.map(event => [event.seq, event]));
  let view = before;
  const trace = {event: (/** @type {number} */ seq) => bySeq.get(seq), viewAt: () => view};
  for (const event of events) {
    view = reduce(view, event);
    tally.read(event, trace);
  }
  const {isPartial, delays, server} = tally.work;
  const leading = leaders(view, lens);
  const isForwarded = leading.length > 0 && !leading.includes(server);
  return {name: {nameOf: lens.service}, delays: isPartial ? 0 : delays, isForwarded};
}
