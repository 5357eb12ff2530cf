/** What stands around the stage: bars, panels, diagram, menus, sheets and keys. Fetched when the first picture is there. */

import {fatesOf} from './actions/action-log.js';
import {roomActions} from './actions/all.js';
import {playerOf, tellsStories} from './actions/common.js';
import {reportResult} from './actions/results.js';
import {Actions} from '../core/actions.js';
import {lasts} from '../core/keeping.js';
import {ANYWHERE, AT_FIGURE, isShellOpen, isShortcut, keyOf, withoutShortcuts} from '../core/keys.js';
import {failAtStart} from '../core/loading.js';
import {tryStyles} from '../core/styles.js';
import {mountSearch} from '../pages/search/open.js';
import {hasPointers} from '../figure/stage/direction.js';
import {Notice} from '../figure/stage/notice.js';
import {mountOverlay} from '../figure/stage/overlay.js';
import {TopBar} from './views/topbar.js';
import {Tabs} from './views/topbar-tabs.js';
import {FETCHED, loadPanel, withStyles} from './panels/fetched.js';
import {whileVisible} from './panels/visible.js';

/** @import {Stages} from '../figure/stages.js' */
/** @import {Changed, Ctx} from '../types.js' */

/** What loads each tab of the panel. */
const PANELS = {
  node: () => import('./panels/node.js').then(m => m.mountNode),
  ...FETCHED,
  znodes: () => import('./zookeeper/explorer.js').then(m => m.mount),
  sessions: () => import('./zookeeper/sessions.js').then(m => m.mountSessions),
  watches: () => import('./zookeeper/sessions.js').then(m => m.mountWatches),
  ports: () => import('./zookeeper/ports.js').then(m => m.mount),
  shell: () => import('./zookeeper/shell.js').then(m => m.mount),
};

/** @param {Stages} stage @param {Ctx} ctx */
export function mountAround(stage, ctx) {
  makeActions(ctx);
  ctx.journey = makeJourney(ctx);
  const tabs = new Tabs(byId('panel'), ctx);
  const panels = Object.entries(PANELS).map(([id, load]) =>
    panelWhenSeen(inner(tabs.panel(id)), ctx, () =>
      loadPanel(id, /** @type {() => Promise<import('./panels/fetched.js').Mount>} */ (load), ctx),
    ),
  );
  ctx.dialogs = dialogs(stage, ctx);
  // Who measures goes before who writes.
  const views = [
    new TopBar(byId('topbar'), ctx),
    transport(byId('transport'), ctx),
    diagram(inner(byId('spacetime')), ctx),
    tabs,
    mountOverlay(byId('stage'), ctx, stage),
    ...(document.getElementById('invitations') ? [controlRow(byId('invitations'), ctx)] : []),
    sideChoices(byId('stage'), ctx),
    stories(ctx),
    hands(stage, ctx),
    plans(stage, ctx),
    askFirst(ctx),
    scenarioPointers(ctx),
    ...panels,
  ];
  for (const view of views) ctx.playhead.addView(view);
  if (!lasts()) ctx.actions.notice(ctx.i18n.t('stage.unkept'));
  ctx.i18n.completeLater();
  mountSearch(ctx.i18n, ctx.signal);
  addEventListener('keydown', e => onKey(ctx, e), {signal: ctx.signal});
}

/** Whatever cannot be done is said on the stage. @param {Ctx} ctx */
function makeActions(ctx) {
  const actions = (ctx.actions = new Actions(ctx, roomActions));
  const notice = new Notice(byId('stage'));
  actions.notice = words => notice.say(words);
  actions.report = id => reportResult(ctx, id);
  sayWhatIsAwaited(ctx, notice);
  ctx.playhead.transport = (action, value) => {
    if (action === 'play' && ctx.linked?.comingPose) return Promise.resolve(); // the room waits for a link's marks
    const {services} = ctx.playhead;
    const wanted = action === 'speed' ? {speed: value} : {action, ...(services.length ? {services} : {})};
    return ctx.connection.send({type: 'transport', ...wanted}).catch(e => actions.notice(actions.explain(e)));
  };
}

const WAIT_CHECK_MS = 250;

/** Keeps a sentence on the stage while the page waits for the connection, the server or a driver.
 * @param {Ctx} ctx @param {Notice} notice */
export function sayWhatIsAwaited(ctx, notice) {
  if (ctx.signal?.aborted) return;
  const {connection, playhead, i18n} = ctx;
  const line =
    connection.state === 'reconnecting' ? 'stage.awaits.connection' : connection.isStalled ? 'stage.awaits.server' : '';
  const lacksPlayer = ctx.narrator?.lacksPlayer && ctx.store.transport.story?.holds;
  const key = line || (lacksPlayer ? 'stage.awaits.server' : playhead.roomPlayer?.patience.awaited);
  notice.keep(key ? i18n.t(key) : '');
  const fates = line ? [] : fatesOf(connection.lostPresses.splice(0), ctx.store);
  if (fates.includes('lost')) ctx.actions.notice(i18n.t('actions.lost.unheard'));
  else if (fates.includes('unknown')) ctx.actions.notice(i18n.t('actions.lost'));
  document.body.classList.toggle('is-cut-off', Boolean(line));
  playhead.later(() => sayWhatIsAwaited(ctx, notice), WAIT_CHECK_MS);
}

const AT_FIGURE_OR_PANEL = `${AT_FIGURE}, #panel`;

/** Where the focus must be for an action's key. On a control in the panel, keys move through time and open
 * things, but change no cluster. Those that scroll belong to the panel. @param {import('../types.js').Action} action @param {string} key */
function placeOfKey({id, group}, key) {
  if (id === 'page.help') return ANYWHERE;
  if (key.length > 1) return AT_FIGURE;
  return group === 'time' || group === 'page' ? AT_FIGURE_OR_PANEL : `${AT_FIGURE}, .panel-body:focus`;
}

/** In the quiet view, the arrow keys move by sentences while a story is on screen, as they do in lessons and recordings.
 * @param {Ctx} ctx @param {KeyboardEvent} e */
const isArrowOfStory = ({layers, playhead}, e) =>
  !e.shiftKey && layers.isQuiet && Boolean(playhead.player?.beat || playhead.activity.isWaiting);

/** A screen reader reads on with these keys, and the quiet view shows no speed. @param {Ctx} ctx @param {string} key */
const isArrowOfReader = ({layers}, key) => layers.isFolded && ['ArrowUp', 'ArrowDown'].includes(key);

/** @type {Record<string, string>} */
const STORY_ARROWS = {ArrowLeft: 'story.back', ArrowRight: 'story.go'};

/** @param {Ctx} ctx @param {KeyboardEvent} e */
function onKey(ctx, e) {
  const key = keyOf(e);
  if (isShellOpen() && /^[a-z]$/i.test(key) && isShortcut(e, AT_FIGURE_OR_PANEL)) return byId('z-line').focus(); // and is typed there
  const action = (isArrowOfStory(ctx, e) && ctx.actions.get(STORY_ARROWS[e.key])) || ctx.actions.forKey(e);
  if (!action || isArrowOfReader(ctx, key) || !isShortcut(e, placeOfKey(action, key))) return;
  if (e.key === 'Enter' && ctx.actions.enabled(action.id) !== true) return; // a screen reader sends it from any text
  e.preventDefault();
  ctx.actions.run(action.id, action.id === 'page.select' ? key : undefined);
}

/** @param {string} id */
const byId = id => /** @type {HTMLElement} */ (document.getElementById(id));

/** Panels may style their own root. @param {HTMLElement} root */
function inner(root) {
  return root.appendChild(document.createElement('div'));
}

/** A panel whose module is fetched when it is first seen.
 * @param {HTMLElement} root @param {Ctx} ctx @param {() => Promise<import('./panels/fetched.js').Mount>} load */
function panelWhenSeen(root, ctx, load) {
  root.classList.add('p-panel');
  const view = new Later(
    ctx,
    () => load().then(mount => mount(root, ctx)),
    () => true,
  );
  return {
    draw: whileVisible(root, shown => view.draw(ctx.playhead.reached(shown), {})),
    get everyFrame() {
      return view.everyFrame;
    },
    get ticks() {
      return view.ticks;
    },
  };
}

/** What opens over the stage, so that Escape and the actions can find it: the module of each is fetched when it first
 * opens, and that of the menus as soon as somebody comes near. @param {Stages} stage @param {Ctx} ctx @returns {Record<string, any>} */
function dialogs(stage, ctx) {
  const help = whenAsked(ctx, () => withStyles(import('./views/help.js')).then(m => m.mountHelp(ctx)));
  const sheet = whenAsked(ctx, () => withStyles(import('./share/dialog.js')).then(m => m.mountShare(ctx)));
  const root = byId('stage');
  /** @type {any} */ let menus = null;
  const load = () =>
    Promise.all([withStyles(import('./views/menu-dialogs.js')), tryStyles('stage-menu', 'prepend')]).then(([m]) => m);
  const menu = whenAsked(ctx, () => load().then(m => (menus = m.makeDialogs(root, ctx, stage))));
  root.addEventListener('pointerover', () => Promise.all([load(), ctx.i18n.complete()]).catch(() => {}), {once: true});
  // What was closed while its module was on its way does not open any more.
  let closed = 0;
  const open =
    (/** @type {string} */ name) =>
    (/** @type {any[]} */ ...how) => {
      if (ctx.takesPick?.(name, String(how[0]))) return undefined;
      const before = closed;
      return menu(made => before === closed && made[name](...how));
    };
  const opening = (/** @type {Promise<unknown>} */ dialog) =>
    withoutShortcuts(dialog).catch(() => ctx.actions.notice(ctx.i18n.t('actions.why.offline')));
  const opened = ['node', 'message', 'link', 'client', 'request', 'order', 'partition', 'branches', 'pairs'];
  // The story goes on behind the menu, so a report is about what was seen when the menu opened.
  let seen = {sentence: '', seq: 0, time: 0};
  return {
    ...Object.fromEntries(opened.map(name => [name, open(name)])),
    room() {
      const captions = [...document.querySelectorAll('.caption-words')].filter(el => el.getClientRects().length);
      seen = {...ctx.playhead.meant, sentence: captions.map(el => el.textContent).join(' ')};
    },
    report: () => opening(import('./report.js').then(m => m.reportInRoom(ctx, seen))),
    access: () =>
      opening(
        import('../pages/access.js').then(m =>
          m.openAccessSettings(ctx.i18n, Boolean(ctx.hands && ctx.layers.isFolded)),
        ),
      ),
    help: () => help(made => made.toggle()),
    exports: (/** @type {any[]} */ ...how) => sheet(made => made.open(...how)),
    copyLink: (/** @type {any[]} */ ...how) => sheet(made => made.link(...how)),
    close() {
      closed++;
      return Boolean(menus?.close());
    },
  };
}

/** Does something with it; its module and its words are fetched the first time. @param {Ctx} ctx @param {() => Promise<any>} load
 * @returns {(act: (made: any) => any) => Promise<any>} */
function whenAsked(ctx, load) {
  /** @type {Promise<any>|null} */ let view = null;
  const mounted = () =>
    Promise.all([load(), ctx.i18n.complete()]).then(([made]) => {
      ctx.playhead.addView(made);
      ctx.signal?.addEventListener('abort', () => made.dialog?.remove());
      return made;
    });
  return act =>
    withoutShortcuts(
      (view ??= mounted()).then(act, () => {
        view = null;
        ctx.actions.notice(ctx.i18n.t('actions.why.offline'));
      }),
    );
}

/** The transport bar, from when it is first seen: the quiet view and a student's page have none. @param {HTMLElement} root @param {Ctx} ctx */
function transport(root, ctx) {
  let seen = false;
  new ResizeObserver(([{contentRect}]) => {
    seen = contentRect.height > 0;
    ctx.playhead.changed({size: true});
  }).observe(root);
  return new Later(
    ctx,
    () => import('./views/transport.js').then(m => new m.Transport(root, ctx)),
    () => seen,
  );
}

/** From when two protocols first stand side by side in the quiet view. @param {HTMLElement} root @param {Ctx} ctx */
function sideChoices(root, ctx) {
  const load = () => import('./views/pairs.js').then(m => new m.SideChoices(root, ctx));
  return new Later(ctx, load, () => ctx.showing.pair && ctx.layers.isFolded);
}

/** Loads and mounts the row of controls. Only a room's own page and the teacher's page of a class have this row.
 * @param {HTMLElement} root @param {Ctx} ctx */
function controlRow(root, ctx) {
  const load = () => import('./controls/row.js').then(m => m.mountRow(root, ctx), failAtStart);
  return new Later(ctx, load, () => true);
}

/** What plays stories: from the first one on, or with the buttons, so that the first press does not wait for it.
 * @param {Ctx} ctx */
function stories(ctx) {
  const {store, i18n} = ctx;
  const mayPress = () => Boolean(document.getElementById('invitations')) && tellsStories(ctx);
  const isWanted = () => Boolean(store.transport.story) || store.isLed || mayPress();
  const load = () => Promise.all([playerOf(ctx), i18n.more('conclusions', 'stories')]); // its texts in the same round trip
  return new Later(ctx, () => load().then(() => ({draw() {}})), isWanted);
}

/** Stopping time, arranging and Undo: in a room's own page and on the teacher's desk. @param {Stages} stage @param {Ctx} ctx */
function hands(stage, ctx) {
  const {seat} = document.body.dataset;
  const isWanted = seat ? seat === 'lead' : !ctx.story?.waits && Boolean(document.getElementById('invitations'));
  const load = () => import('./hands/controls.js').then(m => m.mountHands(ctx, stage));
  return new Later(
    ctx,
    () => waitIf(ctx, ctx.playhead.arrangement, load),
    () => isWanted,
  );
}

/** A page that opens while time stands waits for the parts that show that. @template T @param {Ctx} ctx
 * @param {unknown} isNeeded @param {() => Promise<T>} load */
const waitIf = ({playhead}, isNeeded, load) => (isNeeded ? playhead.activity.during(load) : load());

/** From when time is first stopped or a lesson's question announces a fault, on every page that watches the room. @param {Stages} stage @param {Ctx} ctx */
function plans(stage, ctx) {
  const load = () => import('./hands/plans.js').then(m => m.mountPlans(ctx, stage));
  const loadInTime = () => waitIf(ctx, ctx.playhead.arrangement?.length, load);
  const mayUndoToMarks = () => ctx.store.actions.some(({marks}) => marks.length);
  return new Later(ctx, loadInTime, () =>
    Boolean(ctx.playhead.arrangement || ctx.direction?.planned?.length || mayUndoToMarks()),
  );
}

/** From when *Ask me first* is first on. @param {Ctx} ctx */
function askFirst(ctx) {
  const load = () => import('./views/ask-first.js').then(m => m.mountAskFirst(byId('invitations'), ctx));
  return new Later(
    ctx,
    load,
    () => Boolean(ctx.story?.asksFirst || ctx.story?.isPosed) && ctx.actions.enabled('story.ask') === true,
  );
}

/** If the room plays a narrated scenario, loads the view that highlights what each sentence refers to.
 * @param {Ctx} ctx */
function scenarioPointers(ctx) {
  const load = () => import('./views/scenario-pointers.js').then(m => m.mountScenarioPointers(ctx));
  const isDirected = (/** @type {import('../core/wire.js').ScriptStep[]} */ script = []) =>
    hasPointers(script) || (Boolean(ctx.lens.shelves) && script.some(({say}) => say));
  return new Later(ctx, load, () => isDirected(ctx.store.room?.config?.script));
}

/** The space-time diagram, from when it is first opened. @param {HTMLElement} root @param {Ctx} ctx */
function diagram(root, ctx) {
  const load = async () => {
    const [m] = await Promise.all([withStyles(import('./panels/spacetime.js')), ctx.i18n.complete()]);
    return m.mountSpacetime(root, ctx);
  };
  return new Later(ctx, load, () => ctx.layers.has('diagram'));
}

/** A view that keeps its place among the others, and whose module is fetched when it is wanted. */
class Later {
  /** @param {Ctx} ctx @param {() => Promise<import('../types.js').Mounted>} load @param {() => boolean} wanted asked with each drawing */
  constructor(ctx, load, wanted) {
    this.ctx = ctx;
    this.load = load;
    this.wanted = wanted;
    /** @type {import('../types.js').Mounted|null} */ this.view = null;
    this.asked = false;
  }

  get everyFrame() {
    return this.view?.everyFrame;
  }
  get ticks() {
    return this.view?.ticks;
  }

  want() {
    if (this.asked) return;
    this.asked = true;
    this.load().then(
      view => {
        this.view = view;
        this.ctx.playhead.changed({all: true});
      },
      () => {
        this.asked = false;
      },
    );
  }

  /** @param {import('../types.js').Shown} shown @param {Changed} changed */
  draw(shown, changed) {
    if (this.view) this.view.draw(shown, changed);
    else if (this.wanted()) this.want();
  }
}

/** The request that is being followed: the event by which it left, and the messages that belong to it; what it does
 * is to be seen on the stage. @param {Ctx} ctx */
export const makeJourney = ctx => ({
  call: 0,
  play: false,
  /** @type {Set<number>|null} */ followed: null,
  /** They stand out only while the journey is in sight. */
  get messages() {
    const isInSight = ctx.layers.has('panel') && ctx.selection.get().tab === 'journey';
    return isInSight && ctx.showing.names.includes('zookeeper') ? this.followed : null;
  },
  set messages(messages) {
    this.followed = messages;
  },
  /** @param {number} call @param {boolean} [play] */
  follow(call, play = false) {
    Object.assign(this, {call, play, messages: null});
    this.show();
    ctx.selection.set({tab: 'journey'});
    ctx.layers.toggle('panel', true);
    ctx.playhead.changed({all: true});
  },
  show() {
    if (!ctx.showing.names.includes('zookeeper')) ctx.showing.choose('zookeeper');
  },
});
