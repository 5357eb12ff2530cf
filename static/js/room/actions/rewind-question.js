/** Asks a driver before a change of branch ends the sessions of real clients. */

import {Refused} from '../../core/refused.js';
import {button, h} from '../../core/dom.js';
import {makeSheet} from '../../core/sheet.js';
import {openDialog} from '../../core/dialog.js';

/** Rejects unless the driver agrees. @param {import('../../types.js').Ctx} ctx @param {Refused} refusal of the room */
export async function confirmRewind({i18n, actions}, refusal) {
  const [dialog] = await Promise.all([makeSheet('sheet rewind', ['sheets']), i18n.more('branched')]);
  const {t} = i18n;
  dialog.setAttribute('aria-label', t('branched.ask'));
  dialog.setAttribute('aria-describedby', 'rewind-effect');
  dialog.replaceChildren(
    h('header', {}, [h('h2', {}, [t('branched.ask')])]),
    h('p', {id: 'rewind-effect'}, [actions.explain(refusal)]),
    h('p', {}, [
      button('button', () => dialog.close(), [t('branched.ask.no')], {'data-focus': true}),
      ' ',
      button('button primary', () => dialog.close('yes'), [t('branched.ask.yes')]),
    ]),
  );
  openDialog(dialog);
  await new Promise(resolve => dialog.addEventListener('close', resolve));
  dialog.remove();
  if (dialog.returnValue !== 'yes') throw new Refused({code: 'cancelled', message: t('branched.cancelled')});
}
