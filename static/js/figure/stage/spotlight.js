/** What a step is about stands out on the stage: the rest is dimmed. Words that are pointed at go before. */

/** @typedef {[kind: string, names: string[]][]} Objects */

/** The nodes and clients that these objects are or connect. @param {Objects} objects */
export const endpointsOf = objects =>
  new Set(
    objects.flatMap(([kind, names]) =>
      kind === 'node' || kind === 'client' ? names : kind === 'link' ? names.flatMap(ends) : [],
    ),
  );

/** Those stand out in a picture; none: all look as always. @param {Element} root @param {Set<string>} lit */
export function light(root, lit) {
  root.toggleAttribute('data-spot', lit.size > 0);
  for (const el of root.querySelectorAll('[data-node], [data-label-of]')) {
    const {node, labelOf} = /** @type {any} */ (el).dataset;
    el.toggleAttribute('data-lit', lit.has(node ?? labelOf));
  }
}

export class Spotlight {
  /** @param {import('../../types.js').Ctx & {stages?: import('../stages.js').Stages}} ctx @param {HTMLElement} root holds the stages */
  constructor(ctx, root) {
    this.ctx = ctx;
    this.root = root;
    this.everyFrame = true;
    /** @type {Objects} */ this.focus = [];
    /** @type {Objects|null} */ this.pointed = null;
    this.shown = '';
    /** Those that were lit or dimmed: a board's cells come and go. @type {Element[]} */ this.figures = [];
    this.linked = false;
  }

  /** @param {Objects} objects */
  aim(objects) {
    this.focus = objects;
    this.pointed = null;
    this.ctx.playhead.changed({hover: true});
  }

  /** @param {Objects|null} objects */
  point(objects) {
    this.pointed = objects;
    this.ctx.playhead.changed({hover: true});
  }

  /** @param {import('../../types.js').Shown} shown */
  draw(shown) {
    const objects = this.pointed ?? this.focus;
    const types = new Set(objects.flatMap(([kind, names]) => (kind === 'message' ? names : [])));
    const links = objects.flatMap(([kind, names]) => (kind === 'link' ? names : []));
    this.light(endpointsOf(objects));
    const flying = Object.values(shown.view?.messages ?? {});
    const found = flying
      .filter(m => types.has(m.type) || links.some(link => ends(link)[0] === m.src && ends(link)[1] === m.dst))
      .map(m => m.id);
    this.ctx.journey.pointed = this.pointed && (types.size || links.length) ? new Set(found) : null;
    const [src, dst] = this.pointed && links.length ? ends(links[0]) : ['', ''];
    if (this.pointed || this.linked)
      for (const {stage} of this.ctx.stages?.parts ?? []) stage.hovered = src && dst ? {src, dst} : null;
    this.linked = Boolean(src);
  }

  /** Which endpoints stand out; none: all look as always. @param {Set<string>} lit */
  light(lit) {
    const key = [...lit].join();
    const figures = this.root.querySelectorAll('[data-node], [data-label-of]');
    if (key === this.shown && (!key || [...figures].every((el, i) => el === this.figures[i]))) return;
    this.shown = key;
    this.figures = [...figures];
    light(this.root, lit);
  }
}

/** @param {string} link */
function ends(link) {
  return link.split('->').map(end => end.trim());
}
