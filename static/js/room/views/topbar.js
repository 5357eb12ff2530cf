/** The top bar's living parts: what the room is, who is here, and whether the line is up. */

import {entitle} from '../../core/base.js';
import {compactWindow, narrowWindow} from '../../core/compact.js';
import {button, h, hide, icon, replace, set, text} from '../../core/dom.js';
import {leaveFocusOnClick} from '../../core/keys.js';
import {isHere} from '../../core/server.js';
import {foldInto, inHeader, mountFrame} from '../../pages/frame.js';
import {LensTabs, hasAllTabs} from './lens-tabs.js';
import {RoomMenu} from './room-menu.js';
import {closeWhenLeft} from './topbar-tabs.js';

/** @import {Changed, Ctx, I18n} from '../../types.js' */

const STEPS = ['tight-1', 'tight-2', 'tight-3'];
/** A title that has less room than this says nothing. */
const LEAST_TITLE_PX = 200;

export class TopBar {
  /** @param {HTMLElement} root @param {Ctx} ctx */
  constructor(root, ctx) {
    this.ctx = ctx;
    this.tabs = new LensTabs(ctx);
    this.menu = new RoomMenu(ctx);
    const run = (/** @type {string} */ id) => () => ctx.actions.run(id);
    /** A button that is hidden until its action makes sense. @param {string} className @param {string} id @param {Node[]} [inside] */
    const offer = (className, id, inside) => button(className, run(id), inside, {hidden: true, 'data-action': id});
    this.pair = button('quiet lens-tab pairing', () => ctx.actions.run(this.pairAction), [icon('pair'), h('span')]);
    this.root = root;
    /** What the bar was last fitted for. */
    this.fitted = '';
    this.title = h('span', {class: 'room-title'});
    this.about = h('details', {class: 'about', hidden: true}, [h('summary', {}, [icon('about')]), h('div')]);
    closeWhenLeft(this.about, ctx.signal);
    this.state = h('span', {class: 'chip state', 'data-announce': 'story', hidden: true});
    this.role = h('span', {class: 'chip role'});
    this.room = h('span', {class: 'chip room'});
    /** One in the bar, and one in the title's list. */
    this.teach = /** @type {HTMLElement[]} */ ([...root.querySelectorAll('.open-class')]);
    for (const el of this.teach) {
      el.addEventListener('click', run('page.class'));
      el.removeAttribute('disabled');
    }
    this.back = offer('chip back', 'branch.fork', [icon('back2'), h('span')]);
    this.ownName = h('summary', {class: 'quiet'});
    this.ownText = h('p');
    this.ownNews = h('span', {class: 'hidden', 'data-announce': ''});
    this.leave = button('button small', run('branch.fork'));
    const card = h('div', {class: 'card'}, [this.ownText, this.leave]);
    this.own = h('details', {class: 'own-copy', hidden: true}, [this.ownName, card]);
    closeWhenLeft(this.own, ctx.signal);
    this.people = h('span', {class: 'chip people', hidden: true});
    this.panel = button('quiet plain panel-toggle', run('page.panel'), [icon('panel')]);
    this.startOver = offer('quiet start-over', 'branch.startOver', [icon('undo'), h('span')]);
    this.skip = skipLinkIn(root);
    this.skipOn = h('a', {class: 'button until-focused', href: '#invitations', onclick: skipToActions});
    this.access = button('button until-focused', () => ctx.dialogs.access()); // with aria-haspopup, Orca would arrive in focus mode
    const offers = h('div', {class: 'top-offers'}, [this.pair]);
    const left = h('div', {class: 'top-left', 'data-keys': true}, [this.tabs.root, offers, this.title, this.about]);
    this.skip.after(this.skipOn, this.access, this.ownNews);
    // The tabs stand where the links to them were: before the three parts of the site.
    inHeader('.top-links').insertBefore(left, inHeader('.top-parts'));
    inHeader('.top-right').append(
      this.state,
      this.back,
      this.own,
      this.role,
      this.room,
      this.people,
      this.panel,
      this.startOver,
    );
    mountFrame(ctx.signal);
    foldInto(inHeader('#places'), left, ctx.signal, narrowWindow());
    leaveFocusOnClick(root);
    ctx.connection.subscribe(() => this.draw());
  }

  /** The id of the action for the side-by-side button. With more than two protocols, it usually asks first which to
   * compare (`page.compare`). Otherwise it toggles the side-by-side view at once (`page.pair`). */
  get pairAction() {
    const {showing, lenses, layers} = this.ctx;
    return showing.pair || lenses.names.length < 3 || layers.isLed ? 'page.pair' : 'page.compare';
  }

  /** @param {import('../../types.js').Shown} [_shown] @param {Changed} [changed] */
  draw(_shown, changed = {all: true}) {
    const {store, i18n} = this.ctx;
    const {t} = i18n;
    if (!store.room) return;
    if (Object.keys(changed).every(what => what === 'seq' || what === 'events')) return; // it tells nothing of the run
    this.drawState(t);
    this.drawTabs();
    this.menu.draw();
    this.drawPairing(t);
    this.drawOwnCopy(t);
    const title = this.ctx.linked?.title || titleOf(store.room.title, i18n.lang());
    text(this.title, title);
    if (!document.body.dataset.seat) entitle(`${title} · Quorumscope`);
    this.drawAbout(store.room.config, title);
    const drives = this.ctx.playhead.mayDrive;
    const role = store.isPrivate ? 'private' : drives ? 'driver' : 'viewer';
    text(this.role, t(`stage.role.${role}`));
    set(this.role, {title: t(`stage.role.${role}.text`)});
    this.role.classList.toggle('drives', drives);
    hide(this.back, !store.isPrivate);
    text(this.back.lastChild, t('actions.fork.on'));
    this.label(this.back, t('actions.fork.on'));
    const here = isHere(store.room.id);
    replace(this.room, `${here} ${store.room.id} ${i18n.lang()}`, () =>
      here ? [t('stage.device')] : [t('stage.room'), ' ', h('b', {}, [store.room.id])],
    );
    set(this.room, {title: here ? t('stage.device.text') : ''});
    hide(this.people, store.people.viewers < 2);
    text(this.people, t('stage.people', {count: store.people.viewers}));
    for (const el of this.teach) hide(el, this.ctx.actions.enabled('page.class') !== true);
    text(this.skip, t('actions.skip'));
    text(this.skipOn, t('actions.skip.actions'));
    text(this.access, t('actions.access'));
    this.label(this.panel, t('actions.panel'));
    set(this.panel, {'aria-expanded': this.ctx.layers.has('panel')});
    hide(this.startOver, !this.ctx.layers.hasQuiet && !this.ctx.layers.mayResetClass());
    text(this.startOver.lastChild, t('actions.start-over'));
    this.label(this.startOver, t('actions.start-over'));
    for (const el of this.root.querySelectorAll('[data-en]')) text(el, el.getAttribute(`data-${i18n.lang()}`) ?? '');
    this.fit();
  }

  drawTabs() {
    const {root, tabs, ctx} = this;
    tabs.draw();
    root.classList.toggle('has-tabs', hasAllTabs(ctx));
    root.classList.toggle('titled', !hasAllTabs(ctx) || ctx.layers.inClass);
  }

  /** Gives up words and buttons step by step (`tight-1` to `tight-3` in the styles), until no tab is cut off. */
  fit() {
    const {root, tabs, title} = this;
    const state = () => [
      innerWidth,
      root.textContent,
      root.querySelectorAll('[hidden]').length,
      document.body.className,
    ];
    if (this.fitted === state().join()) return;
    this.fitted = state().join();
    const isCut = () =>
      root.scrollWidth > root.clientWidth ||
      tabs.root.scrollWidth > tabs.root.clientWidth + 1 ||
      title.clientWidth < Math.min(title.scrollWidth, LEAST_TITLE_PX);
    root.classList.remove(...STEPS);
    for (const step of STEPS) if (!compactWindow().matches && isCut()) root.classList.add(step);
  }

  /** What a scenario shows, and where it was reported. @param {any} config @param {string} title */
  drawAbout({summary, source}, title) {
    const {t, lang} = this.ctx.i18n;
    const words = titleOf(summary ?? '', lang.call(this.ctx.i18n));
    hide(this.about, !words || Boolean(document.body.dataset.seat));
    this.label(this.about.firstChild, t('stage.about'));
    const link = () => h('a', {href: source, target: '_blank', rel: 'noopener noreferrer'}, [t('stage.about.source')]);
    replace(this.about.lastChild, `${title} ${words} ${lang.call(this.ctx.i18n)}`, () => [
      h('h2', {}, [title]),
      h('p', {}, [words]),
      ...(source ? [h('p', {}, [link()])] : []),
    ]);
  }

  /** The way into side by side, or out of it. @param {I18n['t']} t */
  drawPairing(t) {
    const {ctx, pairAction} = this;
    const {showing, actions, layers} = ctx;
    const words = t(showing.pair ? 'actions.pair.off' : 'actions.pair');
    const isOfferedElsewhere = !showing.pair && (layers.hasQuiet || layers.isFolded); // in *Show me…*, or among the tools
    hide(this.pair, isOfferedElsewhere || actions.enabled(pairAction) !== true);
    set(this.pair, {'aria-pressed': String(showing.pair)});
    text(this.pair.lastChild, words);
    this.label(this.pair, words);
  }

  /** In the quiet view, a private branch says that it is one. The way back takes a second press, so a stray tap changes nothing. @param {I18n['t']} t */
  drawOwnCopy(t) {
    const {store, layers, page} = this.ctx;
    hide(this.own, !store.isPrivate || !layers.hasQuiet || !layers.isFolded);
    if (this.own.hidden) this.own.removeAttribute('open');
    text(this.ownNews, store.isPrivate ? t('invitation.own') : '');
    text(this.ownName, t('stage.own'));
    text(this.ownText, `${t('stage.own.text')} ${page.deviceRoom ? t('stage.own.device') : ''}`);
    text(this.leave, t('actions.fork.on'));
  }

  /** @param {I18n['t']} t */
  drawState(t) {
    const {state, error, lacksSockets: plain, kept} = this.ctx.connection;
    const stopped = state === 'open' && 'failed' in this.ctx.store.transport;
    const trouble = stopped ? 'stopped' : state !== 'open' ? state : kept === false ? 'unkept' : plain ? 'plain' : '';
    hide(this.state, !trouble);
    this.state.classList.toggle('failed', stopped || state === 'failed');
    // Where a protocol of one's own is wrong, the server says what and where, in both languages.
    const {failed} = this.ctx.store.transport;
    const told = stopped
      ? typeof failed === 'object' && titleOf(failed, this.ctx.i18n.lang())
      : state === 'failed' && error?.message;
    text(this.state, told || t(`stage.connection.${trouble || 'open'}`));
  }

  /** @param {any} el @param {string} words */
  label(el, words) {
    set(el, {'aria-label': words, title: words});
  }
}

/** A room's page comes with this link, and a screen reader may already stand on it. A lesson's has none. @param {HTMLElement} root */
function skipLinkIn(root) {
  const link =
    root.querySelector('a[href="#stage"]') ??
    root.insertBefore(h('a', {class: 'button until-focused', href: '#stage'}), root.firstChild);
  link.addEventListener('click', skipToStage);
  return link;
}

/** The address keeps its fragment. @param {Event} e */
function skipToStage(e) {
  e.preventDefault();
  document.getElementById('stage')?.focus();
}

/** Handles the skip link. It focuses the first visible one of: the main (forward) button, the action buttons, a class's
 * buttons, and the playback controls.
 * @param {Event} e */
function skipToActions(e) {
  e.preventDefault();
  const buttons = ['#controls .forward-button', '#invitations button', '#class button', '#transport button'].flatMap(
    selector => [...document.querySelectorAll(selector)],
  );
  /** @type {HTMLElement|undefined} */ (buttons.find(el => el.getClientRects().length))?.focus();
}

/** A room's title may be given in both languages. @param {any} title @param {string} lang */
function titleOf(title, lang) {
  return typeof title === 'string' ? title : (title?.[lang] ?? title?.en ?? '');
}
