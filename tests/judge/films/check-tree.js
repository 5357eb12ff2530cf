/** Checks the tree's frames against each other, and against the states of servers and clients, not against the tree's model.
 * A check gets one device's picture, its frame, and that device's picture in the frame before. */

import {overlapsIn} from '../overlaps.js';

const stateOf = (view, id, service = 'zookeeper') => view.nodes[id]?.services[service]?.state ?? {};
const lastLogged = ({log, snapshot}) => log.at(-1)?.zxid ?? snapshot.zxid;
const spelled = zxid => `${Math.floor(zxid / 2 ** 32)}.${zxid % 2 ** 32}`;

const CHECKS = {
  *seats({layout}, _, before) {
    for (const [id, {x, y}] of Object.entries(before?.layout.seats ?? {}))
      if (layout.seats[id].x !== x || layout.seats[id].y !== y) yield `${id} has moved`;
  },
  *size({layout}, _, before) {
    if (before && before.layout.isLarge !== layout.isLarge) yield 'the rows have changed their size';
  },
  *presence({layout}, {sentence, view}) {
    for (const name of sentence.match(/\bc\d+\b/g)?.slice(0, 2) ?? [])
      if (stateOf(view, name, 'client-zookeeper').session && !layout.faces.some(it => it.name === name)) yield `${name} is named, but not drawn`;
  },
  *owners({layout: {rows, faces}}, {view, side}) {
    for (const {name, machine, status, y} of faces.filter(it => it.status === 'up' && it.machine)) {
      const {session} = stateOf(view, machine, side);
      const own = rows.filter(({owner, state}) => owner && owner === session && !state);
      if (own.length && !own.some(row => row.y === y)) yield `${name} (${status}) is not beside its znode`;
    }
  },
  *crown({shot}, {view}) {
    for (const {id, shelf} of shot.servers)
      if (shelf.hasCrown && (view.nodes[id].status !== 'up' || stateOf(view, id).role !== 'leading')) yield `${id} has a crown, but does not lead`;
  },
  *cells({shot}, {view}, before) {
    if (before && before.shot.legend.cells !== shot.legend.cells) yield 'the cells have changed their subject';
    for (const {id, shelf: {cells: [{key, text}]}} of shot.servers)
      if (key === 'zxid' && text !== '–' && text !== spelled(lastLogged(stateOf(view, id)))) yield `${id} has not logged ${text} last`;
  },
  *band({shot: {majority}}, {view}) {
    if (!majority) return;
    const all = Object.keys(view.nodes).filter(id => stateOf(view, id).log);
    const committed = Math.min(...all.filter(id => stateOf(view, id).phase === 'broadcast').map(id => stateOf(view, id).lastProcessed));
    if (2 * majority.members.length <= all.length) yield `${majority.members} are no majority`;
    for (const id of majority.members) if (lastLogged(stateOf(view, id)) <= committed) yield `${id} has stored nothing new`;
  },
  *wires({shot}, {view}) {
    for (const {kind, from, to, message} of shot.wires) {
      const {src = from, dst = to} = view.messages[message] ?? {};
      if (src !== from || dst !== to) yield `a message from ${src} to ${dst} is drawn from ${from} to ${to}`;
      const isCut = view.network.cut.some(link => link.includes(from) && link.includes(to));
      if (kind === 'broken' && !isCut && view.nodes[to].status === 'up') yield `the link from ${from} to ${to} is not broken`;
    }
  },
  *faces({shot}, {view}) {
    for (const {name, machine, mood} of shot.faces.filter(it => it.machine))
      if ((mood === 'out') !== (view.nodes[machine].status === 'crashed')) yield `${name} is ${view.nodes[machine].status}, but looks ${mood}`;
  },
  *words({shapes, layout}, {phase}) {
    // overlaps.js takes a ring's client for one face, but here a client has words too.
    const all = JSON.parse(JSON.stringify(shapes).replaceAll('"zt-client"', '""').replaceAll('"zt-body"', '"plate"'));
    const standing = all.filter(([, attributes]) => !attributes['data-wire']);
    if (phase === 'rests') for (const {fault, words} of overlapsIn(standing, layout.width, layout.height)) yield `“${words}”: ${fault}`;
  },
};

/** One seeded bug for each check. @type {Record<keyof typeof CHECKS, (picture: any) => unknown>} */
export const BUGS = {
  seats: ({layout}) => (layout.seats.n2 = layout.seats.n3),
  size: ({layout}) => (layout.isLarge = !layout.isLarge),
  presence: ({layout}) => (layout.faces = []),
  owners: ({layout}) => layout.faces.forEach(face => void (face.y += 40)),
  crown: ({shot}) => shot.servers.forEach(({shelf}) => void (shelf.hasCrown = true)),
  cells: ({shot}) => (shot.servers[0].shelf.cells[0] = {key: 'zxid', text: '9.9'}),
  band: ({shot}) => (shot.majority = {members: ['n1']}),
  wires: ({shot}) => shot.wires.push({kind: 'broken', from: 'n1', to: 'n2'}),
  faces: ({shot}) => shot.faces.forEach(face => void (face.mood = 'out')),
  words: ({layout}) => (layout.width = 100),
};

/** Each fault once, at the first frame that has it. */
export function faultsOf(frames) {
  const faults = new Map();
  for (const [i, frame] of frames.entries())
    for (const [n, picture] of frame.pictures.entries())
      for (const [check, find] of Object.entries(CHECKS))
        for (const what of find(picture, frame, frames[i - 1]?.pictures[n]))
          faults.getOrInsert(`${check} ${what}`, {check, what, place: `${frame.place}, ${frame.phase}, ${picture.device}`, sentence: frame.sentence});
  return [...faults.values()];
}
