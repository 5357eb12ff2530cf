/**
 * The Znodes tab: what the selected znode holds in the ensemble's committed tree. One server can be chosen
 * instead, and is then compared with the leader. Changes are requested by the page's own client.
 */

import {html, nothing, render} from '../../../vendor/lit-html/lit-html.js';
import {failureOf} from '../../lenses/zookeeper.js';
import {askForNewZnode, briefDetail, detail, newZnodeButton} from './detail.js';
import {committedTree} from './ensemble.js';
import {Forms} from './forms.js';
import {handOf} from '../actions/hand.js';
import {crashedServer, serverChoice} from './serverchoice.js';
import {Source, fetchZnodes, momentQuery, znodesUrl} from './source.js';
import {TreeBesideRing} from './beside-ring.js';
import {browsingOf} from '../../figure/tree/browsing.js';
import {SERVICE, clientService, serversOf, stateOf} from '../../figure/zookeeper-values.js';
import {Watching} from './watching.js';

/** @typedef {import('../../types.js').Shown} Shown */

/** @param {HTMLElement} root @param {import('../../types.js').Ctx} ctx */
export function mount(root, ctx) {
  root.classList.add('z-panel', 'z-explorer');
  return new Explorer(root, ctx);
}

export class Explorer {
  /** @param {HTMLElement} root @param {import('../../types.js').Ctx} ctx */
  constructor(root, ctx) {
    this.root = root;
    this.ctx = ctx;
    this.hand = handOf(ctx);
    this.again = () => this.shown && this.draw(this.shown);
    this.fetchJson = (/** @type {string} */ url) => fetchZnodes(ctx, url);
    this.source = new Source(this.fetchJson, this.again);
    /** @type {TreeBesideRing|null} */ this.tree = null;
    this.browsing = browsingOf(ctx);
    this.forms = new Forms(this);
    this.watching = new Watching(this);
    /** @type {Shown|null} */ this.shown = null;
    /** @type {import('./ensemble.js').TreeOrigin} */ this.origin = {server: '', leader: ''};
    this.showsAllActions = false;
    /** Lessons and classes speak of versions and owners. */
    this.showsMetadata = ctx.layers?.isLed ?? true;
    this.face = 'text';
    this.about = '';
    this.status = '';
    /** The `situation` in which a request's outcome became the status; '' while none is told. */
    this.outcomeSituation = '';
    /** The event by which the last answered request left. */
    this.lastCall = 0;
    /** The znode that was last selected for the visitor. */
    this.revealed = '';
  }

  /** A TTL znode's time passes without events. */
  get ticks() {
    return Boolean(this.source.answer?.node?.ttl);
  }

  get base() {
    return znodesUrl(this.ctx);
  }

  /** A znode and all below it, parents first. @param {string} path @param {string} [query] names the server and the moment */
  exportOf(path, query = this.source.query) {
    return this.fetchJson(`${this.base}/export?${query}&${new URLSearchParams({path})}`);
  }

  /** The query for the tree that a write will meet: the ensemble's, whichever server is shown. */
  get committedQuery() {
    const {server, seq} = this.origin;
    const moment = seq ? {seq: String(seq)} : momentQuery(this.ctx, /** @type {Shown} */ (this.shown));
    return new URLSearchParams({server, ...moment}).toString();
  }

  /** A znode of that tree, or null. @param {string} path */
  async committedZnode(path) {
    const query = `${this.committedQuery}&${new URLSearchParams({path, limit: '0'})}`;
    const answer = await this.fetchJson(`${this.base}?${query}`);
    // A server that has crashed ahead of the picture has no tree. The panel has kept its last answer.
    return (answer.status === 'crashed' ? this.source.answerAt(path) : answer)?.node ?? null;
  }

  get view() {
    return /** @type {import('../../types.js').View} */ (this.shown?.view);
  }

  /** The server that the user has chosen, here or in the picture; '' for the ensemble. */
  get server() {
    const {copy = ''} = this.ctx.selection.get();
    return stateOf(this.view, copy) ? copy : '';
  }

  /** Whether the stage shows the tree. Otherwise this panel does. */
  get isBesideTree() {
    return Boolean(this.ctx.showing.picture);
  }

  /** It changes with the branch, and with each line of the shell. The last request's outcome is out of date then. */
  get situation() {
    const {store} = this.ctx;
    const client = store.viewAt(store.head)?.nodes[this.hand.name]?.services[clientService(this.ctx)];
    return `${store.branch} ${client?.state.shell?.count}`;
  }

  get isServerCrashed() {
    return this.view.nodes[this.server]?.status === 'crashed';
  }

  /** @param {Shown} shown */
  draw(shown) {
    this.shown = shown;
    const {store, i18n} = this.ctx;
    const servers = serversOf(shown.view);
    if (!servers.length) return render(html`<p class="p-empty">${i18n.t('zk.none')}</p>`, this.root);
    if (this.isBesideTree) this.tree?.remove();
    this.tree = this.isBesideTree ? null : (this.tree ?? new TreeBesideRing(this.ctx));
    this.origin = committedTree(this.view, store.marks(), shown.seq, store.oldest);
    if (this.outcomeSituation && this.outcomeSituation !== this.situation) this.status = '';
    this.watching.update(shown.seq);
    this.want(shown);
    render(this.panel(), this.root);
    this.goToCreatedZnode();
    const {onNewZnodeForm} = this.browsing;
    if (onNewZnodeForm) {
      this.browsing.onNewZnodeForm = null;
      askForNewZnode(this).finally(onNewZnodeForm);
    }
    return this.tree?.draw();
  }

  /** What this visitor has just created with the room's button is selected, unless they have chosen another znode. */
  goToCreatedZnode() {
    const {conclusion = []} = this.ctx.playhead.roomPlayer?.plan?.stories[SERVICE] ?? {};
    const created = conclusion.find(({key}) => key === 'conclusion.zookeeper.created');
    const {client, path} = created?.params ?? {};
    const isNew = client !== this.hand.name && path !== this.revealed;
    if (
      !isNew ||
      !this.tree?.drawing.scroller?.listing.numbers.has(path) ||
      !['/', this.revealed].includes(this.source.chosen)
    )
      return;
    this.revealed = path;
    this.ctx.selection.set({opened: path});
  }

  /** @param {string} server '' for the ensemble */
  showServer(server) {
    this.ctx.selection.set({copy: server});
    this.refresh();
    this.again();
  }

  /** Asks for the selected znode again if the tree has changed. @param {Shown} shown */
  want(shown) {
    if (this.isServerCrashed) return;
    const {view, origin} = this;
    const server = this.server || origin.server;
    const {znode, opened} = this.ctx.selection.get();
    const path = this.forms.form?.path || znode || opened || '/';
    if (!this.server && origin.seq) return this.source.want(path, this.base, {server, seq: String(origin.seq)}, '');
    const digest = (/** @type {string} */ name) => stateOf(view, name)?.tree.digest;
    const beside = origin.leader && digest(server) !== digest(origin.leader) ? origin.leader : '';
    const query = {server, ...(beside && {beside}), ...momentQuery(this.ctx, shown)};
    this.source.want(path, this.base, query, `${digest(server)} ${view.nodes[server].status} ${digest(beside)}`);
  }

  panel() {
    return html`${this.ctx.layers?.isFolded ? this.quietHead() : nothing}${serverChoice(this)}
      ${this.source.failed ? html`<p class="p-empty bad" data-announce>${this.source.failed}</p>` : nothing}
      ${this.isServerCrashed ? crashedServer(this) : this.treePart()}
      <div class="z-notices">${this.statusLine()}${this.watching.notice()}</div>
      ${this.forms.dialog()}`;
  }

  /** Whether only the tree is shown, with a few actions for the chosen znode. */
  get isFolded() {
    return Boolean(this.ctx.layers?.isFolded) && !this.browsing.hasTools;
  }

  quietHead() {
    const toggle = () => {
      this.browsing.hasTools = !this.browsing.hasTools;
      this.showServer('');
    };
    return html`<div class="z-head">${newZnodeButton(this)}
      <button type="button" class="quiet z-more" aria-expanded=${this.browsing.hasTools} @click=${toggle}>${this.ctx.i18n.t('zk.tools')}</button></div>`;
  }

  /** What became of the last request. */
  statusLine() {
    const {ctx, status, lastCall} = this;
    const {t} = ctx.i18n;
    if (!status) return nothing;
    const next =
      lastCall && !this.isBesideTree
        ? html`<button type="button" class="p-link" @click=${() => ctx.journey.follow(lastCall)}>${t('zk.follow')}</button>`
        : nothing;
    return html`<p class="z-status z-request" data-announce>${status} <span data-announce="off">${next}</span></p>`;
  }

  refresh() {
    if (this.shown) this.want(this.shown);
    this.source.latest.again();
  }

  treePart() {
    const {isFolded, tree} = this;
    const znode = (isFolded ? briefDetail : detail)(this);
    if (!tree) return html`<div class="z-card">${znode}</div>`;
    return html`<div class="z-split ${isFolded ? 'folded' : ''}"><div class="z-left">${isFolded ? nothing : html`<div class="z-search">${tree.search.el}</div>`}${tree.sheet}</div>
      <div class="z-right">${znode}</div></div>`;
  }

  /** @param {string} sentence */
  tell(sentence) {
    this.status = sentence;
    this.outcomeSituation = '';
    this.lastCall = 0;
    this.again();
  }

  /** Makes a request, and says what became of it. @param {string} what @param {Record<string, any>} operation */
  async perform(what, operation) {
    const {t} = this.ctx.i18n;
    this.tell(t(this.ctx.playhead.playing ? 'zk.underway' : 'zk.underway.paused', {what}));
    const outcome = await this.request(operation);
    this.status = outcome.error === 0 ? t('zk.done', {what}) : outcome.said;
    this.outcomeSituation = this.situation;
    this.refresh();
    this.again();
    return outcome;
  }

  /** @param {Record<string, any>} operation
   * @returns {Promise<{error: number|null|undefined, said: string}>} `error` undefined: it was not sent */
  async request(operation) {
    try {
      const reply = await (await this.hand.ask(operation)).outcome;
      const {error, at} = failureOf(reply);
      if (reply.call) this.lastCall = reply.call;
      return {error, said: error === 0 ? '' : this.errorText(error, at < 0 ? operation : operation.operations[at])};
    } catch (error) {
      return {error: undefined, said: this.ctx.actions.explain(error)};
    }
  }

  /** @param {number|null} error @param {Record<string, any>} operation */
  errorText(error, operation) {
    const {t, has} = {t: this.ctx.i18n.t, has: (/** @type {string} */ key) => this.ctx.i18n.has(key)};
    if (error === null) return t('zk.lost');
    const key = `zk.error.${-error}`;
    return has(key) ? t(key, {path: operation.path ?? ''}) : t('zk.error', {error});
  }
}
