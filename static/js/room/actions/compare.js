/** The beginning of a comparison. */

/** @import {Ctx} from '../../types.js' */

/** Shows two protocols, on a fresh cluster if this one would favour either. Undo then returns to the cluster and its tab.
 * @param {Ctx} ctx @param {string[]} pair */
export function compareAfresh(ctx, pair) {
  const startsOver = hasLeftovers(ctx, pair) && !hasOwnData(ctx) && ctx.actions.enabled('branch.startOver') === true;
  const {names, picture} = ctx.showing;
  ctx.showing.showPair(pair);
  if (startsOver) ctx.actions.run('branch.startOver', {names, picture});
}

/** Whether a comparison would be unfair: something is broken, or one side has had more requests.
 * @param {Ctx} ctx @param {string[]} pair */
function hasLeftovers({store, lenses}, pair) {
  const view = store.viewAt(store.head);
  if (!view) return false;
  const {cut, groups, rules, slow = [], manual} = view.network;
  const nodes = Object.values(view.nodes).filter(node => !node.joined);
  const isBroken = nodes.some(node => node.status !== 'up' || node.trap || node.byzantine);
  const [left, right] = pair.map(name =>
    nodes.reduce((sum, node) => sum + (node.services[lenses.of(name).client]?.state?.serial ?? 0), 0),
  );
  return isBroken || manual || [cut, groups, rules, slow].some(list => list.length) || left !== right;
}

/** Znodes are one's own work, and so is what a client of one's own has written on a private branch, which is deleted
 * when it is left. @param {Ctx} ctx */
function hasOwnData({store, lenses}) {
  const began = store.branches.find(({private: isPrivate}) => isPrivate)?.forkTime ?? 0;
  const nodes = Object.values(store.viewAt(store.head)?.nodes ?? {});
  const writers = lenses.names.includes('zookeeper') ? nodes.map(it => it.services[lenses.of('zookeeper').client]) : [];
  return (
    writers.some(it => it?.state?.connection) || (store.isPrivate && nodes.some(it => it.joined && it.since >= began))
  );
}
