/** A page that the server has filled, with nothing of its own but words. */

import {startPage} from '../pages/page.js';

startPage();
