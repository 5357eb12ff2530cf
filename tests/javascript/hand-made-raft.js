/** Raft's servers, written down. */

import raft from '../../static/js/lenses/raft.js';
import {sceneOf} from './hand-made-traces.js';
import {lensOf} from './hand-made.js';

export const lens = lensOf('raft', raft);

/** The write `x=letter` of the client c1. Each letter is another request. */
export const put = value => ({op: 'put', key: 'x', value, client: 'c1', serial: value.charCodeAt(0)});

/** A server with a log such as `1a 2b`: the term and the value of each entry. */
export function server(entries = '', commitIndex = 0, more = {}) {
  const log = entries
    .split(' ')
    .filter(Boolean)
    .map(([term, value]) => ({term: Number(term), command: put(value)}));
  return {role: 'follower', currentTerm: log.at(-1)?.term ?? 1, log, commitIndex, votes: [], ...more};
}

export const leader = (entries, commitIndex, more) => server(entries, commitIndex, {role: 'leader', ...more});

/** All servers vote, unless a state has its own configuration. */
export function cluster(states, more) {
  const configuration = {voters: states.map((_, i) => `n${i + 1}`)};
  return sceneOf(
    lens,
    states.map(s => ({configuration, ...s})),
    more,
  );
}
