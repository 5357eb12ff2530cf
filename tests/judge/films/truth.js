/** Reads the servers' recorded states. It asks no lens what they mean. */

import {Picture} from '../picture.js';

/** One entry of a server's log. `place` is its index, slot or zxid, and copies share their `identity`.
 * @typedef {{place: string, identity: string, command: any, isCommitted: boolean, term?: number}} Entry */

export const zxidText = zxid => `${Math.floor(zxid / 2 ** 32)}.${zxid % 2 ** 32}`;
const commandIdentity = command => (command ? `${command.client} ${command.serial}` : 'no-op');

/** @type {Record<string, (s: any) => Entry[]>} */
const LOGS = {
  raft: ({log = [], snapshot, commitIndex}) =>
    log.map(({term, command}, i) => {
      const index = (snapshot?.lastIncludedIndex ?? 0) + i + 1;
      return {place: `${index}`, identity: `${index} ${term}`, command, term, isCommitted: index <= commitIndex};
    }),
  'multi-paxos'({log = [], chosen = {}, accepted = {}}) {
    const known = {...Object.fromEntries(log.map((command, i) => [i + 1, command])), ...chosen};
    const all = {...Object.fromEntries(Object.entries(accepted).map(([slot, {value}]) => [slot, value])), ...known};
    return Object.entries(all).map(([place, command]) => {
      return {place, identity: `${place} ${commandIdentity(command)}`, command, isCommitted: place in known};
    });
  },
  zab: ({log = [], committed}) =>
    log.map(({zxid, command}) => ({place: zxidText(zxid), identity: `${zxid}`, command, isCommitted: zxid <= committed})),
};

/** How a write is spelled, such as “x=8”, or '' for any other command. */
export const valueOf = command => (command?.op === 'put' ? `${command.key}=${command.value}` : '');

/** Authors write “x = 8”, and captions have signs that keep words together. @param {string} text */
export const plain = text => text.replaceAll('\u2060', '').replace(/\s?=\s?/g, '=').replaceAll('\u00a0', ' ');

export class Truth extends Picture {
  constructor(view, lens) {
    super(view, lens);
    this.protocol = lens.service === 'zookeeper' ? 'zab' : lens.service;
    this.hasLogs = this.protocol in LOGS;
    /** @type {Record<string, Entry[]>} */
    this.logs = Object.fromEntries(this.servers.map(id => [id, LOGS[this.protocol]?.(this.state(id)) ?? []]));
    this.entries = Object.values(this.logs).flat();
  }

  isDown(id) {
    return this.view.nodes[id].status === 'crashed';
  }

  /** Whether a server has won an election, and has not stepped down. */
  isElected(id) {
    return !this.isDown(id) && ['leader', 'leading'].includes(this.state(id).role);
  }

  /** The entry that a cell of this server stands for. ZAB's cells are named by their zxid. */
  entryIn(id, {key, text}) {
    return this.logs[id].find(({place}) => place === (this.protocol === 'zab' ? text : key));
  }

  /** Whether a server has this entry, in its log or in a snapshot. @param {Entry} entry */
  holds(id, entry) {
    const {snapshot} = this.state(id);
    const isCompacted = Number(entry.identity) <= snapshot?.zxid || Number(entry.place) <= snapshot?.lastIncludedIndex;
    return isCompacted || this.logs[id].some(({identity}) => identity === entry.identity);
  }

  /** Whether any server knows that the entry is committed. @param {Entry} entry */
  isCommitted({identity}) {
    return this.entries.some(it => it.identity === identity && it.isCommitted);
  }

  /** The values that a sentence can name: writes, zxids and Paxos's proposals. */
  get values() {
    const asked = this.clients.map(id => this.asks(id).pending);
    const proposed = this.protocol === 'paxos' ? this.all.flatMap(({s}) => [s.accepted?.value, s.wanted]) : [];
    const zxids = this.protocol === 'zab' ? this.entries.map(({place}) => place) : [];
    return [...[...this.entries.map(({command}) => command), ...asked].map(valueOf), ...proposed, ...zxids].filter(Boolean);
  }
}
