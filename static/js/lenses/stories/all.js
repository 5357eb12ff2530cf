/** The stories of all protocols. A room loads only those of the protocols that it shows (figure/story/library.js). */

import {stories as commit} from '../shipped/commit.js';
import {stories as leaders} from '../shipped/leaders.js';
import {stories as paxos} from '../shipped/paxos.js';
import {stories as quorum} from '../shipped/quorum.js';
import {stories as zab} from '../shipped/zab.js';
import {plainStory, storyFrom} from './any.js';
import {hdfs} from './hdfs.js';

export {plainStory};

/** A lens is handed these and does not import them, because a page loads them only with its first story. */
export const SHIPPED = {...commit, ...leaders, ...paxos, ...quorum, ...zab, hdfs, plain: plainStory};

/** @param {import('../../figure/story/run.js').Run} run */
export const ownStory = run => storyFrom(run, SHIPPED);
