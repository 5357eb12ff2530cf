/** This tab's actions on the branch that it shows: what Undo takes back, and what Back and a shared link tell. The room records
 * them (app/rooms/actions.py), so they outlast a lost answer, a reload and a restart. */

/** @import {Ctx} from '../../types.js' */
/** @import {Mark, Press} from '../../core/wire.js' */
/**
 * @typedef {object} LoggedAction
 * @property {number} seq the event before it
 * @property {number} time
 * @property {Mark[]} marks with which it was given while time stood, or none
 * @property {[service: string, picture: string]} tab on which it was done
 * @property {import('../../figure/story/types.js').Origin} [origin] of its story, if it had one
 */
/** What the stages show. @typedef {{names: string[], picture: string}} Tab */

/** The room keeps no more (app/rooms/actions.py). */
const MAX_ACTIONS = 1000;
const MAX_ID_CHARACTERS = 64;

/** @type {WeakMap<Ctx['store']['actions'], LoggedAction[]>} */ const logs = new WeakMap();

/** Oldest first, without the presses that have left a branch. @param {Ctx['store']} store @returns {LoggedAction[]} */
export function loggedActions({actions}) {
  const log = logs.get(actions) ?? actions.filter(({left}) => !left).map(({id: _, ...action}) => action);
  logs.set(actions, log);
  return log;
}

/** What the room is to record of a press that gives commands. A large button's name becomes the end of the id.
 * @param {Ctx} ctx @param {Mark[]} [marks] @param {string} [button] @returns {Press} */
export const newAction = ({lens, showing}, marks = [], button = '') => ({
  id: button ? `${newId()}/${button}`.slice(0, MAX_ID_CHARACTERS) : newId(),
  tab: [lens?.service ?? '', showing?.picture ?? ''],
  marks: marks.filter(fitsRoom),
});

/** The name of the large button that has given an action, also while time stood; or ''.
 * @param {import('../../core/wire.js').RecordedAction} action */
export const buttonOf = ({id, marks}) =>
  id.split('/')[1] ?? marks.findLast(({kind}) => kind === 'press' || kind === 'request')?.target ?? '';

/** The same for *Start over* or *Back to the room*. @param {Tab} tab to which Undo returns @returns {Press} */
export const newDeparture = ({names, picture}) => ({id: newId(), tab: [names.join(), picture]});

/** Makes a link's actions those of this tab. @param {Ctx} ctx @param {LoggedAction[]} actions */
export function adoptActions({connection}, actions) {
  const past = actions.slice(-MAX_ACTIONS).map(({seq, time, tab, marks, origin}) => ({seq, time, tab, marks, origin}));
  return connection.send({type: 'adopt', actions: past});
}

/** Whether an action was given on this page, and not adopted from a link (app/rooms/branch.py).
 * @param {import('../../core/wire.js').RecordedAction} action */
export const isPressedHere = ({id, left}) => !left && !id.startsWith('past-');

/** What has become of the presses whose answers were lost, once the page is back. A visitor's fork is only the first half of a
 * press, so it counts only if no command has followed it.
 * @param {import('../../core/connection.js').SentPress[]} presses @param {Ctx['store']} store */
export const fatesOf = (presses, store) =>
  presses.filter(({message}, i) => message.type !== 'fork' || i === presses.length - 1).map(it => fateOf(it, store));

/** * @param {import('../../core/connection.js').SentPress} press @param {Ctx['store']} store @returns {'arrived'|'lost'|'unknown'} */
function fateOf({message, branch}, store) {
  const isRecorded = (/** @type {string} */ id) => store.actions.some(action => action.id === id);
  if (message.type === 'undo') return isRecorded(message.action) ? 'lost' : 'arrived';
  if ('action' in message && typeof message.action === 'object')
    return isRecorded(message.action.id) ? 'arrived' : 'lost';
  if (message.type === 'command') return 'unknown';
  if (store.branch === branch) return 'lost';
  return message.type === 'fork' ? 'unknown' : 'arrived';
}

const newId = () => crypto.getRandomValues(new Uint32Array(2)).join('-');

/** Whether the room would accept a mark (app/rooms/wire.py). @param {Mark} mark */
const fitsRoom = ({commands}) => commands.length <= 24 && commands.every(text => text.length <= 600);
