/** Notices a socket that has died without a close event, as when a phone has slept or changed its network. */

const TICK_MS = 500;
/** The server is pinged after this much silence, and has as long again to answer. */
const QUIET_MS = 10_000;
/** After waking, a dead socket is likelier than a slow one. */
const WAKING_PATIENCE_MS = 1500;
/** A tick that is this late means that the device has slept, which a laptop's page is not told. */
const SLEPT_MS = 5000;

/** The id of every ping. */
export const PING = 'ping';

export class Watchdog {
  timer = 0;
  /** The ping that has no answer yet. @type {{at: number, patienceMs: number}|null} */ pending = null;

  /** @param {import('./connection.js').Connection} connection */
  constructor(connection) {
    this.connection = connection;
  }

  start() {
    const before = Date.now(); // `performance.now()` may stand still during sleep
    this.timer = setTimeout(() => {
      this.start();
      if (Date.now() - before > SLEPT_MS && !document.hidden) this.checkNow();
      else this.check();
    }, TICK_MS);
  }

  stop() {
    clearTimeout(this.timer);
    this.pending = null;
  }

  /** Other messages extend the wait for a ping's answer, but don't end it: they may be from before the sleep. Each attempt
   * gets more time, so that a large first message passes a slow line. */
  check() {
    const {connection, pending} = this;
    const silentMs = performance.now() - Math.max(connection.heard, pending?.at ?? 0);
    if (!pending && silentMs >= QUIET_MS) this.ping(QUIET_MS * (1 + connection.attempts));
    else if (pending && silentMs >= pending.patienceMs) connection.reopen();
  }

  checkNow() {
    this.ping(WAKING_PATIENCE_MS);
  }

  /** A socket that is still opening has that long to open. @param {number} patienceMs */
  ping(patienceMs) {
    const {socket} = this.connection;
    this.pending = {at: performance.now(), patienceMs};
    if (socket?.readyState === WebSocket.OPEN) socket.send(JSON.stringify({type: 'ping', id: PING}));
  }

  onAnswer() {
    this.pending = null;
  }
}
