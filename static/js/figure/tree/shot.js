/** Computes a shot: all that one frame of the tree shows, without positions. */

import {serversOf} from '../zookeeper-values.js';
import {joined} from './facts.js';
import {nameOfSession} from './model.js';
import {faceOf} from './shot-clients.js';
import {majorityOf, serversIn} from './shot-servers.js';
import {wiresOf} from './shot-wires.js';
import {watchesOf} from './watchers.js';
import {describeZnode} from './words.js';

/** @import {ListedRow} from './listing.js' */
/** @import {Places} from './places.js' */
/** @import {Eye, Scene, Shot, Subject} from './types.js' */
/** @import {ShownWatch} from './watchers.js' */

/** Where no story is told, a fact keeps its arrows for this long. */
const FRESH_US = 1_500_000;
/** No bench has room for more. */
const MOST_ON_BENCH = 8;
const WATCH_KINDS = ['data', 'child', 'persistent', 'recursive'];
/** The facts after which a znode is not orange, because they change nothing. */
const ONLY_LOOKS = /^(watches|notified|lock|master|first|listed|unwatched)/;

/** A sentence that stays while the story passes over later facts is not the subject. @param {Scene} scene @returns {Subject} */
function subjectOf({model: {recent, trips}, time, told, named = []}) {
  if (told && recent.every(it => it.time <= told.from)) {
    const isIt = (/** @type {import('./facts.js').Fact} */ it) =>
      it.kind === told.kind && (!named.length || named.includes(it.who[0]));
    return {kind: told.kind, who: named, fact: recent.findLast(isIt), isFresh: true};
  }
  const [fact, trip] = [joined(recent).at(-1), trips.findLast(({reply, xid, zxid}) => xid && !reply && !zxid)];
  if (trip && trip.time > (fact?.time ?? -1))
    return {kind: 'asks', who: [trip.name], isFresh: time - trip.time < FRESH_US};
  const isFresh = fact?.kind === 'stale' || time - (fact?.time ?? -Infinity) < FRESH_US;
  return {kind: fact?.kind ?? '', who: fact?.who ?? [], fact, isFresh};
}

/** @param {ListedRow[]} rows @param {ShownWatch[]} watches @returns {Eye[]} */
const eyesOf = (rows, watches) =>
  rows.flatMap(({path}) => {
    const here = watches.filter(it => it.path === path);
    return WATCH_KINDS.flatMap(kind => {
      const all = here.filter(it => it.kind === kind);
      const open = all.filter(({fired}) => !fired || !['data', 'child'].includes(kind));
      const who = (open.length ? open : all).map(({name}) => name);
      return all.length ? {path, kind, who, isSpent: !open.length, isDormant: all.every(it => it.isDormant)} : [];
    });
  });

/** @param {Scene} scene @returns {Shot['parted']} */
function partedIn({model: {view}, network = view.network}) {
  const ids = serversOf(view);
  const areApart = (/** @type {string} */ a, /** @type {string} */ b) =>
    network.groups.filter(group => group.includes(a) || group.includes(b)).length > 1;
  return ids.flatMap(a => ids.flatMap(b => (areApart(a, b) ? [/** @type {[string, string]} */ ([a, b])] : [])));
}

/** @param {Scene} scene @param {ListedRow[]} rows in view @param {Places} places @param {boolean} isBare @returns {Shot} */
export function shotOf(scene, rows, {beside, bench}, isBare) {
  const {model, i18n, cast, marked = []} = scene;
  const subject = subjectOf(scene);
  const watches = watchesOf(model, scene.server);
  const atStake = subject.isFresh && !ONLY_LOOKS.test(subject.kind) ? (subject.fact?.paths ?? []) : [];
  const around = {subject, watches, isBare};
  const faces = [
    ...rows.flatMap(({path}) => (beside.get(path) ?? []).map((it, slot) => faceOf(scene, it, path, slot, around))),
    ...bench.slice(0, MOST_ON_BENCH).map(it => faceOf(scene, it, '', 0, around)),
  ];
  const everybody = [...[...beside.values()].flat(), ...bench].map(({name}) => name);
  const parted = isBare ? [] : partedIn(scene);
  const hasSessions = Object.keys(model.sessions).some(session => !model.unheard.includes(Number(session)));
  return {
    rows: rows.map(listed => {
      const row = {...listed, client: listed.owner ? nameOfSession(model, listed.owner) : ''};
      const isAtStake = row.state === 'coming' || atStake.includes(row.path);
      return {...row, isAtStake, isMarked: marked.includes(row.path), said: describeZnode(model, row, i18n)};
    }),
    faces,
    everybody,
    parted,
    eyes: eyesOf(rows, watches),
    servers: isBare ? [] : serversIn(scene, subject),
    majority: isBare ? null : majorityOf(scene, subject),
    wires: isBare ? [] : wiresOf(scene, subject, watches, parted),
    legend: {
      cells: cast.stake ? i18n.t('tree.cell.value', {path: cast.stake}) : i18n.t('tree.cell.zxid'),
      ephemeral: i18n.t('tree.ephemeral'),
      watch: Object.fromEntries(WATCH_KINDS.map(kind => [kind, i18n.t(`tree.watch.${kind}`)])),
      vacancy: everybody.length || hasSessions || isBare ? '' : i18n.t('tree.clients.none'),
    },
  };
}
