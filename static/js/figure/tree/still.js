/** Draws the tree at a moment of a recorded run as SVG text. app/pictures/picture.py calls it, without a browser. */

import {svg} from '../../core/dom.js';
import {I18n} from '../../core/i18n.js';
import {decodeEvent} from '../../core/reduce.js';
import {drawShapes} from '../board/shapes.js';
import {SERVICE} from '../zookeeper-values.js';
import {castIn} from './cast.js';
import {fittedFrame} from './frame.js';
import {advance, modelOf} from './model.js';
import {pictureShapes} from './picture.js';
import {doServersMatter} from './scene.js';
import {wireShapes} from './shapes-wires.js';
import {notesIn} from './words.js';

/** `top` is left free above its `space`.
 * @param {{run: import('../../core/wire.js').Recording, seq: number, time: number|null, lang: 'en'|'zh', texts: Record<string, string>,
 *   space: import('./geometry.js').Space, top: number, fields: string[], hide: string[], asks: boolean}} asked */
export function treeStill({run, seq, time, lang, texts, space, top, fields, hide: hidden, asks}) {
  const i18n = new I18n(lang);
  i18n.catalogues[lang] = texts;
  let model = modelOf(run.view, run.services[SERVICE].client ?? '');
  for (const event of run.events) if (event[0] <= seq) [model] = advance(model, decodeEvent(event));
  const scene = {
    ...{model, i18n, hidden, time: time ?? model.view.time, cast: castIn(model), isUnconcluded: asks},
    ...{
      present: Object.keys(model.view.nodes),
      notesOf: notesIn(model, i18n, {fields}),
      namesServers: doServersMatter(model),
    },
  };
  const {shot, layout} = fittedFrame(scene, space);
  const shapes = [
    ...pictureShapes(shot, layout, {isOnStage: true}),
    ...wireShapes(layout, model.view.messages, scene.time),
  ];
  const root = svg('svg', {class: 'zt-svg ring-picture'});
  drawShapes(root, [['g', {transform: `translate(0 ${top})`}, ...shapes]], false);
  return JSON.stringify(String(root));
}
