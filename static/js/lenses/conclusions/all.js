/** What comes of an experiment, for each protocol. One that has nothing here gets what can be said of any. */

import {commit, saga, tcc} from './transactions.js';
import {multiPaxos, raft, zab} from './leaders.js';
import {generals, hdfs, mutex, paxos, pbft, proofOfWork, snapshot} from './others.js';
import {quorum} from './quorum.js';
import {plainAnswer, say, stuck, whatWorks} from './saying.js';
import {zookeeper} from './sessions.js';
import {stalled} from './stall.js';

/** @typedef {import('../../types.js').Conclusions} Conclusions */

/** In virtual µs: of an order that only its protocol understands, the effects are shown for so long. */
const ORDER_US = 100_000;

/** @type {Conclusions} */
const ANY = {
  fault: whatWorks,
  request: plainAnswer,
  obstacle: stuck,
  order: ({asks, elapsed}) => (elapsed < ORDER_US ? null : say('carried-out', {nodes: asks.map(e => e.node)})),
};

/** @type {Record<string, Partial<Conclusions>>} */
const OWN = {
  '2pc': commit,
  '3pc': commit,
  'byzantine-generals': generals,
  hdfs,
  'multi-paxos': multiPaxos,
  paxos: {...paxos, obstacle: stalled},
  pbft,
  'proof-of-work': proofOfWork,
  quorum,
  raft,
  'ricart-agrawala': mutex,
  saga,
  snapshot,
  tcc,
  zab,
  zookeeper,
};

/** @param {import('../../types.js').Lens} lens @returns {Conclusions} */
export const conclusionsOf = lens => ({...ANY, ...OWN[lens.service], ...lens.conclusions});
