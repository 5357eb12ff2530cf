/** What a class's socket says, as types. app/teach/classes/views.py makes these messages. */

/** @import {At, Tagged} from '../../core/wire.js' */
/** @import {Fields, Step as LessonStep} from '../../types.js' */
/** @import {LoggedAction} from '../../room/actions/action-log.js' */
/** @import {Key, Question as Exercise, Response, Text} from '../../learn/practice/types.js' */

/** @typedef {Record<string, number>} Counts */
/** The name is '' where it is hidden. @typedef {{id: string, number: number, name: string}} Named */
/** @typedef {Named & {here: boolean, follows: boolean, hand: number, node: string, solved: string, tries: string, met: number,
 *   done: string[], marks: ('right'|'wrong'|'')[], tried: number, hidden: boolean, answered: boolean, home: string[], absent: boolean,
 *   diagnoses: Record<string, string>, percent: number, due: number, held: boolean}} Person */
/** @typedef {{id: number, text: string, votes: number}} Written */

/** @typedef {{skill: string, level: string, own: boolean, follows: string, rules: Record<string, Text>, playing: string, dealt: number,
 *   proved: number, fewest: number, before: Counts|null, changes: Counts|null, unexplained: {fields: Text[][], count: number}[],
 *   typed: {label: Text, answers: {text: string, count: number, right: boolean}[]}[]}} Round */
/** Only the lead gets the result (`truth`, `tallies`, `explanation`) before the reveal, and the three fields after it at all. A page
 * adds `reveal` and `outcome` in its language.
 * @typedef {{id: string, kind: string, text: string, choices: string[], messages: Record<string, string>, step: string, part: number,
 *   words: Record<string, {text: string, choices: string[]}>, round: number, phase: 'open'|'closed'|'revealed', count: number, of: number,
 *   planned: boolean, practice: Round|null, truth: string|null, tallies: Counts[], explanation: Record<string, string>,
 *   closed: number, lasted: number, predicts: boolean, isGenerated: boolean, explained?: boolean, split?: boolean, grouped?: Record<string, string>, covered?: string[],
 *   key?: string, held?: string[], waiting?: number[], reveal?: string, whyNot?: string[], outcome?: string, awaitsRun?: boolean}} Question */
/** The last four fields come with the decision, which is `way`.
 * @typedef {{node: string, message: number, voted: number, predicted: number, way: string, counts: Counts, predictions: Counts,
 *   right: string, verdict: Fields|null}} Ballot */
/** @typedef {{at: number, of: number, kind: string, text: Record<string, string>, minutes: number, since: number, begun: number,
 *   stopwatch: string, whole: number, record: number, run: boolean}} Progress */
/** Where whoever drives is. @typedef {At & {live: boolean, playing: boolean, speed: number, direction: number, services: string[], picture?: string,
 *   visit?: number|null, beat?: number|null, shell?: string, znode?: string}} Place */
/** @typedef {Question & {practice: Round}} Practised */
/** A lesson's step, reduced to one screen. The reasons come with the explanation.
 * @typedef {Omit<LessonStep, 'predict'> & {challenge?: {lesson: string}|null, predict?: {reveal?: Text, why?: Text[], outcome?: string}, breaks: string[],
 *   partitions?: string[][][]}} Step */
/** @typedef {{start: number, end: number, speed: number, firstSeq?: number, lastSeq?: number}} Clip */
/** A screen in the preview and the storyboard.
 * @typedef {{id: string, name: string, kind: string, step: string, words: Record<string, string>, choices: Record<string, string[]>,
 *   truth: string|null, picture: string, slide: Fields|null, note: string, authorNotes: Record<string, string>,
 *   switch: string, isHidden: boolean, scene?: any, hasCluster?: boolean}} Card */
/** What only the lead knows of the position: see `view_for_desk` in app/teach/classes/position_views.py.
 * @typedef {{turn: number, part: number, lesson: string, label: string, next: Card|null, reveals: boolean, lacksAnswers: boolean, isAside: boolean, hasWithdrawn: boolean, hasNextPart: boolean,
 *   step: {at: number, of: number}|null, title: Text, authorNotes: Text, note: string, explanation: Text, working: (number|null)[],
 *   minutesBefore: number, laterPicture: string, question: Fields|null, predicts: boolean,
 *   sentences: import('../../figure/story/rewording.js').OwnSentences}} Lecture */
/** A plan's experiment, which waits after the event `seq` for its `commands`. A lead-up tells an `action`, one of those
 * `before`. In the `untitled` languages, its title is nobody's own words. `isOther` marks the pose of its other ending.
 * @typedef {{title: Record<string, string>, service: string, seq: number, commands: string[], show: string[], picture: string, action?: LoggedAction,
 *   before: LoggedAction[], untitled: string[], isOther?: boolean}} Experiment */

/**
 * @typedef {object} Says
 * @property {{id: string, code: string, title: Text, room: string, now: number, here: number, seats: number, following: number, hands: number, solved: Counts, solvedAway: Counts, waits: boolean,
 *   lead: boolean, led: number, locked: boolean, devices: boolean, ended: boolean, alone: boolean, until: number, plays: boolean, nodes: string[],
 *   teams: Counts|null, players: Record<string, Named>, driver: Named|null, question: Question|null, plan: Progress|null, isLive: boolean,
 *   shared: Written[]|null, turn: number, cluster: boolean, mayExplore: boolean, detour: (At & {playing: boolean, beat: number|null})|null, days: number, skills: number,
 *   countsChallenges: boolean, hasLessons: boolean, moderates: boolean, warning: string, ballots: Ballot[], ways: Record<string, Record<string, string[]>>}} class
 * @property {Named & {hand: boolean, follows: boolean, node: string, solved: string, removed: boolean, merged: boolean,
 *   answer: {question: string, round: number, value: string}|null, first: string|null, response: {question: string, value: Response}|null,
 *   written: {id: number, text: string, done: boolean}[], wants: number[], said: Record<number, string>, predicted: number, foresaw: number,
 *   percent: number, due: number}} you
 * @property {{roster: Person[], written: (Written & {person: string, name: string, released: boolean})[], questions: Question[], lecture: Lecture|null}} lead
 * @property {Place} place
 * @property {Fields} slide
 * @property {{id: string, question: Exercise, diff: Fields|null, response: Response|null, key: Key|null}} sheet
 * @property {{people: Named[]}} arrived
 * @property {{id: string, kind: string, visit: number, isBack: boolean, hasLesson: boolean, branch: string, clip: Clip|null, step?: Step,
 *   taught?: Pick<Step, 'plain'|'letters'|'hide'|'show'|'picture'>, runGoesOn?: boolean, text?: Text, scene?: any,
 *   experiment?: Experiment, tab?: {show: string[], picture: string}}} screen
 * @property {{}} deleted
 */
/** @typedef {Tagged<Says>} Message */

export {};
