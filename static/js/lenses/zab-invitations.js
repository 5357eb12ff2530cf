/** The released name of ZAB's *Write, and crash the leader*, for custom lenses. */

export {interruptProposal as interruptWrite} from './shared/interruptions.js';
