/** Beside the quorum store: what W and R come to, the pairs that courses compare, and where the formula ends. */

import {html, render} from '../../../vendor/lit-html/lit-html.js';
import {branchOff, mayAct} from '../actions/common.js';
import {setLevels} from '../actions/replicas.js';
import {levelsOf} from '../../lenses/quorum/versions.js';
import {FEWEST_SERVERS, beginnings} from '../playground/limits.js';
import {calculatorAddress} from '../playground/addresses.js';
import {CLASSICS} from '../quorum/formulas.js';
import {whileVisible} from './visible.js';

/** @typedef {import('../../types.js').Ctx} Ctx */
/** @typedef {{n: number, w: number, r: number}} Levels */

const SERVICE = 'quorum';

/** @param {HTMLElement} root @param {Ctx} ctx */
export function mountLevels(root, ctx) {
  root.classList.add('p-panel', 'p-levels');
  const draw = whileVisible(root, ({view}) => {
    const {options} = ctx.store.services[SERVICE] ?? {};
    if (!view || !options) return;
    const own = playgroundOf(ctx)?.factsAt(view).settings;
    render(panel(ctx, own ?? {n: options.n, ...levelsOf(view, options)}), root);
  });
  return {draw};
}

/** @param {Ctx} ctx @param {Levels} now */
function panel(ctx, now) {
  const {t} = ctx.i18n;
  const {n, w, r} = now;
  const meets = w + r > n;
  return html`<p class="p-lead ${meets ? 'good' : 'bad'}">${t(meets ? 'panels.levels.meet' : 'panels.levels.miss', {sum: w + r, w, r, n})}</p>
      <p class="p-levels-known">${Object.entries(CLASSICS).map(([name, levels]) => {
        const chosen = levels(n);
        const on = chosen.w === w && chosen.r === r;
        return html`<button type="button" class="button small" aria-pressed=${on} @click=${() => choose(ctx, chosen)}>${t(`panels.levels.${name}`, chosen)}</button>`;
      })}</p>
      <p class="p-aside">${t('panels.levels.next')}</p>
      ${limits(ctx)}
      <p><a class="p-link" href="${calculatorAddress(now, ctx.store.room.id)}">${t('panels.levels.calculator')}</a></p>`;
}

/** @param {Ctx} ctx */
const playgroundOf = ({lenses: {playground}}) =>
  playground?.isOn ? /** @type {import('../playground/playground.js').Playground} */ (playground) : undefined;

/** @param {Ctx} ctx */
function limits(ctx) {
  const [playground, {nodes}, {t}] = [playgroundOf(ctx), ctx.store.room.config, ctx.i18n];
  if (!playground || nodes.length < FEWEST_SERVERS) return '';
  const buttons = Object.values(beginnings(nodes)).map(
    move =>
      html`<button type="button" class="button small" @click=${() => playground.play(() => move)}>${t(`playground.${move.name}`)}</button>`,
  );
  return html`<p>${t('playground.limits')}</p><p class="p-levels-known">${buttons}</p>`;
}

/** @param {Ctx} ctx @param {{w: number, r: number}} levels */
async function choose(ctx, levels) {
  const playground = playgroundOf(ctx);
  if (playground) return playground.play(() => ({settings: levels}));
  const may = mayAct(ctx);
  if (may !== true && may !== 'actions.why.viewer') return ctx.actions.notice(ctx.i18n.t(may));
  try {
    if (may !== true) await branchOff(ctx);
    await setLevels(ctx, levels);
  } catch (error) {
    ctx.actions.notice(ctx.actions.explain(error));
  }
}
