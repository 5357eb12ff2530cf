/** What a frame of the ring outlines, leaves out, and keeps from a lens while a question is open. */

import assert from 'node:assert/strict';
import {test} from 'node:test';

import './document.js';
import {shotOf} from '../../static/js/figure/ring/shot.js';
import {NO_PLOT, i18n, lensOf, viewOf} from './hand-made.js';

const LENS = lensOf('any', base => base);
const CELLS = [
  {key: '1', look: 'solid'},
  {key: '2', look: 'solid'},
  {key: '3', look: 'empty'},
];
const shot = ({lens, more, position, absent}) =>
  shotOf({
    ...{i18n, absent, lens: {...LENS, ...lens}, players: {}, requests: {}, timingOut: [], names: {}},
    cast: {clients: []},
    view: viewOf(LENS, [{}, {}, {}], more),
    position: {...NO_PLOT, subject: [], cells: [], ...position},
  });

test('the cells that a sentence names are outlined, unless they are empty or the lens has chosen its own', () => {
  const outlined = cells => {
    const shelves = () => ({servers: {n1: {role: [], cells}, n2: {role: [], cells: CELLS}}});
    const {servers} = shot({
      lens: {shelves},
      position: {
        cells: [
          ['n2', '1'],
          ['n2', '3'],
        ],
      },
    });
    return servers.flatMap(({id, shelf}) => shelf.cells.flatMap(it => (it.decides ? `${id} ${it.key}` : [])));
  };
  assert.deepEqual([outlined(CELLS), outlined([{key: '2', decides: true}])], [['n2 1'], ['n1 2']]);
});

test('while a question is open, the lens is not told how the story ends', () => {
  const remark = flags =>
    shot({lens: {...flags, shelves: (_, {ending}) => ({servers: {}, remark: ending})}, position: {ending: 'end'}})
      .shelves.remark;
  assert.deepEqual([{}, {isUnconcluded: true}, {hidesCounts: true}].map(remark), ['end', null, null]);
});

test('an absent server has no side and no link, and a link to a server on no side is drawn', () => {
  const {servers, sides, cutLinks} = shot({
    absent: ['n3'],
    more: {
      sides: 'n1|n3',
      network: {
        cut: [
          ['n1', 'n2'],
          ['n2', 'n3'],
          ['n2', 'n1'],
        ],
      },
    },
  });
  assert.deepEqual(
    [servers.map(it => it.id), sides, cutLinks],
    [
      ['n1', 'n2'],
      [],
      [
        ['n1', 'n2'],
        ['n2', 'n1'],
      ],
    ],
  );
});

test('a server outside the configuration is spare unless it has crashed', () => {
  const {servers} = shot({lens: {isOutsider: id => id !== 'n1'}, more: {down: ['n3']}});
  assert.deepEqual(
    servers.map(it => it.isSpare),
    [false, true, false],
  );
});
