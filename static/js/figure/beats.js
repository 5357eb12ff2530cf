/** A step is told in beats. Its own caption is the first, and the shown event decides which one it is. */

/** @import {Beat, Said} from '../types.js' */
/** A class's steps have another kind of question. @typedef {Omit<import('../types.js').Step, 'predict'>} Step */
/** @typedef {{seq: number, time: number}} Moment */

/** With one of these in focus, the other nodes and clients are dimmed. */
const DIMMING = ['node', 'client', 'link'];
const TIMERS = /timer|\brings?\b|定时器|圆环/i;
/** Side facts, which a board or a panel prints only in a step that speaks of them. */
const TOPICS = Object.entries({
  watermark: /watermark|dashed|水位|虚线/i,
  flush: /flush|disk|刷盘|磁盘/i,
  epoch: /epoch|纪元/i,
  isr: /\bISR\b/,
  controller: /controller|控制器/i,
  lock: /\block|锁/i,
  servers: /"node"|server|connect|服务器|连接/i,
  state: /value|execut|appl|state|data|\bread|znode|tree|值|执行|状态|数据|读/i,
  session: /session|ephemeral|会话|临时/i,
  stat: /fields|字段/i,
  era: /\bterms?\b|epoch|ballot|任期|纪元/i,
  followers: /follow|miner|跟随|矿工/i,
  order: /zxid|newe|olde|较新|更新|最新|旧/i,
  promise: /promis|承诺/i,
  choice: /must|report|\bfind|found|free|adopt|highest|instead|want|必须|报告|得知/i,
  reason: /\blogs?\b|\bentr(y|ies)|\bown\b|itself|日志|自己/i,
  key: /dash|frame|\bred\b|✓|\btick|\bknow|told|confirmation|last entr|虚线|红/i,
  arrival: /arriv|\bway\b|flight|arrow|到达|路上|箭头/i,
});

/** Of the whole step, so that nothing comes and goes with its sentences. @param {Step} step */
function topicsOf({caption, beats, after}) {
  const words = JSON.stringify([caption, beats?.map(beat => beat.caption), after]);
  return TOPICS.flatMap(([topic, pattern]) => (pattern.test(words) ? [topic] : []));
}

/** @param {Step} step @param {number} seq @returns {Beat} */
export const beatAt = (step, seq) => step.beats.findLast(({start}) => start.seq <= seq) ?? step;

/** The last moment before the next sentence's event, which could make this one false.
 * @param {Moment} start of a sentence @param {Moment} next @param {{seqAt: (time: number) => number}} store @returns {Moment} */
export const justBefore = (start, next, store) =>
  next.time > start.time ? {seq: store.seqAt(next.time - 1), time: next.time - 1} : next;

/** Where a beat rests until it has been read. One that no words follow stays at the step's end.
 * @param {Step} step @param {Beat} beat @param {{seqAt: (time: number) => number}} store */
export function restOf(step, beat, store) {
  const next = step.beats[step.beats.indexOf(beat) + 1]?.start;
  return next || step.after.en.length ? justBefore(beat.start, next ?? step.end, store) : step.end;
}

/** What the stage shows while these words are said. @param {Step} step @param {Beat} beat @param {Said['en']} words
 * @param {boolean} isOver whether the step has ended: who is to solve a challenge looks at everybody
 * @param {boolean} [isAsked] whether its question is open
 * @returns {import('./stage/direction.js').Direction} */
export const directionOf = (step, {focus, hide}, words, isOver, isAsked = false) => ({
  focus: isOver && step.challenge ? focus.filter(([kind]) => !DIMMING.includes(kind)) : focus,
  named: words.flatMap(part => (typeof part === 'string' ? [] : [[part[1], part[2]]])),
  vectors: words
    .join(' ')
    .match(/\d+(\u00a0\d+)+/g)
    ?.map(it => it.replaceAll('\u00a0', ' ')),
  hide: isAsked ? [...hide, ...(step.concealed ?? [])] : hide,
  asks: 'predict' in step && Boolean(step.predict),
  namesTimers: TIMERS.test(words.flat().join(' ')),
  topics: topicsOf(step),
  since: step.start.seq,
  prefersBoard: step.panel === 'logs',
  hasPanel: Boolean(step.panel) && step.panel !== 'logs',
});
