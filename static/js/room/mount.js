/** Mounts a room in a page, and disposes of it again. Each room has a context of its own, and whatever it adds to the page
 * ends with `ctx.signal`. */

import {BASE} from '../core/base.js';
import {Connection} from '../core/connection.js';
import {I18n} from '../core/i18n.js';
import {Layers} from './layers.js';
import {offerToLead} from './leading.js';
import {Lenses} from '../figure/lenses.js';
import {Page, session} from '../core/page.js';
import {Story} from '../core/story.js';
import {Showing} from '../core/showing.js';
import {findCopy} from './actions/own-copy.js';
import {shortServiceName, teachWords} from '../core/words.js';
import {makeContext} from '../figure/recording.js';
import {loadDetails, loadDetailsFor} from '../figure/chosen-stage.js';
import {RingStage} from '../figure/ring/live.js';
import {mountStages} from '../figure/stages.js';

/** @typedef {import('../types.js').Ctx} Ctx */

/** The ids of the elements that a room fills, beside its stage. */
const SURROUNDINGS = ['topbar', 'panel', 'transport', 'spacetime'];

/** The picture-drawing classes that have been loaded. The class for *Details* is added when a room first needs it.
 * @type {import('../figure/chosen-stage.js').Kinds} */
const KINDS = {RingStage};

/** @param {Page} page @param {I18n} i18n @param {AbortSignal} signal */
function roomContext(page, i18n, signal) {
  const {seat = ''} = document.body.dataset;
  const {room} = page;
  const ctx = Object.assign(makeContext(i18n, new Lenses()), {page, signal});
  const scheme = location.protocol === 'https:' ? 'wss:' : 'ws:';
  ctx.connection = new Connection({
    url: `${scheme}//${location.host}${BASE}/ws/rooms/${encodeURIComponent(room)}${seat && `?as=${seat}`}`,
    store: ctx.store,
    token: () => (seat || page.deviceRoom ? '' : page.token),
    lang: () => i18n.lang(),
    wanted: () => page.privateBranch(),
    forget: () => page.forgetToken(),
    signal,
  });
  ctx.showing = new Showing(ctx);
  ctx.lenses.loadPlayground = () => import('./playground/playground.js').then(m => m.loadPlayground(ctx));
  if (new URLSearchParams(location.search).has('challenge')) ctx.playhead.judgedFrom = Infinity; // until the lesson is known
  ctx.layers = new Layers(ctx);
  ctx.story = new Story(undefined, document.body.dataset.seat === 'lead');
  tellStory(ctx, ctx.story);
  offerToLead(ctx);
  return ctx;
}

/** A class and a lesson set the pace themselves. @param {Ctx} ctx @param {Story} story */
function tellStory(ctx, story) {
  const query = new URLSearchParams(location.search);
  story.led = Boolean(document.body.dataset.seat) || query.has('lesson');
  story.waits = query.has('lesson') && query.has('challenge');
  ctx.playhead.wantsPace = story.paced && !story.led;
}

/** What the room runs is known with the first snapshot; the one shown before stays shown. @param {Ctx} ctx */
function learnServices(ctx) {
  ctx.lenses.describe(ctx.store.services);
  ctx.showing.settle();
}

/** Resolves with the first snapshot. @param {Ctx} ctx @returns {Promise<void>} */
function firstSnapshot(ctx) {
  return new Promise(resolve => {
    ctx.store.subscribe(what => {
      if (what === 'snapshot') learnServices(ctx);
      if (what === 'branches' || what === 'snapshot') ctx.page.remember(ctx.store);
      if (what === 'snapshot') resolve();
    });
  });
}

/** @returns {Promise<void>} when what has just been drawn is on the screen */
function nextPaint() {
  return new Promise(resolve => requestAnimationFrame(() => setTimeout(resolve)));
}

/** @param {Ctx} ctx */
function listen(ctx) {
  const tell = () => {
    ctx.playhead.changed({transport: true});
    ctx.page.line(ctx.connection, ctx.i18n);
  };
  ctx.connection.subscribe(tell);
  tell();
  ctx.lenses.onReplaced = () => ctx.playhead.changed({all: true});
  ctx.selection.subscribe(() => ctx.playhead.changed({selection: true}));
  ctx.i18n.subscribe(() => ctx.playhead.changed({all: true, lang: true}), ctx.signal);
}

/** The modules that come after the first picture, all at once: the page names them. */
function fetchRest() {
  for (const href of (document.body.dataset.then ?? '').split(' ').filter(Boolean)) {
    document.head.append(Object.assign(document.createElement('link'), {rel: 'modulepreload', href}));
  }
}

/** @param {string} id */
const byId = id => /** @type {HTMLElement} */ (document.getElementById(id));

/** Loads the modules that the first picture needs: the protocols' lenses, and the *Details* drawing if it is shown.
 * @param {Ctx} ctx */
async function loadPicture(ctx) {
  const {lenses, showing, store} = ctx;
  await lenses.need(showing.names); // the page of a room on this device cannot name them beforehand
  const view = store.viewAt(store.head);
  await loadDetailsFor(KINDS, ctx, showing.names, view);
}

/** @param {Ctx} ctx */
function mountPicture(ctx) {
  learnServices(ctx);
  // A reloaded page has only seconds to claim its ZooKeeper clients.
  if (session('joined', ctx.store.room.id)) import('./actions/hand.js').then(({handOf}) => handOf(ctx)).catch(() => {});
  const stages = mountStages(byId('stage'), ctx, KINDS);
  stages.isMuted = 'awaitsTelling' in document.documentElement.dataset; // until hands/controls.js has begun to tell the link
  ctx.playhead.addView(stages);
  return stages;
}

/** Collects the nodes that are clicked while the stage is seen, but still inert. @param {ReturnType<typeof mountStages>} stages */
function noteTaps(stages) {
  /** @type {Set<string>} */ const tapped = new Set();
  const root = byId('stage');
  root.parentElement?.addEventListener('click', ({clientX, clientY}) => {
    for (const {stage} of root.inert ? stages.parts : []) {
      const {left, top} = stage.root.getBoundingClientRect();
      const [x, y] = [clientX - left, clientY - top];
      const id = stage.nodeAt?.(x, y) ?? stage.pointing?.discAt(x, y);
      if (id) tapped.add(id);
    }
  });
  return tapped;
}

const MAX_NAME_CHARS = 24;

/** A class and a lesson choose the tab themselves. @param {Ctx} ctx */
function reportUnknownTab(ctx) {
  const {showing, layers, actions, i18n} = ctx;
  if (!showing.unknown || layers.isLed) return;
  const name = [...showing.unknown].slice(0, MAX_NAME_CHARS).join('');
  actions.notice(i18n.t('stage.no-such-tab', {name, shown: shortServiceName(ctx, ctx.lens.service)}));
}

/** The part of a page that shows a room. The language, the texts and the theme outlast its rooms. */
export class RoomFrame {
  /** @param {string} room the id of the first */
  constructor(room) {
    this.page = new Page(room);
    this.i18n = new I18n(this.page.lang());
    this.life = new AbortController();
    /** @type {Ctx} */ this.ctx = roomContext(this.page, this.i18n, this.life.signal);
    /** The elements as the server sent them. */
    this.blanks = ['stage', ...SURROUNDINGS].map(id => document.getElementById(id)?.cloneNode(id !== 'stage'));
  }

  /** Mounts the page's first room. It draws the picture first, and adds the controls once the picture is visible.
   * @param {() => Promise<Pick<typeof import('./around.js'), 'mountAround'>>} [loadAround] fetches these */
  async mount(loadAround = () => import('./around.js')) {
    const {ctx, page, i18n} = this;
    const snapshot = firstSnapshot(ctx);
    page.attach(ctx);
    if (!document.body.dataset.seat) await findCopy(ctx);
    ctx.connection.openWhenSeen();
    byId('stage').inert = true;
    const tree = ctx.showing.picture && ctx.lenses.loadTree(ctx);
    const details = !tree && !ctx.layers.isQuiet && loadDetails(KINDS);
    await Promise.all([ctx.lenses.load(document.body.dataset.first), tree, details, i18n.ready(), ctx.layers.styled]);
    teachWords(ctx);
    listen(ctx);
    await snapshot;
    await loadPicture(ctx);
    const stages = mountPicture(ctx);
    const tapped = noteTaps(stages);
    document.body.classList.add('seen');
    await nextPaint();
    fetchRest();
    const [{mountAround}] = await Promise.all([loadAround(), i18n.extend('around')]);
    mountAround(stages, ctx);
    byId('stage').inert = false;
    await nextPaint();
    document.body.classList.add('ready');
    // A challenge counts moves, and its task is not shown yet.
    for (const id of ctx.story?.waits ? [] : tapped)
      if (ctx.actions.enabled('node.click', id) === true) ctx.actions.run('node.click', id);
    reportUnknownTab(ctx);
    const {error} = ctx.connection;
    if (error) ctx.actions.notice(ctx.actions.explain(error));
    return ctx;
  }

  /** Disposes of the room, and mounts another over the same socket. The bars stay until it has answered.
   * @param {string} room @returns {Promise<Ctx|null>} null if a further room has replaced it meanwhile */
  async replace(room) {
    const {page, i18n} = this;
    const socket = this.ctx.connection.handOver();
    this.dispose();
    page.room = document.body.dataset.room = room;
    const {signal} = (this.life = new AbortController());
    const ctx = (page.ctx = this.ctx = roomContext(page, i18n, signal));
    const snapshot = firstSnapshot(ctx);
    ctx.connection.takeOver(socket, room);
    const [{mountAround}] = await Promise.all([import('./around.js'), snapshot, i18n.complete()]);
    await loadPicture(ctx);
    if (signal.aborted) return null;
    teachWords(ctx);
    listen(ctx);
    this.clear(SURROUNDINGS);
    mountAround(mountPicture(ctx), ctx);
    return ctx;
  }

  dispose() {
    this.life.abort();
    this.ctx.playhead.dispose();
    this.clear(['stage']);
  }

  /** Fetches the lenses and texts of the rooms that a class's plan will show, so that a change of room need not wait for them. */
  prefetch() {
    const lenses = (document.body.dataset.ahead ?? '').split(' ').filter(Boolean);
    return Promise.allSettled([this.i18n.complete(), ...lenses.map(name => import(`../lenses/${name}.js`))]);
  }

  /** Replaces elements with blank ones, which also removes their listeners. @param {string[]} ids */
  clear(ids) {
    for (const blank of this.blanks)
      if (blank instanceof Element && ids.includes(blank.id)) byId(blank.id).replaceWith(blank.cloneNode(true));
  }
}
