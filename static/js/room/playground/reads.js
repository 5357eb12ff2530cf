/** The playground's verdict, which opens a button for each possible read. */

import {button, h, replace, set, text} from '../../core/dom.js';
import {possibleReads} from '../../figure/row/verdict.js';
import {mountDrop} from '../../pages/frame.js';
import {survivalOf} from './formula.js';

/** @import {Facts} from '../../figure/row/facts.js' */
/** @import {Shot} from '../../figure/row/shot.js' */

export class Reads {
  /** @param {import('./playground.js').Playground} playground */
  constructor(playground) {
    this.playground = playground;
    this.verdict = h('span');
    this.repairs = h('small');
    this.help = h('p', {id: 'pg-help'});
    this.strip = h('div', {class: 'pg-strip', role: 'group', 'aria-labelledby': 'pg-help'});
    this.notes = h('p', {class: 'pg-notes'});
    /** @type {HTMLElement} */ this.card = h('div', {class: 'card drop-panel'}, [this.help, this.strip, this.notes]);
    /** @type {HTMLDetailsElement} */
    this.el = h('details', {class: 'drop pg-reads'}, [h('summary', {}, [this.verdict, this.repairs]), this.card]);
    mountDrop(this.el);
  }

  /** Before a vote and beside its question, it does not say which reads are stale. @param {Facts} facts @param {Shot} shot */
  draw(facts, {servers, verdict}) {
    const {scene, settings, replicas, read, policy} = facts;
    const {t} = this.playground.ctx.i18n;
    const {all, possible, stale} = possibleReads(facts);
    const notes = [...survivalOf(settings, scene.members.length, t), t('playground.key', {key: settings.key})];
    text(this.verdict, verdict?.text ?? t('playground.reads'));
    set(this.verdict, {'data-tone': verdict?.tone ?? ''});
    text(this.repairs, policy?.readRepair ? t('playground.repairs') : '');
    text(this.help, t('playground.choose'));
    text(this.notes, notes.join(' '));
    replace(this.strip, all.join(' '), () => all.map(ids => this.setButton(ids, replicas)));
    for (const [i, ids] of all.entries()) {
      const el = this.strip.children[i];
      const isStale = Boolean(verdict) && stale.includes(ids);
      const name = t(isStale ? 'playground.set.stale' : 'playground.set', {nodes: ids});
      const isLast = read?.outcome === 'ok' && ids.every(id => read.quorum.includes(id));
      set(el, {'aria-label': name, title: name, 'aria-disabled': !possible.includes(ids), 'aria-current': isLast});
      el.classList.toggle('stale', isStale);
      text(el.lastChild, isStale ? t('playground.stale') : '');
      for (const [k, id] of replicas.entries())
        set(el.firstChild.children[k], {'data-tone': ids.includes(id) && servers.find(it => it.id === id)?.tone});
    }
  }

  /** @param {string[]} ids @param {string[]} replicas */
  setButton(ids, replicas) {
    const press = () => {
      if (el.getAttribute('aria-disabled') === 'true') return this.playground.refuse('apart');
      this.el.open = false; // it covers the picture
      this.el.querySelector('summary')?.focus();
      this.playground.play(() => ({read: ids}));
    };
    const dots = replicas.map(() => h('i'));
    const el = button('button', press, [h('span', {}, dots), h('small')], {'data-set': ids.join(' ')});
    return el;
  }
}
