/** Importing this loads the stories, conclusions and predictions of all protocols, for a page that has no tabs to load them with. */

import * as shipped from '../../lenses/shipped/later.js';
import {compare} from './comparison.js';
import {handToAll} from './library.js';

handToAll(shipped, compare);
