/** An author's sentence as a beat. A lesson's direction and a scenario's pointers become one before they reach the stage. */

import {Moment} from '../../lenses/shared/boards/moment.js';
import {slotsOf} from '../../lenses/shipped/slots.js';
import {Following} from '../board/following.js';
import {viewAfterAction} from '../ring/requests.js';
import {isSpare} from '../ring/shot-servers.js';
import {endpointsOf, namesOf} from '../stage/direction.js';
import {requestsIn} from './clients.js';
import {tripsIn} from './messages.js';
import {shelvesFor} from './shelves.js';

/** @import {Board} from '../../lenses/shared/boards/types.js' */
/** @import {Ctx, Lens, Shown, View} from '../../types.js' */
/** @import {Timing} from '../ring/flights-chosen.js' */
/** @import {Position, Scene} from '../ring/shot.js' */
/** @import {Direction, Objects} from '../stage/direction.js' */
/** @import {Cells, Narration} from '../story/types.js' */

/** Gives a page's stages their direction. Only the sentence of a step or of a scenario has a beat.
 * @param {Ctx} ctx @param {Direction} [direction] @param {Objects|null} [pointed] what the word under the pointer names */
export function directStage(ctx, direction, pointed = null) {
  ctx.direction = direction;
  ctx.pointed = pointed;
  ctx.beat = direction?.since === undefined ? undefined : new AuthoredBeat(direction, pointed);
}

export class AuthoredBeat {
  /** @param {Direction} direction @param {Objects|null} pointed */
  constructor(direction, pointed) {
    const {focus, named = [], hide = [], topics = [], since = 0, from = since, until, isAsked = false} = direction;
    const all = [...(pointed ?? []), ...named, ...focus];
    /** The servers and clients that the sentence is about, the acting one first. */
    this.subject = [...new Set(all.flatMap(object => endpointsOf([object])))];
    /** Those that the words name by themselves. One of several gets no halo. */
    this.singled = all.flatMap(([kind, names]) =>
      kind === 'node' && names.length > 1 ? [] : endpointsOf([[kind, names]]),
    );
    /** Those whose messages matter, or none for everybody. */
    this.focus = endpointsOf(focus).length ? this.subject : [];
    /** What it names on the shelves, such as `n2 at 5`, `column 5` or `note n1`. */
    this.parts = namesOf(pointed && namesOf(pointed, 'board').length ? pointed : all, 'board');
    /** The types of messages that the words name, and then those in focus. */
    this.types = namesOf(all, 'message');
    this.links = namesOf(all, 'link');
    this.measures = namesOf(all, 'measure');
    this.topics = namesOf(all, 'era').length ? [...topics, 'era'] : topics;
    this.hidden = hide;
    this.stake = direction.tagged;
    /** The events at which the step and the sentence begin, and the one at which the step ends. */
    this.since = since;
    this.from = from;
    this.until = until;
    this.isAsked = isAsked;
  }

  /** The scene of a page, as this beat shows it. @param {Scene} scene @param {Ctx} ctx @returns {Scene} */
  sceneOf(scene, ctx) {
    const {lens, view} = scene;
    const followed = this.followedIn(ctx, view, scene.time);
    /** @type {Lens} */ const shown = {
      ...lens,
      shelves: (_, plot) => shelvesFor(this, followed, plot),
      ...(this.hidden.includes('timers') && {ring: () => ''}),
    };
    const unnamed = followed.moment.members.filter(id => this.hidden.includes('others') && !this.subject.includes(id));
    const absent = unnamed.filter(id => isSpare(scene, id));
    return {
      ...scene,
      lens: shown,
      absent,
      position: this.positionIn(ctx, followed),
      requests: requestsIn(this, scene, ctx),
    };
  }

  /** None where somebody chooses among the messages, and so must see them all.
   * @param {Ctx} ctx @param {Shown & {view: View}} shown @param {Timing} timing */
  tripsOf(ctx, shown, timing) {
    if (timing.state === 'arranging' || shown.view.network.manual) return undefined;
    return tripsIn(this, ctx, shown, timing);
  }

  /** The moment, the request or election that matters most in it, and the board of that.
   * @param {Ctx} ctx @param {View} view @param {number} time */
  followedIn({lens, i18n, store}, view, time) {
    const moment = new Moment(view, lens, time, i18n, store);
    const first = store.viewAt(this.since);
    moment.start = first && new Moment(first, lens, first.time, i18n, store);
    const clients = this.subject.filter(id => view.nodes[id]?.client);
    const found = new Following().choose(moment, 0, false, moment.start, clients);
    const operation = found.isPale ? null : found.operation;
    const board = lens.board?.(moment, operation);
    const earlier = this.lacksNote(board) && store.viewAt(this.from - 1);
    if (!earlier) return {moment, operation, board};
    const then = new Following().choose(
      new Moment(earlier, lens, earlier.time, i18n, store),
      0,
      false,
      moment.start,
      clients,
    );
    return {moment, operation, board: lens.board?.(moment, then.operation)};
  }

  /** Whether the sentence points at a note that this board lacks, such as a vote after its election has ended.
   * @param {Board|null} [board] */
  lacksNote(board) {
    return Boolean(board?.rows.some(({id, note}) => !note && this.parts.includes(`note ${id}`)));
  }

  /** @param {Ctx} ctx @param {Followed} followed @returns {Position} */
  positionIn({store}, {moment, operation, board}) {
    const before = moment.start?.view ?? null;
    const cells = this.cellsOf(moment.members);
    const hidesCount = this.hidden.includes('phases') || this.hidden.includes('board');
    const counted = operation && !hidesCount ? slotsOf(moment, operation) : null;
    const slots = counted ? {...counted, names: counted.names.map(id => [id, 0])} : undefined;
    const narration = /** @type {Narration} */ ({subject: this.subject, params: {}, cells, slots});
    return {
      told: [{narration, before}],
      named: {txn: board?.about?.txn, ...this.stake},
      opening: viewAfterAction(store, moment.view) ?? before,
      ending: this.until !== undefined && this.until <= store.head ? store.viewAt(this.until) : null,
      subject: this.singled,
      topics: this.topics,
      cells,
    };
  }

  /** The cells that the sentence names, by `n2 at 5` or `column 5`. @param {string[]} servers @returns {Cells} */
  cellsOf(servers) {
    return this.parts.flatMap(name => {
      const [, node, key] = /^(?:column|(\S+) at) (.+)$/.exec(name) ?? [];
      return key ? (node ? [node] : servers).map(id => /** @type {Cells[0]} */ ([id, key])) : [];
    });
  }
}

/** @typedef {ReturnType<AuthoredBeat['followedIn']>} Followed */
