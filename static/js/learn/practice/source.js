/** Fetches questions with their keys, and their runs. A static site answers from files until its Python has started. */

import {answered, fetchJson} from '../../core/api.js';
import {BASE, PROGRAM} from '../../core/base.js';
import {fetchOwn} from '../../core/program/deployment.js';
import {MAX_COMPARED, confusion, nextAim, seedFor} from '../progress/mastery.js';
import {progress} from '../progress/store.js';

/** @typedef {import('./types.js').Text} Text */
/** @typedef {{name: string, topic: string, title: Text, called: Text, summary: Text, syntax: Text, rules: {name: string, title: Text}[],
 *   starters: number, generator: number, since: number}} Kind seeds below `starters` of the latest `generator` are files on a static site */
/** On the practice page, a kind also says where it is taught. @typedef {Kind & import('../progress/taught.js').Teaching} TaughtKind */
/** @typedef {{kind: string, seed: number|null, generator?: number, fingerprint: string, text: string, question: import('./types.js').Question,
 *   key: import('./types.js').Key, layout: import('./types.js').Layout, draft: import('./types.js').Draft, siblings?: string[]}} Sheet a seed without a `generator` is one of the first version */

const STARTER_ATTEMPTS = 4;
const MAX_ATTEMPTS = 10;

let isPythonReady = !PROGRAM;
/** @type {Promise<any>|null} */ let starting = null;

/** The kinds, as the server has written them into the page. @returns {TaughtKind[]} */
export const kindsOfPage = () =>
  JSON.parse(/** @type {HTMLElement} */ (document.querySelector('[data-skills]')).dataset.skills ?? '');

/** On a static site, starts Python in the background, unless the visitor wants to save data. @param {Kind} kind */
export function startPython({name, starters, generator}) {
  if (isPythonReady || /** @type {any} */ (navigator).connection?.saveData) return;
  starting ??= fetchJson(`/api/practice/${name}/${starters}?generator=${generator}`).then(
    () => (isPythonReady = true),
    () => (starting = null),
  );
}

/** @param {number|string|null|undefined} generator @param {string} joint */
const naming = (generator, joint) => (generator ? `${joint}generator=${encodeURIComponent(generator)}` : '');

/** The address of the page that asks a generated question. @param {Sheet} sheet */
export const addressOf = ({kind, seed, generator}) => `/practice/${kind}?seed=${seed}${naming(generator, '&')}`;

/** @param {Kind} kind @param {number|string} seed @param {number|string|null} [generator] @returns {Promise<Sheet>} */
export async function loadSheet(kind, seed, generator) {
  const address = `/api/practice/${kind.name}/${encodeURIComponent(seed)}`;
  const isStarter = /^(0|[1-9]\d*)$/.test(String(seed)) && Number(seed) < kind.starters;
  if (PROGRAM && isStarter && String(generator) === String(kind.generator))
    return answered(await fetchOwn(`${BASE}${address}${naming(generator, '@')}.json`));
  return fetchJson(address + naming(generator, '?'));
}

/** The targets of a seed, but for these wrong rules. The last target aims at no rule. @param {Kind} kind @param {string[]} withheld */
const targetsWithout = ({rules}, withheld) => [
  ...rules.flatMap(({name}, target) => (withheld.includes(name) ? [] : [target])),
  rules.length,
];

/** A question that this browser has not answered. If the aim has only a few, others are tried.
 * @param {Kind} kind @param {import('../progress/mastery.js').Aim} aim @param {string} [avoid] a fingerprint
 * @param {string[]} [withheld] wrong rules that must not fail on it @returns {Promise<Sheet>} */
export async function freshSheet(kind, aim, avoid, withheld = []) {
  const seen = [...progress.of('skill', kind.name).seen, avoid];
  const targets = targetsWithout(kind, withheld);
  /** @type {Sheet|undefined} */ let repeated;
  for (let attempt = 1; ; attempt++) {
    const limit = !isPythonReady && attempt <= STARTER_ATTEMPTS ? kind.starters : undefined;
    const target = targets[(targets.indexOf(aim.target) + Math.floor(attempt / 3)) % targets.length];
    const sheet = await loadSheet(kind, seedFor(kind.rules.length, {...aim, target}, limit), kind.generator);
    const fits = !sheet.key.mistakes.some(({rule}) => withheld.includes(rule));
    if (fits && !seen.includes(sheet.fingerprint)) return sheet;
    if (fits) repeated = sheet;
    if (attempt === MAX_ATTEMPTS) return repeated ?? sheet;
  }
}

/** The learner's next question: the first that separates the diagnosed rules, or else the one that comes closest.
 * It avoids the wrong rules that are `untaught`, unless the learner has already used one.
 * @param {Kind} kind @param {string|undefined} avoid a fingerprint @param {TaughtKind['later']} untaught @returns {Promise<Sheet>} */
export async function nextSheet(kind, avoid, untaught) {
  const skill = progress.of('skill', kind.name);
  const waiting = untaught.filter(({rule}) => !(rule in skill.suspected));
  const withheld = waiting.map(({rule}) => rule);
  const hardest = Math.min(...waiting.filter(it => it.difficulty > 1).map(it => it.difficulty - 1));
  const rules = kind.rules.map(({name}) => name).filter(name => !withheld.includes(name));
  const draw = () => {
    const {difficulty, target} = nextAim(rules, skill);
    const aim = {difficulty: Math.min(difficulty, hardest), target: targetsWithout(kind, withheld)[target]};
    return freshSheet(kind, aim, avoid, withheld);
  };
  let best = await draw();
  for (let count = 1; count < MAX_COMPARED && confusion(skill, best.key); count++) {
    const sheet = await draw();
    if (confusion(skill, sheet.key) < confusion(skill, best.key)) best = sheet;
  }
  return best;
}

/** @param {Sheet} sheet @param {string} run */
export const loadRun = ({kind, seed, generator}, run) =>
  fetchJson(`/api/practice/${kind}/${seed}/runs/${encodeURIComponent(run)}${naming(generator, '?')}`);
