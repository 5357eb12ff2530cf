/**
 * The shapes that the whole front end shares, as JSDoc types. No code lives here.
 * docs/api.md says what every field means; the names are the same.
 *
 * Use them as `@typedef {import('./types.js').View} View`, or inline.
 */

/** @import {Moment} from './lenses/shared/boards/moment.js' */
/** @import {Board, Operation} from './lenses/shared/boards/types.js' */
/** @import {Cargo, Plot, Shelves} from './lenses/shared/shelf-types.js' */

/** @typedef {Record<string, any>} Fields */

/** @typedef {[rule: string, data: Fields]} Why */

/**
 * @typedef {'join'|'leave'|'start'|'request'|'order'|'send'|'deliver'|'drop'|'hold'|'reschedule'|'timeout'|'save'|'saved'|'command'
 *   |'crash'|'erase'|'restart'|'pause'|'resume'|'clock'|'byzantine'|'trap'|'network'|'say'|'refused'|'violation'} Kind
 */

/**
 * One thing that happened, decoded from the array on the wire.
 * @typedef {object} Event
 * @property {number} seq
 * @property {number} time virtual microseconds
 * @property {Kind} kind
 * @property {string} node the endpoint, or '' for network and cluster
 * @property {string} service
 * @property {number} cause seq of the event that led to it, or 0
 * @property {any[]} body depends on the kind: see core/events.js
 * @property {any[][]} patch
 * @property {Why[]} why
 */

/** @typedef {[setAt: number, due: number]} Timer */

/**
 * @typedef {object} ServiceView
 * @property {Fields} state
 * @property {Record<string, Timer>} timers
 * @property {number} busyUntil 0 when no write is in progress
 */

/**
 * @typedef {object} NodeView
 * @property {'up'|'crashed'|'paused'} status
 * @property {number} since
 * @property {number} clock how fast it runs, since `turned`, when it was `ahead` µs ahead
 * @property {number} turned
 * @property {number} ahead
 * @property {string} trap
 * @property {string} [byzantine] how it lies; '' for one that is honest again
 * @property {string} [how] while it is down, how that came about, if not by a crash: `power`, or what logs tell
 * @property {boolean} client
 * @property {boolean} [joined] a client that came while the run went on, and may leave
 * @property {Record<string, ServiceView>} services
 */

/**
 * A message in flight.
 * @typedef {object} Message
 * @property {number} id seq of its `send`
 * @property {string} src
 * @property {string} dst
 * @property {string} service
 * @property {string} type
 * @property {Fields} fields
 * @property {number} sent
 * @property {number} arrives
 * @property {boolean} held
 * @property {number} from
 * @property {number} at
 * @property {number} copyOf
 * @property {boolean} [isRoutine] set by the stage, for a pill: it is a heartbeat, or says yes to one
 * @property {Event['why']} [rules] set by the stage, for the pill of a refusal: the rules by which its sender has decided
 */

/**
 * @typedef {object} NetworkState
 * @property {[string, string][]} cut
 * @property {string[][]} groups
 * @property {boolean} manual
 * @property {string[]} rules
 * @property {[string, string, number][]} [slow] links that take at least twice as long as usual, and how many µs
 */

/**
 * The whole cluster at one moment.
 * @typedef {object} View
 * @property {number} seq
 * @property {number} time
 * @property {Record<string, NodeView>} nodes
 * @property {Record<string, Message>} messages
 * @property {NetworkState} network
 * @property {Record<string, number>} laws 0 while it holds, else the seq of its violation
 */

/**
 * What a service is made of, as the server describes it.
 * @typedef {object} Service
 * @property {string} words under which name the catalogues keep its texts
 * @property {string} [client] the name of its clients' side
 * @property {string} [server] what it is the clients' side of
 * @property {string} [era] what the product whose logs tell the run calls a term: `epoch`
 * @property {[group: string, fields: string[]][]} groups
 * @property {string[]} durable
 * @property {string[]} messages
 * @property {Record<string, string>} families of each type of message
 * @property {Record<string, string[]>} operations what a client may ask for, with the names of its arguments
 * @property {Record<string, string[]>} orders what a node can be told to do
 * @property {string[]} lies
 * @property {string[]} timers
 * @property {string[]} [cached] the durable fields that survive a power loss only as they were last flushed
 * @property {boolean} crashes a client's side: whether it can crash and begin anew
 * @property {string[]} laws
 * @property {Record<string, string>} landmarks
 * @property {Record<string, string>} sections of each law
 * @property {Record<string, [size: number, unit: string, isFixed: boolean]>} [windows] how far back a law looks in an endless room
 * @property {Record<string, string>} rules the section of each rule
 * @property {Record<string, string>} mutants the law that each breaks, or ''
 * @property {string} mutant the one in force, or ''
 * @property {Fields} options
 */

/**
 * @typedef {object} Room
 * @property {string} id
 * @property {Record<string, string>|null} title
 * @property {Fields} config
 * @property {Record<string, Service>} services
 * @property {boolean} [mine]
 * @property {string} [life]
 */

/**
 * @typedef {object} Branch
 * @property {string} id
 * @property {string|null} parent
 * @property {number} forkSeq
 * @property {number} forkTime
 * @property {number} head
 * @property {number} time
 * @property {number} oldest
 * @property {boolean} private
 */

/** @typedef {{playing: boolean, speed: number, max?: boolean, now: number, experiment?: [number, number], failed?: string, repair?: number,
 *   story?: import('./figure/story/types.js').RoomStory|null, arrangement?: import('./core/wire.js').Mark[],
 *   undoFloor?: number, rests?: boolean, leaders?: string[]}} Transport */
/** @typedef {{id: string, role: 'driver'|'viewer'}} You */
/** @typedef {{viewers: number, driving: boolean, inClass?: boolean}} People */
/** @typedef {{seq: number, time: number, mark: string, node: string, service: string}} Mark */

/**
 * The moment on screen.
 * @typedef {object} Shown
 * @property {number} time
 * @property {number} seq
 * @property {View|null} view
 * @property {Event|undefined} event
 * @property {boolean} live
 * @property {boolean} playing
 * @property {number} speed virtual per wall
 * @property {string} branch
 */

/** What is different since a view was drawn last: what the store reports, what the playhead finds, and what people do.
 * @typedef {Partial<Record<'events'|'snapshot'|'history'|'branches'|'people'|'transport'|'time'|'seq'|'scrubbed'|'hand'|'hover'
 *   |'selection'|'fades'|'speech'|'lang'|'theme'|'size'|'all', boolean>>} Changed */

/** `everyFrame`: drawn with each frame; `ticks`: also when only time has gone on, but then as often as the others.
 * @typedef {{draw: (shown: Shown, changed: Changed) => void, everyFrame?: boolean, ticks?: boolean}} Mounted */

/**
 * @typedef {object} Action
 * @property {string} id
 * @property {string} label catalogue key
 * @property {string} [shortcut] as people read it
 * @property {string[]} [keys] as browsers name them
 * @property {string} [group]
 * @property {(ctx: Ctx, target?: any) => true|string} enabled true, or the key of the reason why not
 * @property {(ctx: Ctx, target?: any) => any} run
 * @property {(ctx: Ctx, target?: any) => string} [foresee] the command that the picture shows while the press waits for its turn
 */

/** Nothing chosen is '' or 0.
 * @typedef {{node: string, message: number, event: number, tab: string, znode?: string, opened?: string, copy?: string}} Chosen
 * `znode` asks the explorer to go there. The picture of the tree marks `opened`, and both show the server `copy`. */

/** @typedef {import('./core/i18n.js').I18n} I18n */

/** @typedef {(string|[string, string, string[]])[]} Parts plain words; or words, their kind and what they name */
/** @typedef {{en: Parts, zh: Parts}} Said */
/** @typedef {{id: string, endpoint: boolean, words: Said, why: Said}} Choice */
/** @typedef {{question: Said, choices: Choice[], answer: string, chance: boolean, reveal: Said}} Predict */
/** @typedef {{task: Said, hints: Said[], done: Said, dare: Said, allow: string[], most: number|null,
 *   solution: {when: string|null, after: string|null, do: string[]}[], paused: boolean,
 *   click: string[], moves: {id: string, do: string[], words: Said, isConditional?: boolean}[], stepped: boolean,
 *   remarks: Record<string, Said>, missed?: Said, shell: string[], stride: number, isInShop?: boolean}} Challenge */
/** @typedef {{id: string, start: {seq: number, time: number}, end: {seq: number, time: number}, speed: number, freeze: boolean, plain: boolean, letters: string[]|null,
 *   do: string[], focus: [string, string[]][], show: string[], panel: string|null, caption: Said, after: Said,
 *   notes: {en: string, zh: string}, predict: Predict|null, challenge: Challenge|null, hide: string[], beats: Passage[],
 *   concealed?: string[], picture?: string, topics?: string[], fields?: string[],
 *   lanes?: import('./figure/history/client-model.js').Lanes|null,
 *   stress?: Partial<Record<'question'|'caption'|'after'|'reveal', string[]>>,
 *   stretches: Record<'start'|'rest', {seq: number, time: number}>[], planned: string[]}} Step */
/** What an author has written for one beat of a step: from `start` on, these words are said.
 * @typedef {Pick<Step, 'start'|'focus'|'hide'|'caption'|'stress'>} Passage */

/** @typedef {{text: string, section: string, rule: string, data: Fields}} Reason */

/** A cell of a log; `name` is said in place of the index where the protocol counts otherwise (a zxid).
 * @typedef {{index: number, era: number, label: string, committed: boolean, durable: boolean, name?: string,
 *   longLabel?: string}} Cell */
/** `color` is a family of messages (or the name of any other colour token); `sign` replaces a reply's + or −.
 * @typedef {{tag: string, color: string, reply: boolean, ok: boolean, small: boolean, sign?: string, idle?: boolean, aside?: boolean}} MessageLook
 *   idle: it carries nothing that a client has asked for; aside: a small one that gets words only where a lesson has it in focus */
/** A word in small print under a node: `promised 3.n1`; with an era it wears that era's colour.
 * @typedef {{label: string, value: string, era?: number}} NodeLine */
/** Something to be seen on a node's rim; `since` (virtual µs) makes it say for how long.
 * @typedef {{sign: 'lock'|'blocked'|'refused'|'yes'|'abort'|'done'|'undone'|'back'|'flag'|'lies', title: string, since?: number,
 *   ink?: string}} NodeSign */
/** What a leading node knows of a peer's log, written under that peer's row. @typedef {{index: number, key: string}} LogMark */
/** How a node takes part, which is what its border shows. @typedef {'follows'|'looks'|'leads'|'holds'|'observes'} Standing */
/** A node that uses what only one at a time may use. @typedef {{id: string, era: number, hue: string}} Insider */
/** @typedef {{members: string[], of: number, key: string, data: Fields}} Quorum */
/** What a node holds, in its middle; `locked` by a client of that name, or true.
 * @typedef {{label: string, value: string, locked: boolean|string, title: string}} Holding */
/** What is going on: a text and what fills it. `weight` 0 nothing new to 3 trouble; it goes on as long as `about` is the same.
 * @typedef {{key: string, params: Fields, weight: number, about: string, isStuck?: boolean, isImpaired?: boolean, isResult?: boolean, unserved?: string[], topic?: string, invitesCrash?: boolean, isReadOnce?: boolean}} Told
 * `isStuck`: no write can succeed; `isImpaired`: some cannot, such as those of the `unserved` clients; `isResult`: an operation has ended with it;
 * `isReadOnce`: the picture rests only for the first sentence of its kind */
/**
 * A text and what fills it. What a page does with it follows from its flags, and never from its key.
 * @typedef {object} Sentence
 * @property {string} key
 * @property {Fields} params
 * @property {string[]} [subject] the servers that it is about
 * @property {string} [next] the invitation that is the natural next question
 * @property {boolean} [needsRepair] nothing more happens without a repair, so the room stays stopped
 * @property {boolean} [isUnfinished] it says only that there is no result yet
 * @property {boolean} [isInconclusive] a request's result that does not show what the service can still do
 * @property {boolean} [isStatus] it says only what the service can do now, so a request's result replaces it
 * @property {boolean} [isAllWell] it says only that nothing is broken, so the story of a request or a loss leaves it out
 * @property {boolean} [isElection] it names a new leader
 * @property {string} [outcome] how it is summed up side by side: `comparison.outcome.NAME`
 * @property {boolean} [isSummary] it sums up repetitions, which the picture skips
 * @property {import('./figure/story/types.js').Slots} [slots] who is left of the quorum that it speaks of
 * @property {import('./figure/story/types.js').Band} [band] the majority that has decided
 */
/** A moment at a node, for what depends on more than its state.
 * @typedef {{view: View, id: string, time: number, i18n: I18n}} Here */

/**
 * How one protocol is drawn: all questions that the stage and the panels ask about a service's state, messages and
 * rules. static/js/lenses/README.md explains each; static/js/lenses/base.js answers all of them from the
 * service's description, and a protocol's own lens replaces the answers that it has better ones for.
 * @typedef {object} Lens
 * @property {string} service
 * @property {string} client the name of its clients' side
 * @property {Service} described
 * @property {(state: Fields) => string} role the exact role, for words
 * @property {(state: Fields, here: Here) => string} [roleAmong] its role in words, where that depends on other nodes
 * @property {(state: Fields) => Standing} standing
 * @property {(state: Fields) => string} letter
 * @property {(nodes: number) => number} majority how many of so many nodes make a majority; 0 where none decides
 * @property {(states: Fields[]) => number} [voters] of how many a majority decides, where that is not all nodes
 * @property {(id: string, states: Fields[]) => boolean} [isVoter] whether a node counts towards that majority
 * @property {(ids: string[], states: Fields[]) => boolean} [isQuorum] whether these nodes suffice, where one count does not decide it
 * @property {(id: string, states: Fields[]) => boolean} [isOutsider] whether the cluster's configuration lacks a node
 * @property {(id: string) => boolean} [isObserver] whether a node is configured as an observer, whatever its state
 * @property {(nodes: number, seed: number, i18n: I18n, view: View) => string|undefined} [facts] what stands in the stage's corner, where a majority is not what counts
 * @property {(state: Fields) => number} era what its colour cycles with; 0 for none
 * @property {(state: Fields, i18n: I18n, evenZero?: boolean) => string} eraText
 * @property {boolean} [answersLate] an answer takes so many messages that who asks for something is taken to it at once
 * @property {boolean} [takesLong] a client may ask several times before it is answered, though all is well
 * @property {boolean} [isValuesOnly] made by `valuesOnly`, for the first lessons
 * @property {boolean} [hidesLaws] for those who have not heard of laws yet
 * @property {boolean} [hidesPatience] for those who have not heard of time-outs yet
 * @property {(state: Fields) => string} eraShort
 * @property {(state: Fields, i18n: I18n, here?: Here) => string} centre
 * @property {(state: Fields, timers: Record<string, Timer>) => string} ring the timer that its ring shows, or ''
 * @property {(timer: string) => boolean} rings whether the node flashes when this timer fires
 * @property {(state: Fields) => string[]|null} votes who is for this node, while it counts; null when it does not
 * @property {(message: Message, state: Fields) => string} ballot whose vote this message brings it, or ''
 * @property {(state: Fields) => any[]|null} entries what its log holds, oldest first; null when it keeps none
 * @property {(state: Fields, here?: Here) => {entries: number, commit?: number}|null} [countLog] how many those are and how many are committed, where they cannot be counted from `entries` and `cell`
 * @property {(entry: any, i: number, state: Fields) => Cell} cell the i-th of them (from 0)
 * @property {(state: Fields, peer: string) => LogMark[]} marks
 * @property {(state: Fields, here: Here) => NodeLine[]} lines
 * @property {(state: Fields, here: Here) => NodeSign[]} signs
 * @property {(state: Fields, here: Here) => {key: string, apples: {kind: string, label: string}[], parcels: string[], marks: string, title: string}} [apples] the versions that it has, in place of a value
 * @property {(state: Fields, here: Here) => {kind: string, label: string, note: string}|null} [told] what a client was told last
 * @property {(state: Fields, since: import('./lenses/shared/asked.js').Since, i18n: I18n) => import('./lenses/shared/asked.js').Asked|null} asked
 *   a client's request and its answer
 * @property {(result: string|null) => boolean} refuses whether this answer says that nothing came of what a client asked
 * @property {(message: Message) => MessageLook} message
 * @property {(message: Message, cause: Event) => boolean} [isIdle] whether it says nothing new, given the event that sent it
 * @property {string} [hears] another service whose messages its stage shows too
 * @property {(run: import('./figure/story/run.js').Run, shipped: import('./figure/story/library.js').Handed<'story'> & {plain: typeof import('./lenses/shared/stories/any.js').plainStory}) => import('./figure/story/types.js').Cue[]|undefined} [story] the sentences of a stretch of trace
 * @property {Partial<Conclusions>|((shipped: import('./figure/story/library.js').Handed<'conclusions'>) => Partial<Conclusions>)} [conclusions] what comes of an experiment
 * @property {Record<string, {en?: string, zh?: string}>} [texts] by key, where the catalogues have none
 * @property {boolean} [isLeaderless] any server is in charge of a request for a moment, and none wears a crown
 * @property {boolean} [isStore] its board of replicas has controls, so it is always shown
 * @property {(error: unknown) => void} [fail] set by the page: replaces the lens by the standard one, and shows the error
 * @property {(message: Message) => string} messageKey which sentence says it: its type, and `.variant` if there are several
 * @property {(message: Message) => Fields} messageParams
 * @property {(message: Message, i18n: I18n) => string} describeMessage
 * @property {(message: Message, i18n: I18n) => string} pill the two to four words that it carries in flight
 * @property {((moment: Moment, followed: Operation|null) => Board)|null} board what each machine holds; null for the ring alone
 * @property {(moment: Moment, plot: Plot) => Shelves} [shelves] what each server holds, for the picture of figure/ring
 * @property {import('./lenses/shared/shelf-types.js').Colours} [colours] of values whose text gives their colour
 * @property {boolean} [hasLogShelves] whether a shelf shows only the end of a log, so that lining up shows more
 * @property {(scene: import('./lenses/shared/scene.js').Scene, band: import('./figure/story/types.js').Band) => string[]} [supporters]
 *   the members of a majority of whom its fact is still true
 * @property {Record<string, string>} [stops] the types of message at which the pace *Step* may wait, each with what it means:
 *   `votes`, `promises`, `accepted`, `stored` or `forwards`
 * @property {(message: Message, shelves: Shelves, moment: Moment) => Cargo|null} [cargo] what a message carries from shelf to shelf
 * @property {(experiment: import('./figure/story/experiment.js').Experiment, shipped: import('./figure/story/library.js').Handed<'prediction'>) => import('./lenses/shared/predictions/cluster.js').Prediction|null} [prediction] what can be asked before a story goes on
 * @property {boolean} [isUnconcluded] beside an open question, where the stage draws no conclusions
 * @property {boolean} [hidesCounts] of the servers that can reach each other, until that question is answered
 * @property {(moment: Moment, leads: import('./lenses/shared/stake-types.js').Leads) => import('./lenses/shared/stake-types.js').Stake|null} [stake] what each server has of the thing at stake
 * @property {(moment: Moment) => Operation[]} operations those that are open or have just ended, oldest first
 * @property {(event: Event) => Quorum|null} quorum
 * @property {boolean} [endsWithoutClients] without a client it is a run that is over, and nothing can be done in it
 * @property {(scene: import('./lenses/shared/scene.js').Scene) => Situations} [situation] what is going on, and why
 * @property {(scene: import('./lenses/shared/scene.js').Scene) => Told|null} [limits] what no longer works while nodes are down or cut off
 * @property {(view: View, answer: Fields) => boolean} [isStale] whether a read has missed a write that was over before it
 * @property {(state: Fields, i18n?: I18n) => string[]} [watches] the paths that a client watches; with `i18n`, in words
 * @property {Partial<Lens>} [plain] what differs in a lesson that shows values only
 * @property {(state: Fields, about: Fields) => Fields} [stateAbout] the state as the ring tells it, given the board's `about`
 * @property {(state: Fields, here: Here) => Holding|null} [holding] what is drawn in its middle in place of the value
 * @property {(view: View) => import('./lenses/proof-of-work/blocks.js').BlockTree} [tree] what is drawn in the middle of the ring: a tree of blocks
 * @property {(view: View) => Insider[]} [inside] who is in the critical section, on a plain board
 * @property {(state: Fields, here: Here) => string} [waitsFor] the silent node without which this one can do nothing, or ''
 * @property {(state: Fields, here?: Here) => string} [tint] the colour of what it has decided or accepted, or of whom it votes for, as a token's name, or ''
 * @property {(state: Fields) => string} [backs] for whom it has voted in its era, or ''
 * @property {(state: Fields, states: Fields[]) => number} [logOffset] by how many columns its log moves beside those of all servers
 * @property {(state: Fields) => number} [compacted] the last index of its log that a snapshot stands for
 * @property {boolean} [decides] its decisions are rare enough to be turns of the story
 * @property {(rule: string, data?: Fields) => number} weight how much a rule deserves the caption: 0 never alone, 5 before all
 * @property {Invitations} invitations what the room invites to
 * @property {(node: NodeView) => string} [crashedKey] the key of a better word than “crashed”, or ''
 * @property {(s: Fields) => string} [startOrder] what a node is told whose process has given up, to start it again; or ''
 * @property {(name: string) => string} reference what a sentence's parameter is: `era`, `value` or ''
 * @property {(name: string, value: any, i18n?: I18n) => string} say how a parameter reads
 * @property {(fields: Fields) => Fields} fields what the panels list of a state or a message: noise left out, codes as people read them
 * @property {RegExp} wordPattern words that wear a colour; one group around the whole
 * @property {(word: string) => string} wordColour
 * @property {(stretch: import('./figure/story/run.js').Stretch, isProvoked: boolean, usual: (lens: Lens) => import('./figure/story/director.js').WholeStory) => import('./figure/story/director.js').WholeStory} [direct] cuts its own beats
 * @property {(client: string) => string} [hueOf] the colour of a client's name, where each has its own
 * @property {(ctx: Ctx, view: View|null) => import('./figure/stage-types.js').StageClass|undefined} [ownStage] the class that
 *   draws this lens in place of the ring and of *Details*, if any does at this moment
 * @property {boolean} [showsTree] whether it is the lens of ZooKeeper's tree of znodes
 * @property {() => string[]|undefined} [hiddenParts] the parts of the figure that the present step of a lesson hides
 */

/**
 * What an invitation is judged by: the cluster as one service sees it.
 * @typedef {object} ClusterNow
 * @property {View|null} view
 * @property {string[]} members
 * @property {string[]} up
 * @property {string[]} crashed
 * @property {string[]} crashable those of `up` that this protocol lets crash
 * @property {string[]} starts commands that start processes again which have given up, though their machines run
 * @property {string[]} paused
 * @property {string[]} trapped those that will crash at their next write
 * @property {string[]} liars
 * @property {string} leader whoever leads, of several the latest; or ''
 * @property {boolean} isCut
 * @property {[string, string, number][]} slow links that take at least twice as long as usual
 * @property {string} usualDelay of a link, as commands write it
 * @property {string} client one that runs, or ''
 * @property {Record<string, Fields>} clients the states of those that run and stay: a guest is busy with its own affairs, and leaves
 * @property {number} number a fresh one, from 1 to 9
 * @property {string} on how a command names this service: ` on raft`, or '' where there is only one
 * @property {(id: string) => Fields} state
 * @property {(id: string) => Record<string, number[]>} timers those that a server has set, each with its beginning and its end
 * @property {boolean} isAsked whether a client waits for an answer of this service
 * @property {Fields} options those of the service
 * @property {string} cutOff a running node that leads, or led when the network was cut, and reaches no majority; or ''
 */

/**
 * Something to try, by one click. Its words are `invitation.NAME`.
 * @typedef {object} Invitation
 * @property {string} name
 * @property {string} icon
 * @property {(now: ClusterNow) => string[]|string} run the commands it stands for, or the key of the reason why not now
 * @property {boolean} [isArranged] whether its story opens with one sentence about all its faults
 * @property {(now: ClusterNow) => {message: string, count: number, rule?: string, commands?: number}} [after] the last of several commands is
 *   given when the service has sent `count` messages of that type; `commands` is the number of last commands given together
 * @property {(other: import('./room/actions/both.js').Side) => Pick<Invitation, 'run'|'after'>} [beside] the commands for both
 *   sides of a comparison, where the same commands would hit the other protocol at another point
 * @property {(now: ClusterNow) => boolean} [isReady] its precondition: the room runs on until that holds, and then the commands are given
 * @property {(now: ClusterNow) => string[]} [electors] the servers that will elect a leader after it. It waits until one of their timers is well ahead
 * @property {(now: ClusterNow) => Fields} [params] what fills its label
 * @property {(now: ClusterNow) => boolean} [isFutile] whether it leads nowhere, and so is not suggested; by default, while the service is stuck
 * @property {boolean} [worksDuringFaults] without it, one of `calm` is greyed while something is broken
 * @property {boolean} [hitsOpenRequest] a fault that makes a request only if none is under way, so it does not finish a playing story
 * @property {boolean} [isUntimed] its moment does not matter, so nobody is told if it comes late
 */

/**
 * What comes of an experiment in one protocol, as in lenses/raft/conclusions.js. Each is asked with every picture, and gives null while it is open.
 * @typedef {(experiment: import('./figure/story/experiment.js').Experiment) => Sentence|Sentence[]|null} Conclude
 * @typedef {object} Conclusions
 * @property {(experiment: import('./figure/story/experiment.js').Experiment) => string} [transactionOf] the one that its request has begun, or ''
 * @property {(scene: import('./lenses/shared/scene.js').Scene, op: Fields) => string} [transactionFor] the last one that is logged for any request, or ''
 * @property {(experiment: import('./figure/story/experiment.js').Experiment) => Sentence|null} [question] what to watch for
 * @property {Conclude} fault after a crash, a partition or a repair
 * @property {Conclude} request after a client's request
 * @property {Conclude} [order] after an order to a node
 * @property {Conclude} [obstacle] why a request or an order cannot succeed, however long one waits
 * @property {Conclude} [impasse] what is still missing when the look-ahead ends
 * @property {(scene: import('./lenses/shared/scene.js').Scene, node: string) => Sentence|null} [recovered] what a restarted node has found on its disk
 * @property {(scene: import('./lenses/shared/scene.js').Scene, op: Fields) => Sentence|null} [fate] what has become of a request that has no answer
 * @property {Conclusions['fate']} [unreported] used where there is no `fate`
 * @property {(asked: import('./figure/story/experiment.js').Experiment, run: import('./figure/story/run.js').Run) => import('./figure/story/types.js').Cue[]} [earlier] how earlier requests end, where clients take orders
 * @property {(run: import('./figure/story/run.js').Run, won: import('./figure/story/run.js').Applied, cues: import('./figure/story/types.js').Cue[]) => import('./figure/story/types.js').Cue[]|undefined} [election] what stands for an election's cues while a write is at stake
 * @property {(run: import('./figure/story/run.js').Run) => Sentence[]} [stake] what has become of the things at stake, once the cluster has settled
 * @property {(experiment: import('./figure/story/experiment.js').Experiment, run?: import('./figure/story/run.js').Run) => Answer|null} [answer] what follows by rule from the moment after its commands. With a `run`, it may be about a write that begins in that
 * @property {(run: import('./figure/story/run.js').Run) => Sentence|null} [undecided] the last sentence about a write that is left without a majority
 * @property {(answer: any, run: import('./figure/story/run.js').Run) => Sentence|null} [inWords] the last sentence of its story
 */
/** @typedef {import('./lenses/shared/conclusions/survival.js').Survival|import('./lenses/atomic-commit/answer.js').Outcome} Answer */
/** All that is true now, the most urgent first; null where there is nothing to say. @typedef {Told|null|(Told|null)[]} Situations */
/** Those for each situation, and what the service is asked for. Outside lessons and classes, `whatIf` comes last in `calm`.
 * @typedef {Record<'calm'|'crashed'|'cut'|'paused'|'lying', Invitation[]> & {ask: Invitation, oldLeader?: Invitation, whatIf?: Invitation, slowed?: Invitation[], inLesson?: Invitation[], small?: Invitation[], areInterchangeable?: boolean}} Invitations */

/** What a lens's file exports as its default. @typedef {(base: Lens) => Lens} MakeLens */

/** The request that is followed through a room (room/zookeeper/journey.js).
 * @typedef {ReturnType<typeof import('./room/around.js').makeJourney> & Partial<import('./learn/lesson/journey.js').Followed>} Journey */

/**
 * What a room's parts share: every action, view and panel is given it. On pages that only play a recording, there is no
 * `page`, and what cannot be done has no `dialogs`.
 * @typedef {object} Ctx
 * @property {import('./core/store.js').Store} store
 * @property {import('./core/playhead.js').Playhead} playhead
 * @property {import('./core/actions.js').Actions} actions
 * @property {import('./core/connection.js').Connection} connection
 * @property {import('./core/selection.js').Selection} selection
 * @property {import('./core/i18n.js').I18n} i18n
 * @property {import('./core/page.js').Page} page
 * @property {import('./figure/lenses.js').Lenses} lenses
 * @property {Lens} lens of the service in focus
 * @property {import('./core/showing.js').Showing} showing
 * @property {import('./room/layers.js').Layers} layers
 * @property {ReturnType<typeof import('./room/views/menu-dialogs.js').makeDialogs>} dialogs
 * @property {Journey} journey
 * @property {import('./figure/stage/direction.js').Direction} [direction] what a lesson wants the stage to show
 * @property {import('./figure/authored/beat.js').AuthoredBeat} [beat] the sentence of a step or a scenario that is being shown
 * @property {import('./figure/stage/direction.js').Objects|null} [pointed] what the lesson's word under the pointer names
 * @property {import('./figure/stage/shot.js').Shot} [shot] what this frame shows; only inside a stage
 * @property {boolean} [hasOwnWords] whether the page itself says what the picture shows, so that the stage has no caption
 * @property {import('./core/story.js').Story} [story] how this viewer is told it; only in a room
 * @property {import('./figure/narrator/narrator.js').Narrator} [narrator] where stages have captions
 * @property {import('./figure/narrator/commentary.js').Commentary} [commentary] what is announced of the stages
 * @property {import('./learn/lesson/offers.js').Offers} [offers] what buttons and forms ask for, in a challenge
 * @property {AbortSignal} [signal] aborted when the room is disposed of
 * @property {(service: string, picture: string) => boolean} [takesTab] whether the page uses a press on that tab, in place of showing it
 * @property {(servers: number) => boolean} [takesSize] the same for a number of servers, in place of opening its room
 * @property {(name: string) => boolean} [takesClaim] the same for a claim of *Show me…*, in place of opening its page
 * @property {import('./room/claims/ending.js').WaysOn} [waysOn] what a claim's page offers at its end
 * @property {(kind: string, id: string) => boolean} [takesPick] whether the page uses a click on that object, in place of its menu
 * @property {() => boolean} [asksForNode] whether a click on a node answers a question, in a class
 * @property {Record<string, string>} [players] who plays each node, in a class
 * @property {import('./room/hands/hands.js').Hands} [hands] arranges while time stands
 * @property {import('./room/hands/link.js').Linked} [linked] the shared experiment with which the room was opened
 * @property {import('./room/actions/hand.js').Hand} [hand] tries ZooKeeper's lessons (room/actions/hand.js)
 */

/** What the parts of a frame share besides.
 * @typedef {Ctx & {spotlight: import('./figure/authored/spotlight.js').Spotlight, stages: import('./figure/stages.js').Stages}} FrameCtx */
/** And those of a lesson. @typedef {FrameCtx & {away: import('./learn/lesson/source.js').Away}} LessonCtx */

export {};
