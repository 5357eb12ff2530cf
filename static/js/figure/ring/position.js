/** Collects from a page's context all that is needed to draw a frame: how far the story has come, the faults that the user has
 * marked, and commands that the server has not confirmed yet. */

import {isJustBroken, lawsOnStage} from '../../core/laws.js';
import {markOf, pendingNetwork, withPendingCrashes} from '../../core/pending.js';
import {castOf} from './cast.js';
import {clientsOn} from './cast-clients.js';
import {askedBy, viewAfterAction} from './requests.js';
import {endOf} from '../story/motion.js';
import {pictureIn} from '../choice.js';

/** @import {Ctx, View} from '../../types.js' */
/** @import {Narration} from '../story/types.js' */
/** @import {Position, Scene} from './shot.js' */

/** Caches past cluster states (views), because every frame needs them, and computing one replays events.
 * @type {WeakMap<object, View>} */
const viewsBefore = new WeakMap();
/** @type {WeakMap<object, View>} */
const viewsAfter = new WeakMap();

/** @param {WeakMap<object, View>} known @param {object} key @param {Ctx['store']} store @param {number} time */
function viewAtTime(known, key, store, time) {
  const view = known.get(key) ?? store.viewAt(store.seqAt(time, false));
  if (view) known.set(key, view);
  return view;
}

/** Returns the story's sentences up to and including `present`. A static image has no story, so it gets only `present`.
 * @param {Ctx} ctx @param {Narration} present */
function narrationsUpTo({playhead, lens}, present) {
  const {beats = [], index = 0} = playhead.player?.state ?? {};
  const all = beats.slice(0, index + 1).flatMap(({narrations}) => narrations?.[lens.service] ?? []);
  const at = all.indexOf(present);
  return [...(at < 0 ? all.filter(({from}) => from < present.from) : all.slice(0, at)), present];
}

/** @param {Ctx} ctx @param {View} view @param {Narration} narration @returns {Position} */
function positionInStory(ctx, view, narration) {
  const {store, playhead, lens} = ctx;
  const told = narrationsUpTo(ctx, narration).map(one => ({
    narration: one,
    before: viewAtTime(viewsBefore, one, store, one.from - 1),
  }));
  const last = playhead.player?.state?.beats.findLast(({narrations}) => narrations?.[lens.service]);
  return {
    told,
    named: {op: narration.params.op, client: narration.client, txn: narration.txn, ...narration.stake},
    opening: viewAfterAction(store, view) ?? told[told.length - 1].before,
    ending: last ? viewAtTime(viewsAfter, last, store, endOf(last)) : null,
    subject: narration.subject,
    cells: narration.cells ?? [],
  };
}

/** Whether the user has acted, but the story about that action has not begun. Until it begins, it is unknown which log entry
 * the story will highlight. @param {Ctx} ctx */
const isStoryComing = ({playhead: {player, activity}}) =>
  Boolean(activity?.isWaiting || (player?.beat && player.index === 0 && !player.isFinished));

/** @param {Ctx} ctx @param {View} view @returns {Position} */
function positionOf(ctx, view) {
  const narration = ctx.beat ? undefined : ctx.narrator?.narrationOf(ctx.lens.service);
  if (narration) return positionInStory(ctx, view, narration);
  const opening = isStoryComing(ctx) ? null : viewAfterAction(ctx.store, view);
  return {told: [], named: {}, opening, ending: null, subject: [], cells: []};
}

/** Whether to show that an invariant (a law) is violated. In a scenario or lesson the violation stays visible, except during a
 * question whose answer it might give away. @param {Ctx} ctx @param {View} view */
function hasBrokenLaw(ctx, view) {
  const {store, lens, beat} = ctx;
  const own = [lens.service, lens.client].flatMap(name => store.services[name]?.laws ?? []);
  const broken = Object.entries(lawsOnStage(ctx, view)).filter(([law, seq]) => seq && own.includes(law));
  return !lens.hidesLaws && broken.some(([, seq]) => (beat ? !beat.isAsked : isJustBroken(store, seq, view)));
}

/** Returns a server's accessible name. In a challenge where a click crashes or restarts the server, the name says so, as in
 * “Crash n1”. @param {Ctx} ctx @param {View} view @param {string} id */
function nameOf({story, actions, i18n}, view, id) {
  const isSwitch = story?.hasMoves && actions?.enabled('node.click', id) === true;
  const key = view.nodes[id].status === 'crashed' ? 'stage.node.restart' : 'stage.node.crash';
  return isSwitch ? i18n.t(key, {node: id}) : id;
}

/** @param {Ctx} ctx of one stage @param {View} view @param {number} time @returns {Scene} */
export function sceneOf(ctx, view, time) {
  const {lens, i18n, store, players = {}} = ctx;
  const ids = Object.keys(view.nodes);
  const position = positionOf(ctx, view);
  const early = position.told.at(-1)?.narration.params.earlyIds ?? [];
  /** @type {Omit<Scene, 'cast'>} */ const scene = {
    lens,
    i18n,
    time,
    position,
    players,
    trace: store,
    view: {...withPendingCrashes(ctx, view), network: pendingNetwork(ctx, view.network)},
    picture: pictureIn(ctx, view) === 'lined' ? 'lined' : 'ring',
    requests: Object.fromEntries(
      clientsOn(view, lens).map(id => [id, askedBy(ctx, view, id, position.told[0]?.before)]),
    ),
    timingOut: ids.filter(id => markOf(ctx, id) === 'timer' || early.includes(id)),
    names: Object.fromEntries(ids.map(id => [id, nameOf(ctx, view, id)])),
    isBroken: hasBrokenLaw(ctx, view),
  };
  const directed = ctx.beat?.sceneOf(/** @type {Scene} */ (scene), ctx) ?? scene;
  return {...directed, cast: castOf(ctx, directed)};
}
