/** The interface that pages and the room's editing gestures (room/hands) use for a stage. `RingStage` (ring/live.js),
 * `Stage` (stage/stage.js) and a lens's `ownStage` implement it. Coordinates are in px from the top left corner of `root`. */

/** @import {Changed, Ctx, Message, Shown} from '../types.js' */
/** @import {Point} from './ring/types.js' */

/** @typedef {Point & {r: number}} Disc */
/** @typedef {{src: string, dst: string}} Link */

/**
 * @typedef {object} LiveStage
 * @property {HTMLElement} root
 * @property {SVGSVGElement} svg
 * @property {Ctx} ctx
 * @property {Shown} [shown] the moment that it has drawn
 * @property {(shown: Shown, changed: Changed) => void} draw
 * @property {() => void} remove
 * @property {boolean} isCalm whether no message is on its way, and nothing fades
 * @property {HTMLElement} [swap] a button that swaps ring and board, where only one has room
 * @property {() => void} [showOther] what that button does
 * @property {(kind: string, id: any) => Point & {away?: number}} placeOf where an object's menu opens, relative to the
 *   element that contains the stages
 * @property {import('./board/reader.js').BoardReader} [board] its table for screen readers
 * @property {string[]} [remarks] what its picture shows besides that table, in words
 * @property {string} [inWords] all that its picture shows, if it has no such table
 * @property {import('./stage/pointing.js').Pointing} [pointing]
 * @property {(x: number, y: number) => string} [nodeAt] the server or client at a point, or '', if it has no `pointing`
 * @property {Surface|null} surface null until it has been laid out, and if its messages and timers cannot be touched
 */

/** `holder` is empty, and its styles have the margins `--stage-top` and `--stage-bottom`.
 * With `frameShapes`, its frames can be drawn without a page. With `coloursOf`, sentences have its values' colours.
 * @typedef {(new (holder: HTMLElement, ctx: Ctx) => LiveStage) & {frameShapes?: typeof import('./ring/still.js').frameShapes,
 *   coloursOf?: typeof import('./row/colours.js').coloursOf}} StageClass */

/**
 * The positions of the things on a stage that can be clicked or touched, and hit tests for them.
 * @typedef {object} Surface
 * @property {Record<string, Disc>} servers
 * @property {Record<string, Disc>} clients
 * @property {Point} middle
 * @property {boolean} hasMenuButton whether a menu button appears on the server under the mouse
 * @property {(x: number, y: number) => string|undefined} crownAt
 * @property {(x: number, y: number) => {id: string, column: string}|null} rowAt the server whose data is there, and the key of the column
 * @property {(x: number, y: number, margin: number) => Link|null} linkAt
 * @property {(x: number, y: number, margin: number) => number} messageAt the id of the message at a point, or 0
 * @property {(id: number) => Point|null|undefined} placeOfMessage
 * @property {() => (Point & {id: number, m: Message})[]} messages those that can be touched
 * @property {() => (Point & {id: string})[]} timers the positions of the buttons that make a server's timer run out
 */

export {};
