/** The conclusions of all protocols. A room loads only those of the protocols that it shows (figure/story/library.js). */

import {conclusionsFrom, ownOrdersOnly} from './any.js';
import {multiPaxos, raft, zab} from './leaders.js';
import {generals, hdfs, mutex, pbft, proofOfWork, snapshot} from './others.js';
import {paxos} from './paxos.js';
import {quorum} from './quorum.js';
import {commit, saga, tcc} from './transactions.js';
import {zookeeper} from './zookeeper.js';

/** A lens is handed these and does not import them, because a page loads them only with its first story. */
export const SHIPPED = {
  ...{commit, generals, hdfs, multiPaxos, paxos, pbft, proofOfWork, quorum, raft, saga, tcc, zab, zookeeper},
  mutex: ownOrdersOnly(mutex),
  snapshot: ownOrdersOnly(snapshot),
};

/** @param {import('../../types.js').Lens} lens */
export const conclusionsOf = lens => conclusionsFrom(lens, SHIPPED);
