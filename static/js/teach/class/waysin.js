/** How phones get in: a code for their cameras, or what to do where none of them could open its address. */

import {BASE} from '../../core/base.js';
import {html} from '../../../vendor/lit-html/lit-html.js';
import {fetchJson} from '../../core/api.js';

/** @import {Desk} from './desk.js' */
/** @typedef {{name: string, host: string}} Network one of the addresses of the server's computer */

/** Other pages of this browser hear of it when phones are let in: the wall is one of them. */
const news = globalThis.BroadcastChannel && new BroadcastChannel('quorumscope.network');

/** Whether only this computer can open an address. @param {string} join without the scheme */
export const isLocal = join => /^(localhost|127\.\d+\.\d+\.\d+|\[::1\])(:|\/)/.test(join);

/** Whether only this computer or its own network can open an address. @param {string} join without the scheme */
export const isPrivate = join =>
  isLocal(join) || /^((10\.\d+|192\.168|169\.254|172\.(1[6-9]|2\d|3[01]))\.\d+\.\d+|[^/:]+\.local)(:|\/)/.test(join);

/** On a wall. The picture's address changes with `join`, so that it is fetched again.
 * @param {{ctx: import('../../types.js').Ctx, join: string, id: string}} desk @param {number} size in pixels */
export function waysIn({ctx, join, id}, size) {
  const {t} = ctx.i18n;
  return isLocal(join)
    ? html`<p class="k-no-way">${t('class.at.local.wall')}</p>`
    : html`<img class="k-qr" src=${`${BASE}/api/classes/${id}/qr.svg?for=${encodeURIComponent(join)}`} alt=${t('class.qr')} width=${size} height=${size}>`;
}

/** Without a `host`, it changes nothing once phones are let in. @param {string} id the class's @param {string} [host]
 * @returns {Promise<{address: string, networks: Network[]}>} */
export const askForNetwork = (id, host) =>
  fetchJson(`/api/classes/${id}/network`, {method: 'POST', body: JSON.stringify({host})});

/** Makes the server listen to the network, which changes all links for others.
 * @param {Pick<Desk, 'id'|'reportErrors'>} desk @param {(join: string) => void} onOpened
 * @param {string} [host] one of the computer's addresses, instead of the likeliest */
export function letPhonesIn(desk, onOpened, host) {
  const opening = askForNetwork(desk.id, host).then(({address}) => {
    const join = `${address.split('://')[1]}/join`;
    document.documentElement.dataset.home = address;
    news?.postMessage(join);
    onOpened(join);
  });
  return desk.reportErrors(opening);
}

/** @param {(join: string) => void} onOpened called when another page of this browser has let phones in */
export const whenPhonesAreLetIn = onOpened => news?.addEventListener('message', ({data}) => onOpened(data));

/** An address that a narrow wall may break before its path, and in a name after a dot; never within a number.
 * @param {string} join */
export const breakAddress = join =>
  join
    .split(/(?<=[a-z]\.)|(?=\/)/i)
    .map((part, i) => html`${i ? html`<wbr>` : ''}<span class="k-unbroken">${part}</span>`);
