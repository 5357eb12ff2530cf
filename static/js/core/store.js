/**
 * The store holds what the server said: the room, its people, its branches, and the trace of each branch that
 * this browser has seen. It answers from memory; what it does not hold it fetches, and says so when it came.
 */

import {answered} from './api.js';
import {BASE} from './base.js';
import {ask} from './server.js';
import {decodeEvent} from './reduce.js';
import {History} from './history.js';
import {Tempo} from './tempo.js';
import {Emitter} from './emitter.js';

/** @import {RecordedAction, Recording, Says, WireEvent, WireMark} from './wire.js' */
/** @import {Branch, Event as TraceEvent, Mark, View} from '../types.js' */

/** Up to this event, a board fetches the history itself. */
const YOUNG_EVENTS = 2000;

/** @extends {Emitter<string>} */
export class Store extends Emitter {
  /** @param {{fetchJson?: (url: string) => Promise<any>}} [options] */
  constructor({fetchJson = getJson} = {}) {
    super();
    this.fetchJson = fetchJson;
    /** Not before the first `welcome`. @type {import('../types.js').Room} */ this.room = /** @type {any} */ (null);
    /** Another one says that the server has loaded the room again, without its stories. */
    this.instance = '';
    /** @type {import('../types.js').You} */ this.you = {id: '', role: 'viewer'};
    /** @type {import('../types.js').People} */ this.people = {viewers: 1, driving: false};
    /** @type {import('../types.js').Transport} */
    this.transport = {playing: false, speed: 0.02, now: 0};
    /** That of another branch, which comes just before its snapshot. @type {Says['transport']|null} */
    this.earlyTransport = null;
    /** @type {Branch[]} */ this.branches = [];
    this.branch = '';
    /** This tab's actions on that branch. @type {RecordedAction[]} */ this.actions = [];
    /** The list that the room has sent last. That of another branch comes just before its snapshot. */
    this.heardActions = {branch: '', actions: this.actions};
    /** Whether somebody had acted in the room when this page arrived. */
    this.wasUsed = false;
    /** Whether this page has offered to lead (room/leading.js). */
    this.wantsLead = false;
    this.now = 0;
    /** The time on the driver's screen, while the room has outrun that driver's story. */
    this.toldUntil = 0;
    this.tempo = new Tempo();
    /** The look-ahead that a driver's story is played from. It answers for moments after the head, until a command contradicts it.
     * @type {import('../figure/story/future.js').Future|null} */
    this.future = null;
    this.oldest = 1;
    /** An event near the beginning of what is kept. */
    this.began = {branch: '', seq: 0, time: 0};
    this.finding = false;
    /** @type {Map<string, History>} */ this.histories = new Map();
    /** Once a board has needed one. @type {import('./excerpts.js').Excerpts|null} */ this.excerpts = null;
    /** @type {Map<string, Map<string, Mark>>} */ this.markSets = new Map();
    /** The same in order, until others come. @type {WeakMap<Map<string, Mark>, Mark[]>} */ this.markLists =
      new WeakMap();
    /** The marks, once somebody has asked for them. @type {Promise<void>|null} */ this.marking = null;
    /** @type {Map<string, Promise<void>>} */ this.pending = new Map();
    /** One chunk after the other: the last that was asked for. @type {Promise<void>} */ this.loading =
      Promise.resolve();
  }

  /** @returns {Record<string, import('../types.js').Service>} */
  get services() {
    return this.room?.services ?? {};
  }
  get head() {
    return this.history.head;
  }
  /** Whether the branch shown is a private one of this viewer's. */
  get isPrivate() {
    return Boolean(this.branches.find(b => b.id === this.branch)?.private);
  }

  /** Whether the branch stands still until this page reports a later time. */
  get isLed() {
    return this.wantsLead && Boolean(this.transport.leaders?.includes(this.you.id));
  }

  /** The latest time that a follower may show: the room's, or the driver's if the room has outrun that driver's story. */
  get ledTo() {
    return this.transport.story?.behind ? Math.min(this.toldUntil, this.now) : this.now;
  }

  get history() {
    let history = this.histories.get(this.branch);
    if (!history) this.histories.set(this.branch, (history = new History()));
    return history;
  }

  /** The next `welcome` is another room's. */
  forget() {
    this.branches = [];
    this.branch = '';
    this.now = 0;
    this.histories.clear();
    this.markSets.clear();
    this.excerpts = null;
  }

  /** What the server says, by type. @param {import('./wire.js').Tagged<Says>} m */
  receive(m) {
    if (m.type === 'events') this.on_events(m);
    else if (m.type === 'welcome') this.on_welcome(m);
    else if (m.type === 'snapshot') this.on_snapshot(m);
    else if (m.type === 'transport') this.on_transport(m);
    else if (m.type === 'branches') this.on_branches(m);
    else if (m.type === 'people') this.on_people(m);
    else if (m.type === 'actions') this.on_actions(m);
    else if (m.type === 'room') this.room = m.room; // a snapshot follows
  }

  /** @param {Says['welcome']} m */
  on_welcome(m) {
    Object.assign(this, {room: m.room, instance: m.instance, you: m.you, people: m.people, transport: m.transport});
    this.toldUntil = m.transport.story?.until ?? 0;
    if (!this.branch) this.wasUsed = Boolean(m.used);
    this.setBranches(m.branches, m.branch);
    this.heardActions = {branch: m.branch, actions: (this.actions = m.actions ?? [])};
    if (m.view) this.startAt(m.view, m.oldest, m.now, m.recent); // otherwise the missed events follow, with the time
    if (this.marking) this.marking = this.loadMarks();
    this.notify('people');
    this.notify('branches');
    this.notify('transport');
    this.notify('snapshot');
  }

  /** Takes a recorded run in place of a room: all of it is here at once. @param {string} id
   * @param {Recording} run */
  openRecording(id, {config = {}, services, view, events, marks = [], now, speed = 0.02, outline}) {
    const oldest = view.seq + 1;
    const head = events.at(-1)?.[0] ?? view.seq;
    const branch = {id: 'b1', parent: null, forkSeq: 0, forkTime: 0, head, time: now, oldest, private: false};
    this.forget();
    this.room = {id, title: null, config, services};
    this.isRecording = true;
    /** ZooKeeper's znodes and watches at a recording's first view, which has only their digests. */
    this.outline = outline;
    this.transport = {playing: false, speed, now};
    this.setBranches([branch], branch.id);
    this.startAt(view, oldest, 0);
    this.keepMarks(branch.id, marks);
    this.marking = Promise.resolve();
    for (const what of ['branches', 'transport', 'snapshot']) this.notify(what);
    this.on_events({branch: branch.id, now, events});
  }

  /** @param {Says['events']} m */
  on_events(m) {
    if (m.branch !== this.branch) return;
    const fresh = m.events.map(decodeEvent);
    for (const event of fresh) this.noteMark(event);
    if (fresh.some(event => this.future?.isContradictedBy(event))) this.future = null;
    this.history.append(fresh);
    if (m.skipped && m.now > this.now) this.tempo.note(this.now, m.now, m.skipped);
    this.now = m.now;
    this.toldUntil = m.until ?? this.toldUntil;
    this.notify('events');
  }

  /** @param {Says['snapshot']} m */
  on_snapshot(m) {
    const moved = m.branch !== this.branch;
    if (moved) this.setBranches(this.branches, m.branch);
    this.startAt(m.view, m.oldest, m.now, moved ? [] : m.recent);
    if (moved && this.marking) this.marking = this.loadMarks();
    if (this.earlyTransport?.branch === m.branch) this.on_transport(this.earlyTransport);
    this.notify('snapshot');
  }

  /** @param {Says['transport']} m */
  on_transport(m) {
    this.earlyTransport = m.branch && m.branch !== this.branch ? m : null;
    if (this.earlyTransport) return;
    this.transport = m.transport;
    this.toldUntil = m.transport.story?.until ?? 0;
    this.now = Math.max(this.now, m.transport.now);
    this.notify('transport');
  }

  /** The tree changed; the branch shown changes with the snapshot that follows. @param {Says['branches']} m */
  on_branches(m) {
    this.branches = m.branches;
    const isGone = (/** @type {string} */ name) => name !== this.branch && !m.branches.some(({id}) => id === name);
    for (const kept of [this.histories, this.markSets])
      for (const name of kept.keys()) if (isGone(name)) kept.delete(name);
    this.oldest = this.branches.find(b => b.id === this.branch)?.oldest ?? this.oldest;
    this.notify('branches');
  }

  /** @param {Says['people']} m */
  on_people(m) {
    this.people = m.people;
    if (m.you) this.you = m.you;
    this.notify('people');
  }

  /** The first `kept` actions of the list before stay. @param {Says['actions']} m */
  on_actions({branch, kept, actions}) {
    this.heardActions = {branch, actions: [...this.heardActions.actions.slice(0, kept), ...actions]};
    if (branch !== this.branch) return;
    this.actions = this.heardActions.actions;
    this.notify('transport');
  }

  /** @param {Branch[]} branches @param {string} branch */
  setBranches(branches, branch) {
    this.branches = branches;
    if (branch === this.branch) return;
    this.branch = branch;
    this.actions = this.heardActions.branch === branch ? this.heardActions.actions : [];
    const born = branches.find(b => b.id === branch);
    this.excerpts?.inherit(born);
    if (this.histories.has(branch)) return;
    const parent = born?.parent && this.histories.get(born.parent);
    if (born && parent) this.history.share(parent, born.forkSeq);
  }

  /** @param {View} view @param {number} oldest @param {number} now @param {WireEvent[]} [recent] events that the view refers to */
  startAt(view, oldest, now, recent = []) {
    this.history.reset(view, recent.map(decodeEvent));
    this.future = null;
    this.tempo = new Tempo();
    this.oldest = oldest;
    this.now = now;
  }

  /** @param {() => boolean} holds @returns {Promise<void>} once it does, after something has come from the room */
  until(holds) {
    return new Promise(resolve => {
      const leave = this.subscribe(() => {
        if (!holds()) return;
        leave();
        resolve();
      });
    });
  }

  // -- the trace ---------------------------------------------------------------------------------------------

  /** @param {number} seq @returns {TraceEvent|undefined} */
  event(seq) {
    const {history, transport} = this;
    if (seq > this.head) return this.future?.range(seq, seq)[0];
    // While time goes on, what comes next is told; of a room that stands still, what came before.
    const event = history.event(seq) ?? (transport.playing ? history.recent.find(it => it.seq === seq) : undefined);
    if (!event && seq >= Math.max(1, this.oldest) && seq <= this.head) this.fetchChunk(seq);
    return event;
  }

  /** @param {number} from @param {number} to */
  range(from, to) {
    return this.history.range(from, to).concat(this.future?.range(Math.max(from, this.head + 1), to) ?? []);
  }

  /** @param {number} seq @returns {View|null} */
  viewAt(seq) {
    const {future} = this;
    if (future && seq > this.head) return future.viewAt(seq, () => this.history.view(future.seq));
    const view = this.history.view(seq);
    if (!view && seq <= this.head && seq >= this.oldest - 1) this.fetchChunk(seq);
    return view;
  }

  /** The last event not after that time; what lies there is fetched. @param {number} time @param {boolean} [needed] false where it is not */
  seqAt(time, needed = true) {
    if (this.future && time >= this.now) return Math.max(this.head, this.future.seqAt(time));
    const {seq, exact} = this.history.locate(time);
    if (needed && !exact && seq >= this.oldest) this.fetchChunk(seq);
    return Math.max(seq, Math.min(this.oldest - 1, this.head));
  }

  /** The time at which what is kept of this branch begins. A busy room forgets its beginning all the while, sooner
   * than it could be fetched: so the time is reckoned from an event near it. */
  oldestTime() {
    const {oldest, head, now, branch} = this;
    if (oldest <= 1) return 0;
    const kept = head - oldest;
    const exact = this.history.event(oldest);
    if (exact) this.began = {branch, seq: oldest, time: exact.time};
    else if (this.began.branch !== branch || Math.abs(this.began.seq - oldest) > kept / 4)
      this.findBeginning(oldest + Math.floor(kept / 20));
    const {began} = this;
    if (began.branch !== branch || began.seq >= head) return 0;
    return Math.max(0, now - ((now - began.time) * kept) / (head - began.seq));
  }

  /** @param {number} seq */
  async findBeginning(seq) {
    if (this.finding) return;
    const {branch} = this;
    this.finding = true;
    await this.ensure(seq);
    this.finding = false;
    const event = this.histories.get(branch)?.event(seq);
    if (event) this.began = {branch, seq, time: event.time};
  }

  /** Loads the chunk that holds `seq`, if the one that was asked for before does not. @param {number} seq @returns {Promise<void>} */
  ensure(seq) {
    return seq > this.head || this.history.event(seq) ? Promise.resolve() : this.fetchChunk(seq);
  }

  /** Loads the missing events from `from` to `to`, and gives up at the first one that cannot be fetched.
   * @param {number} from @param {number} to */
  async ensureRange(from, to) {
    for (let seq = from; seq <= Math.min(to, this.head); seq++) {
      if (this.history.event(seq)) continue;
      await this.loading; // a fetch in progress stands in for its neighbours, but its chunk may end before `seq`
      await this.ensure(seq);
      if (!this.history.event(seq)) return;
    }
  }

  /** Loads a service's events up to `seq`, also where history no longer has them. @param {{service: string, client: string}} lens @param {number} seq */
  async needExcerpt(lens, seq) {
    if (this.isRecording || seq < YOUNG_EVENTS) return;
    const module = await import('./excerpts.js').catch(() => null);
    if (module) await (this.excerpts ??= new module.Excerpts(this)).need(lens, seq);
  }

  /** @param {number} seq @returns {Promise<void>} */
  fetchChunk(seq) {
    const {branch} = this;
    const key = `${branch} ${Math.floor(seq / 64)}`;
    const running = this.pending.get(key);
    if (running) return running;
    const load = () => (this.histories.get(branch)?.event(seq) ? undefined : this.loadChunk(branch, Math.max(1, seq)));
    const work = this.loading.then(load).finally(() => this.pending.delete(key));
    this.pending.set(key, work);
    this.loading = work;
    return work;
  }

  /** @param {string} branch @param {number} seq */
  async loadChunk(branch, seq) {
    if (!this.room || !branch) return;
    try {
      const chunk = await this.fetchJson(`${this.branchUrl(branch)}/history?seq=${seq}`);
      this.histories.get(branch)?.insert(chunk.base, chunk.events);
    } catch {
      if (branch === this.branch) await this.learnOldest();
      await new Promise(done => setTimeout(done, 1000));
    }
    if (branch === this.branch) this.notify('history');
  }

  /** History may have been trimmed behind our back: ask how far it reaches now. */
  async learnOldest() {
    const room = await this.fetchJson(`${BASE}/api/rooms/${this.room.id}`).catch(() => null);
    const known = room?.branches?.find((/** @type {Branch} */ b) => b.id === this.branch);
    if (known) this.oldest = Math.max(this.oldest, known.oldest);
  }

  /** @param {string} branch */
  branchUrl(branch) {
    return `${BASE}/api/rooms/${encodeURIComponent(this.room.id)}/branches/${encodeURIComponent(branch)}`;
  }

  // -- marks -------------------------------------------------------------------------------------------------

  /** In order of seq; fetched when they are first asked for. @returns {Mark[]} */
  marks() {
    this.ensureMarks();
    const set = this.markSets.get(this.branch);
    if (!set) return [];
    let list = this.markLists.get(set);
    if (!list) this.markLists.set(set, (list = [...set.values()].sort((a, b) => a.seq - b.seq)));
    return list;
  }

  /** Between two rooms there are none. */
  ensureMarks() {
    return this.branch ? (this.marking ??= this.loadMarks()) : Promise.resolve();
  }

  async loadMarks() {
    const {branch} = this;
    try {
      this.keepMarks(branch, await this.fetchJson(`${this.branchUrl(branch)}/marks?service=true`));
    } catch {
      return;
    }
    if (branch === this.branch) this.notify('history');
  }

  /** As the server lists them. @param {string} branch @param {WireMark[]} rows */
  keepMarks(branch, rows) {
    let set = this.markSets.get(branch);
    if (!set) this.markSets.set(branch, (set = new Map()));
    this.markLists.delete(set);
    for (const [seq, time, mark, node, service] of rows) set.set(`${seq} ${mark}`, {seq, time, mark, node, service});
  }

  /** Live events mark the scrubber by the same rule as the server's list. @param {TraceEvent} e */
  noteMark(e) {
    const landmarks = this.services[e.service]?.landmarks ?? {};
    const marks = e.why.map(([rule]) => landmarks[rule]).filter(Boolean);
    if (MARKED.has(e.kind)) marks.push(e.kind);
    if (e.kind === 'network' && e.body[0].groups.length) marks.push('partition');
    if (e.why.length && e.patch.some(([field, value]) => field === 'role' && !LEADING.has(value))) marks.push('yields');
    if (e.why.some(([rule]) => DISCONNECTS.has(rule)) && e.patch.some(([field]) => field === 'requests'))
      marks.push('unanswered');
    if (e.why.some(([rule]) => ASKS.has(rule))) marks.push('asks');
    if (marks.length)
      this.keepMarks(
        this.branch,
        marks.map(mark => [e.seq, e.time, mark, e.node, e.service]),
      );
  }
}

/** As app/sim/timeline.py has them. */
const LEADING = new Set(['leader', 'leading', 'active', 'primary']),
  ASKS = new Set(['issue', 'client-asks']),
  DISCONNECTS = new Set(['server-hung-up', 'server-silent', 'client-connects']);
const MARKED = new Set(['crash', 'restart', 'violation', 'command', 'leave']);

/** @param {string} url */
const getJson = url => ask(url, {headers: {accept: 'application/json'}}).then(answered);
