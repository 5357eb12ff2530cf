/**
 * Beside the quorum store's board: what W and R come to, the pairs that courses compare, and another N. N is fixed while a
 * store runs, so another N opens a room of one's own.
 */

import {html, render} from '../../../vendor/lit-html/lit-html.js';
import {branchOff, mayAct} from '../actions/common.js';
import {setLevels} from '../actions/replicas.js';
import {BASE} from '../../core/base.js';
import {levelsOf} from '../../lenses/versions.js';
import {whileVisible} from './visible.js';

/** @typedef {import('../../types.js').Ctx} Ctx */
/** @typedef {{n: number, w: number, r: number}} Levels */

const SERVICE = 'quorum';
/** What courses compare, for N replicas. @type {[string, (n: number) => Partial<Levels>][]} */
const KNOWN = [
  ['majority', n => ({w: Math.floor(n / 2) + 1, r: Math.floor(n / 2) + 1})],
  ['read-one', n => ({w: n, r: 1})],
  ['write-one', n => ({w: 1, r: n})],
  ['fast', () => ({w: 1, r: 1})],
];

/** @param {HTMLElement} root @param {Ctx} ctx */
export function mountLevels(root, ctx) {
  root.classList.add('p-panel', 'p-levels');
  const draw = whileVisible(root, ({view}) => {
    const {options} = ctx.store.services[SERVICE] ?? {};
    if (!view || !options) return;
    const nodes = Object.values(view.nodes).filter(node => !node.client).length;
    render(panel(ctx, {n: options.n, ...levelsOf(view, options)}, nodes), root);
  });
  return {draw};
}

/** @param {Ctx} ctx @param {Levels} now @param {number} nodes */
function panel(ctx, now, nodes) {
  const {t} = ctx.i18n;
  const {n, w, r} = now;
  const meets = w + r > n;
  const query = `n=${n}&w=${w}&r=${r}&room=${ctx.store.room?.id ?? ''}`;
  return html`<p class="p-lead ${meets ? 'good' : 'bad'}">${t(meets ? 'panels.levels.meet' : 'panels.levels.miss', {sum: w + r, w, r, n})}</p>
      <p class="p-levels-known">${KNOWN.map(([name, levels]) => {
        const chosen = {w, r, ...levels(n)};
        const on = chosen.w === w && chosen.r === r;
        return html`<button type="button" class="button small" aria-pressed=${on} @click=${() => choose(ctx, chosen)}>${t(`panels.levels.${name}`, chosen)}</button>`;
      })}</p>
      <p class="p-aside">${t('panels.levels.next')}</p>
      <p class="p-aside">${t('panels.levels.n')}</p>
      <p class="p-levels-known">${Array.from({length: nodes}, (_, i) => i + 1)
        .filter(other => other !== n)
        .map(
          other =>
            html`<button type="button" class="button small" @click=${() => openRoom(ctx, {...now, n: other})}>N = ${other}</button>`,
        )}</p>
      <p><a class="p-link" href="${BASE}/quorum?${query}">${t('panels.levels.calculator')}</a></p>`;
}

/** @param {Ctx} ctx @param {{w: number, r: number}} levels */
async function choose(ctx, levels) {
  const may = mayAct(ctx);
  if (may !== true && may !== 'actions.why.viewer') return ctx.actions.notice(ctx.i18n.t(may));
  try {
    if (may !== true) await branchOff(ctx);
    await setLevels(ctx, levels);
  } catch (error) {
    ctx.actions.notice(ctx.actions.explain(error));
  }
}

/** A room of one's own with the same protocols, and these numbers. @param {Ctx} ctx @param {Levels} levels */
async function openRoom(ctx, {n, w, r}) {
  const {makeRoom} = await import('../../core/rooms.js');
  const {services, nodes, clients, speed, options} = ctx.store.room.config;
  const own = {...options?.[SERVICE], n, w: Math.min(w, n), r: Math.min(r, n)};
  const config = {
    services,
    nodes,
    clients: clients.length ? clients : 1,
    speed,
    options: {...options, [SERVICE]: own},
  };
  try {
    const address = new URL(await makeRoom({config}), location.href);
    address.searchParams.set('show', SERVICE);
    location.assign(address);
  } catch (/** @type {any} */ error) {
    ctx.actions.notice(error.code ? error.message : ctx.i18n.t('actions.why.offline'));
  }
}
