/** The data of a question, as app/learn/practice/question.py and exercises.py define it. Defaults are left out. */

/** @typedef {{en: string, zh: string}} Text */
/** The ids of the selected options, or what was typed, by field. @typedef {Record<string, string[]>} Response */

/** @typedef {{text: string, id?: string, color?: number}} Cell */
/** @typedef {{text: Text, start: number, end: number|null, id?: string, color?: number, said?: Text, order?: number, effect?: number}} Bar */
/** @typedef {{text: Text, id?: string, order?: number}} Line */
/** @typedef {{type: 'bars', lanes: {label: Text, bars: Bar[]}[], caption?: Text}} Bars */
/** @typedef {{type: 'listings', listings: {title: Text, lines: Line[]}[], caption?: Text}} Listings */
/** @typedef {{id: string, at: number, label?: string, note?: Text, square?: boolean, said?: Text, lit?: boolean, faint?: boolean}} Dot */
/** @typedef {{label: Text, events: Dot[], note?: Text}} Process */
/** @typedef {{start: string, end: string, label?: string, id?: string, dashed?: boolean, lit?: boolean, faint?: boolean}} Arrow */
/** @typedef {{start: string, end: string, label: Text, id?: string}} Span */
/** @typedef {{type: 'diagram', processes: Process[], arrows?: Arrow[], spans?: Span[], cut?: number[], explorable?: boolean, caption?: Text}} Diagram */
/** @typedef {Bars|Listings|Diagram|{type: 'rows'|'cards', caption?: Text}} Picture */

/** @import {Board, BoardCell, Row} from '../../lenses/shared/boards/types.js' */
/** @typedef {BoardCell & {id?: string, said?: string, means?: string}} AskedCell */
/** A board of app/learn/practice/board.py, once its texts are in one language.
 * @typedef {Omit<Board, 'rows'> & {corner?: string, holds?: string, rows: (Omit<Row, 'cells'> & {cells: Record<string, AskedCell>, status?: string, side?: number})[]}} AskedBoard */
/** @typedef {{text: Text, claim?: Text, marks?: string[], harm?: boolean, promise?: Text}} Finding */
/** @typedef {{board?: any, words?: Text, sent?: string[][], says?: Text[], finding?: Finding, pictures?: Picture[], setting?: Text}} Frame */

/** @typedef {{id: string, label: Text, targets?: string[], covers?: string[], cells?: Cell[]}} Option */
/** @typedef {{name: string, label: Text, options: Option[], multiple?: boolean, offersNone?: boolean, numbers?: number, at?: string, isCut?: boolean, isList?: boolean, subject?: Text}} Field */
/** @typedef {{prompt: Text, pictures: Picture[], fields: Field[], board?: any}} Question */

/** @typedef {{rule: string, response: Response, name: Text, diagnosis: Text, lesson: string}} Mistake */
/** @typedef {{response: Response, steps: Text[], marks: string[], hasProofRun: boolean, mistakes: Mistake[], examples?: Record<string, Text>}} Key */
/** Its key has only the mistakes that give this response. @typedef {{right: boolean, response: Response, key: Key}} Verdict */

/** The editor's data, as app/learn/practice/form.py defines it.
 * @typedef {Record<string, string>} Values
 * @typedef {{key: string, label: Text, shape?: 'number'|'dotted'|'word'|'line'|'switch'|'choice'|'rows', options?: Option[],
 *   default?: string, among?: string, coloured?: boolean, hint?: string, kept?: boolean, unless?: string}} Slot
 * @typedef {{noun: Text, most: number, slots: Slot[], caption?: string, timed?: boolean, after?: string, linked?: boolean, fromZero?: boolean}} Items
 * @typedef {{key: string, noun: Text, most: number, stem?: string, slots?: Slot[], items?: Items, first?: Text, count?: Text, optional?: boolean}} Table
 * @typedef {{tables: Table[], settings?: Slot[]}} Layout
 * @typedef {{name: string, values: Values, items: Values[]}} DraftRow
 * @typedef {{tables: Record<string, DraftRow[]>, settings: Values}} Draft
 * @typedef {{layout: Layout, draft: Draft, siblings: string[], unread: {line: number, words: string, matters?: boolean, onlyAsks?: boolean}[],
 *   sheet?: import('./source.js').Sheet, problem?: Text, at?: string, isDoubt?: boolean, needsCheck?: boolean, isTranscript?: boolean, prompt?: Text,
 *   objections?: Text[], needsEdit?: boolean, quotes?: string[], findings?: {label: Text, answer: Text, isAsked?: boolean}[]}} Edited */
/** What app/learn/practice/recognising.py makes of a text.
 * @typedef {{kinds: string[], asksOther: boolean, explains: boolean, nearest: string, parts: string[]}} Recognised */

export {};
