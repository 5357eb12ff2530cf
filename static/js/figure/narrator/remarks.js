/** What is true of the picture where no story is told. Nothing here reads a clock: remark-player.js decides what is shown. */

import {isClaim} from '../../core/claims.js';
import {commandOf} from '../../core/events.js';
import {lawsOnStage} from '../../core/laws.js';
import {serversOf} from '../../core/leaders.js';
import {serviceName} from '../../core/words.js';
import {situationOf, situationsOf} from '../../lenses/shared/scene.js';
import {eventRemarks, graveNews, prelude} from './events.js';

/** @import {Ctx, Event as TraceEvent, Fields, Shown, View} from '../../types.js' */
/** @import {Speech} from './speech.js' */
/**
 * A beat without movement.
 * @typedef {object} Remark
 * @property {string} topic identifies it. Its words may change meanwhile, as when a count goes on
 * @property {string} key its kind of sentence
 * @property {() => Speech} speech
 * @property {TraceEvent} [event] the event that it tells
 * @property {boolean} [isWelcome] whether the viewer is known to have met the protocol afterwards
 * @property {boolean} [isReadOnce] whether only the first remark with its key needs time to be read
 * @property {boolean} [isPrelude] whether a story is about to begin with the same sentence
 */
/**
 * The picture, and how the viewer has come to it.
 * @typedef {object} Way
 * @property {View} view
 * @property {boolean} [loading] whether the view is still that of an earlier moment
 * @property {number} since the events after this one are news
 * @property {TraceEvent} [told] the event whose words are on screen
 * @property {boolean} isScripted whether a scenario tells its own story
 * @property {boolean} isStepping whether the viewer has gone from event to event since time stopped
 * @property {boolean} hasTurned whether the viewer has just come from another protocol
 * @typedef {Shown & Way} Moment
 */

export const SHARED_FAULTS = 'aside.shared';

/** The remarks that are true, the weightiest first. There is always one.
 * @param {Ctx} ctx of one stage @param {Moment} moment @returns {Remark[]} */
export function remarksAt(ctx, moment) {
  const {story, lens} = ctx;
  const {live, playing, isScripted, isStepping} = moment;
  const first = prelude(ctx, moment);
  if (first) return [first];
  const greets = live && playing && !isScripted && story && !story.led;
  const greetings = greets ? [sharedFaults(ctx, moment), repair(ctx, moment), welcome(ctx, moment)] : [];
  const isByEvent = isStepping || story?.events || isScripted || !lens.situation;
  const events = isByEvent ? eventRemarks(ctx, moment) : graveNews(ctx, moment);
  const states = isScripted || (isByEvent && events.length) ? [] : situations(ctx, moment);
  const all = [...greetings.filter(it => it !== null), ...events, ...states];
  return all.length ? all : [introduction(ctx)];
}

/** @param {Ctx} ctx @param {string} topic @param {string} key @param {Fields} params @returns {Remark} */
const aside = ({i18n}, topic, key, params) => ({
  topic,
  key,
  speech: () => ({kind: 'welcome', parts: i18n.parts(key, params), source: ''}),
});

/** The faults that have come with the viewer from another tab. @param {Ctx} ctx @param {Moment} moment */
function sharedFaults(ctx, {hasTurned, view}) {
  if (!hasTurned) return null;
  const nodes = Object.keys(view.nodes).filter(id => !view.nodes[id].client && view.nodes[id].status !== 'up');
  const what = [nodes.length && 'down', view.network.cut.length && 'cut'].filter(Boolean).join('-');
  return what ? aside(ctx, SHARED_FAULTS, `aside.shared.${what}`, {nodes}) : null;
}

/** What a shared room has repaired by itself. @param {Ctx} ctx @param {Moment} moment */
function repair(ctx, {since, seq}) {
  const at = ctx.store.transport.repair;
  const event = at && since < at && at <= seq && ctx.store.event(at);
  if (!event) return null;
  const {verb, node} = commandOf(event);
  return aside(ctx, `repair ${at}`, `aside.repair.${verb === 'restart' || verb === 'heal' ? verb : 'other'}`, {node});
}

/** Says what is to be seen here: to a newcomer, and in the quiet view until something happens.
 * @param {Ctx} ctx @param {Moment} moment @returns {Remark|null} */
function welcome(ctx, {view}) {
  const {i18n, story, store, lens, layers} = ctx;
  const [key, bug] = [`welcome.${lens.service}`, bugTitle(ctx)];
  const isWanted = !story?.known.has(key) || (layers?.isQuiet && !situationOf(view, lens)?.weight);
  if (!isWanted || isClaim(store) || !(bug || i18n.has(key))) return null;
  const servers = serversOf(view, lens).map(id => view.nodes[id]);
  if (servers.length < 2 || servers.some(node => node.status !== 'up') || view.network.cut.length) return null;
  if (Object.values(lawsOnStage(ctx, view)).some(Boolean)) return null; // it promises what is already broken
  const parts = bug ? [{text: bug}] : i18n.parts(key, {count: servers.length});
  return {topic: key, key, isWelcome: true, speech: () => ({kind: 'welcome', parts, source: nameOf(ctx)})};
}

/** The title of a room that a visitor has opened with a bug. It names the bug and its law, and a phone shows no title.
 * @param {Ctx} ctx */
function bugTitle({store, lens, layers, i18n}) {
  const {config, title} = store.room ?? {};
  const isNamed = config?.mutants?.[lens.service] && !config.scenario && !layers?.isLed;
  return (isNamed && title?.[i18n.lang()]) || '';
}

/** What is going on and why, as the protocol's lens sees it. @param {Ctx} ctx @param {Moment} moment @returns {Remark[]} */
function situations(ctx, {view}) {
  return situationsOf(view, ctx.lens)
    .filter(({key}) => ctx.i18n.has(key))
    .map(({key: own, about, params, invitesCrash, isReadOnce}) => {
      const key = invitesCrash && !mayCrash(ctx, view) ? 'situation.rest.all' : own;
      /** @returns {Speech} */
      const speech = () => ({kind: 'situation', parts: ctx.i18n.parts(key, params), source: nameOf(ctx)});
      return {topic: `${about} ${key}`, key, isReadOnce, speech};
    });
}

/** False on a page that only watches, and in a challenge that has other moves. @param {Ctx} ctx @param {View} view */
const mayCrash = ({connection, playhead}, view) =>
  playhead.mayDrive && Object.keys(view.nodes).some(id => connection && !connection.forbids(`crash ${id}`));

/** What the protocol is for. @param {Ctx} ctx @returns {Remark} */
function introduction(ctx) {
  const {i18n, lens} = ctx;
  const key = `protocol.${i18n.wordsOf(lens.service)}.text`;
  const text = i18n.has(key) ? i18n.t(key) : '';
  return {topic: key, key, speech: () => ({kind: 'introduction', parts: [{text}], source: text && nameOf(ctx)})};
}

/** @param {Ctx} ctx */
const nameOf = ctx => serviceName(ctx, ctx.lens.service);
