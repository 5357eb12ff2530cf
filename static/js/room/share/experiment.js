/** The experiment on screen, as something to share: its link, its title, and the recording that frames and films play. */

import {homeAddress} from '../../core/base.js';
import {claimAddress, claimOnStage} from '../../core/claims.js';
import {experimentUrl, MAX_TITLE_LENGTH, packExperiment} from '../../core/experiment-link.js';
import {decodeEvent} from '../../core/reduce.js';
import {addressWithCode} from '../../core/server.js';
import {WITH_TREE} from '../../core/showing.js';
import {withoutForbidden} from '../../core/xml-text.js';
import {VERSION} from '../../figure/player/tape.js';
import {loadShipped} from '../../figure/story/library.js';
import {endOf} from '../../figure/story/motion.js';
import {planOf} from '../../figure/story/plan.js';
import {actionsToTell, loadQuestion, questionOf} from '../../figure/story/question.js';
import {lookAhead} from '../../figure/story/lookout.js';
import {readJournal, roomSource, scenarioSource, withTree} from '../../pages/share/sources.js';
import {loggedActions} from '../actions/action-log.js';
import {moment, seenMoment} from '../actions/common.js';

/** @import {Ctx} from '../../types.js' */
/** @import {Source} from '../../pages/share/sources.js' */
/** @import {LoggedAction} from '../actions/action-log.js' */
/** @typedef {{seq: number, time: number}} Moment */
/** @typedef {{actions: LoggedAction[], pose: LoggedAction|null, until: Moment}} Experiment */

/** A page holds no more of a recording (app/pictures/player.py). */
const MAX_TAPE_EVENTS = 20_000;

/** The marks that stand, at the moment at which *Go on* would give them. @param {Ctx} ctx @returns {LoggedAction|null} */
export function poseOnScreen(ctx) {
  const {playhead, store, lens, showing, linked} = ctx;
  const marks = playhead.arrangement;
  if (!marks?.length) return linked?.comingPose ?? null;
  const {seq, time} = moment(ctx) ?? (playhead.directed ? seenMoment(ctx) : {seq: store.head, time: store.now});
  return {seq, time, marks, tab: [lens.service, showing.picture]};
}

/** All that was done, wherever Back has left the picture; but marks in the past replace what came after them.
 * @param {Ctx} ctx @returns {Experiment} */
function experimentOnScreen(ctx) {
  const {playhead, store} = ctx;
  const pose = poseOnScreen(ctx);
  const {seq, time, live} = playhead.meant;
  const isScrubbed = !live && !playhead.directed;
  const until = pose ?? (isScrubbed ? {seq, time} : {seq: store.head, time: store.now});
  return {actions: loggedActions(store).filter(it => it.seq < until.seq), pose, until};
}

/** Whether the stages show the tab on which an action was done. @param {Ctx} ctx @param {LoggedAction} [action] */
export const isOnStage = ({showing}, action) => showing.names.some(name => name === action?.tab[0]);

/** What *Share* offers. A picture without marks is shared as it is while marks wait on another tab, or if it stands still
 * with *Details*.
 * @param {Ctx} ctx @returns {Promise<Source>} */
export async function sourceOnScreen(ctx) {
  const experiment = experimentOnScreen(ctx);
  const {actions, pose} = experiment;
  const claim = claimOnStage(ctx.store);
  if (claim && !actions.length && !pose) return claimSource(ctx, claim);
  const hasPast = actions.some(it => it.origin) && !ctx.store.transport.arrangement?.length;
  const isTold = pose || (hasPast && (ctx.playhead.playing || ctx.layers.isQuiet));
  if (!isTold || addressWithCode) return roomSource(ctx);
  return experimentSource(ctx, experiment);
}

/** Returns what to share for a *Show me…* demonstration in which nobody has acted: its scenario, with `/show/NAME` as
 * the link.
 * @param {Ctx} ctx @param {string} name @returns {Promise<Source>} */
async function claimSource({store, i18n}, name) {
  const source = await scenarioSource(name, store.room.title?.[i18n.lang()] ?? name);
  return {...source, link: async () => homeAddress() + claimAddress(name)};
}

/** @param {Ctx} ctx @param {Experiment} done @returns {Promise<Source>} */
async function experimentSource(ctx, done) {
  const {i18n, linked} = ctx;
  await loadQuestion(ctx, done.actions);
  const experiment = {...done, actions: actionsToTell(ctx, done.actions, done.pose)};
  const {actions, pose, until} = experiment;
  const {files, name, startOver} = roomSource(ctx, until);
  const search = searchOf(ctx);
  const sentence = questionOf(ctx, actions, pose);
  const question = clipped(sentence ? i18n.t(sentence.key, sentence.params) : i18n.t('whatif.open'));
  const journal = once(async () => journalUntil(ctx, await withExactPose(ctx, experiment)));
  const recording = once(async () => record(ctx, await withExactPose(ctx, experiment)));
  /** @param {string} words @returns {Source} */
  const reword = words => {
    const title = clipped(withoutForbidden(words.replace(/\s+/g, ' ')).trim()) || question;
    const isReworded = title !== question;
    const link = async () => {
      const packed = await packExperiment({...(await journal()), actions, title, isReworded});
      return experimentUrl(homeAddress(), packed, search);
    };
    const tape = async () => {
      const {run, show, ...told} = await recording();
      const act = (await link().catch(() => '')).slice(homeAddress().length); // nobody can take over what is too long
      const how = {act, show};
      return {quorumscope: VERSION, title: {en: title, zh: title}, run, how, experiment: {...told, isReworded}};
    };
    const tells = pose ? 'pose' : 'experiment';
    return {kind: 'room', tells, name, title, question, reword, of: '', from: '', to: '', link, tape, files, startOver};
  };
  return reword(linked?.ownWords ?? '');
}

/** @param {string} title */
const clipped = title => [...title].slice(0, MAX_TITLE_LENGTH).join('');

/** Keeps a result, but not a failure. @template T @param {() => Promise<T>} make */
function once(make) {
  /** @type {Promise<T>|null} */ let made = null;
  return () =>
    (made ??= make().catch(error => {
      made = null;
      throw error;
    }));
}

/** `show` names the protocol for a chat's preview. The quiet view needs no word. @param {Ctx} ctx */
function searchOf({layers, showing}) {
  const query = new URLSearchParams(layers.addTo(location.search));
  query.set('show', showing.names.join());
  if (query.get('open') === 'stage') query.delete('open');
  return `?${query}`.replaceAll('%2C', ',');
}

/** What all services will do up to a time that the room has not reached. A story's own look-ahead has only those on stage.
 * @param {Ctx} ctx @param {number} time */
async function eventsAhead({store, connection}, time) {
  if (time <= store.now) return [];
  const {services} = store.room.config;
  const answer = await connection.send({type: 'ahead', services, span: Math.ceil(time - store.now)});
  const {seq, events} = /** @type {import('../../core/wire.js').LookAhead} */ (answer);
  if (store.head < seq) await store.until(() => store.head >= seq);
  return events.map(decodeEvent).filter(event => event.time <= time);
}

/** The picture can be ahead of the room, and then does not know the events of other services before the pose.
 * @param {Ctx} ctx @param {Experiment} experiment @returns {Promise<Experiment>} */
async function withExactPose(ctx, experiment) {
  const {pose} = experiment;
  const last = pose && (await eventsAhead(ctx, pose.time)).at(-1);
  if (!pose || !last) return experiment;
  const exact = {...pose, seq: last.seq};
  return {...experiment, pose: exact, until: exact};
}

/** The server ends a journal at the room's present, which a pose can be ahead of. @param {Ctx} ctx @param {Experiment} experiment */
async function journalUntil(ctx, {until, pose}) {
  const text = await readJournal(ctx, until, {short: 'true'});
  const journal = pose ? text.replace(/"seq":\d+,"time":\d+}$/, `"seq":${pose.seq},"time":${pose.time}}`) : text;
  return {journal, pose};
}

/** The run from the first action to the pose, or to the end of the last story. @param {Ctx} ctx @param {Experiment} experiment */
async function record(ctx, experiment) {
  const {store, showing, lenses} = ctx;
  const {pose, until} = experiment;
  const first = Math.max(store.oldest, until.seq - MAX_TAPE_EVENTS);
  const actions = experiment.actions.filter(it => it.origin && firstEventOf(it) >= first);
  const all = [...actions, ...(pose ? [pose] : [])];
  if (!all.length) throw new Error('forgotten');
  const start = Math.min(...all.map(firstEventOf));
  await store.ensureRange(start, store.head);
  const now = pose ? pose.time : await endOfStory(ctx, actions[actions.length - 1]);
  const ahead = await eventsAhead(ctx, now);
  const known = [...store.history.range(start + 1, store.head), ...ahead.filter(({seq}) => seq > store.head)];
  const next = loggedActions(store).find(({seq}) => seq >= until.seq);
  const lastSeq = pose?.seq ?? next?.seq ?? Infinity;
  const lensesTold = [...showing.names, ...all.map(({tab}) => tab[0])].map(name => lenses.of(name));
  const events = rowsFor(
    lensesTold.flatMap(({service, client, hears}) => [service, client, hears]),
    known.filter(({seq, time}) => time <= now && seq <= lastSeq),
  );
  const {services, transport} = store;
  const run = /** @type {any} */ ({services, view: store.viewAt(start), events, now, speed: transport.speed});
  const hasTree = all.some(({tab: [service, picture]}) => service === WITH_TREE && picture);
  const told = {actions, pose, hasPlayground: Boolean(lenses.playground?.fitsRun)};
  return {run: hasTree ? await withTree(store, run) : run, show: showing.names.join(), ...told};
}

/** The events as a recording has them. The routine of the other services is most of a live room's trace, and would not fit a
 * frame's address. Only its numbers and times are kept, because a trace has no gaps.
 * @param {(string|undefined)[]} services that are told @param {import('../../types.js').Event[]} events */
function rowsFor(services, events) {
  const commands = new Set(events.filter(({kind}) => kind === 'command').map(({seq}) => seq));
  return events.map(event => {
    const {seq, time, service, cause} = event;
    const isTold = !service || services.includes(service) || commands.has(cause) || commands.has(seq);
    return isTold ? Object.values(event) : [seq, time, 'untold', '', service, 0, [], [], []];
  });
}

/** The event before an action, or before an earlier one that it has interrupted. @param {LoggedAction} action */
const firstEventOf = ({seq, origin}) => Math.min(seq, ...(origin?.actions ?? []).map(([first]) => first - 1));

/** The time up to which the director needs the run, to tell the last story as it is told here.
 * @param {Ctx} ctx @param {LoggedAction} action */
async function endOfStory(ctx, {origin, tab: [service]}) {
  const {store, showing} = ctx;
  if (!origin) return store.now;
  if (!showing.names.includes(service)) return origin.horizon;
  await loadShipped(showing.names);
  const future = origin.horizon > store.now ? await lookAhead(ctx, origin.horizon - store.now) : undefined;
  const {beats, end, isOverdue} = planOf(ctx, future ? origin : {...origin, after: store.head}, future);
  return isOverdue ? origin.horizon : Math.max(origin.settled ?? 0, end, ...beats.map(endOf));
}
