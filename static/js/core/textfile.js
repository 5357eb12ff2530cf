/** Files that somebody picks. The application detects their encoding (app/web/encodings.py). */

import {postJson} from './api.js';
import {Unreadable} from './unreadable.js';

/** A little more than the application examines. */
const START_BYTES = 201_000;

/** @param {Blob} blob */
export async function base64Of(blob) {
  const bytes = new Uint8Array(await blob.arrayBuffer());
  return btoa(Array.from(bytes, byte => String.fromCharCode(byte)).join(''));
}

/** @param {File} file @returns {Promise<string>} or throws Unreadable */
export async function readTextFile(file) {
  const refusal = (/** @type {string} */ code) => new Unreadable(code, {path: file.name});
  const data = await base64Of(file.slice(0, START_BYTES));
  const {encoding} = await postJson('/api/encoding', {data}).catch(() => Promise.reject(refusal('file-unopened')));
  if (!encoding) throw refusal('file-binary');
  try {
    return new TextDecoder(encoding, {fatal: true}).decode(await file.arrayBuffer());
  } catch {
    throw refusal('file-encoding');
  }
}

/** A file that we have written, and that must stay in the browser. It is UTF-8, or has the byte order mark of an editor.
 * @param {File} file @returns {Promise<string>} or throws Unreadable */
export function readOwnFile(file) {
  const reader = new FileReader();
  reader.readAsText(file);
  return new Promise((resolve, reject) => {
    reader.onload = () => resolve(String(reader.result));
    reader.onerror = () => reject(new Unreadable('file-unopened', {path: file.name}));
  });
}

/** The file that was picked. The input forgets it: a browser says nothing when the same file, corrected, is picked again.
 * @param {Event} e of the input @returns {File|undefined} */
export function pickedFile(e) {
  const input = /** @type {HTMLInputElement} */ (e.target);
  const file = input.files?.[0];
  input.value = '';
  return file;
}
