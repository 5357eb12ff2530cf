/** Holds what a client of Paxos and Multi-Paxos is shown to have been told against its state. Reads runs from its input. */

import '../page.js';
import {readFileSync} from 'node:fs';
import {askedBy} from '../../../static/js/figure/ring/requests.js';
import {Clock, makeContext} from '../theatre.js';
import {frameOf} from './frame.js';

const seen = new Set();

function claimsOfClient({view, state}, ctx, answeredAtAction) {
  const asked = askedBy(ctx, view, 'c1');
  const {pending, answers, answered} = state('c1');
  const last = answers?.at(-1);
  const told = last?.op === 'propose' && last.result !== last.value ? 'refused' : 'confirmed';
  if (asked) seen.add(asked.outcome);
  return {
    'the client waits, or has an answer since the last action':
      asked?.outcome === (pending ? 'waiting' : answered > answeredAtAction ? told : undefined),
    'the client names its request': !asked || asked.request[0][0].text.includes((pending ?? last).value),
  };
}

const errors = new Map();
for (const [name, run] of Object.entries(JSON.parse(readFileSync(0, 'utf8')))) {
  const ctx = await makeContext(run, 'en', new Clock());
  ctx.store.openRecording('r', run);
  const events = ctx.store.range(1, ctx.store.head);
  let answeredAtAction = 0;
  for (const {seq, kind, patch} of events) {
    if (!patch.length && kind !== 'command') continue;
    const view = ctx.store.viewAt(seq);
    if (Object.values(view.nodes).some(({services}) => !Object.keys(Object.values(services)[0]?.state ?? {}).length)) continue;
    const frame = frameOf(ctx, view, []);
    if (kind === 'command') answeredAtAction = frame.state('c1').answered;
    for (const [claim, holds] of Object.entries(claimsOfClient(frame, ctx, answeredAtAction)))
      if (!holds && !errors.has(claim)) errors.set(claim, `${name}: not that ${claim} (event ${seq})`);
  }
}
console.log(JSON.stringify({errors: [...errors.values()], seen: [...seen]}));
