/** Starts the stories of the desk's room that no press of the lead's starts: one that a reload has interrupted, a driving
 * student's, and that of a claim (a *Show me…* demonstration), once for each branch. */

import {isClaim} from '../../core/claims.js';
import {loggedActions} from '../../room/actions/action-log.js';
import {playerOf} from '../../room/actions/common.js';
import {adoptStudentsStories, letRun} from './pacing.js';

/** @import {RoomPlayer} from '../../figure/story/room-player.js' */

export class RoomStories {
  /** @param {import('./desk.js').Desk} desk that has just entered a room */
  constructor(desk) {
    this.desk = desk;
    this.ctx = desk.ctx;
    /** The latest branch for which `tellClaim` has run. */ this.branch = '';
    /** @type {'loading'|'idle'|'asking'|'without-player'} */ this.state = 'loading';
    playerOf(this.ctx).then(
      player => this.start(player),
      () => this.become('without-player'),
    );
  }

  /** Whether a story may be about to begin, of which the player knows nothing yet. */
  get isPending() {
    return this.state === 'idle' ? this.isClaimDue : this.state !== 'without-player';
  }

  get isClaimDue() {
    const {store, playhead} = this.ctx;
    return isClaim(store) && this.desk.model.everybody.isLive && playhead.mayDrive && this.branch !== store.branch;
  }

  /** @param {RoomStories['state']} state */
  become(state) {
    this.state = state;
    this.desk.draw();
  }

  /** @param {RoomPlayer} player */
  start(player) {
    player.observe(); // it resumes an interrupted story
    adoptStudentsStories(this.desk, player);
    this.ctx.playhead.addView({draw: () => this.tellClaim(player)});
    this.become('idle');
  }

  /** @param {RoomPlayer} player */
  async tellClaim(player) {
    const {store, playhead, connection, lenses, showing} = this.ctx;
    if (!this.isClaimDue || connection.state !== 'open' || lenses.isLoading(showing.names)) return;
    this.branch = store.branch;
    if (store.transport.story || loggedActions(store).length || playhead.activity.isWaiting) return this.desk.draw();
    this.become('asking');
    await player.ask('upcoming').finally(() => this.become('idle'));
    if (player.hasOwnStory) letRun(this.desk);
  }
}
