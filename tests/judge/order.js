/** Judges when a story says things. A true sentence still misleads if it is read as being about another request or moment. */

import {endOf} from '../../static/js/figure/story/motion.js';
import {broken} from './judge.js';

const ENDINGS = ['answered', 'failed', 'timed-out', 'answer-to'];
/** The sentences that call a request an earlier one, and all others that tell a client's answer. */
const EARLIER = /^\w+\.(earlier\.|paxos\.late)/;
const ANSWER = /^\w+\.(answered|committed|quorum\.(written|read|stale|empty|siblings|time-out|write-failed)|paxos\.(chosen|other|late|earlier)|zookeeper\.(created|changed))/;
const LEADING = {raft: s => s.role === 'leader', 'multi-paxos': s => s.role === 'leader', zookeeper: s => s.role === 'leading' && s.phase === 'broadcast'};

const dataOf = (event, ...rules) => event.why.find(([rule]) => rules.includes(rule))?.[1];

export class OrderJudge {
  constructor(ctx) {
    this.ctx = ctx;
    this.wrong = new Set();
  }

  /** Judges each new story as a whole, and in each picture what is left of one that has ended. */
  look() {
    const {playhead, lens, narrator, store} = this.ctx;
    const {plan, state, hasOwnStory} = playhead.roomPlayer;
    const note = errors => errors.forEach(error => this.wrong.add(error));
    if (hasOwnStory && store.future && plan !== this.plan && plan.stories[lens.service]) note(this.errorsIn((this.plan = plan)));
    const left = state.name === 'ended' && narrator.narrationOf(lens.service);
    if (!left) return;
    const since = this.events(store.seqAt(endOf(state.beats.at(-1))), playhead.shown.seq);
    note(broken(left.key, {'the picture has stood still since': !since.some(e => dataOf(e, 'commit', 'start-election', ...ENDINGS) || this.isTurn(e))}));
  }

  events(after, last) {
    const {store, lens} = this.ctx;
    return store.range(after + 1, last).filter(({service}) => service === lens.service || service === lens.client);
  }

  /** Whether a running server begins or ceases to lead. */
  isTurn({kind, seq, node, patch}) {
    const {store, lens} = this.ctx;
    if (!['deliver', 'timeout', 'saved'].includes(kind) || !patch.length) return false;
    const [was, is] = [seq - 1, seq].map(at => LEADING[lens.service]?.(store.viewAt(at).nodes[node].services[lens.service]?.state ?? {}));
    return was !== is;
  }

  errorsIn({beats, origin}) {
    const {store, lens} = this.ctx;
    const told = beats.flatMap(({narrations}) => narrations[lens.service] ?? []).filter(({from, phase}) => from >= origin.began && phase !== 'beat.phase.why');
    const events = this.events(origin.since, store.seqAt(endOf(beats.at(-1))));
    const story = told.map(({key}) => key.replace(/^\w+\./, '') || 'event').join(' ');
    const errors = lens.showsTree ? inTree(told, events) : [...this.ofTurns(told, events), ...ofAnswers(told, events, origin)];
    return errors.map(error => `${error} (${story})`);
  }

  ofTurns(told, events) {
    const isTold = ({node, time}) => told.some(({from, params, subject}) => from === time && [params.node, params.leader, ...subject].includes(node));
    // In ZAB the votes decide before the winner leads.
    const isElected = ({node, time}) => told.findLast(({from, phase}) => from < time && phase === 'beat.phase.leader')?.params.leader === node;
    return broken('the story', {'it tells each change of leader': events.filter(e => this.isTurn(e)).every(e => isTold(e) || (isElected(e) && dataOf(e, 'established')))});
  }
}

function inTree(told, events) {
  const count = kind => told.filter(({key}) => key.startsWith(`beat.tree.${kind}`)).length;
  const happens = rule => events.some(e => dataOf(e, rule));
  return broken('the story', {
    'it tells the election': !happens('established') || count('elected') + count('rest') > 0,
    'it tells the expiry that passes a lock on': !(happens('session-expires') && count('silent') && count('lock')) || count('expired') > 0,
  });
}

function ofAnswers(told, events, {actions: [[, given] = []]}) {
  const endings = events.filter(e => dataOf(e, ...ENDINGS));
  const answers = told.filter(({key, params}) => params.client && (ANSWER.test(key) || EARLIER.test(key)));
  const endingOf = ({params, from, message}) => {
    const own = endings.filter(({node}) => node === params.client);
    return message ? own.find(({time}) => time >= from) : own.findLast(({time}) => time <= from);
  };
  const ask = events.findLast(({kind, seq, why}) => seq <= given && why.length && ['request', 'order'].includes(kind));
  const isOlder = ending => {
    const {serial} = dataOf(ending, ...ENDINGS).op ?? {};
    return serial && !events.some(e => e.node === ending.node && dataOf(e, 'issue')?.op.serial === serial);
  };
  const isOfAsk = e => e.node === ask?.node && !isOlder(e) && /"(put|get|propose)"|create \/hello/.test(JSON.stringify(dataOf(e, ...ENDINGS)));
  const ofSentences = answers.flatMap(beat => {
    const ending = endingOf(beat);
    return broken(beat.key, {
      'its answer comes in this story': Boolean(ending),
      'it is told once': !ending || answers.filter(it => endingOf(it) === ending).length <= ending.why.filter(([rule]) => ENDINGS.includes(rule)).length, // one packet can release several answers
      'it is told before what happens later': !ending || !told.some(({from}) => from > ending.time && from < beat.from),
      'an earlier request is called so': !(ask && ending && isOlder(ending)) || EARLIER.test(beat.key),
    });
  });
  const last = endings.findLast(isOfAsk);
  const ofStory = {
    'it tells the answer to its request': !last || answers.some(it => isOfAsk(endingOf(it) ?? last)),
    'it tells the end of each request before': !last || endings.filter(isOlder).every(e => answers.some(it => endingOf(it) === e)),
  };
  return [...ofSentences, ...broken('the story', ofStory)];
}
