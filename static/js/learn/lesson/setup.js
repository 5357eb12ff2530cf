/** What a lesson has set up that changes how an experiment ends. Stories do not repeat it. */

import {bodyOf} from '../../core/events.js';
import {leaders, serversOf} from '../../core/leaders.js';

/** @import {Ctx, Lens, Step, View} from '../../types.js' */

/** A time-out of two seconds or more is one that the lesson keeps out of its way. */
const LONG_SPAN = /^([2-9]|\d\d+)s(\.\.\d+s)?$/;
/** More slow links than this are counted. */
const MOST_LINKS = 2;

/** Short phrases, for the services that are shown. @param {Ctx} ctx @param {View} view @param {Step[]} steps @returns {string[]} */
export function setupOf(ctx, view, steps) {
  const lenses = ctx.showing.names.map(name => ctx.lenses.of(name));
  const phrases = lenses.flatMap(lens => [
    ...spares(ctx, lens, view),
    ...unusualOptions(ctx, lens.service),
    ...unusualOptions(ctx, lens.client),
  ]);
  const traps = Object.keys(view.nodes).filter(
    id => view.nodes[id].trap && steps.some(step => step.do.some(text => text.startsWith(`crash ${id} `))),
  );
  const crashes = traps.map(node => ctx.i18n.t('detour.trap', {node}));
  if (view.network.rules.length) phrases.unshift(ctx.i18n.t('detour.rules'));
  return [...new Set([...crashes, ...erasedDisks(ctx, view, steps), ...phrases, ...slowLinks(ctx, view)])];
}

/** The trace says whether the lesson had come so far. @param {Ctx} ctx @param {View} view @param {Step[]} steps */
function erasedDisks({store, i18n}, view, steps) {
  const isErase = (/** @type {string} */ text) => text.startsWith('erase ');
  const erasing = steps.filter(step => step.start.seq < view.seq && step.do.some(isErase));
  return erasing.flatMap(({start, end}) => {
    const [first, last] = [start.seq + 1, Math.min(end.seq, view.seq)];
    store.ensureRange(first, last);
    const commands = store.range(first, last).flatMap(e => (e.kind === 'command' ? [bodyOf.command(e).text] : []));
    return commands.filter(isErase).map(text => i18n.t('detour.erased', {node: text.split(' ')[1]}));
  });
}

/** The catalogue has a phrase for each value that matters. @param {Ctx} ctx @param {string} service */
function unusualOptions({store, i18n}, service) {
  return Object.entries(store.services[service]?.options ?? {}).flatMap(([name, value]) => {
    const [, seconds] = LONG_SPAN.exec(value) ?? [];
    const key = `detour.${i18n.wordsOf(service)}.${name}.${seconds ? 'long' : value}`;
    return i18n.has(key) ? [i18n.t(key, {seconds})] : [];
  });
}

/** @param {Ctx} ctx @param {Lens} lens @param {View} view */
function spares({i18n}, lens, view) {
  const servers = serversOf(view, lens);
  const states = servers.map(id => view.nodes[id].services[lens.service]?.state ?? {});
  const outsiders = servers.filter(id => lens.isOutsider?.(id, states));
  const isChanging = outsiders.includes(leaders(view, lens)[0]); // its removal is not committed yet
  return outsiders.length && !isChanging
    ? [i18n.t('detour.spares', {nodes: outsiders.join(i18n.t('detour.comma'))})]
    : [];
}

/** @param {Ctx} ctx @param {View} view */
function slowLinks({i18n}, {network: {slow = []}}) {
  const links = [...new Set(slow.map(([src, dst]) => [src, dst].sort().join('–')))];
  if (links.length > MOST_LINKS) return [i18n.t('detour.slow.many', {count: links.length})];
  return links.map(link => i18n.t('detour.slow', {link}));
}
