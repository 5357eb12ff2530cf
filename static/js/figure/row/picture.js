/** Builds the shapes of one frame of the row, from the bottom layer up. Moving messages are drawn separately. */

import {roleOf} from '../../core/roles.js';
import {appleShape} from '../board/apples.js';
import {cellShapes} from '../ring/cell.js';
import {discShape, haloShape} from '../ring/disc.js';
import {along, grown, mix, part} from '../ring/geometry.js';
import {at, circle, cross, group, rectangle, stroke, transform} from '../ring/marks.js';
import {clientShape} from '../ring/picture.js';
import {fitted, fittedPhrase, phraseShape, phraseWidth, REGULAR, SEMIBOLD, textShape, widthOf} from '../ring/text.js';
import {formulaShape} from './formula.js';
import {routeOf} from './layout.js';
import {railShape} from './rails.js';

/** @import {Phrase, Tone} from '../../lenses/shared/shelf-types.js' */
/** @import {Shape} from '../board/shapes.js' */
/** @import {Box} from '../ring/types.js' */
/** @import {Layout, Place} from './layout.js' */
/** @import {Client} from './model.js' */
/** @import {Server, Shot} from './shot.js' */

/** A face follows from the last letter of a name, and two of the playground's clients have the same.
 * @type {Record<string, string>} */
const FACES = {Writer: 'c1', Reader: 'c2', Rival: 'c3'};
/** @type {Record<string, Tone>} */
const VALUE_TONES = {new: 'stake', rival: 'blue', bad: 'bad'};

/** @param {string} name @param {(Shape|null)[]} shapes */
const layer = (name, shapes) => group({key: name, class: name, 'aria-hidden': 'true'}, shapes);

/** @param {Box} box */
const middleOf = ({left, right, top, bottom}) => ({x: mix(left, right, 0.5), y: mix(top, bottom, 0.5)});

/** A single copy has its version beside its value, if there is room. @param {Server} server @param {Layout} layout @returns {Shape[]} */
function copyShapes({id, shelf: {cells}, status, version}, {seats, sizes}) {
  const {shelf} = seats[id];
  const [{y}, wide] = [middleOf(shelf), (shelf.right - shelf.left + sizes.gap / 2) / cells.length];
  return cells.map((cell, i) => {
    const [box, text] = cellShapes(cell, wide - sizes.gap / 2, sizes, status === 'crashed');
    const small = Math.max(sizes.leastType, 0.82 * sizes.valueType);
    const [own, extra] = [widthOf(cell.text, sizes.valueType), widthOf(` ${version}`, small, REGULAR)];
    const hasVersion = version && cells.length === 1 && own + extra < wide - sizes.gap;
    const value = /** @type {Shape} */ ([text[0], {...text[1], x: hasVersion ? -extra / 2 : 0}, text[2]]);
    const tone = String(text[1].class).replace('tone-', '');
    const beside = textShape(version, {x: (own + extra) / 2, y: 1, size: small, tone, weight: REGULAR, anchor: 'end'});
    const place = transform({x: shelf.left + (i + 0.5) * wide - sizes.gap / 4, y});
    const content = [box, group({class: 'row-value'}, [value]), hasVersion ? beside : null];
    return group({key: `${i} ${cell.text}`, transform: place}, [group({class: 'lands'}, content)]);
  });
}

/** A copy as an apple beside its value. @param {Server} server @param {Layout} layout @returns {Shape[]} */
function appleShapes({id, tone, value, shelf}, {seats, sizes}) {
  const [box, size] = [seats[id].shelf, sizes.cellHeight];
  const {x, y} = middleOf(box);
  const type = {size: sizes.valueType, least: sizes.leastType, weight: SEMIBOLD};
  const text = fitted(value === '∅' ? '' : value, box.right - box.left - size, type);
  const kind = value === '∅' ? 'hollow' : tone === 'old' ? 'stale' : 'fresh';
  const words = textShape(text.words, {x: x + 0.45 * size, y, size: text.size});
  return shelf.cells.length ? [appleShape(kind, x - text.width / 2, y, size / 26), words] : [];
}

/** @param {Server} server @param {Shot} shot @param {Layout} layout @returns {Shape} */
function serverShape(server, {hasApples, overlap}, layout) {
  const {id, status, said, tone, note, isPointedAt, shelf} = server;
  const {seats, sizes} = layout;
  const {role} = seats[id];
  const middle = middleOf(seats[id].shelf);
  const isLong = phraseWidth(note, sizes.leastType) > role.room;
  const words = fittedPhrase(isLong ? note.slice(0, 1) : note, role.room, {
    size: sizes.labelType,
    least: sizes.leastType,
  });
  const look = overlap.includes(id) ? 'line tone-ink row-overlap' : isPointedAt ? 'line tone-ink' : '';
  const outline = grown(seats[id].shelf, 0.6 * sizes.gap);
  const button = {key: id, class: `node ${status}`, 'data-node': id, role: 'button', tabindex: 0, 'aria-label': said};
  return group({key: id, class: 'server row-server', 'data-server': id, 'data-status': status, 'data-tone': tone}, [
    layer('shelf', [
      group({key: 'copies'}, hasApples ? appleShapes(server, layout) : copyShapes(server, layout)),
      look ? rectangle(outline, 0.28 * sizes.cellHeight, look, {'stroke-width': Math.max(2, sizes.gap / 2)}) : null,
      note.length ? phraseShape(words.phrase, {...(shelf.cells.length ? role : middle), size: words.size}) : null,
    ]),
    group(button, [discShape(server, {servers: []}, layout)]),
  ]);
}

/** @param {Client} client @returns {Phrase} */
function titleOf({title, value, tone, valueTone}) {
  const from = value ? title.lastIndexOf(value) : -1;
  if (tone === 'bad' || tone === 'failed') return [{text: title, tone: 'bad'}];
  if (!value || from < 0) return [{text: title, tone: 'ink'}];
  return [
    {text: title.slice(0, from), tone: 'ink'},
    {text: value, tone: VALUE_TONES[valueTone ?? tone] ?? 'ink'},
    {text: title.slice(from + value.length), tone: 'ink'},
  ];
}

/** The arrows beside a client that can be dragged. @param {Place} place @returns {Shape} */
function gripShape({box, y, r}) {
  const arrow = (/** @type {number} */ x, /** @type {number} */ way) =>
    `M${x - 0.36 * way * r} ${y - 0.2 * r}l${0.18 * way * r} ${0.2 * r}l${-0.18 * way * r} ${0.2 * r}`;
  return stroke(arrow(box.left, -1) + arrow(box.right, 1), 'muted', 2, {key: 'grip', 'data-grip': ''});
}

/** @param {Place} place @param {Layout} layout @returns {Shape} */
function personShape(place, {sizes}) {
  const {client, words, y} = place;
  const {id, side, sub, mood, tone, request, isPresent, title} = client;
  const face = FACES[roleOf(id)] ?? id;
  const said = [title, sub].filter(Boolean).join(', ');
  const [, attributes, ...head] = clientShape({id: face, mood, said}, {clients: {[face]: place}});
  const {transform: seat} = attributes;
  const [room, size, least] = [words.right - words.left, sizes.roleType, sizes.leastType];
  const first = fittedPhrase(titleOf(client), room, {size, least});
  const isConfirmed = side === 'w' && request?.state === 'answered';
  const weight = isConfirmed ? SEMIBOLD : REGULAR;
  const second = fitted(sub, room, {size: Math.max(sizes.leastType, 0.92 * size), least, weight});
  const line = /** @type {const} */ ({x: words.left, anchor: 'start'});
  return group({key: side + id, class: `row-client ${side}`, 'data-client': id, 'data-tone': tone}, [
    group(isPresent && !client.aim ? {...attributes, key: 'button', 'data-node': id} : {transform: seat}, head),
    layer('words', [
      phraseShape(first.phrase, {...line, y: sub ? y - 0.58 * size : y, size: first.size}),
      textShape(second.words, {
        ...line,
        y: y + 0.58 * size,
        size: second.size,
        weight,
        tone: isConfirmed ? 'good' : 'muted',
      }),
    ]),
    client.aim ? gripShape(place) : null,
  ]);
}

/** A late message is crossed out if it is marked to be lost, and solid if it is marked to go on.
 * @param {Shot['late'][0]} late @param {Box} box @param {Layout} layout @returns {Shape} */
function lateShape({id, side, text, short, message, isRival, mark}, box, {sizes}) {
  const room = box.right - box.left - sizes.gap;
  const fits = widthOf(text, sizes.labelType) + 0.3 * sizes.labelType <= room;
  const words = fitted(fits ? text : short, room, {
    size: sizes.labelType,
    least: sizes.leastType,
    weight: SEMIBOLD,
  });
  const [tone, middle] = [side === 'r' ? 'purple' : isRival ? 'blue' : 'stake', middleOf(box)];
  const isReleased = mark && mark !== 'drop';
  return group({key: side + id, class: `row-late ${side}`, 'data-message': message, 'data-mark': mark ?? ''}, [
    rectangle(box, sizes.gap, `${isReleased ? 'solid' : 'dashed'} tone-${tone}`),
    textShape(words.words, {...middle, size: words.size, tone: isReleased ? 'inverse' : tone}),
    mark === 'drop' ? at(middle, [cross(0.5 * sizes.labelType, 'bad', 2.6)]) : null,
  ]);
}

/** Walls, cut links, the crosses of replicas that a request has not reached, and the red edge of a broken law.
 * @param {Shot} shot @param {Layout} layout */
function lines({sides, cutLinks, unreached, isBroken}, layout) {
  const {walls, seats, places, bands, sizes, width, height} = layout;
  const dashes = {'stroke-dasharray': '9 10', 'data-wall': sides.join('|')};
  const end = cross(0.15 * sizes.disc + 1, 'bad', 2.6);
  const isAlone = (/** @type {string} */ id) => sides.find(it => it.includes(id))?.every(it => !(it in seats));
  const cuts = cutLinks.flatMap(([from, to]) => {
    const route = to in seats ? routeOf(layout, from, to, 'w') : routeOf(layout, to, from, 'w').toReversed();
    if (!route.length) return [];
    const line = stroke(part(route, 0, 0.5), 'bad', 1.8, {'stroke-dasharray': '5 6', opacity: 0.7});
    return [group({key: `${from} ${to}`, class: 'cut-link'}, [line, at(along(route, 0.5), [end])])];
  });
  const edge = {left: 1, top: 1, right: width - 1, bottom: height - 1};
  return layer('lines', [
    isBroken ? rectangle(edge, sizes.disc / 3, 'line broken tone-bad', {key: 'broken', 'stroke-width': 2}) : null,
    ...walls.map((wall, i) => stroke(wall, 'bad', Math.max(2.4, 0.09 * sizes.disc), {key: `wall ${i}`, ...dashes})),
    ...places
      .filter(({client}) => isAlone(client.id))
      .map(it => at(it, [circle(1.2 * it.r, 'line tone-bad', {'stroke-width': 3, ...dashes})])),
    ...cuts,
    ...unreached.map(({id, side}) =>
      group({key: side + id, 'data-unreached': id}, [at({x: seats[id].x, y: bands[side].lane}, [end])]),
    ),
  ]);
}

/** @param {Shot} shot @param {Layout} layout @returns {(Shape|null)[]} */
export function pictureShapes(shot, layout) {
  const {places, seats, lateBoxes} = layout;
  return [
    layer(
      'rails',
      places.map(place => railShape(place, layout)),
    ),
    layer('glow', [
      ...shot.servers.filter(it => it.isSubject).map(it => haloShape(it.id, seats[it.id], 1.5)),
      ...places.filter(({client}) => client.isSubject).map(it => haloShape(it.client.side + it.client.id, it, 1.3)),
    ]),
    lines(shot, layout),
    ...shot.servers.map(server => serverShape(server, shot, layout)),
    ...places.map(place => personShape(place, layout)),
    layer(
      'late',
      shot.late.map((late, i) => lateShape(late, lateBoxes[i], layout)),
    ),
    shot.header === 'drawn' ? formulaShape(shot, layout) : null,
  ];
}
