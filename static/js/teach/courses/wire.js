/** What the server tells a teacher. Times are milliseconds since 1970. */

/** @typedef {Record<string, string>} Texts by language */
/** @typedef {{url: string, qr: string}} Link */

/** @typedef {{id: string, title: string, ends: number, code: string, students: number, role: Role}} ListedCourse */
/** @typedef {{id: string, code: string, url: string, title: Texts, opened: number, students: number, ended: boolean, course: string, added: boolean}} LedClass */
/** @typedef {{key: string, title: Texts}} ListedPlan */
/** @typedef {{known: boolean, saved: boolean, course_days: number|null, plan_days: number|null, courses: ListedCourse[], classes: LedClass[], plans: ListedPlan[]}} Teacher */

/** @typedef {'teacher'|'assistant'} Role */
/** @typedef {{ask: 'choices'|'number'|'text', text: string, choices?: string[], truth?: string|null, explanation?: string, hide_key?: boolean}} Question */
/** @typedef {{id: string, kind: string, title: Texts, topic: string, grader: 'server'|'browser', address: string, question?: Question, choice_ids?: string[]}} Task */
/** @typedef {{id: string, title: string, due: number, tasks: Task[], extensions: Record<string, number>, begun: number, changed: number, opens: number, week: string}} Assignment */
/** @typedef {{title: string, task?: string, week?: string, opens?: number, due?: number}} Proposal what a new assignment begins with */
/** @typedef {{id: string, title: Texts, opened: number, ended: boolean, url: string, present: number}} HeldClass */
/**
 * @typedef {object} Course
 * @property {string} id
 * @property {string} title
 * @property {number} ends
 * @property {string} code
 * @property {boolean} locked
 * @property {number|null} kept when its data is deleted, if the server limits that
 * @property {boolean} expiring
 * @property {Role} role
 * @property {Link} join
 * @property {boolean} has_assistants
 * @property {Assignment[]} assignments
 * @property {HeldClass[]} classes
 */

/** @typedef {{id: string, title: string, due: number, of: number, browser: number}} Column */
/**
 * @typedef {object} Student
 * @property {string} id
 * @property {string} name
 * @property {string} number
 * @property {string} [email] from the roster
 * @property {boolean} listed on the roster
 * @property {number} joined when; 0 if not yet
 * @property {(number|null)[]} scores by assignment; null where it is not begun
 * @property {Record<string, number>} dues the student's extensions, by assignment
 * @property {number} score
 * @property {number} of
 * @property {number} missed tasks that are past their date and not done
 * @property {boolean[]} attended by class
 * @property {boolean} behind
 * @property {number} last when the student was last active
 */
/** @typedef {{student: string, into: string, certain: boolean}} Match */
/** @typedef {{wrong: number, answers: number, practise: {title: Texts, address: string}[]}} Struggle */
/** @typedef {{showed: number, of: number}} Share */
/** @typedef {{skill: string, rule: string, name: Texts, lesson: {address: string, title: Texts, step: number}|null, alive: string[], treated: string, before: Share, after: Share|null}} WrongRule */
/** @typedef {{assignments: Column[], classes: {id: string, title: Texts, opened: number}[], students: Student[], matches: Match[], rules: WrongRule[]|null, struggles: Record<string, Struggle>|null, outside: OutsideColumn[]}} Marks */
/** @typedef {{id: string, title: string, of: number, marks: Record<string, number>}} OutsideColumn */
/** @typedef {{heading: string, marks: Record<string, number>, unread: Record<string, string>}} SheetColumn */
/** @typedef {{columns: SheetColumn[], unmatched: string[], unmatched_count: number, other_sheets: string[]}} MarkSheet */

/** @typedef {{title: Texts, minutes: number, parts: Texts[]}} PlanOutline */
/** @typedef {{id: string, title: string, plan: string, holiday: boolean, reading?: string}} Week */
/**
 * @typedef {object} Weeks
 * @property {{first_day: string, zone: string, weeks: Week[], revision: number}|null} term
 * @property {Record<string, PlanOutline>} plans those of the weeks
 * @property {Record<string, {title: Texts}>} ready
 * @property {Record<string, number>} minutes by assignment
 * @property {Record<string, string>} classes the week of each
 * @property {boolean} [fixed_offset] the server does not know the term's zone
 */
/** @typedef {{title: string, assignments: number, weeks: {title: string, plan: PlanOutline|null, tasks: Task[], minutes: number, reading: string}[]}} Outline of a course file */

/** @typedef {{name: number[], number: number|null, email: number|null, login?: number|null, canvas_id?: number|null}} RosterColumns */
/** @typedef {{sheet: string, row: number, cells: string[], reason: string, status: string, entry: {name: string}|null}} RosterLine */
/** @typedef {{name: string, number: string, is_new: boolean, was: {name: string, number: string}|null}} RosterStudent */
/** @typedef {{header: string[], columns: RosterColumns, students: RosterStudent[], skipped: number, lines: RosterLine[]}} RosterPreview */

export {};
