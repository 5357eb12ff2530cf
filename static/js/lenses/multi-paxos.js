/** How Multi-Paxos is drawn: its slots as the log, chosen ones first, then what was accepted beyond them, and holes. */

import {crashLeader, faultDuring, write} from './invitations.js';
import {board, operations} from './multi-paxos/board.js';
import {cargo, shelves} from './multi-paxos/shelf.js';
import {situation} from './multi-paxos/situations.js';
import {slotStake} from './multi-paxos/stake.js';
import {supporters} from './multi-paxos/supporters.js';
import {isOutbid} from './shared/ballot-order.js';
import {commandWords} from './shared/boards/logs.js';
import {interruptAccept} from './shared/interruptions.js';
import {majorityLimits} from './shared/leaders/situations.js';
import {commandText, eraNumber, shortText} from './values.js';

/** @typedef {Record<string, any>} State */
/** @typedef {{slot: number, value: any, round: number, chosen: boolean, hole: boolean}} Slot */

/** The others have accepted a value, and none knows that it is chosen. So the next leader must propose it again. */
const interruptWrite = faultDuring('interrupt-write', write, crashLeader, s => ({
  message: 'Accepted',
  count: s.members.length - 1,
}));

/** @type {import('../types.js').MakeLens} */
export default base => ({
  ...base,
  story: (run, shipped) => shipped.multiPaxos(run),
  conclusions: shipped => shipped.multiPaxos,
  prediction: (experiment, shipped) => shipped.multiPaxos(experiment),
  situation,
  board,
  shelves,
  hasLogShelves: true,
  cargo,
  supporters,
  stops: {Promise: 'promises', Accepted: 'accepted'},
  stake: slotStake,
  operations,
  limits: majorityLimits,
  invitations: {
    ...base.invitations,
    calm: [...base.invitations.calm, interruptWrite],
    whatIf: interruptAccept,
    crashed: base.invitations.crashed.filter(({name}) => name !== 'crash-more'), // no place is free for it
  },

  era: s => eraNumber(number(s)),
  eraShort: s => (number(s).round ? shortText(number(s)) : ''),
  eraText(s, i18n) {
    return this.eraShort(s)
      ? i18n.t(`note.multi-paxos.${tries(s) ? 'ballot' : 'promised'}`, {ballot: this.eraShort(s)})
      : '';
  },

  /** The key that the newest executed command touched. */
  centre(s) {
    for (let i = s.executed ?? 0; i > 0; i--) {
      const command = s.log[i - 1];
      if (command && command.op !== 'get') return `${command.key}=${s.data?.[command.key] ?? '–'}`;
    }
    return '';
  },

  ring: (s, timers) => (s.role !== 'leader' && timers.election ? 'election' : ''),
  rings: timer => timer === 'election',

  entries: slots,
  cell: entry => ({
    index: entry.slot,
    era: entry.round,
    label: entry.hole ? '' : commandText(entry.value),
    committed: entry.chosen,
    durable: true,
  }),
  countLog(s) {
    const known = slots(s).filter(slot => !slot.hole);
    return {entries: known.length, commit: (s.log ?? []).length};
  },

  message: m => ({...base.message(m), ...LOOKS[m.type]}),
  messageParams: m => ({
    ...base.messageParams(m),
    op: m.fields.command ?? m.fields.value ?? '∅',
    count: m.fields.values?.length ?? Object.keys(m.fields.accepted ?? {}).length,
  }),
  /** Of several values it says how many they are. */
  pill(m, i18n) {
    const {type, fields} = m;
    if (type.startsWith('Client')) return base.pill(m, i18n);
    if (type === 'Nack' && isOutbid(fields.ballot, fields.promised))
      return i18n.t('pill.multi-paxos.Nack.lower', fields);
    const carried = carriedBy(fields);
    const [[slot, value] = [fields.slot ?? fields.chosen, fields.value]] = carried;
    const amount = type === 'Promise' || type === 'Learn' ? `.${['nothing', 'one'][carried.length] ?? 'many'}` : '';
    const key = `pill.multi-paxos.${type}${amount}`;
    const what = commandWords(commandText(value), i18n);
    return i18n.t(key, {...fields, slot, what, count: carried.length});
  },

  weight: (rule, data) => WEIGHTS[rule] ?? base.weight(rule, data),
  reference: name => (['highest', 'higher', 'promised'].includes(name) ? 'era' : base.reference(name)),
  say: (name, value) => (value?.round === 0 ? '0' : base.say(name, value)),
});

/** @type {Record<string, Record<string, any>>} */
const LOOKS = {
  Promise: {reply: true, ok: true},
  Accepted: {reply: true, ok: true},
  Heartbeat: {small: true},
  Fetch: {tag: '?'},
};
/** @type {Record<string, number>} */
const WEIGHTS = {
  'fill-hole': 5,
  adopt: 5,
  hole: 4,
  'step-down': 3,
  'assign-slot': 3,
  promise: 3,
  behind: 3,
  supply: 2,
  learned: 2,
  execute: 1,
  'promise-counted': 1,
  'acceptance-counted': 1,
  'promise-late': 0,
  'acceptance-late': 0,
  'election-timeout': 1,
  'learn-ignored': 1,
};

/** @param {State} s */
const tries = s => s.role === 'leader' || s.role === 'candidate';

/** The number it goes by: its own ballot while it leads or tries to, else its promise. @param {State} s */
const number = s => (tries(s) ? s.ballot : s.promised) ?? {round: 0};

/** The slots and values that a Promise or a Learn brings. @param {State} fields @returns {[string, any][]} */
function carriedBy({first, accepted = {}, chosen, values = chosen}) {
  const reports = Object.entries(accepted).map(([slot, {value}]) => [slot, value]);
  const known = Array.isArray(values) ? values.map((value, i) => [first + i, value]) : [];
  return Object.entries(Object.fromEntries([...reports, ...known]));
}

/** All slots up to the last that it knows anything of. @param {State} s @returns {Slot[]} */
function slots(s) {
  const log = s.log ?? [],
    accepted = s.accepted ?? {},
    chosen = s.chosen ?? {};
  const last = Math.max(log.length, ...Object.keys(accepted).map(Number), ...Object.keys(chosen).map(Number));
  return Array.from({length: last}, (_, i) => {
    const slot = i + 1,
      mine = accepted[slot],
      round = mine?.ballot.round ?? 0;
    if (i < log.length) return {slot, value: log[i], round, chosen: true, hole: false};
    if (slot in chosen) return {slot, value: chosen[slot], round, chosen: false, hole: false};
    return {slot, value: mine?.value, round, chosen: false, hole: !mine};
  });
}
