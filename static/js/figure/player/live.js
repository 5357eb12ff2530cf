/** A connection to a room for a page that draws its own picture of it. */

import {BASE} from '../../core/base.js';
import {Actions} from '../../core/actions.js';
import {Connection} from '../../core/connection.js';
import {Lenses} from '../lenses.js';
import {teachWords} from '../../core/words.js';
import {makeContext} from '../recording.js';

/** @param {string} room @param {import('../../types.js').Ctx['i18n']} i18n @param {Lenses} lenses @param {string} token of whoever drives
 * @param {string[]} services those that are shown, none for all @param {() => string} [wanted] the private branch to join */
export function watch(room, i18n, lenses = new Lenses(), token = '', services = [], wanted = undefined) {
  const ctx = makeContext(i18n, lenses);
  const scheme = location.protocol === 'https:' ? 'wss:' : 'ws:';
  ctx.connection = new Connection({
    url: `${scheme}//${location.host}${BASE}/ws/rooms/${room}`,
    store: ctx.store,
    token: () => token,
    lang: () => i18n.lang(),
    services,
    wanted,
  });
  ctx.actions = new Actions(ctx, []);
  teachWords(ctx);
  return ctx;
}
