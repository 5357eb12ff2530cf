/** A rest is a clean picture: which messages it has, where its labels stand, and which way its arrows go. */

import {piece} from '../judge/page.js';
import assert from 'node:assert/strict';
import {test} from 'node:test';
import {textWidth} from '../../static/js/core/widths.js';
import {wayBetween} from '../../static/js/figure/stage/detours.js';
import {route} from '../../static/js/figure/stage/glyphs.js';
import {layout, line, spot} from '../../static/js/figure/stage/layout.js';
import {Words} from '../../static/js/figure/stage/notes.js';
import {planPills} from '../../static/js/figure/stage/pills.js';
import {relevantOf} from '../../static/js/figure/stage/relevant.js';
import {shotOf} from '../../static/js/figure/stage/shot.js';
import {along} from '../../static/js/figure/stage/tracks.js';
import {wallAt, wallsOf} from '../../static/js/figure/stage/wall.js';
import {unconcluded, uncounted} from '../../static/js/figure/unconcluded.js';

const ids = (letter, count) => Array.from({length: count}, (_, i) => `${letter}${i + 1}`);
const ring = (w, h, type, alone) => (nodes, clients) =>
  layout(w, h, nodes, clients, {top: 8, type, alone, isCastFixed: true});
const FRAMES = {
  'a room': ring(574, 500, 17, false),
  'a room beside a panel': ring(390, 500, 17, false),
  'a lesson': ring(574, 450, 16, false),
  'a lesson without a board': ring(1366, 450, 16, true),
  'a lesson on a phone': ring(390, 260, 13, false),
  'a wall': ring(806, 800, 27, false),
};
const RINGS = Object.entries(FRAMES).flatMap(([name, place]) =>
  [3, 4, 5, 7].flatMap(nodes =>
    [1, 4].map(clients => ({where: `${name}, ${nodes} + ${clients}`, box: place(ids('n', nodes), ids('c', clients))})),
  ),
);
const everybodyIn = box => Object.keys({...box.nodes, ...box.clients});

/** Whose rim is nearest to some lines of text. */
function nearestTo(written, box) {
  const gapTo = id => {
    const {x, y, r} = spot(box, id);
    const away = it =>
      Math.hypot(Math.max(0, Math.abs(x - it.x) - it.w / 2), Math.max(0, Math.abs(y - it.y) - it.h / 2));
    return Math.min(...written.map(away)) - r;
  };
  return everybodyIn(box).sort((a, b) => gapTo(a) - gapTo(b))[0];
}

test('no label stands nearer to another node or client than to its own', () => {
  const texts = ['leader', '已宕机', 'waits: x=5', 'candidate · term 12', 'has read the old value x=5'];
  for (const {where, box} of RINGS)
    for (const [id, {label}] of Object.entries({...box.nodes, ...box.clients}))
      for (const text of texts.filter(it => label && textWidth(it, box.type) <= label.right - label.left)) {
        const words = new Words(piece(), ['', '']);
        words.place(label, box.type);
        words.draw([text]);
        assert.equal(nearestTo(words.written, box), id, `${where}: ${text}`);
      }
});

test('with one client every node has room for its role', () => {
  for (const {where, box} of RINGS.filter(it => it.where.endsWith('1')))
    for (const {label} of Object.values(box.nodes)) assert.ok(label.right - label.left > 4.5 * box.type, where);
});

/** A message with words that stands at a share of its way. */
function said(box, src, dst, id, at, more = {}) {
  const l = wayBetween(box, src, dst);
  const m = {id, src, dst, sent: 0, from: 0, arrives: 100, at: 0, fields: {}};
  return {m, l, words: 'vote for me, term 2', reply: false, at, stop: 1, dot: along(l, at), ...more};
}

/** Those through whose discs a drawn line runs. */
function crossedBy([, {points}], box) {
  const numbers = points.split(' ').map(Number);
  const dots = numbers.slice(2).flatMap((x, i) => {
    const [fromX, fromY, , y] = numbers.slice(i);
    return i % 2
      ? []
      : Array.from({length: 30}, (_, k) => [fromX + ((x - fromX) * k) / 30, fromY + ((y - fromY) * k) / 30]);
  });
  return everybodyIn(box).filter(id => {
    const disc = spot(box, id);
    return dots.some(([x, y]) => Math.hypot(x - disc.x, y - disc.y) < disc.r);
  });
}

test('no arrow runs through a node', () => {
  for (const {where, box} of RINGS)
    for (const src of everybodyIn(box))
      for (const dst of Object.keys(box.nodes).filter(id => id !== src)) {
        const [pill] = planPills([said(box, src, dst, 1, 0.1, {isMain: true})], box).values();
        const crossed = crossedBy(route({color: 'vote'}, pill)[0], box).filter(id => id !== src && id !== dst);
        assert.deepEqual(crossed, [], `${where}: ${src} to ${dst}`);
      }
});

test('a way is bent only where a node stands in it, and a wall stops a message on its curve', () => {
  const box = FRAMES['a lesson without a board'](ids('n', 5), ['c1']);
  assert.deepEqual(wayBetween(box, 'c1', 'n1'), line(box, 'c1', 'n1'));
  const l = wayBetween(box, 'c1', 'n3');
  const groups = [
    ['c1', 'n1', 'n5', 'n4'],
    ['n2', 'n3'],
  ];
  const [[a, b]] = wallsOf(box, groups);
  const {x, y} = along(l, wallAt(box, groups, 'c1', l, 8));
  const away = Math.abs((b.x - a.x) * (y - a.y) - (b.y - a.y) * (x - a.x)) / Math.hypot(b.x - a.x, b.y - a.y);
  assert.ok(l.via && away < 25, `${away} px from the wall`);
});

test('a lesson words one message of a wave, also when the others leave later', () => {
  const box = FRAMES['a lesson'](ids('n', 5), []);
  const wave = isOfWave =>
    ['n2', 'n3', 'n4'].map((dst, i) => said(box, 'n1', dst, i + 1, 0.4, {words: 'store x=5', isOfWave}));
  const words = (all, before) => [...planPills(all, box, before, {rests: true}).values()].map(({lines}) => `${lines}`);
  assert.equal(words(wave(false)).length, 3);
  assert.deepEqual(words(wave(true)), ['store x=5']);
  assert.deepEqual(words(wave(true), planPills(wave(true).slice(0, 1), box)), ['store x=5']);
});

const REST_US = 50;
const flying = (id, type, src, dst, {sent = 10, arrives = 90, ...glyph} = {}) => ({
  m: {id, type, src, dst, sent, arrives},
  glyph,
});
const AIR = [
  flying(1, 'Append', 'n1', 'n2'),
  flying(2, 'Append', 'n1', 'n3'),
  flying(3, 'Append', 'n1', 'n4', {sent: 20, small: true}),
  flying(4, 'Vote', 'n4', 'n5', {reply: true}),
  flying(5, 'Vote', 'n3', 'n5', {sent: 12, reply: true}),
  flying(6, 'Ping', 'n1', 'n5', {arrives: 40, small: true}),
  flying(7, 'Append', 'n1', 'n2', {sent: 30}),
];
const HEARTBEAT = 99;
const store = {
  room: {},
  event(seq) {
    if (seq === HEARTBEAT) return {kind: 'timeout', body: ['heartbeat']};
    const {m} = AIR[seq - 1] ?? {};
    return m && {kind: 'send', node: m.src, time: m.sent, body: [m.dst, m.type, {}], cause: seq === 7 ? HEARTBEAT : 0};
  },
};

/** The ids of the messages that are shown at a time of a beat. */
function shownAt(time, {beat, direction, view, air = AIR, isOver = false}) {
  const playhead = {directed: isOver ? null : {}, player: {beat: {start: 0, segments: [[REST_US, 1]]}}};
  const ctx = {
    lens: {},
    narrator: {narrationOf: () => beat},
    playhead,
    store,
    direction,
  };
  const shot = shotOf(ctx, {time, playing: !direction || time < REST_US, view});
  const left = air.filter(({m}) => m.arrives > time || m.id === 3);
  return relevantOf(left, {shot, store}, time, () => false).map(({m}) => m.id);
}

test('a beat rests on the wave of its message, and shows others only if they arrive before that', () => {
  const beat = message => ({beat: {subject: [], message}});
  assert.deepEqual(shownAt(REST_US, beat(1)), [1, 2]);
  assert.deepEqual(shownAt(REST_US, beat(4)), [4, 5]);
  assert.deepEqual(shownAt(REST_US, beat(0)), []);
  assert.deepEqual(shownAt(30, beat(1)), [1, 2, 6]);
});

test('nothing is left out after a story, or of what one delivers by hand; a scenario leaves out only routine', () => {
  const beat = {subject: [], message: 0};
  assert.equal(shownAt(REST_US, {beat, isOver: true}).length, 6);
  assert.equal(shownAt(REST_US, {beat, view: {network: {manual: true}}}).length, 6);
  assert.deepEqual(shownAt(REST_US, {beat: {...beat, event: 8}}), [1, 2, 4, 5, 7]);
});

test('a lesson rests on what it names or lights, and on heartbeats only if it names nothing else', () => {
  const step = (more, air) => shownAt(REST_US, {direction: {focus: [], since: 0, ...more}, air});
  const named = [['message', ['Append']]];
  assert.deepEqual(step({}), [1, 2, 4, 5]);
  assert.deepEqual(step({named}), [1, 2]);
  assert.deepEqual(step({focus: [['node', ['n4']]]}), [4]);
  assert.deepEqual(step({named, isAsked: true}), [1, 2, 4, 5]);
  assert.deepEqual(step({named}, AIR.slice(2, 5)), [3]);
});

test('messages in flight stay from the fault to the reason of its prediction', () => {
  const figures = [{m: {arrives: 50}, glyph: {}}];
  const shownWith = lens => {
    const ctx = {lens, store: {}, narrator: {narrationOf: () => ({subject: ['n1']})}};
    return relevantOf(figures, {...ctx, shot: shotOf(ctx, {time: 10})}, 10, () => false);
  };
  assert.deepEqual(shownWith({}), []);
  for (const less of [uncounted, unconcluded]) assert.deepEqual(shownWith(less({})), figures);
});
