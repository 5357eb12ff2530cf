/** Which invitation stands where. Each keeps the place that it has while all is well, and a fault's button becomes its repair. */

import {REPAIRS, crashOne, cut, restartAll, restarts} from '../../lenses/invitations.js';

/** @import {ClusterNow, Invitation, Invitations} from '../../types.js' */

/** How many large action buttons (such as a write or a crash) a protocol's tab offers at once. */
export const PLACES = 4;

/** The lens's "what if" joins the usual invitations, in the place of one with its name. Only it may take a fifth place.
 * @param {Invitations} all @returns {Invitations} */
export function withWhatIf(all) {
  const {calm, whatIf} = all;
  return whatIf ? {...all, calm: [...calm.filter(({name}) => name !== whatIf.name).slice(0, PLACES), whatIf]} : all;
}

/** The kind of fault that each repair ends. @type {Record<string, string>} */
const ENDS = {restart: 'crash', 'restart-all': 'crash', resume: 'pause', heal: 'cut'};

/** Invitations of one kind take over from each other. @param {string} name @param {Invitations} all */
export function kindOf(name, {ask}) {
  if (name === 'heal') return 'cut';
  return name === 'still' ? ask.name : (/^(crash|cut|pause|restart)-/.exec(name)?.[1] ?? name);
}

/** The key of its words. The request keeps its own while something is broken. @param {string} name @param {Invitations} all */
export const labelOf = (name, {ask}) => `invitation.${name === 'still' ? ask.name : name}`;

/** @param {string} name */
export const isRepair = name => name === restartAll.name || REPAIRS.includes(name);

/** @param {Invitation} one @param {ClusterNow} now */
export const isPossible = (one, now) => typeof one.run(now) !== 'string';

/** The reason of a button that only keeps its place. */
export const NEEDS_REPAIR = 'actions.why.needs-repair';

/** The buttons for what is going on, in their places. @param {Invitations} all @param {ClusterNow} now @returns {Invitation[]} */
export function rowOf(all, now) {
  const forFaults = invitationsForFaults(all, now);
  const usual = (now.slow.length && all.slowed) || all.calm;
  const row = usual.filter((one, i) => i < PLACES || one === all.whatIf).map(one => standIn(one, forFaults, all, now));
  const others = forFaults.filter(({name}) => !row.some(one => one.name === name));
  const rank = (/** @type {Invitation} */ {name}) => (isRepair(name) ? 0 : kindOf(name, all) === 'crash' ? 2 : 1);
  for (const one of others.sort((a, b) => rank(a) - rank(b))) {
    const place = placeOf(one, row, all, now);
    if (place >= 0) row[place] = one;
  }
  return row;
}

/** What the lens offers for the faults that there are, each once. @param {Invitations} all @param {ClusterNow} now */
function invitationsForFaults(all, now) {
  const offered = [
    ...(restarts(now).length ? all.crashed : []),
    ...(now.isCut ? all.cut : []),
    ...(now.cutOff && all.oldLeader ? [all.oldLeader] : []),
    ...(now.paused.length ? all.paused : []),
    ...(now.liars.length ? all.lying : []),
  ];
  return offered
    .filter((one, i) => offered.findIndex(({name}) => name === one.name) === i)
    .filter(one => !isRepair(one.name) || isPossible(one, now))
    .map(one => (one.name === 'restart' && restarts(now).length > 1 ? restartAll : one));
}

/** What stands in the place of one of the usual invitations.
 * @param {Invitation} one @param {Invitation[]} forFaults @param {Invitations} all @param {ClusterNow} now @returns {Invitation} */
function standIn(one, forFaults, all, now) {
  const kind = kindOf(one.name, all);
  const own = forFaults.find(({name}) => name === one.name || (name === 'still' && kind === all.ask.name));
  const isHindered = forFaults.length > 0 && !one.worksDuringFaults;
  const lacksLeader = now.members.length > 0 && one.run(now) === 'actions.why.no-leader';
  if (own) return own;
  const isLastCrash = one.name === all.calm.slice(0, PLACES).findLast(({name}) => kindOf(name, all) === 'crash')?.name;
  if (isLastCrash && (isHindered || lacksLeader)) return crashOne;
  if (kind === 'cut' && isHindered) return cut;
  return isHindered ? {...one, run: () => NEEDS_REPAIR} : one;
}

/** The place of an invitation that a fault has brought, or -1. A working button gives way only to a repair that is needed, or
 * to the request to the old leader. Without its button, a single node is restarted by a click.
 * @param {Invitation} one @param {Invitation[]} row @param {Invitations} all @param {ClusterNow} now */
function placeOf(one, row, all, now) {
  const kinds = row.map(({name}) => (isRepair(name) ? 'repair' : kindOf(name, all)));
  const isNeeded = isRepair(one.name) && (one.name !== 'restart' || 2 * now.up.length <= now.members.length);
  const isSpare = (/** @type {string} */ kind) => !['repair', 'crash', 'cut', all.ask.name].includes(kind);
  if (kindOf(one.name, all) === 'crash' && kinds.includes('crash')) return -1;
  const choices = [
    kinds.lastIndexOf(ENDS[one.name]),
    row.length < PLACES ? row.length : -1,
    row.findLastIndex(other => other.run(now) === NEEDS_REPAIR),
    isRepair(one.name) ? kinds.indexOf('crash') : -1,
    isNeeded || one === all.oldLeader ? kinds.findLastIndex(isSpare) : -1,
  ];
  return choices.find(place => place >= 0) ?? -1;
}
