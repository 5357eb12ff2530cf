/** Checks what a lens returns from `shelves` and `cargo`. Each function returns a sentence that names the first wrong field,
 * or undefined if all is right. lenses/shared/shelf-types.js describes the fields. */

const LOOKS = ['solid', 'pale', 'dashed', 'outline', 'bare', 'empty'];
const TONES = ['ink', 'muted', 'stake', 'good', 'bad', 'purple', 'blue'];

/** @typedef {(value: any, path: string) => string|undefined} Check */

/** @param {string} path @param {string} wanted @param {unknown} value */
const fault = (path, wanted, value) => `${path} must be ${wanted}, but is ${JSON.stringify(value)}`;

/** @param {any} value @param {string} path @param {string[]} names */
const oneOf = (value, path, names) =>
  names.includes(value) ? undefined : fault(path, `one of ${names.join(', ')}`, value);

/** @param {any} list @param {string} path @param {Check} check for each item */
const listFault = (list, path, check) =>
  Array.isArray(list) ? list.map((it, i) => check(it, `${path}[${i}]`)).find(Boolean) : fault(path, 'a list', list);

/** Checks the `text` and optional `tone` of a cell, or of one part of a role label. @type {Check} */
function textFault(part, path) {
  if (typeof part?.text !== 'string') return fault(`${path}.text`, 'a string', part?.text);
  return oneOf(part.tone ?? 'ink', `${path}.tone`, TONES);
}

/** @type {Check} */
function cellFault(cell, path) {
  if (typeof cell?.key !== 'string') return fault(`${path}.key`, 'a string', cell?.key);
  return oneOf(cell.look, `${path}.look`, LOOKS) ?? (cell.look === 'empty' ? undefined : textFault(cell, path));
}

/** @param {any} shelves */
export function shelvesFault(shelves) {
  if (!shelves?.servers) return fault('shelves().servers', 'an object', shelves?.servers);
  /** @type {(entry: [string, any]) => string|undefined} */
  const shelfFault = ([id, shelf]) =>
    listFault(shelf?.cells, `shelves().servers.${id}.cells`, cellFault) ??
    listFault(shelf.role, `shelves().servers.${id}.role`, textFault);
  return Object.entries(shelves.servers).map(shelfFault).find(Boolean);
}

/** @param {any} cargo */
export const cargoFault = cargo => (cargo ? cellFault(cargo.cell, 'cargo().cell') : undefined);
