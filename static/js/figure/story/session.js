/**
 * A page's part in its room's story, as a state machine: `decide(state, input)` returns the next state and its effects, which
 * room-player.js carries out. It reads no clock, socket or DOM. The player (machine.js) decides which beat is on screen. This
 * machine decides where the beats come from, and who holds the room's clock.
 *
 * | state      | the page                                                                              |
 * |------------|---------------------------------------------------------------------------------------|
 * | following  | shows the room's story, if there is one                                               |
 * | requesting | waits for the beats of a story                                                        |
 * | leading    | plays a story from its look-ahead, and the room follows                               |
 * | behind     | plays a story from the past, because the room cannot wait. Other pages follow it      |
 * | holding    | has stopped the room's clock for a command that is about to come                      |
 * | releasing  | has let go of the clock, and waits for the room to confirm that                       |
 * | offline    | has lost the connection in its own story, and keeps the position                      |
 */

/** Why beats are requested: for a command, for what comes by itself, to go on with an interrupted story, or for a leap in time.
 * @typedef {'action'|'upcoming'|'resume'|'leap'} Purpose */

/**
 * What the page knows of its room.
 * @typedef {object} Room
 * @property {string} place the room, the branch and the services on stage. A story belongs to one place
 * @property {boolean} isOnline
 * @property {'nobody'|'self'|'former'|'other'} holder of the clock. `former` is this tab before a reload, a reconnect
 *   or a restart of the server
 * @property {boolean} hasFuture whether the page's look-ahead still holds: no other command has come
 * @property {boolean} hasOutrun whether the room runs on without its story, because real clients cannot wait
 * @property {boolean} isCommanding whether a command of this page is on its way
 * @property {boolean} isUnattended whether this page has sent the room nothing for a long time
 * @property {boolean} mayStart whether a story may begin by itself now
 */

/**
 * @typedef {object} State
 * @property {'following'|'requesting'|'leading'|'behind'|'holding'|'releasing'|'offline'} name
 * @property {number} id counts requests and stories. An input with another id is outdated
 * @property {Purpose} purpose of the latest request
 * @property {string} place of the page's own story
 * @property {boolean} isConfirmed whether the room has accepted that story
 * @property {boolean} isAway whether the room went on without this driver, who then starts no story before acting again
 */

/**
 * `answer` says what a request has come to. `failed` is a request or a message to the room that was refused or lost.
 * @typedef {{type: 'room', room: Room}
 *   | {type: 'request', purpose: Purpose, details?: any}
 *   | {type: 'answer', id: number, outcome: 'leading'|'behind'|'holding'|'nothing'|'lost', place: string}
 *   | {type: 'failed', id: number, isOffline: boolean}
 *   | {type: 'timeout'|'confirmed', id: number}
 *   | {type: 'ended'|'cancel'|'lead-again'}} Input
 */

/**
 * `mirror` shows the room's story in the player, and `drop` empties the player. `finish` lets go of the clock and leaves the
 * last sentence on screen, `release` leaves none. `overtaken` tells the viewer that the room went on for the sake of others,
 * and `lost` that an interrupted story cannot go on.
 * @typedef {{type: 'request', id: number, purpose: Purpose, details?: any}
 *   | {type: 'play'|'mirror'|'drop'|'finish'|'release'|'overtaken'|'lost'}} Effect
 */
/** @typedef {[State, Effect[]]} Result */

/** @type {State} */
export const START = {name: 'following', id: 0, purpose: 'upcoming', place: '', isConfirmed: false, isAway: false};

/** @param {State} state @param {Input} input @returns {Result} */
export function decide(state, input) {
  if ('id' in input && input.id !== state.id) return [state, []];
  switch (input.type) {
    case 'room':
      return onRoom(state, input.room);
    case 'request':
      return request({...state, isAway: false}, input.purpose, input.details);
    case 'answer':
      return onAnswer(state, input);
    case 'confirmed':
      return [{...state, isConfirmed: true}, []];
    case 'failed':
      if (isLookingOut(state)) return [become(state, 'following'), []];
      return input.isOffline ? [become(state, 'offline'), []] : giveUp(state);
    case 'timeout':
      return state.name === 'requesting' || state.name === 'holding' ? giveUp(state) : [state, []];
    case 'ended':
      return state.name === 'leading' ? [become(state, 'releasing'), [{type: 'finish'}]] : giveUp(state);
    case 'cancel':
      return giveUp(state);
    case 'lead-again':
      return [{...become(state, 'leading'), isAway: false}, []];
  }
}

/** @param {State} state @param {Room} room @returns {Result} */
function onRoom(state, room) {
  if (!room.isOnline) return [disconnect(state), []];
  switch (state.name) {
    case 'following':
      return follow(state, room);
    case 'releasing':
      return room.holder === 'self' || room.holder === 'former'
        ? [state, []]
        : follow(become(state, 'following'), room);
    case 'requesting':
      if (state.purpose !== 'upcoming') return [state, []];
      return room.holder === 'other' ? follow(become(state, 'following'), room) : [state, [{type: 'mirror'}]];
    case 'leading':
      return room.hasOutrun && room.holder === 'self' ? request(state, 'resume') : checkLead(state, room);
    case 'behind':
      return checkLead(state, {...room, hasFuture: true});
    case 'holding':
      return room.holder === 'former' ? giveUp(state) : [state, []];
    case 'offline':
      return room.holder === 'other' ? giveUp(state) : request(state, 'resume');
  }
}

/** A release can be lost with the connection, so it is not waited for. @param {State} state @returns {State} */
function disconnect(state) {
  if (state.name === 'leading' || state.name === 'behind') return become(state, 'offline');
  return state.name === 'releasing' ? become(state, 'following') : state;
}

/** @param {State} state @param {Room} room @returns {Result} */
function follow(state, {holder, isCommanding, mayStart}) {
  if (holder === 'former') return request(state, 'resume');
  if (holder === 'self')
    return isCommanding ? [state, [{type: 'drop'}]] : [become(state, 'releasing'), [{type: 'release'}]];
  if (holder === 'nobody' && mayStart && !state.isAway) return request(state, 'upcoming');
  return [state, [{type: 'mirror'}]];
}

/** A story ends when its future can no longer happen. @param {State} state @param {Room} room @returns {Result} */
function checkLead(state, room) {
  const hasLostClock = state.isConfirmed && room.holder !== 'self';
  if (room.place === state.place && room.hasFuture && !hasLostClock) return [state, []];
  const isAway = room.hasFuture && room.holder === 'nobody' && room.isUnattended;
  return [{...become(state, 'following'), isAway}, isAway ? [{type: 'drop'}, {type: 'overtaken'}] : [{type: 'drop'}]];
}

/** @param {State} state @param {Purpose} purpose @param {any} [details] @returns {Result} */
function request(state, purpose, details) {
  const next = {...become(state, 'requesting'), purpose};
  /** @type {Effect} */ const effect = {type: 'request', id: next.id, purpose, details};
  return [next, purpose === 'action' || purpose === 'leap' ? [{type: 'drop'}, effect] : [effect]];
}

/** @param {State} state @param {Extract<Input, {type: 'answer'}>} input @returns {Result} */
function onAnswer(state, {outcome, place}) {
  if (outcome === 'lost') return [become(state, 'releasing'), [{type: 'drop'}, {type: 'release'}, {type: 'lost'}]];
  if (outcome === 'nothing') return state.purpose === 'upcoming' ? [become(state, 'following'), []] : giveUp(state);
  return [{...state, name: outcome, place}, outcome === 'holding' ? [] : [{type: 'play'}]];
}

/** Leaves the page's own story or request, and lets the room go on. @param {State} state @returns {Result} */
function giveUp(state) {
  return isLookingOut(state)
    ? [become(state, 'following'), [{type: 'drop'}]]
    : [become(state, 'releasing'), [{type: 'drop'}, {type: 'release'}]];
}

/** Whether it only asks what is about to happen. The room's story stays on screen meanwhile. @param {State} state */
const isLookingOut = ({name, purpose}) => name === 'requesting' && purpose === 'upcoming';

/** Changes the state, which outdates all answers that are on their way.
 * @param {State} state @param {State['name']} name @returns {State} */
const become = (state, name) => ({...state, name, id: state.id + 1, isConfirmed: false});
