/** What has become of the value that each client of Paxos waits for. */

import {eachFate, waitsInVain} from '../shared/fates.js';

/** @import {Moment} from '../shared/boards/moment.js' */
/** @import {Shelves} from '../shared/shelf-types.js' */

/** A value that was chosen before the story says nothing yet of a request that its proposer is still working on.
 * @param {Moment} moment @param {Shelves['servers']} servers @param {boolean} isNews whether it was chosen in this story */
export function proposalFates(moment, servers, isNews) {
  const holder = moment.members.find(id => servers[id].cells[1].verdict);
  const {accepted, learned} = holder ? moment.state(holder) : {};
  const chosen = learned ?? accepted?.value;
  return eachFate(moment, (id, {pending, server}) => {
    if (!chosen || pending?.op !== 'propose') return undefined;
    if (pending.value === chosen) return waitsInVain(moment, id) ? 'chosen' : undefined;
    return isNews || servers[server]?.flag?.dropped ? 'unchosen' : undefined;
  });
}
