/** The reads and writes of the quorum store's clients, finished or under way. */

import {latestPolicy} from './policies.js';

/** @import {Scene} from '../shared/scene.js' */
/** @import {Fields} from '../../types.js' */

/**
 * A read or a write, like its client's record of the outcome. While it is under way it has no `outcome`, and `quorum` has
 * those that its coordinator has heard so far.
 * @typedef {Fields & {client: string, quorum: string[]}} Request
 */

/** @param {Scene} moment @returns {Fields} */
export const optionsOf = ({view, lens}) => ({...lens.described.options, ...latestPolicy(view, lens)});

/** Each client's name and state. @param {Scene} moment @returns {[string, Fields][]} */
export const clientsOf = ({view, lens}) =>
  Object.entries(view.nodes).flatMap(([id, {services}]) =>
    services[lens.client] ? [[id, services[lens.client].state]] : [],
  );

/** All that clients remember or wait for, in the order in which they asked. @param {Scene} moment @returns {Request[]} */
export const requestsOf = moment =>
  clientsOf(moment)
    .flatMap(([client, {answers = [], pending}]) => [
      ...answers.map((/** @type {Fields} */ a) => ({...a, client})),
      ...(pending ? [underWay(moment, pending)] : []),
    ])
    .sort((a, b) => a.asked - b.asked);

/** @param {Scene} moment @param {Fields} pending what a client waits for @returns {Request} */
function underWay(moment, {command, level, server, at, policy}) {
  const {client, serial, op} = command;
  const {working = {}, done} = moment.state(server);
  const work = [...Object.values(working), done].find(w => w?.command.client === client && w.command.serial === serial);
  const reply = moment.flying.find(
    m => m.type === 'QuorumReply' && m.dst === client && m.fields.serial === serial,
  )?.fields;
  const isBack = work?.phase === 'write-back';
  const heard = op === 'get' && (isBack || !work?.answered) ? Object.keys(work?.answers ?? {}) : (work?.quorum ?? []);
  const need = level || optionsOf(moment)[op === 'put' ? 'w' : 'r'];
  const isAnswered = reply ? reply.status === 'ok' : work?.answered;
  return {
    ...command,
    server,
    policy,
    asked: at,
    level: need,
    quorum: reply ? (reply.quorum ?? []) : op === 'put' ? heard.slice(0, need) : heard,
    phase: isAnswered ? 'reply' : isBack ? 'write-back' : work || reply ? 'collect' : 'ask',
    copies: isBack ? work.quorum.length : 0,
    isRefused: reply?.status === 'failed',
  };
}

/** The key that the board is about. @param {Scene} scene @param {Request} [subject] @returns {string} */
export const shownKey = (scene, subject = requestsOf(scene).at(-1)) =>
  subject?.key ?? scene.members.flatMap(id => Object.keys(scene.state(id).store ?? {}))[0] ?? 'x';
