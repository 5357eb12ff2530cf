/** What has been typed and said on the clients of ZooKeeper, and the tree that came of it, beside a lesson's stage. */

import {html, nothing, render} from '../../../vendor/lit-html/lit-html.js';
import {whileVisible} from '../../room/panels/visible.js';
import {clientsOf, colourOf} from '../../figure/zookeeper-values.js';
import {followButton} from './journey.js';
import {smallTree} from './znodes.js';

/** So many of the latest lines are shown, of all clients together. */
const LINES = 32;

/** @param {HTMLElement} root @param {import('../../types.js').Ctx} ctx */
export function mountTyped(root, ctx) {
  root.classList.add('z-panel', 'lt');
  return {
    draw: whileVisible(root, shown => {
      const clients = clientsOf(ctx, shown.view);
      render(
        html`${shown.view ? smallTree(ctx, shown.view) : nothing}
          <div class="lt-clients">${clients.map(client => terminalFigure(ctx, client, Math.ceil(LINES / clients.length)))}</div>${followButton(ctx, shown)}`,
        root,
      );
      for (const screen of root.querySelectorAll('.z-screen')) screen.scrollTop = screen.scrollHeight;
    }),
  };
}

/** @param {import('../../types.js').Ctx} ctx @param {import('../../figure/zookeeper-values.js').ZkClient} client @param {number} lines */
function terminalFigure(ctx, {name, phase, server, session, state}, lines) {
  const {t} = ctx.i18n;
  const output = state.output
    .filter((/** @type {any} */ line) => line.text && !line.text.startsWith('WATCHER'))
    .slice(-lines);
  return html`<section class="lt-client lt-${phase} ${output.length || state.lines.length ? '' : 'lt-silent'}"><h3>${name} ${session ? html`<span class="z-kind ephemeral ${colourOf(session)}" aria-hidden="true"></span>` : nothing}
      <span class="z-lag">${t(`zk.phase.${phase}`, {server})}</span></h3>
    <div class="z-screen" tabindex="0" role="group" aria-label=${name}>${output.map((/** @type {any} */ line) => html`<div class=${kind(line.text)}>${line.text}</div>`)}${state.lines.map((/** @type {string} */ line) => html`<div class="z-waits">… ${line}</div>`)}</div></section>`;
}

/** @param {string} text */
const kind = text => (text.startsWith('[zk: ') ? 'z-typed' : text.startsWith('WatchedEvent') ? 'z-event' : '');
