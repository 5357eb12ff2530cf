/** What any other lens is handed. */

export {SHIPPED as conclusions} from '../conclusions/all.js';
export {SHIPPED as stories} from '../stories/all.js';
