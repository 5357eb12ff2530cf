/** Builds the entries of the *Show me…* menu that act on the current cluster: the protocol's named experiments, and its
 * other views, such as a comparison. */

import {BASE} from '../../core/base.js';
import {shortServiceName} from '../../core/words.js';
import {WITH_ROW} from '../../figure/lenses.js';
import {NEEDS_REPAIR, isRepair} from '../actions/places.js';
import {VARIANT} from '../views/lens-tabs.js';

/** @import {Ctx} from '../../types.js' */
/** @import {Invitations} from '../views/invitations.js' */
/** @import {Entry} from './show-me.js' */

/** Matches the names of simple requests and faults, which are not listed as named experiments. */
const PLAIN = /^(write|create|propose|transfer|read|race|cut|crash-one)$/;

/** Returns the *Show me…* menu's entries for the protocol's named experiments, including those that a fault has
 * disabled, followed by entries for the action buttons that do not fit in the row of controls.
 * @param {Ctx} ctx @param {Invitations} invitations @returns {Entry[]} */
export function experimentsOf({actions, i18n}, invitations) {
  const {buttons, inRow, usual} = invitations;
  const named = usual.filter(({name}) => !PLAIN.test(name) && !isRepair(name));
  const spare = buttons.filter(({name}, place) => !inRow.includes(place) && !named.some(it => it.name === name));
  return [...named, ...spare].map(({id, name, title}) => {
    const may = buttons.some(it => it.id === id) ? actions.enabled(id) : NEEDS_REPAIR;
    const line = `invitation.${name}.line`;
    const refusal = may === true ? '' : i18n.t(may);
    const press = () => (refusal ? actions.notice(refusal) : invitations.press(id));
    return {id, title, line: i18n.has(line) ? i18n.t(line) : '', refusal, press};
  });
}

/** Returns the label of the button that compares this tab's protocol with its usual counterpart. @param {Ctx} ctx */
export const comparisonWords = ctx =>
  ctx.i18n.t('actions.pair.with', {other: shortServiceName(ctx, ctx.showing.usualPair[1] ?? '')});

/** Returns the *Show me…* menu's entries for other views: the comparison with another protocol, the variant
 * (Multi-Paxos) and the quorum calculator. The first two are left out while *Details* is on, because the header then
 * has them.
 * @param {Ctx} ctx @returns {Entry[]} */
export function viewsOf(ctx) {
  const {actions, i18n, layers, lenses, playhead, showing} = ctx;
  const shown = showing.names.join();
  /** @type {Entry[]} */ const entries = [];
  if (layers.isFolded && !showing.picture && actions.enabled('page.compareOwn') === true)
    entries.push({id: 'page.compareOwn', title: comparisonWords(ctx), press: () => actions.run('page.compareOwn')});
  if (layers.isFolded && shown === VARIANT.of && lenses.names.includes(VARIANT.service)) {
    const title = i18n.t('actions.variant', {name: shortServiceName(ctx, VARIANT.service)});
    entries.push({id: 'variant', title, press: () => showing.choose(VARIANT.service, '')});
  }
  if (shown === WITH_ROW && layers.hasQuiet) {
    const playground = /** @type {import('../playground/playground.js').Playground|undefined} */ (lenses.playground);
    const address = () => (playhead.shown.view && playground?.calculatorAt(playhead.shown.view)) || `${BASE}/quorum`;
    entries.push({id: 'calculator', title: i18n.t('stage.calculator'), press: () => location.assign(address())});
  }
  return entries;
}
