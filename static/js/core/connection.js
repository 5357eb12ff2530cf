/**
 * The socket to the room: hello, resume, back-off, and requests that end in ok or refused. What the room says is
 * handed to the store; the connection itself only knows whether it is open.
 */

import {inTab} from './keeping.js';
import {connect, isFar} from './server.js';
import {Emitter} from './emitter.js';
import {whenReachable} from './reachable.js';
import {Refused} from './refused.js';
import {PING, Watchdog} from './watchdog.js';

/** @import {Answer, Asks, At, Ok, Refusal, Says, Tagged} from './wire.js' */
/** @typedef {WebSocket|import('./pipe.js').Pipe} Line */
/** A press's request, and the branch that was shown. @typedef {{message: Tagged<Asks>, branch: string}} SentPress */

const TAB_KEY = 'quorumscope.tab';
/** Followed by an address: the page that this tab has last left there. A duplicated tab copies it,
 * so it must never name a page that is shown. */
const LEFT_PAGE_KEY = 'quorumscope.left-page.';
const FIRST_WAIT = 500;
const LONGEST_WAIT = 10000;
/** A server that owes this page a message is said to stall after this time, beyond the line's round trip. */
const STALL_MS = 1200;
const MAX_ROUND_TRIP_MS = 3000;
/** The number of sockets that must fail to open, while the server answers, before the page turns to plain HTTP. */
const TRIES = 3;
/** When a connection is neither accepted nor refused within this time, the other way is tried beside it. */
const OPEN_TIMEOUT_MS = 4000;
/** The other way, once it is known to be needed: a page's connections share what they have learnt.
 * @type {typeof import('./pipe.js').Pipe|null} */
let plain = null;
let hasHadSocket = false;
const loadPipe = async () => (await import('./pipe.js').catch(() => null))?.Pipe ?? null;

/** Who is told what the server says: a room's store, or a class's model.
 * @typedef {{branch: string, head?: number, room?: {life?: string}, wantsLead?: boolean, isLed?: boolean, transport: {playing: boolean, rests?: boolean}, forget?(): void, receive(message: {type: string}): void}} Listener */

/** @extends {Emitter<string>} */
export class Connection extends Emitter {
  /** @param {{url: string, store: Listener, token: () => string, lang: () => string, wanted?: () => string,
   *  forget?: () => void, services?: string[], signal?: AbortSignal}} options `wanted` names the private branch that a reloaded page was in,
   *  `forget` drops a token that is no longer good, `services` are those that the page shows: none for all. `signal` closes it */
  constructor({url, store, token, lang, wanted = () => '', forget = () => {}, services = [], signal}) {
    super();
    this.services = services;
    /** A secret name of this page. By it, the room drops a connection whose loss it has not noticed. */
    this.page = crypto.getRandomValues(new Uint32Array(4)).join('-');
    /** A secret that outlasts a reload. By it, the room finds this tab's actions and its copy. */
    this.tab = inTab.read(TAB_KEY) || this.page;
    inTab.write(TAB_KEY, this.tab);
    this.wanted = wanted;
    this.forget = forget;
    this.url = url;
    this.store = store;
    this.token = token;
    this.lang = lang;
    /** @type {'connecting'|'open'|'reconnecting'|'failed'} */
    this.state = 'connecting';
    /** @type {Refusal|null} */ this.error = null;
    this.kept = true;
    /** The unanswered requests that come from a press, by id. @type {Map<string, SentPress>} */ this.presses =
      new Map();
    /** Those that were unanswered when the connection broke, until the page has said what became of them. @type {SentPress[]} */
    this.lostPresses = [];
    /** @type {Line|null} */ this.socket = null;
    this.failures = 0;
    /** The other way, while it is tried. @type {Line|null} */ this.rival = null;
    /** @type {Map<string, {resolve: (ok: Ok) => void, reject: (e: Refused) => void}>} */
    this.waiting = new Map();
    this.nextId = 1;
    this.attempts = 0;
    this.isProbing = false;
    /** The wall time since which nothing has come, or since the first open request if that is later. */
    this.heard = 0;
    /** When the latest `hello` was sent, and how long its answer took. */
    this.greetedAt = this.roundTripMs = 0;
    this.timer = 0;
    this.watchdog = new Watchdog(this);
    /** Why this page does not give a command now, if something forbids it. @type {(text: string) => Refused|null} */
    this.forbids = () => null;
    /** Called when the room has executed a command of this page. */
    this.onCommand = () => {};
    /** The only verbs that a challenge allows, if it names any. @type {string[]} */ this.allowed = [];
    /** Is told of a command before it leaves, and returns what to call once it is executed. @type {(text: string) => () => void} */
    this.watchCommand = () => () => {};
    /** Lets the page's player add to a request. @type {(message: Tagged<Asks>, send: (message: Tagged<Asks>) => Promise<Ok>) => Promise<Ok>} */
    this.intercept = (message, send) => send(message);
    document.addEventListener('visibilitychange', () => this.wakeUp(), {signal});
    document.addEventListener('resume', () => this.wakeUp(), {signal});
    addEventListener('online', () => this.wakeUp(), {signal});
    addEventListener('offline', () => this.cut(), {signal});
    addEventListener('pagehide', () => this.leave(), {signal});
    addEventListener('pageshow', event => event.persisted && this.comeBack(), {signal});
    signal?.addEventListener('abort', () => this.close());
  }

  /** The room may not hear of this, so the tab's next page tells it. */
  leave() {
    if (this.store.room) inTab.write(LEFT_PAGE_KEY + this.url, this.page);
    this.socket?.close();
  }

  /** The browser's Back has restored this page. */
  comeBack() {
    if (inTab.read(LEFT_PAGE_KEY + this.url) === this.page) inTab.write(LEFT_PAGE_KEY + this.url, '');
    this.wakeUp();
  }

  /** Closes it for good. */
  close() {
    this.state = 'failed';
    this.reopen();
  }

  /** Gives up an open socket to the server, for the connection to another room. @returns {Line|null} */
  handOver() {
    const {socket} = this;
    if (this.state !== 'open' || socket?.readyState !== WebSocket.OPEN || !isFar(this.url)) return null;
    this.socket = null;
    return socket;
  }

  /** Enters this connection's room over such a socket. Until the welcome, its messages are those of the old room.
   * @param {Line|null} socket @param {string} room */
  takeOver(socket, room) {
    if (!socket) return this.open();
    this.use(socket, this.usesHttp);
    let hasEntered = false;
    socket.onmessage = (/** @type {{data: string}} */ {data}) => {
      const message = JSON.parse(data);
      if (socket !== this.socket) return;
      hasEntered ||= message.type === 'welcome';
      if (hasEntered) this.receive(message);
      else if (message.id === 'enter' && message.type === 'refused') this.reopen();
    };
    this.hello({
      send: text => socket.send(JSON.stringify({type: 'enter', id: 'enter', room, hello: JSON.parse(text)})),
    });
  }

  /** @param {'connecting'|'open'|'reconnecting'|'failed'} state */
  become(state) {
    this.state = state;
    this.notify(state);
  }

  /** A room that this page does not lead runs while anybody is connected, so a page in a background tab leaves this to `wakeUp`. */
  openWhenSeen() {
    if (!document.hidden) this.open();
  }

  open() {
    this.stopWaiting();
    const [overHttp, far] = [this.usesHttp, isFar(this.url)];
    const socket = plain && far ? new plain(this.url) : connect(this.url);
    this.use(socket, overHttp);
    if (far) this.raceLater(socket, overHttp);
  }

  /** @param {Line} socket @param {boolean} overHttp @returns {() => void} what to call when it has opened */
  use(socket, overHttp) {
    this.socket = socket;
    this.heard = performance.now();
    this.watchdog.stop();
    if (isFar(this.url)) this.watchdog.start();
    let opened = false;
    const onOpen = () => {
      if (socket !== this.socket) return;
      this.stopWaiting();
      this.watchdog.onAnswer();
      opened = true;
      this.failures = 0;
      this.hello(socket);
      if (overHttp) this.trySocketBeside(socket);
      else hasHadSocket ||= isFar(this.url);
    };
    socket.onopen = onOpen;
    socket.onmessage = (/** @type {{data: string}} */ event) => {
      if (socket === this.socket) this.receive(JSON.parse(event.data));
    };
    socket.onclose = () => {
      if (socket !== this.socket) return;
      this.onLost();
      if (!opened && isFar(this.url) && this.state !== 'failed' && !this.isProbing) this.probe(overHttp);
    };
    return onOpen;
  }

  /** To what is a new room at the same address: nothing of the one before is left. */
  anew() {
    const old = this.socket;
    this.socket = null;
    old?.close();
    this.attempts = 0;
    this.store.forget?.();
    this.open();
  }

  /** The first way that opens is kept, so a slow server or network does not pass for one that blocks sockets.
   * @param {Line} slow @param {boolean} overHttp */
  raceLater(slow, overHttp) {
    const isWaiting = () => slow === this.socket && slow.readyState === WebSocket.CONNECTING;
    const again = () => isWaiting() && this.raceLater(slow, overHttp);
    this.timer = setTimeout(async () => {
      const way = overHttp ? null : await loadPipe();
      if (!isWaiting() || (!overHttp && !way)) return again();
      const rival = (this.rival = way ? new way(this.url) : connect(this.url));
      rival.onclose = () => rival === this.rival && again();
      rival.onopen = () => {
        this.rival = null;
        plain = way;
        this.use(rival, !overHttp)();
        slow.close();
      };
    }, OPEN_TIMEOUT_MS);
  }

  /** After an outage, plain HTTP may only have been first, because browsers delay a socket after many that have failed.
   * @param {Line} pipe which has just opened */
  trySocketBeside(pipe) {
    const socket = (this.rival = connect(this.url));
    socket.onopen = () => {
      this.rival = plain = null;
      this.onLost();
      pipe.close();
      this.use(socket, false)();
    };
  }

  stopWaiting() {
    clearTimeout(this.timer);
    const {rival} = this;
    this.rival = null;
    rival?.close();
  }

  /** From sockets to plain HTTP, or back. A page's connections may fail together, and then all choose the same way.
   * @param {boolean} overHttp the way that has failed */
  async changeWay(overHttp) {
    this.failures = 0;
    plain = overHttp ? null : await loadPipe();
  }

  /** Over plain HTTP, for want of anything better. */
  get usesHttp() {
    return Boolean(plain) && isFar(this.url);
  }

  /** Whether the network lets no socket through. */
  get lacksSockets() {
    return this.usesHttp && !hasHadSocket;
  }

  /** @param {{send: (text: string) => void}} socket */
  hello(socket) {
    const {store} = this;
    const hello = {type: 'hello', version: 1, lang: this.lang(), services: this.services, page: this.page};
    const resume = store.branch
      ? {branch: store.branch, seq: store.head, life: store.room?.life}
      : this.wanted() && {branch: this.wanted(), seq: Number.MAX_SAFE_INTEGER};
    const tab = {tab: this.tab, actions: true, replaces: inTab.read(LEFT_PAGE_KEY + this.url) || undefined};
    this.greetedAt = performance.now();
    socket.send(
      JSON.stringify({
        ...hello,
        ...tab,
        leads: store.wantsLead || undefined,
        token: this.token() || undefined,
        resume: resume || undefined,
      }),
    );
  }

  /** @param {Answer|{type: keyof Says|'class'|'deleted'}} message */
  receive(message) {
    this.heard = performance.now();
    if ('id' in message && message.id === PING) return this.watchdog.onAnswer();
    if (message.type === 'ok') {
      this.isKept(message.kept !== false);
      return this.answer(message.id)?.resolve(message);
    }
    if (message.type === 'refused') return this.answer(message.id)?.reject(new Refused(message));
    if (message.type === 'error') return this.fail(message);
    this.store.receive(message);
    if (message.type === 'welcome') {
      if ('tab' in message) inTab.write(TAB_KEY, (this.tab = String(message.tab))); // this tab is a duplicate
      this.attempts = 0;
      this.roundTripMs = Math.min(MAX_ROUND_TRIP_MS, this.heard - this.greetedAt);
      this.become('open');
    }
  }

  /** Whether what is done here would outlive the server; while its disk is full, it would not. @param {boolean} kept */
  isKept(kept) {
    if (kept === this.kept) return;
    this.kept = kept;
    this.become(this.state);
  }

  /** The server closes after an error; some are worth another try, most are not. An old driver's link still
   *  lets its owner watch. @param {Refusal} message */
  fail(message) {
    this.error = message;
    if (message.code === 'bad-token' && this.token()) this.forget();
    else if (!TRANSIENT.has(message.code)) this.become('failed');
  }

  /** @param {string} id */
  answer(id) {
    const request = this.waiting.get(id);
    this.waiting.delete(id);
    this.presses.delete(id);
    return request;
  }

  onLost() {
    this.watchdog.stop();
    this.stopWaiting();
    this.socket = null;
    this.lostPresses.push(...this.presses.values());
    this.presses.clear();
    for (const {reject} of this.waiting.values()) reject(new Refused({code: 'offline', message: ''}));
    this.waiting.clear();
    if (this.state === 'failed') return;
    this.become(this.store.branch ? 'reconnecting' : 'connecting');
    const wait = Math.min(LONGEST_WAIT, FIRST_WAIT * 2 ** this.attempts++);
    this.timer = setTimeout(() => this.open(), wait * (0.75 + Math.random() / 2));
  }

  /** Finds out why a connection has not opened. If the server was away, its return cuts the back-off short. Only if it
   * answers does the failure count against the way. @param {boolean} overHttp */
  async probe(overHttp) {
    this.isProbing = true;
    const wasAway = await whenReachable();
    this.isProbing = false;
    this.failures = wasAway ? 0 : this.failures + 1;
    if (this.failures >= (overHttp ? 1 : TRIES) && this.state !== 'open') this.changeWay(overHttp);
    else if (wasAway && !this.socket) this.wakeUp();
  }

  /** The device has lost its network: a socket would notice only after minutes. */
  cut() {
    const old = this.socket;
    if (!old || !isFar(this.url)) return;
    this.onLost();
    old.close();
  }

  /** For how long the server has owed a message: an answer, or the next batch of a room whose clock runs. */
  get silentMs() {
    const {playing, rests} = this.store.transport;
    const isOwed = this.state === 'open' && ((playing && !rests && !this.store.isLed) || this.waiting.size > 0);
    return isOwed ? performance.now() - this.heard : 0;
  }

  /** A program in this page's worker can be busy, but the way to it cannot stall. */
  get isStalled() {
    return this.silentMs > STALL_MS + this.roundTripMs && isFar(this.url);
  }

  /** The page came back (a phone woke up): do not wait for the back-off, and do not trust a silent socket. */
  wakeUp() {
    if (document.visibilityState !== 'visible' || this.state === 'failed') return;
    this.attempts = 0;
    if (!this.socket || this.socket.readyState > WebSocket.OPEN) this.reopen();
    else if (isFar(this.url)) this.watchdog.checkNow();
  }

  /** Replaces the socket at once. */
  reopen() {
    const old = this.socket;
    this.onLost();
    old?.close();
    if (this.state !== 'failed') this.open();
  }

  /** Resolved by ok, rejected by refused. @param {Tagged<Asks>} message @returns {Promise<Ok>} */
  send(message) {
    return this.intercept(message, it => this.transmit(it));
  }

  /** @param {Tagged<Asks>} message @returns {Promise<Ok>} */
  transmit(message) {
    if (this.socket?.readyState !== WebSocket.OPEN || this.state !== 'open') {
      return Promise.reject(new Refused({code: 'offline', message: ''}));
    }
    const id = String(this.nextId++);
    if (!this.silentMs) this.heard = performance.now();
    if (PRESSES.has(message.type)) this.presses.set(id, {message, branch: this.store.branch});
    return new Promise((resolve, reject) => {
      this.waiting.set(id, {resolve, reject});
      this.socket?.send(JSON.stringify({...message, id}));
    });
  }

  /** @param {string} text @param {At} [at] @param {import('./wire.js').CommandOptions} [more] */
  async command(text, at, more = {}) {
    const texts = [...(more.before ?? []), text];
    const forbidden = texts.map(it => this.forbids(it)).find(Boolean);
    if (forbidden) throw forbidden;
    if (!isFar(this.url)) import('./lasting.js').then(({keepForGood}) => keepForGood()); // this browser alone has the room
    const watches = texts.map(it => this.watchCommand(it));
    const done = await this.send({type: 'command', text, ...(at && {at}), ...more});
    this.onCommand();
    for (const onExecuted of watches) onExecuted();
    return done;
  }
}

/** A hello comes too late where hundreds come at once, or a phone has other things to do. In a rolling upgrade, a server that is
 * about to be replaced may not be able to read it. */
const TRANSIENT = new Set(['no-hello', 'bad-message', 'slow', 'too-many-tokens', 'restarting', 'shutting-down']);

const PRESSES = new Set(['command', 'fork', 'undo', 'start-over', 'return']);
