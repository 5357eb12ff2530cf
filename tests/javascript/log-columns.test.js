/** Which positions of the logs a story shows, and where they are folded. */

import assert from 'node:assert/strict';
import {test} from 'node:test';

import {seatingFor} from '../../static/js/figure/ring/cast-seats.js';
import {layOut} from '../../static/js/figure/ring/layout.js';
import {committedLabels, committedShapes} from '../../static/js/figure/ring/ruling.js';
import {shelfShapes} from '../../static/js/figure/ring/shelf.js';
import raft from '../../static/js/lenses/raft.js';
import {Moment} from '../../static/js/lenses/shared/boards/moment.js';
import {linedPositions} from '../../static/js/lenses/shared/leaders/positions.js';
import {NO_PLOT, i18n, lensOf, viewOf} from './hand-made.js';

const RAFT = lensOf('raft', raft, {groups: [['', ['role', 'currentTerm']]]});
const WRITE = {op: 'put', key: 'x', value: 8, client: 'c1', serial: 1};
const ROLES = {'*': 'leader', '†': 'follower', '': 'follower'};

/** “1111w2* 1111†” has two logs. A digit is a no-op's term, and `w` a write of term 1. `*` leads, and `†` has crashed. */
function viewFrom(text, seq) {
  const logs = text.split(' ').map(word => /(\w*)(.?)/.exec(word));
  const states = logs.map(([, entries, sign]) => {
    const log = [...entries].map(it => (it === 'w' ? {term: 1, command: WRITE} : {term: Number(it)}));
    return {role: ROLES[sign], currentTerm: log.at(-1)?.term ?? 1, commitIndex: 0, log};
  });
  return {...viewOf(RAFT, states, {down: logs.flatMap(([, , sign], i) => (sign === '†' ? `n${i + 1}` : []))}), seq};
}

/** The shelves at each moment of a story. A follower knows only the moments so far. */
function film(moments, {spare = 1, pointed = [], isFollower = false} = {}) {
  const views = moments.map(viewFrom);
  const rests = views.map(view => ({view, named: {}, pointed}));
  return views.map((view, i) => {
    const outline = {opening: views[0], rests: isFollower ? rests.slice(0, i) : rests, spare};
    const moment = new Moment(view, RAFT, view.time, i18n, {range: () => []});
    return RAFT.shelves(moment, {...NO_PLOT, opening: views[0], outline});
  });
}

const keysOf = ({servers}) => servers.n1.cells.map(it => (it.isAfterFold ? '…' : '') + it.key).join(' ');

test('a story keeps its columns, and only the one after a fold follows the newest entry', () => {
  const crash = ['1111* 1111', '1111w† 1111w', '1111w† 1111w2*'];
  for (const [name, moments, options, columns] of [
    ['an empty log', ['* '], {}, ['1 2 3']],
    ['at rest', ['1111* 1111'], {}, ['3 4 5']],
    ['a step that adds nothing', ['1111* 1111'], {spare: 0}, ['2 3 4']],
    ['a write and an election', crash, {}, ['4 5 6', '4 5 6', '4 5 6']],
    ['the same for a follower', crash, {spare: 2, isFollower: true}, ['4 5 6', '4 5 6', '4 5 6']],
    ['a crashed leader’s no-op', ['1111 1111w3† 1111'], {spare: 0}, ['4 5 6']],
    ['three elections', ['1111w', '1111w2*', '1111w23*', '1111w234*'], {}, ['5 6 7', '5 6 7', '5 6 7', '5 6 …8']],
    ['two leaders', ['111111111* 11112*'], {}, ['5 6 …9']],
    ['a step that points far back', ['11111111*'], {pointed: [[2], [8]]}, ['2 3 …8']],
  ])
    assert.deepEqual(film(moments, options).map(keysOf), columns, name);
});

test('a log that ends in a fold says where', () => {
  const [{servers}] = film(['111111111* 11112* 1111111']);
  assert.equal(servers.n3.cells[2].foot, 'shelf.ends(board.index(7 7))');
});

test('lined up, the shelves’ positions are filled up with the newest', () => {
  assert.deepEqual(linedPositions([2, 3, 12], 12), [2, 3, 8, 9, 10, 11, 12]);
  assert.deepEqual(linedPositions([3, 4, 5], 4), [1, 2, 3, 4, 5]);
});

function framed({servers: held, ...shelves}, picture) {
  const servers = Object.entries(held).map(([id, shelf]) => ({id, status: 'up', shelf}));
  const seating = seatingFor({servers: Object.keys(held), clients: []}, [], []);
  const shot = {picture, servers, shelves, seating, clients: [], majority: null, sides: [], cutLinks: []};
  return {shot, layout: layOut(shot, 390, 484)};
}

test('a phone draws the newest entry and the fold, in the ring and lined up', () => {
  const [shelves] = film(['111111111111* 112* 11']);
  for (const picture of ['ring', 'lined']) {
    const {shot, layout} = framed(shelves, picture);
    const {cells} = layout.seats.n1;
    assert.ok(cells[3] && cells[4] && cells[12], picture);
    assert.match(JSON.stringify(shelfShapes(shot.servers[0], shot, layout)), /"data-fold":"after 4"/);
  }
});

test('“committed” stands only under committed entries, and left of the line', () => {
  const LOOKS = {c: 'pale', o: 'dashed', '.': 'empty'};
  function labelUnder(...rows) {
    const shelfOf = row => {
      const cells = [...row].map((it, i) => ({key: `${i + 1}`, text: 'x=1', look: LOOKS[it]}));
      return {role: [], cells, log: cells};
    };
    const servers = Object.fromEntries(rows.map((row, i) => [`n${i + 1}`, shelfOf(row)]));
    const {shot, layout} = framed({servers, committed: 'committed', columns: ['1', '2', '3']}, 'lined');
    const [{places, width}] = committedLabels(shot, layout);
    const seats = Object.entries(layout.seats);
    const owners = places.map(({x, y}) => {
      const [id, {cells}] = seats.findLast(([, seat]) => seat.y < y);
      return `${id} ${Object.keys(cells).findLast(key => cells[key].x < x + width / 2)}`;
    });
    return [...new Set(owners), committedShapes(shot, layout).length];
  }
  assert.deepEqual(labelUnder('cc.', 'c..', 'cco'), ['n3 2', 'n2 1', 'n1 2', 1]);
  assert.deepEqual(labelUnder('c..', 'o..', 'oc.'), ['n1 1', 1]);
  assert.deepEqual(labelUnder('o..', 'o..', '...'), [0]);
});
