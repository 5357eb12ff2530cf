/** What the caption says of real runs. */

import assert from 'node:assert/strict';
import {readFileSync, readdirSync} from 'node:fs';
import {test} from 'node:test';

import {decodeEvent, reduce} from '../../static/js/core/reduce.js';
import {valuesOnly} from '../../static/js/figure/valuesonly.js';
import {baseLens} from '../../static/js/lenses/base.js';
import {isStuck, situationOf, situationsOf} from '../../static/js/lenses/shared/scene.js';
import {told as runs} from './told.js';

/** The views after each event of a recorded scenario, and the lens of its first service. @param {string} name */
async function run(name) {
  const {services, view, events} = runs[name];
  const [service, described] = Object.entries(services).find(([, s]) => !s.server);
  const {default: make} = await import(`../../static/js/lenses/${service}.js`);
  const views = [view];
  for (const event of events.map(decodeEvent)) views.push(reduce(views.at(-1), event));
  return {views, lens: make(baseLens(service, described, services[described.client]))};
}

/** The situations of a run, one after the other, each with what it said when it began, or began to say it in other words. */
async function situationsIn(name) {
  const {views, lens} = await run(name);
  const told = [];
  for (const view of views) {
    const next = situationOf(view, lens);
    if (next.about !== told.at(-1)?.about || next.key !== told.at(-1)?.key) told.push(next);
  }
  return told;
}

const stories = new Map();
const story = name => stories.getOrInsertComputed(name, situationsIn);

/** @param {any[]} told @param {string} key */
const found = (told, key) => told.find(s => s.key === `situation.${key}`)?.params;

/** These happen in this order, whatever lies between. */
function inOrder(told, ...keys) {
  let at = -1;
  for (const key of keys) {
    at = told.findIndex((s, i) => i > at && s.key === `situation.${key}`);
    assert.ok(at >= 0, `${key} is missing in ${told.map(s => s.key).join(' ')}`);
  }
}

test('a plain stage tells an election in everyday words', async () => {
  const {views, lens} = await run('10-leader-crash');
  const told = views.map(view => situationOf(view, valuesOnly(lens)));
  inOrder(told, 'rest.try', 'plain.leader-gone', 'plain.election', 'plain.without');
  assert.ok(!told.some(({key}) => key.startsWith('situation.raft.')));
});

test('two leaders: who can commit and who cannot', async () => {
  const told = await story('30-partition');
  inOrder(
    told,
    'raft.nobody',
    'raft.election',
    'raft.begins',
    'raft.steady',
    'leader.left',
    'leaders.two',
    'leaders.meet',
    'raft.steady',
  );
  assert.deepEqual(found(told, 'leaders.two'), {old: 'n1', fresh: 'n4', few: 2, many: 3, of: 5, need: 3});
});

test('the leader crashes, and another is elected', async () => {
  const told = await story('10-leader-crash');
  inOrder(told, 'raft.writing', 'raft.leader-gone', 'raft.election', 'raft.rivals', 'leader.without');
  assert.deepEqual(found(told, 'leader.without'), {leader: 'n2', nodes: ['n1'], have: 4, of: 5, need: 3});
});

test('no majority anywhere', async () => {
  const told = await story('31-even-split');
  assert.deepEqual(found(told, 'majority.cut'), {have: 2, of: 4, need: 3});
});

test('a follower catches up by a snapshot', async () =>
  inOrder(await story('76-snapshot'), 'leader.without', 'raft.snapshot', 'raft.steady'));

test('a blocked transaction, and whose locks it holds', async () => {
  const told = await story('42-all-uncertain');
  inOrder(told, 'commit.idle', 'commit.voting', 'commit.doubt', 'commit.blocked');
  assert.deepEqual(found(told, 'commit.blocked'), {
    coordinator: 'n1',
    nodes: ['n2', 'n3', 'n4'],
    txn: 't1',
    accounts: ['A', 'B', 'book'],
  });
});

test('a transaction that waits for another’s lock', async () => {
  assert.deepEqual(found(await story('80-waits-for-a-lock'), 'commit.line'), {
    node: 'n2',
    account: 'A',
    holder: 't1',
    txn: 't2',
  });
});

test('in 3PC somebody takes the coordinator’s place', async () =>
  inOrder(
    await story('50-new-coordinator'),
    'commit.prepared',
    'commit.times-out',
    'commit.successor',
    'commit.telling',
    'commit.committed.some',
  ));

test('a node that has crashed still knows the decision on its disk', async () => {
  const {views, lens} = await run('50-new-coordinator');
  const view = views.findLast(it => situationOf(it, lens).key === 'situation.commit.telling');
  const {node, txn, have} = situationOf(view, lens).params;
  const after = structuredClone(view);
  const stateOf = id => after.nodes[id].services[lens.service]?.state;
  const other = Object.keys(view.nodes).find(id => id !== node && stateOf(id)?.states?.[txn] === 'c');
  after.nodes[other].status = 'crashed';
  stateOf(other).states = {};
  assert.equal(situationOf(after, lens).params.have, have);
});

test('two proposers outbid each other', async () =>
  inOrder(await story('30-paxos-duel'), 'paxos.prepare', 'paxos.two', 'paxos.duel'));

test('a proposer takes over what may be chosen', async () => {
  const {value, wanted} = found(await story('20-paxos-adopted-value'), 'paxos.adopted');
  assert.deepEqual([wanted, value], ['blue', 'red']);
});

test('a hole in the log is filled', async () =>
  inOrder(await story('20-multi-paxos-holes'), 'multi-paxos.leader-gone', 'multi-paxos.election', 'multi-paxos.hole'));

test('an ensemble looks for a leader, and brings a quorum to its history', async () => {
  inOrder(
    await story('20-zab-leader-dies'),
    'zab.looking',
    'zab.agreed',
    'zab.discovery',
    'zab.sync',
    'zab.steady',
    'zab.writing',
    'zab.leader-gone',
    'zab.looking',
    'leader.without',
  );
});

test('who has a lock and who is next', async () => {
  const told = await story('10-zk-lock');
  assert.deepEqual(
    told.filter(s => s.key === 'situation.zookeeper.lock.waits').map(s => [s.params.client, s.params.next]),
    [
      ['c1', 'c3'],
      ['c3', 'c4'],
      ['c4', 'c2'],
      ['c2', 'c5'],
    ],
  );
  inOrder(await story('12-zk-lock-holder-dies'), 'zookeeper.lock', 'zookeeper.lock.lost', 'zookeeper.lock.waits');
});

test('each client shows the lock, or whom it watches', async () => {
  const {views, lens} = await run('10-zk-lock');
  const i18n = {t: key => key};
  const lines = views.map(view =>
    Object.keys(view.nodes)
      .filter(id => view.nodes[id].client)
      .map(id => [id, lens.told(view.nodes[id].services[lens.client].state, {view, id, i18n})])
      .flatMap(([id, told]) => (told ? [told.kind === 'locks' ? `${id} has it` : `${id} after ${told.label}`] : []))
      .join(', '),
  );
  const seen = lines.filter((line, i) => line !== lines[i - 1]);
  assert.ok(seen.includes('c1 has it, c2 after c4, c3 after c1, c4 after c3, c5 after c2'), seen.join('\n'));
  const holders = seen.flatMap(line => /(\w+) has it/.exec(line)?.[1] ?? []);
  assert.deepEqual([...new Set(holders)], ['c1', 'c3', 'c4', 'c2', 'c5']);
});

/** The situation of a run without events, and what each of its clients is said to have or to do. */
async function atEnd(name) {
  const {
    views: [view],
    lens,
  } = await run(name);
  const i18n = {t: (key, params) => [key.replace('stage.client.', ''), params?.paths].join(' ').trim()};
  const noteOf = id => lens.told(view.nodes[id].services[lens.client].state, {view, id, i18n})?.note;
  return {...situationOf(view, lens), notes: ['c1', 'c2', 'c3', 'c4'].map(noteOf)};
}

test('a master is no holder of a lock, and each lock has its holder', async () => {
  const {key, params, notes} = await atEnd('master-and-lock');
  assert.deepEqual([key, params.client, params.next], ['situation.zookeeper.master.waits', 'c1', 'c2']);
  assert.deepEqual(notes, ['master', 'watches c1', 'locks', 'locks']);
});

test('readers share a lock', async () => {
  const {key, params, notes} = await atEnd('readers');
  assert.deepEqual([key, params.count], ['situation.zookeeper.lock.shared', 1]);
  assert.deepEqual(notes, ['locks', 'locks', 'watches c2', undefined]);
});

test('neither a server in /blocks nor a client that watches its own znode has a lock', async () => {
  const {key, notes} = await atEnd('no-lock');
  assert.deepEqual([key, notes.filter(Boolean)], ['situation.zab.steady', []]);
});

test('a value that only a crashed or paused replica has is found by no read', async () => {
  for (const name of ['crashed-copy', 'paused-copy']) {
    const {key, params} = await atEnd(name);
    assert.deepEqual([key, params], ['situation.quorum.away', {nodes: ['n1'], key: 'x', value: '17'}]);
  }
});

test('of two concurrent values, neither is called old', async () =>
  assert.equal((await atEnd('siblings-apart')).key, 'situation.quorum.own'));

test('a node stands in for another, and hands over', async () =>
  inOrder(
    await story('20-nwr-hinted-handoff'),
    'quorum.writes',
    'quorum.stands-in',
    'quorum.hands-over',
    'quorum.steady',
  ));

test('siblings, and replicas with an old value', async () => {
  assert.deepEqual(found(await story('30-nwr-siblings'), 'quorum.siblings').values, ['milk', 'bread']);
  assert.ok(found(await story('11-nwr-stale-read'), 'quorum.stale'));
});

test('a NameNode falls silent, and the other takes over', async () =>
  inOrder(await story('10-hdfs-failover'), 'hdfs.none', 'hdfs.steady', 'hdfs.gone', 'hdfs.alone'));

test('a snapshot that money and markers have overtaken', async () => {
  const {sum, all} = found(await story('21-snapshot-no-order'), 'snapshot.wrong');
  assert.notEqual(sum, all);
});

test('who wants to enter, who is inside and who waits', async () =>
  inOrder(await story('10-mutex-two'), 'mutex.asks', 'mutex.line', 'mutex.inside', 'mutex.idle'));

test('a payment waits for its block', async () => inOrder(await story('10-pow-payment'), 'pow.pays', 'pow.agreed'));

test('a silent primary is replaced', async () =>
  inOrder(await story('11-pbft-silent-primary'), 'pbft.silent', 'pbft.changing', 'pbft.proposed'));

/** All texts of a language. @param {string} lang */
function catalogue(lang) {
  const home = new URL(`../../static/i18n/${lang}/`, import.meta.url);
  return Object.assign(
    {},
    ...readdirSync(home)
      .filter(name => name.endsWith('.json'))
      .map(name => JSON.parse(readFileSync(new URL(name, home), 'utf8'))),
  );
}

test('every situation of every run has its words, in both languages', async () => {
  const texts = ['en', 'zh'].map(catalogue);
  for (const name of Object.keys(runs)) {
    for (const {key, params} of await story(name)) {
      for (const text of texts) {
        assert.ok(key in text, key);
        for (const [, param] of text[key].matchAll(/\{(\w+)\}/g))
          assert.ok(params[param] !== undefined && params[param] !== null, `${key} has no ${param} in ${name}`);
      }
    }
  }
});

test('a spare server has missed nothing, and a majority is one of the voters', async () => {
  const {default: make} = await import('../../static/js/lenses/raft.js');
  const lens = make(
    baseLens(
      'raft',
      {words: 'raft', client: 'client', groups: [], landmarks: {}, families: {}, timers: []},
      {families: {}},
    ),
  );
  const log = Array.from({length: 12}, () => ({term: 1, command: {op: 'put', key: 'x', value: '1'}}));
  const configuration = {voters: ['n1', 'n2', 'n3'], oldVoters: [], learners: []};
  const leader = {role: 'leader', currentTerm: 1, commitIndex: 12, log, configuration, matchIndex: {}, votes: []};
  const states = {
    n1: leader,
    n2: {...leader, role: 'follower'},
    n3: {...leader, role: 'follower'},
    n4: {role: 'follower', currentTerm: 0, commitIndex: 0, log: [], votes: []},
  };
  const seen = (/** @type {Record<string, any>} */ all) =>
    situationOf(
      {
        network: {cut: [], groups: []},
        messages: {},
        nodes: Object.fromEntries(
          Object.entries(all).map(([id, state]) => [id, {status: 'up', services: {raft: {state}}}]),
        ),
      },
      lens,
    ).key;
  assert.equal(seen(states), 'situation.raft.steady');
  assert.equal(seen({...states, n4: {...states.n4, role: 'candidate'}}), 'situation.raft.steady');
  assert.equal(seen({...states, n3: {...states.n3, log: []}}), 'situation.raft.lagging');
  assert.equal(lens.voters(Object.values(states)), 3);
});

test('no write succeeds without a majority, but an election or retries are no such limit', async () => {
  const {views, lens} = await run('30-partition');
  assert.ok(!views.some(view => isStuck(view, lens)));
  const view = structuredClone(views.at(-1));
  for (const node of Object.values(view.nodes))
    if (node.client) Object.assign(node.services.client.state, {serial: 7, pending: {}, attempts: 3});
  assert.ok(!isStuck(view, lens), 'the clients have yet to find the leader');
  for (const id of ['n1', 'n2', 'n3']) view.nodes[id].status = 'crashed';
  assert.ok(isStuck(view, lens));
});

test('a transaction that some have committed and others aborted', async () => {
  const told = found(await story('2pc-aborts-alone'), 'commit.mixed');
  assert.deepEqual(told, {txn: 't1', committed: ['n1', 'n2'], aborted: ['n3']});
});

test('a coordinator whose disk was erased does not know what it has committed', async () => {
  const {views, lens} = await run('80-waits-for-a-lock');
  const view = structuredClone(views.at(-1));
  const state = (/** @type {string} */ id) => view.nodes[id].services['2pc'].state;
  const servers = Object.keys(view.nodes).filter(id => view.nodes[id].services['2pc']);
  for (const id of servers) Object.assign(state(id), {states: {t1: 'c'}, inDoubt: [], queue: [], transactions: {}});
  assert.equal(situationOf(view, lens).key, 'situation.commit.committed');
  Object.assign(state('n1'), {states: {}, log: []});
  const {key, params} = situationOf(structuredClone(view), lens);
  assert.deepEqual([key, params.nodes], ['situation.commit.committed.some', ['n1']]);
});

test('of two requests with one number, the first node goes first, also before the tenth', async () => {
  const {situation} = await import('../../static/js/lenses/ricart-agrawala/situations.js');
  const members = Array.from({length: 12}, (_, at) => `n${at + 1}`);
  const wants = ['n2', 'n10'];
  const state = id => ({number: wants.includes(id) ? 7 : 0, replies: []});
  assert.equal(situation({members, state, up: [], reach: () => members}).params.node, 'n2');
});

test('payments wait for blocks, however often somebody asks', async () => {
  const {views, lens} = await run('10-pow-payment');
  const view = structuredClone(views.at(-1));
  for (const node of Object.values(view.nodes))
    if (node.client) Object.assign(node.services[lens.client].state, {serial: 7, pending: {}, attempts: 5});
  assert.ok(!isStuck(view, lens));
  for (const node of Object.values(view.nodes)) if (!node.client) node.status = 'crashed';
  assert.ok(isStuck(view, lens), 'nobody is left to find one');
});

test('a number that only the primary knows is not talked about', async () => {
  const {views, lens} = await run('11-pbft-silent-primary');
  const keys = (/** @type {any} */ view) => situationsOf(view, lens).map(({key}) => key);
  const state = (/** @type {any} */ view, /** @type {string} */ id) => view.nodes[id].services.pbft.state;
  const numbered = views.find(view => state(view, 'n1').log?.[1] && !state(view, 'n2').log?.[1]);
  const view = structuredClone(numbered);
  view.nodes.n1.byzantine = '';
  view.messages = {};
  assert.equal(keys(view)[0], 'situation.pbft.unheard');
  const tells = {...structuredClone(view), messages: {1: {type: 'PrePrepare', fields: {n: 1}}}};
  assert.equal(keys(tells)[0], 'situation.pbft.proposed');
});

test('of a cancelled transaction nobody is asked any more once all have let go', async () => {
  const told = await story('20-tcc-one-fails');
  assert.equal(found(told, 'tcc.cancelled')?.of, 3);
  assert.ok(told.every(({key, params}) => key !== 'situation.tcc.cancelling' || params.have < params.of));
});

test('who has lied in a battle is not loyal to it, also after it has become honest', async () => {
  const {situation} = await import('../../static/js/lenses/byzantine-generals/situations.js');
  const general = (decision, heard, role = 'lieutenant') => ({battle: 1, role, decision, heard});
  const states = {
    n1: general('attack', {}, 'commander'),
    n2: general('retreat', {n1: 'retreat', 'n1 n3': 'retreat'}),
    n3: general('retreat', {n1: 'retreat', 'n1 n2': 'retreat'}),
  };
  const members = Object.keys(states);
  const view = {nodes: {n1: {}, n2: {}, n3: {}}};
  const told = () =>
    situation({
      members,
      up: members,
      waiting: [],
      cut: new Set(),
      view,
      state: id => states[id],
      lens: {described: {}},
    });
  assert.deepEqual([told().key, told().params], ['situation.generals.past', {liars: ['n1'], order: 'retreat'}]);
  states.n2.heard.n1 = states.n3.heard.n1 = 'attack';
  for (const id of ['n2', 'n3']) states[id].heard[id === 'n2' ? 'n1 n3' : 'n1 n2'] = 'attack';
  assert.equal(told().key, 'situation.generals.split', 'all have told the truth, and yet');
});

test('where no machine runs, nobody counts them', async () => {
  const {views, lens} = await run('30-partition');
  const view = structuredClone(views.at(-1));
  for (const node of Object.values(view.nodes)) if (!node.client) node.status = 'crashed';
  assert.equal(situationOf(view, lens).key, 'situation.rest.none');
});

test('a vote that was cast and lost is awaited, not counted', async () => {
  const {views, lens} = await run('42-all-uncertain');
  const votes = view => Object.entries(view.messages).filter(([, m]) => m.type === 'Vote');
  const view = views.find(it => votes(it).length === 3);
  const [[, lost], ...others] = votes(view);
  assert.equal(situationOf(view, lens).key, 'situation.commit.voting');
  const {key, params} = situationOf({...view, messages: Object.fromEntries(others)}, lens);
  assert.deepEqual([key, params.node], ['situation.commit.silent', lost.src]);
});

test('a value that a majority has accepted is not one that may be chosen', async () => {
  const {views, lens} = await run('20-paxos-adopted-value');
  const adopted = views.map(view => situationOf(view, lens)).filter(({key}) => key === 'situation.paxos.adopted');
  assert.ok(adopted.length && adopted.every(({params}) => params.have < params.need));
});

test('a first commit record that is still being written is no commit yet', async () => {
  const {views, lens} = await run('50-new-coordinator');
  const found = views.find(it => situationOf(it, lens).key === 'situation.commit.telling');
  const view = structuredClone(found);
  view.nodes[situationOf(found, lens).params.node].services[lens.service].busyUntil = view.time + 10_000;
  assert.equal(situationOf(view, lens).key, 'situation.commit.saving');
});

test('a leader whose messages are dropped neither repairs a follower nor resets its timer', async () => {
  const {views, lens} = await run('76-snapshot');
  for (const key of ['raft.snapshot', 'raft.steady']) {
    const view = views.find(it => situationOf(it, lens).key === `situation.${key}`);
    const ruled = {...view, network: {...view.network, rules: ['drop every AppendEntries * -> *']}};
    assert.equal(situationOf(ruled, lens).key, 'situation.raft.unheard');
  }
});

test('observers have no vote', async () => {
  const {views, lens} = await run('20-zab-leader-dies');
  const observed = {...lens, described: {...lens.described, options: {observers: ['n1']}}};
  const counts = views.flatMap(view => found(situationsOf(view, observed), 'zab.agreed') ?? []);
  assert.ok(counts.length && counts.every(({have, of}) => have <= of));
});
