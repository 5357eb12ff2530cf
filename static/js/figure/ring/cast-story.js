/** Finds the stretch of a run for which colours and columns are chosen: a story, a claim, a scenario or a lesson. */

import {columnOf} from '../pointers.js';
import {viewAfterAction} from './requests.js';

/** @import {Ctx, View} from '../../types.js' */
/** @import {Outline} from '../../lenses/shared/shelf-types.js' */
/** @import {Narration} from '../story/types.js' */
/** @typedef {Outline['rests'][0]} Rest */

/** A page that has joined an authored run late fetches its beginning, unless it has more events than this. */
const MOST_FETCHED_EVENTS = 5000;

/** By narration, `say` event or authored beat. @type {WeakMap<object, Rest>} */
const knownRests = new WeakMap();
/** By a story's first narration. @type {WeakMap<Narration, View>} */
const knownBeginnings = new WeakMap();

/** @param {Ctx['store']} store @param {number} time */
const viewAtTime = (store, time) => store.viewAt(store.seqAt(time, false));

/** Returns the generated sentences of the story on stage, as far as this page has them. @param {Ctx} ctx @param {string} service */
function narrationsOf({beat, narrator, playhead}, service) {
  const present = beat ? undefined : narrator?.narrationOf(service);
  const all = (playhead.player?.state?.beats ?? []).flatMap(({narrations}) => narrations?.[service] ?? []);
  if (!present) return [];
  return all.length ? all : [present];
}

/** A claim's sentences come from its script, and not from the catalogues. @param {Ctx} ctx @param {Narration} [first] */
const isAuthored = ({beat}, first) => Boolean(beat || (first?.words && !first.key));

/** Returns the view at a script's first sentence, or at the beginning of a lesson. @param {Ctx} ctx */
function openingOfRun({store, beat}) {
  const {oldest, head} = store;
  const events = store.range(oldest, Infinity);
  const hole = events.findIndex(({seq}, i) => seq !== oldest + i);
  if (hole >= 0 && head < MOST_FETCHED_EVENTS) store.event(oldest + hole); // this fetches it
  const said = events.find(({kind}) => kind === 'say');
  if (said) return viewAtTime(store, said.time);
  return hole < 0 ? store.viewAt(oldest - 1) : store.viewAt(beat?.since ?? head);
}

/** Returns the view after the action that a story is about. @param {Ctx['store']} store @param {Narration} first */
function openingOfStory(store, first) {
  const view = knownBeginnings.get(first) ?? viewAtTime(store, first.from);
  if (view) knownBeginnings.set(first, view);
  return view && (viewAfterAction(store, view) ?? view);
}

/** Returns the view from which colours are chosen, and an event that is not later than that time's first. Between stories,
 * the latest action's colours stay. @param {Ctx} ctx @param {View} view the one that is shown @param {string} service */
export function openingOf(ctx, view, service) {
  const {store} = ctx;
  const [first] = narrationsOf(ctx, service);
  if (isAuthored(ctx, first)) return {opening: openingOfRun(ctx), since: store.oldest};
  const opening = first ? openingOfStory(store, first) : viewAfterAction(store, view);
  return {opening, since: opening ? store.seqAt(opening.time - 1, false) + 1 : 0};
}

/** Returns a list with the rest, or an empty one while the page lacks its view.
 * @param {object} key @param {() => View|null|false} viewOf @param {Omit<Rest, 'view'>} about */
function restAt(key, viewOf, about) {
  const view = !knownRests.has(key) && viewOf();
  if (view) knownRests.set(key, {view, ...about});
  return knownRests.get(key) ?? [];
}

/** @param {Ctx['store']} store @param {Narration} narration */
function restOfNarration(store, narration) {
  const {to, params, client, stake, cells = []} = narration;
  const isKnown = to <= Math.max(store.now, store.future?.now ?? 0);
  const pointed = [cells.map(([, key]) => Number(key)).filter(Boolean)];
  return restAt(narration, () => isKnown && viewAtTime(store, to), {named: {op: params.op, client, ...stake}, pointed});
}

/** Returns the rests of a lesson's step, which is its end, or of a scenario's sentences.
 * @param {Ctx} ctx @param {NonNullable<Ctx['beat']>} beat */
function authoredRests({store, direction}, beat) {
  const about = {named: {}, pointed: (direction?.pointers ?? []).map(names => names.map(columnOf).filter(Boolean))};
  const {until} = beat;
  if (until !== undefined) return [restAt(beat, () => until <= store.head && store.viewAt(until), about)].flat();
  const said = store.range(store.oldest, store.head).filter(({kind}) => kind === 'say');
  return said.flatMap(event => restAt(event, () => store.viewAt(event.seq), about));
}

/** Returns what the columns are chosen from. While a question is open, that is only the past.
 * @param {Ctx} ctx @param {View} view the one that is shown @param {boolean} beginsWithWrite @returns {Outline} */
export function outlineOf(ctx, view, beginsWithWrite) {
  const {store, beat, lens} = ctx;
  const narrations = narrationsOf(ctx, lens.service);
  const rests = beat ? authoredRests(ctx, beat) : narrations.flatMap(it => restOfNarration(store, it));
  const isAsking = lens.isUnconcluded || lens.hidesCounts;
  const authored = isAuthored(ctx, narrations[0]);
  return {
    isAuthored: authored,
    opening: beat?.until === undefined ? openingOf(ctx, view, lens.service).opening : store.viewAt(beat.since),
    rests: isAsking ? rests.filter(it => it.view.seq <= view.seq) : rests,
    // A follower does not know the story's end. With room for the write and a new leader's no-op, it seldom needs to.
    spare: authored ? 0 : 1 + Number(beginsWithWrite),
  };
}
