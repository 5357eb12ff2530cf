/** Describes a server for one frame: its cells, its role and faults, and a text for screen readers. */

import {leaders} from '../../core/leaders.js';
import {statusWord} from '../../core/words.js';
import {unheardIn} from '../../lenses/shared/unheard.js';
import {roleAt} from '../board/headed.js';
import {clockText, ringOf} from '../stage/facts.js';
import {rimOf} from './counted.js';

/** @import {View} from '../../types.js' */
/** @import {Cell, Phrase, Shelf, Tone} from '../../lenses/shared/shelf-types.js' */
/** @import {Scene} from './shot.js' */
/** @import {Server} from './types.js' */

/** @param {Phrase} phrase */
export const wordsOf = phrase => phrase.map(({text}) => text).join('');

/** @param {Scene} scene @param {string} id @returns {Server['timer']} */
export function timeLeft({lens, view, time, timingOut}, id) {
  const passed = ringOf(lens, view.nodes[id], time);
  if (passed < 0) return null;
  return timingOut.includes(id) ? 0 : Math.max(0, 1 - passed);
}

/** Whether a running server was down when this story began. Once it has won an election, that explains nothing any more.
 * @param {Scene} scene @param {string} id */
function hasRestarted({lens, view, position}, id) {
  const before = position.told[0]?.before?.nodes[id];
  const isElected = lens.hasLogShelves && leaders(view, lens).includes(id);
  return before?.status === 'crashed' && before.since > 0 && !isElected;
}

/** Returns the texts for a server's conditions, such as “crashed”, “not heard” or “restarted”, the most serious first.
 * @param {Scene} scene @param {string} id @returns {Phrase} */
function conditionsOf(scene, id) {
  const {lens, i18n, view} = scene;
  const node = view.nodes[id];
  if (node.status === 'crashed') return [{text: statusWord(scene, node)}];
  /** @type {[words: string|false|undefined, tone?: Tone][]} */
  const all = [
    [node.status === 'paused' && statusWord(scene, node), 'ink'],
    [unheardIn(view, lens.service).includes(id) && i18n.t('stage.tag.unheard'), 'bad'],
    [node.byzantine && i18n.t(`stage.lie.${node.byzantine}`), 'bad'],
    [node.trap && i18n.t('board.shelf.trap')],
    [clockText(node, i18n)],
    [hasRestarted(scene, id) && i18n.t('stage.status.restarted')],
  ];
  return all.flatMap(([text, tone]) => (text ? [{text, tone}] : []));
}

/** @param {Phrase[]} phrases @returns {Phrase} */
const joined = phrases => phrases.filter(it => it.length).flatMap((it, i) => (i ? [{text: ' · '}, ...it] : it));

/** @param {Cell} cell @param {Scene['i18n']} i18n */
export function cellInWords({label, text, look, note, verdict, discarded}, {t}) {
  const held = look === 'empty' ? '' : [label, text].filter(Boolean).join(' ');
  const meaning = verdict ?? (look === 'dashed' && t('stage.tag.not-final'));
  const remarks = [meaning, note].filter(Boolean).join(', ');
  return [held && remarks ? `${held} (${remarks})` : held, discarded && `${discarded.text} (${discarded.why})`];
}

/** Returns a server's description for a screen reader. It includes a role such as “follower”, which the picture leaves out.
 * @param {Scene} scene @param {string} id @param {Shelf} shelf @param {Phrase} conditions */
function serverInWords(scene, id, {cells, flag}, conditions) {
  const {lens, i18n, view, names, players} = scene;
  const {status, services} = view.nodes[id];
  const era = lens.eraText(services[lens.service]?.state ?? {}, i18n);
  const held = cells.flatMap(cell => cellInWords(cell, i18n));
  return [
    names[id],
    players[id],
    status === 'up' && roleAt(scene, view, id),
    ...conditions.map(({text}) => text),
    status !== 'crashed' && !held.includes(era) && era,
    flag && `${flag.label} ${flag.text}`,
    ...held,
  ]
    .filter(Boolean)
    .join(', ');
}

/** Whether a server is not in the cluster's configuration. @param {Pick<Scene, 'lens'|'view'>} scene @param {string} id */
export function isSpare({lens, view}, id) {
  const states = () => Object.values(view.nodes).flatMap(({services}) => services[lens.service]?.state ?? []);
  return Boolean(lens.isOutsider?.(id, states()));
}

/** Caches the cluster just before each crash, because computing it replays events. @type {WeakMap<object, View|null|undefined>} */
const viewsBeforeCrash = new WeakMap();

/** Whether a crashed server led until it crashed in this story. @param {Scene} scene @param {string} id */
function ledUntilCrash({lens, view, trace, position}, id) {
  const first = position.told[0]?.before;
  if (!first || lens.isLeaderless) return false;
  // A crash has one event for each of the machine's services.
  const crash = trace
    .range(first.seq + 1, view.seq)
    .find(e => e.kind === 'crash' && e.node === id && e.time === view.nodes[id].since);
  if (crash && !viewsBeforeCrash.get(crash)) viewsBeforeCrash.set(crash, trace.viewAt?.(crash.seq - 1));
  // A crash that is still on its way to the room has no event.
  return leaders(crash ? viewsBeforeCrash.get(crash) : first, lens).includes(id);
}

/** @param {Scene} scene @param {string} id @param {Shelf} shelf @returns {Server} */
export function serverOf(scene, id, shelf) {
  const {lens, view, players, position} = scene;
  const {status, services} = view.nodes[id];
  const isDown = status === 'crashed';
  const conditions = conditionsOf(scene, id);
  const player = players[id] ? [{text: players[id]}] : [];
  const role = joined([player, shelf.role, ...conditions.map(part => [part])]);
  return {
    id,
    status,
    shelf: isDown
      ? {...shelf, role, hasCrown: false, votes: undefined}
      : {...shelf, role, votes: rimOf(scene, id, shelf.votes)},
    isSubject: id === position.subject[0] && !isDown,
    hasFallenCrown: isDown && ledUntilCrash(scene, id),
    isObserver: Boolean(lens.isObserver?.(id)) || lens.standing(services[lens.service]?.state ?? {}) === 'observes',
    isSpare: !isDown && isSpare(scene, id),
    timer: timeLeft(scene, id),
    said: serverInWords(scene, id, shelf, conditions),
  };
}
