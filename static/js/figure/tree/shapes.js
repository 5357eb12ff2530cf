/** From a layout to SVG shapes, as plain values. */

import {share} from '../../core/reduce.js';
import {fitText, textWidth} from '../../core/widths.js';
import {CROWN} from '../ring/marks.js';
import {SERVICE, firstNameOf, parentOf} from '../zookeeper-values.js';
import {leaderIn, timeLeft} from './ensemble.js';
import {hueOf} from './hues.js';
import {EVENTS} from '../../lenses/shared/znode-requests.js';
import {FOLD_EM, PADLOCK_EM, indentOf} from './layout.js';
import {describeClient, describeUnseated, describeZnode, isCutOff, labelsOf, standingOf} from './words.js';

/** @import {Fields, I18n} from '../../types.js' */
/** @import {Eye, Layout, PlacedClient, PlacedRow, Point} from './layout.js' */
/** One with the attribute `key` keeps its element from frame to frame. @typedef {[tag: string, attributes: Fields, inside?: Shape[]|string]} Shape */
/**
 * @typedef {object} Scene
 * @property {import('./model.js').Model} model
 * @property {Layout} layout
 * @property {number} time
 * @property {I18n} i18n
 * @property {string[]} [marked] the paths, clients and servers that are chosen or pointed at
 * @property {string[]} [hidden] what a lesson withholds
 * @property {(id: string) => string} [pendingOf] the verb of a command to a machine that has not been carried out yet
 * @property {import('../../types.js').NetworkState} [network] with such commands
 * @property {boolean} [namesServers] whether each client says which server it talks to
 * @property {boolean} [isOnStage] and not beside a ring, which has the same clients
 * @property {boolean} [isOperable] whether znodes can be opened
 * @property {boolean} [hasSwitches] whether clients and servers can be pressed
 */

/** Signs, drawn around their middle for type of 16 px. */
const SIGNS = {
  eye: 'M-12 0Q0-14 12 0Q0 14-12 0Z',
  shut: 'M-11-2Q0 9 11-2M-7 2l-2 4M0 4v4M7 2l2 4',
  crown: CROWN,
  key: 'M-3 0a4.5 4.5 0 1 0 0 .1H12v5M7 0v4',
  star: 'M0-9 2.6-3 9-2.5 4.2 1.8 5.6 8 0 4.7-5.6 8-4.2 1.8-9-2.5-2.6-3Z',
  crashed: 'M-3-3 3 3M3-3-3 3',
  paused: 'M-2-3v6M2-3v6',
  open: 'M-4-2 0 2 4-2',
  folded: 'M-2-4 2 0-2 4',
  padlock: 'M-3-1v-2.5a3 3 0 0 1 6 0V-1M-4.5-1h9v7h-9Z',
  child: 'M0 7v3M-6 14v-4H6v4M0 10v4',
};
/** In em: the radius of a client's rim. */
const RIM = 1.27;
/** @type {Record<string, string|undefined>} */
const PENDING_STATUS = {crash: 'crashed', restart: 'up'};

/** @param {unknown} condition @param {() => Shape} shape @returns {Shape[]} */
const when = (condition, shape) => (condition ? [shape()] : []);

/** @param {Point} point @param {number} [scale] */
const at = ({x, y}, scale = 1) => `translate(${x.toFixed(1)} ${y.toFixed(1)}) scale(${scale})`;

/** @param {keyof typeof SIGNS} name @param {Point} point @param {number} em @returns {Shape} */
const sign = (name, point, em) => [
  'path',
  {key: name, class: `zt-${name}`, d: SIGNS[name], transform: at(point, em / 16)},
];

/** @param {string} label @param {unknown} isOperable */
const named = (label, isOperable) => ({
  'aria-label': label,
  ...(isOperable ? {role: 'button', tabindex: 0} : {role: 'img'}),
});

/** @param {Scene} scene @returns {Shape[]} */
export function shapesOf(scene) {
  const {layout, i18n, hidden = []} = scene;
  const {rows, ends, trunks, clients, eyes, servers, moreClients, clientX, height, em, scrolls} = layout;
  /** @param {Shape[]} shapes @returns {Shape} */
  const mute = shapes => ['g', {'aria-hidden': 'true', class: 'zt-mute'}, shapes];
  const more = describeUnseated(layout, i18n);
  return [
    mute([
      ...box(layout),
      ...cuts(scene),
      rowArea(
        layout,
        [...rows, ...trunks].flatMap(row => branch(row, layout)),
      ),
    ]),
    mute([...ends.flatMap(row => ownership(row, layout)), ...eyes.map(eye => sight(eye, layout)), ...legend(scene)]),
    mute(hidden.includes('messages') ? [] : flights(scene)),
    rowArea(
      layout,
      rows.map(row => znode(row, scene)),
    ),
    ['g', {}, clients.toSorted((a, b) => a.y - b.y).map(it => client(it, scene))],
    ['g', {}, servers.map(it => server(it, scene))],
    mute(layout.crowds.map(it => crowd(it, em))),
    mute([
      ...eyes.filter(eye => !eye.isHidden).map(eye => watch(eye, em)),
      ...eyes.flatMap(eye => notification(eye, scene)),
    ]),
    ...when(!clients.length && !moreClients.length && !layout.isBare && !hasSessions(scene.model), () =>
      mute(vacancy(scene)),
    ),
    ...when(moreClients.length && !scrolls, () => [
      'text',
      {class: 'zt-note zt-middle', x: clientX, y: height - 0.6 * em},
      more,
    ]),
  ];
}

/** Rows that scroll are cut off at the edges, and their scroller speaks for them. @param {Layout} layout @param {Shape[]} shapes @returns {Shape} */
function rowArea({scrolls, top, bottom, width}, shapes) {
  if (!scrolls) return ['g', {}, shapes];
  const height = Math.max(1, bottom - top);
  return ['svg', {y: top, width, height, viewBox: `0 ${top} ${width} ${height}`, 'aria-hidden': 'true'}, shapes];
}

/** @param {Layout} layout @returns {Shape[]} */
function box({left, right, height, treeX, top, em, isStacked, isBare, scrolls}) {
  const d = isStacked
    ? `M${left + em} ${top - (scrolls ? 0.7 : 0.1) * em}H${right - em}`
    : `M${treeX - em} ${em}V${height - em}`;
  return [
    ['rect', {class: 'zt-box', x: left, y: 1, width: right - left, height: height - 2, rx: 0.9 * em}],
    ...when(!isBare, () => ['path', {class: 'zt-rule', d}]),
  ];
}

// -- znodes ------------------------------------------------------------------------------------------------

/** @param {PlacedRow} row @param {Layout} layout @returns {Shape[]} */
function branch({above, depth, x, y}, layout) {
  if (!depth) return [];
  const {rows, em, isNarrow} = layout;
  const parent = rows.find(({path}) => path === above) ?? {x: indentOf(layout, depth - 1), y: 0};
  const d = `M${parent.x + (isNarrow ? 0.55 : 0.9) * em} ${parent.y}V${y - 6}q0 6 6 6H${x}`;
  return [['path', {class: 'zt-branch', d}]];
}

/** @param {PlacedRow} row @param {Scene} scene @returns {Shape} */
function znode(row, {model, layout: {em, rowEm}, i18n, marked = [], isOperable}) {
  const {path, name, text, width, folded, state, notes, isOpen, button = 0} = row;
  const fold = isOpen === undefined ? 0 : FOLD_EM * em;
  const padlock = row.protected ? PADLOCK_EM * em : 0;
  const [, stem = name, zeros = '', digits = ''] = /^(.*?)(?=\d{10}$)(0*)(\d+)$/.exec(name) ?? [];
  const isTold = model.recent.at(-1)?.paths.includes(path);
  const look = `zt-znode ${row.client && `zt-owned hue-${hueOf(model, row.client)}`}`;
  const height = Math.min(1.7, rowEm - 0.25) * em;
  const body = {x: 0, y: -height / 2, width, height, rx: 0.45 * em};
  /** @type {Shape[]} */
  const words = [
    ['tspan', {}, stem],
    ['tspan', {class: 'zt-zeros'}, zeros],
    ['tspan', {}, digits],
    ['tspan', {class: 'zt-data'}, `${text && ` ${text}`}${folded ? ` +${folded}` : ''}`],
  ];
  return [
    'g',
    {
      ...{key: path, class: look, transform: at(row), 'data-path': path, 'data-state': state},
      ...{'data-told': Boolean(isTold), 'data-marked': marked.includes(path)},
      ...named(describeZnode(model, row, i18n), isOperable),
    },
    [
      ['rect', {class: 'zt-halo', ...body}],
      ['rect', {class: 'zt-body', ...body}],
      ['text', {class: 'zt-name', x: (fold + padlock + width - button) / 2}, words],
      ...when(padlock, () => sign('padlock', {x: fold + 0.85 * em, y: 0}, em)),
      ...when(fold, () => sign(isOpen ? 'open' : 'folded', {x: 0.85 * em, y: 0}, em)),
      ...when(state === 'deleted', () => ['path', {class: 'zt-strike', d: `M${0.4 * em} 0H${width - 0.4 * em}`}]),
      ...notes.map(
        (note, i) => /** @type {Shape} */ (['text', {class: 'zt-note', x: 1.2 * em, y: (1.55 + 1.15 * i) * em}, note]),
      ),
    ],
  ];
}

// -- lines between znodes and clients ----------------------------------------------------------------------

/** A line runs level until it is past the znodes, and then bends to its client.
 * @param {Point} from @param {Point} to the client @param {Layout} layout @param {number} [slant] in em, where it meets the rim */
function route(from, to, {rows, em}, slant = 0) {
  const passed = rows.filter(({y}) => y > Math.min(from.y, to.y) - em && y < Math.max(from.y, to.y) + em);
  const end = {x: to.x - Math.sqrt(RIM ** 2 - slant ** 2) * em, y: to.y + slant * em};
  const bend = Math.max(from.x, ...passed.map(({x, width}) => Math.min(x + width, end.x - 2 * em)));
  const middle = (bend + end.x) / 2;
  return {
    d: `M${from.x} ${from.y}H${bend}C${middle} ${from.y} ${middle} ${end.y} ${end.x} ${end.y}`,
    end,
    /** Near enough to the curve for what rides on it. @param {number} x @returns {Point} */
    pointAt(x) {
      const t = Math.max(0, Math.min(1, (x - bend) / (end.x - bend)));
      return {x, y: from.y + (end.y - from.y) * t * t * (3 - 2 * t)};
    },
  };
}

/** @param {PlacedRow} row */
const endOf = ({x, y, width}) => ({x: x + width, y});

/** @param {PlacedRow} row @param {Layout} layout */
const ownerOf = ({owner, state}, {clients}) =>
  owner && state !== 'deleted' && state !== 'lacks' ? clients.find(({session}) => session === owner) : undefined;

/** An owner that has no seat is named instead. @param {PlacedRow} row @param {Layout} layout @returns {Shape[]} */
function ownership(row, layout) {
  const owner = ownerOf(row, layout);
  const label = {key: row.path, class: 'zt-note', x: endOf(row).x + 0.5 * layout.em, y: row.y - 0.4 * layout.em};
  if (!owner) return when(row.owner && !row.state && row.hiddenAt === undefined, () => ['text', label, row.client]);
  return [['path', {key: row.path, class: `zt-owns hue-${owner.hue}`, d: route(endOf(row), owner, layout).d}]];
}

/** @param {Eye} eye @param {Layout} layout */
const routeOf = (eye, layout) =>
  route(eye, eye.client, layout, Math.max(-0.6, Math.min(0.6, (eye.y - eye.client.y) / layout.em)));

/** @param {Eye} eye @param {string} part */
const lookOf = ({client: {name, hue}, kind, path, fired, isDormant = false}, part) => ({
  key: `${part} ${name} ${kind} ${path}`,
  class: `zt-${part} hue-${hue}`,
  'data-kind': kind,
  'data-dormant': isDormant,
  'data-spent': Boolean(fired) && (kind === 'data' || kind === 'child'),
});

/** @param {Eye} eye @param {Layout} layout @returns {Shape} */
const sight = (eye, layout) => ['path', {...lookOf(eye, 'sight'), d: routeOf(eye, layout).d}];

/** An eye that shuts when it has fired. One on children has a fork under it, and one that stays is filled.
 * @param {Eye} eye @param {number} em @returns {Shape} */
function watch(eye, em) {
  const look = lookOf(eye, 'watch');
  const middle = {x: 0, y: 0};
  /** @type {Shape[]} */
  const open = [
    sign('eye', middle, 16),
    ['circle', {r: 3.4}],
    ...when(eye.kind === 'child' || eye.kind === 'recursive', () => sign('child', middle, 16)),
  ];
  return ['g', {...look, transform: at(eye, em / 16)}, look['data-spent'] ? [sign('shut', middle, 16)] : open];
}

/** One grey eye names or counts the watches of clients that are not drawn. @param {Layout['crowds'][number]} it @param {number} em @returns {Shape} */
const crowd = (it, em) => [
  'g',
  {key: it.path, class: 'zt-watch hue-message', transform: at(it, em / 16)},
  [
    sign('eye', {x: 0, y: 0}, 16),
    ['circle', {r: 3.4}],
    ['text', {class: 'zt-note zt-legend', x: 15, 'font-size': 16}, it.label],
  ],
];

/** @param {PlacedClient} client @param {Layout} layout */
const hasButtons = ({belief}, {scrolls}) => scrolls && ['lock', 'master'].includes(belief);

/** The topmost line of each kind says what it means, where there is room. @param {Scene} scene @returns {Shape[]} */
function legend({layout, i18n: {t}}) {
  const {rows, em, top, clientX, isNarrow, scrolls} = layout;
  const eyes = layout.eyes.filter(({isHidden}) => !isHidden);
  if (isNarrow || eyes.some(({fired}) => fired)) return [];
  const owned = rows.find(row => ownerOf(row, layout)?.y === row.y);
  const lastOfRows = eyes.filter((eye, i) => eyes[i + 1]?.path !== eye.path && rows.some(row => row.y === eye.y));
  const firsts = lastOfRows.filter((eye, i) => lastOfRows.findIndex(({kind}) => kind === eye.kind) === i);
  const labels = firsts.map(({x, y, kind}) => ({x: x + 1.1 * em, y: y - 0.9 * em, words: t(`tree.watch.${kind}`)}));
  if (owned) labels.push({x: endOf(owned).x + 1.25 * em, y: owned.y - 0.9 * em, words: t('tree.ephemeral')});
  const isClear = (/** @type {Point} */ {x, y}) =>
    rows.every(row => Math.abs(row.y - y) > 1.4 * em || endOf(row).x < x);
  const limitAt = (/** @type {Point} */ {y}) =>
    layout.clients.some(it => hasButtons(it, layout) && Math.abs(it.y - y) < 1.5 * em)
      ? layout.freeX
      : clientX - 1.5 * em;
  return labels
    .filter(
      label =>
        label.y > top + (scrolls ? em : 0) && label.x + textWidth(label.words, em) < limitAt(label) && isClear(label),
    )
    .map(({x, y, words}) => ['text', {key: words, class: 'zt-note zt-legend', x, y}, words]);
}

/** It rides along its watch's line, and stays at the client until that does something. @param {Eye} eye @param {Scene} scene @returns {Shape[]} */
function notification(eye, {model, layout, time}) {
  const notice = eye.fired?.notice;
  const message = notice && model.view.messages[notice.id];
  if (!notice || (!message && eye.client.status === 'crashed')) return [];
  const {em} = layout;
  const {end, pointAt} = routeOf(eye, layout);
  const stop = hasButtons(eye.client, layout) ? layout.freeX : end.x;
  const fits = !layout.isNarrow && textWidth(EVENTS[notice.event], em) + 2.5 * em < stop - eye.x;
  const flown = message ? 1 - (1 - share(message, time)) ** 2 : 1;
  const isInCrowd = flown < 0.85 && layout.eyes.some(it => it !== eye && it.fired && it.path === eye.path);
  const words = fits && !isInCrowd ? EVENTS[notice.event] : '!';
  const width = textWidth(words, em) + 1.1 * em;
  const [first, last] = [eye.x + em + width / 2, stop - 0.3 * em - width / 2];
  const x = first + flown * (last - first);
  /** @type {Shape[]} */
  const inside = [
    ['rect', {x: -width / 2, y: -0.75 * em, width, height: 1.5 * em, rx: 0.75 * em}],
    ['text', {class: 'zt-middle'}, words],
  ];
  return [['g', {...lookOf(eye, 'notice'), transform: at({x, y: pointAt(x + (flown * width) / 2).y})}, inside]];
}

/** Requests and answers are dots between a client and the box, and the servers' own work is dots among them.
 * @param {Scene} scene @returns {Shape[]} */
function flights({model, layout, time}) {
  const {clients, servers, rows, right, em, isStacked} = layout;
  const flying = Object.values(model.view.messages).filter(m => m.service === SERVICE || m.service === model.side);
  return flying.slice(-40).flatMap(m => {
    const part = share(m, time);
    /** @param {Point} a @param {Point} b @param {string} look @param {number} r @returns {Shape[]} */
    const dot = (a, b, look, r) => [
      [
        'circle',
        {key: m.id, class: `zt-dot ${look}`, r: r * em, cx: a.x + part * (b.x - a.x), cy: a.y + part * (b.y - a.y)},
      ],
    ];
    const [src, dst] = [m.src, m.dst].map(name => servers.find(({id}) => id === name));
    if (src && dst) return m.type === 'Ping' || isStacked ? [] : dot(src, dst, '', 0.2);
    const asker = clients.find(({name}) => name === firstNameOf(m.src) || name === firstNameOf(m.dst));
    if (!asker || !part || !/^(Call|Reply|Connect)/.test(m.type)) return [];
    const {path = ''} = m.fields.operation ?? {};
    const row = path && (rows.find(it => it.path === path) ?? rows.find(it => it.path === parentOf(path)));
    const inside = row ? endOf(row) : {x: right, y: asker.y};
    const look = `hue-${asker.hue}`;
    return asker.name === firstNameOf(m.src) ? dot(asker, inside, look, 0.33) : dot(inside, asker, look, 0.25);
  });
}

// -- clients and servers -----------------------------------------------------------------------------------

/** @param {string} status @param {number} r of the disc @param {number} em @returns {Shape[]} */
function fault(status, r, em) {
  if (status !== 'crashed' && status !== 'paused') return [];
  const corner = {x: -0.85 * r, y: -0.85 * r};
  return [
    ['circle', {key: 'fault', class: 'zt-fault', cx: corner.x, cy: corner.y, r: 0.45 * em}],
    sign(status, corner, em),
  ];
}

/** @param {Scene['model']} model */
const hasSessions = ({sessions, unheard}) => Object.keys(sessions).some(session => !unheard.includes(Number(session)));

/** Where the first client will stand. @param {Scene} scene @returns {Shape[]} */
const vacancy = ({layout: {clientX, em}, i18n}) => [
  ['circle', {class: 'zt-vacancy', cx: clientX, cy: 1.6 * em, r: RIM * em}],
  ['text', {class: 'zt-note zt-middle', x: clientX, y: 3.8 * em}, i18n.t('tree.clients.none')],
];

/** @param {PlacedClient} it @param {Scene} scene @returns {Shape} */
function client(it, scene) {
  const {model, layout, time, i18n, marked = [], hasSwitches} = scene;
  const {name, machine, session} = it;
  const status = PENDING_STATUS[scene.pendingOf?.(machine) ?? ''] ?? it.status;
  const {em} = layout;
  const left = timeLeft(model.view, session, time);
  const dashes = left === null ? '2 4.25' : `${Math.min(100, Math.round((100 * left) / model.sessions[session]))} 100`;
  return [
    'g',
    {
      ...{key: machine || `${name} ${session}`, class: `zt-client hue-${it.hue}`, transform: at(it)},
      ...{'data-status': status, 'data-phase': it.phase, 'data-marked': marked.includes(name)},
      ...(machine ? {[scene.isOnStage ? 'data-node' : 'data-machine']: machine} : {}),
      ...named(describeClient(model, it, i18n), hasSwitches && machine),
    },
    [
      ['circle', {class: 'zt-halo', r: RIM * em}],
      ['circle', {class: 'zt-body', r: em}],
      ['text', {class: 'zt-name', 'font-size': Math.min(em, (1.9 * em) / textWidth(name, 1))}, name],
      ...when(session, () => ['circle', {key: 'track', class: 'zt-track', r: RIM * em}]),
      ...when(session, () => [
        'circle',
        {key: 'rim', class: 'zt-rim', r: RIM * em, pathLength: 100, 'stroke-dasharray': dashes},
      ]),
      ...fault(status, em, em),
      ...when(isCutOff(model, machine), () => [
        'path',
        {key: 'cut', class: 'zt-cut', d: `M${-2.1 * em} ${-1.2 * em}v${2.4 * em}`},
      ]),
      ...labels(it, scene),
    ],
  ];
}

/** Beside a client, or in one line under it. @param {PlacedClient} it @param {Scene} scene @returns {Shape[]} */
function labels(it, {model, layout: {em, isNarrow, isDense, labelWidth}, time, i18n, namesServers = false}) {
  const [belief, standing] = labelsOf(model, it, time, i18n, namesServers && !(isNarrow && it.belief));
  const session = standing || (it.isFolded && !(isNarrow && belief) ? i18n.t('tree.session.folded') : '');
  const badge = it.belief === 'lock' ? 'key' : it.belief === 'master' ? 'star' : undefined;
  const strong = ['waits', 'behind', 'unwatching'].includes(it.belief) ? 'zt-note' : 'zt-strong';
  /** @param {string} key @param {string} words @param {string} look @param {number} x @param {number} y @returns {Shape[]} */
  const line = (key, words, look, x, y) =>
    when(words, () => ['text', {key, class: look, x, y}, fitText(words, em, labelWidth + 1.5 * em)]);
  if (isNarrow) {
    const said = it.phase || it.belief || !belief ? session || belief : belief; // what it has read goes before its link
    const look = `zt-middle ${said === session ? 'zt-note' : strong}`;
    return [
      ...(badge ? [sign(badge, {x: 2.3 * em, y: 0}, em)] : []),
      ...line('label', isDense ? '' : said, look, 0, 1.85 * em),
    ];
  }
  const y = belief && session ? 0.6 * em : 0;
  return [
    ...(badge ? [sign(badge, {x: 2.6 * em, y: -y}, em)] : []),
    ...line('belief', belief, strong, (badge ? 3.8 : 1.8) * em, -y),
    ...line('session', session, it.phase === 'silent' && leaderIn(model.view) ? 'zt-strong' : 'zt-note', 1.8 * em, y),
  ];
}

/** @param {Point & {id: string}} it @param {Scene} scene @returns {Shape} */
function server(it, {model, layout: {em, serverRadius: r}, i18n, marked = [], hidden = [], hasSwitches, pendingOf}) {
  const {id} = it;
  const pending = PENDING_STATUS[pendingOf?.(id) ?? '']?.replace('up', 'looks');
  const standing = pending ?? standingOf(model, id).replace('leads', hidden.includes('roles') ? 'serves' : 'leads');
  return [
    'g',
    {
      ...{key: id, class: 'node zt-server', transform: at(it), 'data-node': id},
      ...{'data-status': standing, 'data-marked': marked.includes(id)},
      ...named(`${id}${i18n.comma}${i18n.t(`tree.server.${standing}`)}`, hasSwitches),
    },
    [
      ['circle', {class: 'zt-halo', r}],
      ['circle', {class: 'zt-body', r}],
      ['text', {class: 'zt-name', 'font-size': Math.min(em, (1.8 * r) / textWidth(id, 1))}, id],
      ...when(standing === 'leads', () => sign('crown', {x: 0, y: -r - 0.1 * em}, 0.5 * em)),
      ...fault(standing, r, em),
    ],
  ];
}

/** A cut runs between neighbours that cannot talk. @param {Scene} scene @returns {Shape[]} */
function cuts({model, network = model.view.network, layout: {servers, hub, em, isStacked}}) {
  return servers.flatMap((a, i) => {
    const b = servers[isStacked ? i + 1 : (i + 1) % servers.length];
    if (!b || a === b) return [];
    const sides = network.groups.filter(group => group.includes(a.id) || group.includes(b.id));
    const isCut = sides.length > 1 || network.cut.some(link => link.includes(a.id) && link.includes(b.id));
    if (!isCut) return [];
    const angle = (2 * Math.PI * (i + 0.5)) / servers.length;
    const ray = `M${hub.x} ${hub.y}l${4.6 * em * Math.sin(angle)} ${-4.6 * em * Math.cos(angle)}`;
    return [['path', {class: 'zt-cut', d: isStacked ? `M${(a.x + b.x) / 2} ${0.6 * em}v${3 * em}` : ray}]];
  });
}
