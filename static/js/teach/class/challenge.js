/** The challenge at which the class stands in its lesson: each student tries it, in a branch of its own. */

import {fetchJson} from '../../core/api.js';
import {judgeFrom} from '../../core/laws.js';
import {isHere} from '../../core/server.js';

/** @import {Desk} from './desk.js' */

/** How often the server is asked whether the goal is reached. */
const ASK = 2000;

export class Trial {
  /** @param {Desk} desk @param {string} id of the class */
  constructor(desk, id) {
    this.desk = desk;
    this.id = id;
    this.asking = false;
    /** Why what was tried does not count. */
    this.problem = '';
    /** Laws that the lesson had broken, and that are broken again. @type {import('../../core/laws.js').BrokenAgain} */
    this.again = {};
    /** Where the goal is out of reach: the last moment from which it was not. @type {{seq: number, time: number}|null} */
    this.way = null;
    /** The moves that the latest verdict offers, if it says so. @type {string[]|null} */
    this.offered = null;
  }

  /** The step, when it has a challenge and the class has come to where that begins; not in another part of its plan.
   * While nodes are played or the lead improvises, it is only for who was trying already. Who went exploring before it
   * finds it on coming back. */
  get step() {
    const {follower, model} = this.desk;
    const {detour, ended, plays} = model.everybody;
    const {id, kind, step = null} = model.screen;
    const isElsewhere = follower?.exploring ? (follower.leftAt ?? id) !== id : plays || detour;
    return kind === 'challenge' && !ended && !isElsewhere ? step : null;
  }

  /** The moment from which everybody tries it, also where the class has gone on; none where there is nothing to try. */
  get start() {
    const {step, isSolved: solved, desk} = this;
    return step && !solved && !desk.model.question ? {branch: desk.model.screen.branch, ...step.end} : undefined;
  }

  get isSolved() {
    return Boolean(this.step) && this.desk.model.you?.solved === this.step?.id;
  }

  /** As long as somebody tries, the record begins with the challenge, and the server is asked again; called whenever the page is
   * drawn. */
  async watch() {
    const {step, desk} = this;
    const tries = step && desk.follower?.exploring;
    if (!tries) Object.assign(this, {again: {}, problem: '', way: null, offered: null});
    if (desk.ctx.story) desk.ctx.story.runsOn = Boolean(tries);
    judgeFrom(desk.ctx.playhead, tries ? step.end.seq : 0, this.again);
    if (this.asking || !step || this.isSolved || !desk.follower?.exploring) return;
    this.asking = true;
    await this.ask(step.id);
    await new Promise(over => {
      setTimeout(over, ASK);
    });
    this.asking = false;
    desk.draw();
  }

  /** @param {string} step */
  async ask(step) {
    const {ctx, follower} = this.desk;
    const {store} = ctx;
    if (!follower?.isAlone || (follower.device && !isHere(store.room.id))) return; // the class's room is still shown
    try {
      const own = await follower.device?.tried(store, this.step?.challenge?.lesson ?? '', step);
      if (own) Object.assign(this, {problem: own.problem, way: own.back, again: own.again, offered: own.moves});
      if (own && !own.journal) return;
      const body = own ? `{"journal":${own.journal}}` : JSON.stringify({branch: store.branch});
      const told = await fetchJson(`/api/classes/${this.id}/steps/${step}/verdict`, {method: 'POST', body});
      Object.assign(this, {
        problem: told.problem,
        way: told.back,
        again: told.again ?? {},
        offered: told.moves ?? own?.moves ?? null,
      });
      if (told.coming) await this.leapTo(told.coming);
    } catch (error) {
      const refused = /** @type {any} */ (error);
      Object.assign(this, {problem: refused.code ? refused.message : '', offered: null});
    }
  }

  /** Once the student's story has been told, nobody waits for a goal that is only a matter of time. @param {number} time */
  async leapTo(time) {
    const {playhead} = this.desk.ctx;
    const player = playhead.roomPlayer;
    const isIdle =
      playhead.following && playhead.playing && !playhead.activity.isWaiting && this.desk.follower?.isAlone;
    if (!player || !isIdle || player.hasOwnStory) return;
    if (await player.leapTo(view => view.time >= time)) player.cancel();
  }

  /** Asked at the press, because a condition may hold for less time than lies between two verdicts. @param {string} move */
  async offers(move) {
    if (this.step) await this.ask(this.step.id);
    return this.offered?.includes(move) ?? true;
  }

  /** To the last moment from which the goal can be reached. */
  async returnToSolvable() {
    const {actions, connection, store} = this.desk.ctx;
    if (!this.way) return;
    await connection.send({type: 'fork', at: {branch: store.branch, ...this.way}}).then(
      () => {
        this.way = null;
      },
      error => actions.notice(actions.explain(error)),
    );
    this.desk.draw();
  }
}
