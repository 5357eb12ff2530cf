/** What is to be seen of one protocol at a moment: who runs, who hears whom, who believes what. Claims are computed from it. */

export class Picture {
  /** @param {any} view @param {any} lens */
  constructor(view, lens) {
    this.view = view;
    this.lens = lens;
    this.members = Object.keys(view.nodes).filter(id => !view.nodes[id].client);
    /** Those that run this service: beside Kafka, ZooKeeper has machines of its own. */
    this.servers = this.members.filter(id => view.nodes[id].services[lens.service]);
    this.clients = Object.keys(view.nodes).filter(id => view.nodes[id].client);
    this.up = this.members.filter(id => this.runs(id));
    this.all = this.members.map(id => ({id, s: this.state(id)}));
    this.running = this.all.filter(({id}) => this.runs(id));
    const isMajority = /^(raft|multi-paxos|paxos|zab|zookeeper)$/.test(lens.service);
    const isMute = id => ['', ` on ${lens.service}`].some(on => view.network.rules?.includes(`drop every * ${id} -> *${on}`));
    this.unheard = isMajority ? this.members.filter(isMute) : [];
    const muted = this.unheard.flatMap(id => Object.keys(view.nodes).flatMap(other => (other === id ? [] : [[id, other]])));
    this.cut = new Set([...view.network.cut, ...muted].flatMap(([a, b]) => [`${a} ${b}`, `${b} ${a}`]));
  }
  runs(id) {
    return this.view.nodes[id]?.status === 'up';
  }
  state(id) {
    return this.view.nodes[id]?.services[this.lens.service]?.state ?? {};
  }
  asks(client) {
    return this.view.nodes[client]?.services[this.lens.client]?.state ?? {};
  }
  /** Those that run and hear a node, itself among them. */
  near(id, some = this.members) {
    return some.filter(other => this.runs(other) && (other === id || !this.cut.has(`${id} ${other}`)));
  }
  /** The most of some that can talk to one of them. */
  most(some = this.members) {
    return Math.max(0, ...this.up.filter(id => some.includes(id)).map(id => this.near(id, some).length));
  }
  /** How many nodes a state is true of. */
  count(is, some = this.all) {
    return some.filter(({id, s}) => is(s, id)).length;
  }
  option(name) {
    const requestOf = s => s.seen && (s.pending ?? s.answers?.at(-1)); // of a quorum store's client
    const timeOf = s => requestOf(s).at ?? requestOf(s).asked;
    const last = this.clients.map(id => this.asks(id)).filter(requestOf).sort((a, b) => timeOf(a) - timeOf(b)).at(-1);
    const policy = last && requestOf(last).policy && last.policy;
    return policy?.[name] ?? this.lens.described.options?.[name];
  }
}

export const majority = n => Math.floor(n / 2) + 1;

/** The machines that a text names. */
export const names = text => (text.match(/\b[a-z]+\d+\b/g) ?? []).sort();

export const same = (a, b) => [...a].sort().join() === [...b].sort().join();
