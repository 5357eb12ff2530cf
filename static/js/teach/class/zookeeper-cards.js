/** What the driver has open beside ZooKeeper, for the wall: the shell's last command with its answer, or the chosen znode. */

import {html, nothing} from '../../../vendor/lit-html/lit-html.js';
import {modelAt} from '../../figure/tree/models.js';
import {znodesOf} from '../../figure/tree/znodes.js';
import {bytesOf, clientsOf, ownerOf, textOf, zxidText} from '../../figure/zookeeper-values.js';
import {lastExchange, withoutUsage} from '../../room/zookeeper/transcript.js';

/** @import {Ctx, View} from '../../types.js' */

/** Enough for `get -s`. */
const MAX_LINES = 12;
const MAX_LINE_CHARS = 160;
/** The tree's model keeps no more of a znode's data. */
const MODEL_DATA_BYTES = 96;

/** @param {string} text @param {number} most */
const shortened = (text, most) => (text.length > most ? `${text.slice(0, most)}…` : text);

/** The model's beginning of the data may end within a character. Binary data is only hinted at. @param {string} base64 */
function beginningAsText(base64) {
  const bytes = bytesOf(base64) ?? new Uint8Array();
  if (bytes.length < MODEL_DATA_BYTES) return textOf(bytes) ?? '…';
  const texts = [0, 1, 2, 3].map(cut => textOf(bytes.subarray(0, bytes.length - cut)));
  return `${texts.find(Boolean) ?? ''}…`;
}

/** @typedef {{label: string, head: string, lines: string[]}} Content */

/** @param {Ctx} ctx @param {View} view @param {string} name of the shell's client @returns {Content|null} */
function ofShell(ctx, view, name) {
  const {t} = ctx.i18n;
  const state = clientsOf(ctx, view).find(it => it.name === name)?.state;
  if (!state) return null;
  const label = `${t('stage.tab.shell')} · ${name}`;
  if (state.lines.length && !state.typing) return {label, head: state.lines[0], lines: [t('zk.shell.waits')]};
  const last = lastExchange(withoutUsage(state.output, ctx.i18n));
  if (!last) return null;
  const more = last.answer.length - MAX_LINES;
  const lines = last.answer.slice(0, MAX_LINES);
  if (more > 0) lines.push(t('zk.shell.more', {count: more}));
  if (!lines.length) lines.push(t(state.typing ? 'zk.shell.waits' : 'zk.shell.done'));
  return {label, head: last.command, lines};
}

/** @param {Ctx} ctx @param {View} view @param {string} path @returns {Content} */
function ofZnode(ctx, view, path) {
  const {t} = ctx.i18n;
  const znode = znodesOf(modelAt(ctx, view).tree).get(path);
  if (!znode) return {label: 'znode', head: path, lines: [t('zk.nothere.ensemble')]};
  const data = beginningAsText(znode.data);
  const lines = [
    data && `${t('zk.data')}: ${data}`,
    `dataVersion = ${znode.version}`,
    `numChildren = ${znode.children}`,
    `mZxid = ${zxidText(znode.mzxid)}`,
    znode.owner ? `ephemeralOwner = ${ownerOf(ctx, view, znode.owner) || '…'}` : '',
  ];
  return {label: 'znode', head: path, lines: lines.filter(Boolean)};
}

/** @param {Ctx} ctx @param {import('./wire.js').Place} place */
export function zookeeperCard(ctx, {shell, znode}) {
  const {view} = ctx.playhead.shown;
  const content = view && (shell ? ofShell(ctx, view, shell) : znode && ofZnode(ctx, view, znode));
  if (!content) return nothing;
  return html`<section class="card k-card k-opened"><p class="k-eyebrow">${content.label}</p>
    <h2 translate="no">${shortened(content.head, MAX_LINE_CHARS)}</h2>
    ${content.lines.map(line => html`<p translate="no">${shortened(line, MAX_LINE_CHARS)}</p>`)}</section>`;
}
