/** The tree without its servers, beside a stage that shows the ring. Styles give it its size, and choose a list of
 * znodes where the drawing has no room. */

import {h, replace} from '../../core/dom.js';
import {Drawing} from './drawing.js';
import {prepare} from './lens.js';
import {nameOfSession} from './model.js';
import {modelAt} from './models.js';
import {rowsOf} from './rows.js';
import {dataText, shortPath} from './spelling.js';
import {shownData} from './znodes.js';
import {notesIn} from './words.js';

/** @import {Ctx, Mounted} from '../../types.js' */

const MAX_LISTED_ROWS = 6;

/** The znodes that have data or no children, the most important first. @param {HTMLElement} list @param {Ctx} ctx
 * @param {import('../../types.js').Shown} shown */
function drawList(list, ctx, {view, playing}) {
  if (!view) return;
  const model = modelAt(ctx, view);
  const comparesAll = !playing && ctx.direction?.topics?.includes('servers');
  replace(list, `${view.seq} ${comparesAll} ${ctx.i18n.lang()}`, () => {
    const notesOf = notesIn(model, ctx.i18n, {comparesAll});
    return rowsOf(model, MAX_LISTED_ROWS)
      .filter(({path, state, data, children}) => !state && !path.startsWith('/zookeeper/') && (data || !children))
      .sort((a, b) => a.priority - b.priority)
      .flatMap((row, i) => {
        const owner = row.owner ? nameOfSession(model, row.owner) : '';
        const words = [shownData(row) && dataText(row.data), owner, ...notesOf(row)]
          .filter(Boolean)
          .join(ctx.i18n.comma);
        return [i ? ' · ' : '', h('b', {}, [shortPath(row.path)]), ` ${words}`];
      });
  });
}

/** @param {HTMLElement} root @param {Ctx} ctx @returns {Mounted} */
export function mountInset(root, ctx) {
  root.classList.add('zt-inset');
  const drawing = new Drawing(root, ctx);
  const list = root.appendChild(h('p', {class: 'zt-list'}));
  const space = {width: 0, height: 0, em: 16, isBare: true};
  const resized = new ResizeObserver(() => {
    const em = parseFloat(getComputedStyle(root).fontSize) || space.em;
    Object.assign(space, {width: root.clientWidth, height: root.clientHeight, em});
    ctx.playhead.changed({size: true});
  });
  prepare(ctx).then(
    () => resized.observe(root),
    () => {}, // offline: the ring does without it
  );
  return {
    ticks: true,
    draw(shown) {
      drawing.draw(shown, space);
      if (space.width) drawList(list, ctx, shown);
    },
  };
}
