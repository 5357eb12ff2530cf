/** What is said of a patient client's second try, whose operation has the field `again`. */

import {tryMark} from '../values.js';

/** @import {Fields, Sentence} from '../../types.js' */
/** @import {Applied} from '../../figure/story/run.js' */

/** The rules by which a server knows a request that it has had before. */
const RECOGNISES = ['already-executed', 'already-in-log', 'already-proposed', 'already-answered', 'already-running'];

/** The opening of its story, which gives a write its new name. @param {{client: string, op: Fields}} request @returns {Sentence} */
export const secondTry = ({client, op}) => ({
  key: tryMark(op) ? 'conclusion.ask.second-try.named' : 'conclusion.ask.second-try',
  params: {client, op},
});

/** That the server which has answered a second try knew the request already; or null.
 * @param {{all: (...rules: string[]) => {node: string, data: Fields}[]}} run
 * @param {Pick<Applied, 'data'>|undefined} answer @returns {Sentence|null} */
export function recognised(run, answer) {
  const {op, server, result} = answer?.data ?? {};
  if (!op?.again || op.op === 'get') return null;
  const {client, serial} = op;
  const isKnown = run
    .all(...RECOGNISES)
    .some(({node, data}) => node === server && data.client === client && data.serial === serial);
  if (!isKnown) return null;
  const params = {client, server, op: {...op, again: false}, isCommitted: result === 'committed'};
  return {key: op.op === 'transfer' ? 'conclusion.duplicate.transfer' : 'conclusion.duplicate', params};
}
