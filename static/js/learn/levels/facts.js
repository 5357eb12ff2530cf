/** Adds two things to a protocol's usual picture in a puzzle level: the state fields that the level asks to show, and
 * the state that a crash would lose. */

import {shortText} from '../../lenses/values.js';

/** @import {Lens} from '../../types.js' */
/** @import {Moment} from '../../lenses/shared/boards/moment.js' */
/** @import {Note} from '../../lenses/shared/boards/types.js' */

/** These boards say themselves what is on disk. */
const WITH_DISKS = new Set(['lanes', 'replicas']);

/** @param {Lens} lens @param {string[]} fields @returns {Lens} */
export function withFacts(lens, fields) {
  const board = lens.board?.bind(lens);
  if (!board) return lens;
  return {
    ...lens,
    board(moment, followed) {
      const whole = board(moment, followed);
      const facts = whole.rows.map(({id}) => noteOf(moment, id, fields));
      if (!fields.length && (WITH_DISKS.has(whole.kind) || !facts.some(Boolean))) return whole;
      const rows = whole.rows.map((row, i) => {
        const note = facts[i];
        return note && (note.tone || !row.note?.text) ? {...row, note} : row;
      });
      // A narrow board keeps only notes that have a title.
      return {...whole, rows, notes: whole.notes || ' ', notesEm: whole.notesEm || undefined};
    },
  };
}

/** @param {Moment} moment @param {string} id @param {string[]} fields @returns {Note|undefined} */
function noteOf(moment, id, fields) {
  const {lost, held} = factsOf(moment, id, fields);
  const [text, ...more] = [...lost, ...held];
  return text ? {text, sub: more.join(' · '), tone: lost.length ? 'bad' : undefined} : undefined;
}

/** Returns two lists of texts about a server. `lost` says which of its log and `fields` are not on disk yet, and `held`
 * gives the values of the `fields` that are set.
 * @param {Moment} moment @param {string} id @param {string[]} fields */
export function factsOf(moment, id, fields) {
  const {i18n, view} = moment;
  const state = moment.state(id);
  const say = (/** @type {string} */ kind, /** @type {string} */ field) => {
    const key = `levels.${kind}.${field}`;
    return i18n.t(i18n.has(key) ? key : `levels.${kind}`, {field, value: shortText(state[field])});
  };
  /** @type {string[]} */ const unsaved = /** @type {any} */ (view).unsaved[id] ?? [];
  const lost = ['log', ...fields].filter(field => unsaved.includes(field)).map(field => say('unsaved', field));
  const isSet = (/** @type {string} */ field) => (state[field] ?? null) !== null && state[field].round !== 0; // no ballot yet
  return {lost, held: fields.filter(isSet).map(field => say('field', field))};
}
