/** Describes the cast's clients for one frame. A client's second line says what it has heard, and then what has become of its
 * request. Its face shows the latter. */

import {clientName} from '../../core/words.js';
import {latestAnswer} from './requests.js';
import {wordsOf} from './shot-servers.js';

/** @import {Asked} from '../../lenses/shared/asked.js' */
/** @import {Fate, Phrase, Shelves, Tone} from '../../lenses/shared/shelf-types.js' */
/** @import {Mood} from '../faces.js' */
/** @import {Scene} from './shot.js' */
/** @import {Client} from './types.js' */

/** @typedef {Pick<Shelves, 'fates'|'imbalance'>} Facts */
/** Each line has its longest wording first. @typedef {{requests: Phrase[], answers: Phrase[], mood: Mood, fate?: Fate}} Exchange */

/** @type {Record<Asked['outcome'], {mood: Mood, tone?: Tone}>} */
const OUTCOMES = {
  waiting: {mood: 'waiting'},
  confirmed: {mood: 'glad', tone: 'good'},
  refused: {mood: 'sad', tone: 'bad'},
  unknown: {mood: 'worried'},
};

/** A fate that `isAlone` takes the place of “waiting”. Any other follows what the client has heard.
 * @type {Record<Fate, {mood: Mood, tone?: Tone, isAlone?: boolean}>} */
const FATES = {
  lost: {mood: 'sad', tone: 'bad'},
  discarded: {mood: 'sad', tone: 'bad'},
  split: {mood: 'sad', tone: 'bad'},
  stale: {mood: 'sad', tone: 'bad'},
  aborted: {mood: 'sad', tone: 'bad'},
  doomed: {mood: 'sad', tone: 'bad', isAlone: true},
  unchosen: {mood: 'sad', tone: 'bad', isAlone: true},
  blocked: {mood: 'cross', tone: 'stake', isAlone: true},
  'in-doubt': {mood: 'worried', tone: 'stake'},
  committed: {mood: 'worried', tone: 'good'},
  chosen: {mood: 'worried', tone: 'good'},
  unanswered: {mood: 'worried', isAlone: true},
};

/** @param {Asked|null} asked */
const isOpen = asked => asked?.outcome === 'waiting' || asked?.outcome === 'unknown';

/** @param {Asked['request']} forms */
const textsOf = forms => forms.map(form => form.map(({text}) => text).join(' '));

/** Returns a request's wordings. The shortest is its core, such as “x=8” in “write x=8”, and is highlighted in all of them.
 * @param {Asked['request']} forms @param {Scene} scene @param {string} id the client @returns {Phrase[]} */
function requestPhrases(forms, {cast: {colours}, view, lens}, id) {
  const state = view.nodes[id].services[lens.client]?.state;
  const texts = textsOf(forms);
  const core = texts[texts.length - 1];
  return texts.map(whole => {
    const at = whole.lastIndexOf(core);
    if (at < 0) return [{text: whole, tone: 'ink'}];
    /** @type {Phrase} */
    const parts = [
      {text: whole.slice(0, at), tone: 'ink'},
      {text: core, tone: colours ? (colours.ofName(core, state) ?? 'ink') : 'stake'},
      {text: whole.slice(at + core.length), tone: 'ink'},
    ];
    return parts.filter(({text}) => text);
  });
}

/** Returns the wordings of a line such as “confirmed · lost”. The shortest has only one half. That is never good news which the
 * client has not had. @param {Asked|null} asked @param {Fate} fate @param {Facts} facts @param {Scene['i18n']} i18n
 * @returns {Phrase[]} */
function fatePhrases(asked, fate, {imbalance}, i18n) {
  const {tone, isAlone} = FATES[fate];
  const key = `stage.fate.${fate}`;
  const texts =
    fate === 'split' && imbalance
      ? [imbalance.text]
      : [key, `${key}.short`].filter((it, i) => !i || i18n.has(it)).map(it => i18n.t(it));
  const fates = texts.map(text => ({text, tone}));
  if (!asked || (isAlone && asked.isPlain)) return fates.map(it => [it]);
  const isSilent = asked.isPlain && isOpen(asked);
  const heard = isSilent ? i18n.t('stage.fate.unanswered') : textsOf(asked.answer)[0];
  const isHeardFirst = tone === 'good' || isAlone;
  return [...fates.map(it => [{text: `${heard} · `}, it]), [isHeardFirst ? {text: heard} : fates[0]]];
}

/** @param {Scene} scene @param {Facts} facts @param {string} id @returns {Exchange} */
function exchangeOf(scene, facts, id) {
  const {i18n, view} = scene;
  const {status} = view.nodes[id];
  const fate = facts.fates?.[id];
  const isLoss = fate && FATES[fate].mood === 'sad'; // it stays in sight, even if the answer came before the latest action
  const asked = scene.requests[id] ?? (isLoss ? latestAnswer(scene, id) : null);
  const requests = requestPhrases(asked?.request ?? [], scene, id);
  if (status !== 'up')
    return {
      requests,
      answers: [[{text: i18n.t(`stage.status.${status}`)}]],
      mood: status === 'paused' ? 'asleep' : 'out',
    };
  if (fate && (isLoss || isOpen(asked)))
    return {requests, answers: fatePhrases(asked, fate, facts, i18n), mood: FATES[fate].mood, fate};
  if (!asked) return {requests, answers: [], mood: 'calm'};
  const {mood, tone} = OUTCOMES[asked.outcome];
  const isLossWithheld = fate === 'unanswered' && mood === 'glad'; // a lesson is going to ask about it
  return {requests, answers: textsOf(asked.answer).map(text => [{text, tone}]), mood: isLossWithheld ? 'calm' : mood};
}

/** @param {Scene} scene @param {Facts} facts @returns {Client[]} */
export function clientsOf(scene, facts) {
  const {i18n, cast, position} = scene;
  const isAmiss = scene.isBroken || Boolean(facts.imbalance); // nobody smiles beside that
  const present = cast.clients.filter(id => id in scene.requests);
  return present.map(id => {
    const {requests, answers, mood, fate} = exchangeOf(scene, facts, id);
    const [request = [], answer = []] = [requests[0], answers[0]];
    const name = clientName(id, i18n);
    const note = [request, answer].map(wordsOf).filter(Boolean).join(', ');
    return {
      ...{id, name, request, answer, fate},
      shorter: {request: requests.slice(1), answer: answers.slice(1)},
      mood: isAmiss && (mood === 'glad' || mood === 'calm') ? 'worried' : mood,
      isSubject: position.subject[0] === id,
      said: i18n.t(note ? 'stage.client.aria' : 'stage.client.name', {client: id, note}),
    };
  });
}
