/** Which of a client's lines its terminal shows in a step. */

import {PROMPT} from '../../lenses/zookeeper/output.js';

/** @typedef {{number: number, text: string}} Line */
/** @typedef {Pick<import('../../figure/stage/direction.js').Direction, 'fields'|'topics'>} Subjects */

/** A field of a znode, as `stat` prints it. */
const FIELD = /^([cmp]Zxid|[cm]time|cversion|dataVersion|aclVersion|ephemeralOwner|dataLength|numChildren) = /;

/** The number of terminal lines from earlier steps that are shown for a client that the sentence names. */
const RECALLED = 2;

/** @param {Line} line */
export const isTyped = ({text}) => text.startsWith('[zk: ');

/** @param {string} text */
export const withoutPrompt = text => text.replace(PROMPT, '');

/** A line under its client's name needs neither the prompt nor that name. @param {string} text @param {string} client */
export const under = (text, client) =>
  withoutPrompt(text.startsWith(`${client} `) ? text.slice(client.length + 1) : text);

/** What this step has printed, or else the client's last command with its answer, or its last line. Words that name
 * a silent client may speak of what it has said before that.
 * @param {Line[]} lines @param {Line|undefined} last its last line when the step began
 * @param {Subjects} direction
 * @param {boolean} [isNamed] @returns {Line[]} */
export function linesOfStep(lines, last, direction, isNamed = false) {
  const fresh = lines.findIndex(({number, text}) => number === last?.number && text === last.text) + 1;
  const from = Math.min(fresh, lines.length - 1);
  const typed = lines.findLastIndex((line, i) => i <= from && isTyped(line));
  const untyped = isNamed && fresh === lines.length ? Math.max(0, fresh - RECALLED) : from;
  return counted(spokenOf(lines.slice(typed < 0 ? untyped : typed), direction));
}

/** Without the fields of `stat` that the step does not speak of.
 * @param {Line[]} lines @param {Subjects} direction */
export const spokenOf = (lines, {fields = [], topics = []}) =>
  lines.filter(({text}) => {
    const field = FIELD.exec(text)?.[1].replace('dataVersion', 'version');
    return !field || topics.includes('stat') || fields.includes(field) || /^ephemeralOwner = 0x[^0]/.test(text);
  });

/** A line that is repeated stands once, with its count. @param {Line[]} lines */
function counted(lines) {
  return lines.flatMap((line, i) => {
    if (line.text === lines[i + 1]?.text) return [];
    const count = i - lines.findLastIndex(({text}, k) => k < i && text !== line.text);
    return [count > 1 ? {...line, text: `${line.text} (×${count})`} : line];
  });
}
