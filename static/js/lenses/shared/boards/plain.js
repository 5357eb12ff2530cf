/**
 * The board of a lens that describes none. It is the one adapter for the questions by which lenses once drew into and
 * around a node: `centre`, `holding`, `apples`, `lines`, `votes`, `ballot`, `letter` and `inside`.
 */

import {eraLook} from '../../values.js';
import {logsBoard} from './logs.js';

/** @import {Moment} from './moment.js' */
/** @import {Board, BoardCell} from './types.js' */

/** The fields of a state that has terms. Without one, an entry's era is only its colour. */
const TERMS = ['currentTerm', 'term'];

/** Maps the style of a cell beside a server (on its shelf) to the style of that cell in the table (the board).
 * @type {Record<string, BoardCell['look']>} */
const LOOKS = {solid: 'solid', pale: 'solid', dashed: 'dashed', outline: 'hollow', bare: 'none'};

/** Builds the table of all servers' state from their shelves: one row per server, and one column per cell key.
 * @param {Moment} moment @returns {Board} */
function boardOfShelves(moment) {
  const {servers = {}} = moment.lens.shelves?.(moment, {named: {}, opening: null, ending: null, told: []}) ?? {};
  const cellsOf = (/** @type {string} */ id) => servers[id]?.cells ?? [];
  const titles = new Map(moment.members.flatMap(cellsOf).map(({key, label}) => [key, label ?? key]));
  const rows = moment.members.map(id => {
    const held = cellsOf(id).filter(({look}) => look !== 'empty');
    return {id, cells: Object.fromEntries(held.map(({key, text, look}) => [key, {text, look: LOOKS[look]}]))};
  });
  return {kind: 'state', columns: [...titles].map(([key, title]) => ({key, title})), rows};
}

/** Builds the default table of all servers' state. It shows the cells of the protocol's shelves, if it has shelves.
 * Otherwise it shows the logs, if there are any and they are not drawn as a tree, or else the state's fields.
 * @param {Moment} moment @returns {Board} */
export function plainBoard(moment) {
  if (moment.lens.shelves) return boardOfShelves(moment);
  const facts = moment.members.map(id => factsOf(moment, id));
  const {lens} = moment;
  if (!lens.tree && moment.members.some(id => lens.entries(moment.state(id))?.length)) {
    const hasTerms = lens.described.era || moment.members.some(id => TERMS.some(name => name in moment.state(id)));
    const board = logsBoard(moment, hasTerms ? {} : {era: cell => cell.name ?? ''});
    const rows = board.rows.map((row, i) => {
      const [text = '', sub] = facts[i].map(([label, cell]) => `${label} ${cell.text}`.trim());
      return {...row, note: {text, sub, tone: /** @type {const} */ ('muted')}};
    });
    return {...board, rows};
  }
  const labels = new Set(facts.flat().map(([label]) => label));
  return {
    kind: 'state',
    columns: [...labels].sort().map(key => ({key, title: key || moment.i18n.t('stage.board.value')})),
    rows: moment.members.map((id, i) => ({id, cells: Object.fromEntries(facts[i])})),
  };
}

/** What a node holds, each with its label. @param {Moment} moment @param {string} id @returns {[string, BoardCell][]} */
function factsOf(moment, id) {
  const {lens, i18n} = moment;
  const [s, here] = [moment.state(id), moment.at(id)];
  const holding = lens.holding?.(s, here);
  const apples = lens.apples?.(s, here).apples.map(({label}) => label);
  const value = apples?.join(' ') ?? holding?.value ?? lens.centre(s, i18n);
  const lock = typeof holding?.locked === 'string' ? holding.locked : holding?.locked && i18n.t('stage.board.locked');
  const sub = [holding?.label, lock].filter(Boolean).join(', ');
  /** @type {[string, BoardCell][]} */
  const lines = lens
    .lines(s, here)
    .map(({label, value: text, era}) => [
      label || ' ',
      era ? {text, look: 'solid', colour: `era-${eraLook(era)}`} : {text: text || '✓', look: 'none'},
    ]);
  const votes = moment.up.includes(id) && lens.votes(s);
  if (votes) {
    const ballots = moment.flying.map(m => (m.dst === id ? lens.ballot(m, s) : ''));
    const nodes = [...new Set(ballots)].filter(one => one && !votes.includes(one)).join(' ');
    const sub = nodes && i18n.t('stage.board.coming', {nodes});
    lines.push([i18n.t('stage.board.votes'), {text: votes.join(' ') || '–', sub, look: 'none'}]);
  }
  const letter = lens.letter(s);
  if (letter && letter !== lens.role(s).slice(0, 1).toUpperCase())
    lines.push([i18n.t('stage.board.badge'), {text: letter, look: 'none'}]);
  const insiders = lens.inside?.(moment.view);
  const insider = insiders?.find(one => one.id === id);
  if (insiders)
    lines.push([
      i18n.t('stage.board.inside'),
      insider ? {text: '✓', look: 'solid', colour: insider.hue} : {text: '–', look: 'none'},
    ]);
  return value ? [['', {text: value, sub, look: 'hollow', colour: lens.tint?.(s, here)}], ...lines] : lines;
}
