/** The wall's display: full screen, and no sleep while the class lasts. */

import {html, nothing} from '../../../vendor/lit-html/lit-html.js';
import {isShortcut, keyOf} from '../../core/keys.js';

const toggleFullScreen = () =>
  (document.fullscreenElement ? document.exitFullscreen() : document.documentElement.requestFullscreen?.())?.catch(
    () => {},
  );

export class Display {
  /** @type {Promise<WakeLockSentinel|null>|undefined} */ lock = undefined;

  /** @param {import('./desk.js').Desk} desk */
  constructor(desk) {
    this.desk = desk;
    document.addEventListener('fullscreenchange', () => desk.draw());
    document.addEventListener('visibilitychange', () => this.keepAwake());
    desk.model.subscribe(() => this.keepAwake());
    addEventListener('keydown', e => {
      const isPresenting = e.key === 'F5' && !e.ctrlKey && !document.fullscreenElement; // a clicker's start button
      if (!isPresenting && !(keyOf(e).toLowerCase() === 'f' && isShortcut(e))) return;
      e.preventDefault();
      toggleFullScreen();
    });
  }

  /** A browser grants the lock only on HTTPS or localhost, and takes it from a hidden page. */
  keepAwake() {
    if (!document.hidden && !this.desk.model.everybody?.ended) {
      this.lock ??= navigator.wakeLock?.request('screen').catch(() => null);
      return;
    }
    this.lock?.then(it => it?.release());
    this.lock = undefined;
  }

  template() {
    if (!document.fullscreenEnabled || document.fullscreenElement) return nothing;
    return html`<button type="button" class="button small k-full-screen" aria-keyshortcuts="F" @click=${toggleFullScreen}>${this.desk.ctx.i18n.t('class.full-screen')}</button>`;
  }
}
