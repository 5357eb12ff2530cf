/** Draws the znodes with their branches, the lines to their owners, and the eyes of their watches. */

import {boxAround, grown, step} from '../ring/geometry.js';
import {circle, group, rectangle, stroke, transform} from '../ring/marks.js';
import {REGULAR, textShape, widthOf} from '../ring/text.js';
import {leastOf} from './geometry.js';
import {RIM} from './layout-clients.js';
import {EYE_EM, FOLD_EM, PADDING_EM, PADLOCK_EM} from './layout.js';
import {NOTE_EM} from './listing.js';
import {named, sign} from './signs.js';

/** @import {Shape} from '../board/shapes.js' */
/** @import {Layout, PlacedEye, PlacedRow, Shot} from './types.js' */

const ORIGIN = {x: 0, y: 0};
const MISSING = ['absent', 'lacks'];

/** @param {Layout} layout @returns {Shape[]} */
export function branchShapes({rows, trunks, bottom}) {
  const branches = rows
    .filter(({depth}) => depth)
    .map(({x, y, parent}) => `M${parent.x} ${parent.y}V${y - 6}q0 6 6 6H${x}`);
  return [['path', {class: 'zt-branch', d: [...branches, ...trunks.map(({x, y}) => `M${x} ${y}V${bottom}`)].join('')}]];
}

/** An ephemeral znode is a hollow pill, and one that does not exist is dashed. @param {PlacedRow} row @returns {[look: string, tone: string, ink: string]} */
function lookOf({state, owner, isAtStake, path}) {
  if (state === 'coming') return ['dashed', 'stake', 'stake'];
  if (MISSING.includes(state)) return ['dashed', 'muted', 'muted'];
  if (state === 'deleted') return ['outline zt-gone', 'muted', 'muted'];
  if (state) return ['outline', 'bad', 'ink'];
  if (owner) return isAtStake ? ['outline', 'stake', 'stake'] : ['outline', 'node', 'ink'];
  return isAtStake ? ['solid', 'stake', 'inverse'] : ['pale', 'ink', path === '/zookeeper' ? 'muted' : 'ink'];
}

/** @param {PlacedRow} row @param {Layout} layout @param {import('./picture.js').Use} use @returns {Shape} */
export function znodeShape(row, {type, body: plain, pill, em}, {isOperable}) {
  const body = row.owner ? pill : plain;
  const {path, name, text, width, folded, state, notes, isOpen, owner} = row;
  const [look, tone, ink] = lookOf(row);
  const [fold, padlock] = [isOpen === undefined ? 0 : FOLD_EM * type, row.protected ? PADLOCK_EM * type : 0];
  const [, stem = name, zeros = '', digits = ''] = /^(.*?)(?=\d{10}$)(0*)(\d+)$/.exec(name) ?? [];
  const [box, corner] = [boxAround({x: width / 2, y: 0}, width, body), (owner ? 0.5 : 0.2) * body];
  const [, setting] = textShape('', {x: PADDING_EM * type + fold + padlock, size: type, tone: ink, anchor: 'start'});
  const identity = {
    class: `zt-znode ${owner ? 'zt-owned' : ''}`,
    'data-path': path,
    ...named(path, row.said, isOperable),
  };
  const attributes = state === 'coming' ? {key: `coming ${path}`, class: 'zt-coming', 'aria-hidden': 'true'} : identity;
  return group({...attributes, transform: transform(row), 'data-state': state, 'data-marked': row.isMarked}, [
    rectangle(grown(box, 2), corner + 2, 'zt-halo'),
    rectangle(box, corner, `zt-body ${look} tone-${tone}`),
    [
      'text',
      {...setting, class: `zt-name tone-${ink}`},
      ['tspan', {}, stem],
      ['tspan', {class: 'zt-zeros'}, zeros],
      ['tspan', {}, digits],
      ['tspan', {class: 'zt-data'}, `${text && ` ${text}`}${folded ? ` +${folded}` : ''}`],
    ],
    group({class: `tone-${ink}`}, [
      padlock ? sign('padlock', {x: fold + 0.95 * type, y: 0}, type) : null,
      fold ? sign(isOpen ? 'open' : 'folded', {x: 0.8 * type, y: 0}, type) : null,
    ]),
    state === 'deleted'
      ? stroke(`M${0.5 * type} ${0.18 * body}L${width - 0.5 * type} ${-0.18 * body}`, 'bad', 2.4)
      : null,
    ...notes.map((note, i) => {
      const at = {x: 1.2 * em, y: body / 2 + (0.65 + NOTE_EM * i) * em};
      return group({class: 'zt-note'}, [
        textShape(note, {...at, size: em, tone: 'muted', weight: REGULAR, anchor: 'start'}),
      ]);
    }),
  ]);
}

/** The owner's name, for a znode beside which it does not stand. @param {PlacedRow} row @param {number} x @param {number} size */
const badge = ({client, y}, x, size) =>
  group({transform: transform({x, y})}, [
    rectangle(boxAround(ORIGIN, widthOf(client, size) + 0.8 * size, 1.45 * size), 0.36 * size, 'outline tone-node'),
    textShape(client, {size, tone: 'ink'}),
  ]);

/** A line leads from each ephemeral znode to its owner. The first has the word for that. @param {Shot} shot @param {Layout} layout @returns {Shape[]} */
export function tieShapes({legend}, {rows, faces, eyes, faceX, face, words, em, top}) {
  const owned = rows.filter(({owner, state}) => owner && state !== 'deleted' && !MISSING.includes(state));
  return owned.map((row, i) => {
    const [start, end] = [row.x + row.width, faceX - RIM * face];
    const isBeside = faces.some(({home, slot, session}) => home === row.path && !slot && session === row.owner);
    const isComing = row.state === 'coming';
    const look = {
      class: `${isComing ? '' : 'zt-owns '}line tone-${row.isAtStake ? 'stake' : 'node'}`,
      'stroke-dasharray': isComing ? '5 5' : 'none',
    };
    const isCrossed = eyes.some(({isSpent, watchers}) => !isSpent && watchers.some(({home}) => home === row.path));
    const hasWord =
      !isCrossed && !i && row.y - 1.4 * words > top && widthOf(legend.ephemeral, words, REGULAR) + em < end - start;
    return group({key: row.path}, [
      stroke(`M${start} ${row.y}H${isBeside ? end : faceX}`, 'node', 2.4, look),
      hasWord
        ? textShape(legend.ephemeral, {
            x: (start + end) / 2,
            y: row.y - 0.75 * words,
            size: words,
            tone: 'muted',
            weight: REGULAR,
          })
        : null,
      isBeside ? null : badge(row, faceX, leastOf(em)),
    ]);
  });
}

/** An eye shuts when it has fired. One on children has a fork under it, and one that stays is filled.
 * @param {PlacedEye} eye @param {number} size @returns {Shape} */
function eyeShape({path, kind, isSpent, isDormant, label, x, y, watchers}, size) {
  const hasFork = kind === 'child' || kind === 'recursive';
  const open = [sign('eye', ORIGIN, 16), circle(3.4, ''), hasFork ? sign('child', ORIGIN, 16) : null];
  const start = {x: x + (EYE_EM / 2) * size + (label ? widthOf(label, size) + 0.4 * size : 0), y};
  const lines = watchers.map(face => {
    const end = step(face, (RIM + 0.1) * face.r, Math.atan2(start.y - face.y, start.x - face.x));
    return stroke([start, end], 'purple', 2.8, {key: face.key, 'stroke-dasharray': '0 7'});
  });
  return group({key: `${kind} ${path}`, class: 'zt-watch tone-purple', 'data-kind': kind, 'data-dormant': isDormant}, [
    group({}, isSpent ? [] : lines),
    group({transform: transform({x, y}, (0.95 * size) / 16)}, isSpent ? [sign('shut', ORIGIN, 16)] : open),
    label ? textShape(label, {x: x + (EYE_EM / 2 + 0.2) * size, y, size, tone: 'purple', anchor: 'start'}) : null,
  ]);
}

/** The first eye of each kind says what it means, where there is room. @param {Shot} shot @param {Layout} layout @returns {Shape[]} */
export function watchShapes({legend}, {eyes, rows, faces, words: size, faceX, face, right, top}) {
  const explained = eyes.filter(
    (eye, i) =>
      !eye.isSpent &&
      (!eye.label || eye.who.length === 1) &&
      eyes[i + 1]?.path !== eye.path &&
      rows.some(({y, depth}) => y === eye.y && depth),
  );
  const notes = explained
    .filter((eye, i) => explained.findIndex(({kind}) => kind === eye.kind) === i)
    .flatMap(({kind, path, label, ...eye}) => {
      const hasFaces = faces.some(({home}) => home === path);
      const x = eye.x + (EYE_EM / 2 + 0.5) * size + widthOf(label, size);
      const y = eye.y - (hasFaces ? 0.75 * size : 0);
      const fits =
        y - 0.6 * size > top &&
        x + widthOf(legend.watch[kind], size, REGULAR) < (hasFaces ? faceX - RIM * face : right);
      return fits
        ? [textShape(legend.watch[kind], {x, y, size, tone: 'purple', weight: REGULAR, anchor: 'start'})]
        : [];
    });
  return [
    group(
      {},
      eyes.map(eye => eyeShape(eye, size)),
    ),
    group({}, notes),
  ];
}
