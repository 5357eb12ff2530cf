/** How miners are drawn: each block has its own colour, in the tree and on the board. */

import {colour, isUndone, treeOf} from './proof-of-work/blocks.js';
import {board, operations} from './proof-of-work/board.js';
import {requestInvitation, crashOne, cut, duringFaults, invitation, invitations} from './invitations.js';
import {limits, situation} from './proof-of-work/situations.js';

/** @param {Record<string, any>} s */
const tip = s => s.chain?.at(-1);

/** @type {import('../types.js').MakeLens} */
export default base => ({
  ...base,
  conclusions: shipped => shipped.proofOfWork,
  situation,
  limits,
  board,
  operations,
  standing: () => 'follows',
  majority: () => 0,
  facts: (count, seed, i18n) =>
    i18n.t('note.proof-of-work.facts', {count, interval: base.described.options?.interval, seed}),
  ring: () => '', // luck has no due time
  rings: timer => timer === 'mine',

  era: s => colour(tip(s)),
  eraShort: s => (tip(s)?.height ? tip(s).id.slice(0, 4) : ''),
  eraText(s) {
    return this.eraShort(s);
  },
  centre: s => String(tip(s)?.height ?? 0),

  entries: s => (s.chain ?? []).filter((/** @type {any} */ block) => block.height),
  cell: (block, _index, s) => ({
    index: block.height,
    era: colour(block),
    label: `${block.miner}${block.payments?.length ? '+' : ''}`,
    committed:
      block.height <= tip(s).height + 1 - Number(base.described.options?.confirmations ?? 2) &&
      block.height <= tip(s).height - s.hidden,
    durable: true,
  }),
  tree: view => treeOf(view, base.service),
  told(s, {view, i18n}) {
    const last = s.pending ? null : s.answers?.at(-1);
    if (last?.result !== 'paid' || !isUndone(view, base.service, last)) return null;
    return {kind: 'undone', label: '', note: i18n.t('stage.client.got', {op: base.say('op', last)})};
  },

  message: m => ({
    ...base.message(m),
    tag: {Found: 'B', NewPayment: 'P', GetBlocks: '?'}[m.type] ?? base.message(m).tag,
  }),
  messageParams: m => ({
    ...base.messageParams(m),
    ...m.fields.payment,
    height: m.fields.blocks?.at(-1)?.height,
    miner: m.fields.blocks?.at(-1)?.miner,
    blocks: (m.fields.blocks ?? []).map((/** @type {any} */ b) => b.id),
  }),
  refuses: result => result !== 'paid',
  takesLong: true, // it waits for blocks
  invitations: invitations([pay, duringFaults(luck), crashOne, cut], pay),
  say: (name, value) => (name === 'payments' && value?.coin ? `${value.coin} → ${value.to}` : base.say(name, value)),
});

const pay = requestInvitation('pay', s => `pay coin${s.number}${s.clients[s.client]?.serial ?? ''} ann`);
const luck = invitation('luck', 'ask', s =>
  s.up.length ? [`timeout ${s.up[(s.view?.seq ?? 0) % s.up.length]} mine${s.on}`] : 'actions.why.all-crashed',
);
