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
  isLed: true,
  isPressing: false,
  isHeard: true,
  isUnattended: false,
  wanted: '',
};
const room = more => ({type: 'room', room: {...CALM, ...more}});
const request = purpose => ({type: 'request', purpose});
/** An input with `id: null` gets the id of the state that it meets. */
const answer = outcome => ({type: 'answer', id: null, outcome, place: 'here'});
const failed = isOffline => ({type: 'failed', id: null, isOffline});
const [CONFIRMED, TIMEOUT] = ['confirmed', 'timeout'].map(type => ({type, id: null}));
const [ENDED, CANCEL] = [{type: 'ended'}, {type: 'cancel'}];
const OFFLINE = room({isOnline: false});
const TELLING = [request('action'), answer('telling'), CONFIRMED];
const RESTING = [room({wanted: 'rest'}), answer('resting')];

const step = (state, input) => decide(state, input.id === null ? {...input, id: state.id} : input);

/** The name of the state after these inputs, and the effects of the last. */
function after(...inputs) {
  const [state, effects] = inputs.flat().reduce(([before], input) => step(before, input), [START, []]);
  return [state.name, ...effects.map(({type, purpose}) => purpose ?? type)].join(' ');
}

test("a follower shows the room's story", () => {
  assert.equal(after(room()), 'following mirror');
  assert.equal(after(room({holder: 'other', wanted: 'rest'})), 'following mirror');
});

test('a page that leads opens with a look-ahead, and rests on it', () => {
  assert.equal(after(room({wanted: 'rest'})), 'opening rest');
  assert.equal(after(RESTING), 'resting play');
  assert.equal(after(RESTING, room()), 'resting mirror');
  assert.equal(after(RESTING, room({wanted: 'due'})), 'waiting due');
});

test('a rest ends with its look-ahead, its place or the lead', () => {
  for (const change of [{hasFuture: false}, {place: 'there'}])
    assert.equal(after(RESTING, room({...change, wanted: 'rest'})), 'opening forget rest');
  for (const change of [{isLed: false}, {holder: 'other'}])
    assert.equal(after(RESTING, room(change)), 'following mirror');
  assert.equal(after(RESTING, OFFLINE), 'following');
});

test('while a press is on its way, nothing begins by itself', () => {
  const pressing = {isPressing: true, wanted: 'rest', holder: 'self'};
  assert.equal(after(room(pressing)), 'following');
  assert.equal(after(RESTING, room({...pressing, isLed: false})), 'resting');
  assert.equal(after(TELLING, room({...pressing, place: 'there'})), 'following drop');
});

test('an action drops the story before, and plays its own', () => {
  assert.equal(after(TELLING, request('action')), 'waiting drop action');
  assert.equal(after(request('action'), answer('telling')), 'telling play');
  assert.equal(after(request('action'), answer('behind')), 'behind play');
});

test('an outdated answer, failure or time-out changes nothing', () => {
  for (const input of [answer('telling'), failed(false), TIMEOUT])
    assert.equal(after(request('action'), request('action'), {...input, id: 1}), 'waiting');
});

test("a request that comes to nothing ends the room's story, unless it is one between two stories", () => {
  for (const input of [answer('nothing'), failed(false), TIMEOUT]) {
    assert.equal(after(request('action'), input), 'following drop release');
    for (const purpose of ['rest', 'due', 'upcoming']) assert.equal(after(request(purpose), input), 'following');
  }
});

test('a story does not lose a clock that the room has not given it yet', () => {
  assert.equal(after(request('upcoming'), answer('telling'), room()), 'telling');
  assert.equal(after(TELLING, room({holder: 'self'}), TIMEOUT), 'telling');
});

test('a story ends with its future, its place or its clock', () => {
  for (const change of [{hasFuture: false}, {place: 'there'}])
    assert.equal(after(TELLING, room({holder: 'self', ...change})), 'following drop release');
  for (const holder of ['other', 'nobody']) assert.equal(after(TELLING, room({holder})), 'following drop mirror');
});

test("a story goes on in the room that has taken its recording's place", () => {
  assert.equal(after(TELLING, room({holder: 'former'})), 'telling announce');
  assert.equal(after(TELLING, room({holder: 'former'}), room({holder: 'former'})), 'telling');
});

test('after a story the page rests, and ignores what the room says until that has heard of the end', () => {
  assert.equal(after(TELLING, ENDED), 'resting finish');
  assert.equal(after(TELLING, ENDED, room({holder: 'self', isHeard: false})), 'resting');
  assert.equal(after(TELLING, ENDED, room(), {type: 'tell-again'}), 'telling');
});

test('an absent driver is told', () =>
  assert.equal(after(TELLING, room({isUnattended: true})), 'following drop overtaken mirror'));

test('a lost connection keeps the story, unless another driver has taken the clock', () => {
  assert.equal(after(TELLING, OFFLINE), 'offline');
  assert.equal(after(TELLING, failed(true)), 'offline');
  for (const holder of ['former', 'nobody']) assert.equal(after(TELLING, OFFLINE, room({holder})), 'waiting resume');
  assert.equal(after(TELLING, OFFLINE, room({holder: 'other'}), room({holder: 'other'})), 'following mirror');
});

test('a story that cannot be resumed ends, and the page says so', () =>
  assert.equal(after(TELLING, OFFLINE, room(), answer('lost')), 'following lost drop release'));

test('a reloaded page resumes its story, but not while its release is on its way', () => {
  assert.equal(after(room({holder: 'former'})), 'waiting resume');
  assert.equal(after(room({holder: 'former', isHeard: false})), 'following');
});

test('a story from the past needs no future, and ends with its place or its followers', () => {
  const behind = [request('action'), answer('behind'), CONFIRMED];
  const outrun = {holder: 'self', hasFuture: false, hasOutrun: true};
  assert.equal(after(behind, room(outrun)), 'behind');
  assert.equal(after(behind, ENDED), 'following drop release');
  assert.equal(after(behind, OFFLINE), 'offline');
  for (const more of [{holder: 'other'}, {place: 'there'}])
    assert.match(after(behind, room({...outrun, ...more})), /^following drop/);
  assert.equal(after(TELLING, room(outrun)), 'waiting resume');
});

const isRequesting = ({name}) => name === 'opening' || name === 'waiting';

test('after random inputs, only a request is played, and a free room leads back to following', () => {
  for (let seed = 1; seed <= 300; seed++) {
    const choose = chooser(seed);
    const flag = () => choose([true, true, false]);
    let state = START;
    for (let count = choose([5, 12, 40]); count > 0; count--) {
      const holder = choose(['nobody', 'self', 'former', 'other']);
      const seen = room({
        holder,
        isOnline: flag(),
        hasFuture: flag(),
        isUnattended: flag(),
        isPressing: !flag(),
        wanted: choose(['', 'rest', 'due']),
      });
      const late = {...answer('telling'), id: state.id - 1};
      const awaited = isRequesting(state) ? [answer(choose(['telling', 'behind', 'resting', 'nothing']))] : [];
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
      assert.ok(!has('request') || isRequesting(next), `seed ${seed}`);
      state = next;
    }
    const free = room({place: 'there'});
    for (const input of [free, TIMEOUT, free]) [state] = step(state, input);
    assert.equal(state.name, 'following', `seed ${seed}`);
  }
});
