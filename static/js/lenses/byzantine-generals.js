/** How the generals are drawn: each wears the colour of what he has decided. */

import {ORDERS, board, operations} from './byzantine-generals/board.js';
import {firstLie, invitations, lastFollower, requestInvitation} from './invitations.js';
import {limits, situation} from './byzantine-generals/situations.js';

/** The colours of the two orders, among those of eras. @type {Record<string, number>} */
const COLOURS = {attack: 2, retreat: 5};
/** @param {string} name @param {import('../types.js').I18n} i18n */
const order = (name, i18n) => i18n.t(`note.byzantine-generals.${name}`);

/** @type {import('../types.js').MakeLens} */
export default base => ({
  ...base,
  conclusions: shipped => shipped.generals,
  situation,
  limits,
  board,
  operations,
  decides: true,
  standing: s => (s.role === 'commander' ? 'leads' : 'follows'),
  majority: () => 0,
  facts(count, seed, i18n) {
    const m = Number(base.described.options?.traitors ?? 1);
    return i18n.t('note.byzantine-generals.facts', {
      count,
      m,
      need: base.described.options?.signed ? m + 2 : 3 * m + 1,
      seed,
    });
  },

  era: s => COLOURS[s.decision] ?? 0,
  tint: s => ORDERS[s.decision] ?? '',
  eraShort: s => (s.decision ? String(s.battle) : ''),
  eraText: (s, i18n) => (s.decision ? i18n.t('note.byzantine-generals.battle', {battle: s.battle}) : ''),
  centre: (s, i18n) => (s.decision ? order(s.decision, i18n) : ''),
  say: (name, value, i18n) => (i18n && value in COLOURS ? order(value, i18n) : base.say(name, value)),

  message(m) {
    if (m.type !== 'Order') return base.message(m);
    return {
      ...base.message(m),
      tag: m.fields.order[0].toUpperCase(),
      color: ORDERS[m.fields.order] ?? 'forward',
      small: m.fields.path.length > 2,
    };
  },
  messageKey(m) {
    if (m.type !== 'Order') return base.messageKey(m);
    return `Order.${m.fields.signatures ? 'signed' : m.fields.path.length > 1 ? 'said' : 'first'}`;
  },
  messageParams: m => ({...base.messageParams(m), signers: m.fields.path, said: m.fields.path?.at(-2)}),

  invitations: invitations([attack, traitor, twoFaced], attack),
  reference: name => (['order', 'orders', 'one', 'other', 'wanted'].includes(name) ? 'value' : base.reference(name)),
});

/** Whether the last battle is over, so that nobody begins to lie in the middle of it. @param {import('../types.js').ClusterNow} s */
const isReady = s =>
  !s.isAsked &&
  !Object.values(s.view?.messages ?? {}).some(({type}) => type === 'Order') &&
  !s.up.some(id => s.view?.nodes[id].services['byzantine-generals'].timers.patience);
const attack = {...requestInvitation('attack', () => 'order attack'), isReady};
const traitor = firstLie('traitor', 'abort', attack, 'alters', lastFollower);
const twoFaced = firstLie('two-faced', 'split', attack, 'two-faced', s => s.leader);
