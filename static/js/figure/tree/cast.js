/** The tree's cast: what is chosen once for a story, a claim or a lesson's step, from the moments at which its sentences rest. */

import {endOf} from '../story/motion.js';
import {modelAt} from './models.js';
import {wishesOf} from './places.js';
import {exceptionsIn} from './rows.js';
import {shownData, znodesOf} from './znodes.js';

/** @import {Ctx} from '../../types.js' */
/** @import {Model} from './model.js' */
/**
 * @typedef {object} Cast
 * @property {number} rows how many have no client beside them
 * @property {number} seats how many clients stand beside the others. Both decide the size of rows
 * @property {boolean} isShort whether all znodes with clients are short, so that these stand further left
 * @property {string} stake the znode whose value the servers' cells show, or '' for their last zxids
 * @property {Record<string, string>} homes by client, the znode beside which it stands last
 */

/** The facts in which a znode's value matters. */
const ABOUT_VALUE = /^(set|stale|read|synced|refused\.version|notified\.data|watches\.(value|stale))$/;
/** Large rows are out of the question with more znodes than this. */
const MANY_ZNODES = 20;
/** The children of /zookeeper, which are folded. */
const BUILT_IN_ROWS = 2;
/** A client needs about as much height as this many rows. */
const SEAT_ROWS = 1.6;
const MOST_BEATS = 20;
/** Of a path and its data in base64 together. */
const SHORT_CHARS = 11;

/** @param {Model} model */
function stakeIn({recent, trips, tree}) {
  const since = Math.max(
    0,
    recent.findLastIndex(({isCause}) => isCause),
  );
  const fact = recent.slice(since).findLast(({kind}) => ABOUT_VALUE.test(kind));
  const asked = trips.findLast(({operation, reply}) => operation.op === 'setData' && !reply);
  const znode = znodesOf(tree).get(asked?.operation.path ?? fact?.paths[0]);
  return znode && shownData(znode) ? znode.path : '';
}

/** The cast of a single moment. @param {Model} model @returns {Cast} */
export function castIn(model) {
  const znodes = znodesOf(model.tree);
  const stake = stakeIn(model);
  if (znodes.size > MANY_ZNODES) return {rows: znodes.size, seats: 0, isShort: false, stake, homes: {}};
  const placed = wishesOf(model, {}).filter(({paths}) => paths.length);
  const homes = Object.fromEntries(placed.map(({client, paths}) => [client.name, paths[0]]));
  const paths = new Set([...znodes.keys(), ...exceptionsIn(model, '').keys(), ...Object.values(homes)]);
  const taken = new Set(Object.values(homes));
  const lengthOf = (/** @type {string} */ path) => path.length + (znodes.get(path)?.data.length ?? 0);
  const badges = [...znodes.values()].filter(({owner, path}) => owner && !taken.has(path)).length;
  const isShort = !badges && [...taken].every(path => lengthOf(path) <= SHORT_CHARS);
  return {rows: paths.size - BUILT_IN_ROWS - taken.size - badges, seats: placed.length + badges, isShort, stake, homes};
}

/** The rows are as small as the moment with most of them needs. @param {Cast[]} all in order @returns {Cast} */
function castOver(all) {
  const [{rows, seats}] = all.toSorted((a, b) => b.rows + SEAT_ROWS * b.seats - a.rows - SEAT_ROWS * a.seats);
  const homes = Object.assign({}, ...all.map(it => it.homes));
  const stake = all.findLast(it => it.stake)?.stake ?? '';
  return {rows, seats: Math.max(seats, Object.keys(homes).length), isShort: all.every(it => it.isShort), stake, homes};
}

/** By a story's beats. @type {WeakMap<object, Cast>} */
const casts = new WeakMap();

/** During a question, the end must not show. @param {Ctx} ctx @param {Model} model of the shown moment @returns {Cast} */
export function castOf(ctx, model) {
  const {store, playhead, lens} = ctx;
  const {beat, state} = playhead.player ?? {};
  const last = beat && !lens.isUnconcluded ? state?.beats.at(-1) : undefined;
  if (!state || !last || model.view.time > endOf(last)) return castIn(model);
  const known = casts.get(state.beats);
  if (known) return known;
  const views = state.beats.slice(-MOST_BEATS).flatMap(it => store.viewAt(store.seqAt(endOf(it), false)) ?? []);
  const cast = castOver((views.length ? views.map(view => modelAt(ctx, view)) : [model]).map(castIn));
  if (!model.partialSince) casts.set(state.beats, cast);
  return cast;
}
