/**
 * The reader's own client: what is typed into the shell and changed in the explorer is asked for by a client machine
 * that joins when it is first needed, over the network that everybody sees, and answered (or refused) by ZooKeeper.
 */

import {bodyOf, fieldsOf, sends} from '../../core/events.js';
import {branchOff, command, experiment, hasExperiments, mayAct, newClient, onService, quoteWord} from './common.js';
import {WRITES} from '../../lenses/shared/znode-requests.js';
import {session} from '../../core/page.js';
import {SERVICE, clientService, clientsOf, hex} from '../../figure/zookeeper-values.js';

/** @import {Ctx} from '../../types.js' */

/** @typedef {{error: number|null, result: any, call: number}} Outcome `error` null: the connection was lost, nobody knows;
 *   `call` is the event by which the request left */

/** A page keeps its clients if it is back within this time, as after a reload or a lost connection. */
const GRACE_SECONDS = 60;
/** A will holds 40 commands, and a client needs two. */
const MAX_CLIENTS = 20;

/** Two frames, so that what a command has made is the moment shown. */
const nextPicture = () => new Promise(done => requestAnimationFrame(() => requestAnimationFrame(done)));

export class Hand {
  /** @param {Ctx} ctx */
  constructor(ctx) {
    this.ctx = ctx;
    this.room = ctx.store.room.id;
    this.chosen = session('hand', this.room);
    /** The clients that have joined for this page. @type {string[]} */
    this.joined = session('joined', this.room).split(' ').filter(Boolean);
    /** The will that the server has for this connection, as text. */
    this.registered = '';
    ctx.connection.subscribe(() => {
      this.registered = '';
      this.will();
    });
    ctx.store.subscribe(() => this.will());
    this.will();
  }

  /** The client that is used, once there is one; after a reload the same. */
  get name() {
    return this.chosen;
  }

  set name(name) {
    this.chosen = name;
    session('hand', this.room, name);
  }

  /** Tells the server what to do when this page is gone: its clients leave, and their sessions end. In a room
   * where time stands, a session would otherwise keep its ephemeral znodes for ever. */
  will() {
    const {ctx, joined} = this;
    if (!joined.length || this.mayAct() !== true) return;
    const nodes = ctx.store.viewAt(ctx.store.head)?.nodes ?? {};
    const commands = joined.slice(-MAX_CLIENTS).flatMap(name => {
      const id = nodes[name]?.services[clientService(ctx)]?.state.session;
      return [`leave ${name}`, ...(id ? [`tell leader expire ${hex(id)}${onService(ctx, SERVICE)}`] : [])];
    });
    if (commands.join() === this.registered) return;
    this.registered = commands.join();
    ctx.connection.send({type: 'will', after: GRACE_SECONDS, commands}).catch(() => {
      /* the next connection registers it again */
    });
  }

  /** True, or the key of the reason why not. @returns {true|string} */
  mayAct() {
    return mayAct(this.ctx);
  }

  /** The same for a press or a line. In the quiet view, a visitor gets a private branch with the first one. */
  mayTry() {
    const may = this.mayAct();
    return may === 'actions.why.viewer' && this.ctx.layers?.isFolded ? true : may;
  }

  get view() {
    return this.ctx.playhead.shown.view;
  }

  /** Clients that can be told something. */
  candidates() {
    return clientsOf(this.ctx, this.view).filter(
      client => !client.outside && this.view?.nodes[client.name].status === 'up',
    );
  }

  /** The client to use, joined now if there is none. @returns {Promise<string>} */
  async client() {
    if (this.candidates().some(client => client.name === this.name)) return this.name;
    let number = 1;
    while (this.view?.nodes[`z${number}`]) number++;
    const name = await newClient(this.ctx, `z${number}`, ` on ${SERVICE}`);
    this.joined = [...this.joined, name].slice(-MAX_CLIENTS);
    session('joined', this.room, this.joined.join(' '));
    this.will();
    await nextPicture();
    return (this.name = name);
  }

  /** @param {string} order @param {string} argument
   * @param {boolean} isWatched whether its way is played on the ring, to a conclusion; else the room skips to the answer */
  async tell(order, argument, isWatched) {
    this.ctx.journey.show();
    if (this.mayAct() !== this.mayTry()) await branchOff(this.ctx);
    const name = await this.client();
    const several = onService(this.ctx, SERVICE);
    const text = `tell ${name} ${order} ${quoteWord(argument)}${several}`;
    const joinsMarks = this.ctx.hands?.mode === 'arranging' || this.ctx.playhead.player?.state.isBack;
    if (isWatched && !joinsMarks && !this.ctx.showing.picture && hasExperiments(this.ctx) && this.isIdle(name))
      return {name, ...(await experiment(this.ctx, [text]))};
    return {name, ...(await command(this.ctx, text))};
  }

  /** Whether a client has all its answers. Somebody who types on without waiting is not kept waiting. @param {string} name */
  isIdle(name) {
    const {store} = this.ctx;
    const s = store.viewAt(store.head)?.nodes[name]?.services[clientService(this.ctx)]?.state ?? {};
    return !(s.typing || s.lines?.length || s.requests?.length || s.unsent?.length);
  }

  /** A line of the shell. @param {string} line @param {boolean} [isAlone] it is not one of a series */
  line(line, isAlone = true) {
    return this.tell('zk-typed', line, isAlone && /^(create|set|setAcl|delete) /.test(line));
  }

  /** Asks for one operation, as protocols/zookeeper/operations.py has it. @param {Record<string, any>} operation
   * @returns {Promise<{outcome: Promise<Outcome>}>} once it is on its way; then, what becomes of it */
  async ask(operation) {
    const {name, seq} = await this.tell('ask', JSON.stringify(operation), WRITES.has(operation.op));
    const {store} = this.ctx;
    const side = clientService(this.ctx);
    const xid = store.viewAt(seq)?.nodes[name].services[side].state.xid;
    return {
      outcome: new Promise(resolve => {
        let at = seq - 1;
        let call = 0;
        const look = () => {
          for (; at < store.head; at++) {
            const e = store.event(at + 1);
            if (e?.node !== name) continue;
            if (sends(e, 'Call') && bodyOf.send(e).fields.xid === xid) call = e.seq;
            const reply =
              e.kind === 'deliver' && bodyOf.deliver(e).type === 'Reply' ? fieldsOf(store, bodyOf.deliver(e).id) : null;
            if (reply?.xid === xid) return end({error: reply.error, result: reply.result, call});
            if (e.patch.length && call && !waits(store.viewAt(e.seq)?.nodes[name].services[side].state, xid))
              return end({error: null, result: null, call});
          }
        };
        const stop = store.subscribe(look);
        const end = (/** @type {Outcome} */ outcome) => {
          stop();
          resolve(outcome);
        };
        look();
      }),
    };
  }
}

/** Whether that request has not been answered yet. @param {any} state @param {number} xid */
const waits = (state, xid) => !state || [...state.requests, ...state.unsent].some(asked => asked.xid === xid);

/** One for a page. @param {Ctx} ctx @returns {Hand} */
export const handOf = ctx => (ctx.hand ??= new Hand(ctx));
