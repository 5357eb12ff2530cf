/**
 * What a room invites to: up to four things while all is well, in their order under the picture, and more for each fault. A lens
 * replaces those that it has better ones for. Each gives the commands it stands for, or the key of the reason why not now.
 */

/** @typedef {import('../types.js').Invitation} Invitation */
/** @typedef {import('../types.js').ClusterNow} ClusterNow */

/** @param {string} name @param {string} icon @param {Invitation['run']} run @param {Partial<Invitation>} [more] @returns {Invitation} */
export const invitation = (name, icon, run, more = {}) => ({name, icon, run, ...more});

/** Marks one that can be tried while something is broken, too. @param {Invitation} one @returns {Invitation} */
export const duringFaults = one => ({...one, worksDuringFaults: true});

/** The names of those that end a fault. */
export const REPAIRS = ['heal', 'restart', 'resume', 'honest'];

/** Asks the service for something. @param {string} name @param {(s: ClusterNow) => string} operation as people type it */
export const requestInvitation = (name, operation) =>
  invitation(name, 'ask', s => {
    if (!s.client) return 'actions.why.no-client';
    const isBacklogged =
      s.clients?.[s.client]?.waiting?.length >= MOST_QUEUED && (s.isCut || s.up.length < s.members.length);
    return isBacklogged ? 'actions.why.backlog' : [`request ${s.client} ${operation(s)}${s.on}`];
  });

/** More requests than this would pile up while the service is down, and all be answered once it is back. */
const MOST_QUEUED = 2;

/** Its earlier name, which custom lenses import. */
export const asking = requestInvitation;

/** The room can be ahead of the picture, and in an election. */
export const crashLeader = invitation(
  'crash-leader',
  'close',
  s => (s.leader ? [`crash ${s.leader}`] : 'actions.why.no-leader'),
  {isReady: s => Boolean(s.leader), worksDuringFaults: true, electors: s => s.up.filter(id => id !== s.leader)},
);
/** Kafka's last node is its ZooKeeper, without which there is nothing to see. */
export const crashOne = invitation('crash-one', 'close', s =>
  s.up.length && !s.crashable.length
    ? 'actions.why.never-crashes'
    : crashes(s.crashable.findLast(id => s.state(id).role !== 'zookeeper')),
);
const crashMore = invitation('crash-more', 'close', s => crashes(s.leader || s.up[0]));
/** The commands that bring back what is down, the latest crash first. @param {ClusterNow} s */
export const restarts = s => [...s.crashed.map(id => `restart ${id}`), ...s.starts];
const restart = invitation('restart', 'back2', s => (restarts(s).length ? restarts(s).slice(0, 1) : 'actions.why.up'), {
  params: s => ({node: restarts(s)[0]?.split(' ')[1] ?? ''}),
});
export const restartAll = invitation('restart-all', 'back2', s =>
  restarts(s).length ? restarts(s) : 'actions.why.up',
);
const heal = invitation('heal', 'heal', s => (s.isCut ? ['heal'] : 'actions.why.whole'));

/** For protocols that count on every message and on every node: what is late is not lost. */
export const pauseOne = invitation('pause-one', 'close', s =>
  s.up.length ? [`pause ${s.up.at(-1)}`] : 'actions.why.all-crashed',
);
const resume = invitation('resume', 'back2', s => (s.paused.length ? [`resume ${s.paused[0]}`] : 'actions.why.up'), {
  params: s => ({node: s.paused[0] ?? ''}),
});

const honest = invitation('honest', 'heal', s =>
  s.liars.length ? [`byzantine ${s.liars[0]} off`] : 'actions.why.same-lie',
);
/** The last node that runs and does not lead. @param {ClusterNow} s */
export const lastFollower = s => s.up.findLast(id => id !== s.leader);
/** Makes a node lie before a request is sent. @param {string|undefined} id @param {string} lie @param {string[]|string} asked */
const withLiar = (id, lie, asked) => (typeof asked === 'string' || !id ? asked : [`byzantine ${id} ${lie}`, ...asked]);
/** Makes the first liar, also while nodes are down or cut off.
 * @param {string} name @param {string} icon @param {Invitation} ask @param {string} lie
 * @param {(s: ClusterNow) => string|undefined} who */
export const firstLie = (name, icon, ask, lie, who) =>
  invitation(
    name,
    icon,
    s =>
      s.liars.length
        ? 'actions.why.needs-repair'
        : who(s)
          ? withLiar(who(s), lie, ask.run(s))
          : 'actions.why.no-leader',
    {isReady: ask.isReady, worksDuringFaults: true},
  );
/** @param {Invitation} ask */
const lieMore = ask =>
  invitation(
    'lie-more',
    'abort',
    s => {
      const one = s.up.find(id => !s.liars.includes(id));
      return one ? withLiar(one, 'alters', ask.run(s)) : 'actions.why.all-lie';
    },
    {isReady: ask.isReady},
  );

/** Returns the command for a partition whose smaller side has these nodes, as many as fit in a minority, and is filled up
 * with the members that follow the first of them. An even number of members splits into halves. For a cluster of one node,
 * returns the key of the reason why it cannot be split.
 * @param {string[]} members @param {string[]} nodes @returns {string[]|string} */
export function cutOff(members, nodes) {
  const [few, many] = sidesOf(members, nodes);
  return few.length ? [`partition ${few.join(' ')} | ${many.join(' ')}`] : 'actions.why.one-node';
}

/** The two sides of that partition, the smaller one first. @param {string[]} members @param {string[]} nodes */
function sidesOf(members, nodes) {
  const first = Math.max(0, members.indexOf(nodes[0]));
  const ring = [...new Set([...nodes, ...members.slice(first), ...members])].filter(id => members.includes(id));
  const few = Math.floor(members.length / 2);
  return [ring.slice(0, few), ring.slice(few)];
}

/** The button that partitions the cluster, so that the leader and its neighbours on the ring have no majority. */
export const cut = invitation('cut', 'split', ({members, leader}) => cutOff(members, [leader]), {
  worksDuringFaults: true,
  electors: ({members, leader, up}) => sidesOf(members, [leader])[1].filter(id => up.includes(id)),
});

export const write = requestInvitation('write', s => `put x ${s.number}`);

/** Makes a request, and causes a fault when some messages have been sent for it.
 * @param {string} name @param {Invitation} ask @param {Invitation} fault of one command @param {Invitation['after']} after */
export function faultDuring(name, ask, fault, after) {
  const run = (/** @type {ClusterNow} */ s) => {
    const [asked, caused] = [ask.run(s), fault.run(s)];
    return typeof caused === 'string' ? caused : typeof asked === 'string' ? asked : [...asked, ...caused];
  };
  return invitation(name, fault.icon, run, {after, isReady: s => !s.isAsked});
}

/** Once a partition has left a leader without a majority. @param {(s: ClusterNow) => string[]} commands */
export const toOldLeader = commands =>
  invitation('old-leader', 'ask', s => {
    if (!s.client) return 'actions.why.no-client';
    return s.cutOff ? commands(s) : 'actions.why.none-cut-off';
  });

/** A request that waits behind another goes wherever that one was answered, so the client must be free. @type {Invitation} */
export const writeToOldLeader = {
  ...toOldLeader(s => [`request ${s.client} put y ${s.number} at ${s.cutOff}${s.on}`]),
  isReady: s => !s.clients[s.client]?.pending,
};

/**
 * @param {Invitation[]} calm while all is well
 * @param {Invitation} [ask] what shows best what the service does: it stays while something is broken, and *Send to both* asks for it
 * @param {Invitation} [crashAnother] *Crash one more*
 * @returns {import('../types.js').Invitations}
 */
export const invitations = (calm, ask = write, crashAnother = crashMore) => ({
  calm,
  ask,
  crashed: [restart, crashAnother, {...ask, name: 'still'}],
  cut: [heal, {...ask, name: 'still'}, restart],
  paused: [resume, {...ask, name: 'still'}],
  lying: [honest, lieMore(ask), {...ask, name: 'still'}],
});

/** For a service that has no better ones: only what it can do. @param {{leads: boolean, writes: boolean}} can */
export function ordinary({leads, writes}) {
  const {calm, ask, crashed, cut: apart, paused, lying} = invitations([write, cut, leads ? crashLeader : crashOne]);
  const possible = (/** @type {Invitation[]} */ list) =>
    list.filter(({name}) => writes || (name !== 'write' && name !== 'still'));
  return {
    ask,
    calm: possible(calm),
    crashed: possible(crashed),
    cut: possible(apart),
    paused: possible(paused),
    lying: possible(lying),
    ...(leads && writes ? {oldLeader: writeToOldLeader} : {}),
  };
}

/** @param {string|undefined} id */
const crashes = id => (id ? [`crash ${id}`] : 'actions.why.all-crashed');
