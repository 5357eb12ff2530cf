/** Which part a small picture shows when nobody directs it: the board once the machines hold something, and else the ring. */

import {Moment} from '../../lenses/shared/boards/moment.js';

/** @param {import('../../types.js').Ctx} ctx @param {number} seq of the last event that the picture will show */
export function holdsAnything({store, lens, i18n}, seq) {
  const view = store.viewAt(seq);
  const board = view && lens.board?.(new Moment(view, lens, view.time, i18n, store), null);
  return Boolean(board?.rows.some(({cells}) => Object.keys(cells).length));
}
