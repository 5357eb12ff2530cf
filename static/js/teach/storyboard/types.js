/** What the filmstrip shows, and what it needs of the page around it. */

/** @import {Card} from '../class/wire.js' */

/** A part with its screens, from app/teach/lecture/storyboard.py.
 * @typedef {{kind: string, title: Record<string, string>, minutes: number, estimate: number, isHidden: boolean, hide: string[],
 *   screens: Card[], still: string, ownRun: object|null}} Part */
/** @typedef {{plan: {title: Record<string, string>, parts: any[]}, parts: Part[], current?: string}} Board */
/** A `part` of the plan. Its `board` is missing until the server has sent it. `id` stays while the part moves or changes.
 * @typedef {{id: unknown, part: any, board?: Part, lacks?: string}} Entry */

/**
 * The editor, or the dialog. Parts are named by their indexes.
 * @typedef {object} Host
 * @property {import('../../core/i18n.js').I18n} i18n
 * @property {HTMLElement} root
 * @property {() => void} draw
 * @property {Entry[]} entries
 * @property {number} chosen
 * @property {(part: number) => void} choose
 * @property {boolean} isEditable whether steps can be hidden, and notes written
 * @property {(part: number, name: string) => boolean} isHidden `name` is an entry of `hide`, or '' for the part
 * @property {(part: number, name: string, hidden: boolean) => void} setHidden
 * @property {(part: number, card: Card) => string} noteOf
 * @property {(part: number, card: Card, text: string) => void} setNote
 * @property {string} [current] the id of the screen that the class sees
 * @property {(id: string) => void} [jump]
 * @property {(from: number, to: number) => void} [move]
 * @property {(part: number) => void} [remove]
 * @property {import('../plans/dragging.js').Dragging} [dragging]
 */

export {};
