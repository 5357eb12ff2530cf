/** The values at stake in Paxos: what each server has accepted in the present instance, and whether it knows that to be chosen. */

import {decreeOf} from '../shared/ballot-order.js';
import {clipped} from '../shared/znode-requests.js';
import {valueInk} from '../values.js';
import {presentDecree} from './ballots.js';

/** @param {import('../shared/boards/moment.js').Moment} moment @returns {import('../shared/stake-types.js').Stake|null} */
export function paxosStake(moment) {
  const decree = presentDecree(moment);
  const tags = moment.members.flatMap(id => {
    const {promised, accepted, learned} = moment.state(id);
    const value = accepted?.value ?? learned;
    if (!value || decreeOf(promised) < decree) return [];
    const [name, isChosen] = [clipped(String(value)), value === learned];
    const said = moment.i18n.t(isChosen ? 'stage.tag.chosen' : 'stage.tag.accepted', {name});
    return [[id, {text: name, look: isChosen ? 'final' : 'stored', colour: valueInk(value), said}]];
  });
  return tags.length ? {name: '', tags: Object.fromEntries(tags)} : null;
}
