/** Where a diagram's parts lie, in pixels. Time runs to the right if that fits, and otherwise downwards. */

/** @import {Diagram, Span} from '../types.js' */
/** @typedef {[number, number]} Point */
/** By its centre. @typedef {{x: number, y: number, width: number, height: number}} Box */
/** `notes` has the width of what stands beside each event, and `head` that of the lanes' names. `tail` is kept free after the last event.
 * Time runs the same way in all diagrams of a `run`.
 * @typedef {{width: number, notes: Map<string, number>, head: number, tail?: number, isAcross?: boolean, run?: Diagram[]}} Room */

export const RADIUS = 14;
const NOTE_HEIGHT = 28,
  HEAD_HEIGHT = 52;
/** Where time runs downwards, a wider note may have to stand under its event. */
const SHORT_NOTE = 44;
/** The least distance between two columns, the most, and the least between two events of a lane. */
const STEP = 34,
  LONGEST_STEP = 104,
  GAP = 58;
const LANE_ACROSS = 96,
  LANE_DOWN = 150,
  LEAST_LANE_DOWN = 56;
/** With more messages than this, everything is farther apart. */
const CROWD = 7,
  ROOMIER = 1.3;
const BENDS = [0, 22, -22, 40, -40, 60, -60];
const SAMPLES = 40;

/** The time of each column. Columns keep their order, and are only as far apart as their events need.
 * @param {Diagram} diagram @param {(one: string, next: string) => number} gapOf */
function columnsOf({processes}, gapOf) {
  /** @type {Map<number, number>} */ const times = new Map();
  const columns = new Set(processes.flatMap(it => it.events.map(({at}) => at)));
  let last = -STEP;
  for (const column of [...columns].sort((a, b) => a - b)) {
    const needed = processes.map(({events}) => {
      const i = events.findIndex(({at}) => at === column);
      return i > 0 ? (times.get(events[i - 1].at) ?? 0) + gapOf(events[i - 1].id, events[i].id) : 0;
    });
    last = Math.max(last + STEP, ...needed);
    times.set(column, last);
  }
  return {times, length: Math.max(0, last)};
}

/** @param {Point} from @param {Point} to @param {number} bend @returns {Point[]} */
function curve([x1, y1], [x2, y2], bend) {
  const length = Math.hypot(x2 - x1, y2 - y1) || 1;
  return Array.from({length: SAMPLES + 1}, (_, i) => {
    const share = (RADIUS + ((length - 2 * RADIUS - 2) * i) / SAMPLES) / length;
    const off = (4 * bend * share * (1 - share)) / length;
    return [x1 + (x2 - x1) * share - (y2 - y1) * off, y1 + (y2 - y1) * share + (x2 - x1) * off];
  });
}

/** @param {Box} a @param {Box} b */
const overlap = (a, b) =>
  Math.max(0, (a.width + b.width) / 2 - Math.abs(a.x - b.x)) *
  Math.max(0, (a.height + b.height) / 2 - Math.abs(a.y - b.y));

/** @template T @param {T[]} choices @param {(choice: T) => number} costOf the first of the cheapest */
function cheapest(choices, costOf) {
  const costs = choices.map(costOf);
  return choices[costs.indexOf(Math.min(...costs))];
}

/** The transform that puts an arrow's head on its end. @param {Point[]} points */
export function headOf(points) {
  const [[x1, y1], [x2, y2]] = points.slice(-2);
  return `translate(${x2} ${y2}) rotate(${(Math.atan2(y2 - y1, x2 - x1) * 180) / Math.PI})`;
}

export class Geometry {
  /** @param {Diagram} diagram @param {Room} room */
  constructor(diagram, {width, notes, head, tail = 0, isAcross, run = []}) {
    const {processes, arrows = []} = diagram;
    const noteOf = (/** @type {string} */ id) => notes.get(id) ?? 0;
    const widest = Math.max(0, ...notes.values());
    const margin = Math.max(GAP * 0.7, widest / 2 + 4);
    const all = [diagram, ...run].map(it =>
      columnsOf(it, (one, next) => Math.max(GAP, (noteOf(one) + noteOf(next)) / 2 + 8)),
    );
    const [across] = all;
    /** In a run, a cut needs no room for handles. */
    this.isRun = run.length > 0;
    const around = head + 2 * margin + tail;
    this.isDown =
      !isAcross && all.some(it => around + it.length > width) && processes.length * LEAST_LANE_DOWN <= width;
    const {times, length} = this.isDown ? columnsOf(diagram, one => GAP + (noteOf(one) > SHORT_NOTE ? 20 : 0)) : across;
    const room = arrows.length > CROWD ? ROOMIER : 1;
    const longest = Math.min(width - around, room * LONGEST_STEP * (times.size - 1));
    const stretch = this.isDown ? room : Math.max(1, longest / (length || 1));
    /** When the lanes begin and end, and how far they are apart. */
    this.start = this.isDown ? HEAD_HEIGHT : head;
    const first = this.start + (this.isDown ? GAP * 0.7 : margin);
    this.end = first + length * stretch + (this.isDown ? GAP : margin);
    this.pitch = this.isDown ? Math.min(LANE_DOWN, width / processes.length) : room * LANE_ACROSS;
    const corner = this.point(this.end + tail, processes.length - 0.5);
    this.width = corner[0];
    this.height = corner[1];
    /** Of each lane's events. */
    this.times = processes.map(({events}) => events.map(({at}) => first + (times.get(at) ?? 0) * stretch));
    this.dots = Object.fromEntries(
      processes.flatMap(({events}, lane) => events.map(({id}, i) => [id, this.point(this.times[lane][i], lane)])),
    );
    this.arrows = arrows.map(({start, end}) => this.route(start, end));
    /** @type {Box[]} */
    this.taken = Object.values(this.dots).map(([x, y]) => ({x, y, width: 2 * RADIUS, height: 2 * RADIUS}));
    this.notes = Object.fromEntries([...notes].map(([id, size]) => [id, this.beside(this.dots[id], size)]));
  }

  /** @param {number} time @param {number} lane @returns {Point} */
  point(time, lane) {
    const side = (lane + 0.5) * this.pitch;
    return this.isDown ? [side, time] : [time, side];
  }

  /** An arrow bends around the events in its way, since it would seem to end there. @param {string} start @param {string} end */
  route(start, end) {
    const others = Object.entries(this.dots).filter(([id]) => id !== start && id !== end);
    const isOnOneLane = this.dots[start][this.isDown ? 0 : 1] === this.dots[end][this.isDown ? 0 : 1];
    const isBlocked = (/** @type {Point} */ [x, y]) =>
      others.some(([, dot]) => Math.hypot(dot[0] - x, dot[1] - y) < RADIUS + 7);
    const curves = BENDS.slice(Number(isOnOneLane)).map(bend => curve(this.dots[start], this.dots[end], bend));
    return cheapest(curves, points => points.filter(isBlocked).length);
  }

  /** Takes the place that hides least. @param {Point[]} centres the best first @param {number} width @param {number} height @param {Point[]} [own] an arrow that it may lie on */
  place(centres, width, height, own) {
    const others = this.arrows.filter(it => it !== own).flat();
    const costOf = (/** @type {Box} */ box) =>
      this.taken.reduce((sum, it) => sum + 5 * overlap(box, it), 0) +
      15 * others.filter(([x, y]) => overlap(box, {x, y, width: 6, height: 6})).length +
      2 * height * Math.max(0, width / 2 - box.x, box.x + width / 2 - this.width);
    const boxes = centres.map(([x, y]) => ({x, y, width, height}));
    const best = cheapest(boxes, costOf);
    this.taken.push(best);
    return best;
  }

  /** A note touches its event, so that it cannot be taken for another's. @param {Point} point @param {number} width @param {number} [height] */
  beside([x, y], width, height = NOTE_HEIGHT) {
    const [dx, dy] = [RADIUS + width / 2, RADIUS + height / 2];
    const slide = Math.max(0, Math.min(width / 2 - RADIUS - 6, this.isDown ? (this.pitch - width) / 2 : width));
    /** @type {Point[]} */
    const sides =
      this.isDown && width + 2 * RADIUS < this.pitch
        ? [dx, -dx].map(by => [2 * x < this.width - 1 ? x - by : x + by, y])
        : [];
    const outwards = 2 * y > this.height + 1 ? 1 : -1;
    const rows = this.isDown ? [y + dy] : [y + outwards * dy, y - outwards * dy];
    const above = [0, -slide, slide].flatMap(by => rows.map(row => /** @type {Point} */ ([x + by, row])));
    return this.place([...sides, ...above], width, height);
  }

  /** For an arrow's name, on the arrow and off the lanes. @param {number} index @param {number} width @param {number} height */
  onArrow(index, width, height) {
    const points = this.arrows[index];
    const offLane = (/** @type {Point} */ point) =>
      Math.abs((point[this.isDown ? 0 : 1] % this.pitch) - this.pitch / 2);
    const centres = [20, 16, 24, 12, 28, 8, 32].map(i => points[i]);
    const free = centres.filter(it => offLane(it) > RADIUS);
    return this.place(free.length ? free : centres, width, height, points);
  }

  /** A span that meets later ones is wider than they are. @param {Span[]} spans @param {number} index @returns {Box} */
  around(spans, index) {
    const [time, side] = this.isDown ? [1, 0] : [0, 1];
    const [from, to] = [this.dots[spans[index].start], this.dots[spans[index].end]];
    const meets = (/** @type {Span} */ {start, end}) =>
      this.dots[start][side] === from[side] && this.dots[start][time] <= to[time] && from[time] <= this.dots[end][time];
    const size = 2 * RADIUS + 8 + 8 * spans.slice(index + 1).filter(meets).length;
    return {
      x: (from[0] + to[0]) / 2,
      y: (from[1] + to[1]) / 2,
      width: to[0] - from[0] + size,
      height: to[1] - from[1] + size,
    };
  }

  /** A span's name lies within it, near its start. Beside it, it would seem to name an arrow. @param {Span} span @param {number} width of its words */
  onSpan({start, end}, width) {
    // An arrival that is held back has a note only in other frames.
    this.taken = this.taken.filter(it => it !== this.notes[start]);
    return this.place(curve(this.dots[start], this.dots[end], 0), width + 4, 20);
  }

  /** The times between which a cut has so many events of a lane before it. @param {number} lane @param {number} count */
  gap(lane, count) {
    const clear = GAP / 2 - 1;
    return [
      (this.times[lane][count - 1] ?? this.start - 14) + clear,
      (this.times[lane][count] ?? this.end + 14) - clear,
    ];
  }

  /** Where a cut crosses each lane. It is straight if `like` can be. @param {number[]} counts @param {number[]} [like] */
  crossings(counts, like = counts) {
    const gaps = like.map((count, lane) => this.gap(lane, count));
    const straight = (Math.max(...gaps.map(it => it[0])) + Math.min(...gaps.map(it => it[1]))) / 2;
    const isInstant = (/** @type {number[]} */ times, /** @type {number} */ lane) =>
      times.every((time, i) => (i < counts[lane] ? straight - time : time - straight) > RADIUS);
    if (this.isRun && this.times.every(isInstant)) return counts.map(() => straight);
    return counts.map((count, lane) => {
      const [from, to] = this.gap(lane, count);
      return Math.max(from, Math.min(to, straight));
    });
  }

  /** A cut's path, and the area before it. It is straight between lanes, so that it crosses an arrow at most once there.
   * @param {number[]} counts @param {number[]} [like] */
  cut(counts, like) {
    const at = (/** @type {number} */ time, /** @type {number} */ lane) => this.point(time, lane).join(' ');
    const [last, edge] = [counts.length - 1, 0.42];
    const points = this.crossings(counts, like).flatMap((time, lane) => [
      at(time, lane - (lane ? 0.2 : edge)),
      at(time, lane + (lane < last ? 0.2 : edge)),
    ]);
    const line = `M${points.join('L')}`;
    return {line, area: `${line}L${at(this.start, last + edge)}L${at(this.start, -edge)}Z`};
  }
}
