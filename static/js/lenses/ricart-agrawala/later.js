/** What a page loads of mutual exclusion with its first story. */

import {conclusions} from './conclusions.js';

export const mutex = {conclusions};
