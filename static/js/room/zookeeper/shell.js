/** The Shell tab: a terminal on a client machine. What it prints is the client's own output, as the trace has it. */

import {announce} from '../../core/announcer.js';
import {bodyOf, sends} from '../../core/events.js';
import {html, nothing, render} from '../../../vendor/lit-html/lit-html.js';
import {COPY_KEYS, copy} from '../../core/clipboard.js';
import {insertedText} from '../../core/fields.js';
import {handOf} from '../actions/hand.js';
import {WRITES} from '../../lenses/shared/znode-requests.js';
import {stretch} from './journey.js';
import {commandsIn, isTyped, withoutUsage} from './transcript.js';
import {widenPanel} from './widen.js';
import {SERVICE, clientsOf, colourOf, leaderOf} from '../../figure/zookeeper-values.js';

/** @typedef {import('../../types.js').Shown} Shown */

/** Commands as one may type them; what they do is in the catalogues. @type {Record<string, string>} */
const HELPED = {
  ls: 'ls -s -R /',
  create: 'create -s -e /a data',
  get: 'get -s /a',
  set: 'set -v 0 /a data',
  stat: 'stat -w /a',
  delete: 'delete -v 0 /a',
  deleteall: 'deleteall /a',
  sync: 'sync /',
  getAcl: 'getAcl -s /a',
  setAcl: 'setAcl /a world:anyone:cdrwa',
  addauth: 'addauth digest user:password',
  whoami: 'whoami',
  setquota: 'setquota -n 10 /a',
  addWatch: 'addWatch -m PERSISTENT /a',
  removewatches: 'removewatches /a',
  history: 'history',
  redo: 'redo 1',
  connect: 'connect n3',
  close: 'close',
  quit: 'quit',
};

/** What the prompt says in each state of the session. @type {Record<string, string>} */
const PROMPT_STATES = {
  closed: 'NOT_CONNECTED',
  connecting: 'CONNECTING',
  waiting: 'CONNECTING',
  connected: 'CONNECTED',
  closing: 'CLOSED',
  ended: 'CLOSED',
};

/** Events within which a line has its answers, and from which back it is looked for. */
const NEAR = 3000;
const MOST_ANNOUNCED_LINES = 15;
/** No command of a room is longer (app/sim/grammar.py). */
const MAX_LINE_CHARS = 12_000;
/** Between two pasted lines, so that they stay below the server's limit for messages. */
const LINE_GAP_MS = 100;

/** @param {HTMLElement} root @param {import('../../types.js').Ctx} ctx */
export function mount(root, ctx) {
  root.classList.add('z-panel', 'z-shell');
  return new Shell(root, ctx);
}

class Shell {
  /** @param {HTMLElement} root @param {import('../../types.js').Ctx} ctx */
  constructor(root, ctx) {
    this.root = root;
    this.ctx = ctx;
    this.hand = handOf(ctx);
    /** @type {Shown|null} */ this.shown = null;
    this.back = 0;
    this.draft = '';
    /** @type {string[]} */ this.offers = [];
    this.problem = '';
    /** How many lines of the last pasted transcript were output. */
    this.skipped = 0;
    this.printed = '';
    /** Lines that the room has not taken yet. The first is on its way. @type {string[]} */ this.unsent = [];
    /** The number of the last line that was announced; null until somebody has typed here. @type {number|null} */
    this.announced = null;
    /** It has just been opened: who opens a shell wants to type. */
    this.opened = true;
    let tab = 'shell';
    ctx.selection.subscribe(s => {
      this.opened ||= s.tab === 'shell' && tab !== 'shell';
      tab = s.tab;
    });
    /** What an earlier session of this page typed comes back with the arrows. @type {string[]} */ this.typed = [];
  }

  again() {
    if (this.shown) this.draw(this.shown);
  }

  /** @param {Shown} shown */
  draw(shown) {
    this.shown = shown;
    const all = clientsOf(this.ctx, shown.view);
    const client = all.find(c => c.name === this.hand.name) ?? null;
    render(this.panel(all, client), this.root);
    if (this.opened) this.takeFocus();
    if (client && shown.live) this.announceOutput(client.state);
    const printed = client?.state.output.at(-1)?.number ?? 0;
    const state = `${client?.name} ${printed} ${this.unsent.length}`;
    if (state !== this.printed) {
      this.printed = state;
      const screen = this.root.querySelector('.z-screen');
      if (screen) screen.scrollTop = screen.scrollHeight;
    }
  }

  /** A command that prints nothing is said to be done.
   * @param {{output: {number: number, text: string}[], typing: boolean, lines: string[]}} state of the client */
  announceOutput({output, typing, lines: waiting}) {
    const {announced} = this;
    const last = output.at(-1);
    if (announced === null || !last || last.number === announced) return;
    if (isTyped(last) && (typing || waiting.length)) return;
    const lines = withoutUsage(output, this.ctx.i18n)
      .filter(line => line.number > announced && line.text && !isTyped(line))
      .map(line => line.text);
    if (isTyped(last)) lines.push(this.ctx.i18n.t('zk.shell.done'));
    this.announced = last.number;
    const more = lines.length - MOST_ANNOUNCED_LINES;
    announce(lines.slice(0, MOST_ANNOUNCED_LINES).join('\n'));
    if (more > 0) announce(this.ctx.i18n.t('zk.shell.more', {count: more}));
  }

  /** @param {import('../../figure/zookeeper-values.js').ZkClient[]} all @param {import('../../figure/zookeeper-values.js').ZkClient|null} client */
  panel(all, client) {
    const {t} = this.ctx.i18n;
    const may = this.hand.mayTry();
    return html`${this.head(all, client)}${this.shown?.live ? nothing : html`<p class="z-past">${t('zk.past')}</p>`}
      <div class="z-screen" role="group" tabindex="0" aria-label=${t('zk.shell.output')} @click=${() => this.focus()}>${this.lines(client)}</div>
      ${
        this.offers.length > 1
          ? html`<ul class="z-offers" role="list" aria-label=${t('zk.shell.offers')}>${this.offers.slice(0, 40).map(
              word => html`<li><button type="button" class="p-link"
        @click=${() => this.complete(word)}>${word}</button></li>`,
            )}</ul>`
          : nothing
      }
      ${this.input(client, may)}
      ${client && sessionState(client) === 'ended' ? html`<p class="p-aside z-closed" data-announce>${t('zk.shell.closed')}</p>` : nothing}
      ${this.skipped ? html`<p class="p-aside" data-announce>${t('zk.shell.transcript', {count: this.skipped})}</p>` : nothing}
      ${this.problem ? html`<p class="z-problem" data-announce>${this.problem}</p>` : nothing}
      ${this.tools(client)}
      ${this.help()}`;
  }

  /** @param {import('../../figure/zookeeper-values.js').ZkClient[]} all @param {import('../../figure/zookeeper-values.js').ZkClient|null} client */
  head(all, client) {
    const {t} = this.ctx.i18n;
    const mine = all.filter(c => !c.outside);
    const choose = (/** @type {any} */ e) => {
      this.hand.name = e.target.value;
      this.announced = null;
      this.again();
    };
    const state = client ? t(`zk.phase.${sessionState(client)}`, {server: client.server}) : t('zk.shell.new');
    return html`<div class="z-server"><label>${t('zk.shell.client')} <select class="p-select" @change=${choose}>
        <option value="" .selected=${!client}>${t('zk.shell.own')}</option>${mine.map(c => html`<option value=${c.name} .selected=${c.name === client?.name}>${c.name}</option>`)}</select></label>
      ${client?.session ? html`<span class="z-kind ephemeral ${colourOf(client.session)}" aria-hidden="true"></span>` : nothing}<span class="z-lag">${state}</span>${widenPanel(this.ctx)}</div>`;
  }

  /** @param {import('../../figure/zookeeper-values.js').ZkClient|null} client */
  lines(client) {
    const {t} = this.ctx.i18n;
    const {output = [], lines = [], typing = false} = client?.state ?? {};
    const waits = typing || lines.length || this.unsent.length;
    if (!output.length && !waits) return html`<p class="z-greeting">${t('zk.shell.greeting')}</p>`;
    const printed = withoutUsage(output, this.ctx.i18n).map(line =>
      isTyped(line)
        ? this.typedLine(client, line)
        : html`<div class=${/^WATCHER|^WatchedEvent/.test(line.text) ? 'z-event' : ''}>${line.text || ' '}</div>`,
    );
    const queued = [...lines, ...this.unsent].map(
      (/** @type {string} */ line) => html`<div class="z-waits">… ${line}</div>`,
    );
    return [printed, queued, waits ? this.waits() : nothing]; // white space between them would be empty lines
  }

  /** The answer comes when time goes on; on a small screen the button for that is under the panel. */
  waits() {
    const {i18n, playhead, actions} = this.ctx;
    return playhead.playing
      ? html`<div class="z-waits">${i18n.t('zk.shell.waits')}</div>`
      : html`<div class="z-waits">${i18n.t('zk.shell.waits.paused')}
        <button type="button" class="button small" @click=${() => actions.run('time.toggle')}>${i18n.t('actions.time.toggle')}</button></div>`;
  }

  /** What was typed, with a button that shows what it did: by the keyboard the last line has one, and the Journey tab all.
   * @param {any} client @param {any} line */
  typedLine(client, line) {
    const label = this.ctx.i18n.t('zk.shell.show');
    return html`<div class="z-typed">${line.text}<button type="button" class="z-replay" tabindex="-1" title=${label} aria-label=${label}
      @click=${(/** @type {Event} */ e) => {
        e.stopPropagation();
        this.show(client, line);
      }}></button></div>`;
  }

  /** @param {import('../../figure/zookeeper-values.js').ZkClient|null} client @param {true|string} may */
  input(client, may) {
    const {t} = this.ctx.i18n;
    if (may !== true) return html`<p class="p-aside">${t('zk.readonly')} ${t(may)}</p>`;
    const prompt = client
      ? `[zk: ${client.server}(${PROMPT_STATES[sessionState(client)]}) ${client.state.shell.count}]`
      : '[zk]';
    const paste = (/** @type {Event} */ e) => this.paste(e);
    return html`<form class="z-line" @submit=${(/** @type {Event} */ e) => {
      e.preventDefault();
      this.enter(this.field?.value ?? '');
    }}><label for="z-line">${prompt}</label>
      <input id="z-line" autocomplete="off" autocapitalize="off" autocorrect="off" spellcheck="false" enterkeyhint="send" maxlength=${MAX_LINE_CHARS}
        @paste=${paste} @drop=${paste} @beforeinput=${paste}
        aria-label=${t('zk.shell.line')} @keydown=${(/** @type {KeyboardEvent} */ e) => this.key(e)} @input=${() => this.forgetOffers()}>
      <button type="submit" class="button small primary" aria-label=${t('zk.shell.run')}>↵</button></form>`;
  }

  /** @returns {HTMLInputElement|null} */
  get field() {
    return this.root.querySelector('#z-line');
  }

  /** Unless somebody goes from tab to tab by the keyboard. */
  takeFocus() {
    this.opened = false;
    if (!document.activeElement?.matches('[role="tab"]:focus-visible')) this.field?.focus({preventScroll: true});
  }

  focus() {
    if (!getSelection()?.toString()) this.field?.focus();
  }

  forgetOffers() {
    if (!this.offers.length && !this.problem) return;
    this.offers = [];
    this.problem = '';
    this.again();
  }

  /** The field would join several lines into one. They are run in turn, as in a terminal. @param {Event} e */
  paste(e) {
    const text = insertedText(e);
    if (!this.field || !text.trim().includes('\n')) return;
    e.preventDefault();
    const {value, selectionStart, selectionEnd} = this.field;
    this.enter(value.slice(0, selectionStart ?? 0) + text + value.slice(selectionEnd ?? 0));
  }

  /** @param {string} text one or more lines */
  async enter(text) {
    const {field, unsent} = this;
    const {commands: lines, skipped} = commandsIn(text);
    if (!field || !lines.length) return;
    if (lines.some(line => line.length > MAX_LINE_CHARS)) {
      this.problem = this.ctx.i18n.t('server.field.full', {most: MAX_LINE_CHARS});
      return this.again();
    }
    Object.assign(this, {back: 0, draft: '', offers: [], problem: '', skipped});
    this.typed.push(...lines);
    field.value = '';
    const isSending = unsent.length > 0;
    unsent.push(...lines);
    this.again();
    if (isSending) return;
    await this.sendLines().catch(error => this.giveBack(field, error));
    this.again();
    field.focus();
  }

  async sendLines() {
    const {unsent} = this;
    const client = clientsOf(this.ctx, this.shown?.view ?? null).find(c => c.name === this.hand.name);
    this.announced = client?.state.output.at(-1)?.number ?? 0;
    for (let isAlone = unsent.length === 1; unsent.length; isAlone = false) {
      await this.hand.line(unsent[0], isAlone);
      unsent.shift();
      if (unsent.length) await new Promise(resolve => setTimeout(resolve, LINE_GAP_MS));
    }
    this.announceWait();
  }

  /** A refused line returns to the field. Those after it may depend on it, and are not run.
   * @param {HTMLInputElement} field @param {unknown} error */
  giveBack(field, error) {
    const {actions, i18n} = this.ctx;
    const [line, ...later] = this.unsent.splice(0);
    const isLost = /** @type {{code?: string}} */ (error).code === 'offline';
    field.value ||= line;
    this.problem = isLost ? i18n.t('zk.shell.lost') : actions.explain(error);
    if (later.length) this.problem += i18n.gap + i18n.t('zk.shell.skipped', {count: later.length});
  }

  announceWait() {
    if (!this.ctx.playhead.playing) announce(this.ctx.i18n.t('zk.shell.waits.paused'));
  }

  /** @param {KeyboardEvent} e */
  key(e) {
    e.stopPropagation();
    if (e.key === 'Tab' && !e.shiftKey && this.field?.value) {
      e.preventDefault();
      this.offer();
    } else if (e.key === 'ArrowUp' || e.key === 'ArrowDown') {
      e.preventDefault();
      this.recall(e.key === 'ArrowUp' ? 1 : -1);
    } else if (e.key === 'Escape') this.forgetOffers();
  }

  /** What this client's shell remembers, or what was typed here. */
  get history() {
    const client = clientsOf(this.ctx, this.shown?.view ?? null).find(c => c.name === this.hand.name);
    return client?.state.shell.history.length ? client.state.shell.history : this.typed;
  }

  /** @param {number} n */
  recall(n) {
    const {field, history} = this;
    if (!field) return;
    if (this.back === 0) this.draft = field.value;
    this.back = Math.max(0, Math.min(history.length, this.back + n));
    field.value = this.back ? history[history.length - this.back] : this.draft;
  }

  async offer() {
    const {field, ctx} = this;
    if (!field) return;
    const line = field.value.slice(0, field.selectionStart ?? undefined);
    const client = clientsOf(ctx, this.shown?.view ?? null).find(c => c.name === this.hand.name);
    const query = new URLSearchParams({line, server: client?.server ?? leaderOf(this.shown?.view ?? null)});
    /** @type {string[]} */
    const words = await ctx.store
      .fetchJson(`${ctx.store.branchUrl(ctx.store.branch)}/znodes/completion?${query}`)
      .catch(() => []);
    const shared = words.length ? words.reduce(common) : '';
    const last = line.slice(line.lastIndexOf(' ') + 1);
    this.offers = words.length > 1 ? words : [];
    announce(words.slice(0, MOST_ANNOUNCED_LINES).join(', '));
    if (words.length === 1) this.complete(words[0]);
    else if (shared.length > last.length) this.complete(shared, false);
    this.again();
  }

  /** @param {string} word @param {boolean} [whole] */
  complete(word, whole = true) {
    const {field} = this;
    if (!field) return;
    const at = field.selectionStart ?? field.value.length;
    const before = field.value.slice(0, at);
    const start = before.slice(0, before.lastIndexOf(' ') + 1) + word + (whole && !word.startsWith('/') ? ' ' : '');
    field.value = start + field.value.slice(at);
    field.setSelectionRange(start.length, start.length);
    if (whole) this.offers = [];
    this.again();
    field.focus();
  }

  /** @param {import('../../figure/zookeeper-values.js').ZkClient|null} client */
  tools(client) {
    const {t} = this.ctx.i18n;
    if (!client?.state.output.length) return nothing;
    const copyIt = async () => {
      const text = client.state.output.map((/** @type {any} */ line) => line.text).join('\n');
      const copied = await copy(text, this.root.querySelector('.z-screen'));
      this.ctx.actions.notice(copied ? t('zk.ports.copied') : t('panels.copy.press', {keys: COPY_KEYS}));
    };
    return html`<div class="z-actions"><button type="button" class="button small" @click=${() => this.show(client, client.state.output.findLast(isTyped))}>${t('zk.shell.show')}</button>
      <button type="button" class="button small" @click=${copyIt}>${t('zk.shell.copy')}</button></div>`;
  }

  /** A line's request, a write if it made one, slowly on the stage. However long ago that was: its answers are marked on the time line.
   * @param {any} client @param {any} line */
  async show(client, line) {
    const {store, journey, i18n} = this.ctx;
    const {name, state} = client;
    const next = state.output.find((/** @type {any} */ other) => isTyped(other) && other.number > line?.number);
    await store.ensureMarks();
    const answers = store
      .marks()
      .filter(m => m.mark === 'answer' && m.node === name && m.time > line?.time && m.time <= (next?.time ?? Infinity));
    const last = answers.findLast(m => m.seq < answers[0].seq + NEAR)?.seq;
    const underway = next ? 0 : (this.shown?.seq ?? store.head);
    const events = await stretch(
      store,
      last ?? underway,
      2 * NEAR,
      e => e.node === name && e.why.some(([rule, said]) => rule === 'says' && said.text === line?.text),
    );
    const calls = events.filter(e => e.node === name && sends(e, 'Call'));
    const call = calls.find(e => WRITES.has(bodyOf.send(e).fields.operation.op)) ?? calls[0];
    this.problem = call ? '' : i18n.t('zk.shell.nothing');
    if (call && this.ctx.showing.picture) this.ctx.showing.choose(SERVICE); // a journey is drawn on the ring
    return call ? journey.follow(call.seq, true) : this.again();
  }

  help() {
    const {t} = this.ctx.i18n;
    const put = (/** @type {string} */ text) => () => {
      const {field} = this;
      if (!field) return this.ctx.actions.notice(t(String(this.hand.mayAct())));
      field.value = text;
      field.focus();
    };
    return html`<details class="z-help"><summary>${t('zk.shell.help')}</summary><p class="p-aside">${t('zk.shell.keys')}</p>
      <dl>${Object.entries(HELPED).map(([name, form]) => html`<div><dt><button type="button" class="p-link" @click=${put(form)}><code>${form}</code></button></dt><dd>${t(`zk.cmd.${name}`)}</dd></div>`)}</dl></details>`;
  }
}

/** The state that the heading, the prompt and the note show: the client's phase, `closing`, or `ended` for a shell that
 * waits for `connect`. @param {import('../../figure/zookeeper-values.js').ZkClient} client @returns {string} */
function sessionState({phase, state: {shell, requests, unsent}}) {
  if ([...requests, ...unsent].some(({operation}) => operation.op === 'closeSession')) return 'closing';
  return shell.closed ? 'ended' : phase;
}

/** What two words begin with. @param {string} a @param {string} b */
function common(a, b) {
  let at = 0;
  while (at < a.length && a[at] === b[at]) at++;
  return a.slice(0, at);
}
