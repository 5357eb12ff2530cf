/**
 * The clock of every page that a journey opens; clock.py operates it.
 *
 * It runs in real time, but stands while the server owes the page an answer. So a busy machine sets off no watchdog and no
 * notice about waiting. The page draws four pictures a second, also while the clock stands, and also of what the browser itself
 * would move: without a graphics card, sixty keep more than one processor busy.
 *
 * Playwright's `page.clock` stays in a profile for good, draws sixty pictures a second, and does not wait for the server.
 */

const FRAME_MS = 250;
/** Real time after which an answer is taken to be held back on purpose. */
const OWED_MS = 10_000;

const real = {
  now: performance.now.bind(performance),
  date: Date.now,
  setTimeout: setTimeout.bind(globalThis),
  clearTimeout: clearTimeout.bind(globalThis),
  fetch: fetch.bind(globalThis),
  animate: Element.prototype.animate,
};

// -- time ------------------------------------------------------------------------------------------------------

/** The reasons for which the clock stands. */
const holds = new Set();
let [standsAt, aheadMs] = [0, 0];
const now = () => (holds.size ? standsAt : real.now() + aheadMs);

function hold(reason) {
  standsAt = now();
  holds.add(reason);
  timers.forEach(arm);
}

function release(reason) {
  if (!holds.delete(reason)) return;
  aheadMs = standsAt - real.now();
  timers.forEach(arm);
}

const dateAtZero = real.date() - real.now();
performance.now = now;
Date.now = () => Math.floor(dateAtZero + now());
Object.defineProperty(Event.prototype, 'timeStamp', {get: now});
Object.defineProperty(document.timeline, 'currentTime', {get: now});

// -- timers and pictures ---------------------------------------------------------------------------------------

const [timers, frames, motions] = [new Map(), new Map(), new Map()];
let [lastId, frameTimer, hasEnded] = [0, 0, false];

function call(work, ...args) {
  try {
    work(...args);
  } catch (error) {
    reportError(error);
  }
}

function addTimer(work, ms, args, repeats) {
  const delay = Math.max(repeats ? 4 : 0, Number(ms) || 0);
  const timer = {id: ++lastId, at: now() + delay, every: repeats && delay, work, args};
  timers.set(timer.id, timer);
  arm(timer);
  return timer.id;
}

function arm(timer) {
  real.clearTimeout(timer.armed);
  const left = Math.ceil(timer.at - now());
  if (!hasEnded && (left <= 0 || !holds.size)) timer.armed = real.setTimeout(fire, left, timer);
}

function fire(timer) {
  if (timer.every) arm(Object.assign(timer, {at: now() + timer.every}));
  else clearTimeout(timer.id);
  call(timer.work, ...timer.args);
}

function drawFrame() {
  real.clearTimeout(frameTimer);
  frameTimer = 0;
  for (const [motion, began] of motions)
    if (motion.playState === 'paused') motion.currentTime = now() - began;
    else motions.delete(motion);
  for (const [id, draw] of [...frames]) if (frames.delete(id) && !hasEnded) call(draw, now());
}

globalThis.setTimeout = (work, ms, ...args) => addTimer(work, ms, args, false);
globalThis.setInterval = (work, ms, ...args) => addTimer(work, ms, args, true);
globalThis.clearTimeout = globalThis.clearInterval = id => {
  real.clearTimeout(timers.get(id)?.armed);
  timers.delete(id);
};
globalThis.requestAnimationFrame = draw => {
  frames.set(++lastId, draw);
  frameTimer ||= real.setTimeout(drawFrame, FRAME_MS);
  return lastId;
};
globalThis.cancelAnimationFrame = id => void frames.delete(id);
Element.prototype.animate = function (...how) {
  const motion = real.animate.apply(this, how);
  motion.pause();
  return Object.defineProperty(motion, 'startTime', {set: began => motions.set(motion, began)});
};

// -- what the server owes --------------------------------------------------------------------------------------

const debts = new Set();

/** Holds the clock, and returns what to call when the answer has come. */
function awaitAnswer() {
  const {promise, resolve} = Promise.withResolvers();
  const settle = () => {
    debts.delete(promise);
    release(promise);
    resolve();
  };
  debts.add(promise);
  hold(promise);
  real.setTimeout(settle, OWED_MS);
  return settle;
}

globalThis.fetch = (...how) => real.fetch(...how).finally(awaitAnswer());

function idOf(message) {
  try {
    return JSON.parse(message).id;
  } catch {}
}

globalThis.WebSocket = class extends WebSocket {
  #owed = new Map([['greeting', awaitAnswer()]]);

  constructor(...how) {
    super(...how);
    this.addEventListener('message', ({data}) => this.#owed.size && this.#settle('greeting', idOf(data)));
    this.addEventListener('close', () => this.#settle(...this.#owed.keys()));
  }

  send(message) {
    super.send(message);
    const id = idOf(message);
    if (id && !this.#owed.has(id)) this.#owed.set(id, awaitAnswer());
  }

  #settle(...ids) {
    for (const id of ids) {
      this.#owed.get(id)?.();
      this.#owed.delete(id);
    }
  }
};

// -- for tests -------------------------------------------------------------------------------------------------

async function allAnswered() {
  do {
    await Promise.all(debts);
    await scheduler.postTask(() => {});
  } while (debts.size);
}

async function passUntil(end) {
  while (true) {
    await allAnswered();
    const [due] = [...timers.values()].filter(({at}) => at <= end).sort((a, b) => a.at - b.at);
    standsAt = Math.max(standsAt, due?.at ?? end);
    if (!due) return;
    fire(due);
  }
}

globalThis.testClock = {
  stop: () => hold('stopped'),

  async pass(ms) {
    if (ms <= 0) return;
    hold('passing');
    for (let left = ms; left > 0; left -= FRAME_MS) {
      await passUntil(standsAt + Math.min(left, FRAME_MS));
      drawFrame();
    }
    await allAnswered();
    release('passing');
  },

  /** No timer fires any more, and no picture is drawn. */
  end() {
    hasEnded = true;
    timers.forEach(arm);
  },
};
