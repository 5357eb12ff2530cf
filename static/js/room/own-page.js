/** Imports all that a room's own page needs after its first picture. Joined as one script, the four modules are an eighth smaller. */

import '../figure/story/room-player.js';
import './controls/row.js';
import './hands/controls.js';

export {mountAround} from './around.js';
