/** What a lesson's lanes show of a quorum store, in words and tones, without any geometry. */

import {requestsOf, shownKey} from '../../lenses/quorum/requests.js';
import {valuesOf} from '../../lenses/quorum/versions.js';
import {layOut} from './bars.js';
import {isWrite, verdictOf} from './verdict.js';

/** @import {I18n} from '../../types.js' */
/** @import {Request} from '../../lenses/quorum/requests.js' */
/** @import {Scene} from '../../lenses/shared/scene.js' */
/** @import {Model, Step} from './verdict.js' */
/** What a step of a lesson declares. `since` is a virtual time. @typedef {{since: number, model: Model|null}} Lanes */
/** `rank` is its place in the order that explains all answers, from 1.
 * @typedef {import('./bars.js').Bar & {step: Step, tone: string, labels: string[][], isForbidden: boolean, rank: number}} ClientBar */
/** @typedef {{key: string, text: string, tone: string}} Chip */
/** @typedef {{bars: ClientBar[], chips: Record<string, Chip[]>, verdict: {text: string, isKept: boolean}|null,
 *   model: Model|null, tones: Map<string, string>}} Picture `tones` are by the names of the writes */

/** The colours of the drawn writes, in turn. An older value is grey. */
const TONES = ['append', 'discover', 'forward', 'prevote'];
export const OLD_TONE = 'message';
const MOST_KEYS = 2;

/** The name of a request, or of the write that made a version. @param {{client?: string, serial?: number}} it */
export const nameOf = ({client, serial}) => `${client}/${serial}`;

/** An answer goes before a call of the same microsecond, which is true of their effects: messages take time.
 * @param {Request[]} requests @returns {Step[]} */
export const stepsOf = requests =>
  requests.map(({client, op, key, value, asked, answered, outcome, result, versions = []}, number) => {
    const source = requests.findIndex(it => op === 'get' && versions.map(nameOf).includes(nameOf(it)));
    return {
      ...{number, process: client, command: {op, key, value}, result, begun: asked, ended: answered ?? null},
      called: 2 * asked + 1,
      returned: outcome ? 2 * answered : null,
      source: source < 0 ? undefined : source,
      hasFailed: Boolean(outcome) && outcome !== 'ok',
    };
  });

/** @param {Request} request @param {boolean} namesKey @param {I18n} i18n @returns {string[][]} from the longest to the shortest */
function labelsOf({op, key, value, result, outcome, quorum}, namesKey, {t}) {
  const hasFailed = Boolean(outcome) && outcome !== 'ok';
  const isUnanswered = op === 'get' && outcome !== 'ok';
  const what = isUnanswered ? '?' : ((op === 'put' ? value : result) ?? t('board.quorum.lanes.nothing'));
  const verb = t(`board.quorum.lanes.${op}${isUnanswered ? '.open' : ''}`);
  const state = t(`board.quorum.lanes.${hasFailed ? 'failed' : 'open'}`);
  const servers =
    outcome === 'ok' ? `(${[...quorum].sort().join(', ')})` : op === 'put' || hasFailed ? `(${state})` : '';
  if (namesKey) return [[`${verb} ${key} = ${what}`], [`${verb} ${key}`, what], [key, what], [what]];
  const said = `${verb} ${what}`;
  return [[`${said} ${servers}`.trim()], [said, servers].filter(Boolean), [verb, what], [said], [what]];
}

/** @param {Scene} scene @param {string} id @param {string} key @param {Map<string, string>} tones @param {I18n} i18n @returns {Chip} */
function chipOf(scene, id, key, tones, {t}) {
  const versions = scene.state(id).store?.[key] ?? [];
  if (!versions.length) return {key, text: t('board.quorum.lanes.lacks', {key}), tone: ''};
  return {key, text: `${key} = ${valuesOf(versions)}`, tone: tones.get(nameOf(versions.at(-1))) ?? OLD_TONE};
}

/** @param {Scene} scene @param {Lanes} lanes @param {string[]} clients those on the stage @param {boolean} isAsked whether a question
 * is open, which a verdict would answer @param {I18n} i18n @returns {Picture} */
export function pictureOf(scene, {since, model}, clients, isAsked, i18n) {
  const requests = requestsOf(scene).filter(it => it.asked >= since && clients.includes(it.client));
  const steps = stepsOf(requests);
  const tones = new Map(steps.filter(isWrite).map((it, i) => [nameOf(requests[it.number]), TONES[i % TONES.length]]));
  const keys = requests.length ? [...new Set(requests.map(({key}) => key))].slice(-MOST_KEYS) : [shownKey(scene)];
  const drawn = layOut(steps, {seq: Infinity, time: scene.view.time}).bars;
  const isWhole = drawn.length === steps.length; // a verdict needs its evidence
  const found = model && !isAsked && isWhole ? verdictOf(steps, model) : null;
  const bars = drawn.map(bar => {
    const step = steps[bar.number];
    return {
      ...{...bar, step, lane: clients.indexOf(step.process), isForbidden: step === found?.forbidden},
      tone: tones.get(nameOf(requests[step.source ?? step.number])) ?? OLD_TONE,
      labels: labelsOf(requests[bar.number], keys.length > 1, i18n),
      rank: (found?.order?.indexOf(step) ?? -1) + 1,
    };
  });
  const chips = scene.members.map(id => [id, keys.map(key => chipOf(scene, id, key, tones, i18n))]);
  const isKept = Boolean(found?.order);
  const verdict = found && {isKept, text: i18n.t(`board.quorum.lanes.${isKept ? 'keeps' : 'breaks'}.${model}`)};
  return {bars, chips: Object.fromEntries(chips), verdict, model, tones};
}
