/** Messages in flight that change a server although nobody expects them any more: one end has stopped since, or they are late. */

import {bodyOf} from '../../core/events.js';
import {cue} from '../../lenses/stories/cues.js';
import {WORTH_TELLING} from '../stage/weight.js';

/** @import {Event as TraceEvent, Message} from '../../types.js' */
/** @import {Run} from './run.js' */
/** @import {Cue} from './types.js' */
/** @typedef {{message: Message, cause: string, from: number, arrives: number, isMinor?: boolean}} Straggler */

/** A message that is on its way for longer than this is late. */
const LATE_US = 100_000;
/** A beat shows this last part of a message's flight. */
const APPROACH_US = 40_000;
const OF_STOPPED_SENDER = ['crashed', 'stopped'];

/** Each sender that has stopped is named once, and senders of the same type of message share a cue. Any other
 * straggler, or a heartbeat, is told if there is nothing else. @param {Run} run @param {Cue[]} told @returns {Cue[]} */
export function stragglers(run, told) {
  const all = stragglersIn(run).filter(
    ({cause, message}) => !told.some(({params}) => params.cause === cause && params.src?.includes(message.src)),
  );
  const stopped = all
    .filter(({cause, isMinor}) => OF_STOPPED_SENDER.includes(cause) && !isMinor)
    .filter(({message}, i, some) => some.findIndex(it => it.message.src === message.src) === i);
  const chosen = stopped.length ? stopped : all.slice(0, 1);
  const types = [...new Set(chosen.map(({message}) => message.type))];
  return types.flatMap(type =>
    cueOf(
      chosen.filter(({message}) => message.type === type),
      run,
    ),
  );
}

/** @param {Run} run @returns {Straggler[]} */
function stragglersIn(run) {
  return run.events.flatMap(event => {
    const message = event.kind === 'deliver' && run.before.view.messages[bodyOf.deliver(event).id];
    const arrives = event.time;
    if (!message || !changesServer(event, run) || arrives === run.began) return []; // no frame would show it in flight
    const from = Math.max(run.began, arrives - APPROACH_US);
    const cause = causeOf(message, [run.before, run.sceneAt(from)], arrives);
    if (!cause || (run.asked && isToldWithCrash(run, message.src, arrives))) return [];
    return {message, cause, from, arrives, isMinor: run.lens.message(message).small};
  });
}

/** The cue shows the first of them. @param {Straggler[]} group @param {Run} run */
function cueOf(group, run) {
  const [{message, cause, from, arrives, isMinor}] = group;
  const src = group.map(it => it.message.src);
  const dst = OF_STOPPED_SENDER.includes(cause)
    ? [...new Set(group.flatMap(it => receiversOf(it.message, run)))]
    : [message.dst];
  const more = {message: message.id, to: Math.floor((from + arrives) / 2), board: true, isMinor};
  return cue(
    {time: from},
    'story',
    `straggler.${group.every(it => it.cause === cause) ? cause : 'stopped'}`,
    {src, dst, cause},
    more,
  );
}

/** Why a message is unexpected, or ''. A view does not say whether a node that is back had crashed or was paused.
 * @param {Message} message @param {Run['before'][]} scenes in its flight @param {number} arrives */
function causeOf({src, dst, sent}, scenes, arrives) {
  const senders = scenes.flatMap(({view}) => view.nodes[src] ?? []);
  if (senders.some(({status}) => status === 'crashed')) return 'crashed';
  if (senders.some(({status, since}) => status === 'up' && since > sent)) return 'stopped';
  const receiver = scenes[0].view.nodes[dst];
  if (receiver?.status === 'crashed' && receiver.since >= sent) return 'back';
  return arrives - sent > LATE_US ? 'late' : '';
}

/** Whether the story of a sender's crash has reached the beat of its last message. After a further crash or restart, that
 * story was left, and other nodes may get the message. @param {Run} run @param {string} src @param {number} arrives */
function isToldWithCrash({before: {view, members}, began}, src, arrives) {
  const {status, since = 0} = view.nodes[src] ?? {};
  const isOnlyFault = members.every(
    id => id === src || (view.nodes[id].status === 'up' && view.nodes[id].since < since),
  );
  return status === 'crashed' && isOnlyFault && Math.max(since, arrives - APPROACH_US) < began;
}

/** All that get a message of the same broadcast. @param {Message} message @param {Run} run */
function receiversOf({src, type, sent}, {before, events}) {
  const arriving = events.flatMap(e => (e.kind === 'deliver' && before.view.messages[bodyOf.deliver(e).id]) || []);
  const wave = arriving.filter(m => m.src === src && m.type === type && m.sent === sent);
  return [...new Set(wave.map(({dst}) => dst))].sort();
}

/** @param {TraceEvent} event @param {Run} run */
const changesServer = ({service, why, patch}, {lens}) =>
  service === lens.service && patch.length > 0 && why.some(([rule, data]) => lens.weight(rule, data) >= WORTH_TELLING);
