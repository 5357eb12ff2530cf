/** A page's part in its room's story, rule by rule. */

import assert from 'node:assert/strict';
import test from 'node:test';

import {START, decide} from '../../static/js/figure/story/session.js';
import {chooser} from './chooser.js';

const CALM = {
  place: 'here',
  isOnline: true,
  holder: 'nobody',
  hasFuture: true,
  hasOutrun: false,
  isCommanding: false,
  isUnattended: false,
  mayStart: false,
};
const room = more => ({type: 'room', room: {...CALM, ...more}});
const request = purpose => ({type: 'request', purpose});
/** An input with `id: null` gets the id of the state that it meets. */
const answer = outcome => ({type: 'answer', id: null, outcome, place: 'here'});
const failed = isOffline => ({type: 'failed', id: null, isOffline});
const [CONFIRMED, TIMEOUT] = ['confirmed', 'timeout'].map(type => ({type, id: null}));
const [ENDED, CANCEL] = [{type: 'ended'}, {type: 'cancel'}];
const OFFLINE = room({isOnline: false});
const LEADING = [request('action'), answer('leading'), CONFIRMED];

const step = (state, input) => decide(state, input.id === null ? {...input, id: state.id} : input);

/** The name of the state after these inputs, and the effects of the last. */
function after(...inputs) {
  const [state, effects] = inputs.flat().reduce(([before], input) => step(before, input), [START, []]);
  return [state.name, ...effects.map(({type, purpose}) => purpose ?? type)].join(' ');
}

test("a follower shows the room's story", () => {
  assert.equal(after(room()), 'following mirror');
  assert.equal(after(room({holder: 'other', mayStart: true})), 'following mirror');
});

test('an action drops the story before, and plays its own', () => {
  assert.equal(after(LEADING, request('action')), 'requesting drop action');
  assert.equal(after(request('action'), answer('leading')), 'leading play');
  assert.equal(after(request('action'), answer('behind')), 'behind play');
});

test('an outdated answer, failure or time-out changes nothing', () => {
  for (const input of [answer('leading'), failed(false), TIMEOUT])
    assert.equal(after(request('action'), request('action'), {...input, id: 1}), 'requesting');
});

test('a request that comes to nothing lets go of the clock', () => {
  for (const input of [answer('nothing'), failed(false), TIMEOUT, CANCEL])
    assert.equal(after(request('action'), input), 'releasing drop release');
});

test("looking out keeps the room's story on screen, whatever comes of it", () => {
  const looking = room({mayStart: true});
  assert.equal(after(looking), 'requesting upcoming');
  assert.equal(after(looking, room()), 'requesting mirror');
  assert.equal(after(looking, room({holder: 'other'})), 'following mirror');
  for (const input of [answer('nothing'), failed(true), failed(false)])
    assert.equal(after(looking, input), 'following');
});

test('a story does not lose a clock that the room has not given it yet', () => {
  assert.equal(after(request('upcoming'), answer('leading'), room()), 'leading');
  assert.equal(after(LEADING, room({holder: 'self'}), TIMEOUT), 'leading');
});

test('a story ends with its future, its place or its clock', () => {
  for (const change of [{hasFuture: false}, {place: 'there'}, {holder: 'other'}, {holder: 'nobody'}])
    assert.equal(after(LEADING, room({holder: 'self', ...change})), 'following drop');
});

test('a story that has been read lets go, and waits for the room to confirm that', () => {
  assert.equal(after(LEADING, ENDED), 'releasing finish');
  assert.equal(after(LEADING, ENDED, room({holder: 'self'})), 'releasing');
  assert.equal(after(LEADING, ENDED, room()), 'following mirror');
  assert.equal(after(LEADING, ENDED, room(), {type: 'lead-again'}), 'leading');
});

test('an absent driver is told, and starts no story before acting again', () => {
  const overtaken = [...LEADING, room({isUnattended: true})];
  assert.equal(after(overtaken), 'following drop overtaken');
  assert.equal(after(overtaken, room({mayStart: true})), 'following mirror');
  assert.equal(after(overtaken, LEADING, ENDED, room({mayStart: true})), 'requesting upcoming');
});

test('a lost connection keeps the story, unless another driver has taken the clock', () => {
  assert.equal(after(LEADING, OFFLINE), 'offline');
  assert.equal(after(LEADING, failed(true)), 'offline');
  for (const holder of ['former', 'nobody']) assert.equal(after(LEADING, OFFLINE, room({holder})), 'requesting resume');
  assert.equal(after(LEADING, OFFLINE, room({holder: 'other'}), room({holder: 'other'})), 'following mirror');
});

test('a story that cannot be resumed lets go, and says so', () =>
  assert.equal(after(LEADING, OFFLINE, room(), answer('lost')), 'releasing drop release lost'));

test('a reloaded page resumes its story', () => assert.equal(after(room({holder: 'former'})), 'requesting resume'));

test('a clock that is held without a story is let go, unless a command is on its way', () => {
  assert.equal(after(room({holder: 'self'})), 'releasing release');
  assert.equal(after(room({holder: 'self', isCommanding: true})), 'following drop');
});

test('a release is sent once, and decided again after a lost connection', () => {
  const releasing = [room({holder: 'former'}), answer('nothing')];
  assert.equal(after(releasing, room({holder: 'former'})), 'releasing');
  assert.equal(after(releasing, OFFLINE, room({holder: 'former'})), 'requesting resume');
});

test('a leap holds the clock until a time-out or a lost connection', () => {
  const holding = [request('leap'), answer('holding')];
  assert.equal(after(holding, room({holder: 'self'})), 'holding');
  for (const input of [TIMEOUT, room({holder: 'former'})])
    assert.equal(after(holding, input), 'releasing drop release');
});

test('a story from the past needs no future, and ends with its place or its followers', () => {
  const behind = [request('action'), answer('behind'), CONFIRMED];
  const outrun = {holder: 'self', hasFuture: false, hasOutrun: true};
  assert.equal(after(behind, room(outrun)), 'behind');
  assert.equal(after(behind, ENDED), 'releasing drop release');
  assert.equal(after(behind, OFFLINE), 'offline');
  for (const more of [{holder: 'other'}, {place: 'there'}])
    assert.equal(after(behind, room({...outrun, ...more})), 'following drop');
  assert.match(after(LEADING, room(outrun)), /^requesting/);
});

test('after random inputs, only a request is played, and a free room leads back to following', () => {
  for (let seed = 1; seed <= 300; seed++) {
    const choose = chooser(seed);
    const flag = () => choose([true, true, false]);
    let state = START;
    for (let count = choose([5, 12, 40]); count > 0; count--) {
      const holder = choose(['nobody', 'self', 'former', 'other']);
      const seen = room({holder, isOnline: flag(), hasFuture: flag(), isUnattended: flag(), mayStart: flag()});
      const late = {...answer('leading'), id: state.id - 1};
      const awaited = state.name === 'requesting' ? [answer(choose(['leading', 'behind', 'holding', 'nothing']))] : [];
      const asked = request(choose(['action', 'upcoming', 'resume', 'leap']));
      const input = choose([
        seen,
        seen,
        late,
        asked,
        ...awaited,
        ...awaited,
        failed(flag()),
        CONFIRMED,
        TIMEOUT,
        CANCEL,
      ]);
      const [next, effects] = step(Object.freeze(state), input);
      const has = type => effects.some(effect => effect.type === type);
      assert.ok(!has('play') || awaited.includes(input), `seed ${seed}`);
      assert.ok(next.name === state.name || next.id > state.id || awaited.includes(input), `seed ${seed}`);
      assert.ok(!has('request') || next.name === 'requesting', `seed ${seed}`);
      state = next;
    }
    const free = room({place: 'there'});
    for (const input of [free, TIMEOUT, free]) [state] = step(state, input);
    assert.equal(state.name, 'following', `seed ${seed}`);
  }
});
