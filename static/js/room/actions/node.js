/** What can be done to a machine, and to a client. The target is its name. */

import {failAsOffline} from '../../core/refused.js';
import {SILENCEABLE, silence, silencedBy} from '../../lenses/shared/unheard.js';
import {
  branchOff,
  firstRefusal,
  clients,
  commandUnseen,
  experiment,
  mayTry,
  members,
  network,
  newClient,
  node,
  onService,
  playerOf,
  tryCommand,
} from './common.js';
import {canCrash, chosenNode, clickNode, crashOrRestart, hasStatus} from './power.js';

/** @typedef {import('../../types.js').Ctx} Ctx */

/** The timers of a node that run: the one on its ring first. @param {Ctx} ctx @param {string} id @returns {string[]} */
export function runningTimers(ctx, id) {
  const {lens} = ctx;
  const {state, timers} = node(ctx, id)?.services[lens.service] ?? {state: {}, timers: {}};
  const ring = lens.ring(state, timers);
  return Object.keys(timers).sort(
    (a, b) => Number(b === ring) - Number(a === ring) || Number(lens.rings(b)) - Number(lens.rings(a)),
  );
}

/** The target names a node, and one of its timers if it is not the first. */
const timeout = {
  id: 'node.timeout',
  label: 'actions.timeout',
  group: 'node',
  enabled(/** @type {Ctx} */ ctx, /** @type {any} */ t) {
    const id = chosenNode(ctx, t?.id ?? t);
    const running = runningTimers(ctx, id);
    return firstRefusal(
      mayTry(ctx),
      hasStatus(ctx, id, 'up'),
      (t?.timer ? running.includes(t.timer) : running.length) ? true : 'actions.why.no-timer',
    );
  },
  run(/** @type {Ctx} */ ctx, /** @type {any} */ t) {
    const id = chosenNode(ctx, t?.id ?? t);
    return tryCommand(ctx, `timeout ${id} ${t?.timer ?? runningTimers(ctx, id)[0]}${onService(ctx, ctx.lens.service)}`);
  },
};

/** What the protocol lets an operator tell a node: {id, order, args}. */
const order = {
  id: 'node.order',
  label: 'actions.order',
  group: 'node',
  enabled: (/** @type {Ctx} */ ctx, /** @type {any} */ t) => firstRefusal(mayTry(ctx), hasStatus(ctx, t?.id, 'up')),
  run: (/** @type {Ctx} */ ctx, /** @type {{id: string, order: string, args?: string[], service?: string}} */ t) =>
    tryCommand(
      ctx,
      `${['tell', t.id, t.order, ...(t.args ?? [])].join(' ')}${onService(ctx, t.service ?? ctx.lens.service)}`,
    ),
};

/** The sides of the partition, or else all servers. @param {Ctx} ctx */
function sidesOf(ctx) {
  const groups = ctx.playhead.shown.view?.network.groups;
  return groups?.length ? groups : [members(ctx)];
}

/** Gives a server or a client a side of its own, and keeps the other sides. */
const cutOff = {
  id: 'node.partition',
  label: 'actions.cut-off',
  group: 'node',
  enabled: (/** @type {Ctx} */ ctx, /** @type {string} */ t) =>
    firstRefusal(
      mayTry(ctx),
      hasStatus(ctx, chosenNode(ctx, t), 'up', 'paused', 'crashed'),
      sidesOf(ctx).some(side => side.join() === chosenNode(ctx, t)) ? 'actions.why.cut-off' : true,
    ),
  run(/** @type {Ctx} */ ctx, /** @type {string} */ t) {
    const id = chosenNode(ctx, t);
    const others = sidesOf(ctx).map(side => side.filter(other => other !== id).join(' '));
    return tryCommand(ctx, `partition ${[id, ...others].join(' | ')}`);
  },
};

/** The commands that cut each link from another server to this one. @param {Ctx} ctx @param {string} id */
const cutsTowards = (ctx, id) =>
  members(ctx)
    .filter(src => src !== id && !network(ctx).cut.some(link => link[0] === src && link[1] === id))
    .map(src => `cut ${src} -> ${id}`);

/** A server can still send, but no message of another server reaches it. */
const deafen = {
  id: 'node.deafen',
  label: 'actions.deafen',
  group: 'node',
  enabled: (/** @type {Ctx} */ ctx, /** @type {string} */ id) =>
    firstRefusal(mayTry(ctx), cutsTowards(ctx, id).length ? true : 'actions.why.deaf'),
  async run(/** @type {Ctx} */ ctx, /** @type {string} */ id) {
    const commands = cutsTowards(ctx, id);
    if (ctx.hands?.collectsMarks) return ctx.hands.toggle({kind: 'cut', target: `towards ${id}`, commands});
    if (!ctx.playhead.mayDrive) await branchOff(ctx);
    return experiment(ctx, commands);
  },
};

/** Whether nobody hears a server on this tab. @param {Ctx} ctx @param {string} id */
const isUnheard = (ctx, id) => network(ctx).rules.some(rule => silencedBy(rule, ctx.lens.service) === id);

/** A server still receives and stores, but all that it sends on this tab is lost; or the repair of that.
 * @param {'silence'|'hear'} name */
const hearing = name => ({
  id: `node.${name}`,
  label: `actions.${name}`,
  group: 'node',
  enabled: (/** @type {Ctx} */ ctx, /** @type {string} */ id) =>
    firstRefusal(
      mayTry(ctx),
      (SILENCEABLE.includes(ctx.lens.service) && isUnheard(ctx, id) === (name === 'hear')) || 'actions.why.unknown',
    ),
  async run(/** @type {Ctx} */ ctx, /** @type {string} */ id) {
    const rule = network(ctx).rules.find(it => silencedBy(it, ctx.lens.service) === id);
    const commands = [rule ? rule.replace('drop', 'allow') : silence(id, onService(ctx, ctx.lens.service))];
    if (ctx.hands?.collectsMarks) return ctx.hands.toggle({kind: 'cut', target: `from ${id}`, commands});
    if (!ctx.playhead.mayDrive) await branchOff(ctx);
    return experiment(ctx, commands);
  },
});

/** @param {Ctx} ctx @param {string} id @param {number} rate @returns {true|string} */
function clockIsNot(ctx, id, rate) {
  return node(ctx, id)?.clock === rate ? 'actions.why.same-clock' : true;
}

/** @param {string} id @param {string} label @param {string[]} statuses @param {(id: string) => string} text
 * @param {any} [more] `done`: what is said of it, where the picture may look as before */
const onMachine = (id, label, statuses, text, more = {}) => ({
  id,
  label,
  group: 'node',
  ...more,
  enabled: (/** @type {Ctx} */ ctx, /** @type {string} */ target) =>
    firstRefusal(
      mayTry(ctx),
      hasStatus(ctx, chosenNode(ctx, target), ...statuses),
      more.also ? more.also(ctx, chosenNode(ctx, target)) : true,
    ),
  run(/** @type {Ctx} */ ctx, /** @type {string} */ target) {
    const node = chosenNode(ctx, target);
    return more.done ? commandUnseen(ctx, text(node), more.done, {node}) : tryCommand(ctx, text(node));
  },
});

/** @param {number} rate @param {string} name */
const clock = (rate, name) =>
  onMachine(`node.clock.${name}`, `actions.clock.${name}`, ['up', 'paused', 'crashed'], id => `clock ${id} ${rate}`, {
    also: (/** @type {any} */ c, /** @type {string} */ id) => clockIsNot(c, id, rate),
  });

/** @param {string} by @param {string} name */
const clockJump = (by, name) =>
  onMachine(`node.clock.${name}`, `actions.clock.${name}`, ['up', 'paused', 'crashed'], id => `clock ${id} ${by}`, {
    done: `actions.done.clock-${name}`,
  });

/** @param {string} lie */
const lie = lie =>
  onMachine(`node.lie.${lie}`, `actions.lie.${lie}`, ['up', 'paused', 'crashed'], id => `byzantine ${id} ${lie}`, {
    also: (/** @type {any} */ c, /** @type {string} */ id) =>
      (node(c, id)?.byzantine || 'off') === lie ? 'actions.why.same-lie' : true,
  });

const request = {
  id: 'client.request',
  label: 'actions.request',
  group: 'client',
  enabled: (/** @type {Ctx} */ ctx) => firstRefusal(mayTry(ctx), clients(ctx).length ? true : 'actions.why.no-client'),
  /** @param {Ctx} ctx @param {{client?: string, text: string, at?: string, service?: string}} t */
  run: (ctx, t) =>
    tryCommand(
      ctx,
      `request ${t.client || clients(ctx)[0]} ${t.text}${t.at ? ` at ${t.at}` : ''}${onService(ctx, t.service ?? ctx.lens.service)}`,
    ),
};

/** @param {Ctx} ctx @param {string} id */
const loadOf = (ctx, id) => node(ctx, id)?.services[ctx.lens.client]?.state.load ?? 0;

const load = {
  id: 'client.load',
  label: 'actions.load',
  group: 'client',
  enabled: (/** @type {Ctx} */ ctx) => mayTry(ctx),
  /** @param {Ctx} ctx @param {{client: string, every: string}} t */
  run: (ctx, t) => tryCommand(ctx, `load ${t.client} ${t.every}${onService(ctx, ctx.lens.service)}`),
};

const loadOff = {
  id: 'client.loadOff',
  label: 'actions.load.off',
  group: 'client',
  enabled: (/** @type {Ctx} */ ctx, /** @type {string} */ t) =>
    firstRefusal(mayTry(ctx), loadOf(ctx, t) ? true : 'actions.why.no-load'),
  run: (/** @type {Ctx} */ ctx, /** @type {string} */ t) =>
    tryCommand(ctx, `load ${t} off${onService(ctx, ctx.lens.service)}`),
};

/** The next free name of its kind: one that has left keeps its own, and the server says which is free. */
const join = {
  id: 'client.join',
  label: 'actions.join',
  group: 'client',
  enabled: (/** @type {Ctx} */ ctx) => mayTry(ctx),
  async run(/** @type {Ctx} */ ctx) {
    if (!ctx.playhead.mayDrive) await branchOff(ctx);
    const taken = clients(ctx).map(id => Number(/^k(\d{1,9})$/.exec(id)?.[1] ?? 0));
    return newClient(ctx, `k${taken.reduce((a, b) => Math.max(a, b), 0) + 1}`);
  },
};

const leave = {
  id: 'client.leave',
  label: 'actions.leave',
  group: 'client',
  enabled: (/** @type {Ctx} */ ctx, /** @type {string} */ t) =>
    firstRefusal(mayTry(ctx), node(ctx, t)?.joined ? true : 'actions.why.not-joined'),
  run: (/** @type {Ctx} */ ctx, /** @type {string} */ t) => tryCommand(ctx, `leave ${t}`),
};

const inspect = {
  id: 'node.inspect',
  label: 'actions.inspect',
  group: 'node',
  enabled: () => true,
  run(/** @type {Ctx} */ ctx, /** @type {string} */ t) {
    ctx.selection.set({node: t, tab: 'node'});
    ctx.layers.toggle('panel', true);
  },
};

/** Where a ZooKeeper client's commands are typed. */
const shell = {
  id: 'client.shell',
  label: 'actions.shell',
  group: 'client',
  enabled: () => true,
  async run(/** @type {Ctx} */ ctx, /** @type {string} */ t) {
    const {handOf} = await import('./hand.js').catch(failAsOffline);
    handOf(ctx).name = t;
    ctx.selection.set({tab: 'shell'});
    ctx.layers.toggle('panel', true);
  },
};

/** Tells the story that made a thing, and returns to the present. */
const why = {
  id: 'story.why',
  label: 'why',
  group: 'node',
  enabled: () => true,
  async run(/** @type {Ctx} */ ctx, /** @type {import('../../lenses/shared/stories/things.js').Thing} */ thing) {
    const [{explain}, player] = await Promise.all([import('../../figure/story/why.js'), playerOf(ctx)]).catch(
      failAsOffline,
    );
    await ctx.showing.fetch(ctx.showing.names);
    const beats = await explain(ctx, thing);
    if (beats) player.replay(beats);
    else ctx.actions.notice(ctx.i18n.t('why.gone'));
  },
};

export const nodeActions = [
  why,
  crashOrRestart,
  clickNode,
  onMachine('node.crash', 'actions.crash', ['up', 'paused'], id => `crash ${id}`, {also: canCrash}),
  onMachine('node.powerloss', 'actions.powerloss', ['up', 'paused', 'crashed'], id => `powerloss ${id}`, {
    also: (/** @type {Ctx} */ c, /** @type {string} */ id) =>
      node(c, id)?.how ? 'actions.why.crashed' : canCrash(c, id),
  }),
  onMachine('node.restart', 'actions.restart', ['crashed'], id => `restart ${id}`),
  onMachine('node.erase', 'actions.erase', ['crashed'], id => `erase ${id}`, {done: 'actions.done.erase'}),
  cutOff,
  deafen,
  hearing('silence'),
  hearing('hear'),
  onMachine('node.pause', 'actions.pause', ['up'], id => `pause ${id}`),
  onMachine('node.resume', 'actions.resume', ['paused'], id => `resume ${id}`),
  timeout,
  order,
  onMachine('node.crashBeforeSave', 'actions.crash.before', ['up', 'paused'], id => `crash ${id} before save`, {
    also: canCrash,
    done: 'actions.done.crash-before',
  }),
  onMachine('node.crashAfterSave', 'actions.crash.after', ['up', 'paused'], id => `crash ${id} after save`, {
    also: canCrash,
    done: 'actions.done.crash-after',
  }),
  ...['silent', 'two-faced', 'alters', 'forges', 'off'].map(lie),
  clock(1.5, 'fast'),
  clock(0.5, 'slow'),
  clock(1, 'true'),
  clockJump('-1s', 'back'),
  clockJump('+1s', 'forward'),
  request,
  load,
  loadOff,
  join,
  leave,
  inspect,
  shell,
];
