/** Chooses the majority to draw a band around. A majority that has decided something explains what follows, so it stays for
 * as long as its fact holds (counted.js). */

import {serversOf} from '../../core/leaders.js';
import {sidesOf, strengthOf} from '../board/headed.js';
import {countsOf, standingBand} from './counted.js';

/** @import {Band} from '../story/types.js' */
/** @import {Scene} from './shot.js' */
/** @import {Majority} from './types.js' */

/** The label of the band around the servers that are left after a fault. */
const LEFT = 'beat.slots.majority';
/** The label of the band around the majority side of a partition. */
const SIDE = 'stage.band.side';

/** Returns the band around the servers that are left after a fault. It ends with its sentence, or when one of them stops.
 * @param {Scene} scene @returns {Band|undefined} */
function leftAfterFault({view, time, position: {told}}) {
  const counts = told.slice(-1).flatMap(({narration}) => countsOf(narration, time));
  return counts.find(({label, members}) => label === LEFT && members.every(id => view.nodes[id]?.status === 'up'));
}

/** Returns the band around the side of a partition that has a majority of running servers. Returns null if that side includes
 * observers, because the band would enclose more servers than its label counts. @param {Scene} scene @returns {Band|null} */
function largerSide({lens, view}) {
  const running = serversOf(view, lens).filter(id => view.nodes[id].status === 'up');
  const sides = sidesOf(view, view.network.groups).map(side => side.filter(id => running.includes(id)));
  const members = sides.find(side => {
    const strength = strengthOf(view, lens, side);
    return strength?.isEnough && strength.have === side.length && 2 * strength.have > strength.of;
  });
  return members ? {label: SIDE, node: '', members} : null;
}

/** Returns the majority to show in this frame, or null. @param {Scene} scene @returns {Majority|null} */
export function majorityOf(scene) {
  const {lens, i18n, view} = scene;
  const band = leftAfterFault(scene) ?? standingBand(scene) ?? largerSide(scene);
  if (!band || (lens.hidesCounts && [LEFT, SIDE].includes(band.label))) return null;
  const servers = serversOf(view, lens);
  const members = band.members.filter(id => servers.includes(id));
  const of = lens.voters?.(servers.map(id => view.nodes[id].services[lens.service]?.state ?? {})) || servers.length;
  const words = i18n.t(band.label.replace('beat.slots.', 'stage.band.'), {node: band.node});
  return {members, count: i18n.t('stage.side', {have: members.length, of}), words};
}
