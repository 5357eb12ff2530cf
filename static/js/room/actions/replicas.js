/** The playground on the quorum store's board: W and R, a slow replica, and a read at a replica. */

import {heldFor, isSlow} from '../../lenses/quorum/board.js';
import {includes, levelsOf, preference, slowRule, unusedValue} from '../../lenses/quorum/versions.js';
import {Scene} from '../../lenses/shared/scene.js';
import {command, experiment, mayAct, onService} from './common.js';

/** @import {Ctx, Fields, View} from '../../types.js' */

const SERVICE = 'quorum';

/** The view that a command given now would meet: the room can be ahead of the picture. @param {Ctx} ctx */
const viewNow = ({playhead, store}) =>
  /** @type {View} */ ((playhead.following && store.viewAt(store.head)) || playhead.shown.view);

/** The clients that talk to the store, with their states. @param {Ctx} ctx @returns {[string, Fields][]} */
function clientsNow(ctx) {
  const side = ctx.lenses.of(SERVICE).client;
  return Object.entries(viewNow(ctx).nodes)
    .filter(([, node]) => node.status === 'up' && side in node.services)
    .map(([name, node]) => [name, node.services[side].state]);
}

/** The moves so far: the commands of one are all given before those of the next. @type {Promise<unknown>} */
let made = Promise.resolve();

/** @param {Ctx} ctx @param {Fields} move as a control of the board has it */
export function play(ctx, move) {
  const make = () => makeMove(ctx, move);
  made = made.then(make, make);
  return made;
}

/** @param {Ctx} ctx @param {Fields} move */
async function makeMove(ctx, move) {
  const scene = new Scene(viewNow(ctx), ctx.lenses.of(SERVICE));
  const {options = {}} = scene.lens.described;
  if (move.verb === 'step') {
    /** @type {any} */ const levels = levelsOf(scene.view, options);
    levels[move.name] = Math.max(1, Math.min(options.n, levels[move.name] + move.by));
    return setLevels(ctx, levels);
  }
  const commands = commandsFor(move, scene, clientsNow(ctx), onService(ctx, SERVICE));
  if (move.verb === 'quick') for (const text of commands) await command(ctx, text);
  else await experiment(ctx, commands);
  if (!ctx.playhead.playing && !ctx.story?.waits) await ctx.playhead.play();
}

/**
 * A replica is slow until it is released, however long the visitor takes to read from it. It is left with an old value: a
 * new one is written elsewhere, and one that has none gets a first one.
 * @param {Fields} move @param {Scene} scene @param {[string, Fields][]} clients @param {string} on the end of a request
 * @returns {string[]}
 */
function commandsFor({verb, node, key}, scene, clients, on) {
  const {view, members, up} = scene;
  const request = (/** @type {string} */ op, at = node) => `request ${clients[0][0]} ${op} at ${at}${on}`;
  const hold = `hold ${slowRule(node)}`;
  const isRuled = view.network.rules.includes(hold);
  if (verb === 'read') return [request(`get ${key}`)];
  const reachable = heldFor(view, node).filter(({src}) => !scene.cut.has(`${src} ${node}`));
  if (verb === 'quick')
    return [...(isRuled ? [`allow ${slowRule(node)}`] : []), ...reachable.map(m => `deliver #${m.id}`)];
  const servers = members.map(id => scene.state(id));
  const states = clients.map(([, s]) => s);
  const first = unusedValue(servers, states, key, 1);
  const writer = preference(key, members).find(id => id !== node && up.includes(id) && !isSlow(view, id));
  const {options} = scene.lens.described;
  const isUnseen = servers.some(s =>
    s.store?.[key]?.some((/** @type {any} */ v) => !includes(options, states[0].seen?.[key] ?? [], v)),
  );
  return [
    ...(isRuled ? [] : [hold]),
    ...(isUnseen || states.slice(1).some(s => s.pending) ? [request(`get ${key}`, writer)] : []), // or the new value would be a sibling
    ...(scene.state(node).store?.[key] ? [] : [request(`put ${key} ${first}`)]),
    ...(writer ? [request(`put ${key} ${unusedValue(servers, states, key, first / 2)}`, writer)] : []),
  ];
}

/** Ends the telling of newcomers. */
let stopTelling = () => {};

/** Tells all clients W and R, and those that come later, too. @param {Ctx} ctx @param {{w: number, r: number}} levels */
export async function setLevels(ctx, {w, r}) {
  const order = (/** @type {string} */ client) => `tell ${client} levels ${w} ${r}${onService(ctx, SERVICE)}`;
  const told = new Set(clientsNow(ctx).map(([name]) => name));
  stopTelling();
  for (const client of told) await command(ctx, order(client));
  stopTelling(); // of a press that has overtaken this one
  stopTelling = ctx.store.subscribe(() => {
    if (mayAct(ctx) !== true || !ctx.playhead.shown.live) return;
    for (const [client] of clientsNow(ctx).filter(([name]) => !told.has(name))) {
      told.add(client);
      ctx.connection.command(order(client)).catch(() => {}); // it has left again
    }
  });
}
