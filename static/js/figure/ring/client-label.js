/** Builds the label beside a client's face: its name, which is never left out, its request and its answer. */

import {at} from './marks.js';
import {fittedPhrase, LINE_EM, phraseShape, phraseWidth} from './text.js';

/** @import {Phrase} from '../../lenses/shared/shelf-types.js' */
/** @import {Label} from './placing.js' */
/** @import {Client, Layout} from './types.js' */

/** @param {string} name @param {Phrase} words @returns {Phrase} */
const named = (name, words) => [{text: words.length ? `${name}: ` : name, tone: 'ink'}, ...words];

/** Returns the wordings of each line, the longest first. A single line drops the request before the answer.
 * @param {Client} client @param {boolean} hasTwoLines @returns {Phrase[][]} */
function wordingsOf({name, request, answer, shorter}, hasTwoLines) {
  const requests = [request, ...shorter.request].map(it => named(name, it));
  const answers = [answer, ...shorter.answer];
  if (!answer.length) return [requests];
  if (hasTwoLines) return [requests, answers];
  const both = request.length ? answers.map(it => [...requests[requests.length - 1], {text: ' '}, ...it]) : [];
  return [[...both, ...answers.map(it => named(name, it))]];
}

/** @param {Client} client @param {Layout} layout @returns {Label} */
export function clientLabel(client, {clients, sizes}) {
  const {x, y, words} = clients[client.id];
  const {roleType, valueType, leastType} = sizes;
  const room = words.right - words.left;
  const wordings = wordingsOf(client, words.bottom - words.top >= 2 * LINE_EM * roleType);
  const lines = wordings.map((forms, i) => {
    const form = forms.find(it => phraseWidth(it, leastType) <= room) ?? forms[forms.length - 1];
    const isHeading = !i && wordings.length > 1;
    return fittedPhrase(form, room, {size: isHeading ? (roleType + valueType) / 2 : roleType, least: leastType});
  });
  const width = Math.max(...lines.map(line => line.width));
  const direction = words.left > x ? 1 : -1;
  const shapes = lines.map(({phrase, size}, i) =>
    at({x: (-direction * width) / 2, y: (i - (lines.length - 1) / 2) * 1.2 * roleType}, [
      phraseShape(phrase, {size, anchor: direction > 0 ? 'start' : 'end'}),
    ]),
  );
  const places = [{x: (direction > 0 ? words.left : words.right) + (direction * width) / 2, y}];
  return {
    key: `client ${client.id}`,
    kind: 'request',
    width,
    height: lines.length * LINE_EM * roleType,
    shapes,
    places,
  };
}
