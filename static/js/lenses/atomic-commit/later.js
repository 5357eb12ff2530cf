/** What a page loads of 2PC and 3PC with its first story. */

import {conclusions} from './conclusions.js';
import {prediction} from './predictions.js';
import {story} from './story.js';

export const commit = {story, conclusions, prediction};
