/**
 * The other endings of an action that puts a write at stake. To lose the write, nobody hears those that have it. To keep it,
 * nobody hears just enough of the others that every majority includes one that has it. Each is tried in a copy of the run.
 */

import {bodyOf} from '../../core/events.js';
import {horizonOf} from '../../core/horizon.js';
import {decodeEvent} from '../../core/reduce.js';
import {clauseWith} from '../../figure/story/arranged.js';
import {Experiment} from '../../figure/story/experiment.js';
import {questionOfMarks} from '../../figure/story/question.js';
import {Run} from '../../figure/story/run.js';
import {isRace} from '../../lenses/shared/conclusions/majorities.js';
import {silence, silencedBy} from '../../lenses/shared/unheard.js';
import {loggedActions} from '../actions/action-log.js';
import {experiment, onService} from '../actions/common.js';
import {isTimer} from './marks.js';
import {takeBack} from './undo.js';

/** @import {Ctx, Fields, View} from '../../types.js' */
/** @import {Mark} from '../../core/wire.js' */
/** @import {Origin} from '../../figure/story/types.js' */
/** @import {Sides, Survival} from '../../lenses/shared/conclusions/majorities.js' */
/** `commands` are added to those of the action. `key` and `params` ask for it.
 * @typedef {{key: string, params: Fields, ending: 'yes'|'no', commands: string[]}} OtherEnding */

/** Here a write is lost only once another value is chosen in its place, so the other endings have a rival. */
const NEEDS_RIVAL = ['paxos', 'multi-paxos'];
/** The delays with which a rival's request may find the next leader of Multi-Paxos, the shortest first. */
const RIVAL_DELAYS = ['400ms', '800ms'];

/** @param {Ctx['store']} store @param {number} first @param {number} last */
const commandsIn = (store, first, last) =>
  store
    .range(first, last)
    .flatMap(event => (event.kind === 'command' ? bodyOf.command(event).text : []))
    .filter(text => !text.startsWith('load ')); // the room stops its background clients by itself

/** Whether a command chooses an ending, and so gives way to another. @param {string} text */
const isChoice = text => Boolean(silencedBy(text)) || text.startsWith('timeout ');

/** Those that the action's story has yet to show, and that a copy of the run confirms.
 * @param {Ctx} ctx @param {Origin} origin @param {string} shown how its story ends @returns {Promise<OtherEnding[]>} */
export async function otherEndings(ctx, origin, shown) {
  const {store, lens, story} = ctx;
  const [[first, last]] = origin.actions;
  await store.ensureRange(first - 1, last);
  const before = store.viewAt(first - 1);
  const action = before && new Experiment(lens, before, store.range(first, last));
  const answer = action?.conclusions.answer?.(action);
  if (!action || !answer || !('sides' in answer)) return [];
  const own = commandsIn(store, first, last);
  const kept = own.filter(text => !isChoice(text));
  const hasRival = action.asks.length > 0 && !action.isTimeout && answer.reason !== 'proposer'; // that one will not be heard
  const rivals = hasRival ? [[]] : rivalsOf(ctx, action, answer);
  const confirmed = [];
  const isSilenced = own.some(text => silencedBy(text));
  const isFirst = Boolean(story?.isPosed || story?.planned?.().isOnStage); // a link may have only its author's other ending
  const lacksOne = isFirst || (NEEDS_RIVAL.includes(lens.service) && shown === 'no'); // its first story may have chosen nothing
  for (const [ending, nodes] of candidatesOf(answer, shown, isSilenced, lacksOne)) {
    const silences = nodes.map(id => silence(id, onService(ctx, lens.service)));
    for (const commands of rivals.map(rival => [...silences, ...rival])) {
      if ((await endingInCopy(ctx, action, [...kept, ...commands])) !== ending) continue;
      confirmed.push({key: 'hands.unheard', params: clauseWith('', {nodes}).params, ending, commands});
      break;
    }
  }
  return confirmed;
}

/** The endings to show, each with the servers that nobody hears for it. A safe write survives again without one that has it.
 * @param {Survival} answer @param {string} shown @param {boolean} isSilenced whether the action is an other ending already
 * @param {boolean} lacksOne whether even so an ending may not have been seen @returns {['yes'|'no', string[]][]} */
function candidatesOf({reason, sides}, shown, isSilenced, lacksOne) {
  const {holders, lacking, need} = sides;
  if (reason === 'leader' || reason === 'replaced' || !holders.length) return [];
  if (!isRace(sides))
    return isSilenced || holders.length + lacking.length <= need ? [] : [['yes', holders.slice(0, 1)]];
  /** @type {['yes'|'no', string[]][]} */
  const [lose, keep] = [
    ['no', holders],
    ['yes', lacking.slice(0, lacking.length - need + 1)],
  ];
  return isSilenced && !lacksOne ? [] : [lose, keep].filter(([ending]) => ending !== shown);
}

/** The ways to bring in another value, through a server that is heard in every ending.
 * @param {Ctx} ctx @param {Experiment} action @param {Survival} answer @returns {string[][]} */
function rivalsOf(ctx, {after, lens}, {sides, params}) {
  if (!NEEDS_RIVAL.includes(lens.service)) return [[]];
  const server = sides.lacking.at(-1) ?? sides.holders.at(-1);
  const on = onService(ctx, lens.service);
  if (lens.service === 'paxos') {
    const used = after.members.map(id => after.state(id).accepted?.value);
    const value = ['green', 'gold', 'purple'].find(it => it !== params.value && !used.includes(it));
    const proposal = `tell ${server} propose ${value}${on}`;
    const later = sides.holders.filter(id => id !== server).map(id => `delay Prepare ${server} -> ${id}${on} 20ms`);
    return [[proposal], [proposal, ...later]]; // its Prepare must not overtake the value on the way to a holder
  }
  const numbers = Object.keys(after.view.nodes).map(id => Number(/^c(\d+)$/.exec(id)?.[1] ?? 0));
  const client = `c${1 + Math.max(...numbers)}`;
  const write = `request ${client} put ${params.op.key} ${((Number(params.op.value) || 0) % 9) + 1} at ${server}${on}`;
  return RIVAL_DELAYS.map(delay => [`join ${client}`, write, `delay ClientRequest ${client} -> ${server} ${delay}`]);
}

/** How the write ends if these commands take the action's place; undefined if the room refuses them.
 * @param {Ctx} ctx @param {Experiment} action @param {string[]} commands */
async function endingInCopy(ctx, {lens, before: {view: before}, events: [{time: began}]}, commands) {
  const at = {branch: ctx.store.branch, seq: before.seq, time: began};
  const copy = await ctx.connection
    .send({type: 'ahead', ...horizonOf(ctx), calm: false, at, commands})
    .catch(error => (error.code === 'offline' ? Promise.reject(error) : undefined));
  if (!copy) return undefined;
  const events = (copy.events ?? []).map(decodeEvent);
  const given = events.filter(({seq}) => seq <= copy.seq);
  const tried = new Experiment(lens, before, given);
  const {answer, inWords} = tried.conclusions;
  const found = answer?.(tried);
  return found && inWords?.(found, new Run(lens, {before, events, began, end: copy.settled ?? began}))?.params.ending;
}

/** Takes the last action back, and gives it again at the same moment. It is then an ordinary action.
 * @param {Ctx} ctx @param {OtherEnding} ending */
export async function repeatFor(ctx, {commands: added}) {
  const {hands, playhead, store, story, i18n} = ctx;
  const {seq, marks = [], origin} = loggedActions(store).at(-1) ?? {};
  if (!hands || !origin || seq === undefined) return;
  await Promise.all([store.ensureRange(seq, origin.actions[0][1]), i18n.more('whatif')]);
  const kept = commandsIn(store, ...origin.actions[0]).filter(text => !isChoice(text));
  const setup = commandsIn(store, seq + 1, origin.since);
  const after = setup.length ? sendingAfter(ctx, seq, origin.since) : undefined;
  /** @type {Mark[]} */
  const own = marks.length
    ? marks.filter(mark => !isTimer(mark)).map(mark => ({...mark, commands: mark.commands.filter(it => !isChoice(it))}))
    : [{kind: 'command', target: '', commands: kept}];
  /** @type {Mark[]} */
  const again = [...own.filter(mark => mark.commands.length), {kind: 'ending', target: '', commands: added}];
  const view = store.viewAt(origin.since);
  const question = view && questionOfMarks(view, again);
  hands.repeatedQuestion = question ? i18n.t(question.key, question.params) : ''; // after Undo, its messages have no names
  playhead.follow(); // a link's story is told from the past
  await hands.inTurn(() => takeBack(ctx, after ? [] : again));
  // Marks are checked against the picture, and Undo opens the interrupted story again. Both must have arrived.
  while (playhead.shown.seq > store.head || playhead.roomPlayer?.isPreparing) await hands.waitBriefly();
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
