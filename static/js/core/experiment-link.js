/**
 * An experiment in a link: `/open?show=raft#e=LENGTH.DATAz`. docs/storage.md describes the format, and
 * app/web/experiment_links.py reads it too. The length tells a cut link from a damaged one, and where the link ends. The
 * final letter is there because chats drop a `-` or `_` at the end of an address.
 */

import {packJournal, unpackText} from './link.js';

/** @import {LoggedAction} from '../room/actions/action-log.js' */
/**
 * @typedef {object} SharedExperiment
 * @property {string} journal JSON, as the server writes it: read as numbers, a large seed would be rounded
 * @property {LoggedAction[]} actions
 * @property {LoggedAction|null} pose the marks that wait for *Go on* at the journal's last moment
 * @property {string} title its question as the author saw it, or the author's own words
 * @property {boolean} isReworded whether they are the author's own
 */
/** `actions` is what release 1.2.0 added to a journal as `a`. @typedef {{kind: 'e'|'j', packed: string, actions: string}} Link */

export const MAX_TITLE_LENGTH = 160;

export class BadLink extends Error {
  /** @param {'cut'|'damaged'} code */
  constructor(code) {
    super(code);
    this.code = code;
  }
}

/** @param {string} home @param {string} packed @param {string} search what the stages show */
export const experimentUrl = (home, packed, search) => `${home}/open${search}#e=${packed}`;

/** Mail programs and chats escape these signs. @param {string} text */
const unescaped = text => text.replace(/%(23|26|3D)/gi, decodeURIComponent);

/** Finds an experiment or a moment in an address, whatever stands around it. @param {string} text @returns {Link|null} */
export function linkIn(text) {
  const fragment = unescaped(text).match(/#.*/s)?.[0] ?? '';
  const find = (/** @type {RegExp} */ pattern) => pattern.exec(fragment)?.[1];
  const [experiment, journal] = [find(/[#&]e=(\d*(?:\.[\w-]*)?)/), find(/[#&]j=([\w-]*)/)];
  if (experiment !== undefined) return {kind: 'e', packed: withoutSequel(experiment), actions: ''};
  return journal === undefined ? null : {kind: 'j', packed: journal, actions: find(/&a=([\w-]*)/) ?? ''};
}

/** @param {string} packed */
const withoutSequel = packed => packed.slice(0, packed.indexOf('.') + Number.parseInt(packed, 10) + 2 || undefined);

/** A command at its moment. The last one is the link's moment, and has no text. @typedef {[seq: number, time: number, text: string]} Step */

/** @param {SharedExperiment} experiment @returns {Promise<string>} */
export async function packExperiment({journal, actions, pose, title, isReworded}) {
  const config = journal.slice('{"config":'.length, journal.lastIndexOf(',"commands":['));
  const {commands, seq, time} = JSON.parse(journal);
  /** @type {Step[]} */ const steps = [...commands, [seq, time, '']];
  const differences = (/** @type {0|1} */ column) => steps.map((it, i) => it[column] - (steps[i - 1]?.[column] ?? 0));
  const rows = [actions.map(it => rowOf(it, steps)), pose && rowOf(pose, steps)];
  const rest = [differences(0), differences(1), steps.map(it => it[2]), ...rows, title, Number(isReworded)];
  const data = await packJournal(`${config.replace(/^{"frozen":("[\w-]+")}$/, '$1')}\n${JSON.stringify(rest)}`);
  return `${data.length}.${data}z`;
}

/** A moment or a command that a step has is written as that step's index. An origin's numbers are relative to the moment.
 * @param {LoggedAction} action @param {Step[]} steps */
function rowOf({seq, time, tab, marks, origin}, steps) {
  /** @param {unknown} value @param {(step: Step) => boolean} has */
  const indexOr = (value, has) => (steps.some(has) ? steps.findIndex(has) : value);
  const short = marks.map(({kind, target, commands}) => [
    kind,
    target,
    ...commands.map(text => indexOr(text, it => it[2] === text)),
  ]);
  const row = [indexOr([seq, time], it => it[0] === seq && it[1] === time), tab[0], tab[1] ?? '', short];
  if (!origin) return row;
  const {since, after, began, horizon, settled, arranged, actions} = origin;
  const times = [began - time, horizon - time, settled ? settled - time : null];
  return [...row, times, [since, after, ...actions.flat()].map(it => it - seq), Number(Boolean(arranged))];
}

/** @param {string} packed @returns {Promise<SharedExperiment>} rejects with a BadLink */
export async function unpackExperiment(packed) {
  const [length, data = ''] = packed.split('.');
  if (!data || data.length < Number(length)) throw new BadLink('cut');
  try {
    const [first, rest] = (await unpackText(data.slice(0, Number(length)))).split('\n');
    const config = typeof JSON.parse(first) === 'string' ? `{"frozen":${first}}` : first;
    const [seqs, times, texts, actions, pose, title, isReworded] = JSON.parse(rest);
    const steps = stepsOf(seqs, times, texts);
    const [seq, time] = steps[steps.length - 1];
    return {
      journal: `{"config":${config},"commands":${JSON.stringify(steps.slice(0, -1))},"seq":${seq},"time":${time}}`,
      actions: actions.map((/** @type {any[]} */ row) => actionOf(row, steps)),
      pose: pose && actionOf(pose, steps),
      title: [...text(title)].slice(0, MAX_TITLE_LENGTH).join(''),
      isReworded: Boolean(isReworded),
    };
  } catch {
    throw new BadLink('damaged');
  }
}

/** @param {unknown[]} seqs @param {unknown[]} times @param {unknown[]} texts @returns {Step[]} */
function stepsOf(seqs, times, texts) {
  let [seq, time] = [0, 0];
  return texts.map((it, i) => [(seq += whole(seqs[i])), (time += whole(times[i])), text(it)]);
}

/** @param {any[]} row @param {Step[]} steps @returns {LoggedAction} */
function actionOf([moment, service, picture, marks, times, events, arranged], steps) {
  const [seq, time] = (Array.isArray(moment) ? moment : steps[whole(moment)]).slice(0, 2).map(whole);
  /** @type {LoggedAction} */
  const action = {
    seq,
    time: whole(time),
    marks: marks.map((/** @type {unknown[]} */ it) => markOf(it, steps)),
    tab: [text(service), text(picture)],
  };
  if (!times) return action;
  const [began, horizon, settled] = times.map((/** @type {unknown} */ it) => (it === null ? 0 : time + whole(it)));
  /** @type {number[]} */ const [since, after, ...ends] = events.map((/** @type {unknown} */ it) => seq + whole(it));
  /** @type {[number, number][]} */
  const actions = ends.flatMap((first, i) => (i % 2 ? [] : [[first, whole(ends[i + 1])]]));
  return {...action, origin: {since, began, horizon, actions, after, settled, ...(arranged ? {arranged: true} : {})}};
}

/** @param {unknown[]} row @param {Step[]} steps @returns {import('./wire.js').Mark} */
function markOf([kind, target, ...short], steps) {
  const commands = short.map(it => (typeof it === 'number' ? steps[it][2] : text(it)));
  return {kind: /** @type {any} */ (text(kind)), target: text(target), commands};
}

/** @param {unknown} value */
function whole(value) {
  if (!Number.isSafeInteger(value)) throw new TypeError('no whole number');
  return /** @type {number} */ (value);
}

/** @param {unknown} value */
function text(value) {
  if (typeof value !== 'string') throw new TypeError('no text');
  return value;
}
