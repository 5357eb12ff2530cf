/** What belongs to this browser alone: language, theme, the driver's token. */

import {startAnnouncer} from './announcer.js';
import {guardFields} from './fields.js';
import {keepFocus} from './focus.js';
import {guarded, inTab, storage} from './keeping.js';

/** What has to speak another language, or wear another theme, when the page does.
 * @typedef {{i18n: import('../types.js').I18n, playhead: {changed: (what: import('../types.js').Changed) => void}}} Speaking */

const LANG = 'quorumscope.lang';
const THEMES = {key: 'quorumscope.theme', names: ['light', 'dark', 'projector']};
/** A projector's page has its own choice, whatever this browser likes elsewhere. */
const WALL_THEMES = {key: 'quorumscope.theme.wall', names: ['projector', 'dark']};
const settings = guarded(storage);

export class Page {
  themes = THEMES;

  /** @param {string} room */
  constructor(room) {
    this.room = room;
    /** The id of the room on this device that has the visitor's own copy, while it is shown. */
    this.deviceRoom = '';
    /** Whether such a copy, or a cluster of another size, is starting. */
    this.isMoving = false;
    this.root = document.documentElement;
    this.token = this.findToken();
    /** @type {Speaking} */ this.ctx = /** @type {any} */ (null);
    this.applyLang(this.lang());
    startAnnouncer();
    keepFocus();
  }

  /** @param {Speaking} ctx */
  attach(ctx) {
    this.ctx = ctx;
    guardFields(ctx.i18n);
    const redraw = () => this.ctx.playhead.changed({theme: true, all: true});
    new MutationObserver(redraw).observe(this.root, {attributeFilter: ['data-theme']});
  }

  /** theme.js sets it first, and again if Dark Reader starts. */
  get theme() {
    return this.root.dataset.theme ?? 'light';
  }

  set theme(name) {
    this.root.dataset.theme = name;
  }

  /** A driver's link carries the token in its fragment; it is kept here and taken out of the address. */
  findToken() {
    const key = `quorumscope.driver.${this.room}`;
    const given = new URLSearchParams(location.hash.slice(1)).get('driver');
    if (given) {
      settings.write(key, given);
      history.replaceState(null, '', location.pathname + location.search);
    }
    return given ?? settings.read(key);
  }

  /** The link is from before the server's restart, or another room's. */
  forgetToken() {
    this.token = '';
    settings.write(`quorumscope.driver.${this.room}`, '');
  }

  /** @returns {'en'|'zh'} */
  lang() {
    const wanted = settings.read(LANG) || this.root.lang;
    return wanted.startsWith('zh') ? 'zh' : 'en';
  }

  /** @param {string} lang */
  applyLang(lang) {
    this.root.lang = lang === 'zh' ? 'zh-CN' : 'en';
  }

  /** @param {'en'|'zh'} lang */
  async setLang(lang) {
    await this.ctx.i18n.ready(lang).catch(() => {
      throw Object.assign(new Error(), {code: 'offline'});
    });
    settings.write(LANG, lang);
    this.applyLang(lang);
    await this.ctx.i18n.setLang(lang);
  }

  nextLang() {
    return this.setLang(this.ctx.i18n.lang() === 'zh' ? 'en' : 'zh');
  }

  nextTheme() {
    const {key, names} = this.themes;
    this.theme = names[(names.indexOf(this.theme) + 1) % names.length];
    settings.write(key, this.theme);
  }

  useWallTheme() {
    this.themes = WALL_THEMES;
    this.theme = settings.read(WALL_THEMES.key) || WALL_THEMES.names[0];
  }

  /** A private branch survives a reload: its name is all that is needed. @param {import('./store.js').Store} store */
  remember(store) {
    session('branch', this.room, store.isPrivate ? store.branch : '');
  }

  privateBranch() {
    return session('branch', this.room);
  }

  /** Before the first picture there is no top bar to say that the line is down. @param {import('./connection.js').Connection} connection @param {import('../types.js').Ctx['i18n']} i18n */
  line(connection, i18n) {
    const el = document.getElementById('opening');
    if (!el || (['connecting', 'open'].includes(connection.state) && 'own' in el.dataset)) return;
    const failed = connection.state === 'failed';
    el.textContent = failed
      ? connection.error?.message || i18n.t('stage.connection.failed')
      : i18n.t(`stage.connection.${connection.state}`);
  }
}

/** What this tab knows of a room, also when it is loaded again. @param {string} what @param {string} room @param {string} [value] */
export function session(what, room, value) {
  const key = `quorumscope.${what}.${room}`;
  return value === undefined || inTab.write(key, value) ? inTab.read(key) : '';
}
