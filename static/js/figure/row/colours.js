/** The colours that the row's values also have in a sentence. */

import {VALUES} from '../../lenses/quorum/policies.js';
import {Scene} from '../../lenses/shared/scene.js';
import {Facts} from './facts.js';
import {cellOf} from './model.js';

/** @import {Colours} from '../../lenses/shared/shelf-types.js' */
/** @import {Lens, View} from '../../types.js' */

/** A value is found with its key. Only the playground's are also found alone, because others may be ordinary words or counts.
 * @param {View} view @param {Lens} lens @returns {Colours} */
export function coloursOf(view, lens) {
  const facts = new Facts(new Scene(view, lens));
  const {key} = facts.settings;
  const coloured = facts.newest.map(it => ({value: it.value, tone: cellOf(facts, it).tone})).filter(it => it.tone);
  const open = facts.requests.filter(({op, outcome}) => op === 'put' && !outcome);
  const all = [...coloured, ...open.map(({value}) => ({value, tone: /** @type {const} */ ('stake')}))];
  return {
    names: [...new Set(all.flatMap(({value}) => [`${key}=${value}`, ...(VALUES.includes(value) ? [value] : [])]))],
    ofName: name => all.find(({value}) => [value, `${key}=${value}`].includes(name))?.tone,
  };
}
