/** What a frame of *Details* shows in a story, with the switch, and in a lesson. */

import './document.js';
import assert from 'node:assert/strict';
import {test} from 'node:test';
import {endOf} from '../../static/js/figure/stage/effects.js';
import {shotOf} from '../../static/js/figure/stage/shot.js';

const BEAT = {subject: ['n2', 'c1'], message: 7};
const VIEW = {nodes: {n2: {}, c1: {client: true}}, network: {}};

const room = ({beat, isQuiet = true, direction} = {}) => ({
  lens: {service: 'kafka'},
  layers: {isQuiet},
  narrator: {narrationOf: () => beat},
  store: {},
  direction,
});

test('the switch changes which messages are shown, and nothing else', () => {
  const [usual, all] = [true, false].map(isQuiet => shotOf(room({beat: BEAT, isQuiet}), {view: VIEW, time: 5}));
  assert.deepEqual([usual.traffic, usual.restsAt], ['wave', 5]);
  assert.deepEqual(all, {...usual, traffic: 'all', restsAt: undefined});
});

test('a sentence lights its subject and seats its client, but nobody is lit while time stands', () => {
  const {lit, seated} = shotOf(room({beat: BEAT}), {view: VIEW});
  assert.deepEqual([lit, seated], [['n2', 'c1'], ['c1']]);
  assert.equal(shotOf({...room({beat: BEAT}), hands: {mode: 'arranging'}}, {view: VIEW}).lit, null);
});

test('all messages have words between stories, and where one delivers them by hand', () => {
  const traffic = (beat, network) => shotOf(room({beat}), {view: {...VIEW, network}}).traffic;
  assert.deepEqual([traffic(undefined, {}), traffic(BEAT, {manual: true})], ['news', 'news']);
});

test('a lesson’s open question keeps more messages than its step', () => {
  const traffic = isAsked => shotOf(room({direction: {focus: [], since: 0, isAsked}})).traffic;
  assert.deepEqual([traffic(false), traffic(true)], ['step', 'question']);
});

test('the worded message is found after it has arrived, and not before', () => {
  const events = [{seq: 9, kind: 'deliver', body: [7]}];
  const ctx = {shot: {message: 7}, store: {range: (from, to) => events.filter(({seq}) => seq >= from && seq <= to)}};
  const at = (seq, messages) => endOf(ctx, {seq, view: {messages}});
  assert.deepEqual([at(5, {}), at(8, {7: {}}), at(12, {})], [undefined, undefined, events[0]]);
});
