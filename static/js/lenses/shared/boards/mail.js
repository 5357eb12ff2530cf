/** The recent messages of a service with their fates, and the marks that they make on lanes. */

import {bodyOf, endedBy} from '../../../core/events.js';

/** @import {Fields} from '../../../types.js' */
/** @import {Moment} from './moment.js' */
/** @import {LaneMark} from './types.js' */
/** `sent` and `ended` are virtual µs; `end` is the event that has ended its way. Both are infinite while it flies.
 * @typedef {{src: string, dst: string, type: string, fields: Fields, sent: number, ended: number, end: number, fate?: LaneMark['fate']}} Letter */

const FLYING = {fate: /** @type {const} */ ('flying'), ended: Infinity, end: Infinity};

/** Oldest first. @param {Moment} moment @returns {Letter[]} */
export function mailOf({events, lens}) {
  /** @type {Map<number, Letter>} */ const mail = new Map();
  for (const e of events) {
    if (e.kind === 'send' && e.service === lens.service)
      mail.set(e.seq, {...bodyOf.send(e), src: e.node, sent: e.time, ...FLYING});
    const letter = mail.get(endedBy(e));
    if (letter) Object.assign(letter, {fate: e.kind === 'drop' ? 'lost' : undefined, ended: e.time, end: e.seq});
  }
  return [...mail.values()];
}

/** The marks of one line. What is sent again changes a mark only by arriving.
 * @param {Letter[]} letters @param {(letter: Letter) => LaneMark} [answer] the sender's mark, if they are replies */
export function marksOf(letters, answer) {
  /** @type {Record<string, LaneMark>} */ const marks = {};
  for (const letter of [...letters.filter(one => one.fate).reverse(), ...letters.filter(one => !one.fate)]) {
    const {src, dst, fate} = letter;
    marks[src] = answer ? {...answer(letter), fate} : {sign: 'from'};
    marks[dst] = {sign: 'to', fate};
  }
  return marks;
}

/** The rules that were applied, oldest first, each with its data. @param {Moment} moment @returns {Fields[]} */
export const rulesOf = ({events}) =>
  events.flatMap(({node, seq, time, why}) => why.map(([rule, data]) => ({...data, rule, node, seq, time})));

/** Whether a message was sent before the known events, and was still on its way at an event.
 * @param {Moment} moment @param {number} [seq] by default the present */
export const lacksMail = ({events, flying, missing}, seq = Infinity) =>
  flying.some(({id}) => id <= missing) || events.some(e => e.seq >= seq && endedBy(e) > 0 && endedBy(e) <= missing);
