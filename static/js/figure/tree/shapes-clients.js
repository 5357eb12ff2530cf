/** Draws the clients: a face in the rim of its session's timer, with its name and its words. */

import {HEAD_RADIUS, head} from '../faces.js';
import {haloShape} from '../ring/disc.js';
import {arc, at, circle, group, transform} from '../ring/marks.js';
import {REGULAR, fittedPhrase, phraseShape, textShape, widthOf} from '../ring/text.js';
import {leastOf} from './geometry.js';
import {RIM, SPACE_EM, TOKEN_EM, labelWidths} from './layout-clients.js';
import {named, sign} from './signs.js';

/** @import {Shape} from '../board/shapes.js' */
/** @import {Phrase} from '../../lenses/shared/shelf-types.js' */
/** @import {Layout, PlacedFace, Shot} from './types.js' */

/** A timer with less than this left is orange, also while its client seems well. */
const RUNNING_OUT = 0.4;

/** @param {string|number} colour of a face */
function greyed(colour) {
  const isDark = Number.parseInt(String(colour).slice(1, 3), 16) < 0xa0;
  return String(colour).startsWith('#') ? (isDark ? '#b4b4b2' : '#dededc') : colour;
}

/** @param {import('../sketch.js').Shape} drawing @param {boolean} isGrey @returns {Shape} */
const fromSketch = ({tag, attributes, children}, isGrey) => [
  tag,
  isGrey && attributes.fill ? {...attributes, fill: greyed(attributes.fill)} : attributes,
  ...children.flatMap(child => (child && typeof child === 'object' ? [fromSketch(child, isGrey)] : [])),
];

/** @param {Layout} layout @returns {Shape[]} */
export const glowOfClients = ({faces, isLarge}) =>
  faces
    .filter(({isSubject, status}) => isSubject && status !== 'crashed')
    .map(it => haloShape(it.key, it, isLarge && it.home ? 1.95 : 1.75));

/** Without a leader nobody counts, and the rim is dotted. @param {PlacedFace} face @returns {Shape|null} */
function rimOf({session, timer, phase, r}) {
  const width = Math.max(2.2, 0.13 * r);
  if (!session) return null;
  if (timer === null) return circle(RIM * r, 'line tone-muted', {'stroke-width': width, 'stroke-dasharray': '2 5'});
  const tone = phase === 'silent' || timer < RUNNING_OUT ? 'stake' : 'node';
  return timer > 0 ? arc(RIM * r, 1 - timer, 1, tone, width) : null;
}

/** @param {PlacedFace} face @returns {(Shape|null)[]} */
function labelOf(face) {
  const {name, standing, notice, says, token, lines, size, words, status} = face;
  const [left, right, space] = [words.left - face.x, words.right - face.x + 0.1, SPACE_EM * size];
  const [above, below] = lines === 2 ? [-0.56 * size, 0.56 * size] : [0, 0];
  const [, setting] = textShape('', {x: left, y: above, size, anchor: 'start'});
  /** @type {Shape} */ const title = [
    'text',
    {...setting, class: `zt-name tone-${status === 'crashed' ? 'muted' : 'ink'}`},
    name,
  ];
  if (!lines) return [title];
  /** @param {Phrase} phrase @param {number} x @param {number} y @param {number} end */
  const write = (phrase, x, y, end) => {
    const fitted = fittedPhrase(phrase, end - x, {size, least: leastOf(size)});
    return {
      shape: phrase.length ? phraseShape(fitted.phrase, {x, y, size: fitted.size, anchor: 'start'}) : null,
      end: x + fitted.width,
    };
  };
  const afterName = left + widthOf(name, size) + space;
  const noticeX = left + labelWidths({...face, notice: ''}, size)[0] + space;
  const said = write(
    says,
    lines === 2 ? left : left + labelWidths(face, size)[0] + 2 * space,
    below,
    right - (token ? TOKEN_EM * size : 0),
  );
  return [
    title,
    write(standing, afterName, above, right).shape,
    notice ? group({class: 'zt-notice'}, [write([{text: notice, tone: 'purple'}], noticeX, above, right).shape]) : null,
    said.shape,
    token ? sign(token, {x: said.end + 0.6 * TOKEN_EM * size, y: below}, size) : null,
  ];
}

/** @param {PlacedFace} face @returns {Shape|null} */
function faultOf({status, r, size}) {
  if (status !== 'crashed' && status !== 'paused') return null;
  const scale = Math.min(1.2, Math.max(r / 20, size / 20));
  return at({x: 0.9 * r, y: -0.9 * r}, [circle(8, 'zt-fault'), sign(status, {x: 0, y: 0}, 16)], scale);
}

/** @param {Layout} layout @param {import('./picture.js').Use} use @returns {Shape[]} */
export const clientShapes = ({faces}, {hasSwitches, isOnStage}) =>
  faces.map(face => {
    const {key, name, machine, status, phase, mood, r} = face;
    const attributes = {
      class: 'zt-client',
      ...named(key, face.said, hasSwitches && machine),
      ...{transform: transform(face), 'data-status': status, 'data-phase': phase},
      ...{'data-mood': mood, 'data-marked': face.isMarked},
      ...(machine ? {[isOnStage ? 'data-node' : 'data-machine']: machine} : null),
    };
    return group(attributes, [
      circle(RIM * r + 3, 'zt-halo'),
      circle(RIM * r, 'zt-body'),
      group({key: mood, transform: transform({x: 0, y: 0.05 * r}, (0.86 * r) / HEAD_RADIUS)}, [
        fromSketch(head(name, mood), status === 'crashed'),
      ]),
      group({key: 'rim'}, [rimOf(face)]),
      group({key: 'cut'}, [face.isCutOff ? circle(RIM * r + 4.5, 'zt-cut') : null]),
      group({key: `fault ${status}`}, [faultOf(face)]),
      group({key: 'label', 'aria-hidden': 'true'}, labelOf(face)),
    ]);
  });

/** That there are no clients, or how many have no place. A tree that scrolls has a control for those instead.
 * @param {Shot} shot @param {Layout} layout @returns {Shape|null} */
export function remarkOnBench({legend}, {bench, moreClients, scrolls, hasSide, em, top}) {
  const setting = {y: (bench.top + bench.bottom) / 2, size: em, tone: 'muted', weight: REGULAR};
  if (setting.y < top) return null;
  if (legend.vacancy) return textShape(legend.vacancy, {...setting, x: (bench.left + bench.right) / 2});
  if (scrolls || !moreClients.length) return null;
  return textShape(`+${moreClients.length === 1 ? moreClients[0] : moreClients.length}`, {
    ...setting,
    x: bench.right + (hasSide ? em : 0),
    anchor: 'end',
  });
}
