/** Builds the shelves (the cells drawn beside each server) for Paxos. They show what each acceptor has promised and
 * accepted, and a flag with each proposer's proposal. */

import {compare, decreeOf} from '../shared/ballot-order.js';
import {Scene} from '../shared/scene.js';
import {shortText} from '../values.js';
import {pollsOf, presentDecree} from './ballots.js';
import {comparisonOf, refusers} from './causes.js';
import {proposalFates} from './fates.js';
import {acceptorsOf} from './situations.js';
import {toneOf} from './tones.js';
import {reporters} from './wishes.js';

/** @import {Fields, Message} from '../../types.js' */
/** @import {Moment} from '../shared/boards/moment.js' */
/** @import {Cargo, Cell, Plot, Shelf, Shelves} from '../shared/shelf-types.js' */
/** @import {Ballot, Poll} from './ballots.js' */

/** The share of a shelf's width that the ballot's cell takes. The value's cell takes the rest. */
const BALLOT_SHARE = 0.4;

/** @param {Ballot} ballot @param {string} value */
const proposalText = (ballot, value) => `${shortText(ballot)} ${value}`;

/** @param {Moment} moment @param {Plot} plot @returns {Shelves} */
export function shelves(moment, plot) {
  const instance = new Instance(moment, plot);
  const servers = Object.fromEntries(moment.members.map(id => [id, instance.shelfOf(id)]));
  const decided = instance.chosen.at(-1);
  const ids = [...(decided ? [decided.ballot.node] : []), ...moment.up, ...moment.members];
  const cell = ids.map(id => servers[id]?.cells[1]).find(one => one?.look === 'solid');
  if (cell) cell.verdict = moment.i18n.t('board.paxos.chosen.short');
  // Name the instance. Otherwise a later instance's value would seem to replace a value that is already chosen.
  const remark = instance.decree ? moment.i18n.t('board.paxos.decree', {decree: instance.decree + 1}) : undefined;
  const fates = proposalFates(moment, servers, Boolean(decided && !instance.wasOver(decided.ballot)));
  return {servers, hasLabels: true, remark, fates, comparison: comparisonOf(moment, plot)};
}

/** Returns the cell that is drawn on an Accept in flight, with its ballot and value. Other messages get null.
 * @param {Message} message @returns {Cargo|null} */
export function cargo({type, fields: {ballot, value}}) {
  if (type !== 'Accept') return null;
  return {cell: {key: 'accepted', text: proposalText(ballot, value), look: 'dashed', tone: toneOf(value)}};
}

/** Builds the shelves for the latest instance of Paxos, at one moment of a story. */
class Instance {
  /** @param {Moment} moment @param {Plot} plot */
  constructor(moment, plot) {
    const {opening, told, topics = []} = plot;
    /** Whether the line beside each server shows the value that it has learned. */
    this.saysLearned = topics.includes('state');
    this.moment = moment;
    this.decree = presentDecree(moment);
    this.acceptors = acceptorsOf(moment);
    this.refusers = refusers(moment, plot);
    this.opening = opening && new Scene(opening, moment.lens);
    this.pointed = told.at(-1)?.narration.cells ?? [];
    const {ending, truth, holders = []} = told.at(-1)?.narration.params ?? {};
    /** If the story ends before it is certain that a value will be chosen, the acceptors on which that depends.
     * @type {string[]} */
    this.deciders = ending === 'open' && truth === 'either' ? holders : [];
    const polls = pollsOf(moment);
    const need = moment.lens.majority(this.acceptors.length);
    /** The ballots that a majority has accepted, as far as their proposers have heard. */
    this.chosen = polls.filter(poll => poll.learned || poll.acceptances.size >= need);
    /** The latest ballot of this story whose proposer had to adopt a value that an acceptor reported in its promise. */
    this.adopting = polls.findLast(({choice, ballot}) => choice === 'adopt' && !this.wasOver(ballot));
  }

  /** @param {string} key @param {Fields} [params] */
  say(key, params) {
    return this.moment.i18n.t(`shelf.paxos.${key}`, params);
  }

  /** Whether a ballot's proposer had already finished or abandoned it when the story began. @param {Ballot} ballot */
  wasOver(ballot) {
    const s = this.opening?.state(ballot.node);
    if (!s?.ballot) return false;
    // After a crash, a proposer remembers only its last round.
    const latest = s.ballot.round ? s.ballot : {...s.promised, round: s.round, node: ballot.node};
    return (
      compare(ballot, latest) < 0 ||
      (compare(ballot, latest) === 0 && !['prepare', 'accept', 'backing-off'].includes(s.phase))
    );
  }

  /** @param {string} id @returns {Shelf} */
  shelfOf(id) {
    const s = this.moment.state(id);
    const cells = this.acceptors.includes(id) ? [this.promisedCell(id), this.acceptedCell(id)] : this.otherCells(s);
    const isProposing = s.ballot?.round > 0 && decreeOf(s.ballot) === this.decree && !this.wasOver(s.ballot);
    return {cells, role: this.roleOf(id), ...(isProposing && {flag: this.flagOf(s), votes: votesOf(s)})};
  }

  /** Returns the line of text beside a server. That is the value that it has learned, if a lesson asks for that; or its
   * instance, if it is still in an earlier one; or its roles, unless it is proposer, acceptor and learner at once.
   * @param {string} id */
  roleOf(id) {
    const {i18n, lens} = this.moment;
    const {promised, accepted, learned} = this.moment.state(id);
    const decree = decreeOf(promised);
    if (this.saysLearned && learned && learned === accepted?.value && this.moment.up.includes(id))
      return [{text: i18n.t('board.paxos.knows', {value: learned})}];
    if (decree < this.decree) return [{text: i18n.t('board.paxos.decree.short', {decree: decree + 1})}];
    const {distinguishedProposer: only, ...options} = lens.described.options ?? {};
    if (id === only) return [{text: this.say('only')}];
    const all = ['proposer', 'acceptor', 'learner'];
    const roles = all.filter(role => !(only && role === 'proposer') && (options[`${role}s`]?.includes(id) ?? true));
    return roles.length && roles.length < all.length
      ? [{text: roles.map(role => i18n.t(`role.${role}`)).join(' · ')}]
      : [];
  }

  /** Whether the current sentence points at this server's cell for this ballot. An author's pointer names the ballot
   * without the number of its instance, so both spellings are tried. @param {string} id @param {Ballot} ballot */
  isPointedAt(id, ballot) {
    const names = [shortText(ballot), `${decreeOf(ballot)} ${shortText(ballot)}`];
    return this.pointed.some(([node, column]) => node === id && names.includes(column));
  }

  /** Returns the cell with the ballot that an acceptor has promised. It is outlined if it has caused a refusal, or while
   * the sentence points at it.
   * @param {string} id @returns {Cell} */
  promisedCell(id) {
    const {promised, accepted} = this.moment.state(id);
    const cell = ballotCell('promised', this.say('promised'), promised);
    if (cell.look === 'empty') return cell;
    const isPointedAt = this.isPointedAt(id, promised) && !(accepted && compare(accepted.ballot, promised) === 0);
    return this.refusers.includes(id) || isPointedAt ? {...cell, decides: true} : cell;
  }

  /** @param {string} id @returns {Cell} */
  acceptedCell(id) {
    const {promised, accepted, learned} = this.moment.state(id);
    const isPresent = decreeOf(promised) === this.decree;
    const cell = {
      ...valueCell('accepted', this.say('accepted')),
      ...(learned && learned !== accepted?.value && {foot: this.moment.i18n.t('board.paxos.knows', {value: learned})}),
    };
    if (!accepted) return cell;
    const {ballot, value} = accepted;
    const text = proposalText(ballot, value);
    if (!isPresent) return {...cell, text, look: learned === value ? 'pale' : 'dashed', tone: 'muted'};
    const isChosen = learned === value || this.chosen.some(poll => compare(poll.ballot, ballot) === 0);
    const decides = this.isPointedAt(id, ballot);
    const remark = this.deciders.includes(id) ? {decides: true, note: this.say('open')} : this.reportOf(id);
    return {...cell, text, look: isChosen ? 'solid' : 'dashed', tone: toneOf(value), decides, ...remark};
  }

  /** Returns the note “had …” for the acceptor whose reported value a proposer had to adopt, and nothing for other
   * acceptors. The note stays after the acceptor has accepted a newer proposal.
   * @param {string} id @returns {Partial<Cell>} */
  reportOf(id) {
    if (!this.adopting || reporters(this.adopting)[0] !== id) return {};
    const {reports = '', reportsRound: round = 0, reportsNode: node = ''} = this.adopting.answers[id];
    const {ballot} = this.moment.state(id).accepted;
    const note = this.say('had', {proposal: proposalText({round, node}, reports)});
    return {note, ...(ballot.round === round && ballot.node === node && {decides: true})};
  }

  /** Returns the cells of a server that is not an acceptor: its own ballot, and the value that it has learned.
   * @param {Fields} s @returns {Cell[]} */
  otherCells({ballot, promised, learned}) {
    const cell = valueCell('learned', this.say('learned'));
    const look = decreeOf(promised) === this.decree ? 'solid' : 'pale';
    return [
      ballotCell('ballot', this.say('ballot'), ballot),
      learned ? {...cell, text: learned, look, tone: toneOf(learned)} : cell,
    ];
  }

  /** @param {Fields} s of a proposer @returns {Shelf['flag']} */
  flagOf({phase, ballot, wanted, value}) {
    const shown = value ?? wanted;
    if (!shown) return {text: shortText(ballot), tone: 'ink', label: this.say('asks')};
    const verb = phase === 'backing-off' ? 'outbid' : value ? 'propose' : 'want';
    return {
      text: proposalText(ballot, shown),
      tone: toneOf(shown),
      label: this.say(phase === 'idle' ? `${verb}.past` : verb),
      ...(wanted && wanted !== shown && {dropped: {text: wanted, tone: toneOf(wanted)}}),
    };
  }
}

/** @param {string} key @param {string} label @param {Ballot|undefined} ballot @returns {Cell} */
const ballotCell = (key, label, ballot) => ({
  ...{key, label, share: BALLOT_SHARE},
  ...(ballot?.round ? {text: shortText(ballot), look: 'bare'} : {text: '', look: 'empty'}),
});

/** @param {string} key @param {string} label @returns {Cell} */
const valueCell = (key, label) => ({key, label, share: 1 - BALLOT_SHARE, text: '', look: 'empty'});

/** Returns how many promises or acceptances a proposer has counted in its current phase, or 0 if its ballot has lost.
 * @param {Fields} s */
function votesOf({phase, ballot, promises, acceptances, value, learned}) {
  if (phase === 'prepare') return Object.keys(promises).length;
  if (phase === 'backing-off' || (phase === 'idle' && learned !== value)) return 0;
  return acceptances.filter((/** @type {Fields} */ one) => compare(one.ballot, ballot) === 0).length;
}
