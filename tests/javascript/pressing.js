/** A hand-made room that notes what its actions do. n1 is up, n2 is paused, n3 has crashed, and k1 is a client. */

import {Actions} from '../../static/js/core/actions.js';
import {roomActions} from '../../static/js/room/actions/all.js';
import {nodeActions} from '../../static/js/room/actions/node.js';

const machine = (status, more) => ({status, clock: 1, services: {raft: {state: {}, timers: {}}}, ...more});
const client = more => machine('up', {client: true, services: {'raft-client': {state: {}, timers: {}}}, ...more});
export const VIEWER = {'playhead.mayDrive': false, 'store.you.role': 'viewer'};
export const OFFLINE = {'connection.state': 'closed'};
const PLAYHEAD_STEPS = ['play', 'pause', 'seek', 'follow', 'setSpeed', 'setPaced', 'ask', 'transport'];

/** `changes` has values by their paths, such as `playhead.playing`. A function in it gets `note` as `this`. */
export function roomWith(changes = {}) {
  const log = [];
  const written = it => (typeof it === 'object' ? JSON.stringify(it) : it);
  const note = (...words) =>
    void log.push(
      words
        .filter(it => it !== undefined)
        .map(written)
        .join(' '),
    );
  const noting = (...names) => Object.fromEntries(names.map(name => [name, async (...args) => note(name, ...args)]));
  const view = {
    nodes: {n1: machine('up'), n2: machine('paused'), n3: machine('crashed'), k1: client()},
    messages: {7: {id: 7, dst: 'n1'}, 8: {id: 8, dst: 'n2', held: true}, 9: {id: 9, dst: 'n3'}},
    network: {cut: [], groups: [], rules: [], manual: false},
  };
  const ctx = {
    view,
    chosen: {node: '', message: 0},
    page: {},
    i18n: {t: key => key, has: () => false},
    lens: {service: 'raft', client: 'raft-client', ring: () => 'election', rings: name => name === 'lease'},
    lenses: {names: ['raft']},
    showing: {names: ['raft'], picture: '', tellServer() {}},
    layers: {hasQuiet: true, mayResetClass: () => false, ...noting('toggle')},
    dialogs: {...noting('partition', 'request', 'node', 'message'), close: () => false},
    selection: {get: () => ctx.chosen, set: change => note('select', change)},
    connection: {
      state: 'open',
      forbids: () => false,
      async command(text, at, {before = [], also = []}) {
        note([...before, text, ...also].join('; '), at);
        return {seq: 51};
      },
      send: async ({type, action: _, ...rest}) => note(type, ...(Object.keys(rest).length ? [rest] : [])),
    },
    store: {
      oldest: 1,
      oldestTime: () => 0,
      event() {},
      async until() {},
      services: {raft: {crashes: true}, 'raft-client': {crashes: false}},
      transport: {speed: 0.01},
      room: {id: 'r1', config: {speed: 0.01}},
      you: {role: 'driver'},
      people: {viewers: 1},
    },
    playhead: {
      mayDrive: true,
      following: true,
      playing: false,
      atHead: true,
      speed: 0.01,
      time: 900.5,
      pending: [],
      shown: {view, seq: 50, time: 900.5},
      meant: {live: true, branch: 'b1', seq: 50, time: 900.5},
      resolve: () => ctx.playhead.meant,
      activity: {during: work => work()},
      steps: noting('toEvent', 'toRule'),
      addPending: () => () => {},
      cutTo() {},
      changed() {},
      ...noting(...PLAYHEAD_STEPS),
    },
  };
  globalThis.document = {body: {dataset: changes.seat ? {seat: changes.seat} : {}}};
  for (const [path, value] of Object.entries(changes)) {
    const names = path.split('.');
    const owner = names.slice(0, -1).reduce((it, name) => (it[name] ??= {}), ctx);
    owner[names.at(-1)] = typeof value === 'function' ? value.bind(note) : value;
  }
  ctx.actions = new Actions(ctx, [...roomActions, ...nodeActions]);
  return {ctx, log};
}

/** What an action does, or `why:` and its reason not to. In place of an id, it takes the event of a key. */
export async function press(id, target, changes) {
  const {ctx, log} = roomWith(changes);
  const action = id.key ? ctx.actions.forKey(id) : ctx.actions.get(id);
  const may = action.enabled(ctx, target);
  if (may !== true) return may.replace(/^\w+\.why\./, 'why:');
  await action.run(ctx, target);
  return log.join(', ');
}

/** A method that notes its calls. */
export const noted = name =>
  function (...args) {
    this(name, ...args);
  };
