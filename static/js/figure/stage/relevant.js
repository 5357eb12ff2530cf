/**
 * Which messages a beat shows. Its picture rests on those that its sentence is about. Any other one is seen only if it
 * arrives before that rest, so that none is left standing in the air, and none vanishes in mid-flight.
 */

import {bodyOf} from '../../core/events.js';
import {isCopyOf} from './touchable.js';
import {isDirected} from './shot.js';
import {ends, namesOf} from './direction.js';

/** @import {Ctx, Message} from '../../types.js' */
/** @import {Shot} from './shot.js' */
/** @typedef {Pick<import('./messages.js').Figure, 'm'|'glyph'|'dead'|'waiting'>} Candidate */

/** @template {Candidate} T @param {T[]} figures @param {Ctx} ctx @param {number} time
 * @param {(figure: T) => boolean} isChosen whether somebody points at it or follows it @returns {T[]} */
export function relevantOf(figures, ctx, time, isChosen) {
  const {shot, store} = ctx;
  if (shot?.isArranging || shot?.lost) return touchable(figures, ctx);
  const restsAt = shot?.restsAt;
  if (!shot || restsAt === undefined) return figures;
  const subject = new Set(isDirected(shot) ? inLesson(figures, shot, store) : inStory(figures, shot, store));
  const lasting = isDirected(shot)
    ? []
    : withoutCopies(
        figures.filter(it => isLasting(it, ctx)),
        ctx,
      );
  const passes = (/** @type {T} */ {m, dead}) => time < restsAt && (dead || m.arrives <= restsAt);
  return figures.filter(
    figure => subject.has(figure) || lasting.includes(figure) || passes(figure) || isChosen(figure),
  );
}

/** @param {Candidate} figure */
const isRoutine = ({glyph}) => Boolean(glyph.small);

/** What a crashed server has sent stays in sight, and so does what is held. @param {Candidate} figure @param {Ctx} ctx */
function isLasting(figure, {playhead}) {
  const {m, dead} = figure;
  return !dead && !isRoutine(figure) && (m.held || playhead?.shown.view?.nodes[m.src]?.status === 'crashed');
}

/** @template {Candidate} T @param {T[]} figures @param {Ctx} ctx */
const withoutCopies = (figures, ctx) =>
  figures.filter(({m, dead}) => !figures.some(it => it.dead === dead && it.m.id < m.id && isCopyOf(ctx, m, it.m)));

/** All that is in flight, each thing once. Heartbeats are shown where there is nothing else.
 * @template {Candidate} T @param {T[]} figures @param {Ctx} ctx */
function touchable(figures, ctx) {
  const isTold = (/** @type {T} */ {m}) => ctx.shot?.lost?.includes(m.id);
  const present = figures.filter(it => isTold(it) || ctx.playhead.shown.view?.messages[it.m.id]);
  const news = present.filter(it => !isRoutine(it) || isTold(it));
  return withoutCopies(news.length || !ctx.shot?.isArranging ? news : present, ctx);
}

/** The wave of the worded message, and what waits at a paused node. A sentence that no story has written may be about
 * anything but routine. @param {Candidate[]} figures @param {Shot} shot @param {Ctx['store']} store */
function inStory(figures, {message, traffic}, store) {
  const sent = message ? store.event(message) : undefined;
  if (sent?.kind !== 'send')
    return figures.filter(figure => !isRoutine(figure) && (traffic === 'news' || figure.waiting));
  const {type, dst} = bodyOf.send(sent);
  const isSentAlong = (/** @type {Message} */ m) => m.type === type && m.src === sent.node && m.sent === sent.time;
  const joins = (/** @type {Candidate} */ {m, glyph}) => glyph.reply && m.type === type && m.dst === dst;
  return figures.filter(it => isSentAlong(it.m) || (!isRoutine(it) && (joins(it) || it.waiting)));
}

/** The messages that a step names, else those of the nodes that it lights. Heartbeats count only if it names no others.
 * A question keeps all that its answer may depend on. @param {Candidate[]} figures @param {Shot} shot @param {Ctx['store']} store */
function inLesson(figures, {focus, named, lit, traffic}, store) {
  const [types, links] = ['message', 'link'].map(kind => namesOf([...focus, ...named], kind));
  const isNamed = (/** @type {Candidate} */ {m}) =>
    types.includes(m.type) || links.some(link => `${ends(link)}` === `${m.src},${m.dst}`);
  const news = figures.filter(figure => !isRoutine(figure));
  const once = news.filter(({m}) => !repeats(m, news, store));
  const isAlive = (/** @type {Candidate} */ {dead}) => !dead;
  const spoken = once.some(it => isNamed(it) && isAlive(it)) ? once.filter(isNamed) : figures.filter(isNamed);
  const isLit = (/** @type {Candidate} */ {m}) => !lit || lit.includes(m.src) || lit.includes(m.dst);
  const others = traffic === 'question' ? once : once.filter(it => isLit(it) && (it.dead || !spoken.some(isAlive)));
  return [...spoken, ...others];
}

/** Whether a heartbeat's timer has sent it while an older one of its type is still on the same link.
 * @param {Message} m @param {Candidate[]} figures @param {Ctx['store']} store */
function repeats(m, figures, store) {
  const isAhead = (/** @type {Candidate} */ {m: it, dead}) =>
    !dead && it.id < m.id && it.type === m.type && it.src === m.src && it.dst === m.dst;
  const cause = figures.some(isAhead) && store.event(store.event(m.id)?.cause ?? 0);
  return cause && cause.kind === 'timeout' && bodyOf.timeout(cause).timer === 'heartbeat';
}
