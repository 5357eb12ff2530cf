/** The quorum store's board: what each replica has of one key, and who took part in its last write and read. */

import {bodyOf} from '../../core/events.js';
import {isPreparation, versionNumber} from './policies.js';
import {clientsOf, optionsOf, requestsOf, shownKey} from './requests.js';
import {levelsOf, missedBy, preference, replaces, slowRule, valuesOf} from './versions.js';

/** @import {Scene} from '../shared/scene.js' */
/** @import {Fields} from '../../types.js' */
/** @import {Version} from './versions.js' */
/** @import {Moment} from '../shared/boards/moment.js' */
/** @import {Board, BoardCell, Control, Note, Operation, Row} from '../shared/boards/types.js' */
/** @import {Request} from './requests.js' */

/** @param {Moment} moment @param {string} key @param {Fields} [params] */
const say = (moment, key, params) => moment.i18n.t(`board.quorum.${key}`, params);

/** A read that the playground makes for its own needs, and that the visitor has not asked for. @param {Request} request */
const isOwnRead = request => request.op === 'get' && isPreparation(request);

/** Such a read is left out, but it turns the board to its key. @param {Scene} moment */
function shownRequests(moment) {
  const all = requestsOf(moment);
  const [turn] = all.slice(-1).filter(isOwnRead);
  return all.filter(one => !isOwnRead(one) && (!turn || one.key === turn.key));
}

/** What each client waits for, and what it was told last. @param {Moment} moment @returns {Operation[]} */
export function operations(moment) {
  const all = shownRequests(moment);
  const last = new Map(all.filter(one => one.outcome).map(one => [one.client, one]));
  return all.filter(one => !one.outcome || last.get(one.client) === one).map(one => operationOf(moment, one));
}

/** @param {Moment} moment @param {Request} request @returns {Operation} */
function operationOf(moment, request) {
  const {client, serial, op, outcome, quorum, result} = request;
  const {w, r, writeBack} = optionsOf(moment);
  const writes = op === 'put';
  const need = request.level || (writes ? w : r);
  const isBack = request.phase === 'write-back';
  const last = writes ? 'confirm' : outcome !== 'ok' ? 'reply' : result === null ? 'got.empty' : 'got';
  const steps = [
    say(moment, 'ask', request),
    say(moment, writes ? 'stored' : 'answers', {have: Math.min(need, quorum.length), need}),
    ...(writeBack && !writes
      ? [say(moment, isBack ? 'written-back' : 'write-back', {have: request.copies, need: w})]
      : []),
    say(moment, last, {client, value: result}),
  ];
  /** @type {Record<string, number>} */
  const places = {
    ask: 0,
    'time-out': 0,
    collect: 1,
    failed: 1,
    'write-back': 2,
    reply: steps.length - 1,
    ok: steps.length,
  };
  return {
    key: `${client}/${serial}`,
    title: say(moment, writes ? 'write' : 'read', request),
    steps,
    at: places[outcome ?? request.phase],
    failed: Boolean(outcome) && outcome !== 'ok',
    client,
    serial,
  };
}

/** @param {Moment} moment @param {Operation|null} [followed] @returns {Board} */
export function board(moment, followed) {
  const options = optionsOf(moment);
  const all = shownRequests(moment);
  const lit = all.find(one => one.client === followed?.client && one.serial === followed.serial);
  const subject = lit ?? all.at(-1);
  const key = shownKey(moment, subject);
  const read = subject?.op === 'get' ? subject : undefined;
  const missed = read && missedBy(options, [{answers: all}], read);
  const write = read ? (missed ?? writeBefore(all, read)) : subject;
  const levels = levelsOf(moment.view, options);
  const [w, r] = [levelOf(moment, all, 'w') ?? levels.w, levelOf(moment, all, 'r') ?? levels.r];
  const hadLargerW = write?.outcome === 'failed' && write.quorum.length >= w; // its marks would look like a success
  const hasFailed = read?.outcome ? read.outcome !== 'ok' : read?.isRefused;
  const said = !read || hasFailed ? undefined : verdict(moment, read, write, Boolean(missed));
  /** @type {Note|undefined} */
  const warning =
    w + r <= options.n && !moment.lens.hidesCounts ? {text: say(moment, 'may-miss'), tone: 'muted'} : undefined;
  const used = usedLevels(moment, {w: write?.level, r: read?.level}, {w, r});
  const remark = (missed || lit ? said : undefined) ?? warning ?? said;
  let hasGap = false;
  return {
    kind: 'replicas',
    about: {key},
    columns: [
      {key: 'holds', title: say(moment, 'holds', options), short: `N = ${options.n}`},
      {key: 'w', title: `W = ${w}`, controls: steppers(moment, levels, 'w')},
      {key: 'r', title: `R = ${r}`, controls: steppers(moment, levels, 'r')},
    ],
    rows: moment.members.map(id => {
      const row = rowOf(moment, id, key);
      /** @param {string} word @returns {BoardCell} */
      const mark = word => ({text: say(moment, word, {value: read?.result}), look: 'none'});
      if (write?.quorum.includes(id) && !hadLargerW) row.cells.w = mark('wrote');
      if (read?.quorum.includes(id)) row.cells.r = mark(read.quorum.length === 1 && read.result ? 'gave' : 'answered');
      const {holds} = row.cells;
      const gave = read?.quorum.includes(id) ? answerOf(moment, read, id) : '';
      const held = valuesOf(moment.state(id).store?.[key] ?? []);
      const gaveOld = gave && held && gave !== held;
      hasGap ||= gave === null && Boolean(held) && moment.missing > 0;
      const isOvertaken = holds.apples?.join() === 'fresh' && heldFor(moment.view, id).length > 0;
      const by = row.controls?.r && (gaveOld || isOvertaken) ? broughtBy(moment, id, key) : '';
      hasGap ||= by === null;
      if (gaveOld && row.controls?.r) holds.sub = say(moment, by ? `was.${by}` : 'was', {value: gave});
      else if (by) holds.sub = say(moment, `by.${by}`);
      return row;
    }),
    hasGap,
    remark: !used ? remark : remark ? {...remark, sub: used} : {text: used, tone: 'muted'},
  };
}

/** The value with which a replica has answered a read, or null if the page has missed that.
 * @param {Moment} moment @param {Request} read @param {string} id @returns {string|null} */
function answerOf({events}, {client, serial, quorum, result}, id) {
  const isOfRead = (/** @type {Fields} */ {operation, command}) =>
    operation === `${client}/${serial}` || (command?.client === client && command.serial === serial);
  const sent = new Set(events.filter(e => e.kind === 'send' && isOfRead(bodyOf.send(e).fields)).map(e => e.seq));
  const answer = events
    .flatMap(e => (sent.has(e.cause) ? e.why : []))
    .find(([rule, data]) => rule === 'read-answered' && data.replica === id);
  return answer ? (answer[1].value ?? '∅') : (quorum.length === 1 && result) || null;
}

/** What last changed a replica's copy, or '' if that was a write, or null if the page has missed it.
 * @param {Moment} moment @param {string} id @param {string} key */
function broughtBy(moment, id, key) {
  const own = moment.events.filter(e => e.node === id);
  const saving = new Set(own.filter(e => e.kind === 'save').map(e => e.cause));
  const {why} =
    own.findLast(e => saving.has(e.seq) && e.why.some(([, data]) => data.key === key || data.keys?.includes?.(key))) ??
    {};
  if (!why) return moment.missing ? null : '';
  if (why.some(([rule]) => rule === 'exchanged')) return 'exchange';
  return why.some(([rule, data]) => rule === 'repaired' || (rule === 'read-repair' && data.replica === id))
    ? 'repair'
    : '';
}

/** Clients can differ: W is that of the last one to write, and R that of the last one to read.
 * @param {Moment} moment @param {Request[]} all @param {'w'|'r'} name @returns {number|undefined} */
function levelOf(moment, all, name) {
  const client = all.findLast(({op}) => op === (name === 'w' ? 'put' : 'get'))?.client;
  const state = clientsOf(moment).find(([id]) => id === client)?.[1];
  return state && (state[name] || optionsOf(moment)[name]);
}

/** The last write that was over when a read was asked for, or whose value it returned. If that one has failed, there is none:
 * the marks of an earlier one would pass for its own. @param {Request[]} all @param {Request} read */
function writeBefore(all, {key, asked, result}) {
  const write = all.findLast(
    one => one.op === 'put' && one.key === key && one.outcome && (one.answered <= asked || one.value === result),
  );
  return write?.outcome === 'ok' ? write : undefined;
}

/** What the marked requests waited for, if the titles over their marks say something else; or ''.
 * @param {Moment} moment @param {Record<string, number|undefined>} used @param {Record<string, number>} titled */
function usedLevels(moment, used, titled) {
  const names = ['w', 'r'].filter(name => used[name] && used[name] !== titled[name]);
  return names.length ? say(moment, `used.${names.join('.')}`, used) : '';
}

/** Where a read has met the write, or that it has missed it.
 * @param {Moment} moment @param {Request} read @param {Request|undefined} write @param {boolean} isStale @returns {Note|undefined} */
function verdict(moment, read, write, isStale) {
  const nodes = read.quorum.filter(id => write?.quorum.includes(id)).sort();
  if (!isStale) return nodes.length ? {text: say(moment, 'overlap', {nodes}), tone: 'good'} : undefined;
  const params = {...read, value: read.result, wanted: write?.value};
  const text = say(
    moment,
    `stale-read${read.result === null ? '.empty' : read.result === write?.value ? '.same' : ''}`,
    params,
  );
  return {text, sub: nodes.length ? undefined : say(moment, 'apart'), tone: 'bad'};
}

/** @param {Moment} moment @param {{w: number, r: number}} levels @param {'w'|'r'} name @returns {Control[]} */
const steppers = (moment, levels, name) =>
  [-1, 1].map(by => {
    const next = levels[name] + by;
    return {
      text: by < 0 ? '−' : '+',
      name: say(moment, by < 0 ? 'less' : 'more', {name: name.toUpperCase()}),
      move: next >= 1 && next <= optionsOf(moment).n ? {verb: 'step', name, by} : null,
    };
  });

/** @param {Moment} moment @param {string} id @param {string} looked the key that the board is about @returns {Row} */
function rowOf(moment, id, looked) {
  const {n, key: chosen} = optionsOf(moment);
  const {store = {}, hints = [], working = {}} = moment.state(id);
  const own = Object.keys(store);
  const key = n === 1 && !chosen && own.length === 1 ? own[0] : looked; // no copies to compare: what each one has
  const isReplica = preference(key, moment.members).slice(0, n).includes(id);
  const homes = hints.filter((/** @type {Fields} */ h) => h.key === key).map((/** @type {Fields} */ h) => h.home);
  const coordinates = Object.keys(working).length > 0;
  const role = coordinates ? 'coordinator' : isReplica ? 'replica' : homes.length ? 'stand-in' : '';
  const slow = isSlow(moment.view, id);
  /** @param {string} verb @returns {Control} */
  const control = verb => ({
    text: say(moment, `do.${verb}`),
    name: say(moment, `do.${verb}.name`, {node: id, key}),
    move: verb === 'quick' || moment.up.includes(id) ? {verb, node: id, key} : null,
    on: verb === 'quick',
  });
  return {
    id,
    title: role && say(moment, role),
    sub: slow || isFarthest(moment, id) ? say(moment, 'slow') : '',
    cells: {
      holds:
        isReplica || homes.length
          ? holding(moment, key, store[key] ?? [], homes)
          : {text: '', sub: say(moment, 'other', {key}), look: 'none'},
    },
    controls: isReplica ? {...(n > 1 && {w: control(slow ? 'quick' : 'slow')}), r: control('read')} : {},
  };
}

/** Whether slow links lead to this node, and to no other node more of them. @param {Pick<Moment, 'view'|'members'>} moment @param {string} id */
export function isFarthest({view, members}, id) {
  const into = (/** @type {string} */ node) =>
    (view.network.slow ?? []).filter(([from, to]) => to === node && members.includes(from)).length;
  return into(id) > 0 && members.every(other => into(other) <= into(id));
}

/** A version is old once any node or client has one that replaces it.
 * @param {Moment} moment @param {string} key @param {Version[]} versions @param {string[]} homes for which they are kept @returns {BoardCell} */
function holding(moment, key, versions, homes) {
  if (!versions.length) return {text: say(moment, 'none', {key}), look: 'none', apples: ['hollow']};
  const known = [
    ...moment.members.flatMap(id => moment.state(id).store?.[key] ?? []),
    ...clientsOf(moment).flatMap(([, s]) => s.seen?.[key] ?? []),
  ];
  const apples = versions.map(v => (replaces(optionsOf(moment), known, v) ? 'stale' : 'fresh'));
  const hasRival = known.some(v => v.value !== versions[0].value && !replaces(optionsOf(moment), known, v));
  const sub = homes.length
    ? say(moment, 'hint', {homes})
    : versions.length > 1
      ? say(moment, 'siblings', {count: versions.length})
      : apples[0] === 'fresh' && hasRival
        ? say(moment, 'concurrent')
        : ageOf(moment, key, versions[0], apples[0]);
  return {text: `${key} = ${valuesOf(versions)}`, sub, look: 'none', apples};
}

/** Whether a version is old or new, with its time where that decides.
 * @param {Moment} moment @param {string} key @param {Version} version @param {'fresh'|'stale'} kind */
function ageOf(moment, key, version, kind) {
  const {node, at} = version.stamp;
  if (node && optionsOf(moment).versions === 'last-write-wins')
    return say(moment, `${kind}.time`, {time: moment.i18n.span(at)});
  return say(moment, kind, {number: versionNumber(key, version)});
}

/** The writes that are held on their way to a node. @param {import('../../types.js').View} view @param {string} id */
export const heldFor = (view, id) =>
  Object.values(view.messages).filter(m => m.held && m.type === 'StoreRequest' && m.dst === id);

/** @param {import('../../types.js').View} view @param {string} id */
export const isSlow = (view, id) =>
  view.network.rules.includes(`hold ${slowRule(id)}`) || (!view.network.manual && heldFor(view, id).length > 0);
