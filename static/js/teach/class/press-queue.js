/** Sends the lead's presses one after the other. Each names the turn that the page saw, so the server ignores one that is
 * repeated, or that another device has overtaken. */

import {DoubleTap, NEXT_TURN} from '../../core/double-tap.js';

/** As in app/teach/classes/presses.py.
 * @typedef {'next'|'back'|'jump'|'next-part'|'reveal'|'ask-again'|'dismiss'|'return'|'live'} Way */

/** A press waits this long for a connection. After that, nobody expects anything to come of it. */
export const EXPIRY_MS = 10_000;

/** Whether the class is in a detour or the live cluster. @param {import('./wire.js').Says['class']} everybody */
const isAway = ({isLive, detour}) => Boolean(isLive || detour);

export class PressQueue {
  /** @param {import('./line.js').ClassLine} line
   * @param {(way: Way) => (() => unknown)|undefined} inStory what a press does in a detour's story, if it belongs there
   * @param {(key: string) => void} say shows why a press has not counted */
  constructor(line, inStory, say) {
    this.line = line;
    this.say = say;
    this.inStory = inStory;
    /** @type {Promise<boolean>|null} the last press, until it has been carried out */ this.last = null;
    /** A clicker's double press on the way back must not reveal the vote that waits there. */
    this.guard = new DoubleTap(say);
    /** The class's turn when the latest press began to be carried out. */
    this.turnBeforePress = this.turn;
  }

  get turn() {
    return this.line.model.everybody?.turn;
  }

  /** @param {Way} way @param {string} [screen] the id to jump to
   * @returns {Promise<boolean>} whether the presses that wait behind it still count. They do not if the class has not moved,
   * or has come to a vote, which nobody means to reveal unseen */
  press(way, screen = '') {
    // The screens show where a press has led before it is stored and acknowledged. A press that follows that is meant.
    const seen = this.turn;
    const carryOutIf = async (/** @type {boolean} */ hasMoved) => {
      const counts = hasMoved || (seen !== this.turnBeforePress && seen === this.turn);
      if (!counts) this.say('class.clicker.dropped');
      return counts && this.carryOut(way, screen);
    };
    const done = this.last?.then(carryOutIf) ?? this.carryOut(way, screen);
    const last = done
      .catch(() => false)
      .finally(() => {
        if (this.last === last) this.last = null;
      });
    this.last = last;
    return done;
  }

  /** @param {Way} way @param {string} screen */
  async carryOut(way, screen) {
    const {model} = this.line;
    if (!model.lead.lecture) await this.nextPosition();
    const {lecture} = model.lead;
    this.turnBeforePress = this.turn;
    if (!lecture || model.everybody.ended) {
      this.say('class.clicker.dropped');
      return false;
    }
    if (way === 'next' && this.guard.remainingMs('reveal') && !this.guard.admits('reveal')) return false;
    const inStory = this.inStory(way);
    if (inStory) return (await inStory()) !== false;
    const wasAway = isAway(model.everybody);
    const isTaken = await this.toServer(way, screen);
    const isBackAtVote = wasAway && !isAway(model.everybody) && model.everybody.question?.phase === 'open';
    if (isBackAtVote) this.guard.admits(NEXT_TURN);
    const {lacksAnswers, working} = model.lead.lecture ?? lecture;
    return isTaken && !model.everybody.warning && (way === 'back' || !(lacksAnswers || working.length));
  }

  /** @param {Way} way */
  toServer(way, screen = '') {
    return this.deliver({way, screen, turn: this.line.model.lead.lecture?.turn ?? 0});
  }

  /** Sends a press again after a lost connection. If the second copy is stale, the first has usually arrived.
   * @param {{way: Way, screen: string, turn: number}} press @returns {Promise<boolean>} false if another device came first */
  async deliver(press) {
    try {
      return !(await this.line.press(press)).stale;
    } catch (/** @type {any} */ error) {
      if (error.code !== 'offline' || !(await this.nextPosition())) throw error;
      await this.deliver(press);
      return true;
    }
  }

  /** @returns {Promise<boolean>} whether the server has told the position in time */
  nextPosition() {
    return new Promise(resolve => {
      const end = (/** @type {boolean} */ hasCome) => {
        clearTimeout(timer);
        leave();
        resolve(hasCome);
      };
      const timer = setTimeout(end, EXPIRY_MS, false);
      const leave = this.line.model.subscribe(what => what === 'lead' && end(true));
    });
  }
}
