/** The lanes of 3PC claim what those of 2PC do. */

export {default, ordered, unwatched} from './2pc.js';
