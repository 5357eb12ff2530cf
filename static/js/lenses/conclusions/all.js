/** The conclusions of all protocols. A room loads only those of the protocols that it shows (figure/story/library.js). */

import {conclusions as commit} from '../shipped/commit.js';
import {conclusions as leaders} from '../shipped/leaders.js';
import {conclusions as paxos} from '../shipped/paxos.js';
import {conclusions as quorum} from '../shipped/quorum.js';
import {conclusions as zab} from '../shipped/zab.js';
import {conclusionsFrom, ownOrdersOnly} from './any.js';
import {generals, hdfs, mutex, pbft, proofOfWork, snapshot} from './others.js';
import {saga, tcc} from './transactions.js';

/** A lens is handed these and does not import them, because a page loads them only with its first story. */
export const SHIPPED = {
  ...{...commit, ...leaders, ...paxos, ...quorum, ...zab},
  ...{generals, hdfs, pbft, proofOfWork, saga, tcc},
  mutex: ownOrdersOnly(mutex),
  snapshot: ownOrdersOnly(snapshot),
};

/** @param {import('../../types.js').Lens} lens */
export const conclusionsOf = lens => conclusionsFrom(lens, SHIPPED);
