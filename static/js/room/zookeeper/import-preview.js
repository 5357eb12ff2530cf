/** Draws what an import would change. */

import {html, nothing} from '../../../vendor/lit-html/lit-html.js';
import {permsText} from '../../figure/zookeeper-values.js';
import {dataLength} from './import-request.js';

/** @import {I18n} from '../../types.js' */
/** @import {Step, Wanted, Znode} from './import-plan.js' */
/** @import {Note} from './import-request.js' */

/** What loses data comes first. */
const ACTIONS = ['delete', 'replace', 'set', 'create', 'skip'];
const MAX_SHOWN_CHARS = 48;
/** Characters that are shown before the first one that differs. */
const CONTEXT_CHARS = 12;
const MAX_NOTES = 4;

/** How many znodes each action has, in one sentence. @param {I18n['t']} t @param {Step[]} steps */
export function summaryOf(t, steps) {
  const counts = [...ACTIONS, 'same'].map(action => ({action, count: steps.filter(it => it.action === action).length}));
  const parts = counts.filter(it => it.count).map(({action, count}) => t(`zk.import.count.${action}`, {count}));
  return parts.join(t('zk.import.and')) || t('zk.import.nothing');
}

/** @param {I18n['t']} t @param {Step[]} steps @param {number} limit of rows for each action @param {() => void} showMore */
export function stepList(t, steps, limit, showMore) {
  const groups = ACTIONS.map(action => steps.filter(it => it.action === action));
  const rows = groups.flatMap(group => group.slice(0, limit));
  const count = groups.flat().length - rows.length;
  if (!rows.length) return nothing;
  return html`<ul class="zi-steps" role="list" tabindex="0" aria-label=${t('zk.import.changes')}>${rows.map(it => stepRow(t, it))}</ul>
    ${count ? html`<button type="button" class="button small" @click=${showMore}>${t('zk.import.more', {count})}</button>` : nothing}`;
}

/** @param {I18n['t']} t @param {Note[]} notes */
export function noteList(t, notes) {
  const count = notes.length - MAX_NOTES;
  const sentences = notes.slice(0, MAX_NOTES).map(note => t(`zk.import.note.${note.key}`, note));
  if (count > 0) sentences.push(t('zk.import.note.more', {count}));
  return sentences.map(it => html`<p class="zi-note">${it}</p>`);
}

/** @param {I18n['t']} t @param {Step} step */
function stepRow(t, {action, note, path, wanted, now}) {
  const next = wanted?.isDeletion ? undefined : wanted;
  const start = now?.text && next?.text ? Math.max(0, firstDifference(now.text, next.text) - CONTEXT_CHARS) : 0;
  const isSameData = !next?.withheld && !now?.withheld && now?.text === next?.text && now?.data === next?.data;
  const [before, after] = [now, isSameData && now ? undefined : next].map(it => it && dataText(t, it, start));
  const [shapeBefore, shapeAfter] = [now, next].map(it => it && shapeText(t, it));
  const showsShape = ['replaced', 'shape', 'shape-stays', 'irreplaceable', 'exposed'].includes(note ?? '');
  return html`<li data-action=${action}><b>${t(`zk.import.action.${action}`)}</b>
    <div><code>${path}</code> ${comparison(before, after)}
      ${showsShape ? comparison(shapeBefore, shapeAfter) : nothing}
      ${note ? html`<small>${t(`zk.import.why.${note}`)}</small>` : nothing}</div></li>`;
}

/** @param {string} [before] @param {string} [after] */
function comparison(before, after) {
  const both = before === undefined || after === undefined ? [before ?? after] : [before, after];
  return html`<span class="zi-values">${both.join(' → ')}</span>`;
}

/** 0 for texts that are equal, or short enough to be shown whole. @param {string} one @param {string} other */
function firstDifference(one, other) {
  if (one === other || Math.max(one.length, other.length) <= MAX_SHOWN_CHARS) return 0;
  let index = 0;
  while (one[index] === other[index]) index++;
  return index;
}

/** @param {I18n['t']} t @param {Wanted|Znode} znode @param {number} start */
function dataText(t, znode, start) {
  const {text, data, withheld} = znode;
  if (withheld) return t('zk.import.data.withheld');
  if (text === undefined) return data ? t('zk.bytes', {count: dataLength(znode)}) : 'null';
  const end = start + MAX_SHOWN_CHARS;
  return `${start ? '…' : ''}${JSON.stringify(text.slice(start, end))}${text.length > end ? '…' : ''}`;
}

/** The kind and the ACL, without hashes. @param {I18n['t']} t @param {Wanted|Znode} znode */
function shapeText(t, {kind, ttl, acl = []}) {
  const entries = acl.map(
    it => `${it.scheme}:${it.scheme === 'digest' ? it.id.split(':')[0] : it.id}:${permsText(it.perms)}`,
  );
  return [kind && t(`zk.kind.${kind}`), ttl && `${ttl} ms`, ...entries].filter(Boolean).join(' ');
}
