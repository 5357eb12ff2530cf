/** The selected znode as a server has it. It is fetched again when that server's tree has changed, or another moment is shown. */

import {answered} from '../../core/api.js';
import {Latest} from '../../core/latest.js';
import {ask} from '../../core/server.js';

/** @typedef {{path: string, node: import('../../types.js').Fields|null, side?: string, status: string}} Answer */

const PAUSE_MS = 700;

/** Where the routes for the znodes of the branch shown are. @param {import('../../types.js').Ctx} ctx */
export const znodesUrl = ({store}) => `${store.branchUrl(store.branch)}/znodes`;

/** The query for the moment shown: none for the present. @param {import('../../types.js').Ctx} ctx @param {import('../../types.js').Shown} shown
 * @returns {Record<string, string>} */
export const momentQuery = ({store}, {live, seq}) => (live || seq >= store.head ? {} : {seq: String(seq)});

/** Rejects with the server's sentence, in the page's language. The page's secret shows the room whether it drives.
 * @param {import('../../types.js').Ctx} ctx @param {string} url with a query */
export async function fetchZnodes({i18n, connection}, url) {
  const response = await ask(`${url}&lang=${i18n.lang()}`, {headers: {'Quorumscope-Page': connection.page}});
  return answered(response);
}

export class Source {
  /** @param {(url: string) => Promise<Answer>} fetchJson @param {() => void} onAnswer */
  constructor(fetchJson, onAnswer) {
    this.fetchJson = fetchJson;
    /** @type {Answer|null} */ this.answer = null;
    this.chosen = '/';
    this.base = '';
    this.query = '';
    this.failed = '';
    this.latest = new Latest(() => this.load(), onAnswer, PAUSE_MS);
  }

  /** @param {string} path @param {string} base where the branch's znodes are @param {Record<string, string>} query server, beside, seq
   *  @param {string} moment where it changes, the znode is fetched again */
  want(path, base, query, moment) {
    const isOther = path !== this.chosen;
    Object.assign(this, {chosen: path, base, query: new URLSearchParams(query).toString()});
    this.latest.want(`${base} ${this.query} ${moment} ${path}`, isOther);
  }

  /** @param {string} path */
  answerAt(path) {
    return this.answer?.path === path ? this.answer : null;
  }

  async load() {
    try {
      const answer = await this.fetchJson(
        `${this.base}?${this.query}&${new URLSearchParams({path: this.chosen, limit: '0'})}`,
      );
      // The room can be ahead of the picture, in which this server has not crashed yet.
      if (answer.status !== 'crashed') this.answer = answer;
      this.failed = '';
    } catch (error) {
      this.failed = /** @type {Error} */ (error).message;
    }
  }
}
