/** What a comparison repeats on both sides: the last large button, and the faults that were given by hand around it. */

import {bodyOf} from '../../core/events.js';
import {buttonOf} from './action-log.js';

/** @import {Ctx, Invitation, Lens, View} from '../../types.js' */
/** @import {RecordedAction} from '../../core/wire.js' */
/**
 * @typedef {object} Pressed
 * @property {Lens} lens on whose tab it was done
 * @property {Invitation} [invitation] the large button, unless there were only faults by hand
 * @property {string[]} faults the commands of clicks, drags and menus
 * @property {{sender: string, count: number}} [moment] the faults came when that node, or the whole service, had sent so many
 *   messages to servers since the button
 */

/** Faults that mean the same to every protocol. The group is the machine, if a fault has one. */
const MACHINE_OR_NETWORK = /^(?:(?:crash|pause) (\S+)$|(?:partition|cut) )/;
const LOSS = /^drop #(\d+)$/;
/** The number of actions that are looked at. It is small, because their events may have to be fetched. */
const MAX_ACTIONS = 12;

/** The presses that work on a fresh cluster, so no repair and no retry. A request during a fault comes with what has caused
 * that fault. @param {Ctx['store']} store @param {Lens[]} lenses @returns {Promise<Pressed[]>} */
export async function lastPresses(store, lenses) {
  if (!lenses.every(lens => lens.invitations.areInterchangeable)) return [];
  const actions = store.actions.slice(store.actions.findLastIndex(({left}) => left) + 1).slice(-MAX_ACTIONS);
  /** @type {Pressed[]} */ let presses = [];
  /** @type {RecordedAction|undefined} */ let button;
  for (const action of actions) {
    const lens = lenses.find(({service}) => service === action.tab[0]);
    if (!lens) continue;
    const {calm, ask} = lens.invitations;
    const name = buttonOf(action);
    const invitation = name === 'still' ? ask : calm.find(one => one.name === name);
    if (invitation) {
      const faults = presses.filter(it => it.invitation !== it.lens.invitations.ask || it.faults.length);
      presses = [...(name === 'still' ? faults : []), {lens, invitation, faults: []}];
      button = action;
    }
    const since = button && (button === action || action.time < (button.origin?.settled ?? 0)) ? button.seq : undefined;
    await store.ensureRange((since ?? action.seq) + 1, action.seq + 1);
    presses = withFaultsOf(action, presses, {store, lens, lenses}, since);
  }
  return presses;
}

/** @typedef {{store: Ctx['store'], lens: Lens, lenses: Lens[]}} Source */

/** @param {RecordedAction} action @param {Pressed[]} presses @param {Source} source
 * @param {number} [since] the event before the last button, if its story was still under way @returns {Pressed[]} */
function withFaultsOf(action, presses, source, since) {
  const {store, lens} = source;
  const given = commandsByHand(action, store).flatMap(text => asFaultOfBoth(text, source) ?? []);
  if (!given.length) return presses;
  const faults = given.flatMap(({commands}) => commands);
  const last = presses.at(-1);
  if (!last?.invitation || since === undefined)
    return [...(isBroken(store.viewAt(action.seq)) ? presses : []), {lens, faults}];
  const [{sender}] = given;
  const nodes = store.viewAt(action.seq)?.nodes ?? {};
  const sent = store.history
    .range(since + 1, action.seq)
    .filter(({kind, service, node}) => kind === 'send' && service === lens.service && (!sender || node === sender))
    .filter(event => !nodes[bodyOf.send(event).dst]?.client);
  const moment = last.moment ?? {sender, count: sent.length};
  return [...presses.slice(0, -1), {...last, faults: [...new Set([...last.faults, ...faults])], moment}];
}

/** @param {RecordedAction} action @param {Ctx['store']} store @returns {string[]} */
function commandsByHand(action, store) {
  const marks = action.marks.filter(({kind}) => kind !== 'press' && kind !== 'request');
  if (action.marks.length || buttonOf(action)) return marks.flatMap(({commands}) => commands);
  const first = store.event(action.seq + 1);
  return first?.kind === 'command' ? [bodyOf.command(first).text] : [];
}

/** A lost message becomes the loss of what goes the same way on each side.
 * @param {string} text @param {Source} source @returns {{sender: string, commands: string[]}|undefined} */
function asFaultOfBoth(text, {store, lens, lenses}) {
  const [fault, machine = ''] = MACHINE_OR_NETWORK.exec(text) ?? [];
  if (fault) return {sender: machine, commands: [text]};
  const lost = store.event(Number(LOSS.exec(text)?.[1] ?? 0));
  if (lost?.kind !== 'send' || lost.service !== lens.service) return undefined;
  const way = `${lost.node} -> ${bodyOf.send(lost).dst}`;
  return {sender: lost.node, commands: lenses.map(({service}) => `drop * ${way} on ${service} if any`)};
}

/** Whether a machine or the network has a fault. @param {View|null} view */
export function isBroken(view) {
  if (!view) return false;
  const {cut, groups, rules, slow = [], manual} = view.network;
  const hasBrokenMachine = Object.values(view.nodes).some(
    node => !node.joined && (node.status !== 'up' || node.trap || node.byzantine),
  );
  return hasBrokenMachine || manual || [cut, groups, rules, slow].some(list => list.length);
}
