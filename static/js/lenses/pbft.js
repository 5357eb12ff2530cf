/** How PBFT is drawn: three phases by number, the primary of the view, and what the latest request left in the store. */

import {ORDERS, board, operations, orderWords} from './pbft/board.js';
import {firstLie, invitations, lastFollower, write} from './invitations.js';
import {limits, need, situation} from './pbft/situations.js';
import {commandText, mapValues, orderHue} from './values.js';

/** @typedef {Record<string, any>} State */

/** @type {import('../types.js').MakeLens} */
export default base => {
  const faulty = Number(base.described.options?.faulty ?? 1);
  return {
    ...base,
    conclusions: shipped => shipped.pbft,
    situation,
    limits,
    board,
    operations,
    compacted,
    standing: s => (s.role === 'primary' ? 'leads' : s.role === 'changing' ? 'looks' : 'follows'),
    majority: n => need(n, faulty),
    facts: (count, seed, i18n) => i18n.t('note.pbft.facts', {count, need: need(count, faulty), f: faulty, seed}),

    era: s => (s.view ?? 0) + 1,
    eraShort: s => String(s.view ?? 0),
    eraText: (s, i18n) => i18n.t('note.pbft.view', {view: s.view ?? 0}),
    centre(s) {
      const c = s.prepared?.[s.executed]?.prePrepare.request?.command;
      const key = c?.key ?? Object.keys(s.data ?? {}).at(-1);
      return key ? `${key}=${s.data?.[key] ?? '–'}` : '';
    },
    ring: (_s, timers) => (timers.patience ? 'patience' : ''),
    rings: timer => timer === 'patience',

    entries: s => Object.values(s.log ?? {}),
    cell: (p, _i, s) => ({
      index: p.n,
      era: p.view + 1,
      label: commandText(p.request?.command),
      committed: p.n <= s.executed,
      durable: true,
    }),

    message: m => ({
      ...{...base.message(m), ...LOOKS[m.type]},
      ...(ORDERS.has(m.type) && m.fields.digest ? {color: orderHue(m.fields.digest)} : {}),
    }),
    pill(m, i18n) {
      if (m.type === 'PrePrepare')
        return i18n.t('pill.pbft.PrePrepare', {n: m.fields.n, what: orderWords(m.fields, i18n)});
      if (m.type === 'Reply') return base.pill({...m, type: 'ClientReply', fields: {...m.fields, status: 'ok'}}, i18n);
      return base.pill.call(this, m.type === 'Request' ? {...m, type: 'ClientRequest'} : m, i18n);
    },
    messageParams: m => ({
      ...base.messageParams(m),
      op: (m.fields.request ?? m.fields).command ?? '∅',
      n: m.fields.n ?? m.fields.stable?.n,
      numbers: Array.isArray(m.fields.prePrepares)
        ? m.fields.prePrepares.map(p => p.n)
        : Object.keys(m.fields.prepared ?? {}),
    }),
    fields(fields) {
      const {signature: _, ...out} = base.fields(fields);
      for (const [name, how] of Object.entries(BRIEF))
        if (out[name] && typeof out[name] === 'object') out[name] = mapValues(out[name], how);
      return out;
    },

    weight: (rule, data) => WEIGHTS[rule] ?? base.weight(rule, data),
    reference: name => (name === 'view' ? 'era' : base.reference(name)),
    invitations: invitations([write, silent, lying]),
  };
};

/** The last number that the stable checkpoint stands for. @param {State} s */
const compacted = s => s.stable?.n ?? 0;

/** @type {Record<string, Record<string, any>>} */
const LOOKS = {
  PrePrepare: {tag: '1'},
  Prepare: {tag: '2'},
  Commit: {tag: '3'},
  Checkpoint: {tag: 'K', small: true},
  ViewChange: {tag: 'V'},
  NewView: {tag: 'N'},
  Status: {tag: '?', small: true},
  StateTransfer: {tag: 'S'},
  Reply: {reply: true, ok: true},
};
/** @type {Record<string, number>} */
const WEIGHTS = {
  execute: 3,
  prepared: 4,
  accept: 2,
  assign: 4,
  known: 0,
  'prepare-counted': 1,
  'commit-counted': 1,
  'checkpoint-counted': 1,
  checkpoint: 1,
  stable: 3,
  'second-request': 5,
  'not-signed': 4,
  'not-proven': 4,
  'new-view-refused': 5,
  'new-view': 5,
  enters: 3,
  'gives-up': 4,
  joins: 3,
  'view-change-counted': 1,
  'other-view': 0,
  'says-again': 1,
  'asks-again': 1,
  insists: 1,
  'reply-counted': 2,
  answered: 4,
};

/** What the panels say of each item of a table. @type {Record<string, (value: any) => any>} */
const BRIEF = {
  log: p => (p.request ? commandText(p.request.command) : '∅'),
  prepared: p => `${p.prePrepare.digest} (${p.prePrepare.view}): ${Object.keys(p.prepares).join(' ')}`,
  prepares: votes => mapValues(votes, v => v.digest ?? v),
  checkpoints: votes => mapValues(votes, v => v.digest),
  waiting: m => (m.command ? commandText(m.command) : m),
  viewChanges: m => m.view,
  snapshots: snapshot => Object.keys(snapshot.data).length,
};

const silent = firstLie('silent-primary', 'close', write, 'silent', s => s.leader);
const lying = firstLie('lying-backup', 'abort', write, 'alters', lastFollower);
