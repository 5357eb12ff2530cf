/** The Code tab: the protocol's real source, the handler that just ran, and the rule's sentence beside it. */

import {html, nothing, render} from '../../../vendor/lit-html/lit-html.js';
import {lastEventAt} from './changes.js';
import {codeLine} from './codelines.js';
import {mutantsInForce} from './mutants.js';
import {reasons} from '../../figure/stage/sentences.js';
import {h} from '../../core/dom.js';
import {sourceOf, codeThatRan} from './source.js';
import {whileVisible} from './visible.js';

/** @typedef {import('../../types.js').Ctx} Ctx */
/** @typedef {import('../../types.js').Event} Event */
/** @typedef {import('../../types.js').Shown} Shown */
/** @typedef {import('./source.js').Source} Source */

/** @param {HTMLElement} root @param {Ctx} ctx */
export function mountCode(root, ctx) {
  root.classList.add('p-panel', 'p-code-panel');
  const page = new CodePage(root, ctx, () => draw());
  const draw = whileVisible(root, shown => page.draw(shown));
  return {draw};
}

class CodePage {
  /** @param {HTMLElement} root @param {Ctx} ctx @param {() => void} again */
  constructor(root, ctx, again) {
    this.ctx = ctx;
    this.again = again;
    this.head = root.appendChild(h('div'));
    this.body = root.appendChild(h('div', {class: 'p-code p-code-whole', tabindex: 0}));
    this.place = '';
  }

  /** @param {Shown} shown */
  draw(shown) {
    const event = this.eventFor(shown);
    const service = event?.service && event.service in this.ctx.store.services ? event.service : this.ctx.lens.service;
    const source = sourceOf(this.ctx.i18n.wordsOf(service), this.again);
    render(this.heading(source, event), this.head);
    if (typeof source !== 'string') this.lines(source, event);
  }

  /** The event on show if it ran any code, else the latest before it that did. @param {Shown} shown */
  eventFor(shown) {
    const mine = (/** @type {Event} */ e) => e.why.length > 0 && this.ctx.lenses.of(e.service) === this.ctx.lens;
    const event = shown.event;
    if (event && mine(event)) return event;
    const nodeEvent = event?.node
      ? lastEventAt(seq => this.ctx.store.event(seq), event.node, event.service, shown.seq, 200)
      : undefined;
    if (nodeEvent && mine(nodeEvent)) return nodeEvent;
    for (let seq = shown.seq; seq > 0 && seq > shown.seq - 500; seq--) {
      const earlier = this.ctx.store.event(seq);
      if (!earlier || mine(earlier)) return earlier;
    }
    return undefined;
  }

  /** @param {Source|'loading'|'failed'} source @param {Event|undefined} event */
  heading(source, event) {
    const {t} = this.ctx.i18n;
    if (typeof source === 'string') return html`<p class="p-empty">${t(`panels.code.${source}`)}</p>`;
    const ran = this.ran(source, event);
    return html`<header class="p-head"><h2 class="p-file">${source.file}</h2>
        <span class="p-facts">${ran ? html`<code>${ran.focus.name}</code>` : nothing} ${event?.node ?? ''}</span></header>
      ${
        event
          ? html`<ul class="p-rules" role="list">${reasons(this.ctx, event).map(
              reason => html`<li>
        ${reason.text} ${reason.section ? html`<span class="p-section">${reason.section}</span>` : nothing}</li>`,
            )}</ul>`
          : nothing
      }${mutantsInForce(this.ctx)}`;
  }

  /** @param {Source} source @param {Event|undefined} event */
  ran(source, event) {
    return codeThatRan(source.map, event, rule => this.ctx.lenses.of(event?.service ?? '').weight(rule));
  }

  /** The lines are rendered again only when another place in the source is concerned. @param {Source} source @param {Event|undefined} event */
  lines(source, event) {
    const ran = this.ran(source, event);
    const place = `${source.file}:${ran?.functions.map(f => f.first)}:${ran ? [...ran.lines].join() : ''}`;
    if (place === this.place) return;
    this.place = place;
    this.body.setAttribute('aria-label', source.file);
    render(
      source.lines.map((pieces, i) => codeLine(pieces, i + 1, ran)),
      this.body,
    );
    if (ran) this.scrollTo(ran.line);
  }

  /** @param {number} line */
  scrollTo(line) {
    const target = /** @type {HTMLElement|null} */ (this.body.querySelector(`[data-line="${line}"]`));
    if (!target) return;
    this.body.scrollTop = Math.max(0, target.offsetTop - this.body.clientHeight / 3);
  }
}
