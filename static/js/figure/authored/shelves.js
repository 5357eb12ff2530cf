/** Adapts the shelves (the cells of state beside each server) to a sentence of a lesson or a scenario. It removes what the
 * lesson has not explained yet, and adds facts that the sentence refers to, such as a server's term. */

import {withheld} from '../../lenses/shared/fates.js';
import {strengthOf} from '../board/headed.js';
import {diskCell} from '../disk-cell.js';
import {slowLinks} from '../stage/facts.js';

/** @import {Moment} from '../../lenses/shared/boards/moment.js' */
/** @import {Note} from '../../lenses/shared/boards/types.js' */
/** @import {Cell, Phrase, Plot, Shelf, Shelves} from '../../lenses/shared/shelf-types.js' */
/** @import {AuthoredBeat, Followed} from './beat.js' */

/** @param {AuthoredBeat} beat @param {Followed} followed @param {Plot} plot @returns {Shelves} */
export function shelvesFor(beat, followed, plot) {
  const {moment} = followed;
  const whole = /** @type {Shelves} */ (moment.lens.shelves?.(moment, plot));
  const shelves = whole.columns ? withoutUnexplained(whole, beat, moment, plot) : whole;
  const servers = Object.entries(shelves.servers).map(([id, shelf]) => {
    const role = beat.hidden.includes('roles') ? [] : roleOf(shelf, id, beat, moment, Boolean(shelves.columns));
    const marked = (/** @type {Cell} */ cell) => markedCell(cell, id, beat, moment);
    const cells = {cells: shelf.cells.map(marked), log: shelf.log?.map(marked)};
    return [id, withNote({...shelf, ...cells, role}, noteOf(id, beat, followed))];
  });
  const remark = shelves.imbalance
    ? undefined
    : (remarkOf(beat, followed) ?? slowLinksIn(beat, moment) ?? whole.remark);
  // While the learner is asked a question, hide the line that marks committed entries. It could give away the answer.
  const committed = beat.isAsked ? undefined : shelves.committed;
  return {...shelves, servers: Object.fromEntries(servers), remark, committed};
}

/** Adapts one cell to the sentence. An empty cell is outlined only if the sentence points at that very cell, not at its
 * whole column. A `disk` cell that is pointed at gets the label “writing to disk” during a write, because its text changes
 * only afterwards.
 * @param {Cell} cell @param {string} id @param {AuthoredBeat} beat @param {Moment} moment @returns {Cell} */
function markedCell(cell, id, {parts, isAsked, hidden}, moment) {
  // Show “?” in a crashed server's cells, because the question may ask what that server has kept.
  if (
    isAsked &&
    hidden.includes('board') &&
    (cell.label || cell.key === 'value') &&
    moment.view.nodes[id].status === 'crashed'
  )
    return {key: cell.key, label: cell.label, share: cell.share, text: '?', look: 'bare'};
  const isNamed = parts.includes(`${id} at ${cell.key}`);
  if (cell.look === 'empty' && !isNamed) return {...cell, decides: false};
  const isWritten = cell.key === 'disk' && (isNamed || parts.includes('column disk')) && moment.isWriting(id);
  return isWritten ? {...cell, label: moment.i18n.t('stage.status.writing')} : cell;
}

/** Returns the shelves without their logs if the lesson's step hides logs or the board. Each server then shows its term and
 * vote, or only its current value.
 * @param {Shelves} shelves of logs @param {AuthoredBeat} beat @param {Moment} moment @param {Plot} plot @returns {Shelves} */
function withoutUnexplained(shelves, {hidden}, moment, plot) {
  const isElection = hidden.includes('logs') && Boolean(moment.lens.backs);
  if (!hidden.includes('logs') && !hidden.includes('board')) return shelves;
  const servers = Object.entries(shelves.servers).map(([id, {log, ...shelf}]) => {
    const cells = isElection ? voteCells(moment, id) : [valueCell(moment, id, plot)];
    return [id, {...shelf, cells}];
  });
  return {servers: Object.fromEntries(servers), hasLabels: isElection, fates: withheld(shelves.fates, 'stale')};
}

/** @param {Moment} moment @param {string} id @returns {Cell[]} */
function voteCells(moment, id) {
  const {lens, i18n} = moment;
  const state = moment.state(id);
  const vote = lens.backs?.(state) ?? '';
  return [
    {key: 'term', label: i18n.t('board.shelf.term'), text: String(lens.era(state)), look: 'bare', share: 0.4},
    {
      ...{key: 'vote', label: i18n.t('board.shelf.voted'), text: vote, share: 0.6},
      ...(vote && vote !== id ? {look: 'outline', tone: 'good'} : {look: vote ? 'bare' : 'empty'}),
    },
  ];
}

/** @param {Moment} moment @param {string} id @param {Plot} plot @returns {Cell} */
function valueCell(moment, id, {colours}) {
  if (moment.view.nodes[id].status === 'crashed') return diskCell(moment, id);
  const text = stateValue(moment, id);
  return {key: 'value', text, look: text ? 'pale' : 'empty', tone: colours?.ofName(text)};
}

/** Returns the value in a server's state machine as text, or '' if the server is looking for a leader.
 * @param {Moment} moment @param {string} id */
function stateValue(moment, id) {
  const {lens, i18n} = moment;
  const state = moment.state(id);
  return lens.standing(state) === 'looks' ? '' : lens.centre(state, i18n, moment.at(id));
}

/** Returns the line of text beside a server: its role, followed by the facts that the step asks for and that the cells do
 * not show, such as its term.
 * @param {Shelf} shelf @param {string} id @param {AuthoredBeat} beat @param {Moment} moment
 * @param {boolean} hasLogs whether the cells are a log's @returns {Phrase} */
function roleOf({role, cells}, id, {topics, subject, measures, parts}, moment, hasLogs) {
  const {lens, i18n} = moment;
  if (moment.view.nodes[id].status === 'crashed') return role;
  const state = moment.state(id);
  const hasTermCell = cells.some(({key}) => key === 'term');
  const own = hasTermCell ? role.filter(({tone}) => tone) : role;
  const isNamed = subject.includes(id) || parts.some(name => name.split(' ').includes(id));
  const isFollower = lens.role(state) === 'follower' && !role.some(({tone}) => tone);
  const words = isFollower && topics.includes('followers') && (isNamed || !hasLogs) && i18n.t('role.follower');
  const era = lens.hasLogShelves && !hasTermCell && topics.includes('era') && (isNamed || !role.length);
  const facts = [
    era && lens.eraText(state, i18n),
    hasLogs && topics.includes('state') && !state.tree && !parts.includes(`note ${id}`) && stateValue(moment, id),
    measures.includes('machines') && moment.isWriting(id) && i18n.t('stage.status.writing'),
  ].filter(text => text && !own.some(part => part.text.includes(text)));
  const phrases = [words ? [{text: words}] : [], own, ...facts.map(text => [{text: String(text)}])];
  return phrases.filter(it => it.length).flatMap((it, i) => (i ? [{text: ' · '}, ...it] : it));
}

/** Returns the note from a server's row on the board, if the sentence points at that note. A note about the server itself,
 * such as its lease, is also returned if the sentence only names the server.
 * @param {string} id @param {AuthoredBeat} beat @param {Followed} followed @returns {Note|undefined} */
function noteOf(id, {parts, subject}, {board}) {
  const note = board?.rows.find(row => row.id === id)?.note;
  return parts.includes(`note ${id}`) || (note?.isOfNode && subject.includes(id)) ? note : undefined;
}

/** Returns the shelf with a note added under its middle cell. If the note is about a vote and the shelf has a cell for the
 * vote, that cell is outlined instead.
 * @param {Shelf} shelf
 * @param {Note} [note] @returns {Shelf} */
function withNote(shelf, note) {
  const words = note?.text || note?.sub;
  if (!note || !words || (note.isOfNode && shelf.cells.some(({discarded}) => discarded))) return shelf;
  const vote = shelf.cells.find(({key, look}) => key === 'vote' && look !== 'empty');
  const isVote = vote && !note.isTally && note.tone !== 'bad';
  const key = isVote ? 'vote' : shelf.cells[shelf.cells.length >> 1]?.key;
  const marked = (/** @type {Cell} */ cell) =>
    cell.key === key ? {...cell, ...(isVote ? {decides: true} : {note: words})} : cell;
  return {...shelf, cells: shelf.cells.map(marked), log: shelf.log?.map(marked)};
}

/** Returns a remark about slow links, such as “n1 → n3 slow”, if the sentence is about delays or about a server that a slow
 * link leads to. @param {AuthoredBeat} beat @param {Moment} moment */
function slowLinksIn({measures, subject}, {view, i18n}) {
  const isTimed = measures.includes('delays');
  const slow = slowLinks(view.network).filter(
    ({src, dst, both}) =>
      [src, dst].every(id => view.nodes[id]?.status !== 'crashed') &&
      (isTimed || subject.includes(dst) || (both && subject.includes(src))),
  );
  if (slow.length !== 1) return slow.length && isTimed ? i18n.t('stage.slow.many') : undefined;
  const [{src, dst, both, micros}] = slow;
  const words = isTimed ? i18n.t('stage.slow.by', {time: i18n.span(micros)}) : i18n.t('stage.slow');
  return `${src} ${both ? '↔' : '→'} ${dst} ${words}`;
}

/** Returns the line of text about the whole cluster, if there is one: the board's remark, why a server that the sentence
 * names refuses, or how many voters are up.
 * @param {AuthoredBeat} beat @param {Followed} followed @returns {string|undefined} */
function remarkOf(beat, followed) {
  const {moment, board} = followed;
  const {lens, view, members, i18n} = moment;
  if (beat.parts.includes('remark')) return board?.money?.notes[0]?.text ?? board?.remark?.text;
  const isRefusal = (/** @type {Note|undefined} */ note) => note?.tone === 'bad' && !note.isOfNode;
  const refusing = members.find(id => isRefusal(noteOf(id, beat, followed)));
  const reason = refusing && noteOf(refusing, beat, followed)?.sub;
  if (reason) return `${refusing}: ${reason}`;
  const strength = beat.measures.includes('votes') && !lens.hidesCounts && strengthOf(view, lens, members);
  if (!strength || view.network.groups.length > 1) return undefined;
  return [i18n.t('stage.side.voters', strength), ...(strength.isEnough ? [] : [i18n.t('stage.side.few')])].join(' · ');
}
