/** The board of TCC: what is reserved between Try and the second call, and what can be used meanwhile. */

import {branchBoard} from '../shared/compensation/branches.js';

/** @import {Transfer} from '../shared/compensation/branches.js' */
/** @import {BoardCell} from '../shared/boards/types.js' */

/** By a row of the fence. @type {Record<string, Pick<BoardCell, 'look'|'colour'>>} */
const LOOKS = {
  tried: {look: 'dashed', colour: 'era-3'},
  committed: {look: 'solid', colour: 'era-1'},
  'rolled-back': {look: 'solid', colour: 'era-0'},
  suspended: {look: 'solid', colour: 'era-0'},
};

/** @param {Transfer} tx @param {string} id @returns {string} */
const rowOf = ({moment, txn}, id) => moment.state(id).fence?.[txn] ?? '';
/** @param {Transfer} tx @param {string} id */
const hasReserved = ({moment, txn}, id) => Boolean(moment.state(id).statement?.[txn]?.includes('try'));
/** @param {Transfer} tx @param {...string} rows */
const count = (tx, ...rows) => tx.participants.filter(id => rows.includes(rowOf(tx, id))).length;

/** What the coordinator has decided; once it has forgotten that, what the participants have done. @param {Transfer} tx @returns {string} */
const phaseOf = tx =>
  tx.open?.phase ??
  (count(tx, 'committed') ? 'confirming' : count(tx, 'rolled-back', 'suspended') ? 'cancelling' : 'trying');

export default branchBoard({
  plan: () => ['try', 'call'],
  effects: ['reserve', 'confirm', 'cancel', 'counted', 'one-failed'],

  roleOf(tx, {src, type, fields}) {
    if (type === 'Tried') return {title: 'tried', mark: {sign: fields.ok ? 'yes' : 'no'}, answers: ['try']};
    if (type !== 'Finished') return {title: type === 'Try' ? 'try' : 'call', mark: {sign: 'from'}};
    const word = tx.t(`row.${rowOf(tx, src) || 'gone'}`);
    return {title: 'finished', mark: {sign: 'from', word}, answers: ['call'], isMinor: true};
  },

  worded(tx, round) {
    if (round.title === 'call') return {...round, title: tx.t(`call.${phaseOf(tx)}`)};
    if (!Object.values(round.out).some(({word}) => word)) return {...round, title: 'Try'};
    const isRefused = (/** @type {string} */ id) => rowOf(tx, id) === 'suspended';
    const out = Object.entries(round.out).map(([id, mark]) => [
      id,
      {...mark, word: isRefused(id) ? tx.t('refused') : ''},
    ]);
    return {...round, title: tx.t('late'), out: Object.fromEntries(out)};
  },

  spans(tx, id, placeOf, change) {
    if (!hasReserved(tx, id)) return [];
    const text = change < 0 ? tx.t('reserved', {amount: -change}) : tx.t('row.tried');
    const to = rowOf(tx, id) === 'tried' ? Infinity : placeOf(['confirm', 'cancel'], 'call');
    return [{look: 'locked', from: placeOf(['reserve'], 'try'), to, text}];
  },

  cell(tx, id) {
    const [, {available = '', reserved = 0} = {}] = tx.account(id);
    const [text, row] = [String(available), rowOf(tx, id)];
    const held = tx.t('reserved', {amount: reserved});
    if (reserved) return {text, sub: held, brief: `${text} (+${reserved})`, ...LOOKS.tried};
    return row ? {text, sub: tx.t(row === 'tried' ? 'agreed' : `row.${row}`), ...LOOKS[row]} : {text, look: 'hollow'};
  },

  remark(tx) {
    const all = tx.participants.flatMap(id => Object.entries(tx.moment.state(id).accounts ?? {}));
    const [name, account] = all.find(([, one]) => one.reserved > 0) ?? [];
    return account && {text: tx.t('free', {name, amount: account.available}), tone: 'muted'};
  },

  phases(tx) {
    const [phase, of] = [phaseOf(tx), tx.participants.length];
    const have = phase === 'confirming' ? count(tx, 'committed') : count(tx, 'rolled-back', 'suspended');
    const isMixed = !tx.open && have < of;
    const steps = [
      tx.t('step.try', {have: tx.participants.filter(id => hasReserved(tx, id)).length, of}),
      phase === 'trying' ? tx.t('call.trying') : tx.t(`step.${phase}`, {have, of}),
      tx.t(`end.${isMixed ? 'mixed' : phase}`),
    ];
    const setback = phase === 'cancelling' ? 0 : undefined;
    return tx.open
      ? {steps, setback, at: phase === 'trying' ? 0 : 1}
      : {steps, setback, at: 3, failed: isMixed || phase !== 'confirming'};
  },
});
