/** Builds the shapes of one frame of the tree, from the bottom layer up. Messages are drawn separately. */

import {group} from '../ring/marks.js';
import {clientShapes, glowOfClients, remarkOnBench} from './shapes-clients.js';
import {groundOfServers, serverShapes, wordsOfServers} from './shapes-servers.js';
import {branchShapes, tieShapes, watchShapes, znodeShape} from './shapes-znodes.js';

/** @import {Shape} from '../board/shapes.js' */
/** @import {Layout, Shot} from './types.js' */
/** Znodes can be opened if the picture `isOperable`, and clients and servers pressed if it `hasSwitches`. One that `isOnStage`
 * is not beside a ring, which has the same clients.
 * @typedef {{isOperable?: boolean, hasSwitches?: boolean, isOnStage?: boolean}} Use */

/** @param {string} key @param {(Shape|null)[]} shapes */
const mute = (key, shapes) => group({key, 'aria-hidden': 'true', class: 'zt-mute'}, shapes);

/** Rows that scroll are cut off at the edges, and their scroller speaks for them. @param {Layout} layout @param {Shape[]} shapes @returns {Shape} */
function rowArea({scrolls, top, bottom, width}, shapes) {
  if (!scrolls) return group({key: 'rows'}, shapes);
  const height = Math.max(1, bottom - top);
  return [
    'svg',
    {key: 'rows', y: top, width, height, viewBox: `0 ${top} ${width} ${height}`, 'aria-hidden': 'true'},
    ...shapes,
  ];
}

/** @param {Shot} shot @param {Layout} layout @param {Use} [use] @returns {Shape[]} */
export const pictureShapes = (shot, layout, use = {}) => [
  mute('ground', [...groundOfServers(shot, layout), ...glowOfClients(layout)]),
  rowArea(layout, [
    mute('lines', [...branchShapes(layout), ...tieShapes(shot, layout)]),
    group(
      {key: 'znodes'},
      layout.rows.map(row => znodeShape(row, layout, use)),
    ),
    mute('watches', watchShapes(shot, layout)),
  ]),
  group({key: 'clients'}, clientShapes(layout, use)),
  group({key: 'servers'}, serverShapes(shot, layout, use)),
  mute('words', [...wordsOfServers(shot, layout), remarkOnBench(shot, layout)]),
];
