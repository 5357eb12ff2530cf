/** What the opening of an arrangement claims, clause by clause, and what is said of a lost message later. */

import {same} from '../picture.js';

const inFlight = pic => Object.values(pic.view.messages);
const idsOf = (past, kind) => past.happened(kind).map(({body}) => body[0]);
const wasHit = (past, kind, src, dst) => past.sent(m => m.src === src && m.dst === dst && idsOf(past, kind).includes(m.id));

/** Those to whom a message with these very contents is still on its way, hidden copies included. */
function receivers({message, src}, pic, past) {
  let original;
  past.sent(m => m.id === message.wordsOf && (original = m));
  const contentOf = ({fields: {entries, txn, value, ballot, slot, zxid}}) => JSON.stringify([entries, txn, value, ballot, slot, zxid]);
  const isSame = m => m.src === src && m.service === original.service && m.type === message.type && contentOf(m) === contentOf(original);
  return [...new Set(inFlight(pic).filter(isSame).map(({dst}) => dst))];
}

const hit = kind => ({src, dst}, _, past) => dst.every(id => wasHit(past, kind, src, id));
const befell = kind => ({nodes}, _, past) => nodes.every(id => past.happened(kind).some(({node}) => node === id));
const both = ({a, b}, ...rest) => holds(a, ...rest) && holds(b, ...rest);

const CLAUSES = {
  ...Object.fromEntries(['crash', 'erase', 'restart', 'pause', 'resume', 'order'].map(kind => [kind, befell(kind)])),
  and: both,
  comma: both,
  only: (p, pic, past) => same(receivers(p, pic, past), p.dst),
  nobody: (p, pic, past) => !receivers(p, pic, past).length,
  lost: hit('drop'),
  unheard: ({src, dst}, _, past) => src.every(id => wasHit(past, 'drop', id, dst)),
  'unheard.all': ({nodes}, pic) => nodes.every(id => pic.unheard.includes(id)),
  heard: ({nodes}, pic) => !nodes.some(id => pic.unheard.includes(id)),
  hold: hit('hold'),
  release: hit('reschedule'),
  delay: hit('reschedule'),
  duplicate: ({src, dst}, pic) => dst.every(id => inFlight(pic).filter(m => m.src === src && m.dst === id).length > 1),
  timeout: ({nodes}, pic) => nodes.every(id => pic.runs(id)),
  request: ({client}, pic, past) => befell('request')({nodes: [client]}, pic, past),
  propose: ({nodes: [id], value}, pic) => pic.state(id).wanted === value,
  'propose.first': (p, pic) => CLAUSES.propose(p, pic) && inFlight(pic).filter(m => m.src === p.nodes[0] && m.type === 'Prepare' && pic.runs(m.dst)).sort((a, b) => a.arrives - b.arrives)[0].dst === p.node,
  heal: (_, pic) => !pic.cut.size,
  cut: (_, pic) => pic.cut.size > 0,
  'cut-off': ({nodes}, pic) => nodes.every(a => pic.members.every(b => nodes.includes(b) || !pic.runs(b) || pic.cut.has(`${a} ${b}`))),
};

const asList = value => (value?.phrase === 'arranged.list' ? [...value.params.nodes, value.params.node] : value);
const withLists = params => Object.fromEntries(Object.entries(params).map(([name, value]) => [name, asList(value)]));
const holds = ({phrase, params}, pic, past) => CLAUSES[phrase.replace('arranged.', '')](withLists(params), pic, past);

const isCut = (pic, src, dst) => pic.view.network.cut.some(([a, b]) => a === src && b === dst);
const isDeaf = ({old}, pic) => ({
  'no server reaches it': pic.up.every(id => id === old || isCut(pic, id, old)),
  'it reaches some': pic.up.some(id => id !== old && !isCut(pic, old, id)),
});

export const ARRANGED = {
  answer: ({server, client}, _, past, {message}) => ({'it has sent that': past.sent(m => m.id === message && m.src === server && m.dst === client)}),
  'ask.unheard': ({nodes}, pic) => ({'nobody hears them': same(nodes, pic.unheard)}),
  'ask.heard': (p, pic) => ({'they are heard': CLAUSES.heard(p, pic)}),
  deaf: isDeaf,
  'deaf.asked': isDeaf,
  'deaf.leads': (p, pic) => ({...isDeaf(p, pic), 'the others follow it': pic.up.every(id => id === p.old || pic.state(id).leaderId === p.old)}),
  arranged: ({all}, _, past) => ({'each part has happened': holds(all, past.began, past)}),
  resent: ({sender, nodes, message}, _, past, {from}) => ({
    'one was lost': nodes.every(id => wasHit(past, 'drop', sender, id)),
    'another has left': nodes.every(id => past.sent(m => m.src === sender && m.dst === id && m.type === message.type && m.sent === from)),
  }),
  stalls: ({node, sender}, _, past) => ({
    'one was lost': wasHit(past, 'drop', sender, node),
    'a later one waits': past.began.state(node).links[sender].held.length > 0,
  }),
};
