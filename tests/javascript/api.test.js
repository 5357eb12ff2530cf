import assert from 'node:assert/strict';
import {test} from 'node:test';
import {answered, sentenceOf} from '../../static/js/core/api.js';
import {Unreadable} from '../../static/js/core/unreadable.js';

const i18n = {t: (key, params = {}) => [key, ...Object.values(params)].join(' ')};
const sentenceFor = (status, body) => answered(new Response(body, {status})).catch(error => sentenceOf(error, i18n));

test('a server that has answered is never called unreachable', async () => {
  for (const status of [400, 403, 413, 429, 500])
    assert.equal(await sentenceFor(status, '<html>'), `errors.http ${status}`);
  assert.equal(await sentenceFor(503, '{"code": "too-busy", "message": "Busy."}'), 'Busy.');
  assert.equal(sentenceOf(new Unreadable('file-binary', {path: 'a'}), i18n), 'errors.file-binary a');
});

test('it is unreachable if nothing answers, or a proxy in its place', async () => {
  assert.equal(sentenceOf(new TypeError('Failed to fetch'), i18n), 'home.unreachable');
  assert.equal(await sentenceFor(502, '<html>'), 'home.unreachable');
});
