/** The claims of the NWR playground's own sentences. */

import {preference} from '../../../static/js/lenses/quorum/versions.js';

const players = pic => pic.clients.map(id => pic.asks(id)).filter(s => s.policy);
const allUse = (pic, wanted) => players(pic).length > 0 && players(pic).every(s => Object.entries(wanted).every(([name, value]) => ({...s, ...s.policy})[name] === value));
const uses = wanted => (params, pic) => ({'its clients are set so': allUse(pic, wanted(params))});

const isStored = (key, pic) => pic.members.some(id => pic.state(id).store[key]?.length);
const holds = (store, key, value) => store[key]?.some(it => it.value === value);
const copies = sloppy => ({key, n, value}, pic) => ({
  'its clients are set so': allUse(pic, {key, n, sloppy}),
  'the key has that value': pic.count(({store}) => holds(store, key, value)) > 0,
  'another key had it': pic.count(({store}) => Object.keys(store).some(it => it !== key && holds(store, it, value))) > 0,
});

const replicasOf = (key, n, pic) => preference(key, pic.members).slice(0, n);
const resized = (areReplicas, more = () => ({})) => (params, pic, past) => ({
  'its clients are set so': allUse(pic, {key: params.key, n: params.n}),
  'just those have changed sides': params.nodes.every(id => replicasOf(params.key, params.n, pic).includes(id) === areReplicas && replicasOf(params.key, past.before().option('n'), pic).includes(id) !== areReplicas),
  ...more(params, pic),
});

export const PLAYGROUND = {
  'playground.n.raised': resized(true, ({key, nodes}, pic) => ({'they are empty': nodes.every(id => !pic.state(id).store[key])})),
  'playground.n.raised.kept': resized(true),
  'playground.n.lowered': resized(false),
  'playground.n.lowered.stranded': resized(false, ({key, n, nodes, value}, pic) => ({
    'they hold it': nodes.every(id => holds(pic.state(id).store, key, value)),
    'no replica does': !replicasOf(key, n, pic).some(id => holds(pic.state(id).store, key, value)),
  })),
  'playground.repair.reads': ({node, key}, pic, past) => ({
    'it asks every replica': past.applied('coordinates-read').some(it => it.node === node && it.key === key && it.asked.length === pic.option('n')),
  }),
  'playground.repair.fills': ({key, nodes, value}, pic, past) => ({
    'it is sent to each': nodes.every(id => past.applied('read-repair').some(it => it.replica === id && it.key === key && it.value === value)),
  }),
  'playground.sloppy.on': uses(() => ({sloppy: true})),
  'playground.sloppy.off': uses(() => ({sloppy: false})),
  'playground.key.copied': copies(false),
  'playground.key.copied.sloppy': copies(true),
  'playground.key.back': ({key, n}, pic) => ({'its clients are set so': allUse(pic, {key, n}), 'it has a value': isStored(key, pic)}),
  'playground.key': uses(({key, n}) => ({key, n, sloppy: false})),
  'playground.key.sloppy': uses(({key, n}) => ({key, n, sloppy: true})),
  'playground.levels': uses(({w, r}) => ({w, r})),
  'playground.w': uses(({n, w}) => ({n, w})),
  'playground.r': uses(({n, r}) => ({n, r})),
  'playground.repair.on': uses(() => ({readRepair: true})),
  'playground.repair.off': uses(() => ({readRepair: false})),
  'playground.drag': uses(() => ({})),
  'playground.w.earlier': ({w, earlier}, pic) => ({
    'its clients are set so': allUse(pic, {w}),
    'the last write used that W': pic.clients.flatMap(id => pic.asks(id).answers ?? []).filter(it => it.op === 'put' && it.key === players(pic)[0].policy.key).sort((a, b) => a.asked - b.asked).at(-1).level === earlier,
  }),
  'playground.reads-first': ({client, key}, pic) => ({'it has read': pic.asks(client).answers.some(it => it.op === 'get' && it.key === key && it.outcome === 'ok')}),
  'playground.fastest': ({nodes}, _, past, {from}) => ({
    'no others make the quorum': past.applied('write-quorum', 'read-quorum').filter(it => it.time > from).every(it => `${it.quorum.toSorted()}` === `${nodes}`),
  }),
  'playground.arrives': ({nodes}, _, {began}) => ({
    'a copy is on its way to each': nodes.every(id => Object.values(began.view.messages).some(m => m.type === 'StoreRequest' && m.dst === id && !m.held) || began.state(id).store[began.option('key')]),
  }),
};
