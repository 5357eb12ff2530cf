/**
 * The lenses of a room, one for each of its services. A protocol that has a file in static/js/lenses is drawn by it,
 * any other by the base lens and unlensed.js; the page says (data-lenses) which files there are. A lens that fails
 * to load or throws is replaced by those, too, and the page says why.
 */

import {WITH_TREE} from '../core/showing.js';
import {baseLens} from '../lenses/base.js';
import {loadPainters} from './board/painters.js';
import {guarded} from './guarded.js';
import {plainLens} from './unlensed.js';

/** @typedef {import('../types.js').Lens} Lens */
/** @typedef {import('../types.js').MakeLens} MakeLens */
/** @typedef {import('./row/playground.js').ToldPlayground} Playground */

/** The service whose servers can stand in a row (figure/row). */
export const WITH_ROW = 'quorum';

/** A lens's module, once its board can be drawn. @param {string} name */
async function loadLens(name) {
  const [file] = await Promise.all([import(`../lenses/${name}.js`), loadPainters(name)]);
  return file;
}

export class Lenses {
  constructor() {
    /** @type {Map<string, MakeLens>} */ this.makers = new Map();
    /** @type {Map<string, Lens>} by service */ this.made = new Map();
    /** @type {Map<string, Lens>} by service, the clients' sides too */ this.all = new Map();
    /** @type {Record<string, import('../types.js').Service>} */ this.services = {};
    /** Those that the lenses bring. @type {NonNullable<Lens['texts']>} */ this.texts = {};
    /** What the stage makes of a lens before it draws with it. @type {(lens: Lens) => Lens} */ this.onStage = lens =>
      lens;
    /** @type {Set<string>} the services whose failure has been reported */ this.failed = new Set();
    /** @type {string[]} the services whose lenses `need` is fetching */ this.coming = [];
    /** Called when a lens has been replaced: what it drew is out of date. */ this.onReplaced = () => {};
    /** The picture that is wanted in place of ZooKeeper's ring, or ''. */ this.picture = '';
    /** Its module, once that is here. @type {typeof import('./tree/lens.js')|undefined} */ this.tree = undefined;
    /** The page for which ZooKeeper's lens is the tree's. @type {import('../types.js').Ctx|null} */ this.treeFor =
      null;
    /** It comes with that service's lens. @type {typeof import('./row/live.js').RowStage|undefined} */ this.RowStage =
      undefined;
    /** @type {typeof import('./history/client-lanes.js').ClientLanes|undefined} */ this.ClientLanes = undefined;
    /** A room has one, and so has the recording of an experiment in it. @type {Playground|undefined} */
    this.playground = undefined;
    /** Set by a room. @type {(() => Promise<Playground>)|undefined} */ this.loadPlayground = undefined;
  }

  /** Fetches the lenses that the page names. @param {string} names separated by spaces */
  async load(names = document.body.dataset.lenses ?? '') {
    const wanted = names.split(' ').filter(Boolean);
    const row = wanted.includes(WITH_ROW) && this.loadRow().catch(() => {}); // the ring and the board can do without
    const found = await Promise.allSettled(wanted.map(loadLens));
    await row;
    found.forEach((file, i) => {
      const report = (/** @type {unknown} */ error) => this.report(wanted[i], error);
      if (file.status === 'rejected')
        report(file.reason); // `need` tries again: the page may have been offline
      else this.makers.set(wanted[i], base => guarded(file.value.default, base, report));
    });
    return this;
  }

  async loadRow() {
    const parts = /** @type {const} */ ([import('./row/live.js'), import('./history/client-lanes.js')]);
    const [{RowStage}, {ClientLanes}, playground] = await Promise.all([...parts, this.loadPlayground?.()]);
    Object.assign(this, {RowStage, ClientLanes});
    this.playground ??= playground;
  }

  /** @param {string} service @param {unknown} error why its lens failed */
  report(service, error) {
    queueMicrotask(this.onReplaced); // not in the middle of a frame
    if (this.failed.has(service)) return;
    this.failed.add(service);
    console.error(error);
    import('./lensfault.js').then(({showLensFault}) => showLensFault(service, error)).catch(() => {}); // offline
  }

  /** Fetches those of these services that the page has files for and that are not here yet. @param {string[]} services
   * @returns {Promise<boolean>} whether there were any */
  async need(services) {
    const missing = services.filter(name => !this.has(name));
    if (!missing.length) return false;
    this.coming = missing;
    await this.load(missing.join(' '));
    if (this.coming === missing) this.coming = [];
    this.describe(this.services);
    return true;
  }

  /** @param {Pick<import('../types.js').Ctx, 'i18n'>} ctx */
  async loadTree(ctx) {
    this.tree ??= await import('./tree/lens.js').then(m => m.prepare(ctx).then(() => m)).catch(() => undefined);
  }

  /** Gives ZooKeeper the lens of its tree, or its own again. While the tree cannot be fetched, the ring stays.
   * @param {string} picture @param {import('../types.js').Ctx} ctx */
  async usePicture(picture, ctx) {
    this.picture = picture;
    if (picture && !this.tree) await this.loadTree(ctx);
    if (!this.tree) this.picture = '';
    if (picture && !this.tree) ctx.playhead.changed({all: true});
    const treeFor = this.picture ? ctx : null;
    if (treeFor === this.treeFor) return;
    this.treeFor = treeFor;
    this.describe(this.services);
    ctx.lens = this.of(ctx.lens.service);
    ctx.playhead.changed({all: true, size: true});
  }

  /** Whether a lens of these services, or the wanted picture, is still on its way. @param {string[]} services */
  isLoading(services) {
    return services.some(name => this.coming.includes(name)) || Boolean(this.picture && !this.tree);
  }

  /** Whether the service's own is here, if it has one. @param {string} service */
  has(service) {
    return this.makers.has(service) || !(document.body.dataset.lenses ?? '').split(' ').includes(service);
  }

  /** What the room runs. @param {Record<string, import('../types.js').Service>} services */
  describe(services) {
    this.services = services;
    this.made.clear();
    this.all.clear();
    for (const [name, service] of Object.entries(services)) {
      if (service.server) continue;
      const base = baseLens(name, service, services[service.client ?? '']);
      const own = (this.makers.get(name) ?? plainLens)(base);
      const lens = (name === WITH_TREE && this.treeFor && this.tree?.treeLens(own, this.treeFor)) || own;
      if (name === WITH_ROW && this.makers.has(name)) this.playground?.extend(lens);
      this.made.set(name, lens);
      Object.assign(this.texts, lens.texts);
      this.all.set(name, lens).set(lens.client, lens);
    }
  }

  /** The services that can be shown, in the room's order. */
  get names() {
    return [...this.made.keys()];
  }

  /** The lens of a service or of its clients' side; of the first service for anything else. @param {string} service @returns {Lens} */
  of(service) {
    return this.all.get(service) ?? this.first;
  }

  /** @returns {Lens} */
  get first() {
    return this.made.values().next().value ?? NOTHING;
  }
}

/** Before anything is known. */
const NOTHING = baseLens('', /** @type {any} */ ({}));
