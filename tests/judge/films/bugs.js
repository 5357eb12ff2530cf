/** One seeded bug for each check. Each falsifies the second half of a film, as a shot that decides for itself would. */

import {CHECKS, faultsOf} from './checks.js';

/** @import {Frame} from './camera.js' */

const shelvesOf = ({shot}) => shot.servers.map(({shelf}) => shelf);
const everyCell = change => frame => {
  for (const cell of shelvesOf(frame).flatMap(({cells, log = []}) => [...cells, ...log])) Object.assign(cell, change(cell, frame));
};

/** @type {Record<keyof typeof CHECKS, (frame: Frame) => unknown>} */
const BUGS = {
  seats: ({layouts: {phone: {seats}}}) => Object.assign(seats, {n2: seats.n3, n3: seats.n2}),
  presence: ({shot}) => shot.clients.shift(),
  colours: everyCell(({tone}) => tone === 'stake' && {tone: 'blue'}),
  columns: frame => shelvesOf(frame).forEach(({cells}) => void cells.reverse()),
  newest: frame => shelvesOf(frame).forEach(({cells}) => void cells.fill(cells[0])),
  band: ({shot, i18n}) => shot.majority && (shot.majority.words = i18n.t('stage.band.votes', {node: 'n1'})),
  rim: frame => shelvesOf(frame).forEach(shelf => void (shelf.votes = 4)),
  crown: frame => shelvesOf(frame).forEach(shelf => void (shelf.hasCrown = true)),
  pill: everyCell(({look}) => look === 'dashed' && {verdict: 'committed'}),
  notes: everyCell(({text}, {i18n}) => text && {note: i18n.t('board.shelf.had')}),
  loss: everyCell(({look}, {i18n}) => look === 'empty' && {discarded: {text: 'x=2', why: i18n.t('board.shelf.lost')}}),
  crosses: ({flights}) => flights.forEach(it => void Object.assign(it, {state: 'lost', ending: 'deliver'})),
  comparison: ({shot}) => (shot.shelves.comparison = {from: 'n1', to: 'n3', words: 'term 9 > term 8'}),
  faces: ({shot}) => shot.clients.forEach(client => void (client.mood = 'glad')),
  names: frame => (frame.texts = frame.texts.filter(text => !text.includes('='))),
  sentence: frame => (frame.sentence = 'n2 is the new leader.'),
};

/** @param {Frame} frame */
const copyOf = ({shot, layouts, flights, ...rest}) => ({...rest, ...JSON.parse(JSON.stringify({shot, layouts, flights}))});

/** Returns the checks that find nothing new in the film with their bug. @param {Frame[]} frames */
export function blindChecks(frames) {
  const known = faultsOf(frames).map(({what}) => what);
  return Object.keys(CHECKS).filter(name => {
    const copies = frames.map(copyOf);
    for (const frame of copies.slice(frames.length / 2)) BUGS[name](frame);
    return !faultsOf(copies).some(({check, what}) => check === name && !known.includes(what));
  });
}
