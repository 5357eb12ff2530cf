/** The history of a plan's edits, for *Undo* and *Redo*. It compares the plan with its last snapshot, so it needs no code
 * for each kind of edit. Undo reverts only what an edit has changed, and keeps what other windows have changed since. */

/** The plan's own fields, and each of its parts in their order, as JSON. A part is known by its object.
 * @typedef {{fields: string, parts: Map<object, string>}} Snapshot */
/** What one press applies: each change leads `from` one snapshot `to` another. Edits of one `group` make one step.
 * @typedef {{changes: {from: Snapshot, to: Snapshot}[], group?: object}} Step */
/** @typedef {'undo'|'redo'} Direction */

const MAX_STEPS = 1000;
/** As in app/teach/classes/plan.py. */
export const MAX_PART_MINUTES = 240;
/** The key means nothing without its choices, so these fields of a part are restored together. */
const ANSWER_FIELDS = ['ask', 'choices', 'truth'];

export class PlanHistory {
  /** @type {Record<Direction, Step[]>} */ steps = {undo: [], redo: []};

  /** @param {any} plan is changed in place */
  constructor(plan) {
    this.plan = plan;
    this.latest = snapshotOf(plan);
  }

  /** Makes a step of what has changed in the plan. @param {object} [group] the last step grows if it has this group
   * @returns {Step|undefined} none if nothing has changed */
  record(group) {
    const change = this.takeChange();
    if (!change) return undefined;
    const {undo, redo} = this.steps;
    const last = undo.at(-1);
    const open = group && last?.group === group ? last.changes[0] : null;
    if (open?.from === change.to) open.from = change.from;
    else undo.push({changes: [change], group});
    if (undo.length > MAX_STEPS) undo.shift();
    redo.length = 0;
    return undo.at(-1);
  }

  /** Makes an edit that follows from an earlier step, as a part of that step, unless it has been undone.
   * @param {Step|undefined} step @param {() => void} edit */
  amend(step, edit) {
    if (!step || !this.steps.undo.includes(step)) return;
    edit();
    const change = this.takeChange();
    if (change) step.changes.unshift(change);
  }

  /** What has changed in the plan came from another window, and is no step. */
  skipChange() {
    this.takeChange();
  }

  /** Applies the next step that still changes something. @param {Direction} direction
   * @returns {{index: number}|null} the place of the part that it concerns, or -1 for the plan's own fields */
  travel(direction) {
    const steps = this.steps[direction];
    for (let step = steps.pop(); step; step = steps.pop()) {
      for (const {from, to} of step.changes) apply(this.plan, from, to);
      const change = this.takeChange();
      if (!change) continue;
      this.steps[direction === 'undo' ? 'redo' : 'undo'].push({changes: [change]});
      return {index: changedIndex(change.to, change.from)};
    }
    return null;
  }

  /** Takes a new snapshot. @returns {Step['changes'][0]|null} the way back to the one before, if they differ */
  takeChange() {
    const [from, to] = [snapshotOf(this.plan, this.latest), this.latest];
    if (from.fields === to.fields && changedIndex(from, to) < 0) return null;
    this.latest = from;
    return {from, to};
  }
}

/** @param {any} plan @param {Snapshot} [earlier] shares the texts of unchanged parts, to save memory @returns {Snapshot} */
function snapshotOf({parts, ...fields}, earlier) {
  const textOf = (/** @type {object} */ part) => {
    const [text, known] = [JSON.stringify(part), earlier?.parts.get(part)];
    return text === known ? known : text;
  };
  return {fields: JSON.stringify(fields), parts: new Map(parts.map((/** @type {object} */ it) => [it, textOf(it)]))};
}

/** Where the part is that was added, changed or moved, or where it was removed; or -1. @param {Snapshot} from @param {Snapshot} to */
function changedIndex(from, to) {
  const [before, after] = [[...from.parts.keys()], [...to.parts.keys()]];
  const differs = (/** @type {unknown} */ _, /** @type {number} */ i) =>
    before[i] !== after[i] || from.parts.get(before[i]) !== to.parts.get(after[i]);
  const longer = before.length > after.length ? before : after;
  const [first, last] = [longer.findIndex(differs), longer.findLastIndex(differs)];
  const hasMovedLater = before.length === after.length && first < last && before[first] === after[last];
  return hasMovedLater ? last : first;
}

/** Makes in the plan the changes that lead from one snapshot to another. @param {any} plan @param {Snapshot} from @param {Snapshot} to */
function apply(plan, from, to) {
  const parts = rebaseList([...from.parts.keys()], [...to.parts.keys()], plan.parts);
  for (const part of parts) {
    const [before, after] = [from.parts.get(part), to.parts.get(part)];
    if (!after || before === after) continue;
    refill(part, before ? rebasePart(JSON.parse(before), JSON.parse(after), part) : JSON.parse(after));
  }
  refill(plan, {...rebase(JSON.parse(from.fields), JSON.parse(to.fields), plan), parts});
}

/** @param {unknown} a @param {unknown} b */
const isEqual = (a, b) => JSON.stringify(a) === JSON.stringify(b);

/** `now`, with the changes between two values. Objects change field by field. @param {any} from @param {any} to @param {any} now @returns {any} */
function rebase(from, to, now) {
  if (isEqual(from, to)) return now;
  if (isEqual(from, now) || ![from, to, now].every(it => it === undefined || it?.constructor === Object)) return to;
  const names = Object.keys({...to, ...now});
  const fields = names.map(name => [name, rebase(from?.[name], to?.[name], now?.[name])]);
  return Object.fromEntries(fields.filter(([, value]) => value !== undefined));
}

/** Minutes change by their difference, because hiding a step shortens a part. @param {any} from @param {any} to @param {any} now */
function rebasePart(from, to, now) {
  const part = {...rebase(from, to, now)};
  part.minutes = Math.max(1, Math.min(MAX_PART_MINUTES, now.minutes + to.minutes - from.minutes));
  if (!isEqual(from.hide, now.hide)) part.hide = rebaseList(from.hide ?? [], to.hide ?? [], now.hide ?? []);
  if (ANSWER_FIELDS.some(name => !isEqual(from[name], to[name])))
    for (const name of ANSWER_FIELDS) part[name] = to[name];
  return part;
}

/** `now`, with the items that were added, removed or moved between two lists.
 * @template T @param {T[]} from @param {T[]} to @param {T[]} now @returns {T[]} */
function rebaseList(from, to, now) {
  const kept = from.filter(it => to.includes(it));
  const hasMoved = to.filter(it => from.includes(it)).some((it, i) => it !== kept[i]);
  const [order, others] = hasMoved ? [[...to], now] : [[...now], to];
  for (const [i, item] of others.entries())
    if (!order.includes(item)) order.splice(order.indexOf(others[i - 1]) + 1, 0, item);
  return order.filter(it => (from.includes(it) === to.includes(it) ? now : to).includes(it));
}

/** Gives an object other fields. It stays the same object, so that a part stays chosen and keeps the focus.
 * @param {any} target @param {object} fields */
export function refill(target, fields) {
  for (const name of Object.keys(target)) delete target[name];
  return Object.assign(target, fields);
}
