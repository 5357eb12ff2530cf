/** What the player plays. Times are virtual µs. docs/api.md says how a story travels through a room. */

/** @import {Fields, Said} from '../../types.js' */

/** Playback up to a time, at a speed in virtual time per wall time. @typedef {[to: number, speed: number]} Segment */

/**
 * One sentence and one movement. The picture moves through the segments, and then rests while the sentence is read.
 * @typedef {object} Beat
 * @property {number} start
 * @property {Segment[]} segments none for a beat in which nothing moves
 * @property {Record<string, Narration>} [narrations] the director's sentence, for each service on stage
 * @property {Said|null} [words] an author's sentence
 * @property {number} [firstSeq] the event shown before anything has moved, where several share the start time
 * @property {number} [lastSeq] the last event that it may show, because the next beat can begin at the same time
 * @property {number} [parksAt] the time before its end at which its messages are on their way. The picture stands there
 *   after Back and at the pace *Step*, and the next beat starts there
 * @property {Narration[]} [stops] where the pace *Step* waits before that, on other messages. Each has a sentence of its own
 * @property {boolean} [waits] whether it waits for Next at any pace
 * @property {'brief'|'silent'} [haste] set if the viewer has read its kind of sentence. A silent one plays under the sentence before
 */

/** Slots that fill to a quorum. A name counts from its time on. `label` is a key of the catalogues, filled with `node`.
 * If they count the copies of a log entry, `entry` has its `place`, `era` and `op`.
 * @typedef {{label: string, node: string, need: number, names: [name: string, time: number][], entry?: Fields}} Slots */

/** The majority that has decided. `label` is a key of the catalogues, filled with `node`.
 * @typedef {{label: string, node: string, members: string[], entry?: Fields}} Band */

/** Cells of the board, each by its row and the key of its column. @typedef {[node: string, column: string][]} Cells */

/**
 * The director's sentence under one stage, and what it points at. It is true from `from` until the next one begins.
 * @typedef {object} Narration
 * @property {number} from
 * @property {number} to where the picture rests until the sentence has been read
 * @property {string} key its sentence in the catalogues
 * @property {Fields} params
 * @property {Record<string, string>} [words] a teacher's own or a claim's, by language, which take the place of the key's
 * @property {string} phase the key of the word that names it on the trail
 * @property {string[]} subject the nodes and clients that it is about, the acting one first
 * @property {number} message the one message that has words, or 0
 * @property {boolean} board whether the story needs the board
 * @property {boolean} timers whether the running timers are what one looks at
 * @property {Slots} [slots]
 * @property {Cells} [cells] those that it is about. The board lights them, and no others
 * @property {string} [client] whose request the board follows
 * @property {string} [txn] the transaction that the board follows
 * @property {string} [about] the situation that it tells, whose numbers go on counting
 * @property {number} [event] the event whose own words are its sentence
 * @property {boolean} [isSummary] whether it sums up repetitions, which the picture skips
 * @property {number} [lastSeq] in a recording, the last event that it may show: the next action can have the same time
 * @property {Band} [band] without it, the slots give the band once they are full
 * @property {import('../../lenses/shared/stake-types.js').Named} [stake] what the tags follow. Without it, that follows from `client` and `txn`
 */

/** A narration as a protocol's story proposes it; the director fills in the rest. A minor one is left out of a long story,
 * and all details out of a very long one. If it comes first, the story's opening shows the message that is its `cause`.
 * One that `isBrief` stands for a whole election while a write is at stake, and its story has no minor cues and no details.
 * A routine one is left out of such a story too, and after any election.
 * It can make the conclusion with the key `covers` needless.
 * @typedef {Pick<Narration, 'from'|'key'|'params'|'phase'> & Partial<Narration> & {isMinor?: boolean, isDetail?: boolean,
 *   cause?: Partial<Narration>, isBrief?: boolean, isRoutine?: boolean, covers?: string}} Cue */

/** The stretch of trace that a story is cut from: the events after `since`, up to the time `horizon`. Those after the event
 * `after` came from a look-ahead. `actions` has the first and last event of the story's commands, and then of the earlier
 * commands that these interrupted. The story runs on to the time `settled`; without one, it ends with its result.
 * If it was `arranged`, its opening lists all that was done.
 * @typedef {{since: number, began: number, horizon: number, actions: [number, number][], after: number,
 *   settled?: number, arranged?: boolean}} Origin */

/** A beat under the names that it has on the socket.
 * @typedef {{start: number, legs: Segment[], beats: Record<string, Narration>}} WireBeat */

/** A story as the room passes it on: the beats shown so far, of `count`. The driver's screen shows the beat `position` at
 * the time `until`. `teller` is that driver's id.
 * @typedef {{teller: string, steps: WireBeat[], count: number, holds: boolean, position?: number, until?: number,
 *   origin?: Origin, behind?: boolean}} RoomStory */

export {};
