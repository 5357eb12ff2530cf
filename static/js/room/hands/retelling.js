/** Tells the experiment of a shared link from its first action, each on its tab, and then hands the cluster to the reader. The room
 * has replayed the whole journal, so the stories are cut from its past. */

import {unpackJournal} from '../../core/link.js';
import {WITH_TREE} from '../../core/showing.js';
import {endOf} from '../../figure/story/motion.js';
import {leadIn, planOf} from '../../figure/story/plan.js';
import {replay} from '../../figure/story/replay.js';
import {toWire} from '../../figure/story/reporter.js';
import {lookAhead} from '../../figure/story/sources.js';
import {playerOf} from '../actions/common.js';
import {keepActions} from '../actions/action-log.js';

/** @import {Ctx} from '../../types.js' */
/** @import {Beat, Origin} from '../../figure/story/types.js' */
/** @import {LoggedAction} from '../actions/action-log.js' */

/** What the stages show. @typedef {{names: string[], picture: string}} Tab */

/** @param {Ctx} ctx @param {string} packed the link's actions */
export async function retell(ctx, packed) {
  const {store, i18n, showing, lenses} = ctx;
  /** @type {Tab} */ const linked = {names: showing.names, picture: showing.picture};
  try {
    /** @type {LoggedAction[]} */ const actions = JSON.parse(await unpackJournal(packed));
    const kept = actions.filter(({seq, tab}) => seq >= store.oldest && seq < store.head && lenses.made.has(tab[0]));
    await playerOf(ctx);
    await showing.fetch([...new Set([...linked.names, ...kept.map(({tab}) => tab[0])])]);
    const tabs = await beatsOf(ctx, kept, linked);
    const beats = [...tabs.keys()];
    const last = beats[beats.length - 1];
    keepActions(store, kept);
    await holdRoom(ctx, last);
    await turnTo(ctx, tabs.get(beats[0]) ?? linked);
    if (kept.length < actions.length) ctx.actions.notice(i18n.t('hands.link.trimmed'));
    const onEnd = () => {
      if (isSame(showing, tabs.get(last))) turnTo(ctx, linked);
      ctx.actions.notice(i18n.t('hands.link.yours'));
    };
    followTabs(ctx, replay(ctx, beats, {onEnd}), tabs);
    playAfterwards(ctx);
  } catch {
    turnTo(ctx, linked);
    ctx.actions.notice(i18n.t('hands.link.untold')); // a link can hold anything
  }
}

/** An action is told where it was done, or side by side if the link shows its protocol so.
 * @param {LoggedAction} action @param {Tab} linked @returns {Tab} */
function tabOf({tab: [service, picture]}, linked) {
  if (service === WITH_TREE && picture) return {names: [service], picture: 'tree'};
  return {names: linked.names.includes(service) ? linked.names : [service], picture: ''};
}

/** @param {Tab} one @param {Tab} [other] */
const isSame = (one, other) => one.names.join() === other?.names.join() && one.picture === other.picture;

/** Resolves when its picture is here. @param {Ctx} ctx @param {Tab} tab */
async function turnTo({showing}, tab) {
  if (isSame(showing, tab)) return;
  if (tab.names.length > 1) showing.showPair(tab.names);
  else showing.showAlone(tab.names[0], tab.picture);
  await showing.fetch(tab.names);
}

/** Changes the tab whenever the player comes to a beat of another one. A reader who has chosen a tab keeps it until then.
 * @param {Ctx} ctx @param {ReturnType<typeof replay>} player @param {Map<Beat, Tab>} tabs */
function followTabs(ctx, player, tabs) {
  const {onChange} = player;
  const current = () => player.beat && tabs.get(player.beat);
  let before = current();
  player.onChange = effects => {
    const tab = current();
    if (tab && !isSame(tab, before)) turnTo(ctx, tab);
    before = tab;
    onChange(effects);
  };
}

/** The room waits until the telling is over or left. @param {Ctx} ctx */
async function playAfterwards({playhead}) {
  await new Promise(resolve => playhead.addView({draw: () => playhead.following && resolve(null)}));
  if (!playhead.arrangement) await playhead.transport('play');
}

/** Takes the paused room to the end of the last story, whose last sentence then stays. @param {Ctx} ctx @param {Beat} last */
function holdRoom({store, connection}, last) {
  const {head: after, branch} = store;
  const until = Math.max(store.now, endOf(last));
  return connection.send({type: 'tell', steps: [toWire(last, 1)], count: 1, after, seconds: 0, until, branch});
}

/** A story is cut for what is shown, so this turns to each action's tab. The stage is still hidden.
 * @param {Ctx} ctx @param {LoggedAction[]} actions @param {Tab} linked @returns {Promise<Map<Beat, Tab>>} the beats in their order */
async function beatsOf(ctx, actions, linked) {
  const {store} = ctx;
  /** @type {Map<Beat, Tab>} */ const tabs = new Map();
  for (const [i, action] of actions.entries()) {
    const {origin, seq} = action;
    if (!origin) continue;
    const next = actions.slice(i + 1).find(it => it.origin);
    const tab = tabOf(action, linked);
    await turnTo(ctx, tab);
    await store.ensureRange(Math.min(...origin.actions.map(([first]) => first - 1)), next?.seq ?? store.head);
    const setup = origin.actions.slice(1).find(([first]) => first > seq);
    const lead = setup ? leadIn(ctx, origin, setup) : [];
    const story = next
      ? beatsUntil(ctx, origin, next)
      : planOf(ctx, origin, await lookAhead(ctx, Math.max(0, origin.horizon - store.now))).beats;
    for (const beat of [...lead, ...story]) tabs.set(beat, tab);
  }
  return tabs;
}

/** A story as far as it came before the next action. One that was interrupted has no result.
 * @param {Ctx} ctx @param {Origin} origin @param {LoggedAction} next @returns {Beat[]} */
function beatsUntil(ctx, origin, {seq, time}) {
  /** @type {Origin['actions']} */ const actions = origin.actions.map(([first, last]) => [first, Math.min(last, seq)]);
  const {beats, isOverdue, end} = planOf(ctx, {...origin, actions, after: seq});
  const isCutShort = time < (origin.settled ?? 0);
  const hasBegun = (/** @type {Beat} */ {narrations = {}}) =>
    Object.values(narrations).every(({from}) => from <= time && !(isCutShort && isOverdue && from >= end));
  return beats.filter(hasBegun).map(beat => ({
    ...beat,
    lastSeq: seq,
    segments: beat.segments.map(([to, speed]) => [Math.min(to, time), speed]),
  }));
}
