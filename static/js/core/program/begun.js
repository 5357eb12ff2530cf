/**
 * A room whose beginning is known: it is played as the program would tell it, at once and without the program. Where
 * somebody acts, time stands still, the program comes to the same moment and takes over.
 */

import {isClaim} from '../claims.js';
import {decodeEvent} from '../reduce.js';

/** `make` is posted to `asked`, or to `/api/rooms`. Where the program is `wanted`, it comes without being asked, and the run stands
 * still until then. With `news`, the numbers of the events that are not routine, stories are told from the recording. `history`
 * has the events before the run.
 * @typedef {{make: any, asked?: string, room?: any, speed?: number, run?: string|Run, wanted?: boolean, news?: number[],
 *   history?: {base: any, events: any[][]}}} Begun */
/** A recorded run. If `view` is a state in the middle of the run, `base` is the state before its first event.
 * @typedef {{view: any, base?: any, events: any[][], now: number, silentUntil?: number}} Run */
/** @typedef {{id: string, token: string}} Made */
/** What it needs of the page: files, and the program.
 * @typedef {{file: (name: string|Run) => Promise<any>, reach: (begun: Begun, seq: number, time: number) => Promise<Made>,
 *   open: (made: Made) => any}} Page */

const TICK = 50;
/** The wall time in which the silence at the beginning of a run passes, as on a server (app/rooms/tempo.py). */
const SILENCE_MS = 900;
const BRANCH = 'b1';
const VIEWER = 'v1';

export class BegunLine {
  /** @param {Promise<Begun>} found without a `run` the program begins it @param {Page} page */
  constructor(found, page) {
    this.found = found;
    this.page = page;
    this.readyState = Number(WebSocket.CONNECTING);
    /** @type {(() => void)|null} */ this.onopen = null;
    /** @type {((event: {data: string}) => void)|null} */ this.onmessage = null;
    /** @type {(() => void)|null} */ this.onclose = null;
    /** @type {any} The program's own, once it has taken over. */ this.line = null;
    /** @type {Promise<Made>|null} */ this.taking = null;
    /** @type {any[]} What the program has to hear when it takes over. */ this.owed = [];
    this.next = 0;
    this.now = 0;
    this.last = 0;
    this.playing = true;
    /** It stands still because no more of it is known. */ this.isOver = false;
    /** @type {any} */ this.hello = null;
    /** @type {Record<string, any>|null} The page's story, as a room describes it (app/rooms/story.py). */ this.story =
      null;
    setTimeout(() => this.onOpen());
  }

  onOpen() {
    if (this.readyState !== WebSocket.CONNECTING) return;
    this.readyState = WebSocket.OPEN;
    this.onopen?.();
  }

  /** @param {Record<string, any>} message */
  say(message) {
    this.onmessage?.({data: JSON.stringify(message)});
  }

  /** @param {string} text */
  send(text) {
    if (this.line) return this.line.send(text);
    const message = JSON.parse(text);
    if (message.type === 'hello') return this.begin(message);
    if (message.type === 'show' || message.type === 'will') {
      this.owed.push(message);
      return this.say({type: 'ok', id: message.id});
    }
    const answer = this.taking ? null : this.answerTo(message);
    if (answer) return this.say({type: 'ok', id: message.id, ...answer});
    if (!this.taking && this.isLed) this.reach((message.seen ?? message.at)?.time);
    this.owed.push(message);
    this.take().catch(() => {});
  }

  /** @param {any} message @returns {object|null} null if it takes the program */
  answerTo(message) {
    if (message.type === 'transport') return this.turn(message) ? {} : null;
    if (message.type === 'lead') {
      this.hello.leads = message.leads;
      this.tell(this.playing);
      return {};
    }
    if (!this.run || !this.begun?.news) return null;
    if (message.type === 'start-over' && isClaim(this.begun)) return this.startOver(this.run, message);
    if (message.type === 'ahead') return this.lookAhead(this.run, message);
    return message.type === 'tell' ? this.followStory(message) : null;
  }

  /** Nothing has been done to a claim that is still a recording, so it only begins again.
   * @param {Run} run @param {{ahead?: {services: string[], span: number}}} request */
  startOver(run, {ahead}) {
    const {view} = run;
    Object.assign(this, {next: view.seq, now: view.time, story: null, playing: true, isOver: false});
    this.tell(true);
    this.say({type: 'snapshot', branch: BRANCH, view, oldest: 1, now: this.now});
    return {branch: BRANCH, seq: this.next, ahead: ahead && this.lookAhead(run, ahead)};
  }

  /** @param {Run} run @param {{services: string[], span: number}} request */
  lookAhead(run, {services, span}) {
    const now = Math.min(run.now, this.now + span);
    const shown = services.flatMap(name => [name, this.begun?.room.services[name]?.client]);
    const events = run.events.slice(this.next).filter(event => {
      const {time, service} = decodeEvent(/** @type {any} */ (event));
      return time <= now && (!service || shown.includes(service));
    });
    const news = new Set(this.begun?.news);
    return {seq: this.next, now, events, newsUntil: events.findLast(([seq]) => news.has(seq))?.[1] ?? 0};
  }

  /** @param {import('../wire.js').Asks['tell']} request */
  followStory({steps, count, seconds, until, position, origin, keep}) {
    this.reach(until);
    const story = {teller: VIEWER, steps, count, holds: seconds > 0, until, position, origin};
    if (keep) this.story &&= {...this.story, until};
    else {
      this.story = steps.length || story.holds ? story : null;
      this.tell(this.playing);
    }
    if (!this.story?.holds) this.stopAtEnd();
    return {};
  }

  /** Whether the page moves its time, as in a room (app/rooms/branch.py). */
  get hasLeader() {
    return Boolean(this.hello.leads && this.begun?.news) && this.speed === this.begun?.speed;
  }

  get isLed() {
    return this.hasLeader || Boolean(this.story?.holds);
  }

  /** Advances to the time on the page's screen. */
  reach(time = 0) {
    if (this.run && time >= this.now) this.runTo(this.run, Math.min(time, this.run.now));
  }

  /** @param {any} hello */
  async begin(hello) {
    this.hello = hello;
    try {
      const begun = (this.begun = await this.found);
      if (!begun.run) return void this.take().catch(() => {});
      /** @type {Run} */ const run = (this.run = await this.page.file(begun.run));
      this.speed = begun.speed;
      this.playing = !begun.wanted;
      [this.next, this.now] = [run.view.seq, begun.wanted ? run.now : run.view.time];
      this.say({
        type: 'welcome',
        version: 1,
        instance: this.hello.page, // no story outlasts a reload
        room: begun.room,
        you: {id: VIEWER, role: 'driver'},
        branches: [this.branch()],
        branch: BRANCH,
        view: run.view,
        oldest: 1,
        now: this.now,
        transport: this.transport(),
        people: {viewers: 1, driving: true},
      });
      if (begun.wanted) this.take().catch(() => {});
      else this.play();
    } catch {
      this.close(); // the page tries again
    }
  }

  get room() {
    return this.line ? '' : (this.begun?.room?.id ?? '');
  }

  /** The events played so far, in the format of a room's history, or undefined if the recording does not have the run's
   * beginning. */
  get history() {
    const {base, events} = this.run ?? {};
    return base ? {base, events: events?.slice(0, this.next)} : this.begun?.history;
  }

  branch() {
    return {
      id: BRANCH,
      parent: null,
      forkSeq: 0,
      forkTime: 0,
      head: this.next,
      time: this.now,
      oldest: 1,
      private: false,
    };
  }

  transport() {
    const {playing, speed, now, story} = this;
    return {playing, speed, max: false, now, story, leaders: this.hasLeader ? [VIEWER] : []};
  }

  play() {
    this.last = performance.now();
    this.timer = setInterval(() => this.tick(), TICK);
  }

  /** Time goes on, as far as the run is known. */
  tick() {
    const {run, speed} = this;
    const wall = performance.now(),
      gone = Math.min(250, wall - this.last);
    this.last = wall;
    if (!this.playing || !run || !speed || this.isLed) return;
    const usual = Math.min(run.now, Math.round(this.now + gone * 1000 * speed));
    const time = Math.min(run.now, this.timeAfter(gone, usual));
    this.runTo(run, time, Math.max(0, time - usual));
    this.stopAtEnd();
  }

  stopAtEnd() {
    if (this.now !== this.run?.now) return;
    this.turn({action: 'pause'});
    this.isOver = true;
  }

  /** @param {Run} run @param {number} time @param {number} [skipped] how much of the way takes no time to show */
  runTo(run, time, skipped = 0) {
    const from = this.next;
    this.now = time;
    while (this.next < run.events.length && run.events[this.next][1] <= time) this.next++;
    this.say({type: 'events', branch: BRANCH, now: time, events: run.events.slice(from, this.next), skipped});
  }

  /** Where the clock gets to. @param {number} goneMs of wall time @param {number} usual at its own speed */
  timeAfter(goneMs, usual) {
    const {silentUntil} = this.run ?? {};
    if (silentUntil === undefined || this.speed !== this.begun?.speed) return usual;
    const raced = Math.min(silentUntil, Math.round(this.now + (silentUntil * goneMs) / SILENCE_MS));
    return Math.max(usual, raced);
  }

  /** What needs no program: to stop, to go on as far as the run is known, and the pace. @param {any} message @returns {boolean} */
  turn({action, speed}) {
    if (action === 'play' && this.now === this.run?.now) return false;
    if (action === 'play' || action === 'pause') this.playing = action === 'play';
    else if (typeof speed === 'number') this.speed = speed;
    else return false;
    this.tell(this.playing);
    return true;
  }

  /** Whether time goes on. @param {boolean} playing */
  tell(playing) {
    this.say({type: 'transport', branch: BRANCH, transport: {...this.transport(), playing}});
  }

  /** The program takes over at this very moment. */
  take() {
    return (this.taking ??= this.handOver().catch(problem => {
      this.taking = null;
      const said = {code: 'program', params: {}, message: problem.message};
      for (const {id} of this.owed.splice(0)) this.say({type: 'refused', id, ...said});
      if (this.run) {
        this.play();
        this.tell(this.playing);
      } else this.say({type: 'error', ...said});
      throw problem;
    }));
  }

  async handOver() {
    clearInterval(this.timer);
    if (this.run) this.tell(false);
    const made = await this.page.reach(/** @type {Begun} */ (this.begun), this.next, this.now);
    const line = this.page.open(made);
    const taken = new Promise((resolve, reject) => {
      line.onopen = () =>
        line.send(JSON.stringify({...this.hello, ...(this.run ? {resume: {branch: BRANCH, seq: this.next}} : {})}));
      line.onmessage = (/** @type {any} */ event) => {
        this.onmessage?.(event);
        resolve(null);
      };
      line.onclose = () => {
        reject(new Error(''));
        this.end();
      };
    });
    await taken;
    this.line = line;
    for (const message of this.firstMessages(this.owed.splice(0))) line.send(JSON.stringify(message));
    return made;
  }

  /** The program's room waits at the moment that it has reached, and goes on only after the commands. @param {any[]} owed */
  firstMessages(owed) {
    const transport = (/** @type {string} */ id, /** @type {object} */ fields) => [{type: 'transport', id, ...fields}];
    const goesOn = this.playing || this.isOver;
    const isSteered = owed.some(({type, action}) => type === 'arrange' || (type === 'transport' && action));
    return [
      ...(goesOn ? [] : transport('begun-pause', {action: 'pause'})),
      ...(this.speed === this.begun?.speed ? [] : transport('begun-speed', {speed: this.speed})),
      ...owed,
      ...(this.run && goesOn && !isSteered ? transport('begun-play', {action: 'play'}) : []),
    ];
  }

  close() {
    if (this.line) this.line.close();
    this.end();
  }

  end() {
    if (this.readyState === WebSocket.CLOSED) return;
    clearInterval(this.timer);
    this.readyState = WebSocket.CLOSED;
    this.onclose?.();
  }
}
