import assert from 'node:assert/strict';
import test from 'node:test';
import {bandOutline} from '../../static/js/figure/ring/band.js';
import {boxAround, gapBetween, grown, isInside, overlaps} from '../../static/js/figure/ring/geometry.js';
import {labelsOf} from '../../static/js/figure/ring/labels.js';
import {seatingFor} from '../../static/js/figure/ring/cast-seats.js';
import {clockBoxes} from '../../static/js/figure/ring/clocks.js';
import {layOut} from '../../static/js/figure/ring/layout.js';
import {routeOf} from '../../static/js/figure/ring/routes.js';
import {shortened, widthOf} from '../../static/js/figure/ring/text.js';

const shorter = {request: [], answer: []};
const clientOf = id => ({id, name: id, request: [{text: 'write x=8'}], answer: [{text: 'waiting'}], shorter});
const ROOMS = {laptop: [1366, 472], desk: [960, 472], phone: [390, 484]};
const SIZES = [3, 4, 5, 6, 7];

const idsOf = count => Array.from({length: count}, (_, i) => `n${i + 1}`);
const subsetsOf = ids => Array.from({length: 2 ** ids.length}, (_, bits) => ids.filter((_, i) => bits & (1 << i)));

function shotOf(count, {marks = {}, ...more} = {}) {
  const cellsOf = id => ['4', '5', '6'].map(key => ({key, text: 'x=8', look: 'pale', ...(key === '5' && marks[id])}));
  const shot = {
    picture: 'ring',
    servers: idsOf(count).map(id => ({id, status: 'up', shelf: {cells: cellsOf(id), role: [{text: 'FOLLOWING'}]}})),
    clients: [clientOf('c1')],
    shelves: {hasLabels: false},
    majority: null,
    sides: [],
    cutLinks: [],
    ...more,
  };
  const order = {servers: idsOf(count), clients: shot.clients.map(({id}) => id)};
  return {...shot, seating: seatingFor(order, [], [shot.sides])};
}

function forEachRing(check) {
  for (const [name, room] of Object.entries(ROOMS))
    for (const count of SIZES) check(count, room, `${count} on a ${name}`);
}

function crosses(a, b, c, d) {
  const turn = (p, q, r) => (q.x - p.x) * (r.y - p.y) > (q.y - p.y) * (r.x - p.x);
  return turn(a, b, c) !== turn(a, b, d) && turn(c, d, a) !== turn(c, d, b);
}

const crossingsOf = (route, wall) =>
  route.slice(1).flatMap((to, i) => wall.slice(1).filter((end, j) => crosses(route[i], to, wall[j], end))).length;

test('each width has its geometry, and a wall of 1080p has text of 24 px', () => {
  for (const [name, room] of Object.entries(ROOMS)) assert.equal(layOut(shotOf(5), ...room).geometry, name);
  assert.ok(layOut(shotOf(5), 1920, 860).sizes.labelType >= 24);
});

test('servers are lined up where a ring cannot be read', () => {
  assert.ok(layOut(shotOf(5), 390, 300).isLined);
  assert.ok(layOut(shotOf(7, {shelves: {hasLabels: true}}), ...ROOMS.phone).isLined);
  assert.ok(!layOut(shotOf(7), ...ROOMS.phone).isLined);
});

test('shelves stay in the picture and apart, and every role has a place', () => {
  forEachRing((count, [width, height], what) => {
    for (const picture of ['ring', 'lined'])
      for (const hasLabels of [false, true]) {
        const shot = shotOf(count, {picture, shelves: {hasLabels}});
        const layout = layOut(shot, width, height);
        const cards = Object.values(layout.seats).map(({card}) => card);
        for (const card of cards) {
          assert.ok(card.left >= 0 && card.top >= 0 && card.right <= width && card.bottom <= height, what);
          assert.equal(cards.filter(other => overlaps(card, other)).length, 1, what);
        }
        const roles = labelsOf(shot, layout).placed.filter(({kind}) => kind === 'role');
        assert.equal(roles.length, count, `${what}, ${picture}`);
      }
  });
});

test('the band holds its members, and no outsider', () => {
  forEachRing((count, room, what) => {
    const layout = layOut(shotOf(count), ...room);
    for (const members of subsetsOf(idsOf(count)).filter(it => 2 * it.length > count)) {
      const outline = bandOutline(members, layout);
      const inside = idsOf(count).filter(id => isInside(layout.seats[id], outline));
      assert.deepEqual(inside, members, what);
    }
  });
});

test('a wall stands between two servers exactly if they are on different sides', () => {
  forEachRing((count, room, what) => {
    const ids = idsOf(count);
    for (const side of subsetsOf(ids).filter(it => it.includes('n1') && it.length < count)) {
      const layout = layOut(shotOf(count, {sides: [side, ids.filter(id => !side.includes(id))]}), ...room);
      for (const [from, to] of subsetsOf(ids).filter(it => it.length === 2)) {
        const route = [layout.seats[from], ...routeOf(layout, from, to), layout.seats[to]];
        const isWalled = crossingsOf(route, layout.walls[0]) % 2 === 1;
        assert.equal(isWalled, side.includes(from) !== side.includes(to), `${what}: ${from} to ${to}, ${side} cut off`);
      }
    }
  });
});

test('a wall stands between a client and a server exactly if they are on different sides', () => {
  const clients = ['c1', 'c2'].map(clientOf);
  forEachRing((count, room, what) => {
    const ids = idsOf(count);
    for (const side of subsetsOf(ids).filter(it => it.includes('n1') && it.length < count))
      for (const near of subsetsOf(['c1', 'c2'])) {
        const own = [...side, ...near];
        const sides = [own, [...ids, 'c1', 'c2'].filter(id => !own.includes(id))];
        const layout = layOut(shotOf(count, {sides, clients}), ...room);
        const [[topId, top]] = Object.entries(layout.seats);
        for (const {id} of clients) {
          const isWalled = crossingsOf([layout.clients[id], top], layout.walls[0]) % 2 === 1;
          assert.equal(isWalled, own.includes(id) !== own.includes(topId), `${what}: ${id}, ${own} cut off`);
        }
      }
  });
});

test('a client that reaches no server has a wall around it', () => {
  const {walls, clients} = layOut(shotOf(3, {sides: [idsOf(3), ['c1']]}), ...ROOMS.phone);
  assert.ok(walls.length === 1 && isInside(clients.c1, walls[0]));
});

test('a server that a lesson has not brought in yet keeps its seat', () => {
  const shot = shotOf(5);
  const [few, all] = [{...shot, servers: shot.servers.slice(0, 3)}, shot].map(it => layOut(it, ...ROOMS.laptop));
  assert.deepEqual(few.seats.n3, all.seats.n3);
});

test('a clock covers no shelf, no label and no other clock', () => {
  forEachRing((count, room, what) => {
    const shot = shotOf(count, {shelves: {hasLabels: count <= 5}});
    const layout = layOut(shot, ...room);
    const clocks = clockBoxes(shot, layout).map(box => grown(box, -1));
    const drawn = [
      ...Object.values(layout.seats).map(it => it.card),
      ...labelsOf(shot, layout).placed.map(it => it.box),
    ];
    for (const clock of clocks) assert.equal([...drawn, ...clocks].filter(it => overlaps(it, clock)).length, 1, what);
  });
});

test('a note is shown, and at its own server', () => {
  forEachRing((count, room, what) => {
    for (const picture of ['ring', 'lined'])
      for (const id of idsOf(count)) {
        const shot = shotOf(count, {picture, marks: {[id]: {note: 'had it'}}});
        const layout = layOut(shot, ...room);
        const note = labelsOf(shot, layout).placed.find(({kind}) => kind === 'note');
        assert.ok(note, `${what}, ${picture}: ${id}`);
        const middle = boxAround(note.middle, 0);
        const gaps = idsOf(count).map(it => gapBetween(middle, layout.seats[it].card));
        assert.ok(gapBetween(middle, layout.seats[id].card) <= Math.min(...gaps) + 2, `${what}, ${picture}: ${id}`);
      }
  });
});

test('a long value keeps its beginning and its end', () => {
  const short = shortened('counter=123456', 60, 16, 600);
  assert.match(short, /^co.*….*56$/);
  assert.ok(widthOf(short, 16) <= 60);
});

test('lined up, a cell stands in the column of its key, although its shelf lacks another', () => {
  const shot = shotOf(3, {picture: 'lined'});
  shot.servers[0].shelf.cells.splice(1, 1);
  const {n1, n2} = layOut(shot, ...ROOMS.laptop).seats;
  assert.deepEqual([n1.cells[4].x, n1.cells[6].x], [n2.cells[4].x, n2.cells[6].x]);
});

test('lined-up rows stay where they are while other cells take the place of their logs', () => {
  for (const room of Object.values(ROOMS))
    for (const length of [3, 7, 40]) {
      const election = shotOf(5, {picture: 'lined', shelves: {hasLabels: true, hiddenColumns: length}});
      const log = Array.from({length}, (_, i) => ({key: String(i + 1), text: 'x=8', look: 'pale'}));
      const servers = election.servers.map(it => ({...it, shelf: {...it.shelf, cells: log.slice(-3), log}}));
      const logs = {...election, servers, shelves: {hasLabels: true}};
      assert.equal(layOut(election, ...room).seats.n1.x, layOut(logs, ...room).seats.n1.x);
    }
});
