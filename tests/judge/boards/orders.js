/** Holds the lanes of many runs against their traces, by the export `ordered` of their oracles. Reads the runs from its input. */

import '../page.js';
import {readFileSync} from 'node:fs';
import {Clock, makeContext} from '../theatre.js';
import {frameOf} from './frame.js';

const errors = new Map();
const lanes = {};
for (const [name, run] of Object.entries(JSON.parse(readFileSync(0, 'utf8')))) {
  const {ordered} = await import(`./${run.show}.js`);
  const ctx = await makeContext(run, 'en', new Clock());
  ctx.store.openRecording('r', run);
  const events = ctx.store.range(1, ctx.store.head);
  for (const {seq} of events.filter((e, i) => e.time !== events[i + 1]?.time)) {
    const frame = frameOf(ctx, ctx.store.viewAt(seq), events.slice(0, seq));
    lanes[name] = frame.board.lanes;
    for (const [claim, holds] of Object.entries(ordered(frame)))
      if (!holds && !errors.has(name + claim)) errors.set(name + claim, `${name}: not that ${claim} (event ${seq})`);
  }
}
console.log(JSON.stringify({errors: [...errors.values()], lanes}));
