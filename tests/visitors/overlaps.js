/** Draws what a visitor sees at three widths, in both languages, as a ring and lined up, and reports text that cannot be read. */

import {catalogue} from '../judge/theatre.js';
import {itemsOf, markupOf, overlapsIn} from '../judge/overlaps.js';
import {flightShapes} from '../../static/js/figure/ring/flights.js';
import {labelsOf} from '../../static/js/figure/ring/labels.js';
import {layOut} from '../../static/js/figure/ring/layout.js';
import {pictureShapes} from '../../static/js/figure/ring/picture.js';
import {sceneOf} from '../../static/js/figure/ring/position.js';
import {coinLabels, remarkLabels} from '../../static/js/figure/ring/remarks.js';
import {roleLabels} from '../../static/js/figure/ring/roles.js';
import {shotOf} from '../../static/js/figure/ring/shot.js';
import {readFileSync} from 'node:fs';

/** The picture in windows of 1366×640, 960×640 and 390×664. */
const SIZES = [[1366, 472], [960, 472], [390, 484]];

/** What has been drawn already. @type {Set<string>} */
const drawn = new Set();

/** Gives the page the Chinese texts of all catalogues that it has in English. */
function addChinese({catalogues, extras}) {
  if ([...extras].every(name => `later.${name}` in (catalogues.zh ?? {})) && catalogues.zh) return;
  const later = name => ({
    [`later.${name}`]: '',
    ...JSON.parse(readFileSync(new URL(`../../static/i18n/zh/later/${name}.json`, import.meta.url), 'utf8')),
  });
  catalogues.zh = Object.assign(catalogue('zh'), ...[...extras].map(later));
}

/** A label that finds no free place covers nothing, but a story needs these. */
function missingLabels(shot, layout) {
  const ofServer = it => [...roleLabels(it, layout), ...coinLabels(it, layout), ...remarkLabels(it, shot, layout)];
  const wanted = shot.servers.flatMap(ofServer);
  if (shot.majority) wanted.push({key: `majority ${shot.majority.members}`, kind: 'majority'});
  if (shot.shelves.imbalance) wanted.push({key: 'imbalance', kind: 'imbalance'});
  const placed = labelsOf(shot, layout).placed.map(({key}) => key);
  return wanted.filter(({key}) => !placed.includes(key)).map(({key, kind}) => ({fault: `label-${kind} has no place`, words: key}));
}

/** Cells shorten long values and znodes' paths. The product's own words must be whole. */
const shortenedWords = shapes =>
  itemsOf(shapes)
    .filter(({words}) => /\S…\S|\S… |\s…\S/.test(words ?? '') && !/\/\S*…/.test(words))
    .map(({part, words}) => ({fault: `text of ${part} is shortened`, words}));

/** Entries fly over everything, so until the picture rests, only the words of messages count. */
const isJudged = ({playhead: {player}}, [, attributes]) =>
  attributes.class === 'flight-words' || (player?.hasMoved && attributes['data-state'] !== 'flying');

function frameIn(ctx, shot, [width, height], withMarkup) {
  const layout = layOut(shot, width, height);
  const flights = flightShapes(ctx, ctx.playhead.shown, shot, layout).filter(it => isJudged(ctx, it));
  const shapes = [...pictureShapes(shot, layout), ...flights];
  const faults = [...overlapsIn(shapes, width, height), ...missingLabels(shot, layout), ...shortenedWords(shapes)];
  const seen = faults.length || withMarkup ? {markup: markupOf(shapes), texts: itemsOf(shapes).filter(it => it.words)} : {};
  return {lang: ctx.i18n.lang(), picture: layout.isLined ? 'lined' : 'ring', width, height, faults, ...seen};
}

/** Time alone changes nothing that is judged. */
const withoutTimers = (key, value) => (key === 'timer' || key === 'said' ? undefined : value);

/** The frames of the present moment, unless they have been drawn before. @param {{withMarkup?: boolean}} asked */
export function frames(ctx, {withMarkup}) {
  const {i18n, playhead, narrator, lens} = ctx;
  const {view, time} = playhead.shown;
  const shot = () => shotOf(sceneOf(ctx, view, time));
  const narration = narrator.narrationOf(lens.service);
  const moment = JSON.stringify([shot(), narration?.key, narration?.from, playhead.player?.hasMoved], withoutTimers);
  if (drawn.has(moment)) return [];
  drawn.add(moment);
  addChinese(i18n);
  return ['zh', 'en'].flatMap(language => {
    i18n.language = language;
    const said = shot();
    return ['ring', 'lined'].flatMap(picture => SIZES.map(size => frameIn(ctx, {...said, picture}, size, withMarkup)));
  });
}
