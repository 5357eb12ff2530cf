/**
 * What lingers for a moment after it happened: a dropped message fades, a node flashes at a time-out or restart.
 * An effect's age is a function of the shown time, so it plays backwards too; only where that hardly goes on, the wall's counts.
 */

import {bodyOf, endedBy} from '../../core/events.js';
import {share} from '../../core/reduce.js';

/** @import {Event as TraceEvent, Lens, Message} from '../../types.js' */

/** So long an effect lasts on screen, in wall ms. */
const LASTS = 1100;
const MOST = 400;

/** Kinds that leave something to see. */
const SEEN = new Set(['drop', 'timeout', 'restart']);

/**
 * Recent events with their age: 0 just now, 1 over.
 * @param {import('../../types.js').Shown} shown @param {import('../../types.js').Ctx['store']} store @param {Lens} lens @param {Fading} [fading]
 * @returns {{event: TraceEvent, age: number}[]}
 */
export function effects(shown, store, lens, fading) {
  const lasting = effectDuration(shown.speed);
  const first = Math.max(store.seqAt(shown.time - 2 * lasting, !shown.live), shown.seq - MOST) + 1;
  const out = [];
  for (const event of store.range(first, shown.seq)) {
    const isHeard = event.kind === 'drop' && event.service === lens.hears;
    if (event.service && event.service !== lens.service && event.service !== lens.client && !isHeard) continue;
    if (!SEEN.has(event.kind)) continue;
    if (event.kind === 'timeout' && !lens.rings(bodyOf.timeout(event).timer)) continue;
    if (event.kind === 'drop' && neverLeft(event, store)) continue;
    const length = event.kind === 'drop' ? lasting + flight(event, store) : lasting;
    const past = event.kind === 'drop' ? 0 : (fading?.ageOf(event, shown) ?? 0);
    const age = Math.max((shown.time - event.time) / length, past);
    if (age <= 1) out.push({event, age: Math.max(0, age)});
  }
  return out;
}

/** How long an effect has been seen: it goes by the clock on the wall, also while time hardly goes on for somebody who reads. In a
 * picture that stands still it stays. */
export class Fading {
  /** @param {import('../../core/playhead.js').Playhead} playhead */
  constructor(playhead) {
    this.playhead = playhead;
    /** When it was seen first, in wall ms. @type {WeakMap<TraceEvent, number>} */ this.seen = new WeakMap();
  }

  /** 0 just now, 1 over. @param {TraceEvent} event @param {import('../../types.js').Shown} shown */
  ageOf(event, {playing}) {
    const now = this.playhead.wall();
    const goesOn = playing || this.playhead.isRead;
    const first = goesOn ? this.seen.get(event) : now;
    if (first === undefined || !goesOn) this.seen.set(event, now);
    return (now - (first ?? now)) / (2 * LASTS);
  }
}

/** @type {WeakMap<TraceEvent, any>} */
const lostMessages = new WeakMap();

/** The event at which the shot's worded message has arrived or was dropped, if that is past.
 * @param {import('../../types.js').Ctx} ctx @param {import('../../types.js').Shown} shown
 * @param {number} [id] another message */
export function endOf({shot, store}, {view, seq}, id = shot?.message) {
  return id && id < seq && !view?.messages[id] ? store.range(id, seq).find(event => endedBy(event) === id) : undefined;
}

/** The message that a drop or a delivery took away, as it was then. @param {TraceEvent} drop @param {import('../../types.js').Ctx['store']} store */
export function messageBeforeDrop(drop, store) {
  let m = lostMessages.get(drop);
  if (m === undefined) {
    m = store.viewAt(drop.seq - 1)?.messages[endedBy(drop)] ?? null;
    if (m) lostMessages.set(drop, m);
  }
  return m;
}

/** Whether the message was dropped at the instant at which it was sent and its sender crashed. That is how a lesson or
 * a scenario begins with a server that is switched off. @param {TraceEvent} drop @param {import('../../types.js').Ctx['store']} store */
function neverLeft(drop, store) {
  const m = messageBeforeDrop(drop, store);
  return Boolean(m) && share(m, drop.time) === 0 && store.viewAt(drop.seq)?.nodes[m.src]?.status === 'crashed';
}

/** One that was doomed when it left still flies to where people can see it stop. @param {TraceEvent} drop @param {import('../../types.js').Ctx['store']} store */
function flight(drop, store) {
  const m = messageBeforeDrop(drop, store);
  return m ? Math.max(0, m.arrives - drop.time) : 0;
}

/** The share of its way at which a dropped message ends. @param {TraceEvent} drop @param {Message} m @param {number} wall */
export const lostAt = (drop, m, wall) => wall || share(m, drop.time) || 0.5;

/** The message on whose arrival this one was sent back, if the events are at hand.
 * @param {Message} m @param {import('../../types.js').Ctx['store']} store @returns {Message|null} */
export function requestOf(m, store) {
  const arrival = store.event(store.event(m.id)?.cause ?? 0);
  const sent = arrival?.kind === 'deliver' && store.event(bodyOf.deliver(arrival).id);
  return sent && sent.node === m.dst ? {...m, ...bodyOf.send(sent), id: sent.seq, src: sent.node} : null;
}

/** A reply may wait for a disk, so the rule that decided it lies up to this many events before it. */
const MOST_BEFORE_REPLY = 60;

/** The rules by which the sender of a reply has judged the candidate or leader that gets it, if the events are at hand.
 * @param {Message} m @param {import('../../types.js').Ctx['store']} store @returns {TraceEvent['why']} */
export function rulesBehind(m, store) {
  const events = store.range(Math.max(store.oldest, m.id - MOST_BEFORE_REPLY), m.id);
  const isAboutReceiver = (/** @type {TraceEvent['why'][0]} */ [, data]) => (data?.candidate ?? data?.leader) === m.dst;
  return events.findLast(({node, why}) => node === m.src && why.some(isAboutReceiver))?.why ?? [];
}

/** Whether a heartbeat's timer has sent it to a node that is down: that goes on for as long as the node is.
 * @param {Message} m @param {import('../../types.js').Ctx['store']} store */
export function isResent(m, store) {
  const cause = store.event(store.event(m.id)?.cause ?? 0);
  const isBeat = cause?.kind === 'timeout' && bodyOf.timeout(cause).timer === 'heartbeat';
  return isBeat && store.viewAt(m.id)?.nodes[m.dst]?.status === 'crashed';
}

/** Where on its line a dropped message is to be drawn, and how much of it is left.
 * @param {TraceEvent} drop @param {Message} m @param {number} time @param {number} long
 * @param {number} [wall] the share of its way at which a wall stops it */
export function fading(drop, m, time, long, wall = 0) {
  const stop = lostAt(drop, m, wall);
  if (share(m, time) < stop) return {at: share(m, time), left: 1, dead: false};
  const end = Math.max(drop.time, m.arrives - ((m.arrives - m.from) * (1 - stop)) / (1 - m.at));
  return {at: stop, left: 1 - (time - end) / long, dead: true};
}

/** The length of one effect in virtual time at this pace. @param {number} speed */
export function effectDuration(speed) {
  return Math.max(1, LASTS * 1000 * speed);
}
