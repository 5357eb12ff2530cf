/** A browser's two storages. Their items are their own properties, as in a browser. */

class Storage {
  getItem(key) {
    return this[key] ?? null;
  }
  setItem(key, value) {
    this[key] = String(value);
  }
  removeItem(key) {
    delete this[key];
  }
}

export function emptyStorages() {
  for (const name of ['localStorage', 'sessionStorage'])
    Object.defineProperty(globalThis, name, {value: new Storage(), configurable: true});
}

emptyStorages();
