// Runs before a page's own scripts: fixes time and chance, and notes what the page still waits for.
startMs => {
  const FRAME_MS = 100;
  const MAX_PROMISE_CHAIN = 50;

  let state = 1;
  Math.random = () => {
    state = (state * 48271) % 2147483647;
    return state / 2147483647;
  };

  const realFrame = requestAnimationFrame.bind(globalThis);
  let now = 0;
  let lastTimer = 0;
  const timers = new Map();
  const addTimer = (run, ms, repeats) => {
    const delay = Math.max(1, Number(ms) || 0);
    timers.set(++lastTimer, {run, at: now + delay, every: repeats && delay});
    return lastTimer;
  };
  const nextTimer = () => [...timers].sort(([, a], [, b]) => a.at - b.at)[0] ?? [];
  const cancel = id => void timers.delete(id);
  performance.now = () => now;
  Object.assign(globalThis, {
    setTimeout: (run, ms, ...given) => addTimer(() => run(...given), ms),
    setInterval: (run, ms, ...given) => addTimer(() => run(...given), ms, true),
    requestAnimationFrame: draw => addTimer(() => draw(now), FRAME_MS),
    requestIdleCallback: run => addTimer(() => run({timeRemaining: () => 50}), FRAME_MS),
    clearTimeout: cancel,
    clearInterval: cancel,
    cancelAnimationFrame: cancel,
    cancelIdleCallback: cancel,
    Date: class extends Date {
      static now = () => startMs + now;
      constructor(...given) {
        super(...(given.length ? given : [startMs + now]));
      }
    },
  });

  /** Timers run in one task, so that no answer from the network comes between two timers, as it can with Playwright's clock. */
  async function advance(ms) {
    await new Promise(drawn => realFrame(() => realFrame(drawn))); // observers of sizes have been told
    const end = now + ms;
    for (let [id, timer] = nextTimer(); timer?.at <= end; [id, timer] = nextTimer()) {
      now = timer.at;
      if (timer.every) timer.at += timer.every;
      else timers.delete(id);
      try {
        timer.run();
      } catch (error) {
        reportError(error);
      }
      for (let i = 0; i < MAX_PROMISE_CHAIN; i++) await null;
    }
    now = end;
  }

  const looks = {advance, changes: 0, unanswered: new Set()};
  globalThis.looks = looks;
  const changed = () => looks.changes++;
  new MutationObserver(changed).observe(document, {subtree: true, childList: true, characterData: true});

  /** A socket owes a greeting, and an answer to each message with an id. */
  globalThis.WebSocket = class extends WebSocket {
    constructor(...how) {
      super(...how);
      const owed = new Set(['greeting']);
      this.owed = owed;
      looks.unanswered.add(owed);
      this.addEventListener('close', () => owed.clear());
      this.addEventListener('message', ({data}) => {
        changed();
        owed.delete('greeting');
        owed.delete(JSON.parse(data).id);
      });
    }

    send(text) {
      const {id} = JSON.parse(text);
      if (id !== undefined) this.owed.add(id);
      super.send(text);
    }
  };

  /** A worker owes its final answer to the last message. */
  globalThis.Worker = class extends Worker {
    constructor(...how) {
      super(...how);
      const owed = new Set();
      this.owed = owed;
      looks.unanswered.add(owed);
      this.addEventListener('message', ({data}) => {
        changed();
        if (data?.done !== false) owed.clear();
      });
    }

    postMessage(...what) {
      this.owed.add('answer');
      super.postMessage(...what);
    }

    terminate() {
      this.owed.clear();
      super.terminate();
    }
  };
};
