/** What a page loads of sagas with its first story. */

import {conclusions} from './conclusions.js';

export const saga = {conclusions};
