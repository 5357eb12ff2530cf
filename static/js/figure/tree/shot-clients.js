/** Describes a client for one frame: its face, its words and its session's timer. */

import {EVENTS, errorName} from '../../lenses/shared/znode-requests.js';
import {timeLeft} from './ensemble.js';
import {indexOf} from './rows.js';
import {dataText} from './spelling.js';
import {describeClient, isCutOff, labelsOf, statusOf} from './words.js';
import {beginningOf, znodesOf} from './znodes.js';

/** @import {Phrase} from '../../lenses/shared/shelf-types.js' */
/** @import {Client} from './clients.js' */
/** @import {Face, Scene, Subject} from './types.js' */

/** What a client has just asked or been answered. @param {Scene} scene @param {string} name @param {Subject} subject @returns {Phrase} */
function doingOf({model, i18n: {t}, isUnconcluded}, name, {kind, who}) {
  const trip = model.trips.find(it => it.name === name && it.xid);
  const latest = model.recent.findLast(it => it.who[0] === name);
  const {error, result} = trip?.answer ?? {};
  const text = result?.data ? dataText(beginningOf(result.data)) : '';
  if (trip && !trip.reply && !trip.zxid)
    return kind === 'asks' && who.includes(name) ? [{text: t('tree.doing.asks')}] : [];
  if (!trip || !latest || latest.time < trip.time) return [];
  if (latest.kind === 'stale' && !isUnconcluded)
    return [{text: text ? t('tree.doing.stale', {text}) : t('tree.doing.stale.plain'), tone: 'bad'}];
  if (latest.kind.startsWith('refused') && error) return [{text: errorName(error) ?? String(error), tone: 'bad'}];
  return text && /^(read|stale|watches\.(value|stale|again))$/.test(latest.kind)
    ? [{text: t('tree.doing.read', {text})}]
    : [];
}

/** @param {Client} client @param {string} status @param {Phrase} says @returns {Face['mood']} */
function moodOf({belief, phase}, status, says) {
  if (status !== 'up') return status === 'crashed' ? 'out' : 'asleep';
  if (['lock', 'master', 'first'].includes(belief)) return 'glad';
  if (phase === 'expired' || says.some(({tone}) => tone === 'bad')) return 'sad';
  if (phase === 'silent') return 'worried';
  return ['waits', 'behind'].includes(belief) || phase === 'connecting' ? 'waiting' : 'calm';
}

/** @param {Scene} scene @param {Client} client @param {string} home @param {number} slot
 * @param {{subject: Subject, watches: import('./watchers.js').ShownWatch[], isBare: boolean}} around @returns {Face} */
export function faceOf(scene, client, home, slot, {subject, watches, isBare}) {
  const {model, time, i18n, marked = [], namesServers} = scene;
  const {name, machine, session, phase} = client;
  const belief = client.belief || (model.lastBeliefs[session] ?? '');
  const status = statusOf(scene, machine) ?? client.status;
  const isSubject = subject.isFresh && subject.who.includes(name) && belief !== 'former';
  const [believed, standing] = labelsOf(model, client, time, i18n, Boolean(namesServers));
  const isGone = status === 'crashed' && phase === 'expired';
  const isMistaken =
    believed === i18n.t('tree.belief.lock.wrongly') || believed === i18n.t('tree.belief.master.wrongly');
  const isFolded = !home && indexOf(znodesOf(model.tree)).bySession.has(session);
  const doing = doingOf(scene, name, subject);
  const held = ['lock', 'master'].includes(belief) ? i18n.t(`tree.belief.${belief}`) : ''; // a crashed holder, until it expires
  const own = isGone ? '' : believed || held || (isFolded ? i18n.t('tree.session.folded') : '');
  /** @type {Phrase} */
  const says = own && !doing.some(({tone}) => tone) ? [{text: own, tone: isMistaken ? 'bad' : undefined}] : doing;
  const fired = status === 'crashed' ? undefined : watches.find(it => it.name === name && it.fired)?.fired?.notice;
  const left = timeLeft(model.view, session, time);
  return {
    ...{name, machine, session, status, phase, home, slot, says, isSubject},
    key: machine || `${name} ${session}`,
    mood: moodOf(client, status, says),
    standing: standing ? [{text: standing, tone: phase === 'silent' && left !== null ? 'stake' : undefined}] : [],
    notice: fired ? (isBare ? EVENTS[fired.event] : i18n.t('tree.doing.notified')) : '',
    token: isGone ? '' : belief === 'lock' ? 'key' : belief === 'master' ? 'star' : '',
    timer: session && left !== null ? Math.min(1, left / model.sessions[session]) : null,
    isMarked: marked.includes(name),
    isCutOff: isCutOff(model, machine),
    said: describeClient(model, client, i18n),
  };
}
