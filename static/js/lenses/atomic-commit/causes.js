/** The short label over the shelf of a 2PC or 3PC node, which says why the node is in its state, such as “voted yes”.
 * The label is chosen by the rule that the node has applied. */

/** @import {Fields} from '../../types.js' */
/** @import {Cell} from '../shared/shelf-types.js' */
/** @import {Transaction} from './transaction.js' */
/** `key` follows `shelf.commit.cause.` in the catalogues. @typedef {{key: string, params?: Fields} & Pick<Cell, 'icon'|'decides'>} Cause */

/** A label has room for this many node names. With more nodes, it gives their number. */
const MOST_NAMED = 2;

/** @type {Record<string, Cause>} */
const REFUSALS = {
  'vote-no-refused': {key: 'no', decides: true},
  'vote-no-balance': {key: 'no.balance', decides: true},
  'lock-timeout': {key: 'no.locked', icon: 'alarm', decides: true},
};

/** For each outcome, the rules that lead to it and the label for each rule.
 * @type {Record<string, Record<string, Cause|((data: Fields, of: number) => Cause)>>} */
const CAUSES = {
  commit: {
    committed: ({by}) => ({key: 'told', params: {by}}),
    'timeout-commits': {key: 'got-precommit', icon: 'alarm'},
    'acks-missing': {key: 'sent-precommit', icon: 'alarm'},
    'ack-counted': ({have}, of) => ({key: 'acks', params: {have, of}}),
    'vote-counted': ({have}, of) => ({key: 'votes', params: {have, of}}),
    'total-failure': (_, of) => ({key: 'votes', params: {have: of, of}}),
    'decided-without': ({by}) => ({key: 'told', params: {by}}),
    'terminated-commit': {key: 'took-over'},
  },
  abort: {
    ...REFUSALS,
    aborted: ({by}) => ({key: 'told', params: {by}}),
    'abort-before-work': ({by}) => ({key: 'told', params: {by}}),
    'abort-for-peer': {key: 'unvoted'},
    'timeout-aborts': {key: 'no-precommit', icon: 'alarm'},
    'heuristic-abort': {key: 'guessed', icon: 'alarm'},
    'vote-refused': ({voter}) => ({key: 'refused', params: {voter}}),
    'votes-missing': ({missing}) => silence('no-vote', missing),
    'acks-missing': ({missing}) => silence('no-ack', missing),
    'told-to-refuse': {key: 'no'},
    'missed-decision': {key: 'no'},
    'recovered-undecided': {key: 'no-commit-record'},
    'decided-without': ({by}) => ({key: 'told', params: {by}}),
    'terminated-abort': {key: 'took-over'},
  },
};

/** @param {string} key @param {string[]} nodes that have not answered in time @returns {Cause} */
const silence = (key, nodes) => ({
  key: nodes.length > MOST_NAMED ? `${key}.many` : key,
  params: {nodes: nodes.join(' '), count: nodes.length},
  icon: 'alarm',
});

/** Returns why a node has committed or aborted, or null if the page has not loaded the events that show it.
 * @param {Transaction} tx @param {string} id @param {string} outcome `commit` or `abort` @returns {Cause|null} */
export function causeOfOutcome(tx, id, outcome) {
  if (tx.records(id).some(r => r.byHand)) return {key: 'by-hand'};
  const applied = tx.rules.findLast(({node, rule}) => node === id && rule in CAUSES[outcome]);
  const cause = applied && CAUSES[outcome][applied.rule];
  return typeof cause === 'function' ? cause(applied ?? {}, tx.participants.length) : (cause ?? null);
}

/** Returns how many yes votes or acknowledgements the coordinator has counted. The count is also read from the trace, so
 * that it is still shown after the coordinator has crashed: it explains the participants' states.
 * @param {Transaction} tx @param {'yes'|'prepared'} field of the coordinator's record of the transaction @returns {number} */
export function countOf(tx, field) {
  const names = tx.moment.state(tx.coordinator).transactions?.[tx.txn]?.[field] ?? [];
  return Math.max(names.length, tx.last(field === 'yes' ? 'vote-counted' : 'ack-counted')?.have ?? 0);
}
