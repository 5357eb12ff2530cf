/** What a page loads of Multi-Paxos with its first story. */

import {led} from '../shared/leaders/predictions.js';
import {conclusions} from './conclusions.js';
import {story} from './story.js';

export const multiPaxos = {story, conclusions, prediction: led};
