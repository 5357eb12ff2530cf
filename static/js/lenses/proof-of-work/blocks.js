/** The tree of blocks that miners have found: which branch each of them builds on, and which is still hidden. */

/** @typedef {import('../../types.js').View} View */
/** As the stage draws it: `pays` names who is paid in it; it is `hidden` as long as only its miner knows it, and `lost` when the others
 * build on a longer branch. @typedef {{id: string, parent: string, height: number, miner: string, era: number, pays: string[], hidden: boolean,
 * lost: boolean}} Block */
/** `tips`: on which block each miner builds. @typedef {{blocks: Block[], tips: Record<string, string>}} BlockTree */

/** Who is on the same block wears the same colour. @param {any} block */
export const colour = block => (block?.height ? 1 + (Number.parseInt(block.id.slice(0, 6), 16) % 11) : 0);

/** What all miners have found, the earlier block first. @param {View} view @param {string} service @returns {BlockTree} */
export function treeOf(view, service) {
  const miners = minersOf(view, service);
  const known = new Set(miners.flatMap(({s}) => [...publicPart(s), ...Object.values(s.others ?? {})].map(idOf)));
  const kept = new Set(miners.flatMap(({s}) => s.chain.map(idOf)));
  const found = new Map(
    miners.flatMap(({s}) => [...s.chain, ...Object.values(s.others ?? {})]).map(block => [idOf(block), block]),
  );
  const blocks = [...found.values()].map(({id, parent, height, miner, payments = []}) => ({
    ...{id, parent, height, miner, era: colour({id, height}), pays: payments.map((/** @type {any} */ p) => p.to)},
    ...{hidden: !known.has(id), lost: !kept.has(id)},
  }));
  return {
    blocks: blocks.sort((a, b) => a.height - b.height || (a.id < b.id ? -1 : 1)),
    tips: Object.fromEntries(miners.map(({id, s}) => [id, idOf(s.chain.at(-1))])),
  };
}

/** Whether the coin of a payment that was confirmed has gone to somebody else on every chain. @param {View} view
 * @param {string} service @param {{key: string, value: string}} paid */
export function isUndone(view, service, {key, value}) {
  const spent = minersOf(view, service).map(({s}) =>
    s.chain.flatMap((/** @type {any} */ b) => b.payments ?? []).find((/** @type {any} */ p) => p.coin === key),
  );
  return spent.length > 0 && spent.every(payment => payment && payment.to !== value);
}

/** @param {View} view @param {string} service @returns {{id: string, s: Record<string, any>}[]} */
const minersOf = (view, service) =>
  Object.entries(view.nodes).flatMap(([id, node]) => {
    const s = node.services[service]?.state;
    return !node.client && s?.chain?.length ? [{id, s}] : [];
  });

/** A chain without what its miner keeps secret. @param {Record<string, any>} s */
const publicPart = s => s.chain.slice(0, s.chain.length - (s.hidden ?? 0));

/** @param {any} block @returns {string} */
const idOf = block => block.id;
