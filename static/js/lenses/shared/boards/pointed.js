/** A brief board in a lesson: what the step points at gets its words back. */

/** @import {Board, Note, Row} from './types.js' */
/** @typedef {{outlined: string[], repeated: string[]|null, topics?: string[]}} Pointing the board's parts and the nodes that the
 *   step names, and its topics */

/** @param {Board} brief @param {Board} whole the same with all its words @param {Pointing} pointing @returns {Board} */
export function pointedBoard(brief, whole, pointing) {
  const rows = brief.rows.map((row, i) => ({
    ...row,
    ...(!row.mark && noteOf(whole.rows[i], pointing)),
    cells: whole.kind === 'ballots' ? withReports(row, whole.rows[i], pointing.outlined, brief.rows) : row.cells,
    earlier: row.unlisted?.[0] || Object.keys(row.cells).length ? row.earlier : '',
  }));
  const hasNotes = rows.some(({note, timer}) => note || timer !== undefined);
  const isRemarked = pointing.outlined.includes('remark') && !whole.money && whole.remark && !whole.remark.isKey;
  const isUnasked = whole.kind === 'logs' && !pointing.outlined.includes('remark'); // it may answer a later question
  const remark = isRemarked ? whole.remark : isUnasked ? undefined : brief.remark;
  const columns = brief.columns.map((column, i) => {
    const {short: index, title, key} = whole.columns[i];
    if (column.named && index && !remark) return {...column, foot: /** @type {Note} */ ({text: title, tone: 'muted'})};
    const hasValue = whole.kind === 'ballots' && rows.some(({cells}) => cells[key]?.look === 'solid');
    return hasValue ? {...column, isPreferred: true} : column;
  });
  return {
    ...{...brief, rows, columns, remark},
    ...(hasNotes && {notes: '', areNotesNamed: true, margin: undefined}),
  };
}

/** A note that is named, or that of a named node on its lease or on entries that it has dropped. @param {Row} row @param {Pointing} pointing */
function noteOf({id, note, timer}, {outlined, repeated, topics = []}) {
  if (!outlined.includes(`note ${id}`)) return note?.isOfNode && repeated?.includes(id) ? {note} : {};
  return {timer, note: note?.subTopic && !topics.includes(note.subTopic) ? {...note, sub: ''} : note};
}

/** A named promise says what it reports, since a lost one has no bead. A ballot that no longer matters names each kind of
 * answer once. @param {Row} row @param {Row} whole @param {string[]} parts @param {Row[]} rows */
function withReports({id, cells}, whole, parts, rows) {
  const isNamed = (/** @type {string} */ key) => parts.includes(`${id} at ${key.split(' ').at(-1)}`);
  const all = Object.entries(cells).map(([key, cell]) => {
    const {look, text, ink} = whole.cells[key];
    if (look === 'hollow' && isNamed(key)) return [key, {...cell, text, brief: text, ink}];
    const isEcho = look !== 'solid' && rows.find(it => it.cells[key]?.text === cell.text)?.id !== id;
    return [key, cell.isFaded && isEcho ? {...cell, text: '', brief: ''} : cell];
  });
  return Object.fromEntries(all);
}
