/** The board and the phases of Paxos: a column for each ballot of the present decree, and the steps of each ballot. */

import {compare, decreeOf} from '../shared/ballot-order.js';
import {valueInk} from '../values.js';
import {pollsOf, presentDecree} from './ballots.js';
import {acceptorsOf} from './situations.js';
import {reportedIn, reporters} from './wishes.js';

/** @import {Answer, Poll} from './ballots.js' */
/** @import {Moment} from '../shared/boards/moment.js' */
/** @import {Board, BoardCell, Note, Operation} from '../shared/boards/types.js' */

/** More ballots than any screen has room for. */
const SHOWN_BALLOTS = 8;
/** So many nodes' names fit under a column. */
const MOST_NAMED = 3;

/** @param {Moment} moment @param {string} key @param {Record<string, any>} [params] */
const say = (moment, key, params) => moment.i18n.t(`board.paxos.${key}`, params);

/** @param {Moment} moment */
const needed = moment => moment.lens.majority(acceptorsOf(moment).length);

/** How many have accepted a value in a ballot. @param {Poll} poll @param {string|undefined} value */
const votesFor = ({answers}, value) =>
  Object.values(answers).filter(({accepted}) => accepted !== undefined && accepted === value).length;

/** What a majority has accepted in a ballot, whether any node knows it or not. @param {Moment} moment @param {Poll} poll */
const chosenIn = (moment, poll) =>
  Object.values(poll.answers).find(({accepted}) => votesFor(poll, accepted) >= needed(moment))?.accepted;

/** The proposer's state, as long as it works on this ballot. @param {Moment} moment @param {Poll} poll */
function proposerOf(moment, {ballot}) {
  const s = moment.state(ballot.node);
  return (s.phase === 'prepare' || s.phase === 'accept') && !compare(s.ballot, ballot) ? s : null;
}

/** The nodes that have learned a value in the present decree. @param {Moment} moment @param {string|undefined} value */
function knowing(moment, value) {
  const decree = presentDecree(moment);
  return moment.members.filter(
    id => moment.state(id).learned === value && decreeOf(moment.state(id).promised) === decree,
  );
}

/** @param {Moment} moment @param {Operation|null} followed @returns {Board} */
export function board(moment, followed) {
  const all = pollsOf(moment);
  const decree = presentDecree(moment);
  const decisive = all.findLast(poll => chosenIn(moment, poll) !== undefined);
  const main = all.find(poll => poll.key === followed?.about?.poll) ?? all.at(-1);
  const compared = main ? reportedIn(main, all) : [];
  const polls = all.filter(
    (poll, i) => i >= all.length - SHOWN_BALLOTS || poll === decisive || compared.includes(poll),
  );
  const lit = polls.find(poll => poll.key === followed?.about?.poll);
  const hasGap = moment.missing > 0 && all.length > 0 && (all[0].ballot.round > 1 || all.some(({isWhole}) => !isWhole));
  return {
    kind: 'ballots',
    about: {decree},
    columns: polls.map(poll => ({
      key: poll.key,
      title: say(moment, 'column', {round: poll.ballot.round, node: poll.ballot.node}),
      lit: poll === lit,
      foot: foot(moment, poll, hasGap),
    })),
    rows: moment.members.map(id => ({
      id,
      ...(decreeOf(moment.state(id).promised) < decree && {sub: ''}), // its promise is of an earlier decree
      unlisted: [all.filter(poll => !polls.includes(poll) && poll.answers[id]).length, 0],
      cells: Object.fromEntries(
        polls.flatMap(poll => {
          const cell = acceptorsOf(moment).includes(id) ? acceptorCell(moment, poll, id) : otherCell(moment, poll, id);
          return cell ? [[poll.key, cell]] : [];
        }),
      ),
    })),
    hasGap,
    spoken: main ? adoption(moment, main) : [],
    remark: remark(moment, polls, lit),
    digest: moment.lens.isUnconcluded ? digestOf(moment, all) : undefined,
  };
}

/** @param {Moment} moment @param {Poll} poll @param {string} id @returns {BoardCell|null} */
function acceptorCell(moment, poll, id) {
  const answer = poll.answers[id];
  if (answer) return answerCell(moment, answer, isUnheard(poll, id));
  if (!proposerOf(moment, poll)) return null;
  const {promised} = moment.state(id);
  if (promised && compare(promised, poll.ballot) > 0)
    return {text: say(moment, 'would-refuse'), look: 'none', ink: 'muted'};
  return {text: say(moment, 'silent'), look: 'none', ink: 'muted'};
}

/** Whether the proposer has picked its value without an acceptor's report of another. @param {Poll} poll @param {string} id */
const isUnheard = ({choice, promises, answers, value}, id) =>
  Boolean(choice) && !promises.has(id) && answers[id].reports !== value;

/** Each acceptor's latest proposal, which is what it would report. @param {Moment} moment @param {Poll[]} polls
 * @returns {Board['digest']} */
function digestOf(moment, polls) {
  const held = acceptorsOf(moment).flatMap(id => {
    const {accepted} = moment.state(id);
    const poll = accepted && polls.find(({ballot}) => !compare(ballot, accepted.ballot));
    return poll ? [{id, key: poll.key, value: accepted.value, round: poll.ballot.round}] : [];
  });
  const cells = held.map(({id, value, round}) => {
    const words = {text: value, sub: say(moment, 'held.in', {round}), brief: say(moment, 'held.brief', {value, round})};
    return [id, {...words, look: 'solid', colour: valueInk(value)}];
  });
  return {title: say(moment, 'held'), sources: held.map(({key}) => key), cells: Object.fromEntries(cells)};
}

/** @param {Moment} moment @param {Answer} answer @param {boolean} isLate @returns {BoardCell} */
function answerCell(moment, {accepted, reports, reportsRound, refusedFor, forgotten}, isLate) {
  const text = accepted === undefined ? say(moment, 'promised') : say(moment, 'accepted', {value: accepted});
  if (forgotten) return {text, sub: say(moment, 'forgotten'), brief: say(moment, 'forgotten'), look: 'doomed'};
  if (accepted !== undefined) {
    const sub = reports === undefined || isLate ? undefined : say(moment, 'reported', {value: reports});
    return {text, sub, look: 'solid', colour: valueInk(accepted)};
  }
  if (refusedFor)
    return {
      text: say(moment, 'refused'),
      sub: say(moment, 'refused-for', {ballot: refusedFor}),
      look: 'dashed',
      ink: 'muted',
    };
  if (reports === undefined) return {text, look: 'hollow'};
  const [colour, params] = [valueInk(reports), {value: reports}];
  return {
    text: say(moment, 'reports', params),
    sub: reportsRound ? say(moment, 'reports.from', {round: reportsRound}) : undefined,
    brief: say(moment, 'reports.brief', params),
    look: 'hollow',
    colour,
    ink: colour,
    ...(isLate && {sub: say(moment, 'reports.unheard'), brief: say(moment, 'reports.unheard.brief', params)}),
  };
}

/** Of a node that only proposes or learns. @param {Moment} moment @param {Poll} poll @param {string} id @returns {BoardCell|null} */
function otherCell(moment, poll, id) {
  const chosen = chosenIn(moment, poll);
  /** @type {(key: string, value: string) => BoardCell} */
  const words = (key, value) => ({text: say(moment, key, {value}), look: 'none', ink: valueInk(value)});
  if (chosen !== undefined && knowing(moment, chosen).includes(id)) return words('knows', chosen);
  return id === poll.ballot.node && poll.value !== undefined ? words('proposes', poll.value) : null;
}

/** Names those who know, or those who do not, where they are few. @param {Moment} moment @param {string} chosen */
function whoKnows(moment, chosen) {
  const nodes = knowing(moment, chosen);
  const others = moment.members.filter(id => !nodes.includes(id));
  if (!nodes.length || !others.length) return say(moment, nodes.length ? 'known.all' : 'known.nobody');
  if (nodes.length <= MOST_NAMED) return say(moment, 'known.named', {nodes});
  return others.length < MOST_NAMED
    ? say(moment, 'known.but', {nodes: others})
    : say(moment, 'known.many', {count: nodes.length});
}

/** What is true of a ballot, and who knows it. @param {Moment} moment @param {Poll} poll
 * @param {boolean} hasGap whether ballots are missing, one of which may have chosen the value first @returns {Note|undefined} */
function foot(moment, poll, hasGap) {
  const chosen = chosenIn(moment, poll);
  if (chosen !== undefined) {
    const key = hasGap && poll.choice !== 'free' && poll.ballot.round > 1 ? 'chosen.by-now' : 'chosen';
    return {text: say(moment, key, {value: chosen}), sub: whoKnows(moment, chosen), ink: valueInk(chosen)};
  }
  const {value} = poll;
  const proposer = proposerOf(moment, poll);
  if (value !== undefined) {
    const sub = poll.isWhole ? say(moment, 'votes', {have: votesFor(poll, value), need: needed(moment)}) : undefined;
    return {text: say(moment, 'proposed', {value}), sub, tone: proposer ? undefined : 'muted'};
  }
  if (!proposer) return poll.isWhole ? {text: say(moment, 'unused'), tone: 'muted'} : undefined;
  const {wanted} = proposer;
  return {
    text: say(moment, 'open'),
    sub: say(moment, wanted === null ? 'asks' : 'wants', {node: poll.ballot.node, wanted}),
  };
}

/** Returns a line for screen readers that names the acceptor whose reported value a proposer had to adopt, if there is one.
 * @param {Moment} moment @param {Poll} poll */
function adoption(moment, poll) {
  const {ballot, value, wanted} = poll;
  const [source] = reporters(poll);
  const key = wanted && wanted !== value ? 'bound-instead' : 'bound';
  return source ? [say(moment, key, {node: ballot.node, source, value, wanted})] : [];
}

/** Why the proposer that we follow is not free; else a choice whose column may have slid out; else which decree this is.
 * @param {Moment} moment @param {Poll[]} polls @param {Poll} [lit] @returns {Note|undefined} */
function remark(moment, polls, lit) {
  if (lit?.choice === 'adopt' && lit.value !== undefined) {
    const {node} = lit.ballot;
    const sources = [...lit.promises].filter(id => lit.answers[id]?.reports === lit.value);
    const source = sources.find(id => id !== node) ?? sources[0];
    const {wanted = null} = moment.state(node);
    const key = wanted === null || wanted === lit.value ? 'bound' : 'bound-instead';
    if (source) return {text: say(moment, key, {node, source, value: lit.value, wanted})};
  }
  const decisive = polls.findLast(poll => chosenIn(moment, poll) !== undefined);
  if (decisive && polls.indexOf(decisive) < polls.length - 2) {
    const params = {value: chosenIn(moment, decisive), round: decisive.ballot.round};
    return {text: say(moment, 'chosen-before', params), ink: valueInk(params.value ?? '')};
  }
  return instanceNote(moment) ?? (polls.length ? undefined : {text: say(moment, 'empty'), tone: 'muted'});
}

/** Without it, a later instance's value would seem to replace one that is chosen. @param {Moment} moment @returns {Note|undefined} */
function instanceNote(moment) {
  const decree = presentDecree(moment);
  const [text, short] = ['decree', 'decree.short'].map(key => say(moment, key, {decree: decree + 1}));
  return decree ? {text, short, tone: 'muted'} : undefined;
}

/** Each proposer's latest ballot, counted as the proposer knows it. @param {Moment} moment @returns {Operation[]} */
export function operations(moment) {
  const polls = pollsOf(moment);
  const latest = polls.filter(poll => poll === polls.findLast(({ballot}) => ballot.node === poll.ballot.node));
  const isKnown = polls.some(({value}) => value !== undefined && knowing(moment, value).length);
  return latest.flatMap(poll => {
    const one = operation(moment, poll);
    const matters = moment.state(poll.ballot.node).phase === 'backing-off' || (poll === polls.at(-1) && !isKnown);
    return one.failed && !matters ? [] : [one];
  });
}

/** @param {Moment} moment @param {Poll} poll @returns {Operation} */
function operation(moment, poll) {
  const {ballot, value, choice, promises, acceptances} = poll;
  const {node, round} = ballot;
  const need = needed(moment);
  const isLearned = poll.learned || acceptances.size >= need;
  const hasValue = value !== undefined && proposerOf(moment, poll)?.phase !== 'prepare';
  const steps = [
    say(moment, 'step.prepare'),
    say(moment, 'step.promises', {have: hasValue ? Math.min(promises.size || need, need) : promises.size, need}),
    say(moment, `step.${choice ?? 'pick'}`, {node, value}),
    say(moment, 'step.acceptances', {have: Math.min(acceptances.size, need), need}),
    say(moment, 'step.learn', {node}),
  ].slice(0, choice === 'nothing-to-propose' ? 3 : 5);
  const isOver = isLearned || choice === 'nothing-to-propose';
  const isAsking = !Object.keys(poll.answers).some(id => id !== node);
  const at = isOver ? steps.length : hasValue ? 3 : isAsking ? 0 : 1;
  const [client, serial] = Object.entries(moment.state(node).waiting ?? {})[0] ?? [];
  return {
    key: `${decreeOf(ballot)} ${node}`,
    title: say(moment, 'title', {node, round}),
    steps,
    at,
    failed: !isOver && !proposerOf(moment, poll),
    client,
    serial,
    about: {poll: poll.key, node, promises: [...promises], acceptances: hasValue ? [...acceptances] : undefined},
  };
}
