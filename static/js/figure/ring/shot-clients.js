/** Describes the cast's clients for one frame. */

import {clientName} from '../../core/words.js';
import {wordsOf} from './shot-servers.js';

/** @import {Asked} from '../../lenses/shared/asked.js' */
/** @import {Phrase, Tone} from '../../lenses/shared/shelf-types.js' */
/** @import {Mood} from '../faces.js' */
/** @import {Scene} from './shot.js' */
/** @import {Client} from './types.js' */

/** The length of the longest request or answer that fits beside a client's icon. */
const MOST_CHARS = 20;

/** @type {Record<Asked['outcome'], {mood: Mood, tone?: Tone}>} */
const OUTCOMES = {
  waiting: {mood: 'waiting'},
  confirmed: {mood: 'glad', tone: 'good'},
  refused: {mood: 'sad', tone: 'bad'},
  unknown: {mood: 'worried'},
};

/** @param {Asked['request']} forms the longest first */
function fittingForm(forms) {
  const texts = forms.map(form => form.map(({text}) => text).join(' '));
  return texts.find(text => text.length <= MOST_CHARS) ?? texts[texts.length - 1];
}

/** Returns a request's text, with its core (such as “x=8” in “write x=8”) as a separate part that can be highlighted. The core
 * is the shortest of the wordings in `forms`. @param {Asked['request']} forms @returns {Phrase} */
function requestPhrase(forms) {
  const [whole, core] = [fittingForm(forms), fittingForm(forms.slice(-1))];
  const at = whole.lastIndexOf(core);
  if (at < 0) return [{text: whole, tone: 'ink'}];
  const isValue = forms.flat().some(({ink}) => ink); // a value has a colour of its own on the shelves
  /** @type {Phrase} */
  const parts = [
    {text: whole.slice(0, at), tone: 'ink'},
    {text: core, tone: isValue ? 'ink' : 'stake'},
    {text: whole.slice(at + core.length), tone: 'ink'},
  ];
  return parts.filter(({text}) => text);
}

/** @param {Scene} scene @param {string} id @returns {Pick<Client, 'request'|'answer'|'mood'>} */
function exchangeOf({i18n, view, requests}, id) {
  const {status} = view.nodes[id];
  const asked = requests[id];
  const request = asked ? requestPhrase(asked.request) : [{text: clientName(id, i18n)}];
  if (status !== 'up')
    return {request, answer: [{text: i18n.t(`stage.status.${status}`)}], mood: status === 'paused' ? 'asleep' : 'out'};
  if (!asked) return {request, answer: [], mood: 'calm'};
  const {mood, tone} = OUTCOMES[asked.outcome];
  return {request, answer: [{text: fittingForm(asked.answer), tone}], mood};
}

/** @param {Scene} scene @returns {Client[]} */
export function clientsOf(scene) {
  return scene.cast.clients.map(id => {
    const exchange = exchangeOf(scene, id);
    const lines = scene.requests[id] ? [exchange.request, exchange.answer] : [exchange.answer];
    const note = lines.map(wordsOf).join(', ');
    return {
      id,
      ...exchange,
      isSubject: scene.position.subject[0] === id,
      said: scene.i18n.t(note ? 'stage.client.aria' : 'stage.client.name', {client: id, note}),
    };
  });
}
