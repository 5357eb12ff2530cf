/** Converts a hand-written sentence of a lesson or a scenario, with the things that it points at, into a beat (one step of a
 * story). The stage can then draw it in the same way as a sentence of a generated story. */

import {Moment} from '../../lenses/shared/boards/moment.js';
import {slotsOf} from '../../lenses/shipped/slots.js';
import {Following} from '../board/following.js';
import {cellsOf} from '../pointers.js';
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
/** @import {Narration} from '../story/types.js' */

/** Stores in `ctx` the direction, which says what the page's stages should highlight and hide. `ctx.beat` is set only if the
 * direction belongs to a sentence of a lesson's step or of a scenario.
 * @param {Ctx} ctx @param {Direction} [direction] @param {Objects|null} [pointed] what the word under the mouse refers to */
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
    /** The servers and clients that are highlighted with a halo. Servers that the sentence names as a group get no halo. */
    this.singled = all.flatMap(([kind, names]) =>
      kind === 'node' && names.length > 1 ? [] : endpointsOf([[kind, names]]),
    );
    /** The servers and clients whose messages are shown. If the list is empty, all messages are shown. */
    this.focus = endpointsOf(focus).length ? this.subject : [];
    /** The cells, columns and notes that the sentence points at, such as `n2 at 5`, `column 5` or `note n1`. */
    this.parts = namesOf(pointed && namesOf(pointed, 'board').length ? pointed : all, 'board');
    /** The message types that the sentence names, followed by those in the step's focus. */
    this.types = namesOf(all, 'message');
    this.links = namesOf(all, 'link');
    this.measures = namesOf(all, 'measure');
    this.topics = namesOf(all, 'era').length ? [...topics, 'era'] : topics;
    this.hidden = hide;
    this.stake = direction.tagged;
    /** Positions in the trace (`seq`): the step begins at `since` and ends at `until`, and the sentence begins at
     * `from`. */
    this.since = since;
    this.from = from;
    this.until = until;
    this.isAsked = isAsked;
  }

  /** Returns a copy of the scene for this sentence. The servers' cells and the clients' requests are adapted to the sentence,
   * and whatever the lesson's step hides is removed. @param {Scene} scene @param {Ctx} ctx @returns {Scene} */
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

  /** Returns the messages to draw for this sentence. Returns undefined while the user arranges faults or delivers messages
   * by hand, because all messages must then be visible.
   * @param {Ctx} ctx @param {Shown & {view: View}} shown @param {Timing} timing */
  tripsOf(ctx, shown, timing) {
    if (timing.state === 'arranging' || shown.view.network.manual) return undefined;
    return tripsIn(this, ctx, shown, timing);
  }

  /** Returns the cluster's state at `time` (`moment`), the request or election that matters most then (`operation`), and the
   * table of server states that shows this operation (`board`). @param {Ctx} ctx @param {View} view @param {number} time */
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
    const cells = cellsOf(this.parts, moment.members);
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
}

/** @typedef {ReturnType<AuthoredBeat['followedIn']>} Followed */
