/**
 * The other ending of an action that puts a write at stake. The rule says whom nobody may hear for it. Where the rule does not
 * apply, each server is silenced in turn, and each timer runs out first. Whatever is offered has been tried in a copy of the run.
 */

import {bodyOf} from '../../core/events.js';
import {horizonOf} from '../../core/horizon.js';
import {decodeEvent} from '../../core/reduce.js';
import {clauseWith} from '../../figure/story/arranged.js';
import {Experiment} from '../../figure/story/experiment.js';
import {questionOfMarks} from '../../figure/story/question.js';
import {Run} from '../../figure/story/run.js';
import {silencesFor, truthOf} from '../../lenses/shared/conclusions/majorities.js';
import {silence, silencedBy} from '../../lenses/shared/unheard.js';
import {loggedActions} from '../actions/action-log.js';
import {experiment, onService} from '../actions/common.js';
import {isTimer} from './marks.js';
import {takeBack} from './undo.js';

/** @import {Ctx, Fields, View} from '../../types.js' */
/** @import {Mark} from '../../core/wire.js' */
/** @import {Origin} from '../../figure/story/types.js' */
/** @import {Survival} from '../../lenses/shared/conclusions/survival.js' */
/** `commands` are added to those of the action. `key` and `params` ask for it.
 * @typedef {{key: string, params: Fields, commands: string[], keepsSilences: boolean}} OtherEnding */
/** Commands to try in order to give an experiment a different outcome, and the outcome (`ending`) they should produce.
 * @typedef {Omit<OtherEnding, 'keepsSilences'> & {ending: string}} Attempt */

const MAX_SEARCHED_SERVERS = 7;

/** @param {Ctx['store']} store @param {number} first @param {number} last */
const commandsIn = (store, first, last) =>
  store
    .range(first, last)
    .flatMap(event => (event.kind === 'command' ? bodyOf.command(event).text : []))
    .filter(text => !text.startsWith('load ')); // the room stops its background clients by itself

/** Whether a command is kept when an action is replayed for a different outcome. Forced timeouts are left out, because
 * they chose the first outcome. So are commands that drop a server's messages, unless `keepsSilences`.
 * @param {string} text @param {boolean} keepsSilences */
const isRepeated = (text, keepsSilences) => !text.startsWith('timeout ') && (keepsSilences || !silencedBy(text));

/** Finds commands that make an action's write end differently from `shown`, for example lost instead of kept. It tries
 * each candidate in a copy of the run, and returns the first that ends as expected.
 * @param {Ctx} ctx @param {Origin} origin @param {string} shown how its story ends @returns {Promise<OtherEnding|undefined>} */
export async function otherEnding(ctx, origin, shown) {
  const {store, lens, story, i18n} = ctx;
  const [[first, last]] = origin.actions;
  await Promise.all([store.ensureRange(first - 1, last), i18n.more('whatif')]);
  const before = store.viewAt(first - 1);
  const action = before && new Experiment(lens, before, store.range(first, last));
  const answer = action?.conclusions.answer?.(action);
  if (!action || !answer || !('ranking' in answer)) return undefined;
  const keepsSilences = answer.truth === 'either';
  const isFirst = Boolean(story?.isPosed || story?.planned?.().isOnStage); // a link may have only its author's other ending
  const mayHaveBeenOpen = answer.rivals && loggedActions(store).at(-1)?.marks.length; // a large button's first story is never open
  const lacksOne = isFirst || (mayHaveBeenOpen && shown === 'no');
  if (answer.silenced.length && !keepsSilences && !lacksOne) return undefined;
  const kept = commandsIn(store, first, last).filter(text => isRepeated(text, keepsSilences));
  const on = onService(ctx, lens.service);
  const hasRival = action.asks.length > 0 && !action.isTimeout && answer.reason !== 'proposer'; // that one will not be heard
  const rivals = (!hasRival && answer.rivals?.(on)) || [[]];
  const attempts =
    answer.truth || answer.isTimed
      ? byRule(answer, shown, on).flatMap(it => withOneElection(it, action, answer, on))
      : bySearch(action, answer, shown, on);
  for (const {ending, ...attempt} of attempts)
    for (const commands of rivals.map(rival => [...attempt.commands, ...rival]))
      if ((await endingInCopy(ctx, action, answer, [...kept, ...commands])) === ending)
        return {...attempt, commands, keepsSilences};
  return undefined;
}

/** @param {string[]} nodes @param {string} ending @param {string} on @returns {Attempt} */
const unheard = (nodes, ending, on) => ({
  key: 'hands.unheard',
  params: clauseWith('', {nodes}).params,
  commands: nodes.map(id => silence(id, on)),
  ending,
});

/** Returns the attempts that the majority rule suggests: whose messages to drop so that the write ends differently. If
 * the write survives in any case, the attempt shows that it survives even without one server that has it.
 * @param {Survival} answer @param {string} shown @param {string} on */
function byRule({truth, reason, assumes, params, ranking, free, silenced}, shown, on) {
  const choice = truth === 'either' ? ranking : free;
  const leader = assumes === 'leader' ? params.node : undefined;
  if (reason === 'replaced' || (reason === 'leader' && !leader)) return [];
  const [newest] = choice.servers.slice(-1);
  if (truthOf(choice) === 'yes' && !leader)
    return silenced.length || choice.servers.length === choice.need ? [] : [unheard([newest.id], 'yes', on)];
  const endings = leader ? [truth === 'yes' ? 'no' : 'yes'] : ['no', 'yes'].filter(ending => ending !== shown);
  return endings.flatMap(ending => {
    const nodes = silencesFor(choice, ending === 'yes', leader);
    return nodes?.length ? unheard(nodes, ending, on) : [];
  });
}

/** Where timers will elect a leader, first tries the attempt with one of them ahead, so that one election is enough. That is
 * the timer of the newest history that is still heard, and that knows the latest term or ballot: no server refuses that one.
 * @param {Attempt} attempt @param {Experiment} action @param {Survival} answer @param {string} on @returns {Attempt[]} */
function withOneElection(attempt, {before, lens, faults}, {ranking}, on) {
  const heard = ranking.servers.map(({id}) => id).filter(id => !attempt.commands.includes(silence(id, on)));
  const allWait = heard.every(id => before.view.nodes[id].services[lens.service].timers.election);
  if (!allWait || !faults.some(({kind}) => kind === 'crash')) return [attempt];
  const first = heard.toSorted((a, b) => lens.era(before.state(a)) - lens.era(before.state(b))).at(-1);
  return [{...attempt, commands: [...attempt.commands, `timeout ${first} election${on}`]}, attempt];
}

/** Returns the attempts to try when the majority rule predicts nothing: drop one server's messages, or make it time out
 * early. Each aims at the opposite of the outcome `shown`. Proposers and servers with the newest histories come first.
 * @param {Experiment} action @param {Survival} answer @param {string} shown @param {string} on @returns {Attempt[]} */
function bySearch({after, lens, asks}, {ranking}, shown, on) {
  const ending = shown === 'no' ? 'yes' : 'no';
  const likely = new Set([...asks.map(({node}) => node), ...ranking.servers.map(({id}) => id).reverse()]);
  const servers = [...likely].filter(id => after.up.includes(id)).slice(0, MAX_SEARCHED_SERVERS);
  const early = servers.flatMap(id => {
    const {state, timers} = after.view.nodes[id].services[lens.service];
    const timer = lens.ring(state, timers);
    const commands = [`timeout ${id} ${timer}${on}`];
    return timers[timer] ? {key: 'whatif.first', params: {node: id}, commands, ending} : [];
  });
  return [...servers.map(id => unheard([id], ending, on)), ...early];
}

/** How the write ends if these commands take the action's place; undefined if the room refuses them.
 * @param {Ctx} ctx @param {Experiment} action @param {Survival} answer @param {string[]} commands */
async function endingInCopy(
  ctx,
  {lens, conclusions, before: {view: before}, events: [{time: began}]},
  answer,
  commands,
) {
  const at = {branch: ctx.store.branch, seq: before.seq, time: began};
  const copy = await ctx.connection
    .send({type: 'ahead', ...horizonOf(ctx), calm: false, at, commands})
    .catch(error => (error.code === 'offline' ? Promise.reject(error) : undefined));
  if (!copy) return undefined;
  const events = (copy.events ?? []).map(decodeEvent);
  return conclusions.inWords?.(answer, new Run(lens, {before, events, began, end: copy.settled ?? began}))?.params
    .ending;
}

/** Takes the last action back, and gives it again at the same moment. It is then an ordinary action.
 * @param {Ctx} ctx @param {OtherEnding} ending */
export async function repeatFor(ctx, {commands: added, keepsSilences}) {
  const {hands, playhead, store, story, i18n} = ctx;
  const {seq, marks = [], origin} = loggedActions(store).at(-1) ?? {};
  if (!hands || !origin || seq === undefined) return;
  await Promise.all([store.ensureRange(seq, origin.actions[0][1]), i18n.more('whatif')]);
  const repeated = (/** @type {string[]} */ commands) => commands.filter(text => isRepeated(text, keepsSilences));
  const kept = repeated(commandsIn(store, ...origin.actions[0]));
  const setup = commandsIn(store, seq + 1, origin.since);
  const after = setup.length ? sendingAfter(ctx, seq, origin.since) : undefined;
  /** @type {Mark[]} */
  const own = marks.length
    ? marks.filter(mark => !isTimer(mark)).map(mark => ({...mark, commands: repeated(mark.commands)}))
    : [{kind: 'ending', target: '', commands: kept}]; // the visitor has made no marks, so Undo brings none back
  /** @type {Mark[]} */
  const again = [...own.filter(mark => mark.commands.length), {kind: 'ending', target: '', commands: added}];
  const view = store.viewAt(origin.since);
  const question = view && questionOfMarks(view, again);
  hands.repeatedQuestion = question ? i18n.t(question.key, question.params) : ''; // after Undo, its messages have no names
  playhead.follow(); // a link's story is told from the past
  await takeBack(ctx, after ? [] : again);
  // Marks are checked against the picture, and Undo opens the interrupted story again. Both must have arrived.
  await playhead.roomPlayer?.request;
  playhead.present(playhead.wall());
  if (story) story.isPosed = false; // a link's question is not asked again
  if (!after) return void (await hands.goOn());
  const commands = kept.length + added.length;
  await experiment(ctx, [...setup, ...kept, ...added], {after: {...after, commands}, isArranged: true, isRepeat: true});
  if (!playhead.playing) await playhead.play();
}

/** The moment at which a large button has interrupted its own request: when the last message before the fault was sent.
 * @param {Ctx} ctx @param {number} seq the event before the request @param {number} since the one before the fault */
function sendingAfter({store, lens: {service}}, seq, since) {
  const types = store
    .range(seq + 1, since)
    .flatMap(event => (event.kind === 'send' && event.service === service ? bodyOf.send(event).type : []));
  const message = types[types.length - 1];
  return {service, message, count: types.filter(type => type === message).length};
}
