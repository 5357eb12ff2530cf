/** A GIF that is shared: it holds what changes, where it changes, and for how long it stands. */

import assert from 'node:assert/strict';
import test from 'node:test';
import {Gif} from '../../static/js/figure/player/gif.js';

const [WIDTH, HEIGHT] = [400, 300];

/** White, with a red square. @param {number} x @param {number} y */
function picture(x, y) {
  const data = new Uint8ClampedArray(4 * WIDTH * HEIGHT).fill(255);
  for (let row = y; row < y + 10; row++)
    for (let column = x; column < x + 10; column++) data.set([200, 0, 0, 255], 4 * (row * WIDTH + column));
  return data;
}

/** Its frames, in the order of the file. @param {Uint8Array} bytes */
function framesOf(bytes) {
  const word = (/** @type {number} */ at) => bytes[at] + 256 * bytes[at + 1];
  const table = (/** @type {number} */ flags) => (flags & 128 ? 3 * 2 ** ((flags & 7) + 1) : 0);
  const frames = [];
  let [at, delay] = [13 + table(bytes[10]), 0];
  const skip = () => {
    while (bytes[at]) at += bytes[at] + 1;
    at++;
  };
  while (bytes[at] !== 0x3b) {
    if (bytes[at] === 0x21) {
      if (bytes[at + 1] === 0xf9) delay = 10 * word(at + 4);
      at += 2;
    } else {
      frames.push({place: [1, 3, 5, 7].map(n => word(at + n)), delay});
      at += 10 + table(bytes[at + 9]) + 1;
    }
    skip();
  }
  return frames;
}

test('a GIF holds only the part that changes, in its place', async () => {
  const gif = new Gif(WIDTH, HEIGHT);
  gif.add(picture(300, 200), 100);
  gif.add(picture(300, 200), 100);
  gif.add(picture(304, 202), 100);
  const bytes = new Uint8Array(await gif.finish(3000).arrayBuffer());
  assert.deepEqual(framesOf(bytes), [
    {place: [0, 0, WIDTH, HEIGHT], delay: 200},
    {place: [300, 200, 14, 12], delay: 3000},
  ]);
});

test('a last sentence over a still picture keeps its reading time', async () => {
  const gif = new Gif(WIDTH, HEIGHT);
  gif.add(picture(300, 200), 100);
  gif.stand(4900);
  assert.equal(framesOf(new Uint8Array(await gif.finish(3000).arrayBuffer()))[0].delay, 5000);
});

test('what changes too little to be seen waits until it has changed more', async () => {
  const gif = new Gif(WIDTH, HEIGHT);
  const data = picture(0, 0);
  gif.add(data, 100);
  for (const shade of [254, 253, 250])
    gif.add(
      data.map((c, i) => (i > 4 * WIDTH * 290 ? shade : c)),
      100,
    );
  const bytes = new Uint8Array(await gif.finish(100).arrayBuffer());
  assert.deepEqual(
    framesOf(bytes).map(({delay}) => delay),
    [300, 100],
  );
});
