/**
 * A page's part in its room, as a state machine: `decide(state, input)` returns the next state and its effects, which
 * room-player.js carries out. It reads no clock, socket or DOM. The player (machine.js) decides which beat is on screen. This
 * machine decides where the beats come from.
 *
 * | state     | the page                                                                         |
 * |-----------|----------------------------------------------------------------------------------|
 * | following | shows a room that runs by itself, or another driver's story                      |
 * | opening   | leads, and waits for a look-ahead                                                |
 * | resting   | leads, and plays heartbeats from its look-ahead                                  |
 * | waiting   | waits for the beats of a story, or for the answer to a press (core/activity.js)  |
 * | telling   | plays a story from its look-ahead, and the room follows                          |
 * | behind    | plays a story from the past, because the room cannot wait. Other pages follow it |
 * | offline   | has lost the connection in its own story, and keeps the position                 |
 */

/** What is requested: a look-ahead to `rest` on; the story that is `due` in one; the same, which a lesson or a class has asked for
 * as `upcoming`; the story of an `action`; to `resume` an interrupted one; or a `leap` in time.
 * @typedef {'rest'|'due'|'upcoming'|'action'|'resume'|'leap'} Purpose */

/**
 * What the page knows of its room.
 * @typedef {object} Room
 * @property {string} place the branch and the services on stage. A story and a look-ahead belong to one place
 * @property {boolean} isOnline
 * @property {boolean} isLed whether the branch waits for this page
 * @property {'nobody'|'self'|'former'|'other'} holder of the room's story. `former` is this tab before a reload, a reconnect
 *   or a restart of the server
 * @property {boolean} hasFuture whether the page's look-ahead still holds: no other command has come
 * @property {boolean} hasOutrun whether the room runs on without its story, because real clients cannot wait
 * @property {boolean} isPressing whether a press of this page is on its way
 * @property {boolean} isHeard whether the room has answered all that this page has told it of a story
 * @property {boolean} isUnattended whether this page has sent the room nothing for a long time
 * @property {Purpose|''} wanted what the page would request now, if it had no story
 */

/**
 * @typedef {object} State
 * @property {'following'|'opening'|'resting'|'waiting'|'telling'|'behind'|'offline'} name
 * @property {number} id counts requests and stories. An input with another id is outdated
 * @property {Purpose} purpose of the latest request
 * @property {string} place of the page's own story or look-ahead
 * @property {boolean} isConfirmed whether the room has accepted that story
 */

/**
 * `answer` says what a request has come to. `failed` is a request or a message to the room that was refused or lost.
 * @typedef {{type: 'room', room: Room}
 *   | {type: 'request', purpose: Purpose, details?: any}
 *   | {type: 'answer', id: number, outcome: 'telling'|'behind'|'resting'|'nothing'|'lost', place: string}
 *   | {type: 'failed', id: number, isOffline: boolean}
 *   | {type: 'timeout'|'confirmed', id: number}
 *   | {type: 'ended'|'cancel'|'tell-again'}} Input
 */

/**
 * `play` begins an answer's story, and `announce` tells it to a room that does not know it. `mirror` shows the room's story in
 * the player, `drop` empties the player, and `forget` discards only the look-ahead. `finish` ends the room's story and leaves its
 * last sentence, `release` leaves none. `overtaken` tells the viewer that the room went on for the sake of others, and `lost`
 * that an interrupted story cannot go on.
 * @typedef {{type: 'request', id: number, purpose: Purpose, details?: any}
 *   | {type: 'play'|'announce'|'mirror'|'drop'|'forget'|'finish'|'release'|'overtaken'|'lost'}} Effect
 */
/** @typedef {[State, Effect[]]} Result */

/** @type {State} */
export const START = {name: 'following', id: 0, purpose: 'rest', place: '', isConfirmed: false};

/** @param {State} state @param {Input} input @returns {Result} */
export function decide(state, input) {
  if ('id' in input && input.id !== state.id) return [state, []];
  switch (input.type) {
    case 'room':
      return onRoom(state, input.room);
    case 'request':
      return request(state, input.purpose, input.details);
    case 'answer':
      return onAnswer(state, input);
    case 'confirmed':
      return [{...state, isConfirmed: true}, []];
    case 'failed':
      return input.isOffline && !isBetweenStories(state) ? [become(state, 'offline'), []] : giveUp(state);
    case 'timeout':
      return state.name === 'waiting' || state.name === 'opening' ? giveUp(state) : [state, []];
    case 'ended':
      return state.name === 'telling' ? [become(state, 'resting'), [{type: 'finish'}]] : giveUp(state);
    case 'cancel':
      return [become(state, 'following'), [{type: 'drop'}, {type: 'release'}]];
    case 'tell-again':
      return [become(state, 'telling'), []];
  }
}

/** @param {State} state @param {Room} room @returns {Result} */
function onRoom(state, room) {
  if (state.name === 'waiting') return [state, []];
  if (!room.isOnline) return [disconnect(state), []];
  switch (state.name) {
    case 'following':
      return goOn(state, room);
    case 'opening':
      return room.holder === 'other' ? goOn(become(state, 'following'), room) : [state, keepUp(room)];
    case 'resting':
      if (room.place !== state.place || !room.hasFuture)
        return after([{type: 'forget'}], goOn(become(state, 'following'), room));
      return goOn(
        room.isPressing || (room.isLed && room.holder !== 'other') ? state : become(state, 'following'),
        room,
      );
    case 'telling':
      return room.hasOutrun && room.holder === 'self' ? request(state, 'resume') : checkStory(state, room);
    case 'behind':
      return checkStory(state, {...room, hasFuture: true});
    case 'offline':
      return room.holder === 'other' ? giveUp(state) : request(state, 'resume');
  }
}

/** @param {State} state @returns {State} */
function disconnect(state) {
  if (state.name === 'following' || state.name === 'offline') return state;
  return become(state, isBetweenStories(state) ? 'following' : 'offline');
}

/** Without a story of its own, the page requests what it wants, unless a press is about to change that.
 * @param {State} state @param {Room} room @returns {Result} */
function goOn(state, room) {
  if (room.isPressing) return [state, []];
  if (room.holder === 'former') return room.isHeard ? request(state, 'resume') : [state, []];
  return room.wanted && room.holder !== 'other' ? request(state, room.wanted) : [state, keepUp(room)];
}

/** Shows the room's story, or ends one that this page no longer tells. @param {Room} room @returns {Effect[]} */
function keepUp({isPressing, isHeard, holder}) {
  if (isPressing || !isHeard) return [];
  return [{type: holder === 'self' ? 'release' : 'mirror'}];
}

/** A story ends when its future can no longer happen. @param {State} state @param {Room} room @returns {Result} */
function checkStory(state, room) {
  const isPossible = room.place === state.place && room.hasFuture;
  if (isPossible && (!state.isConfirmed || room.holder === 'self')) return [state, []];
  if (isPossible && room.holder === 'former') return [{...state, isConfirmed: false}, [{type: 'announce'}]];
  const isOvertaken = room.hasFuture && room.holder === 'nobody' && room.isUnattended;
  /** @type {Effect[]} */ const effects = isOvertaken ? [{type: 'drop'}, {type: 'overtaken'}] : [{type: 'drop'}];
  return after(
    effects,
    goOn(become(state, 'following'), {...room, holder: room.holder === 'former' ? 'nobody' : room.holder}),
  );
}

/** @param {State} state @param {Purpose} purpose @param {any} [details] @returns {Result} */
function request(state, purpose, details) {
  const next = {...become(state, purpose === 'rest' || purpose === 'upcoming' ? 'opening' : 'waiting'), purpose};
  /** @type {Effect} */ const effect = {type: 'request', id: next.id, purpose, details};
  return [next, purpose === 'action' ? [{type: 'drop'}, effect] : [effect]];
}

/** @param {State} state @param {Extract<Input, {type: 'answer'}>} input @returns {Result} */
function onAnswer(state, {outcome, place}) {
  if (outcome === 'lost') return after([{type: 'lost'}], giveUp(state));
  if (outcome === 'nothing') return giveUp(state);
  return [{...state, name: outcome, place}, [{type: 'play'}]];
}

/** Leaves the page's own story or request. The last sentence of the story before stays. @param {State} state @returns {Result} */
const giveUp = state => [
  become(state, 'following'),
  isBetweenStories(state) ? [] : [{type: 'drop'}, {type: 'release'}],
];

/** @param {State} state */
const isBetweenStories = ({name, purpose}) =>
  name === 'opening' || name === 'resting' || (name === 'waiting' && purpose === 'due');

/** @param {Effect[]} first @param {Result} result @returns {Result} */
const after = (first, [state, effects]) => [state, [...first, ...effects]];

/** Changes the state, which outdates all answers that are on their way.
 * @param {State} state @param {State['name']} name @returns {State} */
const become = (state, name) => ({...state, name, id: state.id + 1, isConfirmed: false});
