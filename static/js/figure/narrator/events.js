/** The remarks about events: one or two short sentences, in the words of the rules that fired. */

import {isChangedClaim} from '../../core/claims.js';
import {isBefore} from '../../core/laws.js';
import {isOf} from '../../core/steps.js';
import {KIND_WEIGHT, WORTH_TELLING, reasonsToTell, weightOf, weightiestReason} from '../stage/weight.js';
import {partsOf, sourceOf} from '../stage/wording.js';

/** @import {Ctx, Event as TraceEvent} from '../../types.js' */
/** @import {Moment, Remark} from './remarks.js' */

/** The number of events before the shown one that are searched for one that is worth telling. */
export const LOOK_BACK_EVENTS = 240;

/** A scenario's sentence, or a broken law. @param {TraceEvent} event */
const isGrave = ({kind}) => KIND_WEIGHT[kind] >= KIND_WEIGHT.say;

/** While time runs: the news by weight, and then earlier events, the latest first. While it stands: the event on screen, or
 * one before it that says more. @param {Ctx} ctx @param {Moment} moment @returns {Remark[]} */
export function eventRemarks(ctx, moment) {
  const {event, live, playing, since} = moment;
  const isOwn = !playing && event && concerns(ctx, event);
  if (isOwn && (!live || event.why.length)) return [remarkOn(ctx, event)];
  const recent = standing(ctx, moment, it => it.kind === 'restart' || weightOf(it, ctx.lenses) >= WORTH_TELLING);
  const rank = (/** @type {TraceEvent} */ it) =>
    playing && it.seq > since ? (it.kind === 'say' ? Number.MAX_VALUE : weightOf(it, ctx.lenses)) : -1;
  return [...recent.sort((a, b) => rank(b) - rank(a)), ...(isOwn ? [event] : [])].map(it => remarkOn(ctx, it));
}

/** The events that are told even to somebody who wants the situation. @param {Ctx} ctx @param {Moment} moment */
export const graveNews = (ctx, moment) =>
  standing(ctx, moment, it => it.seq > moment.since && isGrave(it)).map(it => remarkOn(ctx, it));

/** A scenario's first sentence, while the story that begins with it is still to come.
 * @param {Ctx} ctx @param {Moment} moment @returns {Remark|undefined} */
export function prelude(ctx, {time, seq, live, isScripted, isStepping}) {
  const {store, story, playhead} = ctx;
  const tellsStories = story && !story.led && !story.events && playhead.paced && playhead.mayDrive;
  if (time || !live || !isScripted || isStepping || !tellsStories || store.transport.story?.holds) return undefined;
  const said = store.range(1, seq).find(({kind}) => kind === 'say');
  return said && {...remarkOn(ctx, said), isPrelude: true};
}

/** The recent events whose words still hold, the latest first. A scenario's sentence ends all before it, and a restart
 * may have made the words of any light one false.
 * @param {Ctx} ctx @param {Moment} moment @param {(event: TraceEvent) => boolean} isWorthTelling */
function standing(ctx, {seq, told}, isWorthTelling) {
  const first = Math.max(1, seq - LOOK_BACK_EVENTS);
  const events = [...(told && told.seq < first ? [told] : []), ...ctx.store.range(first, seq)];
  const worthy = events.filter(it => isWorthTelling(it) && concerns(ctx, it));
  const [said, restart] = ['say', 'restart'].map(kind => worthy.findLastIndex(it => it.kind === kind));
  return worthy.filter((it, i) => i >= said && (i >= restart || isGrave(it))).reverse();
}

/** Whether an event is of this stage's service, or of the machines and the network; a broken law only where the stage
 * shows laws. @param {Ctx} ctx @param {TraceEvent} event */
function concerns({store, lens, playhead, narrator}, event) {
  if (event.kind === 'say' && (isChangedClaim(store) || narrator?.script)) return false; // a class's script says it
  if (event.kind === 'violation' && (lens.hidesLaws || isBefore(playhead, event.seq))) return false;
  return isOf(event, [lens.service, lens.client]);
}

/** @param {Ctx} ctx @param {TraceEvent} event @returns {Remark} */
function remarkOn(ctx, event) {
  const topic = `${ctx.store.branch} ${event.seq}`;
  return {topic, key: topic, event, speech: () => speechOn(ctx, event)};
}

/** @param {Ctx} ctx @param {TraceEvent} event @returns {import('./speech.js').Speech} */
function speechOn(ctx, event) {
  const {reasons} = reasonsToTell(event, ctx.lenses);
  return {
    kind: 'event',
    parts: partsOf(ctx, event, reasons),
    brief: reasons.length > 1 ? partsOf(ctx, event, [weightiestReason(event, reasons, ctx.lenses)]) : undefined,
    source: sourceOf(ctx, event, reasons),
    service: event.service,
  };
}
