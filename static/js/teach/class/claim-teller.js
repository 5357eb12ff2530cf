/** Starts the narration of a claim (a *Show me…* demonstration) when the class arrives at it, once for each branch. No
 * other story starts automatically in a class. */

import {isClaim} from '../../core/claims.js';
import {playerOf} from '../../room/actions/common.js';
import {letRun} from './pacing.js';

/** @import {RoomPlayer} from '../../figure/story/room-player.js' */

export class ClaimTeller {
  /** @param {import('./desk.js').Desk} desk that has just entered a room */
  constructor(desk) {
    this.desk = desk;
    this.ctx = desk.ctx;
    /** The latest branch for which `tell` has run. */ this.branch = '';
    /** @type {'idle'|'asking'|'without-player'} */ this.state = 'idle';
    playerOf(this.ctx).then(
      player => this.ctx.playhead.addView({draw: () => this.tell(player)}),
      () => this.become('without-player'),
    );
  }

  /** Whether the class is at a claim whose story has yet to come. */
  get isPending() {
    return this.state === 'asking' || (this.state !== 'without-player' && this.isDue);
  }

  get isDue() {
    const {store, playhead} = this.ctx;
    return isClaim(store) && this.desk.model.everybody.isLive && playhead.mayDrive && this.branch !== store.branch;
  }

  /** @param {ClaimTeller['state']} state */
  become(state) {
    this.state = state;
    this.desk.draw();
  }

  /** @param {RoomPlayer} player */
  async tell(player) {
    const {store, playhead, connection, lenses, showing} = this.ctx;
    if (!this.isDue || connection.state !== 'open' || lenses.isLoading(showing.names)) return;
    this.branch = store.branch;
    if (store.transport.story || store.actions.length || playhead.telling || player.isPreparing)
      return this.desk.draw();
    this.become('asking');
    await player.ask('upcoming').finally(() => this.become('idle'));
    if (player.hasOwnStory) letRun(this.desk);
  }
}
