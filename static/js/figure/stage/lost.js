/** The figures of messages that have been dropped. */

import {effectDuration, endOf, fading, lostAt, messageBeforeDrop} from './effects.js';
import {crossReach} from './glyphs.js';
import {lastingLosses} from './measures.js';
import {along, clearOf, covers, dotAt} from './tracks.js';
import {isSeparated} from './facts.js';
import {wallAt} from './wall.js';

/** @import {Event, Message, Shown} from '../../types.js' */
/** @import {Figure, Messages} from './messages.js' */

/** Where a loss that the sentence tells is drawn. Next to a server, its cross would seem to be about that server. */
const MIDWAY = 0.5,
  BEHIND_PILL = 0.8;

/** @param {Messages} messages @param {{event: Event}[]} recent @param {Shown} shown */
export function lostFigures(messages, recent, shown) {
  const {ctx} = messages;
  const told = [ctx.shot?.message, ...(ctx.shot?.lost ?? [])].flatMap(id => endOf(ctx, shown, id) ?? []);
  const lasting = [...lastingLosses(ctx, shown.seq), ...told.filter(({kind}) => kind === 'drop')];
  const drops = new Set([...lasting, ...recent.map(({event}) => event).filter(({kind}) => kind === 'drop')]);
  return [...drops].flatMap(event => lostFigure(messages, event, shown, lasting.includes(event)));
}

/** A dropped message fades where it died, unless it lasts; a heartbeat never does.
 * @param {Messages} messages @param {Event} event @param {Shown} shown @param {boolean} lasts
 * @returns {Figure[]} none once it has faded */
function lostFigure(messages, event, shown, lasts) {
  const m = messageBeforeDrop(event, messages.ctx.store);
  const figure = m && messages.figureOf(m);
  if (!figure) return [];
  const wall = wallFor(messages, event, m, figure);
  const {at, dead, ...found} = fading(event, m, shown.time, effectDuration(shown.speed), wall);
  const fades = dead && !(lasts && !figure.glyph.small);
  const left = fades ? Math.min(found.left, 1 - messages.fades.ageOf(event, shown)) : 1;
  const stop = Math.min(lostAt(event, m, wall), m.held ? Math.max(0.5, m.at) : 1);
  if (lasts && messages.ctx.shot?.lost) {
    const end = wall || MIDWAY;
    return [{...figure, ...dotAt(figure, end, end), pill: undefined, at: end, stop: end, left, dead: true}];
  }
  const isTold = messages.ctx.shot?.message === figure.id && shown.time === event.time; // a story rests at its loss
  const doomed = !dead && !wall && (!shown.playing || isTold);
  return left > 0 ? [{...figure, ...dotAt(figure, at, stop), pill: undefined, at, stop, left, dead, doomed}] : [];
}

/** Crosses that stand still make way for pills and, where their lines have room, for other words.
 * @param {Figure[]} figures @param {import('./tracks.js').Taken[]} words */
export function clearCrosses(figures, words) {
  const pills = figures.flatMap(({pill, centre}) => (pill ? {...centre, w: pill.w, h: pill.h, r: 0} : []));
  for (const figure of figures.filter(({pill, dead, doomed}) => !pill && (dead || doomed))) {
    const mark = {...figure, r: crossReach(figure.r) + 2};
    // Before a pill, the rest of its way would seem to be that pill's.
    if (figure.stop === MIDWAY && covers(pills, mark, mark.r)) Object.assign(mark, along(figure.l, BEHIND_PILL));
    Object.assign(figure, clearOf([...pills, ...words], {...mark, ...clearOf(pills, mark)}));
  }
}

/** The share of its way at which a partition has stopped it, or 0.
 * @param {Messages} messages @param {Event} event @param {Message} m @param {Figure} figure */
function wallFor({ctx, box}, event, m, {l, r}) {
  const groups = ctx.store.viewAt(event.seq)?.network.groups ?? [];
  return box && isSeparated(groups, m.src, m.dst) ? wallAt(box, groups, m.src, l, r) : 0;
}
