/** What the lead hears: where the class is, and students who want something. Counts are read on the page. */

import {inLanguage} from './agenda.js';
import {label, rows} from './practice/results.js';
import {answersWithBars, total} from './question.js';
import {inWords} from './model.js';
import {choicesInWords, partLines, solutionInWords} from './speech.js';

/** @import {Line} from './speech.js' */
/** @import {Practised, Question} from './wire.js' */
/** @typedef {import('./lead.js').LeadView['desk']} Desk */

/** Each answer that was given, with its count. @param {Desk} desk @param {Question} q */
function resultsInWords({ctx: {i18n}}, q) {
  const tally = q.tallies.at(-1) ?? {};
  const round = q.practice && /** @type {Practised} */ (q);
  const given = (round ? rows(round) : answersWithBars(q, '')).filter(value => tally[value]);
  return given.map(value => {
    const answer = round ? label(round, value, i18n) : inWords(q, value);
    return i18n.t('class.ask.result', {answer, count: tally[value], of: total(tally)});
  });
}

/** @param {Desk} desk @param {Question} q @returns {Line[]} */
function questionLines(desk, q) {
  const {t} = desk.ctx.i18n;
  if (q.phase === 'revealed') {
    if (q.awaitsRun) return [[`running ${q.id}`, () => [t('class.question.running')]]];
    const solution = q.practice ? [t('class.question.results')] : [solutionInWords(desk, q), q.reveal];
    return [[`results ${q.id}`, () => [...solution, ...resultsInWords(desk, q)]]];
  }
  const name = t(q.practice ? 'class.question.practice' : 'class.question');
  /** @type {Line[]} */ const lines = [[`question ${q.id}`, () => [name, q.text, ...choicesInWords(desk, q)]]];
  if (q.round > 1) lines.push([`second ${q.id}`, () => [t('class.question.round')]]);
  if (q.count && q.count === q.of) lines.push([`all ${q.id} ${q.round}`, () => [t('class.ask.all')], 'story']);
  if (q.phase === 'closed' && !desk.model.lead.lecture?.working.length)
    lines.push([`closed ${q.id}`, () => [t('errors.class-closed')]]);
  return lines;
}

/** @param {Desk} desk @returns {Line[]} */
function placeLines({agenda, ctx: {i18n}, model}) {
  const {plan} = agenda;
  const {lecture} = model.lead;
  /** @type {Line[]} */ const lines = [];
  if (plan && plan.of > 1 && lecture) {
    const title = ['lesson', 'scenario'].includes(plan.kind) && inLanguage(lecture.title, i18n);
    lines.push([`at ${lecture.part}`, () => [i18n.t('class.plan.part', {at: lecture.part + 1, of: plan.of}), title]]);
  }
  const step = plan && lecture?.step;
  if (step) lines.push([`step ${step.at}`, () => [i18n.t('class.step', step)]]);
  if (model.everybody.detour) lines.push(['detour', () => [i18n.t('class.detour')]]);
  if (model.everybody.isLive) lines.push(['live', () => [i18n.t('class.aside.live')]]);
  return lines;
}

/** @param {Desk} desk @returns {Line[]} */
function handLines({ctx: {i18n}, model: {lead}}) {
  /** @type {(key: string, text: string, values: Record<string, string>) => Line} */
  const line = (key, text, values) => [key, () => [i18n.t(text, values)], 'story'];
  return [
    ...lead.roster.filter(p => p.hand).map(({id, name}) => line(`hand ${id}`, 'class.hands.raised', {name})),
    ...lead.written.map(({id, name, text}) => line(`written ${id}`, 'class.hands.asks', {name, text})),
  ];
}

/** @param {Desk} desk @returns {Line[]} */
export function leadLines(desk) {
  const {everybody, question} = desk.model;
  if (everybody.ended) return everybody.alone ? [] : [['over', () => [desk.ctx.i18n.t('class.over')]]];
  return [
    ...placeLines(desk),
    ...partLines(desk),
    ...(question ? questionLines(desk, question) : []),
    ...handLines(desk),
  ];
}
