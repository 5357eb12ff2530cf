/**
 * What a lens says of its board and phases: plain data, which figure/board draws. Texts are in the reader's language.
 * A `colour` is the name of a token of static/css/tokens.css, such as `era-3` or `propose`.
 */

/** How words are printed: as good news, as bad news, or in grey. @typedef {'good'|'bad'|'muted'} Tone */

/** One or two short lines; `ink` is a colour for the first. A remark that `isKey` only explains a look, so the table omits it.
 * One that `isTally` counts votes or promises that are still coming in, and one that `isOfNode` stands in a lesson whenever its node is named.
 * A remark is `short` where it shares its line.
 * @typedef {{text: string, sub?: string, tone?: Tone, ink?: string, isKey?: boolean,
 *   isTally?: boolean, isOfNode?: boolean, short?: string}} Note */

/**
 * What one machine holds in one column.
 * @typedef {object} BoardCell
 * @property {string} text
 * @property {string} [sub] a second line, left out where rows are low
 * @property {string} [brief] the one line for low rows, if `text` alone would say too little
 * @property {string} [short] in place of both lines in a column that is too narrow for `text`
 * @property {'solid'|'dashed'|'hollow'|'doomed'|'none'} look settled; not known to be settled; an outline; about
 *   to be removed; words alone
 * @property {string} [said] what its look means, for the table; '' if its words say that. In logs the default speaks of commits
 * @property {string} [colour]
 * @property {string} [ink] the colour of its first line
 * @property {boolean} [lit] it is what we follow
 * @property {boolean} [isCompacted] a snapshot has replaced it. Neighbours of this kind are drawn as one block
 * @property {number} [balance] the balance of an account that its first line shows
 * @property {boolean} [isMarked] its text ends with a sign that the board's remark explains
 * @property {boolean} [isFaded] in a close-up: its colour is pale
 * @property {('fresh'|'stale'|'hollow')[]} [apples] on a board of replicas: one for each version
 */

/**
 * Something to press. It is drawn only for who may drive the room.
 * @typedef {object} Control
 * @property {string} text
 * @property {string} name what a screen reader says
 * @property {import('../../../types.js').Fields|null} move what the action `board.play` is given; null where nothing would change
 * @property {boolean} [on]
 */

/**
 * @typedef {object} Column
 * @property {string} key the same for as long as it is the same column
 * @property {string} title
 * @property {string} [short] in place of the title in a squeezed column that is too narrow for it
 * @property {boolean} [lit] it is what we follow, and is shown before all others
 * @property {boolean} [named] set by the figure while a lesson's words name it: it goes even before the lit one
 * @property {Note} [foot] what the column comes to
 * @property {Control[]} [controls] on a board of replicas: before and after the title
 * @property {boolean} [isNeeded] it is never folded
 */

/** One line of text, in parts that can each have a colour. @typedef {{text: string, ink?: string}[]} Phrase */

/**
 * @typedef {object} Row
 * @property {string} id the node
 * @property {Record<string, BoardCell>} cells by the key of their column
 * @property {string} [name] in place of its id
 * @property {string} [title] in place of its role
 * @property {string} [sub] in place of its term
 * @property {string} [brief] in place of `sub` where its head has one line
 * @property {string} [earlier] said in place of cells where all of them lie before the columns shown
 * @property {string} [earlierShort] what is left of `earlier` where that does not fit
 * @property {boolean} [isApart] it has no part in the columns, so `earlier` stands on a panel that covers them
 * @property {Note} [note] at the end of the row
 * @property {number} [timer] a bar at the end of the row, filled from 0 to 1
 * @property {Record<string, Control>} [controls] on a board of replicas: by the key of their column
 * @property {[before: number, after: number]} [unlisted] how many more cells it has on each side of the board's columns
 */

/**
 * @typedef {object} Board
 * @property {'logs'|'lanes'|'ballots'|'replicas'|'state'} kind
 * @property {Column[]} columns oldest first; the oldest are folded where space is short
 * @property {Row[]} rows one for each machine, in the order of the ring
 * @property {string} [notes] the title over the rows' notes. With it, even an empty one, room is kept for them
 * @property {boolean} [hasSideNotes] in a lesson, its columns matter more than notes that the sentence does not name
 * @property {boolean} [areNotesNamed] set by the figure in a lesson: whether the sentence names a note
 * @property {number} [notesEm] their width, in place of the usual one
 * @property {boolean} [isSqueezed] its columns share the room equally, and get narrow before any gives way
 * @property {number} [leastEm] how narrow they get, in place of the usual width
 * @property {{after: string, text: string, state?: string}} [line] drawn behind the column with this key: what is committed
 *   `state` is what a node knows of a solid cell, if `text` says more than that
 * @property {boolean} [isCloseUp] heads are only discs, and equal titles of neighbouring columns are printed once
 * @property {Note} [remark] under the rows
 * @property {{title: string, sources: string[], cells: Record<string, BoardCell>}} [digest] what a question depends on, by
 *   row. It gets a column when one of the columns that it comes from is folded
 * @property {string[]} [summary] the board in a few sentences, in place of those that are made from its cells
 * @property {Record<string, any>} [about] which of several operations it shows
 * @property {boolean} [hasGap] it needs earlier events than the moment has. The figure marks that, and fetches them
 * @property {Lanes} [lanes] between the rows' heads and the columns
 * @property {{nameEm: number, columnEm: number}} [whole] of a question: nothing is folded or gives way, and heads are only names
 * @property {string[]} [spoken] what the shelves show beyond its table, for a screen reader
 * @property {Money} [money] for a screen reader
 */

/**
 * Two accounts, and what is unsettled or wrong between them.
 * @typedef {object} Money
 * @property {{id: string, name: string, balance: number, isLocked: boolean}[]} accounts the left and the right one
 * @property {Note[]} notes the most important first
 */

/**
 * A node's part in the requests of a round, or in their replies.
 * @typedef {object} LaneMark
 * @property {'from'|'to'|'yes'|'no'|'asks'|'defers'} sign it sends; it is sent to; it says yes, no, or that it does not know;
 *   it holds its reply back
 * @property {'flying'|'lost'|'late'} [fate] of a message that has not arrived on this line; a late one did afterwards
 * @property {boolean} [isAlone] it has decided so without a message
 * @property {boolean} [isTimeout] it did so because its time was up
 * @property {string} [word] said behind it, where there is room
 */

/** Requests and their replies, by node. @typedef {{key: string, title: string, out: Record<string, LaneMark>, back: Record<string, LaneMark>}} Round */

/** What a node goes through between two places in time: the requests of round i are at 2i, its replies at 2i + 1.
 * @typedef {{id: string, look: 'queued'|'locked'|'ready'|'blocked'|'down'|'done'|'recording', from: number, to: number, text: string, isOver?: boolean}} LaneSpan */

/** A message from the place in time where it left to where it came.
 * @typedef {{src: string, dst: string, from: number, to: number, text: string, fate?: LaneMark['fate'], colour?: string}} LaneArrow */

/**
 * @typedef {object} Lanes
 * @property {string} txn the transaction that they show
 * @property {Round[]} rounds
 * @property {number} present the index of the round that is lit, or -1
 * @property {LaneSpan[]} spans
 * @property {number} [roundEm] the least width of a round, before the oldest give way
 * @property {number} [columnsEm] the room for the board's columns, in place of the usual one
 * @property {number} [length] without rounds: the last place in time
 * @property {LaneArrow[]} [arrows] in place of rounds
 * @property {{recording: string, plain: string, worded: string}} [key] what such a bar means, and arrows without and with a text
 */

/**
 * An election, a write or a transaction.
 * @typedef {object} Operation
 * @property {string} key the same for as long as it is the same operation
 * @property {string} title
 * @property {string[]} steps its phases, with their counts
 * @property {number} at the index of the present phase; `steps.length` once it is over
 * @property {boolean} [failed] it has ended at the present phase, or cannot get past it; once it is over, it has ended badly
 * @property {boolean} [election]
 * @property {string} [client] who has asked for it
 * @property {number} [serial] the number of that client's request
 * @property {import('../../../types.js').Fields} [about] for the lens itself: its board is told which operation we follow
 * @property {number} [setback] the index of a phase that ended without success, although the operation went on
 * @property {boolean} [isUndecided] of a transaction: no machine has logged its outcome
 */

export {};
