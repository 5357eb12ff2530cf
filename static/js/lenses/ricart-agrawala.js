/** How mutual exclusion is drawn. Its board and phases are in ricart-agrawala/board.js. */

import {board, operations} from './ricart-agrawala/board.js';
import {invitation, invitations, pauseOne} from './invitations.js';
import {limits, situation} from './ricart-agrawala/situations.js';
import {candidateHue} from './values.js';

/** So many of those that want nothing yet ask to enter. @param {number} count @returns {import('../types.js').Invitation['run']} */
const askToEnter = count => s => {
  const free = s.up.filter(id => !s.state(id).number).slice(0, count);
  return free.length === count ? free.map(id => `tell ${id} enter${s.on}`) : 'actions.why.all-ask';
};
const enter = invitation('enter', 'ask', askToEnter(1));
const two = invitation('enter-two', 'ask', askToEnter(2), {isReady: s => s.up.every(id => !s.state(id).number)});

/** @type {import('../types.js').MakeLens} */
export default base => ({
  ...base,
  conclusions: shipped => shipped.mutex,
  situation,
  limits,
  board,
  operations,
  majority: () => 0,
  facts: (count, seed, i18n) => i18n.t('note.ricart-agrawala.facts', {count, messages: 2 * (count - 1), seed}),
  role: s => (s.inside ? 'inside' : s.number ? 'waiting' : 'outside'),
  standing: s => (s.inside ? 'holds' : s.number ? 'looks' : 'follows'),
  era: s => Number(s.number ?? 0),
  eraShort: s => (s.number ? String(s.number) : ''),
  eraText: (s, i18n) => (s.number ? i18n.t('note.ricart-agrawala.number', {number: s.number}) : ''),
  /** Whoever asks has a colour of its own; the replies to it have the same one. */
  tint: (s, here) => (s.number && here ? candidateHue(here.id) : ''),
  signs: (s, {i18n}) => (s.inside ? [{sign: 'lock', title: i18n.t('note.ricart-agrawala.inside')}] : []),
  rings: timer => timer === 'leave',
  message: m => ({
    ...base.message(m),
    tag: m.type === 'Request' ? String(m.fields.number) : '',
    color: candidateHue(m.type === 'Request' ? m.src : m.dst),
  }),
  invitations: invitations([enter, two, pauseOne], enter),
});
