/** What the quorum store's lens is handed. */

import {quorum as conclusion} from '../quorum/conclusions.js';
import {quorum} from '../quorum/story.js';

export const stories = {quorum};
export const conclusions = {quorum: conclusion};
