/** Invitations that move money between A and B, however often they are pressed. */

import {requestInvitation} from '../../invitations.js';

/** @typedef {import('../../../types.js').ClusterNow} ClusterNow */

const AMOUNT = 1000;

/** A transfer that can succeed: from B to A once A has too little. @param {(account: any) => number} free what of an account can be used */
export function transferring(free = account => account) {
  const amount = (/** @type {ClusterNow} */ s) => {
    const account = s.members.map(id => s.state(id).accounts?.A).find(found => found !== undefined);
    return account === undefined || free(account) >= AMOUNT ? AMOUNT : -AMOUNT;
  };
  return {
    ...requestInvitation('transfer', s => `transfer ${amount(s)}`),
    isReady,
    params: (/** @type {ClusterNow} */ s) => ({amount: AMOUNT, isReversed: amount(s) < 0}),
  };
}

/** Whether no transaction is under way, which could take a refusal or a crash that is meant for the next. @param {ClusterNow} s */
export function isReady(s) {
  const {transactions, sagas} = s.state(s.leader);
  // Without acknowledgements, the coordinator keeps every transaction.
  if (s.options.acks === false) return !s.isAsked && !s.up.some(id => s.state(id).inDoubt?.length);
  return !s.isAsked && !Object.keys(transactions ?? sagas ?? {}).length;
}

/** That participant refuses what is asked for next; nothing where it will do so already. @param {ClusterNow} s @param {string} id */
export const refusal = (s, id) => (s.state(id).refusing ? [] : [`tell ${id} refuse${s.on}`]);

/** How a no looks on its way: of a participant, or to a client whose transfer came to nothing. @param {import('../../../types.js').Message} m @param {boolean} [says] what the
 * participant answers */
export const refusalLook = ({type, fields}, says = true) =>
  says && (type !== 'ClientReply' || fields.status !== 'ok' || fields.result === 'committed')
    ? {}
    : {ok: false, color: 'abort'};

/** A negative amount goes from B to A. @param {number} amount */
const transferParams = amount => (amount < 0 ? {amount: -amount, from: 'B', to: 'A'} : {amount, from: 'A', to: 'B'});

/** A message's words, with an amount that is never negative. @param {import('../../../types.js').Lens} base
 * @returns {import('../../../types.js').Lens['pill']} */
export const transferPill = base =>
  /** @this {import('../../../types.js').Lens} */
  function (m, i18n) {
    const {amount, command, state, result} = m.fields;
    const outcome = `note.${base.service}.result.${result}`;
    if (i18n.has(outcome)) return i18n.t(outcome);
    const key = `pill.${base.described.words ?? base.service}.${[this.messageKey(m), state].filter(Boolean).join('.')}`;
    const params = transferParams(Number(amount ?? command?.value));
    const isSaid = i18n.has(key) && !(command && Number.isNaN(params.amount));
    return isSaid ? i18n.t(key, {...m.fields, ...params}) : base.pill.call(this, m, i18n);
  };

/** The account `book` is called the ledger, also before its balance. @param {import('../../../types.js').Lens} base
 * @returns {import('../../../types.js').Lens['say']} */
export const sayAccount = base => (name, value, i18n) =>
  i18n && name.startsWith('account') && typeof value === 'string'
    ? value.replace(/^book\b/, i18n.t('board.money.book'))
    : base.say(name, value, i18n);
