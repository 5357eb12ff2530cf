/** What a page loads of ZAB with its first story. */

import {led} from '../shared/leaders/predictions.js';
import {conclusions} from './conclusions.js';
import {story} from './story.js';

export const zab = {story, conclusions, prediction: led};
