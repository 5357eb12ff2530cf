/** What a page loads of the Byzantine generals with its first story. */

import {conclusions} from './conclusions.js';

export const generals = {conclusions};
