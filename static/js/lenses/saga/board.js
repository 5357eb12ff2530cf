/** The board of a saga: its steps and their compensations, and the balances that everybody can see in between. */

import {branchBoard} from '../shared/compensation/branches.js';

/** @import {Transfer} from '../shared/compensation/branches.js' */
/** @import {Letter} from '../shared/boards/mail.js' */
/** @import {Message} from '../shared/transactions/traffic.js' */
/** @import {BoardCell, LaneMark} from '../shared/boards/types.js' */

/** @type {Record<string, Pick<BoardCell, 'look'|'colour'>>} */
const LOOKS = {
  open: {look: 'dashed', colour: 'era-3'},
  done: {look: 'solid', colour: 'era-1'},
  kept: {look: 'doomed'},
  compensated: {look: 'solid', colour: 'era-0'},
  refused: {look: 'hollow'},
};
/** The round of each request and of its reply. @type {Record<string, string>} */
const REQUESTS = {Step: 'step', Compensate: 'undo', Release: 'release'};
/** @type {Record<string, string>} */
const REPLIES = {Stepped: 'step', Compensated: 'undo', Released: 'release'};
/** The states of a step that has been carried out. */
const TAKEN = ['done', 'kept', 'compensated'];

/** @param {Transfer} tx @param {string} id @returns {string} */
const statusOf = ({moment, txn}, id) => moment.state(id).steps?.[txn]?.status ?? '';
/** @param {Transfer} tx @param {...string} statuses */
const count = (tx, ...statuses) => tx.participants.filter(id => statuses.includes(statusOf(tx, id))).length;
/** @param {Transfer} tx */
const isRunning = ({open}) => Boolean(open) && open?.phase !== 'releasing';
/** @param {Transfer} tx */
const hasFailed = tx => (isRunning(tx) ? tx.open?.phase === 'backward' : count(tx, 'done') < tx.participants.length);

/** A refusal for want of money says what the participant saw. @param {Transfer} tx @param {Message} m @param {Letter[]} mail @returns {LaneMark} */
function answerOf(tx, {src, fields}, mail) {
  if (fields.ok) return {sign: 'yes'};
  const [name = ''] = tx.account(src);
  const amount = tx.moment.state(src).steps?.[tx.txn]?.before[name];
  const isShort = name !== 'book' && amount + tx.change(src, mail) < 0;
  return {sign: 'no', word: tx.t(isShort ? 'short' : 'status.refused', {amount})};
}

export default branchBoard({
  effects: ['step', 'compensate', 'next', 'complete', 'failed', 'counted'],

  plan(tx) {
    const reached = hasFailed(tx) && tx.txn ? count(tx, ...TAKEN) + 1 : Infinity;
    return tx.participants.slice(0, reached).map((_, i) => `step ${i + 1}`);
  },

  roleOf(tx, m, mail) {
    const name = REQUESTS[m.type] ?? REPLIES[m.type];
    const title = `${name} ${m.fields.number ?? ''}`;
    if (m.type in REQUESTS) return {title, mark: {sign: 'from'}};
    const mark = name === 'step' ? answerOf(tx, m, mail) : {sign: /** @type {const} */ ('from')};
    return {title: `${title} reply`, mark, answers: [title], isMinor: name === 'release'};
  },

  worded(tx, round) {
    const [name, number] = round.title.split(' ');
    return {...round, title: tx.t(`round.${name}`, {number})};
  },

  spans(tx, id, placeOf, change) {
    const [status, number] = [statusOf(tx, id), tx.participants.indexOf(id) + 1];
    if (!TAKEN.includes(status)) return [];
    const from = placeOf(['step'], `step ${number}`);
    const to = status === 'compensated' ? Math.max(from, placeOf(['compensate'], `undo ${number}`)) : Infinity;
    const text = change ? `${change < 0 ? '−' : '+'}${Math.abs(change)}` : '';
    return [{look: isRunning(tx) || hasFailed(tx) ? 'locked' : 'done', from, to, text}];
  },

  cell(tx, id) {
    const [text, status] = [String(tx.account(id)[1] ?? ''), statusOf(tx, id)];
    const {pending} = tx.moment.state(id);
    if (pending) return {text, sub: tx.t('pending', {txn: pending}), ...LOOKS.open};
    if (!status) return {text, look: 'hollow'};
    return {text, sub: tx.t(`status.${status}`), ...LOOKS[status === 'done' && isRunning(tx) ? 'open' : status]};
  },

  remark(tx) {
    const {A, B} = Object.assign({}, ...tx.participants.map(id => tx.moment.state(id).accounts));
    const all = 2 * Number(tx.moment.lens.described.options?.balance);
    return Math.abs(A + B - all) > 0 ? {text: tx.t('between', {sum: A + B, all})} : undefined;
  },

  phases(tx) {
    const [have, of, failed] = [count(tx, ...TAKEN), tx.participants.length, hasFailed(tx)];
    const left = count(tx, 'done', 'kept');
    const steps = [
      tx.t(failed ? 'step.failed' : 'step.forward', {have, of, number: have + 1}),
      ...(failed && have ? [tx.t('step.backward', {have: have - left, of: have})] : []),
      tx.t(
        `end.${!failed ? (isRunning(tx) ? 'open' : 'complete') : left && !isRunning(tx) ? 'half' : have ? 'undone' : 'nothing'}`,
      ),
    ];
    const setback = failed ? 0 : undefined;
    return isRunning(tx) ? {steps, setback, at: steps.length - 2} : {steps, setback, at: steps.length, failed};
  },
});
