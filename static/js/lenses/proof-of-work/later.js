/** What a page loads of proof of work with its first story. */

import {conclusions} from './conclusions.js';

export const proofOfWork = {conclusions};
