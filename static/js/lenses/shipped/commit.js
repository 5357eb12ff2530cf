/** What the lenses of 2PC and 3PC are handed. */

import {commit as conclusion} from '../atomic-commit/conclusions.js';
import {commit} from '../atomic-commit/story.js';

export const stories = {commit};
export const conclusions = {commit: conclusion};
