/** Talks to the Python process that runs this one, in lines of JSON. Blocking calls cost half of what streams do. */

import {readSync, writeSync} from 'node:fs';
import {StringDecoder} from 'node:string_decoder';

const buffer = Buffer.alloc(1 << 16);
const decoder = new StringDecoder();
let unread = '';

/** @returns {any} the next message, or undefined if no more will come */
export function hear() {
  let end = unread.indexOf('\n');
  while (end < 0) {
    const size = readSync(0, buffer);
    if (!size) return undefined;
    const more = decoder.write(buffer.subarray(0, size));
    if (more.includes('\n')) end = unread.length + more.indexOf('\n');
    unread += more;
  }
  const line = unread.slice(0, end);
  unread = unread.slice(end + 1);
  return JSON.parse(line);
}

export function* messages() {
  for (let message = hear(); message !== undefined; message = hear()) yield message;
}

export function say(message) {
  const bytes = Buffer.from(`${JSON.stringify(message)}\n`);
  for (let written = 0; written < bytes.length; ) written += writeSync(1, bytes, written);
}
