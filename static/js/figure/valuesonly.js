/** A stage for those who know no protocol yet: values, and who leads. Terms, logs, timers, votes, majorities, disks and the board come with the lessons that explain them. */

import {Moment} from '../lenses/shared/boards/moment.js';
import {situationsOf} from '../lenses/shared/scene.js';
import {CALM, atRest, tell} from '../lenses/situations/telling.js';
import {diskCell} from './disk-cell.js';

/** @typedef {import('../types.js').Lens} Lens */
/** @typedef {import('../lenses/shared/boards/types.js').Board} Board */

/** @import {Plot, Shelf, Shelves} from '../lenses/shared/shelf-types.js' */

/** @type {WeakMap<Lens, Lens>} */
const made = new WeakMap();

/** The same lens without what is not explained yet. @param {Lens} lens @returns {Lens} */
export function valuesOnly(lens) {
  let less = made.get(lens);
  if (!less) made.set(lens, (less = lensOfValues(lens)));
  return less;
}

/** An amount on a message is a value. @param {ReturnType<Lens['message']>} glyph */
const amountOf = ({tag}) => (/\d/.test(tag) ? tag : '');

/** What servers say to each other, in everyday words where there are any.
 * @param {Lens} lens @param {import('../types.js').Message} m @param {import('../types.js').I18n} i18n */
function everydayWords(lens, m, i18n) {
  const key = `pill.plain.${lens.messageKey(m)}`;
  return i18n.has(key) ? i18n.t(key) : amountOf(lens.message(m));
}

/** Only what each replica holds. @param {Board} board @returns {Board} */
const applesOf = ({kind, rows, about}) => ({
  kind,
  about,
  columns: [{key: 'holds', title: ''}],
  rows: rows.map(
    ({id, cells: {holds}}) =>
      /** @type {Board['rows'][0]} */ ({id, title: '', sub: '', cells: holds ? {holds: {...holds, sub: ''}} : {}}),
  ),
});

/** In a store of copies, each server coordinates what clients ask of it: that is no rank. @param {Lens} lens @param {any} s */
const showsLeader = (lens, s) => !lens.isStore && lens.standing(s) === 'leads';

/** Who leads, and who takes part in a transaction: with its outcome, but not its vote. @param {Lens} lens @param {any} s */
function roleOf(lens, s) {
  const role = lens.role(s);
  if (s.role === 'participant') return ['c', 'a'].includes(role) ? role : s.role;
  return showsLeader(lens, s) ? role : '';
}

/** The situations that have everyday words, and the keys of these. @type {Record<string, string>} */
const PLAIN_SITUATIONS = {
  'situation.raft.leader-gone': 'situation.plain.leader-gone',
  'situation.raft.election': 'situation.plain.election',
  'situation.raft.rivals': 'situation.plain.rivals',
  'situation.raft.reading': 'situation.plain.reading',
  'situation.raft.writing': 'situation.plain.writing',
  'situation.leader.without': 'situation.plain.without',
  'situation.leader.alone': 'situation.plain.alone',
  'situation.waits': 'situation.waits',
};

/** What goes on, as far as it is more urgent than that all is calm.
 * @param {Lens} lens @param {import('../lenses/shared/scene.js').Scene} scene */
function plainSituations(lens, scene) {
  if (lens.voters?.(scene.members.map(id => scene.state(id))) === 1) return []; // the sentences speak of other servers
  const all = situationsOf(scene.view, lens);
  const calm = all.findIndex(({weight}) => weight === CALM);
  return all
    .slice(0, calm + 1 || undefined)
    .flatMap(told => (told.key in PLAIN_SITUATIONS ? [{...told, key: PLAIN_SITUATIONS[told.key]}] : []));
}

/** Returns a single cell that shows the server's value instead of its log. A server outside the cluster's configuration gets no
 * cell. @param {Moment} moment @param {Moment} whole the same with the protocol's whole lens @param {string} id
 * @param {Plot} plot @returns {Shelf} */
function valueShelf(moment, whole, id, {colours}) {
  const {lens, i18n, members} = moment;
  const state = moment.state(id);
  if (
    lens.isOutsider?.(
      id,
      members.map(it => moment.state(it)),
    )
  )
    return {cells: [], role: []};
  if (moment.view.nodes[id].status === 'crashed') return {cells: [diskCell(whole, id)], role: []};
  const text = lens.centre(state, i18n);
  const hasCrown = moment.up.includes(id) && lens.standing(state) === 'leads';
  return {
    cells: [{key: 'value', text, look: text ? 'outline' : 'empty', tone: colours?.ofName(text) ?? 'ink'}],
    role: hasCrown ? [{text: i18n.t('role.leader'), tone: 'ink'}] : [],
    hasCrown,
  };
}

/** Returns a node's cells with only its state, without the labels that explain how it got there, unless
 * that has decided the outcome. A crashed node's cells show
 * its disk. Only the bold part of its role is kept, because the rest was in its memory.
 * @param {Shelf} shelf @param {boolean} isCrashed @returns {Shelf} */
function stateShelf(shelf, isCrashed) {
  return {
    ...(isCrashed ? {role: shelf.role.filter(({tone}) => tone)} : shelf),
    cells: shelf.cells.map(({key, text, look, tone, icon, decides, note, label}) => ({
      key,
      text,
      look,
      tone,
      icon: icon === 'lock' ? icon : undefined,
      ...(decides && {decides, note: note ?? label}),
    })),
  };
}

/** @param {Lens} lens the whole one @param {Moment} moment @param {Plot} plot @returns {Shelves} */
function plainShelves(lens, moment, plot) {
  const {view, time, i18n, trace, members} = moment;
  const explained = new Moment(view, lens, time, i18n, trace);
  const shelves = lens.shelves?.(explained, plot);
  const whole = lens.hasLogShelves ? undefined : shelves;
  const shelfOf = (/** @type {string} */ id) =>
    whole
      ? stateShelf(whole.servers[id] ?? {cells: [], role: []}, view.nodes[id].status === 'crashed')
      : valueShelf(moment, explained, id, plot);
  // Without logs, the only fate that a viewer can follow is that a leader lacks a confirmed write.
  const hasLeader = moment.up.some(id => lens.standing(explained.state(id)) === 'leads');
  const losses = Object.entries(shelves?.fates ?? {}).filter(
    ([id, fate]) => hasLeader && fate === 'lost' && !view.nodes[id].services[lens.client].state.pending,
  );
  return {
    servers: Object.fromEntries(members.map(id => [id, shelfOf(id)])),
    hasLabels: false,
    waits: whole?.waits,
    fates: Object.fromEntries(losses),
  };
}

/** @param {Lens} lens @returns {Lens} */
const lensOfValues = lens => ({
  ...lens,
  standing: s => (showsLeader(lens, s) ? 'leads' : 'follows'),
  board: lens.board && lens.isStore ? moment => applesOf(/** @type {Board} */ (lens.board?.(moment, null))) : null,
  shelves: lens.shelves && ((moment, plot) => plainShelves(lens, moment, plot)),
  hasLogShelves: false,
  cargo: undefined,
  operations: () => [],
  pill: (m, i18n) =>
    m.service === lens.client || m.type === 'ClientReply' || lens.isStore
      ? lens.pill(m, i18n)
      : everydayWords(lens, m, i18n),
  quorum: () => null,
  role: s => roleOf(lens, s),
  centre: (s, i18n) => (lens.holding ? '' : lens.centre(s, i18n)), // else it is the state of a transaction
  era: () => 0,
  eraText: () => '',
  eraShort: () => '',
  entries: () => null,
  compacted: () => 0,
  isValuesOnly: true,
  hidesLaws: true,
  facts: () => '',
  hidesPatience: !lens.isStore, // the lessons on time-outs have apples
  lines: () => [],
  ring: () => '',
  situation:
    lens.situation &&
    (scene => [
      ...plainSituations(lens, scene),
      atRest(
        scene,
        lens.described.crashes ? {...tell('rest.try', {}, CALM), invitesCrash: true} : tell('rest.all', {}, CALM),
      ),
    ]),
  ...lens.plain,
});
