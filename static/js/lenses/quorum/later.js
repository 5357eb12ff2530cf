/** What a page loads of the quorum store with its first story. */

import {conclusions} from './conclusions.js';
import {prediction} from './predictions.js';
import {story} from './story.js';

export const quorum = {story, conclusions, prediction};
