/** The key and the button that read out the present situation, wherever a page has a figure. */

import {announce} from '../core/announcer.js';
import {button, h, text} from '../core/dom.js';
import {isShellOpen, isShortcut, isWithAlt, keyOf} from '../core/keys.js';

/** @import {I18n} from '../types.js' */
/** A stage, and the caption that is shown with it.
 * @typedef {{stage: import('./stage-types.js').LiveStage, words: string}} Captioned */

/** @type {Set<Asking>} */ const askings = new Set();

/** A screen reader keeps plain letters for itself, so the key also works with Alt. Of several figures, the one nearest to
 * the focus answers. @param {KeyboardEvent} e */
function onKey(e) {
  if (!isWithAlt(e, 'w') && !(keyOf(e).toLowerCase() === 'w' && isShortcut(e) && !isShellOpen())) return;
  const shown = [...askings].filter(one => !one.isHidden);
  for (let around = document.activeElement; around; around = around.parentElement) {
    const near = shown.filter(({root}) => around?.contains(root));
    if (!near.length) continue;
    e.preventDefault();
    return void (near.find(({root}) => root.getBoundingClientRect().bottom > 0) ?? near[0]).read();
  }
}

export class Asking {
  /** @param {Element} root the figure @param {I18n} i18n @param {() => Captioned[]} stages */
  constructor(root, i18n, stages) {
    this.root = root;
    this.i18n = i18n;
    this.stages = stages;
    this.button = button('button until-focused', () => this.read());
    /** For those who magnify: what the button has read out, for as long as it has the focus. */
    this.card = h('p', {class: 'card situation', 'aria-hidden': 'true'});
    this.button.addEventListener('blur', () => this.card.remove());
    for (const old of askings) if (old.root === root) askings.delete(old);
    askings.add(this);
    addEventListener('keydown', onKey, {capture: true});
  }

  remove() {
    askings.delete(this);
  }

  /** A class's slide hides the stage. */
  get isHidden() {
    return !this.root.getClientRects().length || getComputedStyle(this.root).visibility === 'hidden';
  }

  draw() {
    text(this.button, this.i18n.t('story.present'));
  }

  async read() {
    const {i18n} = this;
    const loaded = await Promise.all([import('./narrator/present.js'), i18n.more('access')]).catch(() => null);
    if (!loaded) return announce(i18n.t('stage.connection.failed'));
    const said = this.stages()
      .filter(({stage}) => stage.root.clientWidth)
      .map(({stage: {ctx, board, inWords, remarks}, words}) => {
        const {shown} = ctx.playhead;
        if (!board) return loaded[0].presentInWords(ctx, shown, null, `${inWords}. ${words}`);
        return loaded[0].presentInWords(ctx, shown, board.read(shown, true), words, remarks);
      })
      .join(' ');
    announce(said);
    if (document.activeElement !== this.button) return;
    text(this.card, said);
    this.button.after(this.card);
  }
}
