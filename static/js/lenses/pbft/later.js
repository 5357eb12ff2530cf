/** What a page loads of PBFT with its first story. */

import {conclusions} from './conclusions.js';

export const pbft = {conclusions};
