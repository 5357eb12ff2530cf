/** Where the browser refuses to store anything, as on managed computers, what a page keeps lasts as long as the page. */

/** @typedef {Pick<Storage, 'getItem'|'setItem'>} Keeps */

/** @type {Keeps|null} */ let memory = null;

/** @returns {Keeps} */
export function storage() {
  try {
    return localStorage;
  } catch {
    const kept = new Map();
    return (memory ??= {
      getItem: key => kept.get(key) ?? null,
      setItem: (key, value) => {
        kept.set(key, value);
      },
    });
  }
}

/** Whether what is stored is there the next time. */
export const lasts = () => storage() !== memory;

/** A storage whose failures are no errors: what cannot be read is empty, and a write says whether it is kept.
 * @param {() => Keeps} open may throw, too */
export const guarded = open => ({
  /** @param {string} key */
  read: key => orElse(() => open().getItem(key), null) ?? '',
  /** @param {string} key @returns {any} null for nothing, and for what is no JSON */
  readJson: key => orElse(() => JSON.parse(open().getItem(key) ?? 'null'), null),
  /** @param {string} key @param {string|object|null} value anything but a text is kept as JSON */
  write: (key, value) =>
    orElse(() => {
      open().setItem(key, typeof value === 'string' ? value : JSON.stringify(value));
      return true;
    }, false),
});

/** @template T @param {() => T} work @param {T} otherwise if it throws */
export function orElse(work, otherwise) {
  try {
    return work();
  } catch {
    return otherwise;
  }
}

export const inBrowser = guarded(() => localStorage);
export const inTab = guarded(() => sessionStorage);
