/** Which operation the figure follows: what somebody has asked for, else an election, else the oldest open one. */

/** @import {Moment} from '../../lenses/boards/moment.js' */
/** @import {Operation} from '../../lenses/boards/types.js' */

/** How long a result stays before something else is followed, in wall ms. */
const RESULT_MS = 2500;
const ASKS = new Set(['issue', 'client-asks']);
const OVER = 0,
  BACKGROUND = 1,
  STUCK = 2,
  OPEN = 3,
  ELECTION = 4,
  ASKED = 5;

/** Whether a client's timer has issued it, under a steady load. @param {Operation} operation @param {Moment} moment */
function isBackground({client, serial}, {events}) {
  const issued = events.findLast(
    ({node, why}) =>
      node === client && why.some(([rule, {op}]) => ASKS.has(rule) && (serial ?? op?.serial) === op?.serial),
  );
  return issued?.kind === 'timeout';
}

/** @param {Operation} operation @param {Moment} moment @returns {number} */
function rankOf(operation, moment) {
  if (operation.at >= operation.steps.length) return OVER;
  if (operation.client && isBackground(operation, moment)) return BACKGROUND;
  if (operation.failed) return STUCK;
  return operation.election ? ELECTION : operation.client ? ASKED : OPEN;
}

export class Following {
  constructor() {
    this.key = '';
    /** When it was last seen open and in the foreground, in wall ms. */
    this.opened = -Infinity;
  }

  /** @param {Moment} moment @param {number} now in wall ms @param {boolean} playing
   * @returns {{operation: Operation|null, isPale: boolean}} a pale one lights nothing */
  choose(moment, now, playing) {
    const all = moment.lens.operations(moment);
    const ranks = all.map(one => rankOf(one, moment));
    const best = Math.max(OVER, ...ranks);
    const kept = all.findIndex(({key}) => key === this.key);
    const isRead = playing && ranks[kept] === OVER && now < this.opened + RESULT_MS && best < ELECTION;
    const first = best === OVER ? all.length - 1 : ranks.indexOf(best);
    const chosen = isRead || (ranks[kept] === best && playing) ? kept : first;
    if (chosen !== kept) this.opened = -Infinity;
    if (ranks[chosen] > BACKGROUND) this.opened = now;
    this.key = all[chosen]?.key ?? '';
    return {operation: all[chosen] ?? null, isPale: !isRead && !(ranks[chosen] > BACKGROUND)};
  }
}
