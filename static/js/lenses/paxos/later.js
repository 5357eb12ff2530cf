/** What a page loads of Paxos with its first story. */

import {conclusions} from './conclusions.js';
import {prediction} from './predictions.js';
import {story} from './story.js';

export const paxos = {story, conclusions, prediction};
