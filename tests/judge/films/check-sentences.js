/** Checks a sentence against the picture at which it rests. */

import {clientName} from '../../../static/js/core/words.js';
import {bandIn} from './check-marks.js';
import {plain} from './truth.js';

/** @import {Frame} from './camera.js' */

const escaped = text => text.replace(/[.*+?^${}()|[\]\\]/g, '\\$&');
const has = (text, word) => new RegExp(`(?<![\\w=]|\\d\\.)${escaped(word)}(?![\\w=]|\\.\\d)`).test(plain(text));

/** A value is asked for if the cluster has it in this story or step, and the author has not hidden the board.
 * A snapshot's cell stands for all its values. @param {Frame} frame @param {Frame[]} earlier */
export function* names(frame, earlier) {
  const {sentence, shot, truth, texts, i18n, phase} = frame;
  if (phase !== 'rests') return;
  const isDrawn = (id, among) => among.some(it => it.id === id);
  for (const id of truth.servers) if (has(sentence, id) && !isDrawn(id, shot.servers)) yield `${id} is not drawn`;
  for (const id of truth.clients.filter(it => truth.lens.client in truth.view.nodes[it].services)) {
    const name = clientName(id, i18n);
    if (!has(sentence, name)) continue;
    if (!isDrawn(id, shot.clients)) yield `${name} is not drawn`;
    else if (!texts.some(text => has(text, name))) yield `${name}'s face has no name`;
  }
  const frames = frame.hidden.includes('board') ? [] : [frame, ...earlier.filter(it => it.step === frame.step)];
  const values = new Set(frames.flatMap(it => it.truth.values));
  const compacted = truth.all.flatMap(({s}) => Object.entries(s.snapshot?.data ?? {}).map(pair => pair.join('=')));
  const drawn = [...texts, ...compacted];
  for (const value of values) if (has(sentence, value) && !drawn.some(text => has(text, value))) yield `${value} is not drawn`;
}

/** What an English sentence can say of the present, by its words. Authors' sentences have no other claims.
 * @type {[RegExp, (frame: Frame, ...names: string[]) => boolean][]} */
const STATEMENTS = [
  [/\b(n\d+)(?: is LOOKING, and)? votes for (?:the larger \w+: )?(itself|n\d+)/g, ({truth}, id, whom) => voteOf(truth.state(id)) === (whom === 'itself' ? id : whom)],
  [/\b(n\d+) is (LOOKING|FOLLOWING|LEADING)/g, ({truth}, id, role) => truth.state(id).role === role.toLowerCase()],
  [/\b(n\d+)(?:’s timer runs out\. It)? asks for votes in term (\d+)/g, ({truth}, id, term) => truth.state(id).currentTerm === Number(term)],
  [/\b(n\d+)(?:(?!n\d)[^.])* steps down/g, ({truth}, id) => !truth.isElected(id)],
  [/\b(n\d+) (?:leads|is the (?:new )?leader)\b/g, ({truth}, id) => !truth.hasLogs || truth.isElected(id)],
  [/\b(n\d+) (?:crashes|is down)\b/g, ({truth}, id) => truth.isDown(id)],
  [/\b(n\d+) (?:restarts|returns|is back)\b/g, ({truth}, id) => !truth.isDown(id)],
  [/\bno candidate gets a majority/gi, frame => bandIn(frame)?.kind !== 'votes'],
];
const voteOf = ({votedFor, vote}) => votedFor ?? vote?.leader;

/** A condition, a question, or a sequence of which the picture shows only the end. */
const NOT_PRESENT = /\?|\b(if|unless|suppose|whether|once|when|until|before|then|would|could)\b|crash.*\b(restart|return|back)|\b(leads|leader|restarts|returns|back)\b.*crash/i;

/** @param {Frame} frame */
export function* sentence(frame) {
  yield* frame.untrue;
  const words = plain(frame.sentence);
  if (frame.phase !== 'rests' || NOT_PRESENT.test(words)) return;
  for (const [pattern, holds] of STATEMENTS)
    for (const [said, ...ids] of words.matchAll(pattern)) if (!holds(frame, ...ids)) yield `“${said}” is not true of the picture`;
}
