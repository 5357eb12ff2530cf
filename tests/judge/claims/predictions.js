/**
 * What the circumstances and the reason of a prediction claim about the picture at its question. What a reason says about the
 * future must be its question's answer, which tests/predictions checks in copies of the run.
 */

import {broken} from '../judge.js';
import {majority, same} from '../picture.js';
import {preference} from '../../../static/js/lenses/quorum/versions.js';
import {GIVEN_ENTRY, SURVIVALS} from './entries.js';
import {voters} from './leaders.js';

const flying = (pic, type) => Object.values(pic.view.messages).filter(m => new RegExp(`^(${type})$`).test(m.type));
const down = pic => pic.members.filter(id => !pic.runs(id));
const isSide = (pic, side) => side.every(a => pic.members.every(b => pic.cut.has(`${a} ${b}`) !== side.includes(b)));
const largest = (p, pic) => pic.most(voters(pic)) === p.have && voters(pic).length === p.of;
const reaches = (p, pic) => pic.near(p.node, voters(pic)).length === p.have;
const isEnough = p => p.have >= majority(p.of);
const hasMajority = (p, pic) => largest(p, pic) && isEnough(p);
const lastEntry = ({log, snapshot}) => (log.at(-1)?.term ?? snapshot?.lastIncludedTerm ?? 0) * 1e6 + (snapshot?.lastIncludedIndex ?? 0) + log.length;
const supporters = (p, pic) => pic.near(p.node).filter(id => lastEntry(pic.state(id)) <= lastEntry(pic.state(p.node))).length;

const decreeOf = s => s.promised?.decree ?? 0;
const current = pic => pic.all.filter(({s}) => pic.all.every(other => decreeOf(other.s) <= decreeOf(s)));
const reports = (pic, ids = pic.members) =>
  current(pic).flatMap(({id, s}) => (ids.includes(id) && s.accepted) || []).sort(({ballot: a}, {ballot: b}) => a.round - b.round || a.node.localeCompare(b.node));
const isChosen = (p, pic) => reports(pic).filter(({value}) => value === p.chosen).length >= majority(pic.members.length);

const coordinator = pic => pic.option('coordinator') || pic.members[0];
const participants = pic => pic.members.filter(id => id !== coordinator(pic));
const isAway = (pic, id) => !pic.near(coordinator(pic)).includes(id);
const isWhole = (_, pic) => !pic.members.some(id => isAway(pic, id));
const txnOf = ({before}) => before.all.flatMap(({s}) => s.inDoubt ?? [])[0] ?? flying(before, 'Prepare|CanCommit')[0]?.fields.txn ?? Object.keys(before.state(coordinator(before)).states).at(-1);
const hasLogged = (pic, id, kind) => pic.state(id).log.some(it => it.kind === kind && it.txn === txnOf(pic));
const gets = (pic, id, kind, type) => hasLogged(pic, id, kind) || flying(pic, type).some(m => m.dst === id && m.fields.txn === txnOf(pic) && !pic.cut.has(`${m.src} ${id}`));
const getsPreCommit = (pic, id) => gets(pic, id, 'precommit', 'PreCommit');
const getsDecision = (pic, id) => gets(pic, id, 'commit', 'Commit|DoCommit') || gets(pic, id, 'abort', 'Abort');
const allGet = getsIt => (_, pic) => participants(pic).filter(id => pic.runs(id)).every(id => getsIt(pic, id));
const lack = getsIt => (p, pic) => !p.nodes.some(id => getsIt(pic, id));
const isLost = (_, pic) => !pic.runs(coordinator(pic)) || Boolean(pic.view.nodes[coordinator(pic)].trap);
const refuse = (p, pic) => p.nodes.every(id => pic.state(id).refusing || hasLogged(pic, id, 'abort'));
const willVote = (pic, id) => flying(pic, 'Prepare|CanCommit|Vote').some(m => m.src === id || m.dst === id);
const isCounted = (pic, id) => pic.state(coordinator(pic)).transactions[txnOf(pic)]?.yes.includes(id) || flying(pic, 'Vote').some(m => m.src === id) || (willVote(pic, id) && !isAway(pic, id));
const isInDoubt = (pic, id) => pic.state(id).inDoubt?.length > 0;
const doubted = pic => pic.running.flatMap(({s}) => s.inDoubt ?? [])[0];
const hasCommit = (_, pic) => hasLogged(pic, coordinator(pic), 'commit');
const isBlocked = (p, pic) => !pic.option('cooperative') && (isLost(p, pic) || p.nodes.every(id => isAway(pic, id)));
const not = claim => (...given) => !claim(...given);

const keyOf = pic => flying(pic, 'QuorumRequest')[0].fields.command.key;
const replicas = (pic, key = keyOf(pic)) => preference(key, pic.members).slice(0, pic.option('n'));
const stampAt = (pic, id) => Math.max(-1, ...(pic.state(id).store[keyOf(pic)] ?? []).map(({stamp}) => stamp.at));
const newest = pic => replicas(pic).filter(id => replicas(pic).every(other => stampAt(pic, other) <= stampAt(pic, id)));
const oldOnes = (p, pic) => pic.near(p.node, replicas(pic)).filter(id => !newest(pic).includes(id)).length;

/** By `predict.given.KEY`. */
export const GIVEN = {
  ...GIVEN_ENTRY,
  up: (p, pic) => pic.up.length === p.of && !down(pic).length,
  down: (p, pic) => same(p.nodes, down(pic)) && pic.members.length === p.of,
  crashed: (p, pic) => same(p.nodes, down(pic)),
  split: (p, pic) => p.sides.split('; ').every(side => isSide(pic, side.split(/\s/))),
  parted: (p, pic) => isSide(pic, p.nodes),
  cut: (p, pic) => p.links.every(link => pic.cut.has(link.replace('–', ' '))),
  request: (p, pic) => flying(pic, 'ClientRequest').some(m => m.src === p.client && m.dst === p.node),
  transfer: (p, pic) => pic.asks(p.client).pending?.op === 'transfer',
  wants: (p, pic) => (pic.state(p.node).wanted ?? pic.asks(p.node).pending?.value) === p.value,
  restarted: (p, pic) => p.nodes.every(id => pic.runs(id) && !pic.before.runs(id)),
  lost: (p, pic) => flying(pic.before, '.*').some(m => m.src === p.src && m.dst === p.dst && !pic.view.messages[m.id]),
  'asks-coordinator': (_, pic) => !pic.option('cooperative'),
  refuses: refuse,
  trap: (p, pic) => p.nodes.every(id => pic.view.nodes[id].trap),
  accepted: (p, pic) => p.nodes.every(id => pic.state(id).accepted.value === p.value),
  chosen: isChosen,
  instance: (_, pic) => decreeOf(current(pic)[0].s) > 0,
  held: (p, pic) => p.nodes.every(id => pic.view.network.rules.some(rule => rule.startsWith('hold') && rule.includes(`-> ${id}`))),
  untold: lack(getsDecision),
  unprepared: lack(getsPreCommit),
  funds: (p, pic) => p.balance < p.amount && pic.count(s => Object.values(s.accounts ?? {}).includes(p.balance)) > 0,
  uncounted: lack(isCounted),
  counted: allGet(isCounted),
  yes: (p, pic) => p.nodes.every(id => hasLogged(pic, id, 'yes') || willVote(pic, id)),
  'sent.p': allGet(getsPreCommit),
  'logged.commit': hasCommit,
  'logged.abort': not(hasCommit),
  replicas: (p, pic) => same(p.nodes, replicas(pic, p.key)),
  newest: (p, pic) => same(p.nodes, newest(pic)),
};

const LEADERS = {
  'same-leader': ['same-leader', (p, pic) => reaches(p, pic) && isEnough(p)],
  'new-leader': ['new-leader', (p, pic) => pic.most(voters(pic).filter(id => id !== p.node)) === p.have && isEnough(p)],
  majority: ['yes', hasMajority],
  minority: ['no no-leader no-value', (p, pic) => largest(p, pic) && !isEnough(p)],
};

/** By `predict.why.KEY`: the answers that it can explain, and what it says of the picture. */
export const REASONS = {
  ...SURVIVALS,
  'survives.proposer': ['yes', (p, pic) => reports(pic, [p.proposer]).at(-1)?.value === p.value || flying(pic, 'Accept').some(m => m.dst === p.proposer)],
  ...LEADERS,
  ...Object.fromEntries(Object.entries(LEADERS).map(([key, claim]) => [`${key}.voters`, claim])),
  'electable.yes': ['yes', (p, pic) => supporters(p, pic) === p.have && isEnough(p)],
  'electable.no': ['no', (p, pic) => supporters(p, pic) === p.have && !isEnough(p)],
  'confirms.yes': ['yes', (p, pic) => reaches(p, pic) && isEnough(p)],
  'confirms.no': ['no', (p, pic) => reaches(p, pic) && !isEnough(p)],
  'write.yes': ['yes', hasMajority],
  chosen: ['first second no', isChosen],
  free: ['first', (p, pic) => !reports(pic).length && hasMajority(p, pic)],
  either: ['either', (_, pic) => !reports(pic).length],
  'wins.yes': ['yes', (p, pic) => reaches(p, pic) && reports(pic, pic.near(p.node)).every(({value}) => value === p.first)],
  'wins.no': ['no', (p, pic) => reaches(p, pic) && !isEnough(p)],
  orphan: ['yes', (p, pic) => !pic.runs(p.node) && hasMajority(p, pic)],
  'adopts.yes': ['yes', (p, pic) => reports(pic).at(-1).value === p.value],
  'adopts.none': ['no', (p, pic) => !reports(pic, p.nodes).length],
  'adopts.other': ['no', (p, pic) => reports(pic, p.nodes).at(-1).value === p.other],
  'commits.yes': ['yes', isWhole],
  'commits.no': ['no', (p, pic) => p.nodes.every(id => isAway(pic, id))],
  'all-yes': ['commit', (p, pic) => (isWhole(p, pic) && !pic.count(s => s.refusing)) || allGet((pic, id) => hasLogged(pic, id, 'yes') || willVote(pic, id))(p, pic)],
  missing: ['abort', lack((pic, id) => flying(pic, 'Vote').some(m => m.src === id))],
  refusing: ['abort', refuse],
  uncovered: ['abort', (p, pic) => p.nodes.every(id => Object.keys(pic.state(id).accounts).length)],
  blocked: ['blocked', isBlocked],
  'blocked.peer': ['blocked', (p, pic) => isBlocked(p, pic) && pic.runs(p.peer) && !p.nodes.includes(p.peer)],
  'learns.no': ['no', (p, pic) => !pic.near(p.node).includes(p.coordinator) && !pic.option('cooperative')],
  'consults.no': ['no', (p, pic) => pic.near(p.node).every(id => isInDoubt(pic, id))],
  'learns.coordinator': ['yes', (p, pic) => p.source === coordinator(pic) && pic.runs(p.source)],
  'learns.peer': ['yes', (p, pic) => ['c', 'a'].includes(pic.state(p.source).states[doubted(pic)])],
  'learns.unvoted': ['yes', (p, pic) => !pic.state(p.source).log.some(it => it.txn === doubted(pic))],
  'logged.commit': ['commit', hasCommit],
  'logged.abort': ['abort', not(hasCommit)],
  told: ['commit abort', allGet((pic, id) => getsDecision(pic, id) || !hasLogged(pic, id, 'yes'))],
  'alone.commit': ['commit', allGet(getsPreCommit)],
  'alone.abort': ['abort', (p, pic) => isLost(p, pic) && !flying(pic, 'PreCommit').length],
  split: ['split', (p, pic) => !p.aborted.some(id => getsPreCommit(pic, id))],
  'stores.yes': ['yes', (p, pic) => p.have >= p.need && p.have <= pic.most(replicas(pic, p.key))],
  'stores.no': ['no', p => p.have < p.need],
  new: ['new', (p, pic) => oldOnes(p, pic) < p.need],
  'own-copy': ['new', (p, pic) => newest(pic).includes(p.node)],
  'may-be-old': ['may-be-old', (p, pic) => oldOnes(p, pic) === p.count && p.count >= p.need],
  'only-old': ['may-be-old', (p, pic) => !pic.near(p.node, newest(pic)).length],
  fails: ['fails', (p, pic) => pic.near(p.node, replicas(pic)).length === p.have && p.have < p.need],
};

/** What is false in the words of a prediction. `pic.before` is the picture before its commands. */
export function errorsIn({circumstances, reason, params, truth}, pic) {
  const [answers, holds] = REASONS[reason];
  return [
    ...circumstances.flatMap(it => broken(`predict.given.${it.key}`, {'the picture shows it': GIVEN[it.key](it.params, pic)})),
    ...broken(`predict.why.${reason}`, {'it explains that answer': answers.split(' ').includes(truth), 'the picture shows it': holds(params, pic)}),
  ];
}
