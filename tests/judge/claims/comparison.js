/** What the comparison of two protocols claims about each side. What it says still works is in probed.js. */

import {Picture} from '../picture.js';

/** One protocol's picture, and its events since the story began. */
class Side {
  constructor({store, lenses}, {nameOf}, seq, origin) {
    const lens = lenses.of(nameOf);
    const {since, began} = origin;
    this.store = store;
    this.began = began;
    this.pic = new Picture(store.viewAt(seq), lens);
    this.events = store.range(since + 1, seq).filter(e => e.time >= began && [lens.service, lens.client].includes(e.service));
    this.leaders = this.pic.running.filter(({s}) => lens.standing(s) === 'leads').length;
  }
  applying(rules) {
    return this.events.filter(({why}) => why.some(([rule]) => rules.split(' ').includes(rule)));
  }
  has(rules) {
    return this.applying(rules).length > 0;
  }
  /** The states that the nodes have of each transaction, such as `ac`. */
  get decisions() {
    const states = this.pic.all.map(({s}) => s.states ?? {});
    return states.flatMap(Object.keys).map(txn => [...new Set(states.map(it => it[txn] ?? ''))].sort().join(''));
  }
  /** The number of messages in the chain of causes that ends with an event. A packet that has come early takes effect with the next. */
  hopsTo(event) {
    if (!event || event.time < this.began) return 0;
    const early = this.applying('packet-early').findLast(({node, seq}) => node === event.node && seq < event.seq);
    return Math.max(Number(event.kind === 'deliver') + this.hopsTo(this.store.event(event.cause)), this.hopsTo(early));
  }
}

const WINS = 'become-leader established';
const ANSWERS = 'answered answer-to chosen';
const decides = state => side => side.decisions.some(it => it.includes(state)) || side.has(ANSWERS);

/** By `comparison.outcome.NAME`. */
export const OUTCOMES = {
  blocked: ({pic}) => pic.running.some(({s}) => s.blocked && s.inDoubt.length),
  split: side => side.decisions.some(it => /a.*c/.test(it)),
  'commits-alone': side => side.has('timeout-commits terminated-commit'),
  'aborts-alone': side => side.has('timeout-aborts terminated-abort'),
  'aborted-before': side => side.decisions.includes('a'),
  commits: decides('c'),
  aborts: decides('a'),
  succeeds: side => side.has(ANSWERS),
  majority: side => side.has(ANSWERS) && /raft|paxos|zab|zookeeper/.test(side.pic.lens.service),
  replicas: side => side.has('write-quorum'),
  fails: side => side.has('failed session-expired') || /"result":"[A-Z_]+"/.test(JSON.stringify(side.applying('answered'))),
  unretried: side => side.has('timed-out server-silent server-hung-up session-expired'),
  'no-answer': side => side.pic.clients.some(id => side.pic.asks(id).pending) || !side.has('answered answer-to'),
  'elects.timer': side => side.has('start-election') && side.has('become-leader'),
  'elects.ballot': side => side.has('promise-counted') && side.has('become-leader'),
  'elects.history': side => side.has('election-over') && side.has('established'),
  'two-leaders': side => side.has(WINS) && side.leaders > 1,
  'steps-down': side => side.has(WINS) && side.leaders === 1,
  'keeps-leader': side => !side.applying(WINS).some(({time}) => time > side.began) && side.leaders > 0,
};

const ends = (side, {phrase}) => OUTCOMES[phrase.split('.').at(-1)]?.(side) ?? true;
const outcomes = ({outcome, other = outcome}, left, right) => ({'the first ends so': ends(left, outcome), 'the second ends so': ends(right, other)});
/** A chain can be longer than the request's own way, by a redirection or a new session. */
const takes = (side, count) => side.applying(ANSWERS).some(event => side.hopsTo(event) >= count);
const delays = (p, left, right) => ({'each answer has come such a way': takes(left, p.count) && takes(right, p.otherCount)});

/** By `comparison.KEY`. */
export const COMPARISONS = {
  differ: outcomes,
  same: outcomes,
  delays,
  'delays.forwarded': (p, left, right) => ({...delays(p, left, right), 'a follower has answered': right.pic.clients.some(id => right.pic.lens.standing(right.pic.state(right.pic.asks(id).server)) === 'follows')}),
};

/** The claims of a comparison at an event, in the story with that origin. */
export const ofComparison = (ctx, {key, params}, seq, origin) =>
  COMPARISONS[key.replace('comparison.', '')](params, ...[params.left, params.right].map(it => new Side(ctx, it, seq, origin)));
