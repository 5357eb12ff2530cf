/** Every move on offer as a list of ordinary buttons: the messages, oldest first, and then node after node. */

import {html, nothing} from '../../../vendor/lit-html/lit-html.js';
import {messageName, moveText, ownerOf} from './words.js';

/** @import {Game} from './game.js' */

const MESSAGE_VERBS = ['deliver', 'drop', 'duplicate'];

/** @param {Game} game @returns {[move: string, label: string][][]} one row for each message or node that has a move */
function rowsOf(game) {
  const {ctx} = game;
  const {offers, frames} = game.attempt.position;
  const {messages, nodes} = frames[frames.length - 1];
  const ofMessages = messages.map(message =>
    MESSAGE_VERBS.filter(verb => offers.includes(`${verb} ${message.name}`)).map(verb => [
      `${verb} ${message.name}`,
      ctx.i18n.t(`levels.move.${verb}`, {message: messageName(game, message)}),
    ]),
  );
  const owners = [...new Set([...Object.keys(nodes), ...offers.map(ownerOf).filter(Boolean)])];
  const ofNodes = owners.map(id =>
    offers.filter(move => ownerOf(move) === id).map(move => [move, moveText(ctx, move)]),
  );
  const run = offers.includes('run') ? [['run', moveText(ctx, 'run')]] : [];
  return /** @type {[string, string][][]} */ ([...ofMessages, ...ofNodes, run].filter(row => row.length));
}

/** @param {Game} game */
export function movesView(game) {
  if (game.isAsked) return nothing;
  const {t} = game.ctx.i18n;
  /** The list is about to change, so its head takes the focus. @param {Event} event @param {string} move */
  const press = ({currentTarget}, move) => {
    /** @type {Element} */ (currentTarget).closest('details')?.querySelector('summary')?.focus();
    game.play(move);
  };
  const button = (/** @type {[string, string]} */ [move, label]) =>
    html`<button type="button" class="button small" data-offer=${move} @click=${(/** @type {Event} */ event) => press(event, move)}>${label}</button>`;
  const rows = rowsOf(game);
  return html`<details class="lv-moves"><summary>${t('levels.all-moves')}</summary>
    ${rows.length ? html`<ul role="list">${rows.map(row => html`<li>${row.map(button)}</li>`)}</ul>` : html`<p>${t('levels.outcome.open')}</p>`}</details>`;
}
