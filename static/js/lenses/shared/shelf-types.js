/** The types of shelves, which show what each server holds. A lens's `shelves` returns this plain data, and figure/ring
 * draws it beside the servers' discs. Texts are in the reader's language. */

/** @import {Fields, View} from '../../types.js' */
/** @import {Narration} from '../../figure/story/types.js' */
/** @import {Named} from './stake-types.js' */

/** A colour, named by its meaning. `stake` (orange) marks the write or lock that the story is about, `good` agreement, and
 * `bad` loss or refusal. `purple` and `blue` only tell values apart.
 * @typedef {'ink'|'muted'|'stake'|'good'|'bad'|'purple'|'blue'} Tone */

/** One line of text. A part with a tone is bold, and the others are grey. @typedef {{text: string, tone?: Tone}[]} Phrase */

/**
 * One thing that a server holds.
 * @typedef {object} Cell
 * @property {string} key the key of the board's column that shows the same thing. In a log, that is the position as a
 *   string
 * @property {string} text the drawing shortens it in the middle if it does not fit
 * @property {'solid'|'pale'|'dashed'|'outline'|'bare'|'empty'} look `solid` for the story's entry once it is committed or
 *   chosen, `pale` for other committed entries, `dashed` for uncommitted ones, `outline` for a state, `bare` for a number
 *   without a box
 * @property {Tone} [tone] `ink` if absent
 * @property {boolean} [isAfterFold] whether positions of the log are left out before it. An ellipsis shows that
 * @property {number} [share] its part of the shelf's width, from 0 to 1. Cells without one are equally wide
 * @property {string} [label] over the cell, such as “last zxid” or “voted yes”
 * @property {string} [shortLabel] takes the label's place in a log's cell that is too narrow for it
 * @property {string} [foot] under the cell, such as “term 2”. A note, a verdict or a discarded entry takes its place
 * @property {'lock'|'alarm'} [icon] a padlock before the text, or an alarm clock before the label
 * @property {boolean} [decides] whether the cell shows the fact that decides the outcome. It then gets a bold outline
 * @property {string} [note] bold words under the cell, such as “had it”
 * @property {string} [verdict] a pill under the cell, such as “committed”. At most one cell of a picture has one
 * @property {{text: string, tone: Tone, why: string}} [discarded] the entry that was removed from this position. It is struck out
 *   under the cell, beside a word such as “lost”
 */

/**
 * @typedef {object} Shelf
 * @property {Cell[]} cells at most three. In logs, every server has the same keys
 * @property {Cell[]} [log] the cells for *Line up*, one for each of the picture's `columns`. Without it, `cells` are lined up
 * @property {Phrase} role such as “leader · term 2”, or empty. The picture itself adds “crashed”, “paused” and “not heard”
 * @property {boolean} [hasCrown]
 * @property {number} [votes] how many servers support this server, itself included. The count is drawn on its disc's rim
 * @property {{text: string, tone: Tone, label: string, dropped?: {text: string, tone: Tone}}} [flag] a proposer's proposal,
 *   shown in place of the role. `dropped` is the value that it wanted and had to give up
 * @property {Coin[]} [coins] its account, in at most ten coins under the shelf
 */

/** One coin of an account. It is `owned`, `locked` by a transfer that would take it away, `due` from a transfer in
 * progress, or `missing` because it left the other account and never arrived.
 * @typedef {'owned'|'locked'|'due'|'missing'} Coin */

/** What has become of a client's latest request, beyond what the client has been told. A `doomed` write can never commit, but a
 * running server still has it. A `split` transfer has caused the `imbalance`. A request is `unanswered` if no answer can come.
 * @typedef {'lost'|'discarded'|'doomed'|'committed'|'aborted'|'split'|'stale'|'in-doubt'|'blocked'|'chosen'|'unchosen'
 *   |'unanswered'} Fate */

/**
 * @typedef {object} Shelves
 * @property {Record<string, Shelf>} servers
 * @property {boolean} hasLabels whether room is kept over the cells. It is the same at every moment of a protocol
 * @property {boolean} [hasEarlier] whether the logs begin before the cells. An ellipsis shows that
 * @property {number} [hiddenColumns] how many columns the logs have while other cells take their place
 * @property {string[]} [columns] the titles over the whole logs, such as their indices
 * @property {string} [committed] the word for the line that follows each whole log's last committed entry
 * @property {{text: string}} [imbalance] money that is in no account, or in both, such as “1000 lost”
 * @property {Record<string, Fate|undefined>} [fates] by client. They show on the clients' faces
 * @property {string} [remark] one line about the whole cluster, such as “2 of 5 voters up”
 * @property {{from: string, to: string, words: string}} [comparison] the comparison that decides, such as “zxid 1.7 > 1.6”. An
 *   arrow leads from the server that wins it to the other
 * @property {string} [chatter] a type of message that all servers send to all others. Only a sentence's own wave of it is drawn
 * @property {{from: string, to: string, words?: string}[]} [waits] each node or client `from` that is blocked until `to`
 *   acts. A dotted line joins the two
 */

/**
 * What a lens knows about the story when it builds shelves. It may use the story's end to choose which positions to show,
 * but the cells show only the present.
 * @typedef {object} Plot
 * @property {Named} named the write or transaction that the current sentence is about
 * @property {View|null} opening the cluster just after the latest action, if the page has that
 * @property {string[]} [topics] the additional facts that a lesson's step or a scenario's sentence asks for, such as `era`
 * @property {View|null} ending the cluster at the story's end, if the page knows that
 * @property {{narration: Narration, before: View|null}[]} told the story's sentences up to the present one, each with the cluster
 *   just before it. Empty between stories
 * @property {Colours} [colours]
 * @property {Outline} [outline]
 */

/**
 * The colours that values have throughout a story, a claim or a lesson.
 * @typedef {object} Colours
 * @property {string[]} names the spellings that are coloured wherever a sentence has them, such as `x=8`
 * @property {(name: string, client?: Fields) => Tone|undefined} ofName beside a client, its state says which write is meant
 * @property {(op: Fields) => Tone|undefined} [ofWrite] for the command of a log's entry
 * @property {boolean} [beginsWithWrite] whether the story's action is a write
 */

/**
 * The moments of a story or of a lesson's step, from which the columns of its logs are chosen.
 * @typedef {object} Outline
 * @property {View|null} opening
 * @property {{view: View, named: Named, pointed: number[][]}[]} rests where its sentences end, as far as the page may know
 *   that, each with the positions that sentences point at
 * @property {boolean} [isAuthored] whether a sentence's cells must be shown, even if that changes the columns
 * @property {number} spare how many empty columns follow the logs at the opening, unless the story needs others
 */

/** The entry or value that is drawn on a message as it flies from its sender's shelf to its receiver's. `cell.key` says
 * which cell of the two shelves it leaves and reaches. @typedef {{cell: Cell}} Cargo */

export {};
