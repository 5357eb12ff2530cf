/** What a page loads of TCC with its first story. */

import {conclusions} from './conclusions.js';

export const tcc = {conclusions};
