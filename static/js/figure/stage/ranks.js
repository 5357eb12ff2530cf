/** What the quiet ring prints beside a node whose lens has its own label for it, such as a term. */

/** @import {QuietLabel} from '../../types.js' */

const BETWEEN = ' · ';

/** The node with the forms of its label, longest first. Its role gives way to the lens's words.
 * @template {{status: string, roleText: string, causeText: string, eraText?: string}} T
 * @param {T} model as the quiet view draws it @param {QuietLabel|undefined} label
 * @param {{isCounted: boolean, hasBoard: boolean}} around isCounted: the slots count its votes
 * @returns {T & {labelForms?: string[]}} */
export function withQuietLabel(model, label, {isCounted, hasBoard}) {
  if (!label || model.status === 'crashed') return model;
  const {era = '', votes = [], isOnBoard} = label;
  if (isOnBoard) return hasBoard && model.status === 'up' ? {...model, roleText: model.causeText} : model;
  const role = model.roleText.split(BETWEEN).filter(word => word !== era && word !== model.causeText);
  const tallies = isCounted ? [] : votes;
  const forms = [
    [...role, era, tallies[0], model.causeText],
    [...role, era, tallies[0]],
    ...tallies.map(tally => [era, tally]),
    [era],
  ];
  const labelForms = forms.map(words => words.filter(Boolean).join(BETWEEN));
  return {...model, labelForms, eraText: era ? '' : model.eraText};
}
