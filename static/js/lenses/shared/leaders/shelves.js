/** Builds the shelves (the cells drawn beside each server) for Raft, Multi-Paxos and ZAB. They show the same positions
 * of every log, with outlines and notes that let a viewer follow the story without reading its caption. */

import {shortText} from '../../values.js';
import {entryText} from '../boards/logs.js';
import {VALUE_TONES} from './colours.js';
import {columnsOf} from './columns.js';
import {Holdings} from './holdings.js';
import {isWrite} from './stake.js';

/** @import {I18n, Message, View} from '../../../types.js' */
/** @import {Moment} from '../boards/moment.js' */
/** @import {Cargo, Cell, Phrase, Plot, Shelf, Shelves, Tone} from '../shelf-types.js' */
/** @import {Entry, LogKind} from './holdings.js' */

const MOST_SNAPSHOT_VALUES = 3;

/** Returns a line such as “leader · term 2”, with the role in bold.
 * @param {string} role @param {string} [detail] @returns {Phrase} */
export const rolePhrase = (role, detail) => [{text: role, tone: 'ink'}, ...(detail ? [{text: ` · ${detail}`}] : [])];

/** @param {Entry} entry @param {I18n} i18n */
function commandOf({op}, i18n) {
  if (op?.voters) return i18n.t('board.shelf.configuration');
  // Shorten a znode's path to its last name.
  return op?.body ? entryText(op, i18n).replace(/[/…]\S*\//, '…/') : entryText(op, i18n);
}

/** Builds the shelves of all servers' logs for one moment of a story. */
export class LogShelves {
  /** @param {Moment} moment @param {Plot} plot @param {LogKind} kind */
  constructor(moment, {named, opening, told, colours, outline}, kind) {
    const {lens, view} = moment;
    const read = (/** @type {View} */ it) => Holdings.of(it, lens, kind);
    const eraOf = (/** @type {string} */ id) => lens.era(moment.state(id));
    const earlier = told.flatMap(({before}) => (before && before.seq <= view.seq ? before : []));
    this.moment = moment;
    this.kind = kind;
    this.told = told.map(({narration}) => narration);
    this.now = read(view);
    /** The logs at the story's earlier moments, oldest first. `shift` converts their positions to the present ones. */
    this.past = [...(opening ? [opening] : []), ...earlier]
      .sort((a, b) => a.seq - b.seq)
      .map(read)
      .map(logs => ({logs, shift: this.now.shiftFrom(logs)}));
    this.opening = opening ? read(opening) : this.now;
    this.colours = colours;
    this.outline = outline ?? {opening, rests: [], spare: 1};
    this.stake = this.entryAtStake(
      lens.stake?.(moment, {named, opening, earlier: opening ? [...earlier, opening] : []}),
    );
    this.pointed = (this.told.at(-1)?.cells ?? []).filter(([, key]) => Number(key) > 0);
    /** The last server that has been elected in this story, if it still leads. */
    this.winner = this.now.alive.filter(id => this.hasWon(id)).sort((a, b) => eraOf(b) - eraOf(a))[0] ?? '';
  }

  /** Returns the log entry that the story follows (the entry at stake), with its position. If no log has it any more,
   * it is taken from the story's latest moment at which a log did. Returns null if there is no such entry.
   * @param {import('../stake-types.js').Stake|null|undefined} stake */
  entryAtStake(stake) {
    if (!stake?.entry) return null;
    const {name, entry: write, tags} = stake;
    for (const {logs, shift} of [{logs: this.now, shift: 0}, ...this.past.toReversed()]) {
      for (const [id, position] of logs.copiesOf(write)) {
        const found = logs.at(id, position);
        if (found) return {...found, write, title: name, position: position + shift, tags};
      }
    }
    return null;
  }

  /** @param {string} id */
  hasWon(id) {
    const reign = this.kind.reign(this.moment.state(id));
    return Boolean(reign) && this.past.some(({logs}) => this.kind.reign(logs.scene.state(id)) !== reign);
  }

  /** @param {Entry|undefined} entry */
  isAtStake = entry => Boolean(this.stake && entry?.isCopyOf?.(this.stake.write));

  /** @returns {Shelves} */
  shelves() {
    const {moment, kind} = this;
    const {t} = moment.i18n;
    const {shelf: positions, lined: columns} = columnsOf(this, this.outline);
    const shelfOf = (/** @type {string} */ id) => ({
      ...this.standing(id),
      cells: this.row(id, positions),
      log: this.row(id, columns, true),
    });
    const title = kind.words.position;
    return {
      servers: Object.fromEntries(moment.members.map(id => [id, shelfOf(id)])),
      hasLabels: Boolean(kind.hasLabels),
      hasEarlier: positions[0] > 1,
      columns: columns.map((index, i) => (title ? (i ? String(index) : t(title, {index, slot: index})) : '')),
      committed: t(kind.words.committed),
    };
  }

  /** Returns the parts of a server's shelf other than its cells: its role, its crown and a candidate's votes.
   * @param {string} id @returns {Omit<Shelf, 'cells'>} */
  standing(id) {
    const {moment, kind} = this;
    const s = moment.state(id);
    // A server has no state before the run's first event.
    if (!this.now.alive.includes(id) || !Object.keys(s).length) return {role: []};
    const votes = kind.reign(s) ? 0 : (kind.votes?.(s) ?? 0);
    return {
      role: kind.role(moment, id, moment.i18n),
      hasCrown: moment.lens.standing(s) === 'leads',
      ...(votes > 0 && {votes}),
    };
  }

  /** Returns a server's cells at these positions. If its log ends before them or in a fold, a note says where it ends.
   * @param {string} id @param {number[]} positions @param {boolean} [isLined] @returns {Cell[]} */
  row(id, positions, isLined = false) {
    const cells = positions.map((position, i) => {
      const isAfterFold = position > positions[i - 1] + 1;
      const previous = positions[i - 1] ?? position - 1;
      return {
        ...this.cell(id, position, previous, isLined && (!i || isAfterFold)),
        ...this.marks(id, position),
        ...(isAfterFold && {isAfterFold}),
      };
    });
    const last = this.now.last(id);
    const isEndShown = positions.includes(last) || (!last && positions[0] === 1);
    if (isEndShown || cells.some(it => it.note || it.discarded)) return cells;
    const at = Math.max(1, positions.filter(it => it < last).length);
    const isPointed = this.pointed.some(([node]) => node === id);
    return cells.with(at, {...cells[at], [isPointed ? 'note' : 'foot']: this.endOf(id, isPointed)});
  }

  /** Returns a note such as “ends at index 2” about a server's log. @param {string} id @param {boolean} hasEra */
  endOf(id, hasEra) {
    const {t} = this.moment.i18n;
    const {words} = this.kind;
    const index = this.now.last(id);
    const {name, era} = this.now.at(id, index) ?? {};
    if (!index) return t('board.shelf.empty');
    const place = name ?? t(words.position ?? 'stage.board.snapshot', {index, slot: index});
    const end = t('board.shelf.ends', {place});
    return hasEra && era && words.era ? `${end} · ${t(words.era, {era})}` : end;
  }

  /** @param {string} id @param {number} position @param {number} previous the position of the cell before it
   * @param {boolean} isFirst whether its era is printed in any case @returns {Cell} */
  cell(id, position, previous, isFirst) {
    const {now, kind, stake} = this;
    const {t} = this.moment.i18n;
    const key = String(position);
    const entry = now.at(id, position);
    if (!entry) {
      if (position > now.last(id)) return {key, text: '', look: 'empty'};
      if (!now.isCompacted(id, position)) return {key, text: t('board.multi-paxos.hole'), look: 'bare', tone: 'muted'};
      const isKept = position === stake?.position && stake.tags[id]?.look === 'final';
      return isKept
        ? {key, ...this.spelling(stake), ...this.filling(stake, position), foot: t('stage.board.snapshot')}
        : {key, text: t('board.shelf.snapshot'), look: 'pale', tone: 'muted', ...this.snapshotNote(id, position)};
    }
    const isCommitted = this.knows(id, position, entry);
    const hasEra = entry.era && (isFirst || this.isEraNeeded(id, position, previous, entry));
    return {
      key,
      ...this.spelling(entry),
      ...(isCommitted ? this.filling(entry, position) : {look: 'dashed', tone: this.toneOf(entry) ?? 'muted'}),
      ...(hasEra && kind.words.era && {foot: t(kind.words.era, entry)}),
    };
  }

  /** Returns a note with the last values in a server's snapshot, if the sentence points at it.
   * @param {string} id @param {number} position @returns {Partial<Cell>} */
  snapshotNote(id, position) {
    const data = this.isPointed(id, position) ? this.moment.state(id).snapshot?.data : undefined;
    const values = Object.entries(data ?? {}).map(([key, value]) => `${key}=${shortText(value)}`);
    if (!values.length) return {};
    return {
      note: `${values.length > MOST_SNAPSHOT_VALUES ? '… ' : ''}${values.slice(-MOST_SNAPSHOT_VALUES).join(', ')}`,
    };
  }

  /** @param {Entry} entry @returns {{text: string, label?: string}} */
  spelling(entry) {
    const command = this.stake && this.isAtStake(entry) ? this.stake.title : commandOf(entry, this.moment.i18n);
    return entry.name ? {text: entry.name, label: command} : {text: command};
  }

  /** Returns an entry's colour, if it has one. Without a story's colours, the followed entry is orange.
   * @param {Entry} entry @returns {Tone|undefined} */
  toneOf(entry) {
    if (!this.colours) return entry.identity === this.stake?.identity ? 'stake' : undefined;
    return entry.op && isWrite(entry.op) ? this.colours.ofWrite?.(entry.op) : undefined;
  }

  /** Returns the look of a committed entry. It is strong for a write at the followed position, or at one that an earlier
   * sentence has followed.
   * @param {Entry} entry @param {number} position @returns {Pick<Cell, 'look'|'tone'>} */
  filling(entry, position) {
    const tone = this.toneOf(entry);
    const isFollowed = position === this.stake?.position || this.told.some(({stake}) => stake?.column === position);
    return {look: tone && isFollowed ? 'solid' : 'pale', tone: tone ?? 'ink'};
  }

  /** Whether a server's entry is drawn as committed. A crashed server has forgotten what is committed. Its entry counts as
   * committed if any server knew that when the story began, or if this server has learned it since. That way its filled
   * cells are a prefix of its log. @param {string} id @param {number} position @param {Entry} entry */
  knows(id, position, entry) {
    if (entry.isCommitted || this.now.alive.includes(id)) return entry.isCommitted;
    return [{logs: this.now, shift: 0}, ...this.past].some(({logs, shift}) => {
      const copies = logs === this.opening ? logs.column(position - shift) : [logs.at(id, position - shift)];
      return copies.some(it => it?.isCommitted && it.identity === entry.identity);
    });
  }

  /** Whether an entry's term or ballot is printed under its cell. It is if it differs from that of the previous cell, of
   * another server's entry at this position, or of an entry that the sentence compares with this one.
   * @param {string} id @param {number} position @param {number} previous @param {Entry} entry */
  isEraNeeded(id, position, previous, {era}) {
    const {now} = this;
    const compared = this.isPointed(id, position) ? this.pointed.map(([node, key]) => now.at(node, Number(key))) : [];
    const before = now.at(id, previous);
    return [before, ...now.column(position), ...compared].some(other => other?.era && other.era !== era);
  }

  /** @param {string} id @param {number} position */
  isPointed = (id, position) => this.pointed.some(([node, key]) => node === id && Number(key) === position);

  /** Returns a cell's outline, notes and discarded entry. A cell that the current sentence refers to is outlined,
   * unless the sentence refers only to the entry that the story follows, which already stands out by its colour.
   * @param {string} id @param {number} position @returns {Partial<Cell>} */
  marks(id, position) {
    const isCompared = this.pointed.some(([node, key]) => !this.isAtStake(this.now.at(node, Number(key))));
    const discarded = this.discarded(id, position);
    return {
      ...(isCompared && this.isPointed(id, position) && {decides: true}),
      ...(discarded && {discarded}),
      ...(position === this.stake?.position && {...this.reason(id), ...this.verdict(id)}),
    };
  }

  /** Returns an entry that the server had at this position earlier in the story and has since removed, if there is one.
   * A no-op would distract from a write at stake, so it counts then only if the sentence points at its cell.
   * @param {string} id @param {number} position @returns {Cell['discarded']} */
  discarded(id, position) {
    const {now} = this;
    if (now.isCompacted(id, position)) return undefined;
    const had = this.past.flatMap(({logs, shift}) => logs.at(id, position - shift) ?? []);
    const gone = had.filter(({identity}) => identity !== now.at(id, position)?.identity);
    const matters = (/** @type {Entry} */ {op}) => isWrite(op) || !this.stake || this.isPointed(id, position);
    const entry = gone.find(this.isAtStake) ?? gone.find(it => this.toneOf(it)) ?? gone.find(matters);
    if (!entry) return undefined;
    const settled = now.column(position).filter(({isCommitted}) => isCommitted);
    const isLost = isWrite(entry.op) && settled.length > 0 && settled.every(it => it.identity !== entry.identity);
    return {
      text: this.spelling(entry).text,
      tone: this.toneOf(entry) ?? 'muted',
      why: this.moment.i18n.t(isLost ? 'board.shelf.lost' : 'board.shelf.discarded'),
    };
  }

  /** Returns the note that explains why the story's entry survives an election or not: “had it” or “lacked …” on the
   * winner, or “reported it” on the server from which the winner got the entry.
   * @param {string} id @returns {Partial<Cell>} */
  reason(id) {
    const {stake, winner, now, moment} = this;
    if (!stake || !winner) return {};
    const {t} = moment.i18n;
    const entry = now.at(winner, stake.position);
    if (entry && this.isAtStake(entry)) {
      const sources = this.kind.sources(moment.state(winner), winner, stake.position, entry);
      return id === sources.at(-1)
        ? {decides: true, note: t(id === winner ? 'board.shelf.had' : 'board.shelf.reported')}
        : {};
    }
    const isLacking = id === winner && !now.isCompacted(id, stake.position);
    return isLacking ? {note: t('board.shelf.lacked', {entry: stake.title})} : {};
  }

  /** Returns the badge “committed” for the story's entry, if this server is the one to show it. Only one server does:
   * the leader if it knows that the entry is committed, and otherwise the first server that knows.
   * @param {string} id @returns {Partial<Cell>} */
  verdict(id) {
    const {stake, now, moment, kind} = this;
    const knowing = now.alive.filter(node => stake?.tags[node]?.look === 'final');
    const bearer = knowing.find(node => kind.reign(moment.state(node))) ?? knowing.at(0);
    return id === bearer ? {verdict: moment.i18n.t(kind.words.committed)} : {};
  }
}

/**
 * Returns the cell that is drawn on a message in flight, or null. It is one of the message's entries that the sender's
 * shelf shows: the newest that has a colour, and otherwise the newest.
 * @param {Message} message @param {Shelves} shelves @param {Moment} moment @param {LogKind} kind
 * @param {(entry: Entry, position: number) => boolean} isCarried @returns {Cargo|null}
 */
export function logCargo({src}, {servers}, {view, lens}, kind, isCarried) {
  const logs = Holdings.of(view, lens, kind);
  const carried = (servers[src]?.cells ?? []).filter(({key}) => {
    const entry = logs.at(src, Number(key));
    return entry && isCarried(entry, Number(key));
  });
  const cell = carried.findLast(({tone = 'ink'}) => VALUE_TONES.includes(tone)) ?? carried.at(-1);
  return cell ? {cell: {key: cell.key, text: cell.text, look: cell.look, tone: cell.tone}} : null;
}
