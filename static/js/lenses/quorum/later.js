/** What a page loads of the quorum store with its first story. */

import {quorum as conclusions} from './conclusions.js';
import {quorum as prediction} from './predictions.js';
import {quorum as story} from './story.js';

export const quorum = {story, conclusions, prediction};
