/** How the quorum store is drawn. What each replica holds is on its board. */

import {crashOne, cut, duringFaults, invitation, invitations, requestInvitation} from './invitations.js';
import {board, isSlow, operations} from './quorum/board.js';
import {focused, latestPolicy} from './quorum/policies.js';
import {shownKey} from './quorum/requests.js';
import {limits, situation} from './quorum/situations.js';
import {
  clockOf,
  isOneForAll,
  levelsOf,
  missedBy,
  preference,
  replaces,
  unusedValue,
  valuesOf,
} from './quorum/versions.js';
import {commandWords} from './shared/boards/logs.js';
import {mapValues} from './values.js';

/** @import {View} from '../types.js' */
/** @import {Version} from './quorum/versions.js' */

/** @type {import('../types.js').MakeLens} */
export default base => {
  const options = base.described.options ?? {};

  /** Every client's side at that moment. @param {View} view @returns {any[]} */
  const clients = view =>
    Object.values(view.nodes)
      .filter(n => n.client)
      .map(n => n.services[base.client]?.state ?? {});

  /** Whether an answer misses a write that was over before it was asked for. @param {View} view @param {any} a */
  const isStale = (view, a) => Boolean(missedBy(options, clients(view), a));

  /** Whether a replica has replaced what was read, so that the board draws it as old. @param {View} view @param {any} read */
  function isReplaced({nodes}, {key, versions}) {
    const stored = Object.values(nodes).flatMap(({services}) => services[base.service]?.state.store?.[key] ?? []);
    return versions.every((/** @type {Version} */ version) => replaces(options, stored, version));
  }

  return {
    ...base,
    story: (run, shipped) => shipped.quorum(run),
    conclusions: shipped => shipped.quorum,
    prediction: (experiment, shipped) => shipped.quorum(experiment),
    isLeaderless: true,
    isStore: true,
    /** With the levels that clients have been told. */
    situation(whole) {
      const scene = focused(whole);
      const described = {
        ...base.described,
        options: {
          ...scene.lens.described.options,
          ...levelsOf(scene.view, options),
          isOneForAll: isOneForAll(scene.view, options),
        },
      };
      return situation(Object.assign(scene, {lens: {...scene.lens, described}}));
    },
    limits(whole) {
      const scene = focused(whole);
      const settings = {...options, ...latestPolicy(scene.view, base)};
      return limits(scene, /** @type {any} */ (settings), key => preference(key, scene.members), shownKey(scene));
    },
    isStale,
    standing: s => (Object.keys(s.working ?? {}).length ? 'leads' : 'follows'),
    role: s => (Object.keys(s.working ?? {}).length ? 'coordinator' : ''),
    majority: () => 0,
    facts: (count, seed, i18n, view) =>
      i18n.t('note.quorum.facts', {count, n: options.n, ...levelsOf(view, options), ...latestPolicy(view, base), seed}),
    rings: timer => timer === 'timeout',
    ring: (_s, timers) => (timers.timeout ? 'timeout' : ''),

    /** Without copies to compare, a node that lacks the board's key shows one of its own. */
    stateAbout: (s, {key}) => (options.n > 1 || s.store?.[key] ? {...s, followed: key} : s),
    centre({store = {}, followed}) {
      const key = followed ?? latestKey(store);
      return store[key]?.length ? `${key}=${valuesOf(store[key])}` : '';
    },
    board,
    operations,
    ownStage(ctx, view) {
      const {RowStage} = ctx.lenses;
      return RowStage?.isWanted(ctx, view, this) ? RowStage : undefined;
    },
    /** A copy travels in the colour that it has at its sender. */
    cargo({type, src, fields: {versions}}, {servers}) {
      if (!['StoreRequest', 'Handoff'].includes(type) || !versions?.length) return null;
      const text = valuesOf(versions);
      const own = servers[src]?.cells.find(it => it.text === text);
      return {cell: own ?? {key: 'copy', text, look: 'dashed', tone: 'stake'}};
    },

    /** What it was told last, as an apple in its hand. */
    told(s, {view, i18n}) {
      const last = s.pending ? null : s.answers?.at(-1);
      if (!last) return null;
      if (last.outcome !== 'ok')
        return {
          kind: '',
          label: '',
          note: i18n.t(`note.quorum.${last.outcome}`, {op: commandWords(base.say('op', last), i18n)}),
        };
      if (last.op === 'put') return null;
      const stale = isStale(view, last);
      return {
        kind: stale ? 'stale' : last.result === null ? 'none' : isReplaced(view, last) ? '' : 'fresh',
        label: last.result ?? '',
        note: i18n.t(stale ? 'note.quorum.got.stale' : 'note.quorum.got', {
          key: last.key,
          value: last.result ?? i18n.t('note.quorum.nothing'),
        }),
      };
    },

    message(m) {
      const tag = m.type === 'StoreRequest' && m.fields.purpose === 'repair' ? '+' : (TAGS[m.type] ?? '');
      const reply = ['QuorumReply', 'Stored', 'Fetched', 'HandoffAck'].includes(m.type);
      return {...base.message(m), tag, reply, ok: m.fields.status !== 'failed', small: m.type === 'Digest'};
    },
    invitations: invitationsFor(options),

    messageKey(m) {
      if (m.type === 'QuorumReply') return `QuorumReply.${m.fields.status}`;
      if (m.type !== 'StoreRequest') return m.type;
      const purpose = m.fields.hint ? 'hint' : (m.fields.purpose ?? 'write');
      return purpose === 'write' ? 'StoreRequest' : `StoreRequest.${purpose}`;
    },
    messageParams(m) {
      const f = m.fields;
      const versions = Array.isArray(f.versions) ? f.versions : [];
      return {
        ...base.messageParams(m),
        home: f.hint,
        have: (f.quorum ?? []).length,
        need: f.need ?? 0,
        value: valuesOf(versions) || '∅',
      };
    },
    pill(m, i18n) {
      const {command, versions = [], key = command?.key, hint: home} = m.fields;
      const isEmpty = !versions.length && (m.type === 'Fetched' || m.fields.status === 'ok');
      const name = command ? `${m.type}.${command.op}` : `${this.messageKey(m)}${isEmpty ? '.empty' : ''}`;
      const params = {...this.messageParams(m), key, home, value: command?.value ?? valuesOf(versions)};
      return i18n.has(`pill.quorum.${name}`) ? i18n.t(`pill.quorum.${name}`, params) : m.type;
    },
    fields(fields) {
      const out = {...base.fields(fields)};
      for (const name of ['store', 'seen', 'answers', 'keys'])
        if (out[name] && !Array.isArray(out[name])) out[name] = mapValues(out[name], spell);
      if (Array.isArray(out.versions)) out.versions = spell(out.versions);
      if (out.working) out.working = mapValues(out.working, spellWork);
      if (out.done) out.done = spellWork(out.done);
      if (Array.isArray(out.hints)) out.hints = out.hints.map(h => `${h.home} ${h.key}`);
      if (Array.isArray(out.answers))
        out.answers = out.answers.map(
          a => `${base.say('op', {...a, value: a.value})} ${a.outcome === 'ok' ? `→ ${a.result ?? '∅'}` : a.outcome}`,
        );
      return out;
    },
    say: (name, value) => (name === 'result' && value === null ? '∅' : base.say(name, value)),
    weight: (rule, data) => WEIGHTS[rule] ?? base.weight(rule, data),
  };
};

/** The key that was written last. @param {Record<string, Version[]>} store */
function latestKey(store) {
  const written = (/** @type {string} */ key) => Math.max(...store[key].map(({stamp}) => stamp.at));
  return Object.keys(store).reduce((a, b) => (a && written(a) > written(b) ? a : b), '');
}

/** All are about the key x: requests go to a replica of it that runs, and crashes hit its replicas.
 * @param {import('../types.js').Fields} options */
function invitationsFor(options) {
  const {n} = options;
  /** @typedef {import('../types.js').ClusterNow} ClusterNow */
  /** The buttons use x, unless the store has only other keys, as in some lessons. @param {ClusterNow} s */
  const keyOf = s => {
    const keys = s.members.flatMap(id => Object.keys(s.state(id).store ?? {})).filter(key => /^\w+$/.test(key));
    return keys.includes('x') ? 'x' : (keys.sort()[0] ?? 'x');
  };
  const running = (/** @type {ClusterNow} */ s) =>
    preference(keyOf(s), s.members)
      .slice(0, n)
      .filter(id => s.up.includes(id));
  /** With sloppy quorums, any server can stand in for all replicas. @param {ClusterNow} s */
  const at = s => {
    const [server] = [...running(s), ...(options.sloppy ? s.up : [])];
    return server && running(s).length < n ? ` at ${server}` : '';
  };
  /** A slow replica that coordinated a write would be the first to have it. @param {ClusterNow} s */
  const writeAt = s => {
    const quick = running(s).filter(id => !s.view || !isSlow(s.view, id));
    return quick.length % n ? ` at ${quick[0]}` : at(s);
  };
  const write = requestInvitation(
    'write',
    s =>
      `put ${keyOf(s)} ${unusedValue(s.members.map(s.state), Object.values(s.clients), keyOf(s), s.number)}${writeAt(s)}`,
  );
  /** A slow replica is the one that can answer with an old value. @param {ClusterNow} s */
  const readAt = s => {
    const slow = running(s).find(id => s.view && isSlow(s.view, id));
    return slow ? ` at ${slow}` : at(s);
  };
  const read = requestInvitation('read', s => `get ${keyOf(s)}${readAt(s)}`);
  const crash = (/** @type {ClusterNow} */ s) => (running(s).length ? [`crash ${running(s).at(-1)}`] : crashOne.run(s));
  /** Even a write that fails is worth trying, as long as a read can show what it has left behind. @param {ClusterNow} s */
  const isFutile = s => {
    const [asked, ...others] = running(s);
    const reached = others.filter(id => !s.view?.network.cut.some(link => link.includes(id) && link.includes(asked)));
    return !asked || !s.view || 1 + reached.length < levelsOf(s.view, options).r;
  };
  return invitations(
    [write, duringFaults({...read, isFutile}), cut, duringFaults(invitation('crash-one', 'close', crash))],
    {...write, isFutile},
    invitation('crash-more', 'close', crash),
  );
}

/** @type {Record<string, string>} */
const TAGS = {
  StoreRequest: 'S',
  Stored: '✓',
  FetchRequest: '?',
  Fetched: '!',
  Handoff: 'H',
  HandoffAck: '✓',
  Digest: 'D',
  Difference: 'Δ',
};
/** @type {Record<string, number>} */
const WEIGHTS = {
  'write-acknowledged': 1,
  'read-answered': 1,
  'one-more-copy': 0,
  'one-more-answer': 0,
  'late-answer': 0,
  'late-acknowledgement': 0,
  tells: 1,
  siblings: 4,
  'last-write-wins': 4,
  'read-quorum': 3,
  'written-back': 3,
  'writes-back': 3,
  'read-repair': 3,
  repaired: 3,
  'stands-in': 4,
  'keeps-hint': 3,
  'comes-home': 4,
  'hint-delivered': 3,
  compares: 0,
  agrees: 0,
};

/** Values with their vector clocks: `5 [n1:2 n2:1]`. @param {any} versions */
const spell = versions =>
  Array.isArray(versions) && versions.every(v => v?.stamp)
    ? versions
        .map(
          v =>
            `${v.value} [${clockOf(v)
              .map(pair => pair.join(':'))
              .join(' ')}]`,
        )
        .join(' | ') || '∅'
    : stamps(versions);

/** Stamps, in a digest. @param {any} value */
const stamps = value =>
  Array.isArray(value)
    ? value.map(s => (s?.node === undefined ? String(s) : `${s.node}:${s.counter}`)).join(' ')
    : String(value);

/** What a coordinator waits for. @param {any} w */
function spellWork(w) {
  const have = w.phase === 'read' ? Object.keys(w.answers ?? {}) : (w.quorum ?? []);
  const op = w.command.op === 'put' ? `${w.command.key}=${w.command.value}` : `${w.command.key}?`;
  return `${op} ${w.phase}: ${have.join(' ') || '–'} (${have.length}/${w.need})`;
}
