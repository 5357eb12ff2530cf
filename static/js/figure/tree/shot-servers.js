/** Describes the servers for one frame. Each has one cell: its own copy's value of the znode at stake, or its last zxid. */

import {serversOf, stateOf, zxidText} from '../zookeeper-values.js';
import {clientsIn} from './clients.js';
import {leaderIn, servingIn, timeLeft} from './ensemble.js';
import {copyOf} from './model.js';
import {dataText} from './spelling.js';
import {standingOf, statusOf} from './words.js';
import {shownData, znodesOf} from './znodes.js';

/** @import {Fields} from '../../types.js' */
/** @import {Cell} from '../../lenses/shared/shelf-types.js' */
/** @import {Scene, Subject, TreeServer} from './types.js' */

/** @param {Fields} state of a server @returns {number} */
const lastLogged = ({log, snapshot}) => log?.at(-1)?.zxid ?? snapshot?.zxid ?? 0;

/** A zxid is dashed until the server knows that it is committed. @param {Scene} scene @param {string} id @param {Subject} subject @returns {Cell} */
function zxidCell({model: {view}}, id, {fact, isFresh}) {
  const state = stateOf(view, id);
  const zxid = lastLogged(state);
  const cell = {key: 'zxid', text: zxid ? zxidText(zxid) : '–'};
  if (state.phase === 'broadcast' && zxid > state.lastProcessed) return {...cell, look: 'dashed', tone: 'stake'};
  return isFresh && fact?.write?.zxid === zxid ? {...cell, look: 'solid', tone: 'stake'} : {...cell, look: 'pale'};
}

/** The latest value is orange. While the sentence is about its write, a server that has only stored it shows it dashed.
 * @param {Scene} scene @param {string} id @param {Subject} subject @returns {Cell} */
function valueCell({model, cast: {stake}}, id, {fact, isFresh}) {
  const [own, latest] = [copyOf(model, id), model.tree].map(tree => znodesOf(tree).get(stake));
  const cellOf = (/** @type {typeof own} */ znode) => ({
    key: 'value',
    text: znode ? dataText(shownData(znode)).replace(/^“(.+)”$/s, '$1') : '–',
  });
  if (own && own.mzxid === latest?.mzxid) return {...cellOf(own), look: 'solid', tone: 'stake'};
  const hasStored =
    latest && isFresh && fact?.write?.zxid === latest.mzxid && lastLogged(stateOf(model.view, id)) >= latest.mzxid;
  return hasStored ? {...cellOf(latest), look: 'dashed', tone: 'stake'} : {...cellOf(own), look: 'pale'};
}

/** What the leader does about a session: it ends one, or counts the one that has least time left. @param {Scene} scene @param {Subject} subject */
function sessionNote({model, time, i18n: {t}}, {kind, who, isFresh}) {
  if (isFresh && /^expired(\.empty|\.former)?$/.test(kind)) return t('tree.note.ends', {who: who[0]});
  const [first] = clientsIn(model)
    .filter(({phase, name}) => phase === 'silent' && model.view.nodes[name]?.since !== time) // a class may be predicting
    .map(({name, session}) => ({name, left: timeLeft(model.view, session, time) ?? 0}))
    .sort((a, b) => a.left - b.left);
  return first ? t('tree.note.left', {who: first.name, seconds: (first.left / 1e6).toFixed(1)}) : '';
}

/** @param {Scene} scene @param {Subject} subject @returns {TreeServer[]} */
export function serversIn(scene, subject) {
  const {model, i18n, cast, marked = [], hidden = [], isUnconcluded} = scene;
  const stale = model.recent.flatMap(({kind, params}) => (kind === 'stale' ? params.server : []));
  const counted = leaderIn(model.view) && !isUnconcluded ? sessionNote(scene, subject) : '';
  return serversOf(model.view).map(id => {
    const pending = statusOf(scene, id)?.replace('up', 'looks');
    const standing = pending ?? standingOf(model, id).replace('leads', hidden.includes('roles') ? 'serves' : 'leads');
    const status = standing === 'crashed' || standing === 'paused' ? standing : 'up';
    const cell = cast.stake ? valueCell(scene, id, subject) : zxidCell(scene, id, subject);
    const lags = cast.stake ? cell.look === 'pale' : stateOf(model.view, id).lastProcessed < model.tree.zxid;
    const isBehind = status === 'up' && lags && stale.includes(id) && !isUnconcluded;
    const ofSession = standing === 'leads' ? counted : '';
    const note = isBehind ? i18n.t('tree.note.behind') : standing === 'looks' ? i18n.t('tree.note.looks') : ofSession;
    const held = `${cast.stake || i18n.t('tree.cell.zxid')} ${cell.text}`;
    const isNamed = scene.told !== undefined && subject.who.includes(id);
    return {
      ...{id, status, standing, note, hasFallenCrown: false, isObserver: false, isSpare: false, timer: null},
      shelf: {cells: [{...cell, decides: isBehind}], role: [], hasCrown: standing === 'leads'},
      isSubject:
        status === 'up' && (isNamed || (Boolean(ofSession) && /^(silent|expired|cut\.client)/.test(subject.kind))),
      isMarked: marked.includes(id),
      said: [id, i18n.t(`tree.server.${standing}`), held, isBehind && note].filter(Boolean).join(i18n.comma),
    };
  });
}

/** The voters that have stored the sentence's write, until all that serve have executed it.
 * @param {Scene} scene @param {Subject} subject @returns {import('../ring/types.js').Majority|null} */
export function majorityOf({model: {view}, i18n: {t}, isUnconcluded, hidden = []}, {fact, isFresh, kind}) {
  const zxid =
    isFresh && !isUnconcluded && !hidden.includes('roles') && !kind.startsWith('expired') && fact?.write?.zxid;
  if (!zxid || servingIn(view).every(id => stateOf(view, id).lastProcessed >= zxid)) return null;
  const voters = serversOf(view).filter(id => stateOf(view, id).role !== 'observing');
  const members = servingIn(view).filter(id => voters.includes(id) && lastLogged(stateOf(view, id)) >= zxid);
  if (2 * members.length <= voters.length || voters.length < 2) return null;
  return {
    members,
    count: t('tree.band.count', {have: members.length, of: voters.length}),
    words: t('tree.band.stored'),
  };
}
