/** The reader's settings for screen readers and keys: how much is announced, and whether single keys are shortcuts. */

import {LEVELS, chooseLevel, chosenLevel} from '../core/announcer.js';
import {openDialog} from '../core/dialog.js';
import {button, h} from '../core/dom.js';
import {hasSingleKeys, switchSingleKeys} from '../core/keys.js';
import {makeSheet} from '../core/sheet.js';

/** @typedef {import('../core/i18n.js').I18n} I18n */

/** @type {Promise<HTMLDialogElement>|null} */ let sheet = null;

/** Opens the settings on any page. It fetches its own words and styles. @param {I18n} i18n
 * @param {boolean} [hasExperiments] whether to say how one is posed */
export async function openAccessSettings(i18n, hasExperiments) {
  sheet ??= makeSheet('sheet access', ['sheets']).catch(error => {
    sheet = null;
    throw error;
  });
  const [dialog] = await Promise.all([sheet, i18n.more('access')]);
  const {t} = i18n;
  const close = button('quiet plain', () => dialog.close(), ['✕'], {'aria-label': t('access.close')});
  dialog.setAttribute('aria-label', t('access.title'));
  dialog.replaceChildren(h('header', {}, [h('h2', {}, [t('access.title')]), close]), ...settings(i18n));
  if (hasExperiments) dialog.append(h('p', {class: 'lead'}, [t('access.experiment')]));
  openDialog(dialog);
}

/** @param {I18n} i18n */
function settings({t}) {
  const choice = (/** @type {Record<string, unknown>} */ input, /** @type {string} */ key) =>
    h('label', {}, [h('input', input), t(key)]);
  const levels = LEVELS.map(level => {
    const checked = level === chosenLevel();
    const input = {type: 'radio', name: 'announce', checked, 'data-focus': checked, onchange: () => chooseLevel(level)};
    return choice(input, `access.level.${level}`);
  });
  const onchange = (/** @type {{target: HTMLInputElement}} */ e) => switchSingleKeys(e.target.checked);
  return [
    h('fieldset', {}, [h('legend', {}, [t('access.level')]), ...levels]),
    choice({type: 'checkbox', checked: hasSingleKeys(), onchange}, 'access.keys'),
    h('p', {class: 'lead'}, [t('access.situation')]),
    h('p', {class: 'lead'}, [t('access.mode')]),
  ];
}
