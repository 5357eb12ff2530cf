/**
 * The registry of everything a person can do. One object serves the button, the key, the menu entry and the help
 * sheet: {id, label, shortcut?, enabled(ctx, target) -> true | reason key, run(ctx, target)}.
 */

import {keyOf} from './keys.js';

/** @typedef {import('../types.js').Ctx} Ctx */

/** @typedef {import('../types.js').Action} Action */

export class Actions {
  /** @param {Ctx} ctx @param {Action[]} list */
  constructor(ctx, list) {
    this.ctx = ctx;
    /** @type {Map<string, Action>} */
    this.byId = new Map(list.map(a => [a.id, a]));
    /** Told about refusals: (sentence) => void. @type {(text: string) => void} */
    this.notice = () => {};
    /** Told that something has been done. @type {() => void} */
    this.ended = () => {};
    /** Told which action has run, to report its result. @type {(id: string) => void} */
    this.report = () => {};
    /** Whether the page has switched an action off, together with its key. @type {(action: Action) => boolean} */
    this.isLocked = () => false;
    /** The groups of what has been done from this page. @type {Set<string|undefined>} */
    this.done = new Set();
  }

  list() {
    return [...this.byId.values()];
  }

  /** @param {string} id */
  get(id) {
    return this.byId.get(id);
  }

  /** @param {Action} action */
  add(action) {
    this.byId.set(action.id, action);
  }

  /** True, or the key of the reason why it would change nothing now. @param {string} id @param {any} [target] */
  enabled(id, target) {
    return this.get(id)?.enabled(this.ctx, target) ?? 'actions.why.unknown';
  }

  /** A press that is about the run takes its turn (activity.js), unless the page is leaving for another cluster.
   * @param {string} id @param {any} [target] */
  run(id, target) {
    const [action, activity] = [this.get(id), this.ctx.playhead?.activity];
    if (!action || action.group === 'page' || !activity?.isBusy || this.ctx.page?.isMoving)
      return this.runNow(id, target);
    const foreseen = action.foresee?.(this.ctx, target);
    const settle = foreseen ? this.ctx.playhead.addPending(foreseen) : () => {};
    return activity.inTurn(() => {
      settle();
      return this.runNow(id, target);
    });
  }

  /** For a step of a press that has its turn. @param {string} id @param {any} [target] */
  async runNow(id, target) {
    const action = this.get(id);
    if (!action || this.isLocked(action)) return;
    const may = action.enabled(this.ctx, target);
    if (may !== true) return this.notice(this.ctx.i18n.t(may));
    try {
      const result = await action.run(this.ctx, target);
      this.done.add(action.group);
      this.report(id);
      this.ended();
      return result;
    } catch (error) {
      this.notice(this.explain(error));
    }
  }

  /** What a refusal says, in the viewer's language where the catalogue has it. @param {any} error */
  explain(error) {
    const {i18n} = this.ctx;
    if (!error?.code) throw error;
    const key = error.code === 'offline' ? 'actions.why.offline' : `errors.${error.code}`;
    return i18n.has(key) ? i18n.t(key, error.params) : error.message;
  }

  /** The action of a key press, by its name ("ArrowLeft", "Shift+ArrowLeft", "c"). @param {KeyboardEvent} event */
  forKey(event) {
    const key = keyOf(event);
    const name = (event.shiftKey && key.length > 1 ? 'Shift+' : '') + key;
    return this.list().find(a => a.keys?.includes(name) && !this.isLocked(a));
  }
}
