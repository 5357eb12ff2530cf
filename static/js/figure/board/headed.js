/** Computes the heading of each row of the board: the node's role and term, and its side of a partition. */

import {pendingNetwork, withPendingCrashes} from '../../core/pending.js';
import {roleWord, statusWord} from '../../core/words.js';
import {Scene} from '../../lenses/shared/scene.js';

/** @import {Ctx, View} from '../../types.js' */
/** @import {Row} from '../../lenses/shared/boards/types.js' */
/** A row with its heading. `side` is the number of the node's group in a network partition, counted from 1, or 0 if the node is
 * in no group. @typedef {Row & {status: string, standing: string, side: number}} HeadedRow */

/** Returns a running node's role as text. A node that is not in the cluster's configuration is labelled “no member”, not
 * “follower”.
 * @param {Pick<Ctx, 'lens'|'i18n'>} ctx @param {View} view @param {string} id @param {import('../../types.js').Fields} [state] in place of its own */
export function roleAt(ctx, view, id, state = view.nodes[id].services[ctx.lens.service]?.state ?? {}) {
  const {lens, i18n} = ctx;
  if (lens.roleAmong) return lens.roleAmong(state, {view, id, time: view.time, i18n});
  const states = () => Object.values(view.nodes).flatMap(({services}) => services[lens.service]?.state ?? []);
  const isOutside = lens.role(state) === 'follower' && lens.isOutsider?.(id, states());
  return isOutside ? i18n.t('stage.status.outside') : roleWord(ctx, lens, state);
}

/** Returns a running node's standing, such as `leads`, which selects its border and badge. In a leaderless protocol, the node
 * that coordinates a request gets `follows`, so that it is not drawn with a leader's crown.
 * @param {Ctx['lens']} lens @param {import('../../types.js').Fields} state */
export function standingOf(lens, state) {
  const standing = lens.standing(state);
  return standing === 'leads' && lens.isLeaderless ? 'follows' : standing;
}

/** Returns the row with the fields of its heading added.
 * @param {Row} row @param {View} view @param {Ctx} ctx @returns {HeadedRow} */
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

/** Returns the groups of a partition, or no groups if the partition is partial, that is, if a server is in two of them.
 * @param {import('../../types.js').View} view @param {string[][]} groups */
export function sidesOf({nodes}, groups) {
  const servers = groups.flat().filter(id => !nodes[id]?.client);
  return new Set(servers).size < servers.length ? [] : groups;
}

/** Counts the running voters in a group (`have`) and all voters of the cluster (`of`), and says whether the group has a
 * quorum.
 * @param {View} view @param {import('../../types.js').Lens} lens @param {string[]} group
 * @returns {{have: number, of: number, isEnough: boolean}|null} null if the protocol does not use majorities */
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
