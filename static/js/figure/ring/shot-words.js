/** Describes for screen readers what a frame shows beyond each server's own state. */

import {VALUE_TONES} from '../../lenses/shared/leaders/colours.js';
import {cellInWords} from './shot-servers.js';

/** @import {I18n} from '../../types.js' */
/** @import {Shot} from './types.js' */

/** Returns lines that say which servers hold the entry that the story follows. Servers with the same description share a line.
 * @param {Shot['servers']} servers @param {I18n} i18n */
function holderLines(servers, i18n) {
  const held = servers.flatMap(({id, shelf}) =>
    shelf.cells
      .filter(({tone = 'ink', look}) => (shelf.log ? VALUE_TONES.includes(tone) && look !== 'pale' : tone === 'stake'))
      .filter(({note, verdict}) => !note && !verdict)
      .map(cell => ({id, words: cellInWords(cell, i18n)[0]})),
  );
  return [...new Set(held.flatMap(({words}) => words || []))].map(words => {
    const holders = held.filter(it => it.words === words).map(({id}) => id);
    return `${holders.join(', ')}: ${words}`;
  });
}

/** @param {Shot} shot @param {I18n} i18n @returns {string[]} */
export function shotInWords({servers, clients, majority, shelves: {imbalance, remark, comparison, waits = []}}, i18n) {
  const verdicts = servers.flatMap(({id, shelf}) =>
    shelf.cells.flatMap(({text, note, verdict, discarded}) => [
      ...(note || verdict ? [`${id}: ${[text, verdict, note].filter(Boolean).join(', ')}`] : []),
      ...(discarded ? [`${id}: ${discarded.text}, ${discarded.why}`] : []),
    ]),
  );
  return [
    ...verdicts,
    ...holderLines(servers, i18n),
    ...(majority ? [`${majority.members.join(', ')}: ${majority.count} ${majority.words}`] : []),
    ...(imbalance ? [imbalance.text] : []),
    ...(remark ? [remark] : []),
    ...(comparison ? [`${comparison.from} → ${comparison.to}: ${comparison.words}`] : []),
    ...waits.flatMap(({from, to, words}) => (words ? [`${from} → ${to}: ${words}`] : [])),
    ...clients.flatMap(({answer, said}) => (answer.length ? [said] : [])),
  ];
}
