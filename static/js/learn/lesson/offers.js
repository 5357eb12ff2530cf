/** What a challenge's large buttons and forms ask the cluster. A room's own requests, such as x=1, are no part of its story. */

import {clientName} from '../../core/words.js';
import {invitation} from '../../lenses/invitations.js';
import {ASKS} from '../../room/actions/common.js';

/** @import {Challenge, Ctx, Invitation} from '../../types.js' */
/** @typedef {{client: string, op: string, key?: string, value?: string}} Asked */

/** A request that names no server. Choosing one is often the task. */
const TO_ANY_SERVER = /^request (?!.* (?:at|on) )[\w .+-]+$/;
/** The row has three places, and one is left for a fault. */
const MOST_REQUESTS = 2;

export class Offers {
  /** @param {Ctx} ctx @param {Challenge} challenge @param {boolean} isExam */
  constructor(ctx, {solution}, isExam) {
    this.ctx = ctx;
    this.solution = isExam ? [] : solution.flatMap(part => part.do);
    const isAnswer = this.solution.every(text => text.startsWith('request '));
    /** Those of the solution that get a button, unless they are all of it. */
    this.requests = isAnswer ? [] : [...new Set(this.solution.filter(text => TO_ANY_SERVER.test(text)))];
  }

  /** Whether one of the room's commands belongs here. @param {string} text */
  fits(text) {
    return !ASKS.test(text) || this.solution.some(mine => mine.startsWith(`${text} at `));
  }

  /** @returns {Invitation[]} */
  get invitations() {
    return this.requests
      .slice(0, MOST_REQUESTS)
      .map((text, i) =>
        invitation(`task-${i + 1}`, 'ask', () => [text], {params: () => this.inWords(this.read(text))}),
      );
  }

  /** @param {string} text @returns {Asked} */
  read(text) {
    const [, client, op, ...words] = text.split(' ');
    /** @type {string[]} */ const names = this.ctx.lens.described.operations?.[op] ?? [];
    return {client, op, ...Object.fromEntries(names.map((name, i) => [name, words[i]]))};
  }

  /** As the stage names the client and the message. @param {Asked} asked */
  inWords({client, op, key, value}) {
    const {i18n} = this.ctx;
    const words = `pill.client.ClientRequest.${op}`;
    return {
      who: clientName(client, i18n),
      what: i18n.has(words) ? i18n.t(words, {key, value}) : [op, key, value].filter(Boolean).join(' '),
    };
  }

  /** What a form begins with: the task's request, or else the one that this client made last.
   * @param {string} [client] @returns {Partial<Asked>} */
  preset(client) {
    const {playhead, lens} = this.ctx;
    const own = this.requests.map(text => this.read(text)).find(one => one.client === (client ?? one.client));
    const {op, key, value} =
      playhead.shown.view?.nodes[client ?? '']?.services[lens.client]?.state.answers?.at(-1) ?? {};
    return own ?? {client, op, key, value};
  }
}
