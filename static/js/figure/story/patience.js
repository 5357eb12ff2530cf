/** Notices when a viewer has had nothing new to see or read for long, and names what the page waits for. */

import {PATIENCE_MS} from '../../core/loading.js';
import {readingTime} from '../../core/reading.js';

export class Patience {
  /** The wall time since which there has been nothing new. */
  idleSince = 0;
  /** The time of the picture and its sentences, to notice when either is new. */
  sight = {time: 0, sentences: ''};

  /** @param {import('./room-player.js').RoomPlayer} player */
  constructor(player) {
    this.player = player;
  }

  begin() {
    this.idleSince = this.player.now();
  }

  /** A message that repeats the position, as after a driver's reload, brings nothing new. */
  note() {
    const {sight, player} = this;
    const {ctx, familiar, isLast} = player;
    const [{time}, now] = [ctx.playhead.shown, player.now()];
    const shown = ctx.showing.names.map(name => /** @type {const} */ ([name, player.narrationOf(name)]));
    if (isLast) familiar.noteAll(player.state.beats, now);
    familiar.note(shown[0]?.[1]?.key ?? '', now, isLast);
    const sentences = shown.map(([, it]) => it && it.key + it.from).join();
    if (sentences !== sight.sentences) {
      const texts = shown.map(([name, it]) => (it && player.textOf(name, it)) || '');
      this.idleSince = now + Math.max(...texts.map(text => (text ? readingTime(text) : 0)));
    } else if (time !== sight.time) this.idleSince = Math.max(this.idleSince, now);
    this.sight = {time, sentences};
  }

  /** The key of the sentence that says what the viewer is waiting for, or ''. */
  get awaited() {
    const {player} = this;
    const {following, playing} = player.ctx.playhead;
    if (player.now() - this.idleSince < PATIENCE_MS || !following || !playing) return '';
    if (player.session.name === 'waiting') return 'beat.awaits.result';
    if (player.holder !== 'other' || player.hasOwnStory || player.policy.expectsPauses()) return '';
    return player.mayGoOn && player.isOnThisTab ? 'beat.awaits.driver.take-over' : 'beat.awaits.driver';
  }
}
