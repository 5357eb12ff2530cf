/** How names, paths and data are written in the picture and in its sentences. */

const MAX_NAME_CHARS = 28,
  MAX_PATH_CHARS = 44,
  MAX_DATA_CHARS = 24;
/** As in protocols/zookeeper/sealed.py. */
const SEALED_MARK = '~sealed~';

/** Keeps the end, where names differ. @param {string} text @param {number} most characters */
export function elided(text, most) {
  const letters = [...text];
  const tail = Math.min(most - 1, Math.max(10, most >> 1));
  return letters.length > most ? [...letters.slice(0, most - 1 - tail), '…', ...letters.slice(-tail)].join('') : text;
}

/** Recipes, kazoo and Curator begin a sequential name with a unique id, which is left out. @param {string} name */
export const shortName = name =>
  elided(name.replace(/^(?:_c_)?[\da-f][\da-f-]{11,}[-_]+(?=\D.*\d{10}$)/, '…'), MAX_NAME_CHARS);

/** @param {string} path */
export const shortPath = path => elided(path.split('/').map(shortName).join('/'), MAX_PATH_CHARS);

/** Text in quotes, other bytes in hexadecimal, and dots for what is sealed. @param {string} base64 */
export function dataText(base64) {
  if (atob(base64).startsWith(SEALED_MARK)) return '•••';
  const bytes = Uint8Array.from(atob(base64), c => c.charCodeAt(0));
  const letters = [...new TextDecoder().decode(bytes, {stream: true}).replace(/\s+/g, ' ')];
  if (!letters.some(c => c < ' ' || c === '\ufffd'))
    return `“${letters.slice(0, MAX_DATA_CHARS).join('')}${letters.length > MAX_DATA_CHARS ? '…' : ''}”`;
  const digits = [...bytes.slice(0, 4)].map(byte => byte.toString(16).padStart(2, '0'));
  return `0x${digits.join('')}${bytes.length > 4 ? '…' : ''}`;
}
