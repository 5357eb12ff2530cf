/** Checks the tags of a run after each of its events. It reads the servers' state itself, and asks no lens what that means. */

import './page.js';
import {readFileSync} from 'node:fs';
import {decodeEvent, reduce} from '../../static/js/core/reduce.js';
import {countWhile} from '../../static/js/core/sorted.js';
import {viewAfterAction} from '../../static/js/figure/ring/requests.js';
import {Moment} from '../../static/js/lenses/shared/boards/moment.js';
import {broken} from './judge.js';
import {Picture} from './picture.js';
import {Clock, makeContext} from './theatre.js';

const isOf = (op, request) => op?.client === request.client && op?.session === request.session && op?.serial === request.serial && op?.cxid === request.cxid;

/** What a server has in an entry's place: its command, whether it knows that to be committed, and its term. */
const PLACES = {
  raft(s, place) {
    const before = s.snapshot?.lastIncludedIndex ?? 0;
    const entry = s.log[place - before - 1];
    return {isCompacted: place <= before, op: entry?.command, era: entry?.term, isKnown: place <= s.commitIndex};
  },
  zab: (s, place) => ({
    isCompacted: place <= s.snapshot?.zxid,
    op: s.log.find(({zxid}) => zxid === place)?.command,
    isKnown: place <= s.committed,
  }),
  'multi-paxos'(s, place) {
    const isKnown = place <= s.log.length || place in s.chosen;
    return {isKnown, op: isKnown ? (s.log[place - 1] ?? s.chosen[place]) : s.accepted[place]?.value};
  },
};

/** @param {any} stake @param {Picture} pic @param {{asked: any, committed: Set<string>}} run the write that was asked for last */
function ofLogs(stake, pic, {asked, committed}) {
  const {service} = pic.lens;
  const logged = ({s}) => [...s.log.map(it => it?.command ?? it), ...Object.values(s.accepted ?? {}).map(it => it.value)];
  const isLogged = asked && pic.all.some(server => logged(server).some(op => isOf(op, asked)));
  const follows = {'they follow the write that was asked for': !isLogged || (stake && isOf(stake.entry.op, asked))};
  if (!stake) return broken('the tags', follows);
  const {place, era, op} = stake.entry;
  const isRetried = service === 'multi-paxos' && pic.retried.has(`${op.client} ${op.serial}`); // then one slot can have both tries
  const key = JSON.stringify(stake.entry);
  const held = pic.all.map(({id, s}) => {
    const at = PLACES[service](s, place);
    const has = isOf(at.op, op) && (at.era ?? era) === era;
    if (has && at.isKnown) committed.add(key);
    return {id, has, ...at};
  });
  return held.flatMap(({id, has, isKnown, isCompacted}) => {
    const {look} = stake.tags[id] ?? {};
    return broken(`${id}'s tag`, {
      ...follows,
      'it names the write': !look || stake.name.startsWith(`${op.key}=${op.value}`),
      'a server that has the entry has a tag': !has || isRetried || look === (isKnown ? 'final' : 'stored'),
      'a dashed one is stored, and not known to be committed': look !== 'stored' || (has && !isKnown),
      'a filled one is known to be committed': look !== 'final' || (has ? isKnown : isCompacted && committed.has(key)),
    });
  });
}

/** What a shot reads of a store. */
function storeOf(events, views) {
  const upTo = seq => countWhile(events, event => event.seq <= seq);
  return {
    oldest: 1,
    transport: {},
    range: (first, last) => events.slice(upTo(first - 1), upTo(last)),
    viewAt: seq => views[upTo(seq)],
    seqAt: time => views[countWhile(events, event => event.time <= time)].seq,
  };
}

const given = JSON.parse(readFileSync(0, 'utf8'));
const events = given.events.map(decodeEvent);
const views = [given.view];
for (const event of events) views.push(reduce(views.at(-1), event));
const {lens, i18n} = await makeContext({...given, config: {}}, 'en', new Clock());
const store = storeOf(events, views);
const run = {asked: null, committed: new Set()};
const [untrue, looks, assigned, retried] = [[], new Set(), new Set(), new Set()];
events.forEach((event, i) => {
  const view = views[i + 1];
  if (event.kind === 'command') run.asked = null;
  for (const [rule, {op}] of event.why) {
    if (rule === 'issue' && event.kind === 'request') run.asked = op;
    if (rule === 'assign-slot') (assigned.has(`${op.client} ${op.serial}`) ? retried : assigned).add(`${op.client} ${op.serial}`);
  }
  if (events[i + 1]?.time === event.time) return; // no frame shows half a moment
  const leads = {named: {}, opening: viewAfterAction(store, view), earlier: []};
  const stake = lens.stake(new Moment(view, lens, view.time, i18n, store), leads);
  const errors = ofLogs(stake, Object.assign(new Picture(view, lens), {retried}), run);
  untrue.push(...errors.map(error => `event ${event.seq}: ${error}`));
  for (const {look} of Object.values(stake?.tags ?? {})) looks.add(look);
});
console.log(JSON.stringify({untrue: untrue.slice(0, 10), looks: [...looks]}));
