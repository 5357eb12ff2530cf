/** The events of the space-time diagram in words, in the order in which they happened. */

import {bodyOf} from '../../core/events.js';
import {joined} from '../../figure/board/table.js';
import {moment} from '../../figure/format.js';
import {sentence} from '../../figure/stage/sentences.js';

/** @import {Ctx, Event as TraceEvent} from '../../types.js' */
/** Which clocks are written, for which lifelines, and the event that the others are compared with.
 * @typedef {{clocks: import('./clocks.js').Clocks, mode: ''|import('./clockpaint.js').Mode, names: string[], chosen: number}} Clocked */

/** The list has at most this many events, the latest. */
export const MOST_EVENTS = 80;

/** Those in view. Heartbeats and timers count only where clocks count them.
 * @param {Pick<import('./spacetimepaint.js').Painter, 'drawn'|'points'|'diagram'|'seen'>} painter @param {boolean} hasClocks */
export function listedEvents({drawn, points, diagram, seen}, hasClocks) {
  const lines = drawn.flatMap(({line}) => (hasClocks || !line.look.small ? [line.id] : []));
  const ends = lines.flatMap(id => diagram.ends.get(id)?.seq ?? []);
  const marks = points.flatMap(({seq, mark}) => (hasClocks || mark !== 'timeout' ? [seq] : []));
  return [...new Set([...lines, ...ends, ...marks])]
    .filter(seq => seq <= seen)
    .sort((a, b) => a - b)
    .slice(-MOST_EVENTS);
}

/** @param {Ctx} ctx @param {TraceEvent} event */
function whatHappens(ctx, event) {
  const {store, lenses, i18n} = ctx;
  const sent = event.kind === 'deliver' ? store.event(bodyOf.deliver(event).id) : event.kind === 'send' && event;
  if (!sent) return sentence(ctx, event);
  const lens = lenses.of(sent.service);
  const m = /** @type {import('../../types.js').Message} */ ({
    ...bodyOf.send(sent),
    src: sent.node,
    service: sent.service,
  });
  const words = lens.pill(m, i18n) || i18n.t('stage.table.message');
  const said = i18n.t(`stage.table.lane.${sent === event ? 'sends' : 'receives'}`, {src: m.src, dst: m.dst, words});
  const isLandmark = event.why.some(([rule]) => store.services[event.service]?.landmarks[rule]);
  return isLandmark ? `${said}. ${sentence(ctx, event)}` : said;
}

/** @param {Clocked} clocked @param {number} seq @param {Ctx['i18n']['t']} t */
function clockWords({clocks, mode, names, chosen}, seq, t) {
  const stamp = mode && clocks.stamps.get(seq);
  if (!stamp) return '';
  const value = mode === 'lamport' ? stamp.lamport : joined(...names.map(name => `${name} ${stamp.vector[name] ?? 0}`));
  const order = clocks.order(seq, chosen);
  return [t('panels.clocks.value', {value}), order && t(`panels.clocks.${order}`)].filter(Boolean).join('; ');
}

/** @param {Ctx} ctx @param {number} seq @param {Clocked} clocked */
export function eventLine(ctx, seq, clocked) {
  const event = ctx.store.event(seq);
  if (!event) return '';
  const clock = clockWords(clocked, seq, ctx.i18n.t);
  return `${moment(event.time)}: ${whatHappens(ctx, event)}${clock && ` (${clock})`}`;
}
