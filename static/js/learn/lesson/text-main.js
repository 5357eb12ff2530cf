/** A lesson as text: what the server wrote stands by itself; this adds a still of the stage to every step. */

import {entitle} from '../../core/base.js';
import {Lenses} from '../../figure/lenses.js';
import {Page} from '../../core/page.js';
import {serviceName} from '../../core/words.js';
import {fetchWorld} from './source.js';
import {endpointsOf, light} from '../../figure/stage/spotlight.js';
import {stillOf} from '../../figure/stills/still.js';
import {asTaught} from './taught.js';
import {unconcluded} from '../../figure/unconcluded.js';
import {queryAll, byId, startPage} from '../../pages/page.js';
import {h} from '../../core/dom.js';
import {mountStage} from '../../figure/stage/stage.js';

/** @import {Ctx} from '../../types.js' */

const name = document.body.dataset.lesson ?? '';

/** @param {import('../../types.js').Ctx['i18n']} i18n @param {Ctx['page']} page */
async function drawStills(i18n, page) {
  const ctx = await fetchWorld(name, i18n, await new Lenses().load(), page);
  const root = document.body.appendChild(document.createElement('div'));
  root.className = 'lt-draw stage';
  root.setAttribute('aria-hidden', 'true');
  root.setAttribute('inert', '');
  const stage = mountStage(root, ctx);
  for (const figure of queryAll('figure[data-seq]')) {
    const {seq, show = '', at, taught = '', focus = '[]'} = figure.dataset;
    const lit = endpointsOf(JSON.parse(focus));
    const step = JSON.parse(taught);
    const services = show.split(' ');
    figure.replaceChildren(
      ...services.flatMap(service => {
        const lens = asTaught(() => step)(ctx.lenses.of(service));
        ctx.lens = step.asks ? unconcluded(lens) : lens;
        root.classList.toggle('with-rows', Boolean(ctx.lens.board) && services.length === 1);
        const still = stillOf(stage, ctx, Number(seq), i18n.t('lesson.text.still', {at}));
        light(still, lit);
        return services.length > 1 ? [h('p', {class: 'lt-service'}, [serviceName(ctx, service)]), still] : [still];
      }),
    );
  }
  stage.remove();
  root.remove();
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
