/** Stories at the clients' level: each fact is one beat, and how the servers agree is left to ZAB's story. */

import {FAULTS} from '../../core/events.js';
import {isOf} from '../../core/steps.js';
import {isStuck} from '../../lenses/shared/scene.js';
import {TROUBLE, WORK} from '../../lenses/situations/telling.js';
import {parentOf, serversOf} from '../zookeeper-values.js';
import {clientsIn} from './clients.js';
import {hasUnsent, isBusy, isCut, joiningIn, leaderIn, recipesIn, servingIn} from './ensemble.js';
import {clientIn, isolatedClient, joined} from './facts.js';
import {advance, nameOfSession} from './model.js';
import {NODE_DELETED} from './watches.js';
import {znodesOf} from './znodes.js';

/** @import {Event as TraceEvent, Fields, Lens, Told} from '../../types.js' */
/** @import {WholeStory} from '../story/director.js' */
/** @import {Stretch} from '../story/run.js' */
/** @import {Narration} from '../story/types.js' */
/** @import {Fact} from './facts.js' */
/** @import {Model} from './model.js' */

/** A story that ends with a fact of these kinds has not said what comes of it. */
const WITHOUT_RESULT = ['crashed', 'paused', 'cut', 'cut.leader', 'healed', 'back'];
/** A story goes on after this many beats only to reach a change of leader, quorum or session, or a barrier. */
const MAX_BEATS = 10;
const TURN = /^(elected|stopped|expired|barrier)/;
/** A session's timer rests this long before its end is committed, so that some of it is left to see. */
const TIMER_REST_US = 250_000;
/** Without a look-ahead, a fault gets this long to have consequences. */
const NOTICED_US = 800_000;
const NODE_EXISTS = -110;
/** The facts that a picture shows well enough, once their sentences are known. */
const OF_WATCHES = /^(notified(?!\.lost)|watches\.again)/;
const STEPS = ['expired', 'stopped'];

/** The phase of each kind of fact, by its first word. All others are requests. @type {Record<string, string>} */
const PHASES = {
  ...{silent: 'fault', crashed: 'fault', paused: 'fault', cut: 'fault', stopped: 'fault'},
  ...{back: 'repair', restarted: 'repair', healed: 'repair', moved: 'repair', elected: 'leader', rest: 'story'},
  ...{
    expired: 'timeout',
    swept: 'timeout',
    learns: 'result',
    stuck: 'result',
    fails: 'result',
    lost: 'result',
    stale: 'result',
    notified: 'watch',
  },
};

/** @param {string} kind of a fact */
const phaseOf = kind => PHASES[kind.split('.')[0]] ?? 'request';

/** @param {Fact} fact */
const sentenceOf = ({kind, who, params}) => ({key: `beat.tree.${kind}`, params: {...params, who}});

/** @param {number} time @param {{key: string, params: Fields}} sentence @param {string} phase @returns {Narration} */
const still = (time, {key, params}, phase) => ({
  ...{key, params, from: time, to: time, phase: `beat.phase.${phase}`},
  ...{subject: [], message: 0, board: false, timers: false},
});

/** @param {Model} first the model before the stretch @param {Lens} lens @param {Stretch} stretch
 * @param {boolean} isProvoked whether it begins with somebody's commands @returns {WholeStory & {factOf: Map<Narration, Fact>}} */
export function storyOf(first, lens, stretch, isProvoked) {
  const {facts, last} = follow(first, stretch, mindingCrashes);
  const isDown = !servingIn(last.view).length && isStuck(last.view, lens);
  const lasting = facts.filter(({kind}) => kind !== 'moved' || !isDown); // a minority is about to close that connection
  const told = joined((isProvoked ? withoutLeftovers(lasting, first) : lasting).map(withRenewal));
  const least = Math.max(MAX_BEATS, 1 + told.slice(0, 2 * MAX_BEATS).findLastIndex(({kind}) => TURN.test(kind)));
  const rest = told.findIndex(({time}, i) => i >= least && time > told[i - 1].time);
  const all = told.slice(0, Math.min(rest < 0 ? Infinity : rest, 2 * MAX_BEATS));
  if (!isProvoked && !first.tree.zxid && all[0]?.kind === 'elected') all[0] = {...all[0], kind: 'rest'}; // a new ensemble starts
  if (isDown && told.at(-1)?.kind === 'stopped' && rest < 0) all.push({...all.splice(-1)[0], kind: 'stuck'});
  const factOf = new Map(beatsOfFacts(all, stretch.began).map((beat, i) => [beat, all[i]]));
  const beats = [...(isProvoked ? opening(stretch, all, last) : []), ...factOf.keys()];
  const isRejoining = facts.some(({kind}) => kind === 'healed' || kind === 'back') && joiningIn(last.view).length > 0;
  const isOverdue =
    isProvoked &&
    !isDown &&
    (isPending(last) || isRejoining || (!stretch.settled && stretch.end < stretch.began + NOTICED_US));
  if (rest < 0 && (isProvoked || beats.length)) beats.push(...ending(beats, last, stretch, isDown, all.at(-1)?.kind));
  if (rest < 0 && !isDown) beats.push(...inaction(beats, all, last));
  const result = beats.at(-1);
  const endsInFact = isOverdue && result && factOf.has(result);
  return {
    ...{beats, factOf, result, isOverdue, next: [], isComplete: rest < 0, isStuck: isDown},
    patience: patienceIn(last),
    conclusion: result ? [{key: result.key, params: result.params}] : [],
    isFamiliar: all.length > 0 && all.every(({kind}) => first.kinds.includes(kind)),
    end: (result?.to ?? 0) + (endsInFact ? 1 : 0), // an interrupted story loses what is said at its end, but a fact stays true
  };
}

/** Only a run's first request is shown on its way. The player hastens what the visitor has read before. It then passes over the
 * steps between a story's cause and its point, and over the watches after that.
 * @param {ReturnType<typeof storyOf>} story @param {Model} before @returns {WholeStory} */
export function condensed(story, before) {
  const [asking, first, ...rest] = story.beats;
  const isRequest = (/** @type {Narration|undefined} */ beat) => beat?.phase === 'beat.phase.request';
  const hasSeenRequest = before.kinds.some(kind => phaseOf(kind) === 'request');
  const skipsWay = hasSeenRequest && isRequest(asking) && !story.factOf.has(asking) && isRequest(first);
  const beats = skipsWay ? [{...first, isSummary: true}, ...rest] : story.beats;
  const kindOf = (/** @type {Narration} */ beat) => story.factOf.get(beat)?.kind ?? '';
  const point = beats.findLast(beat => !OF_WATCHES.test(kindOf(beat)));
  const isStep = (/** @type {Narration} */ beat) => OF_WATCHES.test(kindOf(beat)) || STEPS.includes(kindOf(beat));
  const passable = beats.slice(1).filter(beat => beat !== point && isStep(beat));
  return {...story, beats, passable, result: beats.at(-1), isFamiliar: false};
}

/** The ring's story in the tree's sentences. It ends at the same time, on which a challenge's next move depends.
 * @param {WholeStory} story @param {Model} first @param {Lens} lens @param {Stretch} stretch @returns {WholeStory} */
export function retold(story, first, lens, stretch) {
  const end = story.beats.at(-1)?.to;
  if (end === undefined) return story;
  const {facts, last} = follow(first, {...stretch, events: stretch.events.filter(({time}) => time <= end)});
  const told = joined(facts).slice(-2 * MAX_BEATS);
  const beats = [...opening(stretch, told, last), ...beatsOfFacts(told, stretch.began)];
  const latest = beats.pop() ?? still(end, situationsIn({...last, recent: []}, lens)[0], 'result');
  const result = {...latest, from: Math.min(latest.from, end), to: end};
  const conclusion = result.key ? [{key: result.key, params: result.params}] : [];
  return {...story, beats: [...beats.filter(({to}) => to < result.from), result], result, conclusion};
}

/** Where a prediction may be asked, a crash gets a beat that gives nothing away.
 * @param {ReturnType<typeof storyOf>} story */
export function withNeutralOpening(story) {
  const [first, ...rest] = story.beats;
  if (story.factOf.get(first)?.kind !== 'silent.crashed' || first.to === first.from) return story;
  const opening = still(first.from, {key: 'beat.tree.crashed', params: first.params}, 'fault');
  return {...story, beats: [opening, {...first, from: first.from + 1}, ...rest]};
}

/** A crashed client gets no answer, but a barrier still counts its znode.
 * @param {Fact} fact @param {Model} model @param {TraceEvent} event @returns {Fact[]} */
function mindingCrashes(fact, model, event) {
  const hasCrashed = (/** @type {string} */ id) => model.view.nodes[id]?.status === 'crashed';
  if (event.kind === 'send' && hasCrashed(fact.who[0])) return [];
  if (fact.kind !== 'barrier.entered') return [fact];
  const barrier = recipesIn(clientIn(model, fact.who[0])).find(({name}) => name === 'double-barrier')?.args[0];
  const znodes = znodesOf(model.tree);
  const opened = znodes.get(`${barrier}/ready`)?.czxid ?? 0;
  const counted = [...znodes.values()].filter(it => it.owner && parentOf(it.path) === barrier && it.czxid < opened);
  const ghosts = counted.map(it => nameOfSession(model, it.owner)).filter(hasCrashed);
  return [ghosts.length ? {...fact, kind: 'barrier.ghost', params: {ghosts}} : fact];
}

/** Names the new watch between a deletion and a creation, where no fact does, or one watch would seem to fire twice.
 * @param {Fact} fact @param {number} i @param {Fact[]} facts @returns {Fact} */
function withRenewal(fact, i, facts) {
  if (fact.kind !== 'notified.created') return fact;
  const previous = facts
    .slice(0, i)
    .findLast(it => !it.write && it.who[0] === fact.who[0] && it.paths[0] === fact.paths[0]);
  return previous?.notice?.event === NODE_DELETED ? {...fact, kind: 'notified.anew'} : fact;
}

/** Says why nobody takes over after an expiry: those that were notified, or refused before, are driven by hand.
 * @param {Narration[]} beats @param {Fact[]} facts @param {Model} last @returns {Narration[]} */
function inaction(beats, facts, last) {
  const at = facts.findLastIndex(({write}) => write);
  if (facts[at]?.kind !== 'expired') return [];
  const notified = facts.slice(at).flatMap(it => (it.notice ? it.who : []));
  const who = clientsIn(last).flatMap(({machine, server}) => {
    const state = clientIn(last, machine);
    const isByHand = server && state.shell?.count && !recipesIn(state).length && !isBusy(state);
    return isByHand && (notified.includes(machine) || state.lastError === NODE_EXISTS) ? machine : [];
  });
  const sentence = {key: 'beat.tree.inactive', params: {who, count: facts[at].params.count}};
  return who.length ? [still(beats[beats.length - 1].to + 1, sentence, 'result')] : [];
}

/** @param {Model} last @param {Stretch} stretch @param {typeof mindingCrashes} [revise] */
function follow(last, {events}, revise = fact => [fact]) {
  const facts = events.flatMap(event => {
    const [model, found] = advance(last, event);
    last = model;
    const revised = found.flatMap(fact => revise(fact, model, event));
    return revised.filter(({kind}) => kind !== 'moved' || servingIn(model.view).length); // or it is about to be turned away
  });
  // A new leader commits its history at the moment of its election.
  const rank = (/** @type {Fact} */ {kind}) => (kind === 'back' ? 0 : kind === 'elected' ? 1 : 2);
  facts.sort((a, b) => a.time - b.time || rank(a) - rank(b));
  const inherits = (/** @type {Fact} */ {kind, time}) =>
    kind === 'elected' && facts.some(it => it.write && it.time === time);
  return {facts: facts.map(it => (inherits(it) ? {...it, kind: 'elected.commits'} : it)), last};
}

/** Whoever presses in the middle of a story does not wait for its remaining routine steps, if such steps were shown before.
 * After a fault, no step is routine.
 * @param {Fact[]} facts @param {Model} first */
function withoutLeftovers(facts, first) {
  const isLeftover = (/** @type {Fact} */ {kind, who}) =>
    /^(queued|watches(?!\.again|\.stale))/.test(kind) && first.kinds.includes(kind) && isBusy(clientIn(first, who[0]));
  const hasFault = facts.some(({kind}) => phaseOf(kind) === 'fault');
  return hasFault || facts.every(isLeftover) || !leaderIn(first.view) ? facts : facts.filter(it => !isLeftover(it));
}

/** What was done, where no fact says it. A request may still fail, so its result is not told while it is on its way. A fault
 * such as a slow link is told in its event's own words.
 * @param {Stretch} stretch @param {Fact[]} facts @param {Model} model @returns {Narration[]} */
function opening({events, began}, [first], {side}) {
  if (first?.time === began) return [];
  const given = events.filter(({time}) => time === began);
  const fault = given.find(event => FAULTS.has(event.kind) && isOf(event, ['zookeeper', side]));
  if (fault) return [{...still(began, {key: '', params: {}}, 'fault'), event: fault.seq}];
  const who = [
    ...new Set(given.flatMap(({kind, service, node}) => (kind === 'order' && service === side ? node : []))),
  ];
  return first && who.length
    ? [{...still(began, {key: 'beat.tree.asks', params: {who}}, 'request'), to: first.time - 1}]
    : [];
}

/** @param {Fact[]} facts @param {number} began @returns {Narration[]} */
function beatsOfFacts(facts, began) {
  let free = began;
  return facts.map((fact, i) => {
    const {kind, time, notice} = fact;
    const phase = phaseOf(kind);
    const from = Math.max(free, time);
    const next = facts[i + 1]?.time;
    const timers =
      next !== undefined &&
      (kind.startsWith('silent') || (/^(cut|elected|moved)/.test(kind) && facts[i + 1].kind.startsWith('expired')));
    const flown = notice ? Math.min(Math.floor((time + 3 * notice.arrives) / 4), (next ?? Infinity) - 1) : time;
    const to = Math.max(from, timers ? next - TIMER_REST_US : flown);
    const isSummary = i > 0 && from > free && phase !== 'request'; // what lies between is the servers' business, and is skipped
    free = to + 1;
    return {...still(from, sentenceOf(fact), phase), to, timers, isSummary};
  });
}

/** Says how things stand where no fact does. @param {Narration[]} beats @param {Model} last @param {Stretch} stretch
 * @param {boolean} isDown @param {string} [kind] of the last fact @returns {Narration[]} */
function ending(beats, last, {events, began, end, settled}, isDown, kind) {
  const latest = beats.at(-1);
  const time = latest ? latest.to + 1 : began;
  const ordered = new Set(events.flatMap(({kind, node, time: at}) => (kind === 'order' && at <= time ? node : [])));
  const who = [...ordered].filter(id => hasUnsent(clientIn(last, id)));
  if (isDown && who.length) return [still(time, {key: 'beat.tree.waits', params: {who}}, 'result')];
  if (isDown) return kind === 'stuck' ? [] : [still(time, {key: 'beat.tree.stuck', params: {}}, 'result')];
  const apart = who.filter(id => servingIn(last.view).every(server => isCut(last.view, id, server)));
  if (apart.length && leaderIn(last.view))
    return [still(time, {key: 'beat.tree.waits.cut', params: {who: apart}}, 'result')];
  const isOpen = !kind || WITHOUT_RESULT.includes(kind);
  const isOfClient = last.view.nodes[latest?.params.who?.[0]]?.client;
  if (!isOpen || isOfClient || !leaderIn(last.view)) return [];
  const params = {count: servingIn(last.view).length, of: serversOf(last.view).length};
  const joining = joiningIn(last.view);
  const sentence = joining.length
    ? {key: 'beat.tree.joining', params: {who: joining}}
    : {key: 'beat.tree.serving', params};
  return [still(Math.max(time, settled || end), sentence, 'result')];
}

/** Whether an election, an answer or an expiry is still to come. @param {Model} model */
const isPending = model =>
  !leaderIn(model.view) ||
  clientsIn(model).some(({machine, phase}) => machine && (phase === 'silent' || isBusy(clientIn(model, machine))));

/** The longest time-out of a session whose client is down or cut off, in µs. @param {Model} model */
function patienceIn(model) {
  const isolated = isolatedClient(model);
  const failed = clientsIn(model).filter(({machine, status}) => machine && (status !== 'up' || machine === isolated));
  return Math.max(0, ...failed.map(({session}) => model.sessions[session] ?? 0));
}

/** The znode of a real client, or of a shell that quits, goes and its watchers react within one frame. So one sentence says both.
 * @param {Fact[]} facts a cause, and what has come of it @param {Model['owners']} owners @returns {Fact[]} */
function departureIn([cause, ...effects], owners) {
  const notified = [...new Set(effects.flatMap(({notice, who}) => (notice ? who : [])))];
  if (!notified.length || !['expired', 'closed', 'deleted'].includes(cause.kind)) return [];
  const isOfRealClient = Object.values(owners).some(({name, isReal}) => isReal && name === cause.who[0]);
  if (!isOfRealClient && cause.kind !== 'closed') return [];
  const time = effects[effects.length - 1].time + 1;
  return [{...cause, time, kind: `${cause.kind}.notified`, params: {...cause.params, notified}}];
}

/** What is said where no story is told, as in the shell and with real clients: the latest facts, the newest first.
 * @param {Model} model @param {Lens} lens @param {boolean} [isPrivate] whether real clients use another branch @returns {Told[]} */
export function situationsIn({view, recent, sessions, owners}, lens, isPrivate = false) {
  const standing = (/** @type {string} */ name, /** @type {number} */ weight) => [
    {key: `beat.tree.${name}`, params: {}, weight, about: name},
  ];
  if (!servingIn(view).length) return standing(isStuck(view, lens) ? 'stuck' : 'stopped', TROUBLE);
  const facts = joined(
    recent.filter(({kind}) => kind !== 'stopped' && (kind !== 'elected' || Object.keys(sessions).length)),
  );
  const since = Math.max(
    0,
    facts.findLastIndex(({isCause}) => isCause),
  );
  const told = [...facts.slice(since), ...departureIn(facts.slice(since), owners)].map(fact => ({
    ...sentenceOf(fact),
    weight: WORK,
    about: `tree ${fact.time}`,
    isReadOnce: true,
  }));
  return told.length ? told.reverse() : standing(isPrivate ? 'rest.own' : 'rest', WORK);
}
