/** The desk tells the server of every story that the class has seen to its end. Students find them afterwards (home.js). */

import {claimAddress, claimOnStage} from '../../core/claims.js';
import {isOtherEnding} from './endings.js';
import {recordOfStory} from './story-link.js';

export class Watched {
  /** @param {import('./desk.js').Desk} desk @param {import('./predicting.js').Predicting} predicting */
  constructor(desk, predicting) {
    this.desk = desk;
    this.predicting = predicting;
    /** The story on stage. Its record is made when it begins, because the next press after its end may delete its branch.
     * @type {{story: string, record: ReturnType<typeof recordOfStory>, isReported: boolean}|null} */
    this.current = null;
    desk.ctx.playhead.addView({everyFrame: true, draw: () => this.follow()});
  }

  /** The title and link of the story on stage, or undefined without one. */
  get record() {
    const {ctx, model} = this.desk;
    const {origin, beat} = ctx.playhead.roomPlayer ?? {};
    const isOfClass = !ctx.store.isPrivate && !model.everybody.plays && !model.everybody.waits;
    if (!origin?.actions.length || !beat || !isOfClass || !ctx.store.event(origin.after)) return undefined;
    // Two claims can begin alike, so the same action at the same moment is another story in another live cluster.
    const story = `${model.everybody.plan?.at ?? ctx.store.room.id} ${this.predicting.story}`;
    if (story !== this.current?.story) {
      const record = recordOfStory(this.desk, origin).catch(() => ({title: {}, link: ''})); // offline: the class goes on
      this.current = {story, record, isReported: false};
    }
    return this.current.record;
  }

  /** The title and link of the claim of *Show me…* whose own sentences are being told, or undefined. Its link names its story,
   * as on the server, which reports a claim of the plan (scenario_screens.py). */
  get claimRecord() {
    const {store, playhead} = this.desk.ctx;
    const {origin} = playhead.roomPlayer ?? {};
    const name = this.desk.model.everybody.isLive && !store.isPrivate && claimOnStage(store);
    if (!name || !origin || origin.since || origin.actions.length) return undefined;
    const link = claimAddress(name);
    if (link !== this.current?.story) {
      const record = Promise.resolve({title: store.room.title ?? {}, link});
      this.current = {story: link, record, isReported: false};
    }
    return this.current.record;
  }

  async follow() {
    const {ctx, line, model} = this.desk;
    if (model.everybody.ended || ctx.playhead.activity.isWaiting || !(this.record ?? this.claimRecord)) return;
    const {current, predicting} = this;
    if (!current || current.isReported || !predicting.isAtEnd || line.state !== 'open') return;
    current.isReported = true;
    const isOther = isOtherEnding(this.desk) || Boolean(model.screen.experiment?.isOther);
    const {title, link} = await current.record;
    if (!title.en) return;
    await line
      .say('watched', {story: current.story, title, link, is_other: isOther})
      .catch(({code}) => (current.isReported = code !== 'offline'));
  }
}
