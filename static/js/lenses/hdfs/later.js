/** What a page loads of HDFS with its first story. */

import {conclusions} from './conclusions.js';
import {story} from './story.js';

export const hdfs = {story, conclusions};
