/**
 * An experiment as one service sees it: the commands that somebody gave, and what has happened since. The director reads it
 * on through the future until it has a conclusion.
 */

import {ENDS, FAULTS, bodyOf} from '../../core/events.js';
import {reduce} from '../../core/reduce.js';
import {conclusionsOf} from './own.js';
import {ofNetwork, ofSilence} from '../../lenses/shared/conclusions/network.js';
import {noAnswer, plainAnswer, present, say, saysStuck, standingRules} from '../../lenses/conclusions/saying.js';
import {Scene, limitsOf} from '../../lenses/shared/scene.js';
import {recognised, secondTry} from '../../lenses/shared/second-try.js';
import {isEqual} from '../../lenses/stories/cues.js';

/** @typedef {import('../../types.js').Event} TraceEvent */
/** @typedef {import('../../types.js').Lens} Lens */
/** @typedef {import('../../types.js').View} View */
/** @typedef {import('../../types.js').Sentence} Sentence */
/** A rule that a node has applied. @typedef {{rule: string, node: string, data: Record<string, any>, time: number}} Applied */

/** After this virtual time without an answer, the lens is asked whether something blocks the request. */
const REQUEST_SETTLES_US = 75_000;
/** Restarts that follow each other within this virtual time are told as one. */
const BURST_US = 100_000;

const ASKS = new Set(['request', 'order', 'timeout']);
/** What was done to a message, by the kind of its event. @type {Record<string, string>} */
const MISHAPS = {drop: 'drop', hold: 'hold', reschedule: 'delay', send: 'duplicate'};

/** Returns the restarted nodes. If the earlier experiment began less than `BURST_US` ago, the nodes that it restarted come
 * first. @param {Experiment|undefined} earlier @param {number} time @param {string[]} nodes @returns {string[]} */
function restartedAfter(earlier, time, nodes) {
  const isBurst = earlier && nodes.length && time - earlier.began < BURST_US;
  return [...new Set(isBurst ? [...earlier.restarted, ...nodes] : nodes)];
}

export class Experiment {
  /** @param {Lens} lens @param {View} before @param {TraceEvent[]} events those that the commands made, and any between them
   * @param {Experiment} [earlier] the one before it, if that has no conclusion yet */
  constructor(lens, before, events, earlier) {
    this.lens = lens;
    this.conclusions = conclusionsOf(lens);
    this.before = this.scene = new Scene(before, lens);
    const commands = new Set(commandsIn(events).map(e => e.seq));
    const direct = events.filter(e => commands.has(e.cause));
    /** The texts of the commands, for users' lenses. Ours read the events. @type {string[]} */
    this.commands = events.filter(e => commands.has(e.seq)).map(e => e.body[0]);
    const own = direct.filter(e => this.concerns(e));
    /** What was done to messages in flight, and to which. */
    this.mishaps = own.flatMap(e => mishapOf(e, before) ?? []);
    /** The same, if one message is all that it is about. */
    this.mishap = direct.length === 1 ? mishapOf(direct[0], before) : undefined;
    /** The servers' timers that were chosen to run out first. After a fault, they only decide how that ends. */
    this.timers = own.filter(e => e.kind === 'timeout' && !before.nodes[e.node]?.client);
    const open = earlier?.asked?.isOver ? undefined : earlier?.asked;
    // With two protocols side by side, a trap (such as a crash at the next write) that is set for the other protocol's
    // request also counts as a fault of this protocol's open request.
    const isTrapShared = open && direct.some(e => e.kind === 'request' && !this.concerns(e));
    const isFault = (/** @type {TraceEvent} */ {kind}) => FAULTS.has(kind) || (isTrapShared && kind === 'trap');
    const faults = [...direct.filter(isFault), ...own.filter(e => mishapOf(e, before))];
    /** A timer that runs out in the middle of a request is a fault of that request. @type {TraceEvent[]} */
    this.faults = faults.length || !open || open.isTimeout ? faults : this.timers;
    /** What the service or its clients were asked to do. @type {TraceEvent[]} */
    this.asks = own.filter(e => ASKS.has(e.kind) && !(this.faults.length && this.timers.includes(e)));
    this.setsTrap = direct.some(e => e.kind === 'trap');
    this.events = events;
    /** An earlier request that was still unanswered when these faults came. @type {Experiment|undefined} */
    this.interrupted = this.asks.length ? undefined : open;
    /** The leader that a partition had cut off before, or ''. */
    this.cutOff = '';
    /** @type {number} */ this.began = direct[0]?.time ?? 0;
    const restarted = this.faults.filter(e => e.kind === 'restart').map(e => e.node);
    /** The nodes that it restarts, with those of the clicks just before. @type {string[]} */
    this.restarted = restartedAfter(earlier, this.began, restarted);
    /** When its last command was given. */
    this.given = direct.at(-1)?.time ?? 0;
    /** Virtual µs since it began. */
    this.elapsed = 0;
    /** The last event that it has read. */
    this.seq = before.seq;
    /** @type {Applied[]} */ this.applied = [];
    /** What its client has learned, and when. Nothing that happens later changes these words.
     * @type {{client: string, time: number, sentences: Sentence[]}|undefined} */
    this.outcome = undefined;
  }

  /** @param {TraceEvent} event */
  concerns({service}) {
    return service === this.lens.service || service === this.lens.client;
  }

  /** The scene right after its commands. */
  get after() {
    return new Scene(
      this.events.reduce((view, event) => reduce(view, event), this.before.view),
      this.lens,
    );
  }

  /** Whether the commands were about this service, or about the machines on which it runs. */
  get isRelevant() {
    return this.asks.length > 0 || this.faults.length > 0;
  }

  /** Whether it is only about one message to a client. */
  get hitsAnswer() {
    return Boolean(this.mishap && this.before.view.nodes[this.mishap.message.dst]?.client);
  }

  /** Whether it only brings machines back, or heals the network. */
  get isRepair() {
    const isHealed = this.before.cut.size > 0 && !this.scene.cut.size;
    return this.faults.every(({kind}) => kind === 'restart' || kind === 'resume' || (kind === 'network' && isHealed));
  }

  /** Whether it ends all cuts and standing rules. */
  get isHealing() {
    const [was, is] = [this.before, this.scene].map(({view: {network}}) => network.cut.length + network.rules.length);
    return was > 0 && is === 0;
  }

  /** Whether it only makes timers run out early. A client's retry counts as a request. */
  get isTimeout() {
    return this.asks.length > 0 && this.asks.every(({kind}) => kind === 'timeout') && !this.retry;
  }

  /** The request that a client was made to send again, or null. */
  get retry() {
    const client =
      this.asks.find(({kind, why}) => kind === 'timeout' && why.some(([rule]) => rule === 'retry'))?.node ?? '';
    const op = client && this.clientIn(this.after, client).pending;
    return op ? {client, op, serial: op.serial} : null;
  }

  /** Takes in the events up to a moment. @param {TraceEvent[]} events @param {View} view @param {number} time */
  advance(events, view, time) {
    for (const event of events.filter(e => this.concerns(e)))
      this.applied.push(...event.why.map(([rule, data]) => ({rule, data, node: event.node, time: event.time})));
    this.seq = view.seq;
    this.scene = new Scene(view, this.lens);
    this.elapsed = time - this.began;
    if (this.asks.length && time >= this.given) this.outcome ??= this.outcomeAt(time);
    this.interrupted?.advance(
      events.filter(e => e.seq > (this.interrupted?.seq ?? 0)),
      view,
      time,
    );
  }

  /** @param {number} time @returns {Experiment['outcome']} */
  outcomeAt(time) {
    const sentences = this.request && !this.answer ? [] : [this.result ?? []].flat();
    const client = sentences[0]?.params.client;
    return client && !sentences.some(saysStuck) ? {client, time, sentences} : undefined;
  }

  /** The experiment whose request or order the story is about, if there is one. @returns {Experiment|undefined} */
  get asked() {
    return this.asks.length ? this : this.interrupted;
  }

  /** Each time that one of these rules has been applied. @param {...string} rules */
  all(...rules) {
    return this.applied.filter(({rule}) => rules.includes(rule));
  }

  /** The request that a client was told to issue, at once or after those before it.
   * @returns {{client: string, op: Record<string, any>, serial: number}|null} */
  get request() {
    const event = this.asks.findLast(e => e.kind === 'request');
    const [, data] = event?.why.find(([rule]) => rule === 'issue' || rule === 'queued') ?? [];
    if (!event || !data) return this.retry;
    const client = event.node;
    const issued = this.all('issue').filter(({node, time}) => node === client && time <= event.time);
    const last = issued.at(-1)?.data.op.serial ?? this.clientIn(this.before, client).serial ?? 0;
    return {client, op: data.op, serial: data.ahead ? last + data.ahead : data.op.serial};
  }

  /** How that request has ended, if it has. */
  get answer() {
    const {request} = this;
    return this.all(...ENDS).find(({node, data}) => node === request?.client && data.op.serial === request.serial);
  }

  /** Whether its request or order has ended, perhaps without an answer: its result leaves nothing to do next. @returns {boolean} */
  get isOver() {
    if (this.answer) return true;
    const [last] = [this.result ?? []].flat().slice(-1);
    return Boolean(last && !last.next && !saysStuck(last));
  }

  /** A client's state. @param {Scene} scene @param {string} client @returns {Record<string, any>} */
  clientIn(scene, client) {
    return scene.view.nodes[client]?.services[this.lens.client]?.state ?? {};
  }

  /** The opening sentence, which says what was done. @returns {Sentence} */
  get question() {
    const {request, asks, faults, mishaps} = this;
    const [mishap = this.mishap] = !asks.length && mishaps.length === faults.length ? mishaps : [];
    if (mishap) return say(`ask.${mishap.verb}`, {src: mishap.message.src, dst: mishap.message.dst});
    if (request && asks.at(-1)?.why.some(([rule]) => rule === 'queued')) return say('ask.queued', request);
    if (request?.op.again) return secondTry(request);
    if (request && this.retry)
      return say('ask.retry', {...request, server: this.clientIn(this.scene, request.client).server});
    const own = this.conclusions.question?.(this);
    if (own) return own;
    if (request) return say('ask.request', request);
    const nodes = [...new Set(asks.map(e => e.node))];
    if (this.isTimeout) return say('ask.timeout', {nodes});
    if (asks.length > 1) return say('ask.order', {nodes});
    if (asks.length) return say('ask.order.named', {nodes, order: bodyOf.order(asks[0]).text});
    const [{kind, node}] = faults;
    if (kind === 'byzantine' && this.scene.view.nodes[node].byzantine === 'silent') return say('ask.mute', {node});
    const hasSameCuts = String(this.before.view.network.cut) === String(this.scene.view.network.cut);
    const silence = kind === 'network' && hasSameCuts && ofSilence(this.before, this.scene);
    if (silence) return silence;
    if (kind === 'network')
      return hasSameCuts && !this.isHealing ? say('ask.network') : ofNetwork(this.scene.withAllHeard);
    const hit = [...new Set(faults.flatMap(e => e.node || []))];
    if (kind === 'restart') return this.ofRestart(this.restarted);
    const {members, view} = this.scene;
    const down =
      kind === 'crash' && members.includes(node) ? members.filter(id => view.nodes[id].status === 'crashed') : [];
    return say(`ask.${kind}`, {nodes: [...new Set([...hit, ...down])]});
  }

  /** A node that has been down from the beginning has nothing to recover. @param {string[]} nodes @returns {Sentence} */
  ofRestart(nodes) {
    const isNew = (/** @type {string} */ id) =>
      this.before.view.nodes[id].status === 'crashed' && !this.before.view.nodes[id].since;
    if (nodes.every(isNew)) return say('ask.start', {nodes});
    return (nodes.length === 1 && this.conclusions.recovered?.(this.scene, nodes[0])) || say('ask.restart', {nodes});
  }

  /** The sentences of its result, or null while there is none. If it is overdue, they say that there is no result yet.
   * @param {boolean} isOverdue @returns {Sentence[]|null} */
  conclude(isOverdue) {
    const found = this.asks.length ? this.concludeAsk() : this.concludeFault(isOverdue);
    if (found || !isOverdue) return found && [found].flat();
    const answered = this.answer?.rule === 'answered' && plainAnswer(this);
    if (answered) return [answered];
    const flags = {needsRepair: true, isUnfinished: true};
    const sentences = [this.conclusions.impasse?.(this) ?? []].flat().map(it => ({...it, ...flags}));
    const limit = standingRules(this.scene) ?? limitsOf(this.scene);
    if (this.request) return present(noAnswer(this.request), ...sentences, limit);
    return present(...(sentences.length ? sentences : [say('unsettled', {}, '', flags)]), limit);
  }

  /** What its own request or order has come to, or null. */
  get result() {
    if (this.outcome) return this.outcome.sentences;
    if (!this.request) return this.conclusions.order?.(this) ?? null;
    return recognised(this, this.answer) ?? this.conclusions.request(this);
  }

  /** Whether something was asked, by these commands or before them, that has no result yet. @returns {boolean} */
  get isUnanswered() {
    return Boolean(this.asked && !this.asked.result);
  }

  concludeAsk() {
    const {result} = this;
    if (result || this.elapsed < REQUEST_SETTLES_US || this.answer) return result;
    return this.conclusions.obstacle?.(this) ?? null;
  }

  /** What the faults have come to, and then what has become of the request that they interrupted. @param {boolean} isOverdue */
  concludeFault(isOverdue) {
    const own = this.conclusions.fault(this);
    if (!own || !this.interrupted) return own;
    const [first, ...remarks] = [own].flat();
    const {txn} = first.params;
    if (txn && txn !== this.conclusions.transactionOf?.(this.interrupted)) return own; // the request has a story of its own
    const ofRequest = this.interrupted.concludeAsk();
    if (!ofRequest) return isOverdue ? own : null;
    const sentences = [ofRequest].flat();
    if (txn && txn === sentences[0].params.txn) return first.next ? own : sentences;
    if (sentences.some(it => isEqual(it, first))) return sentences;
    if (saysStuck(first) && !sentences.some(saysStuck)) return [sentences[0], first]; // it was answered in time
    if (sentences[0].isInconclusive) return [sentences[0], first];
    const isStatus = first.isStatus || 'weight' in first; // only situations have a weight, and they are statuses too
    if (isStatus || saysStuck(first)) return sentences;
    return [first, sentences[0], ...remarks.filter(it => it.next)];
  }
}

/** What a command's event has done to a message in flight, if anything. @param {TraceEvent} event @param {View} before */
function mishapOf(event, before) {
  const verb = MISHAPS[event.kind];
  const id = event.kind === 'send' ? bodyOf.send(event).copyOf : bodyOf.drop(event).id;
  return verb && before.messages[id] ? {verb, id, message: before.messages[id]} : undefined;
}

/** The command events, without the changes of load by which the room stops its background clients, as soon as a press has given its first
 * command. Such a change reaches a client as a request for which it applies no rule. @param {TraceEvent[]} events */
function commandsIn(events) {
  const loads = new Set(events.filter(e => e.kind === 'request' && !e.why.length).map(e => e.cause));
  const commands = events.filter(e => e.kind === 'command');
  return loads.has(commands[0]?.seq) ? commands : commands.filter(e => !loads.has(e.seq));
}
