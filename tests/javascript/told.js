/** What Python says of the same things: told.py computes it, test_modules.py passes it on. */

import '../../static/js/figure/board/all-painters.js';
import '../../static/js/figure/story/whole-library.js'; // its runs may be told by any lens
import {readFileSync} from 'node:fs';
import {fileURLToPath} from 'node:url';

export const ROOT = fileURLToPath(new URL('../..', import.meta.url));

export const told = JSON.parse(readFileSync(process.env.TOLD, 'utf8'));
