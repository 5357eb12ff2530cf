/** *Share* in a room. */

import {makeDialog} from '../../pages/share/dialog.js';
import {sourceOnScreen} from './experiment.js';

/** @param {import('../../types.js').Ctx} ctx */
export async function mountShare(ctx) {
  const dialog = await makeDialog(ctx.i18n);
  const open = () =>
    sourceOnScreen(ctx).then(
      source => dialog.open(source),
      error => ctx.actions.notice(ctx.actions.explain(error)),
    );
  return {
    dialog: dialog.dialog,
    /** @param {any} _shown @param {import('../../types.js').Changed} changed */
    draw: (_shown, changed) => changed.lang && dialog.render(),
    open,
    /** Copies the link as soon as it is there. */
    link: () => open().then(() => dialog.copyLink()),
  };
}
