/** Builds the context (`Ctx`) for drawing a recorded run outside a browser. */

import './document.js';
import {I18n} from '../../core/i18n.js';
import {teachWords} from '../../core/words.js';
import {ClientLanes} from '../history/client-lanes.js';
import {Lenses} from '../lenses.js';
import {playable} from '../recording.js';
import {RowStage} from '../row/live.js';

/** @typedef {{run: import('../../core/wire.js').Recording, lang: 'en'|'zh', texts: Record<string, string>, service: string}} Recorded */
/** @typedef {Record<string, import('../../types.js').MakeLens>} Makers */

/** @param {Recorded} recorded @param {Makers} makers */
export function recordedContext({run, lang, texts, service}, makers) {
  const i18n = new I18n(lang, {load: async () => texts});
  i18n.catalogues[lang] = texts;
  const lenses = Object.assign(new Lenses(), {RowStage, ClientLanes});
  for (const [name, make] of Object.entries(makers)) lenses.makers.set(name, make);
  const ctx = playable('', run, lenses, i18n, {raf: () => 0, wall: () => 0});
  ctx.showing.names = [service];
  teachWords(ctx);
  return ctx;
}
