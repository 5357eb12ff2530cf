/** Draws the comparisons by which Raft's servers decide. They are read from the rules that have fired, so a generated story, a
 * claim and a lesson show the same. */

import {RAFT_LOG} from './log.js';
import {compacted, lastIndex} from './situations.js';

/** @import {Event as TraceEvent, Fields, I18n, Message, View} from '../../types.js' */
/** @import {Moment} from '../shared/boards/moment.js' */
/** @import {Cell, Plot, Shelves} from '../shared/shelf-types.js' */
/** The last entry of a server's log. @typedef {{node: string, index: number, term: number}} LastEntry */
/** A comparison of two terms that `from` has won against `to`. It explains the picture while `from` stands or leads in `term`.
 * @typedef {{from: string, to: string, term: number, higher: number, lower: number, entries: LastEntry[]}} Decision */

/** Returns the words of a refusal, which say what its sender has compared, or undefined if no rule with such words is known.
 * @param {Message} refusal @param {I18n} i18n */
export function refusalWords({rules = []}, {t}) {
  const [rule, data = {}] = rules.find(([name]) => name.includes('-denied-')) ?? [];
  if (rule === 'vote-denied-already-voted') return t('pill.raft.no.voted', data);
  if (rule?.endsWith('-denied-term')) return t('pill.raft.no.term', {own: data.current, other: data.term});
  if (rule !== 'vote-denied-log') return undefined;
  const [[ownIndex, ownTerm], [index, term]] = [data.mine, data.theirs].map(it => it.split('@').map(Number));
  if (index && ownTerm > term) return t('pill.raft.no.last-term', {own: ownTerm, other: term});
  return ownIndex > index ? t('pill.raft.no.length', {own: ownIndex, other: index}) : undefined;
}

/** @param {View} view @param {string} id @param {string} service @returns {Fields} */
const stateIn = ({nodes}, id, service) => nodes[id]?.services[service]?.state ?? {};

/** Returns a server's last entry from before a term. @param {string} node @param {Fields} s @param {number} term */
function lastBefore(node, s, term) {
  const entry = RAFT_LOG.entriesOf(s).findLast(({era}) => era < term);
  return entry && {node, index: entry.place, term: entry.era};
}

/** Returns the comparison behind a vote that dooms the voter's last write: the candidate lacks that write, but its own last
 * entry has a later term (section 5.4.1).
 * @param {TraceEvent} event @param {Fields} data @param {View} before @returns {Decision|undefined} */
function doomingVote({node, service}, {candidate, term}, before) {
  const [voter, rival] = [node, candidate].map(id => stateIn(before, id, service));
  const [own, theirs] = [lastBefore(node, voter, term), rival.log && lastBefore(candidate, rival, term)];
  if (!own || !theirs || theirs.term <= own.term || !voter.log.at(-1).command) return undefined;
  if (own.index <= compacted(rival) || RAFT_LOG.historyOf(rival, {place: own.index, era: own.term}).has)
    return undefined;
  return {from: candidate, to: node, term, higher: theirs.term, lower: own.term, entries: [theirs, own]};
}

/** Returns the comparison by which a leader has stepped down, if the newer term has a leader (section 5.1).
 * @param {TraceEvent} event @param {Fields} data @param {View} before @returns {Decision|undefined} */
function steppingDown({node, service}, {term, current}, before) {
  const leads = (/** @type {string} */ id) => stateIn(before, id, service).role === 'leader';
  const successor = Object.keys(before.nodes).find(
    id => leads(id) && stateIn(before, id, service).currentTerm === term,
  );
  if (!successor || !leads(node)) return undefined;
  return {from: successor, to: node, term, higher: term, lower: current, entries: []};
}

/** @type {Record<string, typeof doomingVote>} */
const DECIDING_RULES = {'vote-granted': doomingVote, 'newer-term': steppingDown};

/** Caches what an event has decided, because that takes a past view, and every frame asks.
 * @type {WeakMap<TraceEvent, Decision[]>} */
const decisions = new WeakMap();

/** @param {TraceEvent} event @param {Moment['trace']} trace @returns {Decision[]} */
function decisionsAt(event, trace) {
  const applied = event.why.filter(([rule]) => rule in DECIDING_RULES);
  const before = applied.length > 0 && !decisions.has(event) && trace.viewAt?.(event.seq - 1);
  if (before) {
    const found = applied.flatMap(([rule, data]) => DECIDING_RULES[rule](event, data, before) ?? []);
    decisions.set(event, found);
  }
  return decisions.get(event) ?? [];
}

/** Returns the story's latest comparison that still holds. Of the votes in one election, the first is taken.
 * @param {Moment} moment @param {TraceEvent[]} events */
function standingDecision(moment, events) {
  const holds = (/** @type {Decision} */ {from, to, term}) => {
    const {role, currentTerm} = moment.state(from);
    return [from, to].every(id => moment.up.includes(id)) && role !== 'follower' && currentTerm === term;
  };
  const standing = events.flatMap(event => decisionsAt(event, moment.trace)).filter(holds);
  return standing.find(({term}) => term === standing.at(-1)?.term);
}

/** @param {LastEntry} entry @param {Moment} moment */
function isKept({node, index, term}, moment) {
  const s = moment.state(node);
  return index <= lastIndex(s) && RAFT_LOG.historyOf(s, {place: index, era: term}).has;
}

/** Outlines the compared entries, and prints a note under each.
 * @param {Shelves['servers']} servers @param {LastEntry[]} entries @param {(entry: LastEntry) => string} noteOf */
function withOutlines(servers, entries, noteOf) {
  const outlined = entries.map(entry => {
    const {node, index} = entry;
    const note = noteOf(entry);
    const marked = (/** @type {Cell} */ cell) => (cell.key === String(index) ? {...cell, decides: true, note} : cell);
    const shelf = servers[node];
    return [node, {...shelf, cells: shelf.cells.map(marked), log: shelf.log?.map(marked)}];
  });
  return {...servers, ...Object.fromEntries(outlined)};
}

/** Whether a leader has counted a majority for an entry of an earlier term, and still may not commit it (section 5.4.2).
 * @param {Moment} moment @param {TraceEvent[]} events */
const isCommitWithheld = (moment, events) =>
  events.some(({node, why}) =>
    why.some(([rule, data]) => {
      if (rule !== 'commit-not-own-term' || !moment.up.includes(node)) return false;
      const {role, currentTerm, commitIndex} = moment.state(node);
      return role === 'leader' && currentTerm === data.current && commitIndex < data.index;
    }),
  );

/** Adds to the shelves what has decided in the story so far. Nothing is added between stories, or beside an open question.
 * @param {Shelves} shelves @param {Moment} moment @param {Plot} plot @returns {Shelves} */
export function withCauses(shelves, moment, plot) {
  if (moment.lens.isUnconcluded) return shelves;
  const {t} = moment.i18n;
  const events = moment.eventsOf(plot);
  if (isCommitWithheld(moment, events)) return {...shelves, remark: t('board.raft.copies.old')};
  const decision = standingDecision(moment, events);
  if (!decision) return shelves;
  const {from, to, higher, lower, entries} = decision;
  const words = t('shelf.raft.terms', {higher, lower});
  const kept = entries.filter(it => isKept(it, moment));
  // Once the beaten entry is gone, an arrow would point at nothing. The winner's entry then keeps the words.
  if (kept.length < entries.length) return {...shelves, servers: withOutlines(shelves.servers, kept, () => words)};
  const servers = withOutlines(shelves.servers, entries, ({term}) => t('stage.era.term', {era: term}));
  return {...shelves, comparison: {from, to, words}, servers};
}
