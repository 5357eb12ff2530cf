/** The question that an experiment asks, such as: What if “store x=8” reaches only n2, and n3 crashes? It is read from the
 * commands alone, so it is the same before and after they are given, and it says nothing of the ending. */

import {silencedBy} from '../../lenses/shared/unheard.js';
import {isEqual} from '../../lenses/stories/cues.js';
import {READER, RIVAL, WRITER, roleOf} from '../../core/roles.js';
import {clauseWith, ofLosses, ofOtherMessages, withoutCopies} from './arranged.js';
import {Experiment} from './experiment.js';

/** @import {Ctx, Fields, Message, View} from '../../types.js' */
/** @import {LoggedAction} from '../../room/actions/action-log.js' */
/** @import {Clause} from './arranged.js' */

/** A longer experiment is asked about from its latest actions. */
const MAX_CLAUSES = 5;
const MAX_QUOTED_LENGTH = 40;

/** @type {Record<string, string>} */
const OF_MESSAGES = {drop: 'drop', hold: 'hold', delay: 'delay', duplicate: 'duplicate'};
const OF_MACHINES = ['crash', 'erase', 'restart', 'pause', 'resume'];
/** What only prepares the other commands of a press. */
const UNSAID = ['load', 'join', 'leave'];
/** The phrases of NWR's settings, of which only the last in a row is said. */
const LEVELS = ['whatif.levels', 'whatif.levels.n'];
/** The recipes of the tree's buttons that have words of their own. */
const RECIPES = ['lock-demo', 'subscribe', 'member', 'election-demo'];

/** Patterns for the commands of rarer faults that have their own wording in a question. A command without a wording is
 * quoted as typed. */
const PLAIN_FAULTS = {
  'before-save': /^crash (?<node>\w+) before save$/,
  'after-save': /^crash (?<node>\w+) after save$/,
  powerloss: /^powerloss (?<node>\w+)$/,
  clock: /^clock (?<node>\w+) (?!1$)/,
  disk: /^disk (?<node>\w+) latency (?<time>\S+)$/,
  'link.loss': /^link (?<src>\w+) -> (?<dst>\w+) loss 0?\.\d+$/,
  'link.delay': /^link (?<src>\w+) -> (?<dst>\w+) delay (?<time>\S+)$/,
};

/** @param {string} name @param {Fields} [params] */
const clause = (name, params) => clauseWith(`whatif.${name}`, params);

/** @param {string} name @param {Clause[]} clauses at least one */
const joined = (name, clauses) => clauses.reduce((a, b) => clause(name, {a, b}));

/** @param {Clause} [all] @param {string} [entry] */
const asked = (all, entry) => (all ? {key: entry ? 'whatif.about' : 'whatif.question', params: {all, entry}} : null);

/** A fault makes the last tab's actions a question of their own, and other tabs are left out. Mere requests are told after all
 * that came before. `loadQuestion` fetches what this reads.
 * @param {Pick<Ctx, 'store'>} ctx @param {LoggedAction[]} actions @param {LoggedAction|null} [pose] marks that still wait */
export function actionsToTell({store}, actions, pose) {
  const [service] = (pose ?? actions.at(-1))?.tab ?? [];
  const onLastTab = actions.slice(1 + actions.findLastIndex(({tab}) => tab[0] !== service));
  return latest(onLastTab, pose).some(it => hasFault(commandsOf(store, it))) ? onLastTab : actions;
}

/** The question of marks that wait at a moment. @param {View} view @param {LoggedAction['marks']} marks */
export function questionOfMarks(view, marks) {
  const clauses = clausesOf(view, commandsIn(marks));
  return asked(clauses.length ? joined('and', clauses) : undefined);
}

/** Returns the “What if…?” question that describes the user's latest actions, or null if there is none. It names the protocols
 * if the actions concern several. If earlier actions are left out for brevity, it names the write that might be lost.
 * @param {Pick<Ctx, 'store'> & Partial<Pick<Ctx, 'lenses'>>} ctx @param {LoggedAction[]} actions
 * @param {LoggedAction|null} [pose] faults that the user has arranged but not yet run */
export function questionOf({store, lenses}, actions, pose) {
  const told = actionsToTell({store}, actions, pose);
  const all = withoutPractice(store, latest(told, pose));
  let isCut = told.length > MAX_CLAUSES + 1;
  /** @type {{clauses: Clause[], service: string}[]} */ const parts = [];
  let isNamed = false;
  for (const action of all.reverse()) {
    const {view, commands} = momentOf(store, action);
    if (!view) break;
    const later = parts.flatMap(it => it.clauses);
    const isStillSet = (/** @type {Clause} */ {phrase}) =>
      !LEVELS.includes(phrase) || !LEVELS.includes(later[0]?.phrase);
    // A request is not said again before the loss of its messages.
    const clauses = isNamed && !hasFault(commands) ? [] : clausesOf(view, commands).filter(isStillSet);
    if (later.length && later.length + clauses.length > MAX_CLAUSES) {
      isCut = true;
      break;
    }
    if (clauses.length) parts.unshift({clauses, service: action.tab[0]});
    isNamed = commands.some(text => messageIn(view, text)) && (action.origin?.actions.length ?? 2) > 1;
  }
  const isMixed = parts.some(({service}) => service !== parts[0].service);
  const wholes = parts.map(({clauses, service}, i) => {
    const whole = joined('and', clauses);
    return isMixed && service !== parts[i + 1]?.service
      ? clause('in', {all: whole, protocol: {nameOf: service}})
      : whole;
  });
  const entry = isCut && lenses ? writeAtStake({store, lenses}, told) : undefined;
  return asked(wholes.length ? joined('then', wholes) : undefined, entry);
}

/** Returns the name of the write whose survival the last action puts in question, such as `x=8`.
 * @param {Pick<Ctx, 'store'|'lenses'>} ctx @param {LoggedAction[]} actions @returns {string|undefined} */
function writeAtStake({store, lenses}, actions) {
  const {origin, tab} = actions[actions.length - 1];
  const [first = 0, last = 0] = origin?.actions[0] ?? [];
  const before = first > 0 && store.viewAt(first - 1);
  const action = before ? new Experiment(lenses.of(tab[0]), before, store.range(first, last)) : undefined;
  return action?.conclusions.answer?.(action)?.params.entry;
}

/** A request that was over before an arrangement is told, but is not part of the question.
 * @param {Ctx['store']} store @param {LoggedAction[]} actions */
function withoutPractice(store, actions) {
  const isOver = (/** @type {number} */ i) => actions[i + 1].time >= (actions[i].origin?.settled ?? 0);
  const last = actions.findLastIndex((action, i) => {
    const commands = commandsOf(store, action);
    const isCompound = action.marks.length > 1 || action.marks.some(({commands: [text]}) => text.includes('#'));
    return hasFault(commands) && (isCompound || (i > 0 && !isOver(i - 1)));
  });
  return actions.filter((action, i) => i >= last || !isOver(i) || hasFault(commandsOf(store, action)));
}

/** Fetches the events and the texts that `questionOf` needs. @param {Pick<Ctx, 'store'|'i18n'>} ctx @param {LoggedAction[]} actions */
export async function loadQuestion({store, i18n}, actions) {
  const kept = latest(actions).filter(({seq}) => seq >= store.oldest);
  for (const {seq, origin} of kept) await store.ensureRange(seq, origin?.actions[0]?.[1] ?? seq);
  await i18n.more('stories', 'whatif');
}

/** @param {LoggedAction[]} actions @param {LoggedAction|null} [pose] */
function latest(actions, pose) {
  const all = [...actions.filter(it => it.origin), ...(pose ? [pose] : [])];
  return all.slice(-MAX_CLAUSES - 1);
}

/** @param {LoggedAction['marks']} marks */
const commandsIn = marks => marks.flatMap(mark => mark.commands);

/** @param {Ctx['store']} store @param {LoggedAction} action @returns {string[]} */
function commandsOf(store, {seq, origin, marks}) {
  if (marks.length) return commandsIn(marks);
  const events = store.range(seq + 1, origin?.actions[0]?.[1] ?? seq);
  return events.filter(({kind}) => kind === 'command').map(({body}) => body[0]);
}

/** An action's commands, and the view that they meet. If a button loses messages of its own request, those say what was asked.
 * @param {Ctx['store']} store @param {LoggedAction} action */
function momentOf(store, action) {
  const {seq, origin} = action;
  const view = origin && origin.since > seq ? store.viewAt(origin.since) : null;
  const commands = view && origin ? commandsOf(store, {...action, seq: origin.since}) : [];
  return view && commands.some(text => messageIn(view, text))
    ? {view, commands}
    : {view: store.viewAt(seq), commands: commandsOf(store, action)};
}

/** Whether they do more than make requests. @param {string[]} commands */
const hasFault = commands => commands.some(text => !['request', 'tell', ...UNSAID].includes(text.split(' ')[0]));

/** @param {View} view @param {string} text @returns {Message|undefined} */
function messageIn({messages}, text) {
  const [verb, type, src, , dst] = text.split(' ');
  if (type?.startsWith('#')) return messages[type.slice(1)];
  return verb in OF_MESSAGES
    ? Object.values(messages).findLast(m => m.type === type && m.src === src && m.dst === dst)
    : undefined;
}

/** Whether a command lets a client send its request again. @param {string[]} words */
const isRetry = ([verb, node, timer]) => verb === 'timeout' && timer === 'retry' && /^c\d+$/.test(node);

/** Messages come first and timers last, as they are executed. @param {View} view @param {string[]} commands @returns {Clause[]} */
function clausesOf(view, commands) {
  if (commands.some(isOfPlayground)) return ofMove(view, commands);
  const unheard = commands.flatMap(text => silencedBy(text) || []);
  const isSaid = (/** @type {string} */ text) =>
    !silencedBy(text) && !/^\w+ #|^delay (ClientRequest|Prepare) /.test(text) && !messageIn(view, text);
  const words = commands.filter(isSaid).map(text => text.replace(/ on [\w-]+$/, '').split(' '));
  const nodesOf = (/** @type {string} */ verb) => [...new Set(words.filter(it => it[0] === verb).map(it => it[1]))];
  const isAfterVotes = words.some(it => it[2] === 'before') && words.some(it => it[2] === 'transfer');
  const others = words.flatMap(it => {
    const [verb, node, order] = it;
    if (isAfterVotes && order === 'before') return clause('after-votes', {node});
    if (isAfterVotes && order === 'transfer') return [];
    if (verb === 'allow' && it[2] === '*' && it[5] === '*') return clauseWith('arranged.heard', {nodes: [it[3]]});
    if (OF_MACHINES.includes(verb) && it.length === 2) return clauseWith(`arranged.${verb}`, {nodes: nodesOf(verb)});
    if (isRetry(it)) return clause('retry', {node: it[1]});
    return verb === 'timeout' || UNSAID.includes(verb) ? [] : clauseOf(it);
  });
  const timers = nodesOf('timeout').filter(id => !words.some(it => it[1] === id && isRetry(it)));
  const isForced = unheard.length > 0 && nodesOf('crash').length > 0; // an other ending, whose timer only saves time
  return [
    ...ofMessages(view, commands, nodesOf('crash')),
    ...others.filter((it, i) => !others.slice(0, i).some(earlier => isEqual(earlier, it))),
    ...(unheard.length ? [clauseWith('arranged.unheard.all', {nodes: unheard})] : []),
    ...(timers.length && !isForced ? [clause('timeout', {nodes: timers})] : []),
  ];
}

/** @param {string} text */
const isOfPlayground = text =>
  [WRITER, READER, RIVAL].includes(roleOf(/^(?:request|tell) (\w+)/.exec(text)?.[1] ?? ''));

/** Of the many commands of a move in the NWR playground, only what the visitor has chosen is said.
 * @param {View} view @param {string[]} commands @returns {Clause[]} */
function ofMove(view, commands) {
  const words = commands.map(text => text.split(' '));
  const request = commands.find(text => text.startsWith('request ') && isOfPlayground(text));
  const others = commands.filter(text => !isOfPlayground(text) && !/^(hold every|allow) | if any$/.test(text));
  const clauses = [...ofLevels(view, words), ...clausesOf(view, others)];
  const isRepair = words.at(-2)?.[2] === 'read' && words.at(-1)?.[2] === 'policy'; // a read with settings of its own
  if (!request) return isRepair ? [...clauses, clause('repair-replicas')] : clauses;
  const [, node, op, key, text] = request.split(' ');
  const rules = [...view.network.rules.filter(it => !commands.includes(it.replace('hold', 'allow'))), ...commands];
  const late = op === 'put' ? /^hold every StoreRequest \w+ -> (\w+)/ : /^hold every Fetched (\w+)/;
  const nodes = rules.flatMap(it => late.exec(it)?.[1] ?? []);
  return [...clauses, clause(nodes.length ? `${op}.late` : op, {node, key, text, nodes})];
}

/** N, W and R after a move, if it changes one. @param {View} view @param {string[][]} words of its commands @returns {Clause[]} */
function ofLevels(view, words) {
  const [policy, levels] = ['policy', 'levels'].map(order => words.findLast(it => it[2] === order));
  const [, client = ''] = policy ?? levels ?? [];
  const before = Object.values(view.nodes[client]?.services ?? {}).find(it => it.state.policy)?.state ?? {};
  const n = policy ? Number(policy[4]) : before.policy?.n;
  const [w, r] = levels?.slice(3) ?? [before.w, before.r];
  if (!w || (!levels && n === before.policy?.n)) return [];
  return [clause(n ? 'levels.n' : 'levels', {n, w, r})];
}

/** @param {View} view @param {string[]} commands @param {string[]} crashing */
function ofMessages(view, commands, crashing) {
  const touched = withoutCopies(
    commands.flatMap(text => {
      const [verb, message] = [OF_MESSAGES[text.split(' ')[0]], messageIn(view, text)];
      return verb && message ? [{verb, id: message.id, message}] : [];
    }),
  );
  const lost = touched.filter(({verb}) => verb === 'drop').map(({message}) => message);
  const isCutting = commands.some(text => /^(partition|cut) /.test(text));
  const isReachable = (/** @type {Message} */ {src, dst}) =>
    view.nodes[dst]?.status === 'up' &&
    !crashing.includes(dst) &&
    !view.network.cut.some(link => link[0] === src && link[1] === dst);
  const arrives = (/** @type {Message} */ m, /** @type {Message} */ like) =>
    isReachable(m) &&
    !(isCutting || m.held || touched.some(({id}) => id === m.id)) &&
    isEqual(m.fields.entries, like.fields.entries);
  const members = Object.keys(view.nodes).filter(id => !view.nodes[id].client);
  return [...ofLosses(lost, {view, members}, arrives), ...ofOtherMessages(touched)];
}

/** @param {string[]} words of one command, without its service @returns {Clause} */
function clauseOf(words) {
  const [verb, node, ...rest] = words;
  if (verb === 'request' || verb === 'tell') return ofRequest(node, rest);
  if (verb === 'heal') return {phrase: 'arranged.heal', params: {}};
  if (verb === 'mend') return clause('mend');
  const sides = words.slice(1).join(' ').split('|');
  if (verb === 'partition' && sides.length === 2) {
    const [nodes] = sides.map(side => side.trim().split(' ')).sort((a, b) => a.length - b.length);
    return clauseWith('arranged.cut-off', {nodes});
  }
  if (verb === 'partition' || verb === 'cut') return {phrase: 'arranged.cut', params: {}};
  const text = words.join(' ');
  const [name, pattern] = Object.entries(PLAIN_FAULTS).find(([, it]) => it.test(text)) ?? [];
  return name ? clause(name, {...pattern?.exec(text)?.groups}) : clause('command', {text: shortened(text)});
}

/** @param {string} node @param {string[]} words what it is asked or told @returns {Clause} */
function ofRequest(node, words) {
  const [op, first, second] = words;
  if (op === 'put') return clause('put', {node, key: first, text: second});
  if (op === 'get') return clause('get', {node, key: first});
  if (op === 'propose') return clause('propose', {node, value: first});
  if (op === 'transfer' || op === 'refuse') return clause(op, {node});
  if (op === 'run' && RECIPES.includes(first)) return clause(`run.${first}`, {node, path: second});
  const text = words.join(' ');
  const [, call, path] = /^ask .*"op": ?"(\w+)".*"path": ?"([^"]*)"/.exec(text) ?? [];
  return clause(call ? 'call' : 'order', {node, text: shortened(call ? `${call} ${path}` : text)});
}

/** @param {string} text */
const shortened = text => (text.length > MAX_QUOTED_LENGTH ? `${text.slice(0, MAX_QUOTED_LENGTH - 1)}…` : text);
