/** What the pictures of TCC and sagas share: accounts without locks, a coordinator, and participants that may fail. */

import {crashLeader, faultDuring, invitation, invitations, lastFollower} from '../../invitations.js';
import {isReady, refusal, refusalLook, sayAccount, transferPill, transferring} from '../transactions/money.js';
import {limits} from '../transactions/situations.js';

/** @typedef {import('../../../types.js').Lens} Lens */
/** @typedef {Record<string, any>} State */
/** @typedef {import('../../../types.js').NodeSign} NodeSign */

/**
 * @param {Lens} base @param {(account: any) => number} free what of an account can be used
 * @param {string} answer the message that brings a yes or a no
 * @param {(state: State) => NodeSign['sign']|undefined} outcome what came of its part in a transaction: see `partIn`
 * @returns {Lens}
 */
export function compensationLens(base, free, answer, outcome) {
  const transfer = transferring(free);
  const say = sayAccount(base);
  return {
    ...base,
    limits,
    decides: true,
    stateAbout: (s, {txn}) => ({...s, followed: txn}),
    standing: s => (s.role === 'coordinator' ? 'leads' : 'follows'),
    majority: () => 0,
    ring: (_s, timers) => (timers.try ? 'try' : ''),
    holding(s, here) {
      const [[name, account] = []] = Object.entries(s.accounts ?? {});
      if (name === undefined) return null;
      const label = say('account', name, here?.i18n);
      return {label, value: String(free(account)), locked: false, title: `${label} ${free(account)}`};
    },
    say,
    signs(s, {i18n}) {
      const came = outcome(s);
      /** @type {NodeSign[]} */ const signs = came ? [{sign: came, title: ''}] : []; // its small print says it
      if (s.refusing) signs.push({sign: 'refused', title: i18n.t(`note.${base.service}.refusing`)});
      return signs;
    },
    message: m => ({
      ...base.message(m),
      ...(m.type === answer ? {reply: true, ok: m.fields.ok} : {}),
      ...refusalLook(m, m.type !== answer || m.fields.ok),
    }),
    messageKey: m => (m.type === answer ? `${answer}.${m.fields.ok ? 'yes' : 'no'}` : base.messageKey(m)),
    pill: transferPill(base),
    refuses: result => result !== 'committed',
    invitations: invitations([transfer, failLast(transfer), crashHalfWay(transfer, answer)], transfer),
  };
}

/** A node's record of the transfer that the figure follows, else its last one. @param {State} s @param {State} [records] by transfer */
export const partIn = ({followed}, records = {}) =>
  followed === undefined ? Object.values(records).at(-1) : records[followed];

/** @typedef {import('../../../types.js').Invitation} Invitation */

/** @param {Invitation} transfer */
const failLast = transfer =>
  invitation(
    'fail-last',
    'abort',
    s => {
      const asked = transfer.run(s);
      const last = lastFollower(s);
      return typeof asked === 'string' || !last ? asked : [...refusal(s, last), ...asked];
    },
    {isReady},
  );

/** The coordinator crashes when the first participant has done its part and answered, so that nobody has decided yet.
 * @param {Invitation} transfer @param {string} answer that participant's message */
const crashHalfWay = (transfer, answer) => ({
  ...faultDuring('crash-half-way', transfer, crashLeader, () => ({message: answer, count: 1})),
  isReady,
});

/** Leaves out that the coordinator is gone, if the conclusion says the same.
 * @param {import('../../../figure/story/types.js').Cue[]} cues @param {import('../../../figure/story/run.js').Run} run */
export function withoutEcho(cues, run) {
  const gone = run.conclusion.find(({next}) => next === 'restart')?.params.coordinator;
  return cues.filter(({from}) => !gone || run.sceneAt(from).up.includes(gone));
}
