/** The forms of the explorer: each makes one request of the reader's own client, and says what that will do. */

import {html, nothing} from '../../../vendor/lit-html/lit-html.js';
import {openDialog} from '../../core/dialog.js';
import {GUARDED_BY, conflictOf} from './conflicts.js';
import {FLAGS, MAX_REQUEST_BYTES, MAX_TTL_MS, OPEN, createRequest, dataOf, isName} from './creating.js';
import {aclSentence} from './detail.js';
import {originalWithChanges, textInBox} from './editing.js';
import {PERMS, base64Of, bytesOf, fromHex, join, textOf} from '../../figure/zookeeper-values.js';
import {WATCH_REQUESTS} from './watching.js';

/** @import {Explorer} from './explorer.js' */

/** The characters that the largest request has as JSON, with its data in base64. */
const MAX_JSON_CHARS = Math.floor((MAX_REQUEST_BYTES * 4) / 3);

/** The time for which a form waits for its answer. Then it makes way for the picture, and returns if its request fails. */
const ANSWER_WAIT_MS = 1500;
/** The forms in which nothing is typed. Their failure is told in the panel. */
const WITHOUT_INPUT = ['delete', 'deleteall', 'watch'];

/** `node` is the znode as it was opened, and `accepted` a later one, whose conflict the user has been told of and may
 * override. The form is `sent` while its request is under way.
 * @typedef {{id: string, path: string, node: any, accepted?: any, fields: any, original: string, problem: string, acl: any[],
 *   phase: 'open'|'sent'}} Form */

export class Forms {
  /** @param {Explorer} explorer */
  constructor(explorer) {
    this.explorer = explorer;
    /** @type {Form|null} */ this.form = null;
  }

  get t() {
    return this.explorer.ctx.i18n.t;
  }

  /** @param {string} id @param {string} path @param {any} node */
  open(id, path, node) {
    if (id === 'edit' && node.dataLength > MAX_REQUEST_BYTES) return this.explorer.tell(this.t('zk.form.toolarge'));
    if (id === 'edit' && node.withheld) return this.explorer.ctx.actions.notice(this.t('zk.data.withheld'));
    const data = id === 'edit' ? node.data : '';
    const bytes = bytesOf(data);
    const text = bytes && textOf(bytes);
    const fields = {
      face: text === null && bytes?.length ? 'base64' : 'text',
      text: text === null ? (data ?? '') : textInBox(text),
      null: data === null,
      name: id === 'create' ? '' : id === 'copy' ? `${path}-copy` : path,
      kind: id === 'watch' ? 'data' : 'persistent',
      sequential: false,
      ttl: '60000',
      user: '',
      password: '',
    };
    this.show({
      id,
      path,
      node,
      fields,
      original: text ?? '',
      problem: '',
      acl: node.acl.map((/** @type {any} */ a) => ({...a})),
      phase: 'open',
    });
    return undefined;
  }

  /** @param {Form} form */
  show(form) {
    this.form = form;
    this.explorer.again();
    if (this.element) openDialog(this.element);
    this.revealProblem();
  }

  /** A long form on a small screen scrolls. */
  revealProblem() {
    if (this.form?.problem) this.element?.querySelector('.z-buttons')?.scrollIntoView({block: 'nearest'});
  }

  /** @returns {HTMLDialogElement|null} */
  get element() {
    return this.explorer.root.querySelector('dialog.z-form');
  }

  close() {
    this.element?.close();
    this.form = null;
    this.explorer.again();
  }

  dialog() {
    const {form, t} = this;
    const title = form ? t(`zk.form.${form.id}`, {path: form.path}) : '';
    return html`<dialog class="card sheet z-form" aria-label=${title} @cancel=${() => this.close()}
        @keydown=${(/** @type {KeyboardEvent} */ e) => this.key(e)}>${
          form
            ? html`<form novalidate @submit=${(/** @type {Event} */ e) => {
                e.preventDefault();
                this.submit();
              }}>
      <header><h2>${title}</h2><button type="button" class="quiet plain" aria-label=${t('stage.close')} @click=${() => this.close()}>✕</button></header>
      <p class="lead">${t(`zk.act.${form.id}.text`)}</p>
      ${this.warning(form)}${this.body(form)}
      ${form.problem ? html`<p class="z-problem" data-announce>${form.problem}</p>` : nothing}
      <p class="z-buttons"><button type="submit" class="button primary" data-focus>${t(form.accepted ? `zk.anyway.${form.id}` : `zk.do.${form.id}`)}</button>
        <button type="button" class="button" @click=${() => this.close()}>${t('zk.form.cancel')}</button></p></form>`
            : nothing
        }</dialog>`;
  }

  /** In a text box Enter starts a new line, so Ctrl+Enter submits. @param {KeyboardEvent} e */
  key(e) {
    e.stopPropagation();
    if (e.key !== 'Enter' || !(e.ctrlKey || e.metaKey)) return;
    e.preventDefault();
    this.submit();
  }

  /** @param {Form} form */
  body(form) {
    const {t} = this;
    switch (form.id) {
      case 'edit':
        return this.dataFields(form);
      case 'create':
        return html`${this.field('name', t('zk.form.name'), 'text')}${this.kinds(form)}${this.dataFields(form)}`;
      case 'copy':
      case 'rename':
        return html`${this.field('name', t('zk.form.to'), 'text')}<p class="p-aside">${t('zk.form.atomic')} ${t('zk.form.ephemerals')}</p>`;
      case 'watch':
        return html`<fieldset class="z-kinds">${this.kindChoice(form, Object.keys(WATCH_REQUESTS), kind => t(`zk.watch.${kind}`))}<p class="p-aside">${t(`zk.watch.${form.fields.kind}.text`)}</p></fieldset>`;
      case 'acl':
        return this.aclFields(form);
      default:
        return nothing;
    }
  }

  /** Says what somebody else has done to the znode since the form was opened. @param {Form} form */
  warning({id, path, node, problem, phase}) {
    const answer = this.explorer.source.answerAt(path);
    const conflict = answer && !problem && phase === 'open' && conflictOf(id, node, answer.node);
    return conflict ? html`<p class="z-problem" data-announce>${this.t(conflict.key, conflict.params)}</p>` : nothing;
  }

  /** @param {string} name */
  set(name) {
    return (/** @type {any} */ e) => {
      if (!this.form) return;
      this.form.fields[name] = e.target.type === 'checkbox' ? e.target.checked : e.target.value;
      this.form.problem = '';
      this.explorer.again();
    };
  }

  /** @param {string} name @param {string} label @param {string} type */
  field(name, label, type) {
    return html`<label class="z-field"><span>${label}</span><input type=${type} ?data-focus=${name === 'name'} autocomplete="off" spellcheck="false" .value=${this.form?.fields[name]} @input=${this.set(name)}></label>`;
  }

  /** @param {Form} form */
  kinds(form) {
    const {t} = this;
    const {fields} = form;
    return html`<fieldset class="z-kinds">${this.kindChoice(form, Object.keys(FLAGS), kind => t(`zk.kind.${kind}`))}
      ${fields.kind === 'container' ? nothing : html`<label><input type="checkbox" .checked=${fields.sequential} @change=${this.set('sequential')}> ${t('zk.kind.sequential')}</label>`}
      ${fields.kind === 'ttl' ? this.field('ttl', t('zk.form.ttl'), 'number') : nothing}
      <p class="p-aside">${t(`zk.kind.${fields.kind}.text`)}</p></fieldset>`;
  }

  /** @param {Form} form @param {string[]} kinds @param {(kind: string) => string} label */
  kindChoice({fields}, kinds, label) {
    return html`<legend>${this.t('zk.form.kind')}</legend>${kinds.map(
      kind => html`<label><input type="radio" name="kind" value=${kind} .checked=${fields.kind === kind}
        @change=${this.set('kind')}> ${label(kind)}</label>`,
    )}`;
  }

  /** @param {Form} form */
  dataFields(form) {
    const {t} = this;
    const {fields} = form;
    const face = (/** @type {string} */ name) =>
      html`<button type="button" class="button small" aria-pressed=${fields.face === name} @click=${() => this.turn(name)}>${t(`zk.face.${name}`)}</button>`;
    return html`<div class="z-bar"><span>${t('zk.data')}</span><div class="p-segments" role="group" aria-label=${t('zk.data.as')}>${['text', 'hex', 'base64'].map(face)}</div>
      <label class="z-null"><input type="checkbox" .checked=${fields.null} @change=${this.set('null')}> null</label></div>
      <textarea class="z-text" data-focus rows="6" spellcheck="false" aria-label=${t('zk.data')} ?disabled=${fields.null} .value=${fields.text} @input=${this.set('text')}></textarea>`;
  }

  /** The same bytes, written otherwise. @param {string} face */
  turn(face) {
    const {form} = this;
    if (!form) return;
    const bytes = this.bytes(form);
    if (!bytes) form.problem = this.t('zk.form.unreadable');
    else {
      const text =
        face === 'text'
          ? textOf(bytes)
          : face === 'hex'
            ? [...bytes].map(b => b.toString(16).padStart(2, '0')).join(' ')
            : base64Of(bytes);
      if (text === null) form.problem = this.t('zk.form.notext');
      else {
        if (face === 'text') form.original = text;
        Object.assign(form.fields, {face, text: face === 'text' ? textInBox(text) : text});
      }
    }
    this.explorer.again();
  }

  /** @param {Form} form @returns {Uint8Array|null} */
  bytes({fields, original}) {
    if (fields.face === 'text') return new TextEncoder().encode(originalWithChanges(original, fields.text));
    if (fields.face === 'hex') return fromHex(fields.text);
    try {
      return bytesOf(fields.text.replace(/\s+/g, ''));
    } catch {
      return null;
    }
  }

  /** @param {Form} form */
  aclFields(form) {
    const {t} = this;
    /** A listener that changes the list, and draws it again. @param {(e: any) => unknown} act */
    const edit = act => (/** @type {Event} */ e) => {
      act(e);
      this.explorer.again();
    };
    const change = (/** @type {any} */ entry, /** @type {string} */ name) =>
      edit(e => {
        entry[name] = e.target.value;
        if (name === 'scheme')
          entry.id = {world: 'anyone', auth: '', ip: '127.0.0.1', digest: ''}[/** @type {string} */ (entry.scheme)];
      });
    const flip = (/** @type {any} */ entry, /** @type {number} */ bit) => edit(() => (entry.perms ^= bit));
    const remove = (/** @type {any} */ entry) => edit(() => (form.acl = form.acl.filter(a => a !== entry)));
    const add = edit(() => (form.acl = [...form.acl, {perms: 1, scheme: 'world', id: 'anyone'}]));
    return html`${form.acl.map(
      entry => html`<fieldset class="z-entry"><legend>${aclSentence(t, entry)}</legend>
        <button type="button" class="quiet plain z-remove" aria-label=${t('zk.acl.remove')} title=${t('zk.acl.remove')} @click=${remove(entry)}>✕</button>
        <select aria-label=${t('zk.acl.scheme')} .value=${entry.scheme} @change=${change(entry, 'scheme')}>${['world', 'auth', 'digest', 'ip'].map(s => html`<option value=${s} .selected=${entry.scheme === s}>${s}</option>`)}</select>
        ${entry.scheme === 'world' || entry.scheme === 'auth' ? nothing : html`<input aria-label=${t('zk.acl.id')} placeholder=${entry.scheme === 'digest' ? 'user:base64(sha1)' : '10.0.0.0/8'} .value=${entry.id} @input=${change(entry, 'id')}>`}
        <span class="z-perms">${PERMS.map(([letter, bit]) => html`<label title=${t(`zk.acl.may.${letter}`)}><input type="checkbox" .checked=${Boolean(entry.perms & bit)} @change=${flip(entry, bit)}>${letter}</label>`)}</span>
        <p class="p-aside">${t(`zk.acl.scheme.${entry.scheme}`)}</p>${entry.scheme === 'digest' ? this.digestHelp(form, entry) : nothing}</fieldset>`,
    )}
      <button type="button" class="button" @click=${add}>${t('zk.acl.add')}</button>
      ${form.acl.some(a => a.perms & 16) ? nothing : html`<p class="z-problem">${t('zk.acl.noadmin')}</p>`}`;
  }

  /** @param {Form} form @param {any} entry */
  digestHelp(form, entry) {
    const {t} = this;
    const make = async () => {
      const {user, password} = form.fields;
      const hash = await crypto.subtle.digest('SHA-1', new TextEncoder().encode(`${user}:${password}`));
      entry.id = `${user}:${base64Of(new Uint8Array(hash))}`;
      this.explorer.again();
    };
    if (!crypto.subtle) return nothing; // only where the page came safely
    return html`<span class="z-bar">${this.field('user', t('zk.acl.user'), 'text')}${this.field('password', t('zk.acl.password'), 'text')}
      <button type="button" class="button" @click=${make}>${t('zk.acl.make')}</button></span>`;
  }

  // --- doing it ------------------------------------------------------------------------------------------------

  async submit() {
    const {form} = this;
    if (!form || form.phase === 'sent') return;
    Object.assign(form, {phase: 'sent', problem: ''});
    const operation = await this.operation(form).catch(error => {
      form.problem = error.message;
      return null;
    });
    if (this.form !== form) return; // it was cancelled while the znode was read
    if (operation && JSON.stringify(operation).length > MAX_JSON_CHARS) form.problem = this.t('zk.form.toolarge');
    if (operation && !form.problem) return this.send(form, operation);
    form.phase = 'open';
    this.explorer.again();
    return this.revealProblem();
  }

  /** What was typed is kept until the request has succeeded. @param {Form} form @param {Record<string, any>} operation */
  async send(form, operation) {
    const {explorer} = this;
    const mayReturn = !WITHOUT_INPUT.includes(form.id);
    const closeIt = () => this.form === form && this.close();
    const isAnsweredAtOnce = mayReturn && explorer.isBesideTree && explorer.ctx.playhead.playing;
    if (!isAnsweredAtOnce) closeIt();
    const timer = setTimeout(closeIt, ANSWER_WAIT_MS);
    const outcome = await explorer.perform(this.t(`zk.form.${form.id}`, {path: form.path}), operation);
    clearTimeout(timer);
    if (!mayReturn || !outcome || outcome.error === 0 || (this.form && this.form !== form)) closeIt();
    else this.show(Object.assign(form, {phase: 'open', problem: outcome.said}));
  }

  /** @param {Form} form @returns {Promise<Record<string, any>|null>} */
  async operation(form) {
    const {id, path, fields} = form;
    const {t} = this;
    const stat = id in GUARDED_BY ? await this.checkedStat(form) : null;
    if (id === 'edit') return {op: 'setData', path, data: this.data(form), version: stat.version};
    if (id === 'create') {
      const name = childName(path, fields.name);
      if (!isName(name)) throw new Error(t('zk.form.badname'));
      if (
        fields.kind === 'ttl' &&
        !(Number.isInteger(Number(fields.ttl)) && fields.ttl > 0 && fields.ttl <= MAX_TTL_MS)
      )
        throw new Error(t('zk.form.badttl', {most: MAX_TTL_MS}));
      const isSequential = fields.sequential && fields.kind !== 'container'; // its box is hidden then, but may be ticked
      return createRequest(join(path, name), this.data(form), fields.kind, isSequential, OPEN, Number(fields.ttl));
    }
    if (id === 'watch') return {...WATCH_REQUESTS[fields.kind], path};
    if (id === 'delete') return {op: 'delete', path, version: stat.version};
    if (id === 'acl') return {op: 'setACL', path, acl: form.acl, version: stat.aversion};
    const query = id === 'copy' ? this.explorer.source.query : this.explorer.committedQuery;
    /** @type {any[]} */ const rows = (await this.explorer.exportOf(path, query)).znodes;
    // A rename only deletes what it has copied: a value that was set in the meantime must not be lost.
    const versionOf = (/** @type {any} */ row) => (id === 'rename' ? row.version : -1);
    const removals = rows.map(row => ({op: 'delete', path: row.path, version: versionOf(row)})).reverse();
    if (id === 'deleteall') return {op: 'multi', operations: removals};
    const to = fields.name;
    if (!to.startsWith('/') || (to.length > 1 && to.endsWith('/'))) throw new Error(t('zk.form.badpath'));
    this.checkWhole(rows);
    if (to === path || to.startsWith(`${path}/`)) throw new Error(t('zk.form.inside'));
    const creations = rows.map(row =>
      createRequest(to + row.path.slice(path.length), dataOf(row), row.kind, false, row.acl, row.ttl),
    );
    return {op: 'multi', operations: id === 'copy' ? creations : [...creations, ...removals]};
  }

  /** Reads the znode again, because the panel's copy may be old. Throws once for each change by somebody else.
   * @param {Form} form */
  async checkedStat(form) {
    const now = await this.explorer.committedZnode(form.path);
    const conflict = conflictOf(form.id, form.accepted ?? form.node, now);
    if (!conflict) return now.stat;
    if (now) form.accepted = now;
    throw new Error(this.t(conflict.key, conflict.params));
  }

  /** @param {Form} form @returns {string|null} */
  data(form) {
    if (form.fields.null) return null;
    const bytes = this.bytes(form);
    if (!bytes) throw new Error(this.t('zk.form.unreadable'));
    return base64Of(bytes);
  }

  /** A znode whose data was withheld would be created empty. @param {any[]} rows of an export */
  checkWhole(rows) {
    const row = rows.find(({withheld}) => withheld);
    if (row) throw new Error(this.t('zk.form.withheld', {path: row.path}));
  }
}

/** People also type the new znode's whole path, or its name after a slash. @param {string} parent @param {string} typed */
const childName = (parent, typed) =>
  typed.startsWith(`${parent}/`) ? typed.slice(parent.length + 1) : typed.replace(/^\//, '');
