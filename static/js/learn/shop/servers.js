/** The back of the shop: servers, what they have stored, the network between them, and letters that wait. */

import {textWidth} from '../../core/widths.js';
import {area, at, disc, edge, group, line, plate} from '../../figure/sketch.js';
import {between, distance, pathOf, SERVER_RADIUS} from './layout.js';
import {isLateOrder} from './describe.js';
import {nameOf, nameSlip} from './people.js';
import {
  badge,
  colourOf,
  envelope,
  crown,
  halo,
  HOURGLASS,
  label,
  PARCEL,
  SCISSORS,
  statusSign,
  TYPE,
} from './things.js';

/** @typedef {import('./types.js').Server} Server */
/** @typedef {import('./types.js').Slip} Slip */
/** @typedef {import('./layout.js').Point} Point */
/** @typedef {import('./picture.js').Sprite} Sprite */
/** @typedef {import('./picture.js').Setting} Setting */

const SLIP_GAP = 4;
/** The coordinator's notes (slips) are drawn this much higher, so that they do not cover the labels over gained or
 * missing coins. */
const COORDINATOR_RISE = 42;
const LETTER = {least: 104, most: 184, height: 56};
/** @type {Record<string, string>} */
const DECISION_COLOURS = {commit: 'good', abort: 'bad', ready: 'muted'};

/** A slip is filled once its server is sure of it. @param {Slip} slip @param {Setting['t']} t
 * @param {boolean} isLate whether the bicycle was gone before this order
 * @returns {[number, number, ...import('../../figure/sketch.js').Shape[]]} its width, its height and its parts */
function slipOf({kind, who, value, sure, rank = 0}, t, isLate) {
  if (isLate) return [80, 26, label(0, 0, nameOf(who), 'muted'), line('M-30 1H30', 'bad', 2)];
  if (kind === 'orders')
    return [80, 34, plate(80, 34, 'surface', edge('line', 2)), at(-20, 2, PARCEL, 0.55), label(16, 0, value)];
  if (kind === 'reserved') return [100, 48, label(0, -14, t('promised')), at(0, 11, badge(rank))];
  if (kind === 'sale' && rank) return [100, 36, nameSlip(who, rank, 100, 'surface', colourOf(who))];
  if (kind === 'price') {
    const [paper, ink] = sure ? ['good', 'surface'] : ['surface', 'bad'];
    const tag = area('M-40 0l14-19H40V19H-26Z', paper, edge(sure ? paper : ink, 2.5));
    return [80, 38, tag, disc(-27, 0, 3, ink), label(8, 0, value, ink, 24, 58)];
  }
  const isSale = kind === 'sale';
  const isFinal = isSale ? sure : value !== 'ready';
  const words = isSale ? nameOf(who) + (sure ? '' : '?') : t(`decision.${value}`);
  const [width, colour] = isSale
    ? [80, colourOf(who)]
    : [Math.max(96, textWidth(words, TYPE) + 10), DECISION_COLOURS[value]];
  const paper = plate(width, 32, isFinal ? colour : 'surface', edge(colour, 2.5, isFinal ? 'none' : '5 6'));
  return [width, 32, paper, label(0, 0, words, isFinal ? 'surface' : colour)];
}

/** Slips stand outside the ring, or below a server that has an account there. @param {Server} server
 * @param {Point} place @param {Setting} setting @returns {Sprite[]} */
function slips(server, {x, y}, {scene, t}) {
  const drawn = server.slips.map(slip => slipOf(slip, t, isLateOrder(slip, server)));
  const isBelow = scene.accounts.some(it => it.server === server.id);
  const stacked = drawn.reduce((sum, [, height]) => sum + height + SLIP_GAP, -SLIP_GAP);
  let top = isBelow ? y + SERVER_RADIUS + 12 : y - stacked / 2 - (scene.accounts.length ? COORDINATOR_RISE : 0);
  return drawn.map(([width, height, ...parts], i) => {
    const {kind, who, value} = server.slips[i];
    const place = {x: isBelow ? x : x + (x < 0 ? -1 : 1) * (SERVER_RADIUS + 11 + width / 2), y: top + height / 2};
    top += height + SLIP_GAP;
    const key = `slip ${server.id} ${kind} ${who} ${kind === 'orders' ? '' : value}`;
    return {key, ...place, drawing: group(...parts), size: [width, height], pops: true};
  });
}

/** A coordinator that has crashed has a fallen crown, and a server that cannot go on without it an hourglass.
 * @param {Server} server @param {Setting} setting @returns {(Sprite|false)[]} */
export function serverSprites(server, setting) {
  const {id, status} = server;
  const {accounts, people} = setting.scene;
  const {x, y} = /** @type {Point} */ (setting.layout.servers.get(id));
  const account = accounts.find(it => it.server === id);
  const hasFallen = status === 'crashed' && accounts.length > 0 && !account;
  const waits = account?.isLocked && people.some(it => it.isStuck);
  const sign = waits && group(disc(0, 0, 17, 'surface', edge('muted', 2)), at(0, 0, HOURGLASS, 0.7));
  const drawing = group(
    halo(disc(0, 0, SERVER_RADIUS + 8, 'accent-soft')),
    disc(0, 0, SERVER_RADIUS, {up: 'node', paused: 'dozing', crashed: 'crashed'}[status]),
    label(0, 0, id, status === 'up' ? 'on-node' : 'ink', 27, 62),
    at(x > 0 ? -28 : 28, -28, statusSign(status) || sign),
    hasFallen && at(-24, -32, crown('crashed'), 1, -38),
  );
  return [
    ...(setting.isLoop ? [] : slips(server, {x, y}, setting)),
    {key: `server ${id}`, x, y, drawing, size: [2 * SERVER_RADIUS, 2 * SERVER_RADIUS], kind: 'server', id, status},
    server.crown && {
      key: `crown ${id}`,
      x,
      y: y - SERVER_RADIUS - 2,
      drawing: crown(),
      kind: 'server',
      id,
      lands: true,
    },
  ];
}

/** The wires that carry messages. Of one across the cut, or to a crashed server, only loose ends are left.
 * @param {Setting} setting @returns {Sprite} */
export function wires({scene: {servers, sides}, layout}) {
  const places = [...layout.servers.values()];
  const ends = servers.flatMap((one, i) =>
    servers.map((other, j) => {
      const isCut = sides.some(side => side.includes(one.id) !== side.includes(other.id));
      const isDead = isCut || one.status === 'crashed' || other.status === 'crashed';
      const part = isDead ? (SERVER_RADIUS + 18) / distance(places[i], places[j]) : 0.5;
      return i === j || one.status === 'crashed' ? '' : pathOf([places[i], between(places[i], places[j], part)]);
    }),
  );
  return {key: 'wires', x: 0, y: 0, drawing: line(ends.join(''), 'wire', 3)};
}

/** The cut, with the scissors where it is nearest to the ring's centre. @param {Setting} setting @returns {Sprite[]} */
export function cutSprites({layout: {cuts, centre}}) {
  if (!cuts.length) return [];
  const middle = cuts.flat().reduce((a, b) => (distance(b, centre) < distance(a, centre) ? b : a));
  const d = cuts.map(pathOf).join('');
  const handle = group(halo(disc(0, 0, 32, 'accent-soft')), disc(0, 0, 22, 'surface', edge('cut', 3)), SCISSORS);
  return [
    {
      key: `cut ${d}`,
      x: 0,
      y: 0,
      drawing: group(line(d, 'cut-soft', 18), line(d, 'cut', 5, '10 11')),
      kind: 'cut',
      id: 'cut',
    },
    {key: `scissors ${d}`, ...middle, drawing: handle, kind: 'cut', id: 'cut', pops: true},
  ];
}

/** A letter that can no longer do anything is grey, as is one that stays undelivered in the last picture.
 * @param {import('./types.js').Letter} letter @param {Setting} setting @returns {Sprite|false} */
export function letterSprite({id, srcs, dsts, owner, words, rank, isOutranked}, {scene, layout, lang, isOver}) {
  const place = layout.letters.get(id);
  const {least, most, height} = LETTER;
  const address = [...(srcs.length > 1 ? srcs : []), '→', ...dsts].join(' ');
  const width = Math.min(
    most,
    Math.max(least, textWidth(words[lang], TYPE) + 16, textWidth(address, TYPE) + (rank ? 84 : 46)),
  );
  const isSpent = isOver || isOutranked;
  const colour = isSpent ? 'muted' : scene.goods === 'bicycle' ? colourOf(owner) : 'accent';
  const drawing = group(
    halo(plate(width + 10, height + 10, 'accent-soft', {rx: 12})),
    plate(width, height, 'surface', isSpent ? edge('line', 2, '5 6') : edge(colour, 3)),
    label(0, -12, words[lang], colour, TYPE, width - 2),
    at(-textWidth(address, TYPE) / 2, 13, envelope(colour)),
    label(15, 13, address, 'muted'),
    isOutranked && line(`M${10 - width / 2}-11H${width / 2 - 10}`, 'bad', 2),
    !!rank && at(width / 2 - 4, 20, badge(rank)),
  );
  const from = layout.servers.get(srcs[0]);
  return !!place && {key: `letter ${id}`, ...place, drawing, size: [width, height], kind: 'letter', id, from};
}
