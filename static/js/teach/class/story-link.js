/** The title and the link that a class keeps of a story, so that students can watch its experiment again. */

import {MAX_TITLE_LENGTH, experimentUrl, packExperiment} from '../../core/experiment-link.js';
import {loggedActions} from '../../room/actions/action-log.js';
import {inLanguage} from './agenda.js';
import {isAsPlanned} from './experiment.js';
import {inBothLanguages} from './languages.js';

/** @import {Desk} from './desk.js' */
/** @import {Ctx} from '../../types.js' */
/** @import {Origin} from '../../figure/story/types.js' */
/** @import {LoggedAction} from '../../room/actions/action-log.js' */

/** As in app/teach/classes/events/questions.py. */
const MAX_LINK_CHARS = 20_000;
/** Of the actions that the lead has improvised before a story, a link tells no more. */
const MAX_EARLIER_ACTIONS = 5;

/** Whether no server has been crashed and nothing is cut just before an action. @param {Ctx['store']} store @param {LoggedAction} action */
async function isIntactBefore(store, {seq}) {
  await store.ensure(seq);
  const view = store.viewAt(seq);
  if (!view) return true;
  const isDown = Object.values(view.nodes).some(({status, since}) => status !== 'up' && since);
  return !isDown && !view.network.cut.length && !view.network.rules.length;
}

/** The actions that lead up to one. An earlier experiment is over once its faults have been repaired.
 * @param {Ctx['store']} store @param {LoggedAction[]} log @param {LoggedAction} own */
async function leadUpTo(store, log, own) {
  const earlier = log.filter(({seq}) => seq < own.seq && seq >= store.oldest).slice(-MAX_EARLIER_ACTIONS);
  const kept = [own];
  for (const action of earlier.reverse()) {
    const [next] = kept;
    const isOver = (action.origin?.settled ?? 0) <= next.time;
    const isRepair = !(await isIntactBefore(store, action)) && (await isIntactBefore(store, next));
    if (isOver && (isRepair || action.tab[0] !== own.tab[0])) break;
    kept.unshift(action);
  }
  return kept;
}

/** The whole experiment of the story on stage. A lead is sent everybody's actions, but a command of a plan or over HTTP is none.
 * @param {Desk} desk @param {Origin} origin @returns {Promise<LoggedAction[]>} */
async function actionsOf({ctx: {store, lens, showing}, model}, origin) {
  const log = loggedActions(store).filter(it => it.origin);
  /** @type {LoggedAction} */
  const unlogged = {seq: origin.since, time: origin.began, marks: [], tab: [lens.service, showing.picture]};
  // Until the room has heard of the story, its own origin lacks what was arranged, and what that has interrupted.
  const own = {...(log.find(it => it.origin?.since === origin.since) ?? unlogged), origin};
  const {experiment} = model.screen;
  if (!experiment) return leadUpTo(store, log, own);
  return [...[...experiment.before, ...log].filter(({seq}) => seq < own.seq), own];
}

/** A title that somebody has written stays. Any other is worded from the actions.
 * @param {Ctx} ctx @param {LoggedAction[]} actions @param {import('./wire.js').Experiment|undefined} planned */
async function titlesOf(ctx, actions, planned) {
  const {loadQuestion, questionOf} = await import('../../figure/story/question.js');
  await loadQuestion(ctx, actions);
  const sentence = questionOf(ctx, actions) ?? {key: 'whatif.open', params: {}};
  return inBothLanguages(ctx, ({i18n}) => {
    const isWritten = planned && !planned.untitled.includes(i18n.lang());
    const text = isWritten ? inLanguage(planned.title, i18n) : i18n.t(sentence.key, sentence.params);
    return [...text].slice(0, MAX_TITLE_LENGTH).join('');
  });
}

/** @param {Ctx} ctx @param {Origin} origin @returns {Promise<string>} '' if the run is too long for a link, or cannot be fetched */
async function journalOf(ctx, {after, began}) {
  const time = ctx.store.event(after)?.time ?? began;
  const {readJournal} = await import('../../pages/share/sources.js');
  return readJournal(ctx, {seq: after, time}, {short: 'true'}).catch(() => '');
}

/** @param {Desk} desk @param {Origin} origin of the story on stage
 * @returns {Promise<{title: Record<string, string>, link: string}>} `link` is a path, or '' */
export async function recordOfStory(desk, origin) {
  const {ctx} = desk;
  const {i18n, showing} = ctx;
  const {experiment} = desk.model.screen;
  const planned = isAsPlanned(desk) && !experiment?.isOther ? experiment : undefined;
  const search = `?show=${showing.names}${showing.picture ? `&picture=${showing.picture}` : ''}`;
  const [journal, actions] = await Promise.all([journalOf(ctx, origin), actionsOf(desk, origin)]);
  const title = await titlesOf(ctx, actions, planned);
  if (!journal) return {title, link: ''};
  const lang = /** @type {'en'|'zh'} */ (i18n.lang());
  const isReworded = Boolean(planned && !planned.untitled.includes(lang));
  const packed = await packExperiment({journal, actions, pose: null, title: title[lang], isReworded});
  const link = experimentUrl('', packed, search);
  return {title, link: link.length > MAX_LINK_CHARS ? '' : link};
}
