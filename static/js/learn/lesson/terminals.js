/** What has been typed and said on the clients of ZooKeeper, and the tree that came of it, beside a lesson's stage. */

import {html, render} from '../../../vendor/lit-html/lit-html.js';
import {announce} from '../../core/announcer.js';
import {whileVisible} from '../../room/panels/visible.js';
import {mountInset} from '../../figure/tree/inset.js';
import {clientsOf} from '../../figure/zookeeper-values.js';
import {namesOf} from '../../figure/stage/direction.js';
import {followButton} from './journey.js';
import {isTyped, linesOfStep, spokenOf, under, withoutPrompt} from './printed.js';

/** So many of the latest lines are shown, of all clients together. */
const LINES = 32;
/** Of a client's new lines, this many of the latest are announced, unless the step is about all that `stat` prints. */
const SPOKEN_LINES = 3;
/** Until something is printed, up to this many clients show their empty shells. */
const EMPTY_SHELLS = 3;

/** @param {HTMLElement} root @param {import('../../types.js').Ctx} ctx */
export function mountTyped(root, ctx) {
  root.classList.add('z-panel', 'lt');
  const tree = document.createElement('div');
  ctx.playhead.addView(mountInset(tree, ctx));
  /** The number of each client's last line in the previous picture. @type {Map<string, number>|null} */ let known =
    null;
  return {
    draw: whileVisible(root, shown => {
      const clients = clientsOf(ctx, shown.view);
      if (known) for (const client of clients) announceOutput(client, known.get(client.name) ?? 0, ctx);
      known = new Map(clients.map(({name, state}) => [name, state.output.at(-1)?.number ?? 0]));
      tree.hidden = Boolean(ctx.lenses.picture);
      render(
        html`${tree}
          <div class="lt-clients">${partsOf(ctx, clients).map((part, i) => terminalFigure(ctx, clients[i], clients, part))}</div>${followButton(ctx, shown)}`,
        root,
      );
      const screens = /** @type {NodeListOf<HTMLElement>} */ (root.querySelectorAll('.z-screen'));
      for (const screen of screens) screen.style.removeProperty('--lt-slack');
      fit(root, Boolean(ctx.direction?.asks));
      for (const screen of screens) scroll(screen, ctx.direction?.fields ?? []);
    }),
  };
}

/** Idle clients give way if one that the step is about is cut off, or has no room for this step's lines.
 * @param {HTMLElement} root @param {boolean} hasEarlierLines which may be scrolled out */
function fit(root, hasEarlierLines) {
  root.classList.remove('lt-crowded');
  const {bottom} = root.getBoundingClientRect();
  const isCut = (/** @type {Element} */ client) => {
    const screen = /** @type {Element} */ (client.lastElementChild);
    const isScrolled = !hasEarlierLines && screen.scrollHeight > screen.clientHeight + 1;
    return isScrolled || client.getBoundingClientRect().bottom > bottom + 1;
  };
  root.classList.toggle('lt-crowded', [...root.querySelectorAll('.lt-client:not(.lt-idle)')].some(isCut));
}

/** To the end, or back to the first of these fields in the last answer; the top line stays whole. @param {HTMLElement} screen @param {string[]} fields */
function scroll(screen, fields) {
  const lines = [...screen.children];
  const answer = lines.slice(lines.findLastIndex(line => line.matches('.z-typed')) + 1);
  const first = answer.find(line => fields.some(field => line.textContent?.startsWith(`${field} = `)));
  const style = getComputedStyle(screen);
  const [row, padding] = [style.lineHeight, style.paddingTop].map(Number.parseFloat);
  const hidden = screen.scrollHeight - screen.clientHeight;
  const top = hidden > padding ? padding + Math.ceil((hidden - 2 * padding - 1) / row) * row : 0;
  screen.style.setProperty('--lt-slack', `${Math.max(0, top - hidden)}px`);
  screen.scrollTop = top;
  if (first)
    screen.scrollTop += first.getBoundingClientRect().top - screen.getBoundingClientRect().top - screen.clientTop;
}

/** @param {import('../../figure/zookeeper-values.js').ZkClient} client @param {number} known the number of its last line so far
 * @param {import('../../types.js').Ctx} ctx */
function announceOutput({name, state}, known, {direction}) {
  /** @type {{number: number, text: string}[]} */ const output = state.output;
  const fresh = output.filter(line => line.number > known && isPrinted(line));
  const shown = direction ? spokenOf(fresh, direction) : fresh;
  const lines = direction?.topics?.includes('stat') ? shown : shown.slice(-SPOKEN_LINES);
  const words = lines.map(({text}) => withoutPrompt(text)).join('; ');
  if (words) announce(words.startsWith(`${name} `) ? `${words}.` : `${name}: ${words}.`, 'story');
}

/** @param {{text: string}} line */
const isPrinted = ({text}) => Boolean(text) && !text.startsWith('WATCHER');

/** Its lines in this step, and whether the step is about it: it is named, or has printed or been given something.
 * A question keeps the lines of earlier steps.
 * @param {import('../../types.js').Ctx} ctx @param {import('../../figure/zookeeper-values.js').ZkClient} client */
function partOf(ctx, {name, state}) {
  const {direction, store} = ctx;
  /** @type {import('./printed.js').Line[]} */ const all = state.output.filter(isPrinted);
  if (direction?.since === undefined) return {output: all, isActive: true};
  const last = clientsOf(ctx, store.viewAt(direction.since))
    .find(it => it.name === name)
    ?.state.output.findLast(isPrinted);
  const isNamed = namesOf(direction.named ?? [], 'client').includes(name);
  return {
    output: direction.asks ? spokenOf(all, direction) : linesOfStep(all, last, direction, isNamed),
    isActive: isNamed || state.lines.length > 0 || all.at(-1)?.number !== last?.number,
  };
}

/** Of more than two clients, one that is neither active nor in focus has no lines while another is active.
 * @param {import('../../types.js').Ctx} ctx @param {import('../../figure/zookeeper-values.js').ZkClient[]} clients */
function partsOf(ctx, clients) {
  const parts = clients.map(client => partOf(ctx, client));
  const {asks, focus = []} = ctx.direction ?? {};
  if (asks || parts.length <= 2 || !parts.some(part => part.isActive)) return parts;
  const inFocus = namesOf(focus, 'client');
  return parts.map((part, i) => (part.isActive || inFocus.includes(clients[i].name) ? part : {...part, output: []}));
}

/** @param {import('../../types.js').Ctx} ctx @param {import('../../figure/zookeeper-values.js').ZkClient} client
 * @param {import('../../figure/zookeeper-values.js').ZkClient[]} clients all of them @param {ReturnType<typeof partOf>} part */
function terminalFigure(ctx, client, clients, {output: all, isActive}) {
  const {name, phase, server, state} = client;
  const {t} = ctx.i18n;
  const {direction} = ctx;
  const output = all.slice(-Math.ceil(LINES / clients.length));
  const isUsual = phase === 'connected' || !all.length;
  const saysPhase = !direction || direction.asks || !isUsual || (isActive && direction.topics?.includes('servers'));
  const areAllEmpty = clients.length <= EMPTY_SHELLS && !clients.some(it => it.state.output.some(isPrinted));
  // Whoever has printed keeps its screen, so that the others stay in their places.
  const isSilent = !(state.output.some(isPrinted) || state.lines.length || areAllEmpty);
  const shown = (/** @type {string} */ text) => (direction ? under(text, name) : text);
  return html`<section class="lt-client lt-${phase} ${isSilent ? 'lt-silent' : ''} ${isActive ? '' : 'lt-idle'}"><h3><span class="word client">${name}</span>
      <span class=${saysPhase ? 'z-lag' : 'hidden'}>${t(`zk.phase.${phase}`, {server})}</span></h3>
    <div class="z-screen" tabindex="0" role="group" aria-label=${name}>${output.map((/** @type {any} */ line) => html`<div class=${kind(line)}>${shown(line.text)}</div>`)}${state.lines.map((/** @type {string} */ line) => html`<div class="z-waits">… ${line}</div>`)}</div></section>`;
}

/** @param {import('./printed.js').Line} line */
const kind = line => (isTyped(line) ? 'z-typed' : line.text.startsWith('WatchedEvent') ? 'z-event' : '');
