/** How TCC is drawn. Its board and phases are in tcc/board.js. */

import board from './tcc/board.js';
import {compensationLens, partIn, withoutEcho} from './shared/compensation/lens.js';
import {tcc as situation} from './shared/compensation/situations.js';

/** What came of a reservation. @type {Record<string, import('../types.js').NodeSign['sign']>} */
const OUTCOMES = {committed: 'done', 'rolled-back': 'back', suspended: 'undone'};

/** @type {Record<string, {tag?: string, reply?: boolean}>} */
const LOOKS = {Cancel: {tag: 'X'}, Finished: {reply: true}};

/** @type {import('../types.js').MakeLens} */
export default base => {
  const shared = compensationLens(
    base,
    account => account.available,
    'Tried',
    s => OUTCOMES[partIn(s, s.fence)],
  );
  return {
    ...shared,
    story: (run, {plain}) => withoutEcho(plain(run), run),
    conclusions: shipped => shipped.tcc,
    ...board,
    situation,
    message: m => ({...shared.message(m), ...LOOKS[m.type]}),
  };
};
