/** Checks that a film keeps its cast: the seats of servers and clients, the colours of values, and the columns of logs. */

import {plain} from './truth.js';

/** @import {Frame} from './camera.js' */

const SLACK_PX = 1;
const COLUMNS = 3;
/** The tones that tell values apart. Grey and ink are no colours. */
const COLOURS = ['stake', 'purple', 'blue'];

const idsOf = list => list.map(({id}) => id);
const placesIn = ({seats, clients}) => ({...seats, ...clients});

/** Whether a wall can part the sides while the servers keep these seats. A side's clients sit above the first and the last
 * server of a ring. @param {string[][]} sides */
function canShow({seats, clients, isLined}, sides) {
  const sideOf = id => sides.findIndex(side => side.includes(id));
  const order = Object.keys(seats).map(sideOf);
  const walls = order.filter((side, i) => (i || !isLined) && side !== order.at(i - 1)).length;
  const isGrouped = walls <= new Set(order).size - Number(isLined);
  const areClientsBeside = Object.keys(clients).every(id => sideOf(id) === order[0] || !order.includes(sideOf(id)));
  return isGrouped && (isLined || areClientsBeside);
}

/** A ring is compared with the last ring, and rows with the last rows. @param {Frame} frame @param {Frame[]} earlier */
export function* seats(frame, earlier) {
  for (const [device, layout] of Object.entries(frame.layouts)) {
    const before = earlier.findLast(it => it.layouts[device].isLined === layout.isLined);
    if (!before) continue;
    const isNewPartition = `${frame.shot.sides.join('|')}` !== `${before.shot.sides.join('|')}`;
    if (isNewPartition && !canShow(before.layouts[device], frame.shot.sides)) continue;
    const then = placesIn(before.layouts[device]);
    const moved = Object.entries(placesIn(layout)).filter(([id, {x, y}]) => id in then && Math.hypot(x - then[id].x, y - then[id].y) > SLACK_PX);
    if (moved.length) yield `${moved.map(([id]) => id).join(', ')} moved on a ${device}${layout.isLined ? ', lined up' : ''}`;
  }
}

/** A client may leave the cluster, and a lesson's author may hide them all. @param {Frame} frame @param {Frame[]} earlier */
export function* presence({shot, truth, hidden}, earlier) {
  const before = earlier.at(-1)?.shot;
  const drawn = idsOf([...shot.servers, ...shot.clients]);
  for (const id of before ? idsOf([...before.servers, ...(hidden.includes('clients') ? [] : before.clients)]) : [])
    if (!drawn.includes(id) && id in truth.view.nodes) yield `${id} has vanished`;
}

/** The values in a text, such as “x=8” in “write x=8”, or “blue” in “2.n1 blue”. A second try is a value of its own. A
 * znode's path is none, because several writes share it. */
function valuesIn(text = '', {values, protocol}) {
  const words = plain(text).match(/[\w=.-]+( \(\d\))?/g) ?? [];
  const isZxid = word => protocol === 'zab' && /^\d+\.\d+$/.test(word);
  return words.filter(word => word.includes('=') || isZxid(word) || values.includes(word));
}

/** Each value that a frame draws in a colour, with that colour and the place. @param {Frame} frame */
function colouredIn({shot, flights, truth, words}) {
  const known = {values: truth.values, protocol: truth.protocol};
  const ofCell = (cell, where) => [
    {text: `${cell.text} ${cell.label ?? ''}`, tone: cell.tone, where},
    {...cell.discarded, where},
  ];
  const ofServer = ({id, status, shelf: {cells, log = [], flag}}) =>
    status === 'crashed'
      ? []
      : [...[...cells, ...log].flatMap(cell => ofCell(cell, id)), {...flag, where: id}, {...flag?.dropped, where: id}];
  return [
    ...shot.servers.flatMap(ofServer),
    ...flights.flatMap(({cargo}) => (cargo ? ofCell(cargo.cell, 'a message') : [])),
    ...shot.clients.flatMap(({id, request, answer}) => [...request, ...answer].map(part => ({...part, where: id}))),
    ...words.map(part => ({...part, where: 'the sentence'})),
  ]
    .filter(({tone}) => COLOURS.includes(tone))
    .flatMap(({text, tone, where}) => valuesIn(text, known).map(value => ({value, tone, where})));
}

/** @type {WeakMap<Frame, ReturnType<typeof colouredIn>>} */
const coloured = new WeakMap();

/** @param {Frame} frame @param {Frame[]} earlier */
export function* colours(frame, earlier) {
  const all = [...earlier, frame].flatMap(it => coloured.getOrInsertComputed(it, colouredIn));
  for (const [value, uses] of Map.groupBy(coloured.get(frame), it => it.value)) {
    const first = all.find(it => it.value === value);
    const other = uses.find(({tone}) => tone !== first.tone);
    if (other) yield {about: value, what: `${value} is ${first.tone} at ${first.where}, and then ${other.tone} at ${other.where}`};
  }
}

/** ZAB's shelves show an election in place of the logs. @param {Frame} frame */
const showsLogs = ({shot, truth}) => truth.hasLogs && shot.servers.some(({shelf}) => Number(shelf.cells[0]?.key) > 0);

/** Where each entry is on the shelves, from 0 to 2. @param {Frame} frame @returns {Map<string, number>} */
function columnsIn({shot, truth}) {
  const ofServer = ({id, shelf}) => shelf.cells.map((cell, column) => [truth.entryIn(id, cell)?.place, column]);
  return new Map(shot.servers.flatMap(ofServer).filter(([place]) => place));
}

/** A lesson outgrows three columns, so each of its steps has its own. The last column may pass to a newer entry.
 * @param {Frame} frame @param {Frame[]} earlier */
export function* columns(frame, earlier) {
  const isComparable = it => showsLogs(it) && !it.layouts.laptop.isLined && it.step === frame.step;
  const before = isComparable(frame) && earlier.findLast(isComparable);
  if (!before) return;
  const now = columnsIn(frame);
  for (const [place, column] of columnsIn(before)) {
    const isKept = frame.truth.entries.some(it => it.place === place);
    const isPassed = column === COLUMNS - 1 && !now.has(place);
    if (isKept && !isPassed && now.get(place) !== column) return yield `entry ${place} has ${now.has(place) ? 'moved' : 'left the shelves'}`;
  }
}

/** A log may end before the first cell or in a fold, and the cells after that are empty. @param {Frame} frame */
export function* newest(frame) {
  const {shot, truth, layouts: {phone}} = frame;
  const isHiding = ({id, shelf}) => {
    const cells = (phone.isLined ? (shelf.log ?? shelf.cells) : shelf.cells).filter(({key}) => key in phone.seats[id].cells);
    const last = truth.logs[id].at(-1);
    if (!last || cells.some(cell => truth.entryIn(id, cell) === last)) return false;
    const next = cells.findIndex(({key}) => Number(key) > Number(last.place));
    return cells.at(-1).look !== 'empty' || (truth.protocol !== 'zab' && next > 0 && !cells[next].isAfterFold);
  };
  const hiding = showsLogs(frame) ? shot.servers.filter(isHiding) : [];
  if (hiding.length) yield {about: '', what: `the newest entry of ${idsOf(hiding).join(', ')} is hidden`};
}
