/** What the lenses of 2PC and 3PC are handed. */

import {commit as conclusion} from '../conclusions/transactions.js';
import {commit} from '../stories/commit.js';

export const stories = {commit};
export const conclusions = {commit: conclusion};
