/** The types for drawing a frame. A protocol's lens describes each server's cells (`Shelves`). From those come the frame's
 * content (`Shot`), then its positions (`Layout`), and then SVG shapes. Lengths are in CSS px. */

/** @import {Phrase, Shelf, Shelves} from '../../lenses/shared/shelf-types.js' */

/** @typedef {{x: number, y: number}} Point */
/** @typedef {{left: number, top: number, right: number, bottom: number}} Box */

/**
 * @typedef {object} Server
 * @property {string} id
 * @property {Shelf} shelf its role includes “crashed”, “paused” or “not heard”
 * @property {'up'|'crashed'|'paused'} status
 * @property {boolean} isSubject whether the sentence is about it. It then has a halo
 * @property {boolean} hasFallenCrown whether it led until it crashed in this story
 * @property {boolean} isObserver an observer has a smaller disc, and no part in a majority
 * @property {boolean} isSpare a spare server is no member of the cluster, and has a hollow disc
 * @property {number|null} timer how much of its time-out is left, from 0 to 1; null without a timer on its rim
 * @property {string} said all of it in words, for a screen reader
 */

/**
 * @typedef {object} Client
 * @property {string} id
 * @property {string} name as sentences call it
 * @property {Phrase} request what it has asked for, or empty
 * @property {Phrase} answer what it has heard, and what has become of its request. Empty if it has not asked
 * @property {{request: Phrase[], answer: Phrase[]}} shorter other wordings of both, the longest first
 * @property {import('../../lenses/shared/shelf-types.js').Fate} [fate]
 * @property {import('../faces.js').Mood} mood
 * @property {boolean} isSubject
 * @property {string} said all of it in words, for a screen reader
 */

/** A majority to highlight, with the two parts of its label: `count`, such as “3 of 5”, and `words`, such as “voted for n2”.
 * @typedef {{members: string[], count: string, words: string}} Majority */

/** Servers and clients by their places. One that a frame does not show keeps its place.
 * @typedef {{servers: string[], clients: string[]}} Order */

/** The order for each layout: a ring with the clients in its `corners`, a phone's ring with the clients `stacked` at the left,
 * and `rows`. @typedef {{corners: Order, stacked: Order, rows: Order}} Seating */

/**
 * All that one frame shows, except the messages. Nothing changes it once it is made.
 * @typedef {object} Shot
 * @property {'ring'|'lined'} picture the one that is asked for. The layout lines the servers up anyway if a ring has no room
 * @property {Server[]} servers
 * @property {Client[]} clients those of the cast that are present
 * @property {Seating} seating
 * @property {import('../../lenses/shared/shelf-types.js').Colours} [colours] for the values in a message's words
 * @property {Omit<Shelves, 'servers'>} shelves what all shelves have in common
 * @property {Majority|null} majority
 * @property {string[][]} sides the groups of a partition, with their clients. Empty without one
 * @property {[from: string, to: string][]} cutLinks links that are cut apart from a partition, each in one direction
 * @property {boolean} isBroken whether a law is broken, which turns the picture's edge red
 */

/**
 * Sizes of one geometry, already scaled to the room that the picture has.
 * @typedef {object} Sizes
 * @property {number} disc a disc's radius
 * @property {number} shelfWidth
 * @property {number} cellHeight
 * @property {number} gap between cells, and around them
 * @property {number} valueType the size of a cell's text
 * @property {number} roleType
 * @property {number} labelType
 * @property {number} leastType text that does not fit at this size is shortened
 * @property {number} columnWidth of a log that is lined up
 */

/**
 * Where a server is drawn. `x`, `y` and `r` are its disc.
 * @typedef {Point & {r: number, shelf: Box, card: Box, role: Point & {anchor: 'start'|'middle'|'end', room: number},
 *   isShelfBelow: boolean, cells: Record<string, Point & {width: number}>}} Seat
 */

/** The position of a client's icon, and the box (`words`) for its request and answer.
 * @typedef {Point & {r: number, words: Box}} ClientSeat */

/**
 * @typedef {object} Layout
 * @property {'laptop'|'desk'|'phone'} geometry
 * @property {boolean} isLined
 * @property {number} width
 * @property {number} height
 * @property {Point} hub the middle of the ring, towards which routes bend
 * @property {Sizes} sizes
 * @property {Record<string, Seat>} seats by server, clockwise from the top, or from the top row down
 * @property {Record<string, ClientSeat>} clients
 * @property {Point[][]} walls the lines between the sides of a partition
 * @property {(m: import('../../types.js').Message) => Point[]} [routeOf] another picture's own route for a message, or none
 * @property {Box[]} [taken] what messages must not cover in another picture
 */

export {};
