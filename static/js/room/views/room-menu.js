/** A room's entries in the site's menu: how the story is told, what else can be done with the room, and how the page looks. */

import {HAS_SEARCH} from '../../core/base.js';
import {button, h, set} from '../../core/dom.js';
import {network} from '../actions/common.js';
import {summaryAddress} from './summary.js';

/** @import {Action, Ctx} from '../../types.js' */

/** @type {Record<string, string>} */
const LABELS = {'story.events': 'story.level.events'};

/** @param {Ctx} ctx @returns {HTMLElement[]} */
export function roomMenu(ctx) {
  const ofPage = [...(HAS_SEARCH ? ['search'] : []), 'language', 'theme', 'help', 'report'];
  const ofRoom = ctx.layers.hasQuiet ? [storyEntries(ctx), roomEntries(ctx)] : [entry(ctx, 'page.export')];
  return [ofPage.flatMap(name => entry(ctx, `page.${name}`)), ...ofRoom]
    .filter(entries => entries.length)
    .map(entries => h('div', {class: 'menu-group'}, entries));
}

/** None for an action that is not possible now. @param {Ctx} ctx @param {string} id @param {string} [label] @returns {HTMLElement[]} */
function entry({actions, i18n}, id, label) {
  if (actions.enabled(id) !== true) return [];
  const action = /** @type {Action} */ (actions.get(id));
  const key = action.shortcut ? [h('kbd', {'aria-hidden': 'true'}, [action.shortcut])] : [];
  return [button('quiet', () => actions.run(id), [h('span', {}, [i18n.t(label ?? action.label)]), ...key])];
}

/** @param {Ctx} ctx */
function storyEntries(ctx) {
  const {playhead, story, layers, hands} = ctx;
  const settings = {
    'story.pace': playhead.wantsPace,
    'story.ask': story?.asksFirst,
    'story.background': ctx.showing.hasBackground,
    'story.events': story?.events,
  };
  return [
    ...entry(
      ctx,
      'time.toggle',
      playhead.playing && !(layers.isFolded && hands?.offersGoOn) ? 'actions.time.pause' : undefined,
    ),
    ...Object.entries(settings).flatMap(([id, isOn]) =>
      entry(ctx, id, LABELS[id]).map(el => set(el, {'aria-pressed': Boolean(isOn)})),
    ),
  ];
}

/** @param {Ctx} ctx */
function roomEntries(ctx) {
  const {showing, store, i18n} = ctx;
  const href = summaryAddress(ctx);
  return [
    ...entry(ctx, 'network.heal'),
    ...(network(ctx).manual ? entry(ctx, 'network.manual', 'actions.manual.on') : []),
    ...(store.isPrivate ? entry(ctx, 'branch.fork', 'actions.fork.on') : []),
    ...(showing.pair && !showing.isByTurns ? [] : entry(ctx, 'page.compare')),
    ...(showing.pair ? entry(ctx, 'page.pair', 'actions.pair.off') : []),
    ...entry(ctx, 'page.export'),
    ...(document.querySelector('.start-over')?.clientWidth ? [] : entry(ctx, 'branch.startOver')),
    ...entry(ctx, 'branch.reset'),
    ...entry(ctx, 'page.class'),
    ...(href ? [h('a', {class: 'quiet', href}, [i18n.t('stage.summary')])] : []),
  ];
}
