// Runs before a page's own scripts: fixes chance, draws few frames, and notes what the page still waits for.
(() => {
  let state = 1;
  Math.random = () => {
    state = (state * 48271) % 2147483647;
    return state / 2147483647;
  };
  globalThis.requestAnimationFrame = draw => setTimeout(() => draw(performance.now()), 100);
  globalThis.cancelAnimationFrame = timer => clearTimeout(timer);

  const looks = {changes: 0, unanswered: new Set()};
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
      const heard = new Set();
      this.addEventListener('message', ({data}) => {
        if (!heard.has(data)) changed(); // a room whose clock stands keeps sending the same time
        heard.add(data);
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

  /** A worker owes an answer to the last message. */
  globalThis.Worker = class extends Worker {
    constructor(...how) {
      super(...how);
      const owed = new Set();
      this.owed = owed;
      looks.unanswered.add(owed);
      this.addEventListener('message', () => {
        changed();
        owed.clear();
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
})();
