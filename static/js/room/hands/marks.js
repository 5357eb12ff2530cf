/** The marks of an arrangement, as pure functions. */

/** @import {Mark} from '../../core/wire.js' */
/** @import {View} from '../../types.js' */

/** @param {Mark} mark */
export const isOfMessage = ({kind}) => ['drop', 'hold', 'release', 'message'].includes(kind);

/** @param {Mark} mark */
export const isTimer = ({kind}) => kind === 'timer';

/** Whether an arrangement is more than a single button could do: it has several marks, or one on a message. Its story then
 * opens with all of them. @param {Mark[]} marks */
export const isCompound = marks => marks.length > 1 || marks.some(isOfMessage);

/** The services whose messages or timers are marked. Crashes and cuts hit all services, so they name none. Nor does a typed
 * command, which may be given on any tab. @param {Mark[]} marks @param {(id: number) => string|undefined} serviceOfMessage */
export function servicesOf(marks, serviceOfMessage) {
  const commands = marks.filter(({kind}) => kind !== 'command').flatMap(mark => mark.commands);
  return commands.flatMap(text => {
    const id = /^\w+ #(\d+)/.exec(text)?.[1];
    return (id ? serviceOfMessage(Number(id)) : / on ([\w-]+)$/.exec(text)?.[1]) || [];
  });
}

/** A lone action is gone after Undo. A compound one returns as the marks that the visitor has made. So the request that has sent
 * it off stays away, and so does all that an other ending has added. @param {Mark[]} marks */
export const marksAfterUndo = marks =>
  isCompound(marks) ? marks.filter(({kind}) => kind !== 'request' && kind !== 'ending') : [];

/** @param {Mark[]} marks @param {Mark[]} others */
export const isSameMarks = (marks, others) => `${marks.map(it => it.commands)}` === `${others.map(it => it.commands)}`;

/** A second touch takes the first one back. A thing has one mark, so another kind of touch replaces it.
 * @param {Mark[]} marks @param {Mark} mark */
export function toggled(marks, mark) {
  const hasSameTarget = (/** @type {Mark} */ it) => Boolean(it.target) && it.target === mark.target;
  const isSame = (/** @type {Mark} */ it) =>
    `${it.commands}` === `${mark.commands}` || (hasSameTarget(it) && mark.kind === 'press');
  return marks.some(isSame) ? marks.filter(it => !isSame(it)) : [...marks.filter(it => !hasSameTarget(it)), mark];
}

/** The statuses in which a node refuses a command. @type {Record<string, string[]>} */
const REFUSING = {
  crash: ['crashed'],
  restart: ['up', 'paused'],
  pause: ['paused', 'crashed'],
  resume: ['up', 'crashed'],
};

/** Removes commands that would now be refused, such as a crash or a heal that another driver has given first.
 * One of them would make the room refuse the whole arrangement.
 * @param {Mark[]} marks @param {View} view */
export function withoutOvertaken(marks, {nodes, network: {cut, groups, rules}}) {
  /** @type {Set<string>} */ const changed = new Set();
  let isIntact = !cut.length && !groups.length && !rules.length;
  const isPossible = (/** @type {string} */ command) => {
    const [verb, node] = command.split(' ');
    if (verb === 'heal' && isIntact) return false;
    isIntact &&= verb in REFUSING || /^(timeout |\w+ #)/.test(command); // nodes, timers and single messages
    if (!changed.has(node) && REFUSING[verb]?.includes(nodes[node]?.status)) return false;
    changed.add(node);
    return true;
  };
  return marks.map(it => ({...it, commands: it.commands.filter(isPossible)})).filter(it => it.commands.length);
}

/** The marks that can be given, in an order that works: messages first, because a cut or a crash may take them away.
 * @param {Mark[]} marks @param {View} view with the arranged crashes */
export function executable(marks, {messages, nodes}) {
  return [
    ...marks.filter(it => isOfMessage(it) && it.target in messages),
    ...marks.filter(it => !isOfMessage(it) && (!isTimer(it) || nodes[it.target]?.status === 'up')),
  ];
}
