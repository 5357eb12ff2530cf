/** A question's board, and the steps of its run, in words: all that colours, outlines and arrows show. */

/** @import {I18n} from '../../types.js' */
/** @import {AskedBoard, AskedCell, Frame} from './types.js' */
/** @typedef {AskedBoard['rows'][number]} AskedRow */

/** @param {unknown} data with texts in both languages @param {string} lang @returns {AskedBoard} */
export const inLanguage = (data, lang) =>
  JSON.parse(JSON.stringify(data), (_, it) => (typeof it?.en === 'string' && 'zh' in it ? it[lang] : it));

/** @param {I18n} i18n @param {(string|false|undefined)[]} parts */
export const joined = (i18n, parts) => [...new Set(parts)].filter(Boolean).join(i18n.lang() === 'zh' ? '，' : ', ');

/** @param {AskedBoard} board @param {AskedBoard['columns'][number]} column @param {I18n} i18n */
export const columnWords = ({corner = ''}, {key, title}, {t}) =>
  title ? `${corner} ${title}`.trim() : t('practice.said.position', {number: key});

/** @param {AskedBoard} board @param {AskedCell|undefined} cell @param {I18n} i18n */
export function cellWords({holds}, cell, i18n) {
  if (!cell) return '';
  const {text, sub, look, said} = cell;
  if (said || !holds) return joined(i18n, [said || text, sub]);
  const key = `practice.said.${holds}`;
  const words = i18n.t(i18n.has(`${key}.${look}`) ? `${key}.${look}` : key, {text});
  return joined(i18n, [words, sub && i18n.t(`${key}.instead`, {text: sub})]);
}

/** @param {AskedBoard} board @param {AskedRow} row @param {I18n} i18n */
export function noteWords({rows}, {note, status, side}, i18n) {
  const isSplit = new Set(rows.map(row => row.side).filter(Boolean)).size > 1;
  return joined(i18n, [
    status === 'crashed' && i18n.t('practice.down'),
    note?.text,
    note?.sub,
    isSplit && Boolean(side) && i18n.t('practice.said.side', {number: side}),
  ]);
}

/** The cells of a row that hold something, each with its column. @param {AskedBoard} board @param {AskedRow} row @param {I18n} i18n */
export const rowWords = (board, {cells}, i18n) =>
  board.columns
    .filter(({key}) => cells[key])
    .map(column =>
      i18n.t('practice.said.pair', {
        name: columnWords(board, column, i18n),
        words: cellWords(board, cells[column.key], i18n),
      }),
    );

/** One sentence for each row, column's foot and remark that is new. @param {AskedBoard} before @param {AskedBoard} board @param {I18n} i18n */
function changes(before, board, i18n) {
  const pair = (/** @type {string} */ name, /** @type {string} */ words) =>
    words && i18n.t('practice.said.pair', {name, words});
  const facts = (/** @type {AskedBoard} */ of, /** @type {string} */ id) => {
    const row = of.rows.find(it => it.id === id);
    const isUp = row && !row.status && i18n.t('practice.said.up');
    return row ? [isUp, ...rowWords(of, row, i18n), noteWords(of, row, i18n)] : [i18n.t('practice.said.up')];
  };
  const rows = board.rows.map(({id, name = id}) => {
    const known = facts(before, id);
    const fresh = facts(board, id).filter(it => !known.includes(it));
    return pair(name, joined(i18n, fresh));
  });
  const feet = board.columns
    .filter(({key, foot}) => foot?.text !== before.columns.find(it => it.key === key)?.foot?.text)
    .map(column => pair(columnWords(board, column, i18n), column.foot?.text ?? ''));
  return [...rows, ...feet, board.remark?.text === before.remark?.text ? '' : (board.remark?.text ?? '')];
}

/** A frame's arrows. Senders that say the same to the same rows share a line.
 * @param {Frame} frame @param {I18n} i18n
 * @returns {{from: string[], to: string[], words: string}[]} */
export function messagesOf({board, sent = [], says = []}, i18n) {
  if (!says.length) return [];
  const {rows} = inLanguage(board, i18n.lang());
  const nameOf = (/** @type {string} */ id) => rows.find(row => row.id === id)?.name ?? id;
  const all = sent.map(([from, to], i) => ({from: nameOf(from), to: nameOf(to), words: says[i][i18n.lang()]}));
  const lines = new Map();
  for (const {from, words} of all) {
    const to = all.filter(it => it.from === from && it.words === words).map(it => it.to);
    const key = JSON.stringify([words, [...to].sort()]);
    lines.set(key, {from: [...new Set(lines.get(key)?.from).add(from)], to, words});
  }
  return [...lines.values()];
}

/** @param {Frame} frame @param {I18n} i18n */
export function findingWords({finding}, i18n) {
  if (!finding) return '';
  const {t} = i18n;
  const text = finding.text[i18n.lang()];
  if (finding.promise) return t('practice.said.broken', {promise: finding.promise[i18n.lang()], text});
  return finding.claim
    ? t('practice.said.refuted', {claim: finding.claim[i18n.lang()], text})
    : t('practice.said.sentence', {text});
}

/** All that a step of a run shows: its messages, what has changed, its caption and its finding.
 * @param {Frame[]} frames @param {number} at @param {I18n} i18n */
export function stepWords(frames, at, i18n) {
  const [before, frame, lang] = [frames[at - 1], frames[at], i18n.lang()];
  if (!before) return i18n.t('practice.said.start');
  const changed =
    frame.board && before.board ? changes(inLanguage(before.board, lang), inLanguage(frame.board, lang), i18n) : [];
  const sentences = [...messagesOf(frame, i18n).map(it => i18n.t('practice.said.sent', it)), ...changed]
    .filter(Boolean)
    .map(text => i18n.t('practice.said.sentence', {text}));
  const words = [frame.words?.[lang], ...sentences, findingWords(frame, i18n)].filter(Boolean).join(i18n.gap);
  return words || i18n.t('practice.said.same');
}
