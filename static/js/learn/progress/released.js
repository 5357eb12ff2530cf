/** Reads what earlier releases stored under other keys, and their progress files, as records by task id. */

import {orElse} from '../../core/keeping.js';
import {list} from './kinds.js';

/** @typedef {[id: string, record: unknown][]} Entries */

export const RELEASED_KEY =
  /^quorumscope\.(lessons|levels|practice|exam|build|latest-stop|(lab|shop|round|draft)\..+)$/;

/** @param {string} kind @param {any} byName @returns {Entries} */
const named = (kind, byName) => Object.entries(byName ?? {}).map(([name, it]) => [`${kind}:${name}`, it]);

/** @param {any} file of version 1 @returns {Entries} */
export const fromReleasedFile = ({lessons, revision, levels, practice}) => [
  ...Object.entries(lessons ?? {}).flatMap(([name, it]) => [
    ...named('lesson', {[name]: {...it, revision}}),
    ...list(it?.solved).flatMap(step => named('challenge', {[`${name}/${step}`]: {solved: true}})),
  ]),
  ...named('level', levels),
  ...named('skill', practice?.skills),
  ...named('exam', list(practice?.exams).length ? {timed: {scores: practice.exams}} : {}),
];

/** @param {string} key that matches `RELEASED_KEY` @param {string} text its value @returns {Entries} */
export function fromReleasedKey(key, text) {
  const [, kind, name] = key.split('.');
  const data = orElse(() => JSON.parse(text), null);
  if (kind === 'round') return [[`run:${name}`, {address: text}]];
  if (!data) return [];
  switch (kind) {
    case 'lab':
    case 'draft':
      return [[`${kind}:${name}`, data]];
    case 'exam':
      return [['exam:challenges', {scores: data}]];
    case 'build':
      return data.path ? [['game:build-it', {...data, path: String(data.path).split(',')}]] : [];
    case 'latest-stop':
      return [['latest:place', data]];
    case 'shop': {
      const [lesson, step, variant = 'played'] = name.split('/');
      return [[`ending:${lesson}/${step}`, {[variant]: data}]];
    }
    default:
      return fromReleasedFile(kind === 'lessons' ? data : {[kind]: data});
  }
}
