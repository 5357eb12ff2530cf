/** What a page loads of Raft with its first story. */

import {conclusions} from './conclusions.js';
import {prediction} from './predictions.js';
import {story} from './story.js';

export const raft = {story, conclusions, prediction};
