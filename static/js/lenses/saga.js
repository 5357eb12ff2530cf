/** How a saga is drawn: balances that everybody sees, and what became of each participant's step. */

import board from './saga/board.js';
import {compensationLens, partIn, withoutEcho} from './shared/compensation/lens.js';
import {saga as situation} from './shared/compensation/situations.js';

/** That a step was taken back, or its account is free again. */
const ANSWERS = ['Compensated', 'Released'];

/** What came of a step. @type {Record<string, import('../types.js').NodeSign['sign']>} */
const OUTCOMES = {done: 'done', kept: 'done', refused: 'undone', compensated: 'back'};

/** @type {import('../types.js').MakeLens} */
export default base => {
  const shared = compensationLens(
    base,
    account => account,
    'Stepped',
    s => OUTCOMES[partIn(s, s.steps)?.status],
  );
  return {
    ...shared,
    story: (run, {plain}) => [...withoutEcho(plain(run), run), ...repeatedStep(run)],
    conclusions: shipped => shipped.saga,
    ...board,
    situation,
    message(m) {
      const look = shared.message(m);
      return ANSWERS.includes(m.type) ? {...look, reply: true} : look;
    },
    signs: (s, here) => [
      ...shared.signs(s, here),
      ...(s.pending
        ? [{sign: /** @type {'flag'} */ ('flag'), title: here.i18n.t('note.saga.pending', {txn: s.pending})}]
        : []),
    ],
  };
};

/** Why a step that a restarted coordinator asks for again is not done twice, in the words of its rule.
 * @param {import('../figure/story/run.js').Run} run @returns {import('../figure/story/types.js').Cue[]} */
function repeatedStep(run) {
  const event = run.events.find(({why}) => why.some(([rule]) => rule === 'step-again'));
  if (!event || !run.all('recovered').length) return [];
  return [
    {from: event.time, key: '', params: {}, phase: 'story', event: event.seq, subject: [event.node], board: true},
  ];
}
