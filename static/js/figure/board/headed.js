/** What the head of a row says: the node's role and term, and on which side of a partition it is. */

import {pendingNetwork, withPendingCrashes} from '../../core/pending.js';
import {roleWord, statusWord} from '../../core/words.js';
import {Scene} from '../../lenses/shared/scene.js';

/** @import {Ctx, View} from '../../types.js' */
/** @import {Row} from '../../lenses/shared/boards/types.js' */
/** `side` is its side of a partition, from 1; else 0. @typedef {Row & {status: string, standing: string, side: number}} HeadedRow */

/** A running node's role in words. One that the cluster's configuration lacks is no follower of it.
 * @param {Pick<Ctx, 'lens'|'i18n'>} ctx @param {View} view @param {string} id @param {import('../../types.js').Fields} [state] in place of its own */
export function roleAt(ctx, view, id, state = view.nodes[id].services[ctx.lens.service]?.state ?? {}) {
  const {lens, i18n} = ctx;
  if (lens.roleAmong) return lens.roleAmong(state, {view, id, time: view.time, i18n});
  const states = () => Object.values(view.nodes).flatMap(({services}) => services[lens.service]?.state ?? []);
  const isOutside = lens.role(state) === 'follower' && lens.isOutsider?.(id, states());
  return isOutside ? i18n.t('stage.status.outside') : roleWord(ctx, lens, state);
}

/** How a running node's standing is drawn. Without leaders, whoever is in charge of a request wears no crown.
 * @param {Ctx['lens']} lens @param {import('../../types.js').Fields} state */
export function standingOf(lens, state) {
  const standing = lens.standing(state);
  return standing === 'leads' && lens.isLeaderless ? 'holds' : standing;
}

/** The row, with all that its head says. @param {Row} row @param {View} view @param {Ctx} ctx @returns {HeadedRow} */
export function withHead(row, view, ctx) {
  const {lens, i18n} = ctx;
  const node = withPendingCrashes(ctx, view).nodes[row.id];
  const {status} = node;
  const state = node.services[lens.service]?.state ?? {};
  const down = status === 'up' ? '' : statusWord(ctx, node);
  return {
    ...row,
    status,
    standing: status === 'crashed' ? 'follows' : standingOf(lens, state),
    side: sidesOf(view, pendingNetwork(ctx, view.network).groups).findIndex(group => group.includes(row.id)) + 1,
    title: down || (row.title ?? roleAt(ctx, view, row.id)),
    sub: row.sub ?? lens.eraText(state, i18n),
  };
}

/** The groups of a partition. A partial one, in which a server is in two groups, has no sides.
 * @param {import('../../types.js').View} view @param {string[][]} groups */
export function sidesOf({nodes}, groups) {
  const servers = groups.flat().filter(id => !nodes[id]?.client);
  return new Set(servers).size < servers.length ? [] : groups;
}

/** How many of all run on a side, and whether they are enough to decide. @param {View} view @param {import('../../types.js').Lens} lens
 * @param {string[]} group @returns {{have: number, of: number, isEnough: boolean}|null} null where no majority decides */
export function strengthOf(view, lens, group) {
  const scene = new Scene(view, lens);
  const states = scene.members.map(id => scene.state(id));
  const of = lens.voters?.(states) || states.length;
  const need = lens.majority(of);
  const votes = (/** @type {string} */ id) =>
    lens.standing(scene.state(id)) !== 'observes' && (lens.isVoter?.(id, states) ?? true);
  const running = group.filter(id => scene.up.includes(id));
  const have = running.filter(votes).length;
  return need ? {have, of, isEnough: have >= need && (lens.isQuorum?.(running, states) ?? true)} : null;
}
