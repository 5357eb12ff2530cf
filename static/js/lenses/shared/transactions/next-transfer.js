/** A transfer that a client has asked for, before its coordinator has begun it. */

/** The figure follows it, so that the marks of the previous transfer do not pass for its own. While that one is open,
 * it stays on the board.
 * @param {import('../boards/moment.js').Moment} moment @param {import('../boards/types.js').Operation[]} begun
 * @returns {import('../boards/types.js').Operation[]} */
export function withNextTransfer(moment, begun) {
  const previous = begun.at(-1);
  if (!previous || !moment.waiting.length || previous.at < previous.steps.length) return begun;
  const latest = moment.events.findLast(({why}) => why.some(([rule]) => rule === 'issue' || rule === 'begin'));
  const asking = moment.waiting.find(({client}) => client === latest?.node);
  if (!asking) return begun;
  const {client, s} = asking;
  const {serial} = s.pending;
  const [title, step] = ['next', 'asks'].map(key => moment.i18n.t(`board.money.${key}`, {client}));
  return [...begun, {key: `${client}/${serial}`, title, steps: [step], at: 0, client, serial, about: {txn: ''}}];
}
