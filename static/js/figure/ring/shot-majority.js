/** Chooses the majority to draw a band around. A majority that decided the story's outcome stays visible to the last frame,
 * because it explains what follows. */

import {serversOf} from '../../core/leaders.js';
import {sidesOf, strengthOf} from '../board/headed.js';
import {bandOf, filledSlots} from './counted.js';
import {bandWords} from './band-words.js';

/** @import {Band, Narration} from '../story/types.js' */
/** @import {Scene} from './shot.js' */
/** @import {Majority} from './types.js' */

const COPIES = 'beat.slots.copies';
/** The label of a transaction's yes votes. They get no majority band, because a transaction needs every vote. */
const ALL_VOTES = 'beat.slots.yes';
/** The label of the band around the servers that are left after a fault. That band is shown only during its own sentence. */
const LEFT = 'beat.slots.majority';
/** The label of the band around the majority side of a partition. */
const SIDE = 'stage.band.side';
/** The labels of majorities that back a leader or a proposer. Their bands disappear when that server crashes. */
const OF_LEADERS = ['beat.slots.votes', 'beat.slots.synced', 'beat.slots.promises'];

/** @param {Scene} scene @param {Narration} narration @returns {Band|null} */
function bandIn({lens, view, time, position}, narration) {
  const slots = filledSlots(narration, view, time, lens);
  const isPresent = narration === position.told.at(-1)?.narration;
  if (slots?.label === LEFT && isPresent) return {label: LEFT, node: slots.node, members: slots.names};
  const band = narration.band ?? bandOf(slots);
  if (!band || band.label === ALL_VOTES) return null;
  return OF_LEADERS.includes(band.label) && view.nodes[band.node]?.status === 'crashed' ? null : band;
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

/** Returns the majority to show in this frame, or null. A majority that elected a leader stays visible. The majority that
 * stores the leader's entry replaces it only during the sentence about that entry.
 * @param {Scene} scene @returns {Majority|null} */
export function majorityOf(scene) {
  const {lens, i18n, view, position} = scene;
  const isAuthored = position.told.at(-1)?.narration.event; // a claim has several episodes, each with its own majority
  const bands = position.told.slice(isAuthored ? -1 : 0).map(({narration}) => bandIn(scene, narration));
  const told = bands.at(-1) ?? bands.findLast(it => it && it.label !== COPIES) ?? bands.findLast(Boolean);
  const band = told ?? largerSide(scene);
  if (!band || (lens.hidesCounts && [LEFT, SIDE].includes(band.label))) return null;
  const servers = serversOf(view, lens);
  const members = band.members.filter(id => servers.includes(id));
  const of = lens.voters?.(servers.map(id => view.nodes[id].services[lens.service]?.state ?? {})) || servers.length;
  return {members, count: i18n.t('stage.side', {have: members.length, of}), words: bandWords(band, i18n)};
}
