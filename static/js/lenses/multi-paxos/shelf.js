/** Builds the shelves (the cells drawn beside each server) for Multi-Paxos. They show the same three slots of every
 * server, and the ballot that the server has promised. */

import {compare} from '../shared/ballot-order.js';
import {logFates} from '../shared/leaders/fates.js';
import {LogShelves, logCargo, rolePhrase} from '../shared/leaders/shelves.js';
import {shortText} from '../values.js';
import {SLOTS} from './log.js';

/** @import {Fields, Message} from '../../types.js' */
/** @import {Moment} from '../shared/boards/moment.js' */
/** @import {Plot, Shelves} from '../shared/shelf-types.js' */

/** Returns a key that is equal for all copies of a value in a slot. It leaves out the ballot, because a value that is
 * proposed again under a higher ballot is still the same entry. @param {number} slot @param {Fields|null} value */
const identityOf = (slot, value) => `${slot} ${value?.client} ${value?.serial} ${Boolean(value?.again)}`;

/** @type {import('../shared/leaders/holdings.js').LogKind} */
const MULTI_PAXOS = {
  log: SLOTS,
  entry({index: slot}, {log, chosen = {}, accepted}) {
    const isCommitted = slot <= log.length || slot in chosen;
    const op = isCommitted ? (log[slot - 1] ?? chosen[slot] ?? null) : accepted[slot].value;
    return {identity: identityOf(slot, op), op, isCommitted, era: isCommitted ? '' : shortText(accepted[slot].ballot)};
  },
  role(scene, id, i18n) {
    const s = scene.state(id);
    const ballot = scene.lens.eraText(s, i18n);
    if (s.role === 'leader' || s.role === 'candidate') return rolePhrase(i18n.t(`role.${s.role}`), ballot);
    return ballot ? [{text: ballot}] : [];
  },
  votes: s => (s.role === 'candidate' ? Object.keys(s.promises).length : 0),
  reign: s => (s.role === 'leader' ? shortText(s.ballot) : ''),
  sources: ({promises, ballot}, _, slot, {identity}) =>
    Object.keys(promises).filter(id => {
      const report = promises[id][slot];
      return report && compare(report.ballot, ballot) < 0 && identityOf(slot, report.value) === identity;
    }),
  words: {era: 'board.shelf.ballot', position: 'board.multi-paxos.slot', committed: 'board.multi-paxos.chosen'},
};

/** @param {Moment} moment @param {Plot} plot */
export const shelves = (moment, plot) => ({
  ...new LogShelves(moment, plot, MULTI_PAXOS).shelves(),
  fates: logFates(SLOTS, moment, plot),
});

/** Returns the cell that is drawn on a message in flight: the value of an Accept, an accepted value that a Promise reports,
 * or a chosen value in a Learn. Other messages get null.
 * @param {Message} message @param {Shelves} shown @param {Moment} moment */
export function cargo(message, shown, moment) {
  const {type, fields} = message;
  /** @type {Record<string, (slot: number) => Fields|null|undefined>} */
  const values = {
    Accept: slot => (slot === fields.slot ? (fields.value ?? null) : undefined),
    Promise: slot => fields.accepted?.[slot]?.value,
    Learn: slot => fields.values[slot - fields.first],
  };
  if (!(type in values)) return null;
  return logCargo(message, shown, moment, MULTI_PAXOS, ({identity}, slot) => {
    const value = values[type](slot);
    return value !== undefined && identityOf(slot, value) === identity;
  });
}
