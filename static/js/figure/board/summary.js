/** A board in a few sentences: equal rows are named together, and of the others only what differs. */

import {withDigest} from './folds.js';
import {describeBoard, joined} from './table.js';

/** @import {Board, BoardCell, Row} from '../../lenses/shared/boards/types.js' */
/** @import {I18n} from '../../types.js' */
/** What a row of logs holds, by position. An entry that is only in its snapshot is null. @typedef {Map<number, BoardCell|null>} Log */

/** Of more entries in one sentence, and of more ballots, only the latest are spelled out. */
const MOST_ENTRIES = 8,
  MOST_BALLOTS = 2;

/** @param {Board} board @param {I18n} i18n @returns {string[]} */
export function summaryOf(board, i18n) {
  const told = board.kind === 'ballots' ? withLatestBallots(board) : board;
  const held = board.summary ?? (board.kind === 'logs' ? logSentences : rowSentences)(told, i18n);
  const sentences = board.hasGap ? [...held, asSentence(i18n.t('stage.board.gap'), i18n)] : held;
  const {remark} = board;
  return remark && !remark.isKey ? [...sentences, asSentence(joined(remark.text, remark.sub), i18n)] : sentences;
}

/** A digest takes their place, because they would repeat it. @param {Board} board */
function withLatestBallots(board) {
  const columns = board.columns.slice(-MOST_BALLOTS);
  const digested = withDigest(board, columns);
  return digested === board ? {...board, columns} : {...digested, columns: digested.columns.slice(0, 1)};
}

/** @param {string} words @param {I18n} i18n */
const asSentence = (words, {t}) => t('access.board.sentence', {words: words.replace(/[.。]$/, '')});

/** In the order of their first rows. @template T @param {Row[]} rows @param {(row: Row) => T} valueIn
 * @param {(a: T, b: T) => boolean} [isSame] @returns {{nodes: string[], value: T}[]} */
function grouped(rows, valueIn, isSame = (a, b) => a === b) {
  /** @type {{nodes: string[], value: T}[]} */ const groups = [];
  for (const row of rows) {
    const value = valueIn(row);
    const group = groups.find(one => isSame(one.value, value));
    if (group) group.nodes.push(row.id);
    else groups.push({nodes: [row.id], value});
  }
  return groups;
}

/** "1 to 4, 6, 7". @param {number[]} positions ascending @param {I18n} i18n */
function rangesOf(positions, {t, comma}) {
  const starts = positions.filter((n, i) => positions[i - 1] !== n - 1);
  const ends = positions.filter((n, i) => positions[i + 1] !== n + 1);
  const words = starts.flatMap((from, i) =>
    ends[i] - from > 1
      ? [t('access.board.range', {from: `${from}`, to: `${ends[i]}`})]
      : [...new Set([`${from}`, `${ends[i]}`])],
  );
  return words.join(comma);
}

/** Another hollow cell than a snapshot's is a hole. @param {Row} row @param {I18n} i18n @returns {Log} */
function logOf({cells}, {t}) {
  const held = Object.entries(cells).filter(([, it]) => it.look !== 'hollow' || it.text === t('stage.board.snapshot'));
  return new Map(held.map(([key, cell]) => [Number(key), cell.look === 'hollow' ? null : cell]));
}

/** A second line that says how settled the entry is, such as "chosen", does not tell entries apart.
 * @param {BoardCell|null} [a] @param {BoardCell|null} [b] */
function differs(a, b) {
  if (!a || !b) return false;
  const isSettled = [a, b].some(({look, said}) => look === 'solid' && said === '');
  return a.text !== b.text || (a.sub !== b.sub && !isSettled);
}

/** @param {Log} a @param {Log} b */
const isSameLog = (a, b) =>
  a.size === b.size && [...a].every(([at, cell]) => b.has(at) && !cell === !b.get(at) && !differs(cell, b.get(at)));

/** The commands at these positions; neighbours of one term share it. @param {Log} log @param {number[]} positions @param {I18n} i18n */
function entryWords(log, positions, i18n) {
  /** @type {{at: number[], sub?: string, commands: string[]}[]} */ const runs = [];
  const held = positions.filter(one => log.get(one));
  for (const at of held.slice(-MOST_ENTRIES)) {
    const {text, sub} = /** @type {BoardCell} */ (log.get(at));
    if (!runs.length || runs[runs.length - 1].sub !== sub) runs.push({at: [], sub, commands: []});
    runs[runs.length - 1].at.push(at);
    runs[runs.length - 1].commands.push(text);
  }
  const sentences = runs.map(({at, sub, commands}) =>
    i18n.t('access.board.entries', {
      count: at.length,
      where: joined(rangesOf(at, i18n), sub),
      what: commands.join(i18n.comma),
    }),
  );
  return held.length > MOST_ENTRIES ? [i18n.t('access.board.latest'), ...sentences] : sentences;
}

/** The commonest log is told in full, and each other one by how it departs from it. @param {Board} board @param {I18n} i18n */
function logSentences(board, i18n) {
  const groups = grouped(board.rows, row => logOf(row, i18n), isSameLog);
  const filled = groups.filter(({value}) => value.size);
  const [usual, ...others] = filled.sort((a, b) => b.nodes.length - a.nodes.length || b.value.size - a.value.size);
  const first = Number(board.columns[0]?.key);
  const empty = groups.filter(({value}) => !value.size);
  return [
    ...(first > 1 ? [i18n.t('access.board.from', {first: `${first}`})] : []),
    ...(usual ? usualSentences(usual, i18n) : []),
    ...others.flatMap(group => departures(group, usual.value, i18n)),
    ...empty.map(({nodes}) => i18n.t('access.board.empty', {nodes})),
    ...commitSentences(board, i18n),
  ];
}

/** @param {string} key @param {string[]} nodes @param {number[]} positions @param {I18n} i18n @returns {string[]} */
const about = (key, nodes, positions, i18n) =>
  positions.length
    ? [i18n.t(`access.board.${key}`, {nodes, count: positions.length, at: rangesOf(positions, i18n)})]
    : [];

/** @param {Log} log */
const compactedIn = log => [...log.keys()].filter(at => !log.get(at));

/** @param {{nodes: string[], value: Log}} group @param {I18n} i18n */
function usualSentences({nodes, value: log}, i18n) {
  const all = [...log.keys()];
  return [
    ...about('holds', nodes, all, i18n),
    ...entryWords(log, all, i18n),
    ...about('snapshot', nodes, compactedIn(log), i18n),
  ];
}

/** @param {{nodes: string[], value: Log}} group @param {Log} usual @param {I18n} i18n */
function departures({nodes, value: log}, usual, i18n) {
  const all = [...log.keys()];
  const lacking = [...usual.keys()].filter(at => !log.has(at));
  const other = all.filter(at => differs(log.get(at), usual.get(at)));
  const more = all.filter(at => !usual.has(at));
  const isAlike = !lacking.length && !other.length && !more.length;
  return [
    ...about('holds', nodes, isAlike ? all : [], i18n),
    ...about('lacks', nodes, lacking, i18n),
    ...about('differs', nodes, other, i18n),
    ...about('more', nodes, more, i18n),
    ...entryWords(
      log,
      [...other, ...more].sort((a, b) => a - b),
      i18n,
    ),
    ...about('snapshot', nodes, compactedIn(log), i18n),
  ];
}

/** What each node knows to be committed, in the word of the board's line. @param {Board} board @param {I18n} i18n */
function commitSentences({rows, line}, i18n) {
  if (!line) return [];
  const word = line.state ?? line.text.replace(/^← ?/, '');
  const known = (/** @type {Row} */ row) =>
    rangesOf(
      [...logOf(row, i18n)].flatMap(([at, cell]) => (!cell || cell.look === 'solid' ? [at] : [])),
      i18n,
    );
  return grouped(rows, known)
    .filter(({value}) => value)
    .map(({nodes, value: at}) => i18n.t('access.board.knows', {nodes, at, word}));
}

/** Each row by its cells and what it is in the middle of, and then what the columns come to. @param {Board} board @param {I18n} i18n */
function rowSentences(board, i18n) {
  const {t} = i18n;
  const {columns} = board;
  const titled = (/** @type {string} */ title, /** @type {string} */ words) =>
    words && t('access.board.cell', {title, words});
  /** @param {Row} row */
  const wordsOf = row => {
    const unlit = Object.entries(row.cells).map(([key, cell]) => [key, {...cell, lit: false, apples: []}]);
    const alone = {...board, columns: columns.map(column => ({...column, lit: false})), notes: undefined};
    const [titles, cells] = describeBoard({...alone, rows: [{...row, cells: Object.fromEntries(unlit)}]}, t).cells;
    const open = board.lanes?.spans.filter(({id, isOver, look}) => id === row.id && !isOver && look !== 'done').at(-1);
    const parts = [
      board.kind === 'ballots' && row.sub,
      ...columns.map(
        ({key}, i) => row.cells[key] && (key === 'holds' ? cells[i + 1] : titled(titles[i + 1], cells[i + 1])),
      ),
      open?.text.replace(/[\d.]+ ?m?s$/, '').replace(/[ ,·]+$/, ''),
      joined(row.note?.text, row.note?.sub),
    ];
    return [...new Set(parts.filter(Boolean))].join(t('access.board.and'));
  };
  return [
    ...grouped(board.rows, wordsOf)
      .filter(({value}) => value)
      .map(({nodes, value: words}) => t('access.board.rows', {nodes, words})),
    ...columns.flatMap(({title, foot}) => (foot ? [asSentence(titled(title, joined(foot.text, foot.sub)), i18n)] : [])),
  ];
}
