/** Builds the labels beside servers: a server's role, and the value that a proposer proposes. */

import {LEGIBLE_TYPE_PX} from './geometries.js';
import {stroke} from './marks.js';
import {insideRing} from './placing.js';
import {MANY_SERVERS} from './seats.js';
import {
  fitted,
  fittedPhrase,
  LINE_EM,
  phraseShape,
  phraseWidth,
  REGULAR,
  SEMIBOLD,
  textShape,
  widthOf,
} from './text.js';

/** @import {Shape} from '../board/shapes.js' */
/** @import {Phrase, Shelf} from '../../lenses/shared/shelf-types.js' */
/** @import {Label} from './placing.js' */
/** @import {Layout, Point, Seat, Server, Sizes} from './types.js' */

/** Returns positions to try for a server's role label: the usual one first, and then others further out and higher up.
 * @param {Seat} seat @param {number} width @param {number} lift @param {Layout} layout @returns {Point[]} */
function rolePlaces({role}, width, lift, {hub, sizes}) {
  const x = role.x + {start: width / 2, middle: 0, end: -width / 2}[role.anchor];
  const outwards = Math.sign(role.x - hub.x) || 1;
  return [0, 0.5, 1].flatMap(up =>
    [0, 1, 2, 4, 6, 8].map(out => ({
      x: x + outwards * out * 2 * sizes.gap,
      y: role.y - lift - up * 0.5 * sizes.roleType,
    })),
  );
}

/** @param {Phrase} phrase @returns {Phrase} */
const greyed = phrase => phrase.map(({text}) => ({text}));

/** Shortens a role label until it fits, by removing grey details such as “ · restarted” from its end.
 * @param {Phrase} role @param {number} room @param {number} size @returns {Phrase} */
function withoutDetails(role, room, size) {
  const isDetail = role.length > 2 && !role[role.length - 1].tone && role[role.length - 2].text === ' · ';
  return isDetail && phraseWidth(role, size) > room ? withoutDetails(role.slice(0, -2), room, size) : role;
}

/** @param {Server} server @param {Layout} layout @returns {Label} */
function roleLabel({id, shelf, status}, layout) {
  const {roleType, leastType} = layout.sizes;
  const seat = layout.seats[id];
  const isCrashed = status === 'crashed';
  const type = {size: roleType, least: Math.min(leastType, 0.85 * roleType)};
  const legible = Math.min(roleType, Math.max(type.least, LEGIBLE_TYPE_PX));
  const {room} = seat.role;
  const role = isCrashed ? greyed(shelf.role) : withoutDetails(shelf.role, room, legible);
  const {phrase, size, width} = fittedPhrase(role, room, type);
  return {
    key: `role ${id}`,
    kind: 'role',
    width,
    height: LINE_EM * size,
    shapes: [phraseShape(phrase, {size, tone: isCrashed ? 'crashed' : 'muted'})],
    places: [...rolePlaces(seat, width, 0, layout), ...insideRing(seat, width, LINE_EM * size, layout)],
  };
}

/** Returns a flag that shows a proposer's value. A word such as “proposes” precedes it if there is room.
 * @param {NonNullable<Shelf['flag']>} flag @param {number} room @param {Sizes} sizes */
function pennant({text, tone, label}, room, {cellHeight, valueType, roleType, leastType, gap}) {
  const height = 0.76 * cellHeight;
  const value = fitted(text, room - 1.3 * valueType, {size: valueType, least: leastType, weight: SEMIBOLD});
  const cloth = value.width + 1.2 * valueType;
  const before = widthOf(label, roleType, REGULAR) + 1.4 * gap;
  const indent = before + cloth <= room ? before : 0;
  const left = (indent - cloth) / 2;
  const notch = 0.3 * height;
  /** @type {Shape[]} */ const shapes = [
    [
      'path',
      {
        d: `M${left} ${-height / 2}h${cloth}l${-notch} ${height / 2}l${notch} ${height / 2}H${left}z`,
        class: `outline tone-${tone}`,
      },
    ],
    textShape(value.words, {x: left + (cloth - notch / 1.2) / 2, size: value.size, tone}),
  ];
  if (indent)
    shapes.push(textShape(label, {x: left - indent, size: roleType, tone: 'muted', weight: REGULAR, anchor: 'start'}));
  return {shapes, width: indent + cloth, height, valueX: left + cloth / 2};
}

/** Returns the shapes for struck-through text.
 * @param {string} words @param {number} size @param {string} tone @returns {Shape[]} */
export function struckOut(words, size, tone) {
  const half = widthOf(words, size) / 2 + 2;
  return [textShape(words, {size, tone}), stroke(`M${-half} 1H${half}`, tone, 1.5)];
}

/** Returns the labels of a proposer: a flag with its value, and nearby any value that it has given up.
 * @param {Server} server @param {Layout} layout @returns {Label[]} */
function flagLabels({id, shelf: {flag}}, layout) {
  if (!flag) return [];
  const {sizes, seats} = layout;
  const isCrowded = !layout.isLined && Object.keys(seats).length >= MANY_SERVERS;
  const {shapes, width, height, valueX} = pennant(flag, seats[id].role.room * (isCrowded ? 0.7 : 1.02), sizes);
  const places = rolePlaces(seats[id], width, seats[id].role.y === seats[id].y ? 0 : 0.2 * height, layout);
  places.push(...insideRing(seats[id], width, height, layout));
  /** @type {Label} */ const label = {key: `flag ${id}`, kind: 'flag', width, height, shapes, places};
  if (!flag.dropped) return [label];
  const {words, size, ...text} = fitted(flag.dropped.text, width, {
    size: sizes.valueType,
    least: sizes.leastType,
    weight: SEMIBOLD,
  });
  const [{x, y}] = places;
  const beside = (width + text.width) / 2 + 2 * sizes.gap;
  const dropped = {
    key: `dropped ${id}`,
    kind: 'dropped',
    width: text.width + 4,
    height: LINE_EM * size,
    shapes: struckOut(words, size, flag.dropped.tone),
    places: [
      {x: x + valueX, y: y - (height + LINE_EM * size) / 2},
      {x: x + beside, y},
      {x: x - beside, y},
    ],
  };
  return [label, dropped];
}

/** Returns a server's role label. A running proposer gets a flag with its proposed value instead.
 * @param {Server} server @param {Layout} layout @returns {Label[]} */
export function roleLabels(server, layout) {
  if (server.shelf.flag && server.status === 'up') return flagLabels(server, layout);
  return server.shelf.role.length ? [roleLabel(server, layout)] : [];
}
