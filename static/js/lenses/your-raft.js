/** Your own program is drawn as our Raft is. What happens is told event by event: its timers are its own, and nobody here sees them. */

import raft from './raft.js';

/** @type {import('../types.js').MakeLens} */
export default base => ({
  ...raft(base),
  invitations: base.invitations,
  situation: undefined,
  limits: undefined,
  story: undefined,
  conclusions: undefined,
  prediction: undefined,
  endsWithoutClients: true,
});
