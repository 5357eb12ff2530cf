/** How the chat is drawn. Its board and phases are in broadcast/board.js. */

import {board, operations} from './broadcast/board.js';
import {conclusions} from './broadcast/conclusions.js';
import {duringFaults, invitation, invitations, pauseOne} from './invitations.js';
import {limits, situation} from './broadcast/situations.js';
import {candidateHue} from './values.js';

/** @import {ClusterNow} from '../types.js' */

const ORDERS = ['none', 'fifo', 'causal', 'total'];
/** A longer vector is left off a pill. */
const MOST_ENTRIES = 5;
/** The parameters that the catalogues may have a translation of: the phrases of the shipped stories, and the orders.
 * @type {Record<string, string>} */
const TRANSLATED = {text: 'phrase', other: 'phrase', ordering: 'ordering'};
/** @type {Record<string, number>} */
const WEIGHTS = {hold: 4, release: 4, say: 3, overflow: 3, 'will-answer': 0, use: 0, ignored: 0};

/** The first node asks and the second answers. The question is slow on its way to the last. @param {ClusterNow} s */
function story({up, on}) {
  if (up.length < 2) return 'actions.why.one-node';
  const [asker, other] = up;
  const slow = up.length > 2 ? [`delay last Post ${asker} -> ${up.at(-1)} 80ms if any`] : [];
  return [`tell ${other} answer ${asker} Yes!${on}`, `tell ${asker} say Lunch?${on}`, ...slow];
}

/** @param {ClusterNow} s */
const nextOrder = s => ORDERS[(ORDERS.indexOf(s.state(s.up[0] ?? s.members[0]).order) + 1) % ORDERS.length];

/** An earlier question that is still on its way would get the answer. @param {ClusterNow} s */
const isReady = s => !Object.values(s.view?.messages ?? {}).some(({type, held}) => type === 'Post' && !held);

const ask = invitation('ask-and-answer', 'ask', story, {isReady});
const again = invitation(
  'next-order',
  'back2',
  s => {
    const told = story(s);
    return typeof told === 'string' ? told : [...s.up.map(id => `tell ${id} use ${nextOrder(s)}${s.on}`), ...told];
  },
  {params: s => ({ordering: nextOrder(s)}), isReady},
);
const both = invitation('speak-at-once', 'ask', ({up, on}) =>
  up.length < 2 ? 'actions.why.one-node' : [`tell ${up[0]} say Pizza${on}`, `tell ${up.at(-1)} say Sushi${on}`],
);

/** @type {import('../types.js').MakeLens} */
export default base => ({
  ...base,
  situation,
  limits,
  board,
  operations,
  conclusions,
  majority: () => 0,
  facts: (count, seed, i18n) => i18n.t('note.broadcast.facts', {count, seed}),
  role: s => (s.isFirst && s.order === 'total' ? 'sequencer' : ''),
  standing: s => (s.isFirst && s.order === 'total' ? 'holds' : 'follows'),
  tint: (_s, here) => (here ? candidateHue(here.id) : ''),
  rings: () => false,
  message: m => ({...base.message(m), tag: '', color: candidateHue((m.fields.post ?? m.fields).sender)}),
  messageKey({type, fields: {order, vector}}) {
    return type === 'Submit' || (order === 'causal' && vector.length > MOST_ENTRIES) ? type : `${type}.${order}`;
  },
  messageParams: ({fields}) => ({...(fields.post ?? fields), counts: (fields.post ?? fields).vector.join(' ')}),
  weight: rule => WEIGHTS[rule] ?? 2,
  say(name, value, i18n) {
    const key = `pill.broadcast.${TRANSLATED[name]}.${value}`;
    if (i18n?.has(key)) return i18n.t(key);
    return name in TRANSLATED ? String(value) : base.say(name, value);
  },
  invitations: invitations([ask, again, duringFaults(both), pauseOne], ask),
});
