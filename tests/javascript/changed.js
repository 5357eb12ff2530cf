/** Returns `fixture` with other values at some paths, such as `store.transport.playing`. */
export function changed(fixture, changes = {}) {
  for (const [path, value] of Object.entries(changes)) {
    const names = path.split('.');
    names.slice(0, -1).reduce((it, name) => (it[name] ??= {}), fixture)[names.at(-1)] = value;
  }
  return fixture;
}

/** Resolves when all that waits only for promises has run. */
export const settled = () => new Promise(setImmediate);
