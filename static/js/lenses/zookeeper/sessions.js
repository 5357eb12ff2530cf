/** What comes of the crash of a ZooKeeper client: its session expires, and its ephemeral znodes go with it. */

import {say} from '../conclusions/saying.js';
import {earlierWrites} from './earlier-writes.js';
import {ofRequests as servers} from './outcomes.js';

/** @typedef {import('../../figure/story/experiment.js').Experiment} Experiment */

/** In virtual µs: the longest session time-out that a story waits for, and how long a waiting client takes to get the lock. */
const LONGEST_TIMEOUT_US = 3_000_000,
  HANDOVER_US = 150_000;

/** The one client that has crashed, and its session, if that ends in sight. @param {Experiment} experiment */
function orphanIn(experiment) {
  const {faults, asks, before} = experiment;
  const client = faults[0]?.node;
  if (asks.length || !faults.every(({kind, node}) => kind === 'crash' && node === client)) return null;
  const {session, timeout} = experiment.clientIn(before, client);
  return session && timeout <= LONGEST_TIMEOUT_US ? {client, session} : null;
}

/** @param {Experiment} experiment @param {{client: string, session: number}} orphan */
function expired(experiment, {client, session}) {
  const end = experiment.all('session-expires').find(({data}) => Number(data.session) === session);
  if (!end || session in experiment.scene.state(end.node).sessions) return null;
  const heir = experiment
    .all('says')
    .find(({time, data}) => time > end.time && data.text.endsWith('has the lock /lock'));
  if (heir) return say('zookeeper.locked', {client: heir.node});
  return experiment.began + experiment.elapsed < end.time + HANDOVER_US
    ? null
    : say('zookeeper.session-over', {client});
}

/** @type {Partial<import('../../types.js').Conclusions>} */
export const ofSessions = {
  ...servers,
  earlier: earlierWrites,
  question(experiment) {
    const orphan = orphanIn(experiment);
    return orphan ? say('ask.session', {client: orphan.client}) : (servers.question?.(experiment) ?? null);
  },
  fault(experiment) {
    const orphan = orphanIn(experiment),
      usual = servers.fault?.(experiment) ?? null;
    const isServing = [usual].flat().every(it => !it || it.isStatus);
    return orphan && isServing ? expired(experiment, orphan) : usual;
  },
};
