/** Sets the label of a button of fixed width. It passes the text's width to the style sheet (`.button-label`), which
 * chooses a font size at which the text fits on one line. */

import {replace} from './dom.js';
import {wordsOnLines} from './linebreaks.js';
import {stageWidth} from './widths.js';

/** @param {HTMLElement} button @param {string} words */
export function labelButton(button, words) {
  replace(button, words, () => {
    const label = wordsOnLines(words);
    label.classList.add('button-label');
    label.style.setProperty('--ems', stageWidth(words, 1).toFixed(2));
    return [label];
  });
}
