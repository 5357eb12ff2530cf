/** A lesson as text: what the server wrote stands by itself; this adds a still of the stage to every step. */

import {entitle} from '../../core/base.js';
import {Lenses} from '../../figure/lenses.js';
import {Page} from '../../core/page.js';
import {serviceName} from '../../core/words.js';
import {fetchLesson, fetchWorld} from './source.js';
import {directStage} from '../../figure/authored/beat.js';
import {pictureIn} from '../../figure/choice.js';
import {readerOf} from '../../figure/ring/reader.js';
import {shotInWords} from '../../figure/ring/shot-words.js';
import {frameOf} from '../../figure/ring/still.js';
import {ringStillOf} from '../../figure/stills/still.js';
import {passageAt, directionOf} from '../../figure/beats.js';
import {asTaught} from '../../figure/taught.js';
import {unconcluded} from '../../figure/unconcluded.js';
import {queryAll, byId, startPage} from '../../pages/page.js';
import {h, set} from '../../core/dom.js';
import {figuresIn} from '../../figure/player/described.js';

/** @import {Ctx, Step} from '../../types.js' */
/** A static picture (`still`), a description of it in words (`things`), and its table for screen readers.
 * @typedef {{still: Element, things: string, table?: Element}} Still */

const name = document.body.dataset.lesson ?? '';
const RING_SPACE = {width: 440, height: 460};
const TREE_SPACE = {width: 500, height: 400, em: 16};

/** @param {Ctx} ctx @param {number} seq @param {string} label @returns {Promise<Still>} */
async function treeAt(ctx, seq, label) {
  const {Drawing} = await import('../../figure/tree/drawing.js');
  const drawing = new Drawing(h('div'), ctx);
  const view = ctx.store.viewAt(seq);
  drawing.draw({view, time: view?.time ?? 0, playing: false}, TREE_SPACE);
  set(drawing.svg, {class: 'zt-svg ring-picture lt-still', role: 'img', 'aria-label': label});
  return {still: drawing.svg, things: drawing.inWords};
}

/** @param {Ctx} ctx @param {number} seq @param {string} label @returns {Still} */
function ringAt(ctx, seq, label) {
  const still = ringStillOf(ctx, seq, label, RING_SPACE);
  const {shown} = ctx.playhead;
  const {shot} = frameOf(ctx, shown, RING_SPACE.width, RING_SPACE.height);
  const reader = readerOf(ctx, () => shotInWords(shot, ctx.i18n));
  reader.update(shown);
  return {still, things: [...shot.servers, ...shot.clients].map(it => it.said).join('; '), table: reader.text.copy()};
}

/** @param {Ctx} ctx @param {number} seq @param {string} label @returns {Promise<Still>} */
async function rowAt(ctx, seq, label) {
  const [row, {shotInWords: inWords}] = await Promise.all([
    import('../../figure/row/still.js'),
    import('../../figure/row/shot.js'),
  ]);
  const still = ringStillOf(ctx, seq, label, RING_SPACE, undefined, row.frameShapes);
  const {shown} = ctx.playhead;
  const {shot} = row.frameOf(ctx, shown, RING_SPACE.width, RING_SPACE.height);
  const reader = readerOf(ctx, () => inWords(shot));
  reader.update(shown);
  return {still, things: shot.servers.map(it => it.said).join('; '), table: reader.text.copy()};
}

/** *Details* measures its room, so it is drawn on the page, out of sight.
 * @param {Ctx} ctx @param {number} seq @param {string} label @param {boolean} isAlone @returns {Promise<Still>} */
async function detailsAt(ctx, seq, label, isAlone) {
  const {Stage, stillOf} = await import('../../figure/stills/details.js');
  const root = document.body.appendChild(h('div', {class: 'lt-draw stage', 'aria-hidden': 'true', inert: true}));
  root.classList.toggle('with-rows', Boolean(ctx.lens.board) && isAlone);
  const stage = new Stage(root, ctx);
  const drawn = {still: stillOf(stage, ctx, seq, label), things: figuresIn(root), table: stage.board.text.copy()};
  stage.remove();
  root.remove();
  return drawn;
}

/** Draws a static picture of the current service at the event `seq`: as a znode tree, as a quorum store's row, as *Details* or as a ring.
 * @param {Ctx} ctx @param {number} seq @param {string} label @param {boolean} isAlone */
function stillAt(ctx, seq, label, isAlone) {
  if (ctx.lenses.picture) return treeAt(ctx, seq, label);
  if (ctx.lens.ownStage?.(ctx, ctx.store.viewAt(seq))) return rowAt(ctx, seq, label);
  const isDetails = pictureIn(ctx, ctx.store.viewAt(seq)) === 'details';
  return isDetails ? detailsAt(ctx, seq, label, isAlone) : ringAt(ctx, seq, label);
}

/** @param {HTMLElement} figure @param {Ctx} ctx @param {Step} step */
async function drawFigure(figure, ctx, step) {
  const {i18n, lenses} = ctx;
  const [seq, asks] = [Number(figure.dataset.seq), 'asks' in figure.dataset];
  const beat = passageAt(step, seq);
  const words = asks ? [] : step.after.en.length ? step.after.en : beat.caption.en;
  directStage(ctx, directionOf(step, beat, words, !asks, asks));
  const label = i18n.t('lesson.text.still', {at: Number(figure.dataset.at)});
  await lenses.usePicture(step.picture ?? '', ctx);
  const services = lenses.picture ? step.show.slice(0, 1) : step.show;
  const [parts, tables] = /** @type {Element[][]} */ ([[], []]);
  for (const service of services) {
    const lens = asTaught(() => step)(lenses.of(service));
    if (!lenses.picture) ctx.lens = asks ? unconcluded(lens) : lens;
    const {still, things, table} = await stillAt(ctx, seq, label, services.length === 1);
    if (services.length > 1) parts.push(h('p', {class: 'lt-service'}, [serviceName(ctx, service)]));
    parts.push(still, h('p', {class: 'hidden'}, [i18n.t('stage.picture', {things})]));
    if (table) tables.push(table);
  }
  figure.replaceChildren(...parts, ...tables);
}

/** @param {Ctx['i18n']} i18n @param {Ctx['page']} page */
async function drawStills(i18n, page) {
  const ctx = await fetchWorld(name, i18n, await new Lenses().load(), page);
  const {steps} = await fetchLesson(name);
  for (const figure of queryAll('figure[data-seq]'))
    await drawFigure(figure, ctx, steps[Number(figure.dataset.at) - 1]);
}

/** @type {any} */ let known;
startPage(async ({i18n, page}) => {
  entitle(`${byId('title').textContent} · Quorumscope`);
  if (!known) {
    known = i18n;
    byId('print').addEventListener('click', () => print());
    byId('print').removeAttribute('disabled');
    byId('notes').addEventListener('change', e =>
      queryAll('.lt-notes').forEach(el =>
        el.classList.toggle('shown', /** @type {HTMLInputElement} */ (e.target).checked),
      ),
    );
  }
  await drawStills(i18n, page ?? new Page('')).catch(() => {}); // the words stand without it
  document.body.classList.add('ready');
});
