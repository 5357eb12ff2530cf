/** What the room says of faults that were not caused on this tab, and of its own repairs. */

import {names} from '../picture.js';

const down = (p, pic) => ({
  'exactly these are down': String(names(p.nodes)) === String(pic.members.filter(id => !pic.runs(id))),
});
const cut = (_, pic) => ({'a link is cut': pic.cut.size > 0});

export const ASIDES = {
  'aside.shared.down': down,
  'aside.shared.cut': cut,
  'aside.shared.down-cut': (p, pic) => ({...down(p, pic), ...cut(p, pic)}),
};
