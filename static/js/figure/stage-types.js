/** What pages and hands may use of a stage. `RingStage` (ring/live.js) and `Stage` (stage/stage.js) both have it.
 * Places are in px from the corner of `root`. */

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
 * @property {(kind: string, id: any) => Point & {away?: number}} placeOf where a menu opens, in what holds the stages
 * @property {import('./board/reader.js').BoardReader} board its table for screen readers
 * @property {string[]} [remarks] what its picture shows besides that table, in words
 * @property {import('./stage/pointing.js').Pointing} pointing
 * @property {import('./tree/picture.js').Picture} [picture] a lens's own picture, which takes the place of all the following
 * @property {Surface|null} surface null until it has been laid out
 */

/**
 * What can be touched on a stage.
 * @typedef {object} Surface
 * @property {Record<string, Disc>} servers
 * @property {Record<string, Disc>} clients
 * @property {Point} middle
 * @property {boolean} hasMenuButton whether a server under the mouse gets one
 * @property {(x: number, y: number) => string|undefined} crownAt
 * @property {(x: number, y: number) => {id: string, column: string}|null} rowAt the server whose data is there, and the key of the column
 * @property {(x: number, y: number, margin: number) => Link|null} linkAt
 * @property {(x: number, y: number, margin: number) => number} messageAt its id, or 0
 * @property {(id: number) => Point|null|undefined} placeOfMessage
 * @property {() => (Point & {id: number, m: Message})[]} messages those that can be touched
 * @property {() => (Point & {id: string})[]} timers the places of the targets that fire timers
 */

export {};
