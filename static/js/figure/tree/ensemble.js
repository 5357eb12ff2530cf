/** What a view says of ZooKeeper's servers, and of the programs in its clients. */

import {SERVICE, serversOf, stateOf} from '../zookeeper-values.js';

/** @import {Fields, View} from '../../types.js' */

/** The servers that answer clients. @param {View} view */
export const servingIn = ({nodes}) =>
  Object.keys(nodes).filter(
    id => nodes[id].status === 'up' && nodes[id].services[SERVICE]?.state.phase === 'broadcast',
  );

/** The established leader of the latest epoch, or ''. It counts the time of all sessions. @param {View} view */
export const leaderIn = view =>
  servingIn(view)
    .filter(id => stateOf(view, id).role === 'leading')
    .sort((a, b) => stateOf(view, b).currentEpoch - stateOf(view, a).currentEpoch)[0] ?? '';

/** @param {View} view @param {string} one @param {string} other */
export const isCut = ({network}, one, other) => network.cut.some(link => link.includes(one) && link.includes(other));

/** The running servers that reach the leader, and have not joined it yet. @param {View} view */
export function joiningIn(view) {
  const leader = leaderIn(view);
  const isOut = (/** @type {string} */ id) => view.nodes[id].status === 'up' && stateOf(view, id).phase !== 'broadcast';
  return leader ? serversOf(view).filter(id => isOut(id) && !isCut(view, id, leader)) : [];
}

/** The µs that the leader still gives a session, or null without a leader. @param {View} view @param {number} session @param {number} time */
export function timeLeft(view, session, time) {
  const leader = leaderIn(view);
  if (!leader) return null;
  const {ahead, turned, clock} = view.nodes[leader];
  return Math.max(0, (stateOf(view, leader).deadlines[session] ?? 0) - (time + ahead + (time - turned) * (clock - 1)));
}

/** What a recipe claims by a line that it prints: `lock`, `master` or ''. @param {string} [line] */
export const claimIn = (line = '') =>
  /^\S+ has the (\w+ )?lock \//.test(line) ? 'lock' : /^\S+ is the master$/.test(line) ? 'master' : '';

/** The recipes that a client runs or is about to run, each with the last line that it has printed. One may still sleep
 * after its client has learnt that its session is over, and does not count.
 * @param {Fields} state @returns {{name: string, args: string[], waits?: Fields, line?: string}[]} */
export function recipesIn({tasks = {}, queue = [], output = [], session}) {
  const running = Object.entries(tasks)
    .filter(([, {identity}]) => identity.session === session)
    .map(([number, task]) => ({
      ...task,
      line: output.findLast((/** @type {Fields} */ it) => it.task === Number(number))?.text,
    }));
  const coming = queue.map((/** @type {[string, string[]]} */ [name, args]) => ({name, args}));
  return [...running, ...coming].filter(({name}) => name !== 'zk');
}

/** What a client's program believes: `lock`, `master`, `waits` or ''. A holder stops believing when it asks to release.
 * @param {Fields} state */
export function beliefOf(state) {
  const recipes = recipesIn(state);
  const claim = recipes.map(({line, waits}) => (waits?.operation ? '' : claimIn(line))).find(Boolean);
  return claim ?? (recipes.some(({line}) => line?.includes(' waits for ')) ? 'waits' : '');
}

/** What a running subscriber or listener has read last: its two latest settings, or who is online.
 * @param {Fields} state @returns {{settings: string[], online?: string}} */
export function knowledgeOf({tasks = {}, output = []}) {
  /** @type {string[]} */
  const lines = output.flatMap((/** @type {Fields} */ it) =>
    it.task in tasks && tasks[it.task].name !== 'zk' ? it.text : [],
  );
  return {
    settings: lines.flatMap(line => / runs with (.*), version \d+$/s.exec(line)?.[1] ?? []).slice(-2),
    online: lines.flatMap(line => /^online: (.*)/s.exec(line)?.[1] ?? []).at(-1),
  };
}

/** Whether a client has a request or a program that it will send once it is connected. @param {Fields} state */
export const hasUnsent = ({unsent = [], queue = []}) => unsent.length + queue.length > 0;

/** Whether a client waits for a connection or an answer. @param {Fields} state */
export const isBusy = ({phase, requests = []}) => phase === 'connecting' || phase === 'waiting' || requests.length > 0;
