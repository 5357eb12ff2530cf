/** The generals' board and phases: who has heard what from whom in the latest battle, and what each decides. */

import {stepsOf} from '../shared/boards/numbered.js';

/** @import {Fields} from '../../types.js' */
/** @import {Moment} from '../shared/boards/moment.js' */
/** @import {Board, BoardCell, Note, Operation} from '../shared/boards/types.js' */

/** The colours of the orders, of their messages, and of who has decided so. @type {Record<string, string>} */
export const ORDERS = {attack: 'append', retreat: 'forward'};
/** The rules by which a lieutenant rejects an order. */
const REJECTS = new Set(['forged', 'not-so', 'too-late']);

/** The latest battle, and the states of those who know of it. @param {Moment} moment */
function battleOf(moment) {
  const battle = Math.max(0, ...moment.members.map(id => moment.state(id).battle ?? 0));
  const commander = String(moment.lens.described.options?.commander || moment.members[0]);
  /** @type {(id: string) => Fields} */
  const state = id => (moment.state(id).battle === battle ? moment.state(id) : {});
  const loyal = moment.up.filter(id => !moment.view.nodes[id].byzantine);
  const decisions = new Set(loyal.flatMap(id => state(id).decision ?? []));
  const orders = moment.flying.filter(m => m.type === 'Order' && m.fields.battle === battle);
  const lieutenants = loyal.filter(id => id !== commander);
  const decided = lieutenants.filter(id => state(id).decision);
  const isWaited = lieutenants.some(id => moment.timer(id, 'patience') !== undefined);
  const isOver = !isWaited && (!orders.length || decided.length === lieutenants.length);
  return {battle, commander, state, decisions, orders, lieutenants, decided, isOver};
}

/** @param {Moment} moment @returns {Operation[]} */
export function operations(moment) {
  const {battle, commander, state, decisions, orders, lieutenants, decided, isOver} = battleOf(moment);
  if (!battle) return [];
  const isOrdered = orders.some(m => m.src === commander);
  const at = isOver ? 3 : decided.length ? 2 : isOrdered ? 0 : orders.length ? 1 : 2;
  const heard = lieutenants.flatMap(id => Object.keys(state(id).heard ?? {}));
  const told = heard.filter(path => path === commander).length;
  const have = [told, heard.length - told, decided.length][at];
  const names = ['orders', 'reports', 'decide'].map((name, i) => (i === at ? `${name}.count` : name));
  const steps = stepsOf(moment, names, at, {node: commander, have, of: lieutenants.length});
  const title = moment.i18n.t('board.byzantine-generals.battle', {battle});
  return [{key: `battle ${battle}`, title, steps, at, failed: isOver && decisions.size > 1}];
}

/** @param {Moment} moment @returns {Board} */
export function board(moment) {
  const {members, i18n, events} = moment;
  const {commander, state, decisions, decided, lieutenants, isOver} = battleOf(moment);
  const t = (/** @type {string} */ key, params = {}) => i18n.t(`board.byzantine-generals.${key}`, params);
  const senders = [commander, ...members.filter(id => id !== commander)];
  const rejections = events
    .slice(events.findLastIndex(e => e.why.some(([rule]) => rule === 'command')) + 1)
    .flatMap(e => e.why.filter(([rule]) => REJECTS.has(rule)).map(([rule, {sender}]) => [`${e.node} ${sender}`, rule]));
  const rejected = Object.fromEntries(rejections);
  const rows = members.map(id => {
    const s = state(id);
    const cells = senders.map(from => [from, cellOf(moment, s, {id, from, commander}, rejected[`${id} ${from}`])]);
    const isTraitor = Boolean(moment.view.nodes[id].byzantine);
    return {
      ...{id, sub: '', cells: Object.fromEntries(cells.filter(([, cell]) => cell))},
      ...(isTraitor ? {note: {text: '', sub: t('traitor')}, title: t('traitor')} : {note: decisionOf(moment, s)}),
    };
  });
  const [order] = decisions;
  /** @type {Note} */
  const remark =
    decisions.size > 1 ? {text: t('split'), tone: 'bad'} : {text: t(`all.${order ?? 'attack'}`), tone: 'good'};
  if (rows.some(({cells}) => Object.values(cells).some(({isMarked}) => isMarked))) remark.sub = t('star');
  return {
    ...{kind: 'state', rows, notes: t('decides'), notesEm: 4.6, isSqueezed: true},
    hasGap: moment.hasMissed('command'),
    columns: senders.map(node => ({key: node, title: t('from', {node}), short: node})),
    remark:
      isOver && decided.length && (decisions.size > 1 || decided.length === lieutenants.length) ? remark : undefined,
  };
}

/** What a general has heard from another. The commander's own cell has his order. With more than one traitor, the
 * others' reports can outvote what a general has said himself: then theirs stands here, with a star.
 * @param {Moment} moment @param {Fields} s @param {{id: string, from: string, commander: string}} who
 * @param {string} [rejected] why he has rejected a message of that sender @returns {BoardCell|undefined} */
function cellOf({i18n: {t}, lens}, s, {id, from, commander}, rejected) {
  const words = (/** @type {string} */ key, mark = '') => ({
    text: t(`board.byzantine-generals.${key}`) + mark,
    short: t(`board.byzantine-generals.${key}.short`) + mark,
  });
  if (id === commander)
    return from === id && s.decision ? {...words(s.decision), look: 'hollow', colour: ORDERS[s.decision]} : undefined;
  const mostMouths = lens.described.options?.signed ? Infinity : 2;
  const said = Object.entries(s.heard ?? {}).flatMap(([way, order]) => {
    const path = way.split(' ');
    return path.at(-1) === from && path.length <= mostMouths ? [order] : [];
  });
  const counted = from === id ? undefined : s.reports?.[from === commander ? id : from];
  const sub = counted && t('board.byzantine-generals.counts', {order: counted});
  if (new Set(said).size > 1) return {...words('both'), look: 'doomed'};
  if (said.length && counted && counted !== said[0]) {
    const sub = t('board.byzantine-generals.said', {order: said[0]});
    return {...words(counted, '*'), sub, isMarked: true, look: 'hollow', colour: ORDERS[counted]};
  }
  if (said.length) return {...words(said[0]), look: 'solid', colour: ORDERS[said[0]]};
  if (rejected) return {...words(rejected === 'too-late' ? 'late' : 'forged'), sub, look: 'doomed'};
  return counted ? {...words('nothing'), sub, look: 'dashed'} : undefined;
}

/** @param {Moment} moment @param {Fields} s @returns {Note|undefined} */
function decisionOf({i18n: {t}}, {decision, reports = {}}) {
  if (!decision) return undefined;
  const all = Object.values(reports);
  const count = {have: all.filter(order => order === decision).length, of: all.length};
  const sub = all.length ? t('board.byzantine-generals.tally', count) : '';
  return {text: t(`board.byzantine-generals.${decision}`), sub, ink: ORDERS[decision]};
}
