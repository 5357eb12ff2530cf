/** Reads the logs of all servers at one moment. Entries are addressed by position, which is the number of their column
 * on the board. */

import {logOf} from '../boards/logs.js';
import {holdersOf} from '../conclusions/majorities.js';
import {Scene} from '../scene.js';

/** @import {Cell as LogCell, Fields, I18n, Lens, View} from '../../../types.js' */
/** @import {Phrase} from '../shelf-types.js' */

/**
 * One entry of one server's log.
 * @typedef {object} Entry
 * @property {string} identity a key that all copies of this entry share, and no other entry
 * @property {Fields|null} op its command; null for a no-op
 * @property {boolean} isCommitted whether this server knows that the entry is committed
 * @property {(write: Fields) => boolean} [isCopyOf] whether it is this server's copy of a write
 * @property {string} [name] its zxid
 * @property {string} [era] its term or ballot
 */

/**
 * What differs between the shelves of Raft, Multi-Paxos and ZAB.
 * @typedef {object} LogKind
 * @property {import('./entries.js').Log} log
 * @property {(cell: LogCell, s: Fields) => Entry} entry converts what the lens's `cell` returns. It sets `op` only if the
 *   log does not store the command as `command`
 * @property {(scene: Scene, id: string, i18n: I18n) => Phrase} role the line of text beside a server that has not crashed
 * @property {(s: Fields) => number} [votes] how many votes a candidate has counted, or 0
 * @property {(s: Fields) => string} reign identifies a leader's time in office, such as its term. Empty for any other
 *   server
 * @property {(s: Fields, id: string, position: number, entry: Entry) => string[]} sources the servers that supplied an
 *   entry to a new leader, which may be the leader itself. Empty for an entry that it appended after its election
 * @property {(logs: Holdings, id: string, place: number) => number} [positionOf] converts an entry's own number, such as a
 *   zxid, to its position. Absent if the two are the same
 * @property {{era?: string, position?: string, committed: string}} words keys of the catalogues
 * @property {boolean} [hasLabels] whether a cell has its name in it, and its command over it
 */

export class Holdings {
  /** @type {WeakMap<View, Holdings>} */
  static known = new WeakMap();

  /** Returns the logs of a view. They are cached, because every frame of a story reads the story's earlier moments again.
   * @param {View} view @param {Lens} lens @param {LogKind} kind */
  static of(view, lens, kind) {
    if (Holdings.known.get(view)?.scene.lens !== lens)
      Holdings.known.set(view, new Holdings(new Scene(view, lens), kind));
    return /** @type {Holdings} */ (Holdings.known.get(view));
  }

  /** @param {Scene} scene @param {LogKind} kind */
  constructor(scene, kind) {
    this.scene = scene;
    this.kind = kind;
    this.logs = Object.fromEntries(scene.members.map(id => [id, logOf(scene, id)]));
    /** The servers that have not crashed. This includes paused ones, which still have their memory. */
    this.alive = scene.members.filter(id => scene.view.nodes[id].status !== 'crashed');
  }

  /** @param {string} id @param {number} position @returns {Entry|undefined} */
  at(id, position) {
    const log = this.logs[id];
    const cell = log?.at(position);
    if (!cell?.label) return undefined;
    const entry = this.kind.entry(cell, log.s);
    const isCopyOf = (/** @type {Fields} */ write) =>
      this.copiesOf(write).some(([holder, at]) => holder === id && at === position);
    return {...entry, op: entry.op ?? log.commandAt(position) ?? null, isCopyOf};
  }

  /** Returns a pair of server and position for each copy of a write. @param {Fields} write @returns {[string, number][]} */
  copiesOf = write =>
    holdersOf(this.kind.log, this.scene, write).map(id => [
      id,
      this.kind.positionOf?.(this, id, write.place) ?? write.place,
    ]);

  /** Returns the entries that the servers have at a position. @param {number} position */
  column = position => this.scene.members.flatMap(id => this.at(id, position) ?? []);

  /** @param {string} id */
  last = id => this.logs[id]?.last ?? 0;

  /** The last position of any running or paused server's log. Crashed servers count only if all have crashed, because a
   * crashed server's longer log does not show where the next entry will go. */
  get highest() {
    return Math.max(0, ...(this.alive.length ? this.alive : this.scene.members).map(this.last));
  }

  /** Whether a server has replaced its entry at this position with a snapshot.
   * @param {string} id @param {number} position */
  isCompacted = (id, position) => position < this.logs[id].first;

  /** Returns the number to add to a position in `other` to get the same entry's position in these logs. It is 0 except in
   * ZAB, whose positions are renumbered when no log has the oldest entries any more. @param {Holdings} other */
  shiftFrom(other) {
    if (!this.kind.positionOf || other === this) return 0;
    for (const [from, to, sign] of /** @type {const} */ ([
      [other, this, 1],
      [this, other, -1],
    ])) {
      for (const id of from.scene.members) {
        const found = to.find(from.at(id, from.last(id)));
        if (found) return sign * (found - from.last(id));
      }
    }
    return 0;
  }

  /** Returns an entry's position, or 0 if it is not near the end of any log. @param {Entry|undefined} entry */
  find(entry) {
    const top = Math.max(...this.scene.members.map(this.last));
    for (let position = top; entry && position > Math.max(0, top - RECENT); position--)
      if (this.column(position).some(({identity}) => identity === entry.identity)) return position;
    return 0;
  }
}

/** `find` searches this many positions at the end of the logs. */
const RECENT = 16;
