/** The conclusions of all protocols. A room loads only those of the protocols that it shows (figure/story/library.js). */

import {conclusionsFrom, ownOrdersOnly} from '../shared/conclusions/any.js';
import {multiPaxos, raft, zab} from '../zab/conclusions.js';
import {generals, hdfs, mutex, pbft, proofOfWork, snapshot} from '../shared/conclusions/others.js';
import {paxos} from '../paxos/conclusions.js';
import {quorum} from '../quorum/conclusions.js';
import {commit, saga, tcc} from '../atomic-commit/conclusions.js';
import {zookeeper} from '../zookeeper/conclusions.js';

/** A lens is handed these and does not import them, because a page loads them only with its first story. */
export const SHIPPED = {
  ...{commit, generals, hdfs, multiPaxos, paxos, pbft, proofOfWork, quorum, raft, saga, tcc, zab, zookeeper},
  mutex: ownOrdersOnly(mutex),
  snapshot: ownOrdersOnly(snapshot),
};

/** @param {import('../../types.js').Lens} lens */
export const conclusionsOf = lens => conclusionsFrom(lens, SHIPPED);
