/** What a page loads of ZooKeeper with its first story. */

import {conclusions} from './conclusions.js';
import {prediction} from './predictions.js';
import {story} from './story.js';

export const zookeeper = {story, conclusions, prediction};
