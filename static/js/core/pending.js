/** What the picture shows of commands that are only arranged, or not answered yet. On the static site, that may take seconds. */

/** @import {Ctx, Message, NetworkState, View} from '../types.js' */

/** `crash n1 before save` only sets a trap, so a verb counts with no words after its node. */
const NODE_COMMAND = /^(?:(?:crash|restart|pause|resume) \S+$|request )/;

/** @param {Ctx['playhead']} [playhead] */
const markedCommands = playhead => (playhead?.arrangement ?? []).flatMap(mark => mark.commands);

/** @param {Ctx['playhead']} [playhead] */
const commandsOf = playhead => [...markedCommands(playhead), ...(playhead?.pending ?? [])];

/** What is arranged for a message or for a node's timer, or ''. @param {Pick<Ctx, 'playhead'>} ctx @param {number|string} id */
export const markOf = ({playhead}, id) => playhead?.arrangement?.find(({target}) => target === String(id))?.kind ?? '';

/** Whether a command loses a message, by its id or by its type and way. @param {string} text @param {Message} m */
function loses(text, m) {
  const [, id, ...named] = /^drop (?:#(\d+)|(\S+) (\S+) -> (\S+)(?: on (\S+))?)/.exec(text) ?? [];
  if (id || !named.length) return Number(id) === m.id;
  return [m.type, m.src, m.dst, m.service].every((own, i) => [own, '*', undefined].includes(named[i]));
}

/** A button's mark has no target, but its commands may lose the message. @param {Pick<Ctx, 'playhead'>} ctx @param {Message} m */
export const markOfMessage = (ctx, m) =>
  markOf(ctx, m.id) || (markedCommands(ctx.playhead).some(text => loses(text, m)) ? 'drop' : '');

/** @param {string[]} commands @param {string} id */
const lastVerb = (commands, id) =>
  commands.findLast(text => NODE_COMMAND.test(text) && text.split(' ')[1] === id)?.split(' ')[0] ?? '';

/** The verb of the latest command to a node that is on its way, or ''. One that is only marked begins with `plan-`, so no
 * picture takes it for done. @param {Pick<Ctx, 'playhead'>} ctx @param {string} id */
export function pendingVerb({playhead}, id) {
  const marked = lastVerb(markedCommands(playhead), id);
  if (marked) return playhead.pending.length ? marked : `plan-${marked}`;
  return lastVerb(playhead?.pending ?? [], id);
}

/** How many requests a client is about to get. @param {Ctx} ctx @param {string} client */
export const pendingRequests = ({playhead}, client) =>
  commandsOf(playhead).filter(text => text.startsWith(`request ${client} `)).length;

/** The view in which the nodes whose crash is on its way are down. @param {Ctx} ctx @param {View} view */
export const withPendingCrashes = (ctx, view) => withCrashes(view, id => pendingVerb(ctx, id) === 'crash');

/** The same with the marked crashes too. @param {Ctx} ctx @param {View} view */
export const withPlannedCrashes = (ctx, view) => withCrashes(view, id => pendingVerb(ctx, id).endsWith('crash'));

/** @param {View} view @param {(id: string) => boolean} isDown @returns {View} */
function withCrashes(view, isDown) {
  const crashed = Object.keys(view.nodes)
    .filter(isDown)
    .map(id => [id, {...view.nodes[id], status: 'crashed'}]);
  return crashed.length ? {...view, nodes: {...view.nodes, ...Object.fromEntries(crashed)}} : view;
}

/** The network after all marked and pending cuts and repairs. @param {Ctx} ctx @param {NetworkState} network */
export const plannedNetwork = ({playhead}, network) => commandsOf(playhead).reduce(networkAfter, network);

/** The network to draw. A cut stays in the picture while its repair is only marked. @param {Ctx} ctx @param {NetworkState} network */
export function pendingNetwork({playhead, direction}, network) {
  const isDrawn = (/** @type {string} */ text) => playhead.pending.length > 0 || !/^(heal|mend)\b/.test(text);
  return [...commandsOf(playhead), ...(direction?.planned ?? [])].filter(isDrawn).reduce(networkAfter, network);
}

/** The groups that a command splits the cluster into. None, unless it is a `partition`. @param {string} command */
export const groupsOf = command =>
  /^partition (.+\|.+)$/
    .exec(command)?.[1]
    .split('|')
    .map(side => side.trim().split(/\s+/)) ?? [];

/** @param {NetworkState} network @param {string} command @returns {NetworkState} */
function networkAfter(network, command) {
  if (command === 'heal') return {...network, groups: [], cut: []};
  const groups = groupsOf(command);
  if (groups.length) return {...network, groups};
  const [, verb, src, arrow, dst] = /^(cut|mend) (\S+) (->|--) (\S+)$/.exec(command) ?? [];
  if (!verb) return network;
  /** @type {[string, string][]} */ const links = [[src, dst]];
  if (arrow === '--') links.push([dst, src]);
  const others = network.cut.filter(([a, b]) => !links.some(link => link[0] === a && link[1] === b));
  return {...network, cut: verb === 'cut' ? [...others, ...links] : others};
}
