/** Importing this loads the stories and conclusions of all protocols, for a page that has no tabs to load them with. */

import {conclusions, stories} from '../../lenses/shipped/all.js';
import {compare} from './comparison.js';
import {handToAll} from './library.js';

handToAll({stories, conclusions}, compare);
