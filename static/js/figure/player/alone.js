/** A file that plays its run: app/pictures/player.py has written the texts, the lenses and the run into it. */

import {I18n} from '../../core/i18n.js';
import '../board/all-painters.js';
import {ClientLanes} from '../history/client-lanes.js';
import {Lenses} from '../lenses.js';
import {RowStage} from '../row/live.js';
import {prepare, treeLens} from '../tree/lens.js';
import {narrationsOfRun} from './directed.js';
import {tellExperiment} from './experiment.js';
import {openFrame} from './frame.js';
import {unpackTape} from './tape.js';

/** What pages/theme.js does for a page: Dark Reader is locked out, and its users get our dark theme. @param {HTMLElement} root */
function replaceDarkReader(root) {
  const scheme = root.dataset.darkreaderScheme;
  if (!scheme) return;
  document.head.append(Object.assign(document.createElement('meta'), {name: 'darkreader-lock'}));
  if (scheme === 'dark') root.dataset.theme = 'dark';
}

/** @param {Record<string, import('../../types.js').MakeLens>} makers */
export async function play(makers) {
  const root = document.documentElement;
  const {quorumscopeTexts: texts} = /** @type {any} */ (globalThis);
  const tape = unpackTape(document.getElementById('tape')?.textContent ?? '');
  const {lang, theme} = (await tape.catch(() => null))?.how ?? {};
  const wanted = (lang || navigator.language).startsWith('zh') ? 'zh' : 'en';
  root.lang = wanted === 'zh' ? 'zh-CN' : 'en';
  root.dataset.theme = theme || (matchMedia('(prefers-color-scheme: dark)').matches ? 'dark' : 'light');
  replaceDarkReader(root);
  new MutationObserver(() => replaceDarkReader(root)).observe(root, {attributeFilter: ['data-darkreader-scheme']});
  const i18n = new I18n(wanted, {load: async name => texts[name]});
  await i18n.ready();
  const lenses = new Lenses();
  Object.assign(lenses, {tree: {prepare, treeLens}, RowStage, ClientLanes});
  for (const [name, make] of Object.entries(makers)) lenses.makers.set(name, make);
  const frame = await openFrame(
    i18n,
    tape.then(found => ({tape: found, lenses, director: narrationsOfRun, teller: tellExperiment})),
  );
  if (frame) frame.wake();
  document.querySelector('.cut')?.remove();
}
