/**
 * A moment packed into a link: its journal, deflated, in base64 that is safe in an address. The journal stays the text that
 * the server wrote: read as JSON, its large numbers would be rounded.
 */

/** @param {Uint8Array<ArrayBuffer>} bytes @param {CompressionStream|DecompressionStream} through */
async function pipe(bytes, through) {
  const stream = new Blob([bytes]).stream().pipeThrough(through);
  return new Uint8Array(await new Response(stream).arrayBuffer());
}

/** @param {Uint8Array} bytes */
function toBase64url(bytes) {
  let text = '';
  for (let i = 0; i < bytes.length; i += 0x8000) text += String.fromCharCode(...bytes.subarray(i, i + 0x8000));
  return btoa(text).replaceAll('+', '-').replaceAll('/', '_').replace(/=+$/, '');
}

/** @param {string} text */
function fromBase64url(text) {
  return Uint8Array.from(atob(text.replaceAll('-', '+').replaceAll('_', '/')), c => c.charCodeAt(0));
}

/** @param {string} journal JSON @returns {Promise<string>} */
export async function packJournal(journal) {
  return toBase64url(await pipe(new TextEncoder().encode(journal), new CompressionStream('deflate-raw')));
}

/** Larger than any journal that a room accepts; a bomb is cut off here. */
const LIMIT = 8_000_000;

/** @param {string} text @returns {Promise<string>} what `packJournal` was given */
export async function unpackText(text) {
  const reader = new Blob([fromBase64url(text)])
    .stream()
    .pipeThrough(new DecompressionStream('deflate-raw'))
    .getReader();
  const decoder = new TextDecoder('utf-8', {fatal: true});
  let json = '';
  for (let part = await reader.read(); !part.done; part = await reader.read()) {
    json += decoder.decode(part.value, {stream: true});
    if (json.length > LIMIT) throw new RangeError('too long');
  }
  return json + decoder.decode();
}

/** @param {string} text @returns {Promise<string>} JSON; rejects when the text is not a packed journal */
export async function unpackJournal(text) {
  const json = await unpackText(text);
  if (!(JSON.parse(json) instanceof Object)) throw new TypeError('no journal');
  return json;
}

/** @param {string} origin @param {string} packed @param {string} [search] what the stages show */
export const momentUrl = (origin, packed, search = '') => `${origin}/open${search}#j=${packed}`;

/** @param {string} hash @returns {string|null} the packed journal in an address's fragment */
export const packedIn = hash => new URLSearchParams(hash.replace(/^#/, '')).get('j');

/** The link to another moment of the same run; any other address stays as it is. @param {string} address @param {{seq: number, time: number}} moment */
export async function momentIn(address, {seq, time}) {
  if (/\/open\?(scenario|protocol)=/.test(address))
    return `${address.replace(/&at=.*/, '')}&at=${Math.ceil(time) / 1e6}`;
  const [page, hash = ''] = address.split('#'),
    packed = packedIn(hash);
  const text = packed ? await unpackJournal(packed).catch(() => '') : '';
  if (!text || /\d{16}/.test(text)) return address; // its numbers would be rounded
  const journal = JSON.parse(text);
  if (seq >= journal.seq) return address;
  const commands = journal.commands.filter((/** @type {any[]} */ [after]) => after < seq);
  return momentUrl(
    page.replace(/\/open.*/, ''),
    await packJournal(JSON.stringify({...journal, commands, seq, time: Math.round(time)})),
    page.match(/\?.*/)?.[0],
  );
}
