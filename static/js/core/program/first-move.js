/**
 * The round that begins on a site's front page. Each click that it can begin with is recorded (app/site/begun.py), and its story
 * is told as a room would tell it, while the program starts. The program takes over for the verdict, or for the next move.
 */

import {BRANCH, BegunLine} from './begun.js';

/** `events` follow the room's beginning, up to `now`; the command has made those up to `seq`, and `make` is the room with it.
 * @typedef {{events: any[][], seq: number, now: number, make: any}} Move */

/** The virtual time that a step of a story reaches, as in app/rooms/story.py.
 * @param {import('../../figure/story/types.js').Step} step @param {number} now @param {number} seconds of wall time */
function timeAfter({start, legs}, now, seconds) {
  let time = Math.max(now, start);
  for (const [end, speed] of legs.filter(([end]) => time < end)) {
    const reach = Math.min(end, time + Math.max(1, Math.round(seconds * speed * 1e6)));
    seconds -= (reach - time) / speed / 1e6;
    time = reach;
    if (reach < end) break;
  }
  return time;
}

export class FirstMoveLine extends BegunLine {
  /** @type {{teller: string, steps: any[], count: number, holds: boolean}|null} */ story = null;
  /** The number of commands that it has played. */
  given = 0;

  /** Like a socket, it never answers within the frame that asks. @param {string} text */
  send(text) {
    setTimeout(() => this.hear(text));
  }

  /** @param {string} text */
  hear(text) {
    const message = JSON.parse(text);
    const done = this.taking ? null : this.answer(message);
    if (done) this.say({type: 'ok', id: message.id, ...done});
    else super.send(text);
  }

  /** The fields of its `ok`, or null if the recording cannot answer. @param {any} message */
  answer({type, text, steps, count, seconds}) {
    const {run, given} = this;
    const move = type === 'command' && !given && this.begun?.moves?.[text];
    if (run && move) return this.adopt(run, move);
    if (!run || !given) return null;
    if (type === 'ahead') return {seq: this.next, now: run.now, events: run.events.slice(this.next), news: true};
    if (type !== 'tell') return null;
    this.hold(steps.length || seconds > 0 ? {steps, count, holds: seconds > 0} : null);
    return {};
  }

  /** @param {import('./begun.js').Run} run @param {Move} move */
  adopt(run, {events, seq, now, make}) {
    Object.assign(this.begun ?? {}, {make});
    Object.assign(run, {events: [...run.events, ...events], now});
    const made = run.events.slice(this.next, seq);
    Object.assign(this, {next: seq, given: 1});
    this.say({type: 'events', branch: BRANCH, now: this.now, events: made});
    this.hold({steps: [], count: 0, holds: true});
    return {branch: BRANCH, seq};
  }

  /** @param {{steps: any[], count: number, holds: boolean}|null} story */
  hold(story) {
    this.story = story && {...story, teller: 'v1'};
    this.tell(this.playing);
  }

  transport() {
    return {...super.transport(), story: this.story};
  }

  /** @param {number} goneMs @param {number} usual */
  timeAfter(goneMs, usual) {
    if (!this.story?.holds) return usual;
    const step = this.story.steps.at(-1);
    return step ? timeAfter(step, this.now, goneMs / 1000) : this.now;
  }
}
