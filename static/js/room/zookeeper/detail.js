/** What one znode is: its path, its data in whatever form it reads best, its stat with every field explained, its ACL. */

import {html, nothing} from '../../../vendor/lit-html/lit-html.js';
import {saveFile} from '../../core/savefile.js';
import {withTerms} from '../../core/terms.js';
import {
  base64Of,
  bytesOf,
  colourOf,
  dateText,
  hex,
  hexOf,
  jsonOf,
  nameOf,
  ownerOf,
  parentOf,
  permsText,
  zxidText,
  textOf,
} from '../../figure/zookeeper-values.js';
import {branchOff, tellsStories} from '../actions/common.js';
import {MAX_SKIP_MS, expiryOf, skipToExpiry} from './expiry.js';
import {UNWATCH_REQUEST} from './watching.js';

/** @import {I18n} from '../../types.js' */
/** @import {Explorer} from './explorer.js' */

const FACES = ['text', 'json', 'hex', 'base64'];
const FIELDS = [
  'czxid',
  'ctime',
  'mzxid',
  'mtime',
  'pzxid',
  'cversion',
  'version',
  'aversion',
  'ephemeralOwner',
  'dataLength',
  'numChildren',
];
/** As zkCli writes them. @type {Record<string, string>} */
const NAMES = {czxid: 'cZxid', mzxid: 'mZxid', pzxid: 'pZxid', version: 'dataVersion', aversion: 'aclVersion'};
const LONGEST = 20000;

/** @param {Explorer} explorer */
export function detail(explorer) {
  const {ctx, source} = explorer;
  const {t} = ctx.i18n;
  const answer = source.answerAt(source.chosen);
  if (!answer) return nothing;
  const {node, path} = answer;
  if (!node)
    return html`<h3 class="z-path">${path}</h3><p class="p-empty">${t(explorer.server ? 'zk.nothere' : 'zk.nothere.ensemble', {node: explorer.server})}</p>
    ${answer.side === 'there' ? html`<p class="p-aside">${t('zk.only.there')}</p>` : nothing}`;
  return html`<h3 class="z-path">${crumbs(explorer, path)}</h3>
    <p class="z-what">${describeZnode(explorer, node)}</p>${skipButton(explorer, node, path)}
    ${answer.side === 'here' || answer.side === 'differs' ? html`<p class="z-lag behind">${t(`zk.side.${answer.side}.text`)}</p>` : nothing}
    ${data(explorer, node)}
    ${actions(explorer, node, path)}
    ${metadata(explorer, node, path)}`;
}

/** In the quiet view: the chosen znode's data, what people do most with it, and beside the tree its stat. @param {Explorer} explorer */
export function briefDetail(explorer) {
  const path = explorer.source.chosen;
  const node = explorer.source.answerAt(path)?.node;
  if (!node) return detail(explorer);
  if (path === '/' && !explorer.isBesideTree) return nothing;
  const {bytes, text} = readings(node);
  const {t} = explorer.ctx.i18n;
  const words = bytes?.length ? (text?.slice(0, LONGEST) ?? t('zk.bytes', {count: node.dataLength})) : '';
  const watch = explorer.watching.kindsAt(path).length ? 'unwatch' : 'watch';
  const ids = ['edit', 'create', watch, ...(path === '/' ? [] : [node.numChildren ? 'deleteall' : 'delete'])];
  return html`<h3 class="z-path">${path}</h3>
    ${explorer.isBesideTree ? html`<p class="z-what">${describeZnode(explorer, node)}</p>${skipButton(explorer, node, path)}` : nothing}
    ${node.withheld ? withheld(explorer) : nothing}
    ${words ? html`<pre class="z-data" tabindex="0" aria-label=${t('zk.data')}>${words}</pre>` : nothing}
    <div class="z-actions">${ids.map(id => actionButton(explorer, id, node, path))}</div>
    ${explorer.isBesideTree ? stat(explorer, node) : nothing}`;
}

/** @param {Explorer} explorer */
const withheld = ({ctx}) => html`<p class="p-aside z-withheld">${ctx.i18n.t('zk.data.withheld')}</p>`;

/** Opens the form for a child of the root. @param {Explorer} explorer */
export const askForNewZnode = explorer => act(explorer, 'create', {data: null, acl: []}, '/');

/** @param {Explorer} explorer */
export function newZnodeButton(explorer) {
  return html`<button type="button" class="button small primary"
    @click=${() => askForNewZnode(explorer)}>${explorer.ctx.i18n.t('zk.act.new')}</button>`;
}

/** Folded until somebody asks for it; then it stays open for other znodes. @param {Explorer} explorer @param {any} node @param {string} path */
function metadata(explorer, node, path) {
  const remember = (/** @type {Event} */ e) => {
    explorer.showsMetadata = /** @type {HTMLDetailsElement} */ (e.target).open;
  };
  return html`<details .open=${explorer.showsMetadata} @toggle=${remember}>
    <summary class="p-link">${explorer.ctx.i18n.t('zk.metadata')}</summary>${stat(explorer, node)}${acl(explorer, node, path)}</details>`;
}

/** Every part of a path leads there. @param {Explorer} explorer @param {string} path */
function crumbs(explorer, path) {
  const parts = [];
  for (let at = path; ; at = parentOf(at)) {
    parts.unshift(at);
    if (at === '/') break;
  }
  return parts.map(
    (
      at,
      i,
    ) => html`${i > 1 ? '/' : nothing}<button type="button" class="p-link" aria-current=${at === path ? 'true' : nothing}
    @click=${() => explorer.ctx.selection.set({znode: at})}>${at === '/' ? '/' : nameOf(at)}</button>`,
  );
}

/** In a sentence. No znode records whether it was created as a sequential one: only its request's story can say so.
 * @param {Explorer} explorer @param {any} node */
function describeZnode(explorer, node) {
  const {t} = explorer.ctx.i18n;
  const owner = node.ephemeralOwner ? ownerOf(explorer.ctx, explorer.view, node.ephemeralOwner) : '';
  const text = node.ttl
    ? describeTtl(explorer, node)
    : t(`zk.what.${node.kinds[0]}`, {owner: owner || hex(node.ephemeralOwner)});
  return html`${node.ephemeralOwner ? html`<span class="z-kind ephemeral ${colourOf(node.ephemeralOwner)}" aria-hidden="true"></span> ` : nothing}${withTerms(text, explorer.ctx.i18n)}`;
}

/** The time left is that of the moment shown: the znode is only fetched again when the tree changes. Hundredths of a second
 * are seen to pass in slow motion. @param {Explorer} explorer @param {any} node */
function describeTtl({ctx, shown}, node) {
  const {t} = ctx.i18n;
  const expiry = expiryOf(node);
  if (expiry === undefined) return t('zk.what.ttl.parent');
  const leftUs = expiry - (shown?.time ?? 0);
  return leftUs > 0
    ? t('zk.what.ttl', {left: `${(Math.ceil(leftUs / 1e4) / 100).toFixed(2)} s`})
    : t('zk.what.ttl.over');
}

/** @param {Explorer} explorer @param {any} node @param {string} path */
function skipButton({ctx, hand}, node, path) {
  const expiry = expiryOf(node);
  if (expiry === undefined || hand.mayTry() !== true || !tellsStories(ctx)) return nothing;
  const leftMs = (expiry - ctx.store.now) / 1000;
  if (leftMs <= 0 || leftMs > MAX_SKIP_MS) return nothing;
  const skip = () => skipToExpiry(ctx, path, expiry).catch(error => ctx.actions.notice(ctx.actions.explain(error)));
  return html`<div class="z-actions"><button type="button" class="button small z-skip" @click=${skip}>${ctx.i18n.t('zk.ttl.skip')}</button></div>`;
}

/** The usual three, and the rest under *More*. @param {Explorer} explorer @param {any} node @param {string} path */
function actions(explorer, node, path) {
  const {ctx, watching, showsAllActions} = explorer;
  const {t} = ctx.i18n;
  const may = explorer.hand.mayTry();
  const button = (/** @type {string} */ id) => actionButton(explorer, id, node, path);
  const usual = ['edit', 'create', watching.kindsAt(path).length ? 'unwatch' : 'watch'];
  const rest = path === '/' ? [] : ['delete', ...(node.numChildren ? ['deleteall'] : []), 'copy', 'rename'];
  const toggle = () => {
    explorer.showsAllActions = !showsAllActions;
    explorer.again();
  };
  const save = () =>
    explorer.exportOf(path).then(
      exported => saveFile(new Blob([exportText(exported)], {type: 'application/json'}), 'znodes.json'),
      error => ctx.actions.notice(error.message),
    );
  return html`<div class="z-actions">${usual.map(button)}
    <button type="button" class="quiet z-more" aria-expanded=${showsAllActions} @click=${toggle}>${t('stage.tabs.more')}</button></div>
    ${
      showsAllActions
        ? html`<div class="z-actions">${[...rest, 'import'].map(button)}
      <button type="button" class="button small" title=${t('zk.act.export.text')} @click=${save}>${t('zk.act.export')}</button></div>`
        : nothing
    }
    ${may === true ? nothing : html`<p class="p-aside">${t('zk.readonly')} ${t(may)}</p>`}`;
}

/** @param {Explorer} explorer @param {string} id @param {any} node @param {string} path */
async function act(explorer, id, node, path) {
  const {ctx, forms, hand} = explorer;
  const {t} = ctx.i18n;
  const may = explorer.hand.mayTry();
  if (may !== true) return ctx.actions.notice(t(may));
  if (hand.mayAct() !== true) await branchOff(ctx).catch(error => ctx.actions.notice(ctx.actions.explain(error)));
  if (hand.mayAct() !== true) return;
  if (id === 'unwatch') explorer.perform(t('zk.form.unwatch', {path}), {...UNWATCH_REQUEST, path});
  else if (id === 'import')
    import('./import-dialog.js')
      .then(({openImport}) => openImport(explorer, path))
      .catch(() => ctx.actions.notice(t('zk.ports.unreachable')));
  else forms.open(id, path, node);
}

/** Each znode has a line of its own, which an import can name and a diff can show. @param {{zookeeper: unknown, znodes: unknown[]}} exported */
const exportText = ({zookeeper, znodes}) =>
  `{"zookeeper":${JSON.stringify(zookeeper)},"znodes":[\n${znodes.map(it => JSON.stringify(it)).join(',\n')}\n]}\n`;

/** @param {Explorer} explorer @param {string} id @param {any} node @param {string} path */
function actionButton(explorer, id, node, path) {
  const {t} = explorer.ctx.i18n;
  const may = explorer.hand.mayTry();
  const run = () => act(explorer, id, node, path);
  return html`<button type="button" class="button small" aria-disabled=${may !== true}
    title=${t(may === true ? `zk.act.${id}.text` : may)} @click=${run}>${t(`zk.act.${id}`)}</button>`;
}

/** @type {WeakMap<any, {bytes: Uint8Array|null, text: string|null, json: string|null}>} */
const read = new WeakMap();

/** What its data may be, found once: it can be a megabyte. @param {any} node */
function readings(node) {
  let known = read.get(node);
  if (!known) {
    const bytes = bytesOf(node.data);
    const text = bytes && textOf(bytes);
    read.set(node, (known = {bytes, text, json: text === null ? null : jsonOf(text)}));
  }
  return known;
}

/** @param {Explorer} explorer @param {any} node */
function data(explorer, node) {
  const {t} = explorer.ctx.i18n;
  const {bytes, text, json} = readings(node);
  if (node.withheld) return withheld(explorer);
  if (!bytes?.length) return html`<p class="p-empty">${t(bytes ? 'zk.data.empty' : 'zk.data.null')}</p>`;
  const faces = FACES.filter(face => face === 'hex' || face === 'base64' || (face === 'text' ? text : json) !== null);
  const face = faces.includes(explorer.face) ? explorer.face : faces[0];
  const choose = (/** @type {string} */ f) => () => {
    explorer.face = f;
    explorer.again();
  };
  const shown =
    face === 'text'
      ? text
      : face === 'json'
        ? json
        : face === 'hex'
          ? hexOf(bytes.subarray(0, LONGEST / 4))
          : base64Of(bytes);
  return html`<div class="z-bar"><h4>${t('zk.data')}</h4><span class="p-aside">${t('zk.bytes', {count: node.dataLength})}</span><span class="p-spacer"></span>
      <div class="p-segments" role="group" aria-label=${t('zk.data.as')}>${faces.map(
        f => html`<button type="button" class="button small" aria-pressed=${f === face}
        @click=${choose(f)}>${t(`zk.face.${f}`)}</button>`,
      )}</div></div>
    <pre class="z-data" tabindex="0" aria-label=${t('zk.data')}>${(shown ?? '').slice(0, LONGEST)}${(shown ?? '').length > LONGEST ? '…' : ''}</pre>`;
}

/** @param {Explorer} explorer @param {any} node */
function stat(explorer, node) {
  const {t} = explorer.ctx.i18n;
  const tell = (/** @type {string} */ field) => () => {
    if (explorer.about !== field) {
      explorer.about = field;
      explorer.again();
    }
  };
  return html`<h4>${t('zk.stat')}</h4><dl class="z-stat">${FIELDS.map(
    field => html`<div class=${explorer.about === field ? 'on' : ''}
      tabindex="0" aria-describedby="z-about" @mouseenter=${tell(field)} @focus=${tell(field)} @click=${tell(field)}>
      <dt>${NAMES[field] ?? field}</dt><dd>${statText(field, node.stat[field])}</dd></div>`,
  )}</dl>
    <p class="z-about" id="z-about">${explorer.about ? html`<b>${NAMES[explorer.about] ?? explorer.about}</b> ${t(`zk.stat.${explorer.about}`)}` : t('zk.stat.about')}</p>`;
}

/** @param {string} field @param {number} value */
function statText(field, value) {
  if (field.endsWith('zxid')) return html`${hex(value)}<span class="z-small"> ${zxidText(value)}</span>`;
  if (field.endsWith('time')) return html`<span class="z-date">${dateText(value)}</span>`;
  return field === 'ephemeralOwner' ? hex(value) : String(value);
}

/** @param {Explorer} explorer @param {any} node @param {string} path */
function acl(explorer, node, path) {
  const {t} = explorer.ctx.i18n;
  return html`<div class="z-bar"><h4>${t('zk.acl')}</h4><span class="p-spacer"></span>${actionButton(explorer, 'acl', node, path)}</div>
    <ul class="z-acl" role="list">${node.acl.map(
      (/** @type {any} */ a) => html`<li><code>${a.scheme}:${a.id}:${permsText(a.perms)}</code>
      <span class="p-aside">${aclSentence(t, a)}</span></li>`,
    )}</ul>`;
}

/** @param {I18n['t']} t @param {{perms: number, scheme: string, id: string}} entry */
export function aclSentence(t, {perms, scheme, id}) {
  const who = t(['world', 'digest', 'ip', 'auth'].includes(scheme) ? `zk.acl.who.${scheme}` : 'zk.acl.who.other', {
    scheme,
    id: (scheme === 'digest' ? id.split(':')[0] : id) || '…',
  });
  const letters = permsText(perms);
  const may =
    letters.length === 5
      ? t('zk.acl.may.all')
      : letters
        ? [...letters].map(letter => t(`zk.acl.may.${letter}`)).join(t('zk.acl.and'))
        : t('zk.acl.may.none');
  return t('zk.acl.sentence', {who, may});
}
