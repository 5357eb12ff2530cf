/** Which operation the figure follows: what somebody has asked for, else an election, else what a lesson's step has
 * finished, else a request left over from an earlier step, else the oldest open one. Outside a lesson's step, an
 * earlier transaction is followed only while the caption speaks of it. */

/** @import {Moment} from '../../lenses/shared/boards/moment.js' */
/** @import {Operation} from '../../lenses/shared/boards/types.js' */

/** How long a result stays before something else is followed, in wall ms. */
const RESULT_MS = 2500;
const ASKS = new Set(['issue', 'client-asks']);
const OVER = 0,
  BACKGROUND = 1,
  STUCK = 2,
  OPEN = 3,
  LEFT_OVER = 4,
  FINISHED = 5,
  ELECTION = 6,
  ASKED = 7;

/** Whether a client's timer has issued it, under a steady load. @param {Operation} operation @param {Moment} moment */
function isBackground({client, serial}, {events}) {
  const issued = events.findLast(
    ({node, why}) =>
      node === client && why.some(([rule, {op}]) => ASKS.has(rule) && (serial ?? op?.serial) === op?.serial),
  );
  return issued?.kind === 'timeout';
}

/** @param {Operation} operation */
const isOver = ({at, steps}) => at >= steps.length;

/** @param {Operation} operation @param {Moment} moment @param {Operation[]|null} before @returns {number} */
function rankOf(operation, moment, before) {
  if (isOver(operation) && (!before || before.some(one => one.key === operation.key && isOver(one)))) return OVER;
  if (operation.client && isBackground(operation, moment)) return isOver(operation) ? OVER : BACKGROUND;
  if (isOver(operation)) return FINISHED;
  if (operation.failed) return STUCK;
  if (operation.election) return ELECTION;
  if (!operation.client) return OPEN;
  return before?.some(one => one.key === operation.key && !isOver(one)) ? LEFT_OVER : ASKED;
}

/** Where requests overlap, those of the clients in focus go first.
 * @param {number[]} ranks @param {Operation[]} all @param {string[]} clients */
function preferring(ranks, all, clients) {
  const isOthers = (/** @type {number} */ i) => !clients.includes(all[i].client ?? '');
  if (!ranks.some((rank, i) => rank > BACKGROUND && !isOthers(i))) return ranks;
  return ranks.map((rank, i) => (all[i].client && isOthers(i) ? Math.min(rank, BACKGROUND) : rank));
}

/** A board shows one transaction at a time, so an earlier one's outcome would pass for that of the latest.
 * @param {Operation[]} all oldest first */
const withoutEarlierTransactions = all => all.filter(one => !one.about?.txn || one === all.at(-1));

/** In a lesson's step, an earlier one counts unless its participants had all decided before. Its phases cannot tell that: they
 * look open again when its coordinator crashes. @param {Operation[]} all @param {Operation[]} before the step */
const withoutSettledTransactions = (all, before) =>
  all.filter(one => one === all.at(-1) || !before.some(({key, about}) => key === one.key && about?.isSettled));

export class Following {
  constructor() {
    this.key = '';
    /** When it was last seen open and in the foreground, in wall ms. */
    this.opened = -Infinity;
    /** The keys of the previous picture's operations. @type {string[]|null} */ this.known = null;
  }

  /** @param {Moment} moment @param {number} now in wall ms @param {boolean} playing
   * @param {Moment|null} [start] of a lesson's step @param {string[]} [clients] in its focus
   * @param {string[]} [told] those that somebody has just asked: other clients' requests are left out meanwhile
   * @param {string} [named] the key of the one that the caption speaks of, which goes before all others
   * @returns {{operation: Operation|null, isPale: boolean}} a pale one lights nothing */
  choose(moment, now, playing, start = null, clients = [], told = [], named = '') {
    const operations = moment.lens.operations(moment);
    const relevant = operations.filter(({client}) => !client || !told.length || told.includes(client));
    const before = start?.lens.operations(start) ?? null;
    const all = before ? withoutSettledTransactions(relevant, before) : withoutEarlierTransactions(relevant);
    const usual = all.map(one => rankOf(one, moment, before));
    const ranks = preferring(usual, all, clients);
    const best = Math.max(OVER, ...ranks);
    const isMissed = (/** @type {Operation} */ one, /** @type {number} */ i) =>
      ranks[i] === OVER && one.client && this.known?.includes(one.key) === false && !isBackground(one, moment);
    const missed = playing && all.findLast(isMissed); // asked for and answered between two pictures
    if (missed) Object.assign(this, {key: missed.key, opened: now});
    this.known = operations.map(({key}) => key);
    const operation = operations.find(({key}) => key === named);
    if (operation) {
      this.key = ''; // afterwards the choice is free
      return {operation, isPale: false};
    }
    const kept = all.findIndex(({key}) => key === this.key);
    const isTold = best === OVER && this.opened > -Infinity && told.includes(all[kept]?.client ?? '');
    const isRead = playing && ranks[kept] === OVER && (isTold || now < this.opened + RESULT_MS) && best < ELECTION;
    const first = best === OVER || best === FINISHED ? ranks.lastIndexOf(best) : ranks.indexOf(best);
    const chosen = isRead || (ranks[kept] === best && playing) ? kept : first;
    if (chosen !== kept) this.opened = -Infinity;
    if (ranks[chosen] > BACKGROUND) this.opened = now;
    this.key = all[chosen]?.key ?? '';
    return {operation: all[chosen] ?? null, isPale: !isRead && !(ranks[chosen] > BACKGROUND)};
  }
}
