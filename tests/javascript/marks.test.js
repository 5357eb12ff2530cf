/** What a client was told, and where timers' targets stand in *Details*. */

import assert from 'node:assert/strict';
import test from 'node:test';
import {catalogue} from '../judge/theatre.js';
import {I18n} from '../../static/js/core/i18n.js';
import {distanceTo} from '../../static/js/figure/stage/labels.js';
import {layout} from '../../static/js/figure/stage/layout.js';
import {timerSpot} from '../../static/js/figure/stage/timer-spots.js';
import {askedOfService, askedOfZooKeeper} from '../../static/js/lenses/shared/asked.js';
import {baseLens} from '../../static/js/lenses/base.js';

const i18n = new I18n('en', {load: async () => catalogue('en')});
await i18n.ready();

const said = asked => asked && [asked.request[0][0].text, asked.answer[0][0].text, asked.outcome].join(' | ');
const lens = {...baseLens('2pc', {}), refuses: result => result === 'aborted'};
const after = answer => said(askedOfService(lens, {answers: [answer]}, {rules: [['answered', {}]]}, i18n));

test('a client is confirmed, refused, or given a value', () => {
  const transfer = {op: 'transfer', key: '', value: '-1000'};
  assert.equal(after({...transfer, result: 'committed'}), 'transfer 1000 | confirmed | confirmed');
  assert.equal(after({...transfer, result: 'aborted'}), 'transfer 1000 | refused | refused');
  assert.equal(after({op: 'propose', value: 'red', result: 'purple'}), 'asks for red | told purple | refused');
  assert.equal(after({op: 'get', key: 'x', result: '7'}), 'read x | got 7 | confirmed');
  assert.equal(after({op: 'get', key: 'x', result: null}), 'read x | no value | confirmed');
});

test('an answer ends with the next action, but waiting does not', () => {
  const put = {op: 'put', key: 'x', value: '8'};
  assert.equal(askedOfService(lens, {answers: [put]}, {rules: []}, i18n), null);
  assert.equal(said(askedOfService(lens, {pending: put}, {rules: []}, i18n)), 'write x=8 | waiting | waiting');
});

test('a client of ZooKeeper that has lost its connection was not refused', () => {
  const request = 'create /a';
  const asks = ['client-asks', {request}];
  const of = (state, ...rules) => said(askedOfZooKeeper(state, {rules, before: {}}, i18n));
  assert.equal(of({unsent: [{xid: 1, operation: {op: 'create', path: '/a'}}]}, asks), 'create /a | waiting | waiting');
  assert.equal(of({}, asks, ['answer-to', {request, error: 'OK'}]), 'create /a | confirmed | confirmed');
  assert.equal(of({}, asks, ['answer-to', {request, error: 'NODEEXISTS'}]), 'create /a | refused | refused');
  assert.equal(of({}, asks, ['server-silent', {}]), 'create /a | no answer | unknown');
  assert.equal(of({}, asks, ['answer-to', {request: 'setWatches', error: 'OK'}]), 'create /a | no answer | unknown');
  assert.equal(of({}, ['server-silent', {}]), null);
  const before = {requests: [{xid: 1, operation: {op: 'create', path: '/a'}}]};
  assert.equal(said(askedOfZooKeeper({}, {rules: [], before}, i18n)), 'create /a | no answer | unknown');
});

const RINGS = {laptop: [{w: 820, h: 470}, 12, 20], phone: [{w: 390, h: 250}, 8, 15], wall: [{w: 1150, h: 900}, 12, 30]};
for (const [name, [frame, top, type]] of Object.entries(RINGS))
  for (const count of [3, 5]) {
    const ids = Array.from({length: count}, (_, i) => `n${i + 1}`);
    const box = layout(frame.w, frame.h, ids, ['c1'], {top, type, alone: false});

    test(`timers' targets cover no label: ${name}, ${count} nodes`, () => {
      const areas = Object.values({...box.nodes, ...box.clients}).map(({label}) => label);
      for (const id of ids)
        assert.ok(
          areas.every(area => distanceTo(timerSpot(box, id), area) >= 12),
          id,
        );
    });

    test(`timers' targets lie on no link of their server: ${name}, ${count} nodes`, () => {
      for (const id of ids)
        for (const other of ids.filter(it => it !== id)) {
          const [from, to, spot] = [box.nodes[id], box.nodes[other], timerSpot(box, id)];
          const length = Math.hypot(to.x - from.x, to.y - from.y);
          const [ux, uy, dx, dy] = [
            (to.x - from.x) / length,
            (to.y - from.y) / length,
            spot.x - from.x,
            spot.y - from.y,
          ];
          assert.ok(dx * ux + dy * uy < 0 || Math.abs(dx * uy - dy * ux) >= 16, `${id} to ${other}`);
        }
    });
  }
