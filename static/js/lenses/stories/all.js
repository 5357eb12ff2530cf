/** The stories of all protocols. A room loads only those of the protocols that it shows (figure/story/library.js). */

import {plainStory, storyFrom} from '../shared/stories/any.js';
import {commit} from '../atomic-commit/story.js';
import {hdfs} from '../hdfs/story.js';
import {multiPaxos, raft} from '../shared/leaders/story.js';
import {paxos} from '../paxos/story.js';
import {quorum} from '../quorum/story.js';
import {zab, zookeeper} from '../zab/story.js';

export {plainStory};

/** A lens is handed these and does not import them, because a page loads them only with its first story. */
export const SHIPPED = {commit, hdfs, multiPaxos, paxos, plain: plainStory, quorum, raft, zab, zookeeper};

/** @param {import('../../figure/story/run.js').Run} run */
export const ownStory = run => storyFrom(run, SHIPPED);
