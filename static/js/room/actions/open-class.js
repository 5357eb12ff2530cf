/** A class, one click away: the room's driver opens it on what they see, or from the live room on a clean cluster. */

import {postJson} from '../../core/api.js';

/** @param {import('../../types.js').Ctx} ctx */
export async function openClass(ctx) {
  await ctx.i18n.more('class');
  const {page, showing, store} = ctx;
  /** @type {Record<string, string>} */
  const headers = page.token ? {Authorization: `Bearer ${page.token}`} : {};
  const seen = {
    room: store.room.id,
    branch: store.isPrivate && store.room.id !== 'live' ? store.branch : '',
    may_copy: true,
  };
  // While the live room has a class, a page cannot know whether its visitor would drive there.
  const {url, token} = await postJson('/api/classes', seen, headers).catch(error =>
    error.code === 'class-driver' && seen.room === 'live'
      ? postJson('/api/classes', {fresh: true})
      : Promise.reject(error),
  );
  location.href = `${url}/lead?show=${showing.names.join()}${showing.picture && `&picture=${showing.picture}`}&from=${store.room.id}#lead=${encodeURIComponent(token)}`;
}
