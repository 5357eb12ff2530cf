/** The invitations of two services side by side. They share machines and network, so a fault is given once, and in such a way
 * that it means the same to both. The row does not depend on which side is in focus. */

import {crashLeader, crashOne, cut, cutOff} from '../../lenses/invitations.js';
import {ASKS} from './common.js';
import {isRepair, kindOf, rowOf} from './places.js';

/** @import {ClusterNow, Invitation, Lens} from '../../types.js' */
/** One service, and how it sees the cluster that the other sees as `now`. @typedef {{lens: Lens, sees: (now: ClusterNow) => ClusterNow}} Side */

/** The request, the network's button and the machines' button. @param {Side[]} sides @param {ClusterNow} now @returns {Invitation[]} */
export function rowOfBoth(sides, now) {
  const rows = sides.map(({lens, sees}) => rowOf(lens.invitations, sees(now)));
  const ofKind = (/** @type {string} */ kind) =>
    rows.map((row, i) => row.find(({name}) => kindOf(name, sides[i].lens.invitations) === kind));
  const asks = sides.map(({lens}) => lens.invitations.ask);
  const network = ofKind('cut').find(Boolean);
  const repair = rows.flat().find(({name}) => isRepair(name) && name !== network?.name);
  const crashes = ofKind('crash').map((one, i) => (rows[i].includes(crashOne) ? crashOne : one));
  const machine = repair ?? crashOfBoth(crashes, sides) ?? ofKind('pause').find(Boolean);
  const row = [
    {...together(asks, sides), name: 'race'},
    network && !isRepair(network.name) ? cutOfBoth(sides) : network,
    machine,
  ];
  return row.filter(one => one !== undefined);
}

/** Both sides' commands. Where they differ in how they break something, the first side's way counts.
 * @param {Invitation[]} pair @param {Side[]} sides @returns {Invitation} */
export function together(pair, sides) {
  const [{after}] = pair;
  return {
    ...pair[0],
    run(now) {
      const [first, second] = pair.map((one, i) => one.run(sides[i].sees(now)));
      if (typeof first === 'string') return first;
      if (typeof second === 'string') return second;
      const place = after && first.length > 1 ? first.length - 1 : first.length; // a timed fault stays the last command
      const asks = second.filter(text => ASKS.test(text));
      const commands = first.map(text => withTrapOf(second, text)).toSpliced(place, 0, ...asks);
      return withWriteOf(sides[1].lens.isStore ? second : first, commands);
    },
    isReady: now => pair.every((one, i) => one.isReady?.(sides[i].sees(now)) ?? true),
  };
}

const WRITE = / put \S+ \S+/;

/** Both sides write the same. A store chooses, because its board tells versions apart by their values.
 * @param {string[]} chooser the commands of one side @param {string[]} commands */
function withWriteOf(chooser, commands) {
  const [write] = WRITE.exec(chooser.join('\n')) ?? [];
  return commands.map(text => text.replace(WRITE, own => write ?? own));
}

const TRAP = /^(crash \S+ before save on) (\S+)$/;

/** A machine crashes only once, so two traps on it become one that waits for the writes of both services.
 * @param {string[]} others @param {string} text */
function withTrapOf(others, text) {
  const [, trap] = TRAP.exec(text) ?? [];
  const [, , service] = others.map(other => TRAP.exec(other)).find(found => found && found[1] === trap) ?? [];
  return service ? `${text},${service}` : text;
}

/** @param {Side[]} sides @param {ClusterNow} now */
const leadersOf = (sides, now) => [...new Set(sides.map(({sees}) => sees(now).leader))].filter(Boolean);

/** Their own experiment if they have the same one. Otherwise each loses its leader, if it has one.
 * @param {(Invitation|undefined)[]} crashes @param {Side[]} sides @returns {Invitation|undefined} */
function crashOfBoth([first, second], sides) {
  const names = [first?.name, second?.name];
  if (names.every(name => !name || name === crashOne.name)) return first ?? second;
  if (first && second && first.name === second.name && first.name !== crashLeader.name)
    return timed([first, second], sides);
  return {
    ...crashLeader,
    run: now =>
      leadersOf(sides, now).length ? leadersOf(sides, now).map(id => `crash ${id}`) : 'actions.why.no-leader',
    isReady: now => haveLeaders(sides, now),
  };
}

/** A crash at a certain point of a request. It hits the requests that are under way only if both are at that point. Otherwise
 * the room runs on until both sides can begin anew. @param {Invitation[]} pair @param {Side[]} sides @returns {Invitation} */
function timed(pair, sides) {
  const both = together(pair, sides);
  const areAlike = (/** @type {ClusterNow} */ now) =>
    new Set(sides.map(({lens, sees}) => lens.invitations.ask.isReady?.(sees(now)) ?? true)).size === 1;
  return {...both, isReady: now => Boolean(both.isReady?.(now)) && areAlike(now)};
}

/** Whether each side that elects a leader has one. @param {Side[]} sides @param {ClusterNow} now */
const haveLeaders = (sides, now) =>
  sides.every(({lens, sees}) => !lens.invitations.calm.includes(crashLeader) || sees(now).leader);

/** Both leaders are left in the minority. @param {Side[]} sides @returns {Invitation} */
const cutOfBoth = sides => ({
  ...cut,
  run: now => cutOff(now.members, leadersOf(sides, now)),
  isReady: now => haveLeaders(sides, now),
});
