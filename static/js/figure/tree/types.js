/** The types for drawing the tree. As for the ring, a `Scene` gives a frame's content (`Shot`), then its positions (`Layout`),
 * and then SVG shapes. Lengths are in CSS px. */

/** @import {I18n, NetworkState} from '../../types.js' */
/** @import {Phrase, Tone} from '../../lenses/shared/shelf-types.js' */
/** @import {Box, Majority, Point, Seat, Server, Sizes} from '../ring/types.js' */

/**
 * All that a shot is made from.
 * @typedef {import('./places.js').Choice & SceneParts} Scene
 * @typedef {object} SceneParts
 * @property {import('./model.js').Model} model
 * @property {number} time
 * @property {I18n} i18n
 * @property {import('./cast.js').Cast} cast
 * @property {(row: import('./rows.js').Row) => string[]} notesOf the words under a znode
 * @property {{kind: string, from: number}} [told] the kind of fact that a story's sentence tells, and when that sentence begins
 * @property {string} [chosen] the znode that is opened
 * @property {string[]} [marked] the paths, clients and servers that are chosen or pointed at
 * @property {string[]} [hidden] what a lesson withholds
 * @property {Record<string, number>} [buttons] by path, the width that a znode leaves for its button
 * @property {(id: string) => string} [pendingOf] the verb of a command to a machine that has not been carried out yet
 * @property {NetworkState} [network] with such commands
 * @property {boolean} [namesServers] whether each client says which server it talks to
 * @property {boolean} [isUnconcluded] whether a question is open, whose answer must not show
 */

/** What the sentence is about: the latest fact, or a request that is on its way.
 * @typedef {{kind: string, who: string[], fact?: import('./facts.js').Fact, isFresh: boolean}} Subject */

/** `client` owns it. @typedef {import('./listing.js').ListedRow & {client: string, isAtStake: boolean, isMarked: boolean, said: string}} ShotRow */

/**
 * @typedef {object} Face
 * @property {string} key
 * @property {string} name
 * @property {string} machine
 * @property {number} session
 * @property {string} status
 * @property {string} phase
 * @property {string} home the path beside which it stands, or '' on the bench
 * @property {number} slot its place there, from the top
 * @property {import('../faces.js').Mood} mood
 * @property {Phrase} standing after its name: its server, or how its session stands
 * @property {string} notice that it has been notified, or ''
 * @property {Phrase} says what it believes or does
 * @property {''|'key'|'star'} token of a lock or a master
 * @property {number|null} timer how much of its session's time is left, from 0 to 1. Null while nobody counts it
 * @property {boolean} isSubject
 * @property {boolean} isMarked
 * @property {boolean} isCutOff
 * @property {string} said all of it in words, for a screen reader
 */

/** All watches of one kind on one znode. @typedef {{path: string, kind: string, who: string[], isSpent: boolean, isDormant: boolean}} Eye */

/** A server of the ring, with one cell. @typedef {Server & {standing: string, note: string, isMarked: boolean}} TreeServer */

/** A message, or a link that carries none. `from` and `to` are servers, or the names of clients. One that `isTold` is drawn
 * whole, and any other only while it flies.
 * @typedef {{kind: 'request'|'hop'|'reply'|'notice'|'connect'|'broken'|'slow'|'work', from: string, to: string, message: number,
 *   words: string, tone: Tone|'node', isTold: boolean}} Wire */

/**
 * @typedef {object} Shot
 * @property {ShotRow[]} rows those in view
 * @property {Face[]} faces beside these rows, and then those that the bench may have room for
 * @property {string[]} everybody the names of all clients that are worth drawing
 * @property {Eye[]} eyes
 * @property {TreeServer[]} servers
 * @property {Majority|null} majority
 * @property {Wire[]} wires
 * @property {[string, string][]} parted the pairs of servers that are on two sides of a partition
 * @property {{cells: string, ephemeral: string, watch: Record<string, string>, vacancy: string}} legend
 */

/** `x` is its left edge, and `width` includes that of its `button`. `parent` is where its branch begins.
 * @typedef {ShotRow & Point & {width: number, button: number, name: string, text: string, parent: Point}} PlacedRow */
/** `words` is the box of its label, which has `lines`, in type of the `size`.
 * @typedef {Face & Point & {r: number, size: number, lines: 0|1|2, words: Box}} PlacedFace */
/** `watchers` have a line to it, and `label` names or counts the watchers if the lines do not.
 * @typedef {Eye & Point & {label: string, watchers: PlacedFace[]}} PlacedEye */
/** @typedef {Wire & {route: Point[], chip: Point|null}} PlacedWire */

/** `isRing` is false for a row. @typedef {{seats: Record<string, Seat>, sizes: Sizes, hub: Point, isRing: boolean, walls: Point[][]}} Ensemble */

/**
 * `trunks` are the branches that go on below the rows in view, and `taken` the boxes that lines pass behind.
 * @typedef {import('./geometry.js').Geometry & Ensemble & {rows: PlacedRow[], trunks: Point[], faces: PlacedFace[],
 *   eyes: PlacedEye[], wires: PlacedWire[], bench: Box, moreClients: string[], taken: Box[]}} Layout
 */

export {};
