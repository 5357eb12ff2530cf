/** Collects from a page's context all that a frame of the tree is made from. */

import {pendingNetwork, pendingVerb} from '../../core/pending.js';
import {endpointsOf, namesOf} from '../stage/direction.js';
import {SERVICE, serversOf} from '../zookeeper-values.js';
import {castOf} from './cast.js';
import {servingIn} from './ensemble.js';
import {notesIn} from './words.js';

/** @import {Ctx, Shown} from '../../types.js' */
/** @import {Model} from './model.js' */

const TOLD = 'beat.tree.';

/** Whether it matters which server a client talks to. @param {Model} model */
export const doServersMatter = ({view, recent}) =>
  servingIn(view).length < serversOf(view).length ||
  view.network.cut.length > 0 ||
  Boolean(view.network.slow?.length) ||
  recent.some(({params}) => params.server || params.servers);

/** @param {Ctx} ctx @param {Model} model @param {Pick<Shown, 'time'|'playing'>} shown
 * @param {{chosen?: string, server?: string, pinned?: string}} choice of the viewer
 * @returns {import('./types.js').Scene & {notes: object}} `notes` is what the words under znodes depend on */
export function sceneOf(ctx, model, {time, playing}, {chosen = '', server = '', pinned = ''}) {
  const {i18n, direction, pointed, lens} = ctx;
  const isAboutServers = Boolean(direction?.topics?.includes('servers'));
  const isInStep = direction?.since !== undefined;
  const fields = direction?.fields ?? namesOf(ctx.showing?.lessonFocus ?? [], 'field');
  const notes = {server, fields, comparesAll: isAboutServers && !playing};
  const {key = '', params = {}, from = 0} = ctx.playhead.player?.narrationOf(SERVICE) ?? {};
  return {
    ...{model, time, i18n, chosen, server, pinned, notes},
    cast: castOf(ctx, model),
    notesOf: notesIn(model, i18n, notes),
    told: key.startsWith(TOLD) ? {kind: key.slice(TOLD.length), from} : undefined,
    named: params.who,
    present: (isInStep || ctx.layers?.isPlayed) && lens.showsTree ? Object.keys(model.view.nodes) : [],
    omitsFormer: isInStep && !direction.topics?.includes('session'),
    marked: [chosen, server, pinned, ...endpointsOf(pointed ?? [])],
    hidden: direction?.hide,
    namesServers: isAboutServers || Boolean(server) || doServersMatter(model),
    isUnconcluded: Boolean(lens.isUnconcluded || direction?.isAsked),
    pendingOf: id => pendingVerb(ctx, id),
    network: pendingNetwork(ctx, model.view.network),
  };
}
