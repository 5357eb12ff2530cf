/** ZooKeeper's requests, transactions and errors, in the few words that a pill or a cell has room for. */

export const WRITES = new Set([
  'create',
  'create2',
  'createContainer',
  'createTTL',
  'delete',
  'setData',
  'setACL',
  'multi',
  'check',
  'reconfig',
  'closeSession',
]);

/** @type {Record<number, string>} */
const ERRORS = {
  4: 'ConnectionLoss',
  8: 'BadArguments',
  101: 'NoNode',
  102: 'NoAuth',
  103: 'BadVersion',
  108: 'NoChildrenForEphemerals',
  110: 'NodeExists',
  111: 'NotEmpty',
  112: 'SessionExpired',
  114: 'InvalidACL',
  115: 'AuthFailed',
  118: 'SessionMoved',
  121: 'NoWatcher',
  125: 'QuotaExceeded',
};

/** @param {number} code @returns {string|undefined} */
export const errorName = code => ERRORS[-code];

/** The names of watches' events, by their numbers. */
export const EVENTS = ['', 'NodeCreated', 'NodeDeleted', 'NodeDataChanged', 'NodeChildrenChanged'];

/** The most characters of a path, or of a result, in the figure. */
const MOST_CHARACTERS = 11;

/** @param {string} text */
export function clipped(text) {
  const characters = [...text];
  return characters.length > MOST_CHARACTERS ? `${characters.slice(0, MOST_CHARACTERS - 1).join('')}…` : text;
}

/** Ten digits with a leading zero, as servers append them. Another long number, such as a timestamp, is never shortened. */
export const SEQUENCE_NUMBER = /(?<!\d)0\d{9}$/;
const NUMBERED_END = new RegExp(`-?(${SEQUENCE_NUMBER.source})`);

/** A long path loses its parents, then the beginning of its name. A sequence number is written `#3`, and
 * needs only the word before it. @param {string} path */
export function shortPath(path) {
  const whole = path.replace(NUMBERED_END, (_, digits) => `#${Number(digits)}`);
  if ([...whole].length <= MOST_CHARACTERS) return whole;
  const numbered = whole === path ? null : /\p{L}*#\d+$/u.exec(whole)?.[0];
  const name = [...(numbered ?? whole.replace(/^.+\//, '…/'))];
  return name.length <= MOST_CHARACTERS ? name.join('') : `…${name.slice(1 - MOST_CHARACTERS).join('')}`;
}

/** As the shell calls them. @type {Record<string, string>} */
const VERBS = {
  setData: 'set',
  getData: 'get',
  getChildren: 'ls',
  getChildren2: 'ls',
  setACL: 'setAcl',
  getACL: 'getAcl',
};

/** The flag of a znode whose name is yet to get its number. */
export const SEQUENTIAL = 2;

/** Spelled as it will be, with N for its number: `/hello#N`. @param {string} path */
export const shortPrefix = path => shortPath(`${path}0000000000`).replace(/#0$/, '#N');

/** `create /app`, of an operation or of a transaction's body. @param {any} what @param {import('../../types.js').I18n} i18n */
export function requestText(what, i18n) {
  const name = String(what?.op ?? what?.txn ?? '');
  const path = what?.path ? (what.flags & SEQUENTIAL ? shortPrefix : shortPath)(what.path) : '';
  const key = `board.zookeeper.${name}${path && '.path'}`;
  if (i18n.has(key)) return i18n.t(key, {path});
  return `${VERBS[name] ?? name.replace(/^(create|delete).+/, '$1')} ${path}`.trim();
}
