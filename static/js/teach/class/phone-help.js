/** For a class that is served from the teacher's computer: what keeps phones out, and that computer's other addresses. */

import {html, nothing} from '../../../vendor/lit-html/lit-html.js';
import {askForNetwork, isLocal, letPhonesIn} from './waysin.js';

/** @import {Desk} from './desk.js' */
/** @import {Network} from './waysin.js' */

/** @type {Network[]} */ let networks = [];

/** @param {Desk} desk */
async function findNetworks(desk) {
  const isOwnComputer = isLocal(`${location.host}/`);
  const answer = isOwnComputer ? await askForNetwork(desk.id).catch(() => null) : null; // the advice is of use without them
  networks = answer?.networks ?? [];
  desk.draw();
}

/** @param {Desk} desk @param {(join: string) => void} onChanged */
export function phoneHelp(desk, onChanged) {
  const [, used] = /^(\d+(?:\.\d+){3})[:/]/.exec(desk.join) ?? [];
  if (!used || isLocal(desk.join)) return nothing;
  const {t} = desk.ctx.i18n;
  const choice = (/** @type {Network} */ {name, host}) =>
    html`<button type="button" class=${host === used ? 'button primary' : 'button'} aria-pressed=${host === used} translate="no"
      @click=${() => letPhonesIn(desk, onChanged, host)}>${name} · ${host}</button>`;
  const choices = html`<p class="k-note">${t('class.phones.other')}</p><p class="k-row">${networks.map(choice)}</p>`;
  const onToggle = (/** @type {{target: HTMLDetailsElement}} */ e) => e.target.open && findNetworks(desk);
  return html`<details class="k-lobby-more" @toggle=${onToggle}><summary>${t('class.phones.help')}</summary>
    ${networks.length > 1 ? choices : nothing}
    <p class="k-note">${t('class.phones.firewall')}</p><p class="k-note">${t('class.phones.wsl')}</p></details>`;
}
