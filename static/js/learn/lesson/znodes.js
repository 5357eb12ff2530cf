/**
 * The tree of znodes beside a lesson's stage. Every server's tree is what its log says, up to what it has executed:
 * so the past needs no server, and one that is behind shows where.
 */

import {html, nothing, render} from '../../../vendor/lit-html/lit-html.js';
import {whileVisible} from '../../room/panels/visible.js';
import {followButton} from './journey.js';
import {
  bytesOf,
  colourOf,
  hex,
  leaderOf,
  nameOf,
  ownerOf,
  parentOf,
  serversOf,
  stateOf,
} from '../../figure/zookeeper-values.js';

/** @typedef {{data: string|null, version: number, creates: number, children: number, owner: number, mzxid: number, pzxid: number}} Znode */
/** @typedef {Map<string, Znode>} Tree */

/** What servers put there themselves, in no transaction. What is below /zookeeper is shown as long as there is nothing else. */
const OWN = ['/', '/zookeeper', '/zookeeper/config', '/zookeeper/quota'];

/** With names longer than this there is no room for zxids. */
const LONG = 16;

/** @param {HTMLElement} root @param {import('../../types.js').Ctx} ctx */
export function mountZnodes(root, ctx) {
  root.classList.add('z-panel');
  return {
    draw: whileVisible(root, shown => {
      if (shown.view) render(html`${panel(ctx, shown.view)}${followButton(ctx, shown)}`, root);
    }),
  };
}

/** The servers that run, and the one whose tree is shown. @param {import('../../types.js').View} view */
function serversUp(view) {
  const up = serversOf(view).filter(name => view.nodes[name].status === 'up');
  const told = leaderOf(view) || up.sort((a, b) => stateOf(view, b).lastProcessed - stateOf(view, a).lastProcessed)[0];
  return {up, told};
}

/** @param {import('../../types.js').Ctx} ctx @param {string} node whose tree it is */
const heading = ({i18n: {t}}, node) =>
  html`<h3>${t('stage.tab.znodes')} <span class="z-lag">${t('lesson.zk.on', {node})}</span></h3>`;

/** The tree without its numbers, as it stands beside the shells.
 * @param {import('../../types.js').Ctx} ctx @param {import('../../types.js').View} view */
export function smallTree(ctx, view) {
  const {t} = ctx.i18n;
  const {told} = serversUp(view);
  if (!told) return html`<p class="lt-tree">${t('lesson.zk.none')}</p>`;
  const state = stateOf(view, told);
  const item = (/** @type {[string, Znode]} */ [path, {owner, data, mzxid}]) =>
    html`<li class=${indentClass(path)}><span class="z-kind ${owner ? `ephemeral ${colourOf(owner)}` : ''}" aria-hidden="true"></span>
      <span class=${mzxid === state.lastProcessed ? 'lz-fresh' : ''}><span class="hidden">${path.slice(0, -shortOf(path).length)}</span>${abbreviated(shortOf(path))}</span>
      <q class="lz-data">${text(data)}</q>${owner ? html` <span class="hidden">${t('lesson.zk.owner', {owner: ownerName(ctx, view, owner)})}</span>` : nothing}</li>`;
  const znodes = [...treeOf(state)].sort(([a], [b]) => byPlace(a, b));
  return html`<section class="lt-tree">${heading(ctx, told)}
    ${znodes.length ? html`<ul role="list">${znodes.map(item)}</ul>` : html`<p class="z-lag">${t('lesson.zk.empty')}</p>`}</section>`;
}

/** @param {import('../../types.js').Ctx} ctx @param {import('../../types.js').View} view */
function panel(ctx, view) {
  const {up, told} = serversUp(view);
  const {t} = ctx.i18n;
  if (!told) return html`<p class="p-empty">${t('lesson.zk.none')}</p>`;
  const others = up
    .filter(name => name !== told)
    .map(name => /** @type {[string, Tree]} */ ([name, treeOf(stateOf(view, name))]));
  const {lastProcessed} = stateOf(view, told);
  const tree = treeOf(stateOf(view, told));
  const all = new Map([...others.flatMap(([, theirs]) => [...theirs]), ...tree]);
  const own = OWN.slice(0, all.size ? 2 : OWN.length).filter(path => !all.has(path));
  const rows = [...all.keys(), ...own]
    .sort(byPlace)
    .map(path =>
      own.includes(path)
        ? html`<tr class=${`lz-gone ${all.size ? 'lz-own' : ''}`}><th scope="row" class=${indentClass(path)}><span class="z-kind" aria-hidden="true"></span> ${shortOf(path)}</th><td></td><td></td><td class="lz-wide"></td><td class="lz-wide"></td></tr>`
        : row(ctx, view, path, tree.get(path) ?? null, lastProcessed, others),
    );
  return html`${heading(ctx, told)}
    <table class="lz ${[...all.keys()].some(path => nameOf(path).length > LONG) ? 'lz-slim' : ''}" data-fields=${ctx.direction?.fields?.join(' ') ?? ''}><thead><tr><th>${t('lesson.zk.path')}</th><th data-under="mZxid">dataVersion</th><th data-under="pZxid">cversion</th><th class="lz-wide">mZxid</th><th class="lz-wide">pZxid</th></tr></thead>
    <tbody>${rows}</tbody></table>`;
}

/** Children come directly after their parent, and sequential ones by their numbers. @param {string} path */
const sortKey = path => path.replace(/[^/]*(\d{10})(?=\/|$)/g, '$1').replaceAll('/', '\0');
/** @param {string} a @param {string} b */
const byPlace = (a, b) => (sortKey(a) < sortKey(b) ? -1 : 1);

/** How deep it is in the tree, the root being at 0. @param {string} path */
const depthOf = path => (path === '/' ? 0 : path.split('/').length - 1);

/** @param {string} path */
const indentClass = path => `lz-${Math.min(depthOf(path), 5)}`;

/** As one types it below the root, and its own name farther down. @param {string} path */
const shortOf = path => (depthOf(path) > 1 ? nameOf(path) : path);

/** A recipe's znode without its session and its leading zeros, as a client's label has it. @param {string} name */
export const abbreviated = name => name.replace(/^[\da-f]+-\d+-(\D+?)\d*-0*(\d+)$/, '$1 #$2');

/** The client that has this session, or had it when it crashed; else its number.
 * @param {import('../../types.js').Ctx} ctx @param {import('../../types.js').View} view @param {number} session */
export function ownerName(ctx, view, session) {
  const {store} = ctx;
  const beforeCrashes = () =>
    store
      .range(1, view.seq)
      .flatMap(({kind, seq}) => (kind === 'crash' ? ownerOf(ctx, store.viewAt(seq - 1), session) : []));
  return ownerOf(ctx, view, session) || beforeCrashes().find(Boolean) || hex(session);
}

/** One line, with what other servers have there instead.
 * @param {import('../../types.js').Ctx} ctx @param {import('../../types.js').View} view @param {string} path @param {Znode|null} z @param {number} last @param {[string, Tree][]} others */
function row(ctx, view, path, z, last, others) {
  const {t} = ctx.i18n;
  const fresh = (/** @type {number} */ zxid) => (zxid === last ? 'lz-fresh' : '');
  const owner = z?.owner ? ownerName(ctx, view, z.owner) : '';
  const label = abbreviated(shortOf(path));
  const {asks, topics} = ctx.direction ?? {};
  const isEcho = owner === text(z?.data) && !asks && !topics?.includes('session'); // a recipe writes its own name
  const apart = others
    .filter(([, tree]) => znodeText(tree.get(path)) !== znodeText(z ?? undefined))
    .map(([name, tree]) =>
      t(!tree.has(path) ? 'lesson.zk.not' : z ? 'lesson.zk.has' : 'lesson.zk.still', {
        node: name,
        data: text(tree.get(path)?.data),
      }),
    );
  return html`<tr class=${z ? '' : 'lz-gone'}><th scope="row" class=${indentClass(path)}><span class="z-kind ${owner ? `ephemeral ${colourOf(z?.owner ?? 0)}` : ''}" aria-hidden="true"></span>
      ${z ? label : html`<s>${label}</s>`} <q class="lz-data">${text(z?.data)}</q>${owner ? html` <span class=${isEcho ? 'hidden' : 'z-small'}>${t('lesson.zk.owner', {owner})}</span>` : nothing}
      ${apart.length ? html`<span class="lz-apart">${apart.join(' ')}</span>` : nothing}</th>
    <td class=${z ? fresh(z.mzxid) : ''} data-under=${z ? hex(z.mzxid) : ''}>${z?.version}</td><td class=${z ? fresh(z.pzxid) : ''} data-under=${z ? hex(z.pzxid) : ''}>${z ? 2 * z.creates - z.children : ''}</td>
    <td class="lz-wide ${z ? fresh(z.mzxid) : ''}">${z && hex(z.mzxid)}</td><td class="lz-wide ${z ? fresh(z.pzxid) : ''}">${z && hex(z.pzxid)}</td></tr>`;
}

/** @param {Znode|undefined} z */
const znodeText = z => (z ? `${z.data} ${z.version}` : '');

/** @param {string|null|undefined} data */
const text = data => (data ? new TextDecoder().decode(bytesOf(data) ?? undefined) : '');

/** @type {WeakMap<object, {upTo: number, tree: Tree}>} */
const known = new WeakMap();

/** A log is never changed, only replaced: what it says is worked out once. @param {any} state @returns {Tree} */
export function treeOf({log, lastProcessed}) {
  const before = known.get(log);
  if (before && before.upTo === lastProcessed) return before.tree;
  /** @type {Tree} */ const tree = new Map();
  for (const {zxid, command} of log) if (zxid <= lastProcessed && command?.body) apply(tree, zxid, command.body);
  known.set(log, {upTo: lastProcessed, tree});
  return tree;
}

/** As protocols/zookeeper/apply.py does, as far as a log tells what is large. @param {Tree} tree @param {number} zxid @param {any} body */
function apply(tree, zxid, body) {
  const {txn, path, data, version} = body;
  const znode = tree.get(path);
  if (txn === 'create') {
    tree.set(path, {data, version: 0, creates: 0, children: 0, owner: body.owner, mzxid: zxid, pzxid: zxid});
    change(tree, parentOf(path), parent => ({creates: body.creates, children: parent.children + 1, pzxid: zxid}));
  } else if (txn === 'setData' && znode) tree.set(path, {...znode, data, version, mzxid: zxid});
  else if (txn === 'delete' && znode) remove(tree, path, zxid);
  else if (txn === 'closeSession') for (const gone of body.paths ?? []) remove(tree, gone, zxid);
  else if (txn === 'multi') for (const each of body.bodies ?? []) apply(tree, zxid, each);
}

/** @param {Tree} tree @param {string} path @param {number} zxid */
function remove(tree, path, zxid) {
  if (tree.delete(path)) change(tree, parentOf(path), parent => ({children: parent.children - 1, pzxid: zxid}));
}

/** @param {Tree} tree @param {string} path @param {(znode: Znode) => Partial<Znode>} how */
function change(tree, path, how) {
  const znode = tree.get(path);
  if (znode) tree.set(path, {...znode, ...how(znode)});
}
