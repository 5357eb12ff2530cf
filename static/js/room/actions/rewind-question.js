/** Asks a driver before a change of branch that others will feel. */

import {Refused} from '../../core/refused.js';
import {button, h} from '../../core/dom.js';
import {withoutShortcuts} from '../../core/keys.js';
import {makeSheet} from '../../core/sheet.js';
import {openDialog} from '../../core/dialog.js';

/** Rejects unless the driver agrees. @param {import('../../types.js').Ctx} ctx @param {Refused} refusal of the room */
export function confirmRewind(ctx, refusal) {
  if (refusal.code === 'ends-sessions') return confirm(ctx, 'branched.ask', () => ctx.actions.explain(refusal));
  const {i18n} = ctx;
  const effects = ['znodes', 'sessions'].filter(name => refusal.params?.[name]);
  return confirm(ctx, 'branched.alone', () =>
    effects.map(name => i18n.t(`branched.alone.${name}`, {count: refusal.params?.[name]})).join(i18n.gap),
  );
}

/** The same before the room is reset for everybody. @param {import('../../types.js').Ctx} ctx */
export const confirmReset = ctx => confirm(ctx, 'branched.reset', () => ctx.i18n.t('branched.reset.effect'));

/** @param {import('../../types.js').Ctx} ctx @param {string} key of the question @param {() => string} effect */
async function confirm({i18n}, key, effect) {
  const [dialog] = await withoutShortcuts(Promise.all([makeSheet('sheet rewind', ['sheets']), i18n.more('branched')]));
  const {t} = i18n;
  dialog.setAttribute('aria-label', t(key));
  dialog.setAttribute('aria-describedby', 'rewind-effect');
  dialog.replaceChildren(
    h('header', {}, [h('h2', {}, [t(key)])]),
    h('p', {id: 'rewind-effect'}, [effect()]),
    h('p', {}, [
      button('button', () => dialog.close(), [t('branched.ask.no')], {'data-focus': true}),
      ' ',
      button('button primary', () => dialog.close('yes'), [t(`${key}.yes`)]),
    ]),
  );
  openDialog(dialog);
  await new Promise(resolve => dialog.addEventListener('close', resolve));
  dialog.remove();
  if (dialog.returnValue !== 'yes') throw new Refused({code: 'cancelled', message: t('branched.cancelled')});
}
