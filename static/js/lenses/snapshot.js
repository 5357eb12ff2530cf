/** How the bank is drawn. Its board and phases are in snapshot/board.js. */

import {board, operations} from './snapshot/board.js';
import {duringFaults, invitation, invitations, pauseOne} from './invitations.js';
import {limits, situation} from './snapshot/situations.js';

/** @typedef {Record<string, any>} State */

/** @param {State} s */
const latestRecord = s => Object.entries(s.records ?? {}).at(-1);

/** @type {import('../types.js').MakeLens} */
export default base => ({
  ...base,
  conclusions: shipped => shipped.snapshot,
  situation,
  limits,
  board,
  operations,
  majority: () => 0,
  facts: (count, seed, i18n) =>
    i18n.t('note.snapshot.facts', {count, sum: count * Number(base.described.options?.balance ?? 1000), seed}),
  standing: () => 'follows',
  era: s => Number(latestRecord(s)?.[0] ?? 0),
  eraShort: s => latestRecord(s)?.[0] ?? '',
  eraText: (s, i18n) => (latestRecord(s) ? i18n.t('note.snapshot.number', {snapshot: latestRecord(s)?.[0]}) : ''),
  centre: s => String(s.balance ?? ''),
  message: m =>
    m.type === 'Money' ? {...base.message(m), tag: String(m.fields.amount)} : {...base.message(m), tag: '▲'},
  invitations: invitations([duringFaults(snapshot), pay, pauseOne], pay),
  /** The lessons on clocks use only the payments. */
  plain: {limits: undefined, invitations: invitations([...payments, pauseOne], payments[0])},
});

const snapshot = invitation('take-snapshot', 'ask', s =>
  s.up.length ? [`tell ${s.up[0]} snapshot${s.on}`] : 'actions.why.all-crashed',
);
/** Whoever has most can pay. */
const pay = invitation('pay-100', 'ask', s => {
  const [rich, other] = [...s.up].sort((a, b) => s.state(b).balance - s.state(a).balance);
  return other ? [`tell ${rich} pay ${other} 100${s.on}`] : 'actions.why.one-node';
});
/** Each of three nodes pays the next, so that any chain of causes can be made. A paused node can be paid. */
const payments = [0, 1, 2].map(i => {
  const params = (/** @type {import('../types.js').ClusterNow} */ {members}) => ({
    payer: members[i % members.length],
    payee: members[(i + 1) % members.length],
  });
  /** @type {import('../types.js').Invitation['run']} */
  const run = s => {
    const {payer, payee} = params(s);
    if (!s.up.includes(payer)) return 'actions.why.needs-repair';
    return s.state(payer).balance < 10 ? 'note.snapshot.no-money' : [`tell ${payer} pay ${payee} 10${s.on}`];
  };
  return duringFaults(invitation(`payment-${i + 1}`, 'ask', run, {params}));
});
