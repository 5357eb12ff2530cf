/** The NWR playground of a room: the visitor sets N, W and R, and chooses who answers first. All that it shows is in the
 * trace, except where the visitor has put the writer and the reader for their next requests. */

import {loadStyles} from '../../core/styles.js';
import {WITH_ROW} from '../../figure/lenses.js';
import {RIVAL, roleOf} from '../../core/roles.js';
import {Facts} from '../../figure/row/facts.js';
import {ToldPlayground} from '../../figure/row/playground.js';
import {MOST_SERVERS} from '../../figure/row/live.js';
import {duringFaults, invitation, restartAll} from '../../lenses/invitations.js';
import {Scene} from '../../lenses/shared/scene.js';
import {toAction} from '../actions/invitations.js';
import {calculatorAddress} from './addresses.js';
import {commandsFor, deliveries} from './commands.js';
import {Controls} from './controls.js';
import {FEWEST_SERVERS, isUnderWay, nextTry} from './limits.js';
import {coordinatorOf, middleOf, nearestSet, widestRepair} from '../../figure/row/sets.js';

/** @import {Ctx, Invitation, Invitations, Lens, View} from '../../types.js' */
/** @import {Aim, Side} from '../../figure/row/model.js' */
/** @import {Move} from './commands.js' */

/** @param {Ctx} ctx */
export async function loadPlayground(ctx) {
  await Promise.all([ctx.i18n.more('playground'), loadStyles('playground')]);
  return new Playground(ctx);
}

export class Playground extends ToldPlayground {
  /** @param {Ctx} ctx */
  constructor(ctx) {
    super(ctx);
    /** Each holds until the request after `since`. @type {Partial<Record<Side, Aim & {since?: number}>>} */
    this.moved = {};
    /** @type {WeakMap<View, Facts>} */ this.known = new WeakMap();
    /** The name of the thing to try, which stays while a request is under way. */
    this.offered = 'try-failed';
    /** The switches of the controls that were mounted last. @type {HTMLElement|undefined} */ this.options = undefined;
  }

  /** Whether the quorum playground can be used in this run. It cannot in a lesson or scenario (unless its script
   * stops when a user acts), if the quorum store has non-default options or too many servers, or if users deliver messages or act
   * as servers. */
  get fitsRun() {
    const {showing, store, lenses, narrator, direction, playhead, players} = this.ctx;
    if (playhead.shown.view?.network.manual || Object.keys(players ?? {}).length) return false;
    const {scenario, interruptible, nodes = []} = store.room?.config ?? {};
    const {ask, writeBack} = lenses.of(WITH_ROW).described.options ?? {};
    const isPrepared = !interruptible && (scenario || showing.ofLesson || narrator?.script || direction?.hide);
    return !isPrepared && nodes.length <= MOST_SERVERS && ask === 'all' && !writeBack;
  }

  /** A class cannot drag, and a link tells the same sentences as its film. */
  get invitesToDrag() {
    const {store, linked} = this.ctx;
    return !linked && (store.isPrivate || !store.people?.inClass);
  }

  /** In a class, only whoever drives. Any other viewer gets a copy by the first press. */
  get mayPlay() {
    return !document.body.dataset.seat || this.ctx.playhead.mayDrive;
  }

  /** @param {Facts} facts */
  suggestions(facts) {
    if (isUnderWay(facts)) return ['try-next'];
    return widestRepair(facts) ? ['repair-replicas'] : [];
  }

  /** @param {HTMLElement} root */
  mount(root) {
    return new Controls(root, this);
  }

  /** @param {string} reason */
  refuse(reason, params = {}) {
    const {actions, i18n} = this.ctx;
    actions.notice(i18n.t(`playground.why.${reason}`, params));
  }

  /** @param {Lens} lens */
  extend(lens) {
    const usual = lens.invitations;
    Object.defineProperty(lens, 'invitations', {get: () => (this.isOn ? this.invitations(usual) : usual)});
    super.extend(lens);
  }

  /** @param {View} view */
  factsAt(view) {
    const facts = this.known.get(view) ?? new Facts(new Scene(view, this.ctx.lenses.of(WITH_ROW)));
    this.known.set(view, facts);
    return facts;
  }

  /** The calculator with the N, W and R of a moment. @param {View} view */
  calculatorAt(view) {
    return calculatorAddress(this.factsAt(view).settings, this.ctx.store.room.id);
  }

  /** Who is to answer first: those chosen last, or the nearest that can. @param {Facts} facts @param {Side} side @returns {Aim} */
  aim(facts, side) {
    const {scene, settings, replicas} = facts;
    const last = lastRequest(facts, side);
    const own = this.moved[side];
    const moved = own?.since === last?.asked ? own : undefined;
    const chosen = moved?.ids ?? (last ? firstOf(facts, last) : []);
    const isChoice = chosen.length > 0 && chosen.length < settings.n;
    const at = moved?.at ?? (isChoice ? middleOf(scene, chosen) : side === 'w' ? 0 : scene.members.length);
    const fits = chosen.length === settings[side] && chosen.every(id => replicas.includes(id));
    if ((fits && coordinatorOf(scene, chosen)) || (last && !last.outcome))
      return {ids: chosen, at: moved?.at ?? middleOf(scene, chosen), isMoved: Boolean(moved)};
    const ids = nearestSet(scene, replicas, settings[side], at);
    return {ids, at: middleOf(scene, ids), isMoved: Boolean(moved)};
  }

  /** @param {Facts} facts @param {Side} side @param {Aim} aim */
  moveTo(facts, side, aim) {
    this.moved[side] = {...aim, since: lastRequest(facts, side)?.asked};
    this.ctx.playhead.changed({hover: true});
  }

  /** @param {string} name @param {string} icon @param {(facts: Facts) => string[]|string} commands @returns {Invitation} */
  button(name, icon, commands) {
    const run = (/** @type {{view: View|null}} */ {view}) =>
      view ? commands(this.factsAt(view)) : 'actions.why.offline';
    return duringFaults(invitation(name, icon, run));
  }

  /** @param {Facts} facts @param {Move} move */
  commands(facts, move) {
    const {scene} = facts;
    if (move.sides && scene.up.length < scene.members.length) return 'actions.why.needs-repair';
    const departed = this.ctx.store.marks().flatMap(({mark, node}) => (mark === 'leave' ? node : []));
    return commandsFor(facts, move, departed);
  }

  /** The button that brings the replicas up to date. @param {Facts|null} facts */
  catchUpButton(facts) {
    if (facts && widestRepair(facts))
      return this.button('repair-replicas', 'heal', it => this.commands(it, {repairs: true}));
    return this.button('deliver-late', 'network', deliveries);
  }

  /** The button that ends a fault: a cut first, then crashes, then pauses. @param {Facts} facts @param {Invitations} usual */
  repairButton({scene}, {cut: [heal], crashed: [restart], paused: [resume]}) {
    const count = (/** @type {string} */ status) =>
      scene.members.filter(id => scene.view.nodes[id].status === status).length;
    if (scene.cut.size) return heal;
    if (count('crashed')) return count('crashed') > 1 ? restartAll : restart;
    return count('paused') ? resume : undefined;
  }

  /** The forward button's: the next thing to try, or while a server is down, what can be done without it.
   * @param {Facts} facts @param {Invitations} usual @returns {Invitation|undefined} */
  whatIfButton(facts, {crashed: [, crashMore]}) {
    const {members, up, waiting} = facts.scene;
    const mayCatchUp = () => widestRepair(facts) || typeof deliveries(facts) !== 'string';
    if (up.length < members.length) return mayCatchUp() ? this.catchUpButton(facts) : duringFaults(crashMore);
    if (members.length < FEWEST_SERVERS) return undefined;
    if (!waiting.length) this.offered = nextTry(facts).name;
    const next = this.button('try-next', 'story', it => this.commands(it, nextTry(it)));
    return {...next, params: () => ({step: this.ctx.i18n.t(`playground.${this.offered}`)})};
  }

  /** No fault brings a button of its own, so writing, reading and repairing keep their places.
   * @param {Invitations} usual @returns {Invitations} */
  invitations(usual) {
    const {view} = this.ctx.playhead.shown;
    const facts = view && this.factsAt(view);
    const ask = this.button('write', 'ask', it => this.commands(it, {write: this.aim(it, 'w').ids}));
    const read = this.button('read', 'ask', it => this.commands(it, {read: this.aim(it, 'r').ids}));
    const repair = facts && this.repairButton(facts, usual);
    const whatIf = facts ? this.whatIfButton(facts, usual) : undefined;
    const calm = [ask, read, repair ? duringFaults(repair) : this.catchUpButton(facts), ...(whatIf ? [whatIf] : [])];
    return {ask, calm, whatIf, crashed: [], paused: [], cut: [], lying: []};
  }

  /** Makes a move as a large button would.
   * @param {(facts: Facts) => Move} moveAt is asked when the move's turn has come */
  play(moveAt) {
    const {actions, lenses} = this.ctx;
    const button = this.button('move', 'ask', facts => this.commands(facts, moveAt(facts)));
    const action = toAction(lenses.of(WITH_ROW), {...button, isUntimed: true});
    actions.add(action);
    return actions.run(action.id);
  }
}

/** @param {Facts} facts @param {Side} side */
const lastRequest = ({requests}, side) =>
  requests.findLast(
    ({op, client, policy}) => policy && op === (side === 'w' ? 'put' : 'get') && roleOf(client) !== RIVAL,
  );

/** The replicas that have answered a request first, or that no rule keeps from it. @param {Facts} facts @param {Facts['all'][0]} request */
function firstOf({scene, replicas}, {outcome, quorum, server}) {
  if (outcome) return replicas.filter(id => id === server || quorum.includes(id));
  return scene.reachFreely(server, replicas);
}
