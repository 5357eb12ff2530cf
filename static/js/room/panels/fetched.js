/** The panels whose modules are fetched when they are first seen: each gives the function that mounts it. */

import {loadRoomStyles, tryStyles} from '../../core/styles.js';

/** @typedef {import('../../types.js').Ctx} Ctx */

/** @typedef {(root: HTMLElement, ctx: import('../../types.js').Ctx) => any} Mount */

/** @type {Record<string, () => Promise<Mount>>} */
export const FETCHED = {
  logs: () => import('./logs.js').then(m => m.mountLogs),
  messages: () => import('./messages.js').then(m => m.mountMessages),
  code: () => import('./code.js').then(m => m.mountCode),
  laws: () => import('./laws.js').then(m => m.mountLaws),
  events: () => import('./events.js').then(m => m.mountEvents),
  history: () => import('./history.js').then(m => m.mountHistory),
  cost: () => import('./costs.js').then(m => m.mountCosts),
  levels: () => import('./levels.js').then(m => m.mountLevels),
  journey: () => import('../zookeeper/journeyview.js').then(m => m.mount),
};

/** Which file of static/i18n/LANG/later has what they say. @type {Record<string, string>} */
const TEXTS = {
  znodes: 'zookeeper',
  shell: 'zookeeper',
  journey: 'zookeeper',
  sessions: 'zookeeper',
  watches: 'zookeeper',
  ports: 'zookeeper',
  cost: 'compare',
  history: 'history',
  map: 'map',
};

/** @template T @param {string} id of the panel @param {() => Promise<T>} load @param {Ctx} ctx @returns {Promise<T>} */
export async function loadPanel(id, load, ctx) {
  const [mount] = await Promise.all([
    withStyles(load()),
    ctx.i18n.complete(),
    import('../../core/terms.js').then(({loadWords}) => loadWords()),
    TEXTS[id] && ctx.i18n.more(TEXTS[id]),
    id === 'cost' && tryStyles('cost'),
    TEXTS[id] === 'zookeeper' && tryStyles('zookeeper'),
  ]);
  return mount;
}

/** What panels and sheets look like, before the first of them is there. @template T @param {Promise<T>} module @returns {Promise<T>} */
export async function withStyles(module) {
  await loadRoomStyles();
  if (document.body.dataset.seat === 'student')
    await Promise.all(['panels', 'sheets'].map(name => tryStyles(name, 'prepend')));
  return module;
}
