/** The names by which a lesson points at parts of a board: see docs/reference/lessons.md. */

/** @param {string} text */
const quoted = text => `"${CSS.escape(text)}"`;

/** Without logs, a note stands in the ring. */
const NOTES = ".board-note, .board-timer, [data-hidden~='logs'] .label";

/** Of the shapes that an author's name for a part of the board means. @param {string} name */
export const selectorOf = name => `${selectorOnBoard(name)}, :is(.row, .client-lanes) [data-part=${quoted(name)}]`;

/** @param {string} name */
function selectorOnBoard(name) {
  const [, first, rest = ''] = name.match(/^(\S+) ?(.*)$/) ?? [];
  const column = (/** @type {string} */ it) =>
    `.column:is([data-key=${quoted(it)}], [data-key$=${quoted(` ${it}`)}], [data-title=${quoted(it)}])`;
  if (first === 'column') return `${column(rest)} > .band`;
  if (first === 'phase') return `.phases > .phase:nth-child(${Number(rest) + 1})`;
  if (first === 'note') return `:is(${NOTES})[data-label-of=${quoted(rest)}]`;
  if (name === 'commit line') return '.board-line';
  if (name === 'remark') return '.board-remark';
  return `${column(rest.slice('at '.length))} .board-cell[data-label-of=${quoted(first)}]:not([data-gone])`;
}

/** Whether any of these pointers refers to a row's note, as `note n1` does. @param {string[]} names */
export const namesNotes = names => names.some(name => name.startsWith('note '));

/** The indices of the phases among these names. @param {string[]} names */
export const phasesIn = names => names.flatMap(name => (name.startsWith('phase ') ? Number(name.slice(6)) - 1 : []));

/** Whether the words name this column or one of its cells. @param {{named?: [string, string[]][]}|undefined} direction
 * @param {{key: string, title: string}} column */
export const isNamed = (direction, {key, title}) =>
  (direction?.named ?? [])
    .flatMap(([kind, names]) => (kind === 'board' ? names : []))
    .map(name => /^(?:column|\S+ at) (.+)$/.exec(name)?.[1])
    .some(it => it && (it === key || it === title || key.endsWith(` ${it}`)));
