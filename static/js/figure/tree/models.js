/** The model at any moment of a page's trace. It keeps checkpoints, and asks the room for what happened before the page came. */

import {clientService} from '../zookeeper-values.js';
import {advance, modelOf} from './model.js';

/** @import {Ctx, View} from '../../types.js' */
/** @import {Model} from './model.js' */
/** @typedef {{seq: number, model: Model}} Point */
/** Of one branch. `latest` was computed last, from the look-ahead `future` if it has one.
 * @typedef {{points: Point[], latest?: Point & {future?: unknown}, isFetching?: boolean}} Known */

const CHECKPOINT_EVENTS = 200,
  MAX_CHECKPOINTS = 400;
const RETRY_MS = 3000;

/** @type {WeakMap<object, Known>} by a branch's history */
const branches = new WeakMap();

/** A new branch begins with its parent's checkpoints. @param {Ctx['store']} store @returns {Known} */
function knownOf({history, histories, branches: all, branch}) {
  let known = branches.get(history);
  if (known) return known;
  const {parent, forkSeq = 0} = all.find(({id}) => id === branch) ?? {};
  const inherited = branches.get(histories.get(parent ?? '') ?? {})?.points ?? [];
  branches.set(history, (known = {points: inherited.filter(({seq}) => seq <= forkSeq)}));
  return known;
}

/** @param {Ctx} ctx @param {View} view @returns {Model} */
export function modelAt(ctx, view) {
  const {store} = ctx;
  const known = knownOf(store);
  let {seq, model} = startOf(ctx, known, view);
  if (store.isPrivate && !model.isCopy) model = {...model, isCopy: true};
  let kept = known.points.findLast(it => it.seq <= seq)?.seq ?? seq;
  for (const event of store.range(seq + 1, view.seq)) {
    [model] = advance(model, event);
    if (event.seq <= store.head && event.seq >= kept + CHECKPOINT_EVENTS) keep(known, {seq: (kept = event.seq), model});
  }
  const isAhead = view.seq > store.head;
  if (!isAhead || store.future) known.latest = {seq: view.seq, model, future: isAhead ? store.future : undefined};
  return model;
}

/** The nearest point from which the page has all events up to a view. @param {Ctx} ctx @param {Known} known @param {View} view @returns {Point} */
function startOf(ctx, known, view) {
  const {history, head, future} = ctx.store;
  const {latest, points} = known;
  const end = Math.min(view.seq, head);
  const point = points.findLast(({seq}) => seq <= end);
  const isValid = latest && latest.seq <= view.seq && (!latest.future || latest.future === future);
  const near = isValid && latest.seq >= (point?.seq ?? 0) ? latest : point;
  if (near && history.range(near.seq + 1, end).length >= end - near.seq) return near;
  let base = history.find(end)?.base;
  if (!base) return {seq: view.seq, model: modelOf(view, clientService(ctx))};
  for (const chunk of history.chunks.toReversed())
    if (chunk.base.seq < base.seq && chunk.lastSeq >= base.seq) base = chunk.base;
  return keep(known, {seq: base.seq, model: modelOf(base, clientService(ctx), ctx.store.outline)});
}

/** @param {Known} known @param {Point} point */
function keep(known, point) {
  known.points = [...known.points.slice(-MAX_CHECKPOINTS), point].sort((a, b) => a.seq - b.seq);
  return point;
}

/** Fetches what a model lacks, and has the page drawn again. A recording has nobody to ask. @param {Ctx} ctx @param {Model} model */
export async function complete(ctx, {partialSince, view: shown}) {
  const {store, playhead} = ctx;
  const known = knownOf(store);
  if (!partialSince || known.isFetching || !store.you.id) return;
  const first = partialSince >= store.oldest && store.history.view(partialSince);
  const view = first || store.history.view(Math.min(shown.seq, store.head));
  if (!view || view.seq < partialSince) return;
  const {recent, kinds, owners, proposals, side, trips, lostServers, lastBeliefs} = modelAt(ctx, view);
  known.isFetching = true;
  const outline = await store
    .fetchJson(`${store.branchUrl(store.branch)}/znodes/outline?seq=${view.seq}`)
    .catch(() => null);
  if (outline?.trees) {
    Object.assign(known, {points: known.points.filter(({seq}) => seq < view.seq), latest: undefined});
    const whole = modelOf(view, side, outline);
    keep(known, {
      seq: view.seq,
      model: {
        ...whole,
        recent,
        kinds,
        proposals,
        trips,
        lostServers,
        lastBeliefs,
        owners: {...owners, ...whole.owners},
      },
    });
  } else await new Promise(resolve => playhead.later(() => resolve(undefined), RETRY_MS));
  known.isFetching = false;
  playhead.changed({all: true});
}
