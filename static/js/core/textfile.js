/**
 * The text of a file that somebody picks. `app/sim/encoding.py` has the same rule, and says why; a test compares the two.
 */

import {Unreadable} from './unreadable.js';

/** @param {string} encoding @param {Uint8Array<ArrayBuffer>} data @returns {string|null} */
function decodeAs(encoding, data) {
  try {
    return new TextDecoder(encoding, {fatal: true}).decode(data);
  } catch {
    return null;
  }
}

const HANZI = /[一-鿿]/;

/** @param {string} encoding @param {number} first @param {number} last first bytes @param {number} low the least second byte */
function hanziBetween(encoding, first, last, low) {
  const bytes = [];
  for (let a = first; a <= last; a++) for (let b = low; b < 0xff; b++) bytes.push(a, b, 0x0a);
  return new Set([...new TextDecoder(encoding).decode(new Uint8Array(bytes))].filter(c => HANZI.test(c)));
}

const NEVER = /[\ue000-\uf8ff︐-︙]/;
const KANA = /[ぁ-ヿ]/;
const PUNCTUATION = '—‘’“”…、。《》！（），：；？';

/** Made when a file is first read that is not Unicode.
 * @type {{common: Set<string>, sToZ: Set<string>, probable: [string, (c: string) => boolean, number][]}|undefined} */
let made;

function tables() {
  const kana = (/** @type {string} */ c) => KANA.test(c);
  return (made ??= {
    common: new Set([...hanziBetween('gb18030', 0xb0, 0xd7, 0xa1), ...PUNCTUATION]),
    sToZ: hanziBetween('gb18030', 0xc9, 0xd7, 0xa1),
    probable: [
      ['Shift_JIS', kana, 0.3],
      ['EUC-JP', kana, 0.3],
      ['EUC-KR', c => /[가-힣]/.test(c), 0.75],
      ['Big5', isOneOf(new Set([...hanziBetween('big5', 0xa4, 0xc6, 0x40), ...PUNCTUATION])), 0.75],
    ],
  });
}

/** @param {Set<string>} set @returns {(c: string) => boolean} */
const isOneOf = set => c => set.has(c);

/** @param {string} text @param {(c: string) => boolean} usual */
function share(text, usual) {
  const found = [...text].filter(c => c >= 'ぁ' || usual(c));
  return found.length ? found.filter(usual).length / found.length : 0;
}

/** @param {string} text */
function isChinese(text) {
  const {common, sToZ} = tables();
  const all = [...text].filter(c => HANZI.test(c));
  const korean = all.length >= 10 && !all.some(isOneOf(sToZ));
  return share(text, isOneOf(common)) >= 0.5 && !korean && !NEVER.test(text);
}

/** @param {Uint8Array<ArrayBuffer>} data */
function utf16(data) {
  const [a, b] = data;
  if (a === 0xff && b === 0xfe) return 'utf-16le';
  if (a === 0xfe && b === 0xff) return 'utf-16be';
  const zeros = [0, 0];
  data.forEach((byte, i) => {
    if (byte === 0) zeros[i % 2]++;
  });
  if (!zeros[0] && !zeros[1]) return null;
  return zeros[0] > zeros[1] ? 'utf-16be' : 'utf-16le';
}

/** @param {Uint8Array<ArrayBuffer>} data @param {string} path */
function refusal(data, path) {
  const text = new TextDecoder().decode(data);
  const wrong = text.split('\ufffd').length - 1;
  if ([...text].filter(c => c > '\x7f').length > 2 * wrong)
    return new Unreadable('file-damaged', {path, line: text.split('\ufffd', 1)[0].split('\n').length});
  const likely = tables().probable.find(
    ([encoding, usual, least]) => share(decodeAs(encoding, data) ?? '', usual) >= least,
  );
  return new Unreadable('file-encoding', {path, encoding: likely?.[0] ?? 'Windows-1252'});
}

/** @param {Uint8Array<ArrayBuffer>} data @param {string} path what the file is called @returns {string} or throws Unreadable */
export function decodeText(data, path) {
  let text = decodeAs(utf16(data) ?? 'utf-8', data);
  if (text === null && !data.includes(0)) {
    text = decodeAs('gb18030', data);
    if (text === null || !isChinese(text)) throw refusal(data, path);
  }
  if (text === null || text.includes('\0')) throw new Unreadable('file-binary', {path});
  return text;
}

/** @param {File} file @returns {Promise<string>} or throws Unreadable */
export const readTextFile = async file => decodeText(new Uint8Array(await file.arrayBuffer()), file.name);

/** The file that was picked. The input forgets it: a browser says nothing when the same file, corrected, is picked again.
 * @param {Event} e of the input @returns {File|undefined} */
export function pickedFile(e) {
  const input = /** @type {HTMLInputElement} */ (e.target);
  const file = input.files?.[0];
  input.value = '';
  return file;
}
