/** On the page for joining: the latest classes of this browser's student, who needs no code to return. */

import {h} from '../../core/dom.js';
import {loadJoined, wordsOfJoined} from '../../pages/joined.js';

/** With more, a phone would have to scroll to the field for a new code. */
const MAX_CLASSES = 3;

/** @param {HTMLElement} list @param {import('../../types.js').Ctx['i18n']} i18n */
export async function offerClasses(list, i18n) {
  const [classes] = await Promise.all([loadJoined(), i18n.more('returning')]);
  const cards = () =>
    classes.slice(0, MAX_CLASSES).map(it => {
      const {name, text} = wordsOfJoined(it, i18n);
      return h('a', {class: 'card', href: it.url}, [h('b', {}, [name]), ' ', text]);
    });
  const draw = () => list.replaceChildren(...cards());
  draw();
  i18n.subscribe(draw);
}
