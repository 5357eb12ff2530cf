/** The link that a class keeps with a prediction, so that students can watch its experiment again. */

import {experimentUrl, packExperiment} from '../../core/experiment-link.js';
import {loggedActions} from '../../room/actions/action-log.js';
import {inLanguage} from './agenda.js';
import {isAsPlanned} from './experiment.js';

/** @import {Desk} from './desk.js' */
/** @import {LoggedAction} from '../../room/actions/action-log.js' */

/** As in app/teach/classes/events/questions.py. */
const MAX_LINK_CHARS = 20_000;

/** The action of the story on stage, after the one that it interrupts. A lead is sent everybody's actions, but a
 * command of a plan or over HTTP is none. @param {Desk} desk @param {import('../../figure/story/types.js').Origin} origin @returns {LoggedAction[]} */
function actionsOf({ctx: {store, lens, showing}, model}, origin) {
  const log = loggedActions(store).filter(it => it.origin);
  const logged = log.find(it => it.origin?.since === origin.since);
  /** @type {LoggedAction} */
  const own = logged ?? {
    seq: origin.since,
    time: origin.began,
    marks: [],
    tab: [lens.service, showing.picture],
    origin,
  };
  const isInterrupted = (/** @type {LoggedAction} */ it) => it.seq < own.seq && (it.origin?.settled ?? 0) > own.time;
  return [...[...(model.screen.experiment?.before ?? []), ...log].filter(isInterrupted), own];
}

/** @param {Desk} desk @returns {Promise<string>} the path, or '' if the run is too long for a link, or cannot be fetched */
export async function linkOfStory(desk) {
  const {i18n, playhead, showing, store} = desk.ctx;
  const origin = playhead.roomPlayer?.origin;
  if (!origin?.actions.length) return '';
  const planned = isAsPlanned(desk) && desk.model.screen.experiment;
  const title = planned && !planned.isOther ? inLanguage(planned.title, i18n) : '';
  const isReworded = Boolean(title && planned && !planned.untitled.includes(i18n.lang()));
  const search = `?show=${showing.names}${showing.picture ? `&picture=${showing.picture}` : ''}`;
  const actions = actionsOf(desk, origin);
  try {
    const time = store.event(origin.after)?.time ?? origin.began;
    const {readJournal} = await import('../../pages/share/sources.js');
    const journal = await readJournal(desk.ctx, {seq: origin.after, time}, {short: 'true'});
    const packed = await packExperiment({journal, actions, pose: null, title, isReworded});
    const link = experimentUrl('', packed, search);
    return link.length > MAX_LINK_CHARS ? '' : link;
  } catch {
    return ''; // the question is asked all the same
  }
}
