/** What a page loads of snapshots with its first story. */

import {conclusions} from './conclusions.js';

export const snapshot = {conclusions};
