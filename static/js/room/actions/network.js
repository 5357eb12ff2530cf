/** What can be done to links and to the network as a whole. A link's target is {src, dst}. */

import {firstRefusal, commandUnseen, mayTry, members, network, tryCommand} from './common.js';

/** @typedef {import('../../types.js').Ctx} Ctx */

/** @param {Ctx} ctx @param {string} a @param {string} b */
export function isCut(ctx, a, b) {
  return network(ctx).cut.some((/** @type {[string, string]} */ [x, y]) => x === a && y === b);
}

/** @param {Ctx} ctx @returns {true|string} */
function somethingToHeal(ctx) {
  const {cut, groups, rules} = network(ctx);
  return cut.length || groups.length || rules.length ? true : 'actions.why.whole';
}

/** @param {string} id @param {(ctx: Ctx, t: any) => true|string} also @param {(t: any) => string} text */
const onLink = (id, also, text) => ({
  id: `link.${id}`,
  label: `actions.link.${id}`,
  group: 'network',
  enabled: (/** @type {Ctx} */ ctx, /** @type {any} */ t) => firstRefusal(mayTry(ctx), also(ctx, t)),
  run: (/** @type {Ctx} */ ctx, /** @type {any} */ t) => tryCommand(ctx, text(t)),
});

/** Only slow links are drawn. */
const delay = {
  id: 'link.delay',
  label: 'actions.link.delay',
  group: 'network',
  enabled: mayTry,
  /** @param {Ctx} ctx @param {{src: string, dst: string, delay: string}} t */
  run: (ctx, {src, dst, delay}) =>
    commandUnseen(ctx, `link ${src} -- ${dst} delay ${delay}`, 'actions.done.delay', {
      src,
      dst,
      delay: delay.replace('ms..', '–').replace('ms', ' ms'),
    }),
};

const loss = {
  id: 'link.loss',
  label: 'actions.link.loss',
  group: 'network',
  enabled: mayTry,
  /** @param {Ctx} ctx @param {{src: string, dst: string, loss: string}} t */
  run: (ctx, {src, dst, loss}) =>
    commandUnseen(ctx, `link ${src} -- ${dst} loss ${loss}`, `actions.done.${Number(loss) ? 'loss' : 'no-loss'}`, {
      src,
      dst,
      percent: Number(loss) * 100,
    }),
};

/** @type {(ctx: Ctx, t: any) => true|string} */
const mayCut = (ctx, t) => (isCut(ctx, t.src, t.dst) ? 'actions.why.cut' : true);
/** @type {(ctx: Ctx, t: any) => true|string} */
const openEither = (ctx, t) => (isCut(ctx, t.src, t.dst) && isCut(ctx, t.dst, t.src) ? 'actions.why.cut' : true);
/** @type {(ctx: Ctx, t: any) => true|string} */
const mayMend = (ctx, t) => (isCut(ctx, t.src, t.dst) || isCut(ctx, t.dst, t.src) ? true : 'actions.why.not-cut');

const partition = {
  id: 'network.partition',
  label: 'actions.partition',
  group: 'network',
  enabled: (/** @type {Ctx} */ ctx) =>
    firstRefusal(mayTry(ctx), members(ctx).length > 1 ? true : 'actions.why.one-node'),
  /** @param {Ctx} ctx @param {string[][]} groups */
  run(ctx, groups) {
    if (!Array.isArray(groups)) return ctx.dialogs.partition();
    const text = `partition ${groups.map(g => g.join(' ')).join(' | ')}`;
    if (ctx.hands?.collectsMarks) return ctx.hands.toggle({kind: 'cut', target: 'network', commands: [text]});
    return tryCommand(ctx, text);
  },
};

const manual = {
  id: 'network.manual',
  label: 'actions.manual',
  shortcut: 'N',
  keys: ['n', 'N'],
  group: 'network',
  enabled: mayTry,
  /** Whoever becomes the network has all the time in the world: the cluster stands still until it is played or
   *  stepped. @param {Ctx} ctx */
  async run(ctx) {
    const on = !network(ctx).manual;
    await tryCommand(ctx, on ? 'network manual' : 'network auto');
    if (on && ctx.playhead.playing) await ctx.playhead.pause();
    if (!on && !ctx.playhead.playing) await ctx.playhead.play();
  },
};

const heal = {
  id: 'network.heal',
  label: 'actions.heal',
  shortcut: 'H',
  keys: ['h', 'H'],
  group: 'network',
  enabled: (/** @type {Ctx} */ ctx) => firstRefusal(mayTry(ctx), somethingToHeal(ctx)),
  run: (/** @type {Ctx} */ ctx) => tryCommand(ctx, 'heal'),
};

export const networkActions = [
  onLink('cut', mayCut, t => `cut ${t.src} -> ${t.dst}`),
  onLink('cutBoth', openEither, t => `cut ${t.src} -- ${t.dst}`),
  onLink('mend', mayMend, t => `mend ${t.src} -- ${t.dst}`),
  delay,
  loss,
  partition,
  manual,
  heal,
];
