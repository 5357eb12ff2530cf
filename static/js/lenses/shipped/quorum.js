/** What the quorum store's lens is handed. */

import {quorum as conclusion} from '../conclusions/quorum.js';
import {quorum} from '../stories/quorum.js';

export const stories = {quorum};
export const conclusions = {quorum: conclusion};
