/** What a room's socket carries, and a recorded run, as types. docs/api.md says what each field means. */

/** @import {Branch, Event, Fields, Kind, People, Room, Service, Transport, View, Why, You} from '../types.js' */
/** @import {LoggedAction} from '../room/actions/action-log.js' */

/** @typedef {[seq: number, time: number, kind: Kind, node: string, service: string, cause: number, body: Event['body'], patch: Event['patch'], why: Why[]]} WireEvent */
/** @typedef {[seq: number, time: number, mark: string, node: string, service: string]} WireMark */
/** @typedef {{branch: string, seq: number, time: number}} At */

/** The last four fields are those of runs that an outage, a map or a lesson gives.
 * @typedef {{services: Record<string, Service>, view: View, events: WireEvent[], now: number, speed: number, config?: Fields,
 *   marks?: WireMark[], room?: Fields, journal?: string, passed?: [number, number][], picture?: string, outline?: any,
 *   script?: ScriptStep[], pair?: string[]}} Recording */
/** Of a scenario's step, what its sentence points at. @typedef {{say?: Record<string, string>|null, point?: string[], topics?: string[], rest?: string}} ScriptStep */

/**
 * What the room says, by `type`.
 * @typedef {object} Says
 * @property {{room: Room, you: You, people: People, transport: Transport, branches: Branch[], branch: string, view?: View, oldest: number, now: number, recent?: WireEvent[], instance?: string, used?: boolean, tab?: string, actions?: RecordedAction[]}} welcome
 * @property {{branch: string, now: number, events: WireEvent[], skipped?: number, until?: number}} events
 * @property {{branch: string, view: View, oldest: number, now: number, recent?: WireEvent[]}} snapshot
 * @property {{branch?: string, transport: Transport}} transport
 * @property {{branches: Branch[]}} branches
 * @property {{room: Room}} room
 * @property {{people: People, you?: You}} people
 * @property {{branch: string, kept: number, actions: RecordedAction[]}} actions
 */
/** With `left`, a press that has left a branch. @typedef {LoggedAction & {id: string, left?: boolean}} RecordedAction */
/** @typedef {{id: string, tab: [string, string], marks?: Mark[]}} Press */
/** @template T @typedef {{[K in keyof T]: {type: K} & T[K]}[keyof T]} Tagged */
/** @typedef {{code: string, params?: Fields, message: string}} Refusal */
/** A command's has the event that it has become, and a move's in a class its verdict.
 * @typedef {{id: string, kept?: boolean, branch: string, seq: number, answered?: number, verdict?: Fields, now?: number,
 *   events?: WireEvent[], news?: boolean, settled?: number, first?: number, ahead?: LookAhead, before?: [number, number]}} Ok */
/** @typedef {{seq: number, now: number, events: WireEvent[], news: boolean, newsUntil?: number, settled?: number, calmUntil?: number}} LookAhead */
/** `answer`: the room runs on until the client has its answer. `hold`: its clock waits for this page's story, and the answer
 * carries the look-ahead `ahead`. `seen`: the moment on screen, to which a room that follows this page advances first.
 * @typedef {{answer?: boolean, hold?: boolean, seen?: At, ahead?: Asks['ahead'], after?: Sending, careful?: boolean,
 *   also?: string[], before?: string[], action?: Press}} CommandOptions */
/** One touch or press of an arrangement. Its `target` is a message's id, a timer's node or a button's name.
 * @typedef {{kind: 'drop'|'hold'|'release'|'message'|'timer'|'press'|'ending'|'cut'|'command'|'request', target: string, commands: string[]}} Mark */
/** The moment at which a service will have sent `count` more messages of a type.
 * @typedef {{service: string, message: string, count: number, rule?: string, sender?: string, beside?: string}} Sending */
/** What both a room and a class answer. @typedef {Tagged<{ok: Ok, refused: Refusal & {id: string}, error: Refusal}>} Answer */

/**
 * What a page asks of the room, by `type`.
 * @typedef {object} Asks
 * @property {{text: string, at?: At} & CommandOptions} command
 * @property {{action?: string, speed?: number|'max', services?: string[]}} transport
 * @property {{branch: string, careful?: boolean}} switch
 * @property {{at?: At, private?: boolean}} fork
 * @property {{marks: Mark[]|null}} arrange
 * @property {{action: string, marks?: Mark[]|null, careful?: boolean}} undo
 * @property {{keep?: boolean, action?: Press}} return
 * @property {{everybody?: boolean, careful?: boolean, action?: Press}} start-over
 * @property {{actions: LoggedAction[]}} adopt
 * @property {{commands: string[], after?: number}} will
 * @property {{services: string[], paced?: boolean, background?: boolean, picture?: string, rests?: boolean,
 *   past?: boolean}} show
 * @property {{leads: boolean}} lead
 * @property {{events: number[], speedup?: number, over?: boolean, unseen?: boolean}} experiment
 * @property {{services: string[], span: number, calm?: boolean, at?: At, commands?: string[]}} ahead
 * @property {{steps: import('../figure/story/types.js').WireBeat[], count: number, after: number, seconds: number, until: number,
 *   position?: number, origin?: import('../figure/story/types.js').Origin, keep?: boolean, resumes?: string,
 *   branch?: string}} tell
 * @property {{event: {type: string}}} say only of a class
 * @property {{way: string, message: number}} act only of a class
 * @property {{way: string, turn: number, screen: string}} press only of a class
 */

export {};
