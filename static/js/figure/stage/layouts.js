/**
 * The stage's layouts, as a pure function from a frame, a shot and a cast to the places of ring, board and nodes.
 *
 * | layout | for | the ring |
 * |---|---|---|
 * | beside-panel | a lesson or class with a panel in the board's place | is as large as beside a board |
 * | above-panel | a narrow lesson that has panels | keeps its size, also in steps without one |
 * | whole | everything else | has the board beside or under it |
 *
 * Where only the board has room, the nodes stand in a column beside it.
 */

import {abovePanel, besidePanel, divide} from '../board/parts.js';
import {columnLayout} from './column.js';
import {layout, seatingOrder} from './layout.js';

/** @import {Needs} from '../board/needs.js' */
/** @import {Parts} from '../board/parts.js' */
/** @import {Frame} from './frame.js' */
/** @import {Layout} from './layout.js' */
/** @import {Shot} from './shot.js' */
/**
 * @typedef {object} Cast
 * @property {string[]} nodes
 * @property {string[]} clients
 * @property {string} asker the client whose request is followed, or ''
 * @property {string[][]} groups the sides of a partition
 */
/**
 * @typedef {object} Staging
 * @property {Frame} frame
 * @property {Shot} shot
 * @property {Cast} cast
 * @property {Needs|null} board null if the protocol has none
 * @property {string} chosen 'board' or 'ring', if the viewer has chosen one
 */
/** @typedef {{parts: Parts, box: Layout}} LaidOut */

/** @param {Staging} staging @returns {LaidOut} */
export function layOutStage(staging) {
  const parts = DIVISIONS[nameOf(staging)](staging);
  const {board, gutter} = parts;
  const box = board && gutter ? columnBeside(board, gutter, staging) : ringIn(parts, staging);
  return {parts, box};
}

/** @param {Staging} staging */
function nameOf({frame}) {
  if (frame.panelTop !== null) return 'beside-panel';
  return frame.hasPanelBelow ? 'above-panel' : 'whole';
}

/** @param {Shot} shot */
const hidesBoard = shot => shot.hidden.includes('board');
/** @param {Shot} shot */
const hasPanelForBoard = shot => hidesBoard(shot) && shot.hasPanel;

/** The rows that the board gets; 0 without one. @param {Staging} staging */
const rowsOf = ({board, frame, shot, cast}) =>
  board && !frame.isBare && !hasPanelForBoard(shot) ? cast.nodes.length : 0;

/** What stays where ring and board do not both fit. @param {Staging} staging */
const partOf = ({shot, chosen, frame}) => (hidesBoard(shot) ? 'ring' : chosen || frame.part);

/** @type {Record<ReturnType<typeof nameOf>, (staging: Staging) => Parts>} */
const DIVISIONS = {
  'beside-panel': it => besidePanel(it.frame.room, rowsOf(it), it.frame.panelTop ?? 0),
  'above-panel': it => abovePanel(it.frame.room, rowsOf(it), partOf(it), it.frame.wholeHeight),
  whole: it => divide(it.frame.room, rowsOf(it), partOf(it), it.board?.hasButtons, it.shot.hidden.includes('logs')),
};

/** The clients that the picture or its sentence is about. @param {Staging} staging */
const wantedClients = ({shot, cast}) => shot.seated.filter(id => cast.clients.includes(id));

/** A gutter has room for few clients, so those that matter come first.
 * @param {NonNullable<Parts['board']>} area @param {NonNullable<Parts['gutter']>} gutter @param {Staging} staging */
function columnBeside(area, gutter, staging) {
  const {nodes, clients, asker, groups} = staging.cast;
  const seated = [...new Set([...wantedClients(staging), ...clients.filter(id => id === asker), ...clients])];
  return columnLayout(area, gutter, nodes, seated, staging.frame.room.type, staging.board?.kind ?? '', groups);
}

/** @param {Parts} parts @param {Staging} staging @returns {LaidOut['box']} */
function ringIn(parts, staging) {
  const {frame, shot, cast} = staging;
  const {w, h} = parts.ring ?? frame.room;
  const options = {
    scale: frame.scale,
    top: frame.room.top,
    type: frame.room.type,
    bare: frame.isBare,
    alone: !parts.board && !shot.hasPanel && !frame.hasPanelBelow,
    isCastFixed: Boolean(shot.partitions),
    tall: (!parts.board || hidesBoard(shot)) && !hasPanelForBoard(shot),
  };
  /** @param {string[]} clients @param {boolean} crowded */
  const place = (clients, crowded) => layout(w, h, cast.nodes, clients, {...options, crowded});
  const usual = place(cast.clients, false);
  return usual.more && (shot.since !== undefined || shot.seated.length)
    ? seatWanted(place, staging, options.alone)
    : usual;
}

/** Where not all clients have a seat, those that matter get one, in a crowded ring if that helps.
 * @param {(clients: string[], crowded: boolean) => Layout} place @param {Staging} staging @param {boolean} isAlone */
function seatWanted(place, staging, isAlone) {
  const [{clients}, wanted] = [staging.cast, wantedClients(staging)];
  const [usual, crowded] = [false, true].map(isCrowded => {
    const seats = clients.length - (place(clients, isCrowded).more?.ids.size ?? 0);
    return place(seatingOrder(clients, wanted, seats), isCrowded);
  });
  const missing = (/** @type {Layout} */ {more}) => wanted.filter(id => more?.ids.has(id)).length;
  return (!isAlone && !crowded.more) || missing(crowded) < missing(usual) ? crowded : usual;
}
