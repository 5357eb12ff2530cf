/** What a message carries decides whether it has a colour in the quiet view. */

const VOTES = /Vote|^Notification$/;
/** The fields in which messages carry values. */
const VALUES = ['value', 'values', 'command', 'operation', 'entries', 'txns', 'accepted', 'result'];

/** @param {any} it */
const isSomething = it => Boolean(typeof it === 'object' ? Object.keys(it ?? {}).length : it);

/** A vote keeps its colour, and so does a client's request or result. A value has the colour that sentences give it, unless
 * each has its own. All other messages are neutral.
 * @param {import('../../types.js').Message} m @param {string} own its usual colour @param {boolean} hasOwnColours of values */
export function quietColour({type, fields}, own, hasOwnColours) {
  if (VOTES.test(type)) return own;
  if (![...VALUES.map(name => fields[name]), fields.txn?.command].some(isSomething)) return 'message';
  return hasOwnColours || own === 'client' ? own : 'append';
}
