/** Draws the tree of a moment into an SVG element, on a stage or in a lesson's panel. */

import {set, svg, text} from '../../core/dom.js';
import {pendingNetwork, pendingVerb} from '../../core/pending.js';
import {endpointsOf, namesOf} from '../stage/direction.js';
import {SERVICE, serversOf} from '../zookeeper-values.js';
import {servingIn} from './ensemble.js';
import {layOut} from './layout.js';
import {complete, modelAt} from './models.js';
import {shapesOf} from './shapes.js';
import {notesIn} from './words.js';

/** @import {Ctx, Shown} from '../../types.js' */
/** @import {Layout, Space} from './layout.js' */
/** @import {Model} from './model.js' */
/** @import {Shape} from './shapes.js' */

export class Drawing {
  /** @param {Element} root @param {Ctx} ctx */
  constructor(root, ctx) {
    this.ctx = ctx;
    /** @type {SVGSVGElement} */ this.svg = svg('svg', {class: 'zt-svg', role: 'group'}, root);
    /** @type {{model: Model, key: string, layout: Layout}|null} */ this.last = null;
    /** Without one, the picture chooses its rows. @type {import('./scroller.js').Scroller|null} */
    this.scroller = null;
    this.isLoading = false;
  }

  /** The znodes and the clients, as a screen reader says them. */
  get inWords() {
    return [...this.svg.querySelectorAll('.zt-znode, .zt-client')].map(el => el.getAttribute('aria-label')).join('; ');
  }

  /** @param {Pick<Shown, 'view'|'time'|'playing'>} shown @param {Space} wanted
   * @param {{chosen?: string, server?: string, isOperable?: boolean, hasSwitches?: boolean}} [choice] what the viewer has chosen, and whether there are controls */
  draw({view, time, playing}, wanted, {chosen = '', server = '', isOperable = false, hasSwitches = false} = {}) {
    if (!view || wanted.width < 12 * wanted.em || wanted.height < 3 * wanted.em) return;
    const {ctx, scroller} = this;
    const {i18n, direction, pointed} = ctx;
    const model = modelAt(ctx, view);
    complete(ctx, model);
    // After a gap in the trace, a part of the tree would look like lost data. The last whole one stays until the rest is here.
    this.isLoading = Boolean(model.partialSince);
    if (this.isLoading && scroller && this.last && !this.last.model.partialSince) return;
    const isAboutServers = Boolean(direction?.topics?.includes('servers'));
    const fields = direction?.fields ?? namesOf(ctx.showing?.lessonFocus ?? [], 'field');
    const notes = {server, fields, comparesAll: isAboutServers && !playing};
    const isOnStage = Boolean(ctx.lens.showsTree);
    const hasFault = serversOf(view).some(id => view.nodes[id].status !== 'up') || view.network.groups.length > 0;
    const space = isOnStage && hasFault ? {...wanted, isBare: false} : wanted;
    const cast = (direction?.since !== undefined || ctx.layers?.isPlayed) && isOnStage ? Object.keys(view.nodes) : [];
    const named = ctx.playhead.player?.narrationOf(SERVICE)?.params.who;
    const omitsFormer = direction?.since !== undefined && !direction.topics?.includes('session');
    const key = JSON.stringify([space, chosen, notes, cast, named, omitsFormer, i18n.lang(), scroller?.update(model)]);
    if (this.last?.model !== model || this.last.key !== key) {
      const choice = {chosen, server, cast, named, omitsFormer, notesOf: notesIn(model, i18n, notes)};
      this.last = {model, key, layout: scroller ? scroller.layOut(model, space, choice) : layOut(model, space, choice)};
    }
    const namesServers = isAboutServers || Boolean(server) || doServersMatter(model);
    const marked = [chosen, server, scroller?.browsing.pinned ?? '', ...endpointsOf(pointed ?? [])];
    const {width, height, em} = space;
    set(this.svg, {
      viewBox: `0 0 ${width} ${height}`,
      width,
      height,
      'font-size': em,
      'aria-label': i18n.t('tree.picture'),
    });
    const scene = {
      model,
      layout: this.last.layout,
      time,
      i18n,
      marked,
      namesServers,
      isOnStage,
      isOperable: isOperable && !scroller,
      hasSwitches,
      pendingOf: (/** @type {string} */ id) => pendingVerb(ctx, id),
      network: pendingNetwork(ctx, view.network),
      hidden: direction?.hide,
    };
    patch(this.svg, shapesOf(scene));
  }
}

/** Whether it matters which server a client talks to. @param {Model} model */
const doServersMatter = ({view, recent}) =>
  servingIn(view).length < serversOf(view).length ||
  view.network.cut.length > 0 ||
  recent.some(({params}) => params.server || params.servers);

/** @type {WeakMap<Element, Map<string, Element>>} */
const drawn = new WeakMap();

/** Makes an element's children these shapes. The one with the focus is never moved, as it would lose it.
 * @param {Element} parent @param {Shape[]} shapes */
function patch(parent, shapes) {
  const old = drawn.get(parent) ?? new Map();
  /** @type {Map<string, Element>} */ const now = new Map();
  for (const [i, [tag, {key = i, ...attributes}, inside]] of shapes.entries()) {
    const id = `${tag} ${key} ${attributes.role}`;
    const el = set(old.get(id) ?? svg(tag), attributes);
    if (typeof inside === 'string') text(el, inside);
    else if (inside) patch(el, inside);
    now.set(id, el);
  }
  for (const [id, el] of old) if (!now.has(id)) el.remove();
  for (const [i, el] of [...now.values()].entries())
    if (parent.children[i] !== el && el !== document.activeElement) parent.insertBefore(el, parent.children[i] ?? null);
  drawn.set(parent, now);
}
