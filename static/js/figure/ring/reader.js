/** Creates the table that describes the ring's servers to screen readers. */

import {BoardReader} from '../board/reader.js';
import {readingOf} from '../stage/reading.js';

/** @param {import('../../types.js').Ctx} ctx of one stage @param {() => string[]} remarks what the picture shows besides the table
 * @param {(id: string) => void} [open] opens a node's menu */
export const readerOf = (ctx, remarks, open = () => {}) =>
  new BoardReader(ctx, {
    open,
    followed: () => (ctx.beat && ctx.direction) ?? ctx.narrator?.narrationOf(ctx.lens.service) ?? {},
    readingOf: (_ctx, shown, found, held) => readingOf(ctx, shown, found, held, remarks()),
  });
