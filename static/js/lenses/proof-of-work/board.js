/** The miners' board and phases: each one's chain, how far a block has spread, and how deep a payment is buried. */

import {colour, isUndone} from './blocks.js';
import {eraLook} from '../values.js';
import {numberedBoard, requestsOf, stepsOf} from '../shared/boards/numbered.js';

/** @import {Fields} from '../../types.js' */
/** @import {Moment} from '../shared/boards/moment.js' */
/** @import {Board, BoardCell, Operation} from '../shared/boards/types.js' */

/** @param {Moment} moment */
const needOf = ({lens}) => Number(lens.described.options?.confirmations ?? 2);
/** @param {Fields} s @returns {number} */
const heightOf = s => s.chain?.at(-1)?.height ?? 0;
/** @param {Fields} s @param {number} height @returns {Fields|undefined} */
const blockAt = (s, height) => s.chain?.[height - s.chain[0].height];

/** @param {Moment} moment @returns {Operation[]} */
export function operations(moment) {
  const all = [...spread(moment), ...requestsOf(moment).map(one => payment(moment, one))];
  return all.sort((a, b) => Number(Boolean(a.failed)) - Number(Boolean(b.failed)) || a.about?.height - b.about?.height);
}

/** Of the highest blocks that are published, the one that most miners have. @param {Moment} moment @returns {Operation[]} */
function spread(moment) {
  const states = moment.up.map(id => moment.state(id));
  const height = Math.max(0, ...states.map(s => heightOf(s) - (s.hidden ?? 0)));
  const blocks = states.flatMap(s => blockAt(s, height) ?? []);
  const [same] = blocks
    .filter(block => states.some(s => blockAt(s, height) === block && height <= heightOf(s) - s.hidden))
    .map(({id}) => blocks.filter(other => other.id === id))
    .sort((a, b) => b.length - a.length);
  if (!height || !same) return [];
  const steps = stepsOf(moment, ['found', 'adopted'], 1, {node: same[0].miner, have: same.length, of: states.length});
  const title = moment.i18n.t('board.proof-of-work.block', {height});
  return [{key: `block ${height}`, title, steps, at: same.length < states.length ? 1 : 2, about: {height}}];
}

/** As the miner sees it whom the client has asked. @param {Moment} moment @param {ReturnType<typeof requestsOf>[0]} asked
 * @returns {Operation} */
function payment(moment, {key, client, serial, op, s: own}) {
  const s = moment.state(own.server);
  const isIt = (/** @type {Fields} */ one) => one.client === client && one.serial === serial;
  const height = s.chain?.findLast((/** @type {Fields} */ block) => block.payments?.some(isIt))?.height ?? 0;
  const count = {have: height && heightOf(s) + 1 - height, need: needOf(moment)};
  const at = !own.pending ? 4 : count.have >= count.need ? 3 : height ? 2 : s.asked?.some(isIt) ? 1 : 0;
  const isLost =
    !own.pending && op.result === 'paid' && isUndone(moment.view, moment.lens.service, {key: op.key, value: op.value});
  const failed = isLost || (!own.pending && op.result !== 'paid');
  const names = ['request', 'waits', 'confirmations', isLost ? 'undone' : failed ? 'refused' : 'answer'];
  const steps = stepsOf(moment, names, at, {client, ...(at === 2 ? count : {})});
  const title = moment.i18n.t('board.proof-of-work.payment', {coin: op.key, to: op.value});
  return {key, client, serial, title, steps, at, failed, about: {height}};
}

/** @param {Moment} moment @param {Operation|null} followed @returns {Board} */
export function board(moment, followed) {
  const {t} = moment.i18n;
  const logs = numberedBoard(
    moment,
    followed?.about?.height ?? 0,
    heightOf,
    (s, height) => cellOf(moment, s, height),
    (_id, {hidden, undone, chain}) => ({
      sub: '',
      ...(chain?.length > 1 ? {} : {earlier: t('board.proof-of-work.empty')}),
      note: {
        text: hidden ? t('board.proof-of-work.hides', {count: hidden}) : '',
        sub: undone ? t('board.proof-of-work.dropped', {count: undone}) : '',
        tone: 'bad',
      },
    }),
  );
  const isDashed = logs.rows.some(({cells}) => Object.values(cells).some(({look}) => look === 'dashed'));
  const text = t('board.proof-of-work.dashed', {need: needOf(moment)});
  return {...logs, remark: isDashed ? {text, tone: 'muted', isKey: true} : undefined};
}

/** @param {Moment} moment @param {Fields} s @param {number} height @returns {BoardCell|undefined} */
function cellOf(moment, s, height) {
  const {t} = moment.i18n;
  const block = blockAt(s, height);
  if (!block) return undefined;
  const [paid, ...more] = block.payments ?? [];
  const isHidden = height > heightOf(s) - s.hidden;
  const text = t(`board.proof-of-work.${isHidden ? 'secret' : 'by'}`, {node: block.miner});
  const sub = paid ? `${t('board.proof-of-work.payment', paid)}${more.length ? ` +${more.length}` : ''}` : '';
  const look = isHidden ? 'hollow' : heightOf(s) + 1 - height < needOf(moment) ? 'dashed' : 'solid';
  const said = isHidden
    ? ''
    : t(`board.proof-of-work.${look === 'solid' ? 'confirmed' : 'unconfirmed'}`, {need: needOf(moment)});
  return {text, sub, said, brief: sub || text, look, colour: `era-${eraLook(colour(block))}`};
}
