/** Links and files that a page writes or reads. */

import assert from 'node:assert/strict';
import {test} from 'node:test';

import {server} from './blank-page.js';
import {emptyStorages} from './storages.js';

const {BASE} = await import('../../static/js/core/base.js');
const {momentIn, momentUrl, packJournal, packedIn, unpackJournal} = await import('../../static/js/core/link.js');
const {keepToken, makeRoom} = await import('../../static/js/core/rooms.js');
const {pickedFile, readTextFile} = await import('../../static/js/core/textfile.js');
const {withoutForbidden} = await import('../../static/js/core/xml-text.js');
const {keepText, keptText, sourceIn} = await import('../../static/js/learn/practice/kept.js');
const {Turns, isRefusal} = await import('../../static/js/learn/shop/turns.js');
const workbench = await import('../../static/js/learn/workbench/link.js');

test('the link to an earlier moment has only the commands before it', async () => {
  const journal = {
    seq: 30,
    time: 900,
    commands: [
      [9, 'crash n1'],
      [10, 'heal'],
    ],
  };
  const linkTo = async it => momentUrl('/site', await packJournal(JSON.stringify(it)), '?show=raft');
  const link = await linkTo(journal);
  const [page, hash] = (await momentIn(link, {seq: 10, time: 99.6})).split('#');
  assert.deepEqual(
    [page, JSON.parse(await unpackJournal(packedIn(hash)))],
    ['/site/open?show=raft', {seq: 10, time: 100, commands: [[9, 'crash n1']]}],
  );
  for (const [address, seq] of [
    [link, 30],
    [await linkTo({...journal, seed: 10 ** 15}), 10],
    ['/open#j=cut', 10],
    ['/live', 10],
  ])
    assert.equal(await momentIn(address, {seq, time: 0}), address);
  assert.equal(await momentIn('/open?scenario=a&at=9', {seq: 1, time: 1500.2}), '/open?scenario=a&at=0.001501');
});

test("a workbench's link gives back its code, and one without code or run is damaged", async () => {
  const sent = {name: 'mine', source: '# 共识 ~~~???', scenario: '', texts: {}, begun: {}};
  const link = await workbench.pack(sent);
  assert.match(link, /^#code=[\w-]+$/);
  assert.deepEqual([await workbench.unpack(link), await workbench.unpack('#lab=raft')], [sent, null]);
  for (const lacking of [{source: 1}, {begun: null}])
    await assert.rejects(workbench.unpack(await workbench.pack({...sent, ...lacking})));
});

test("one's own question comes from a link, which goes as soon as a text is kept", () => {
  assert.deepEqual(['play=1', 'own=', 'own=a+b', 'own=a&board={"n":1}', 'board={"n'].map(sourceIn), [
    null,
    {text: ''},
    {text: 'a b'},
    {draft: {n: 1}},
    {text: '{"n'},
  ]);
  for (const [hash, address] of [
    ['#help', undefined],
    ['#own=a', '/page?lang=zh'],
  ]) {
    Object.assign(location, {hash, search: '?lang=zh'});
    keepText(hash);
    assert.deepEqual([keptText(), history.address], [hash, address]);
  }
});

test("a room's link carries the driver's token only if the browser cannot keep it", () => {
  const made = {id: 'r1', url: '/rooms/r1', token: 'a+b'};
  assert.deepEqual([keepToken(made), localStorage.getItem('quorumscope.driver.r1')], [made, 'a+b']);
  localStorage.setItem = () => assert.fail('full');
  assert.equal(keepToken(made).url, '/rooms/r1#driver=a%2Bb');
  emptyStorages();
});

test('a room that a full server refuses is made on the device, unless it needs the server', async () => {
  for (const [code, what, isHere] of [
    ['too-many-rooms', {protocol: 'raft'}, true],
    ['too-many-rooms', {protocol: 'minefield'}, true],
    ['too-many-rooms', {protocol: 'mine'}, false],
    ['too-many-rooms', {zookeeper: true}, false],
    ['bad-config', {protocol: 'raft'}, false],
  ]) {
    server.answer = (_, body) =>
      body ? Response.json({code}, {status: 429}) : [{name: 'raft'}, {name: 'mine', own: true}];
    const onDevice = `${BASE}/rooms/#${new URLSearchParams({make: JSON.stringify(what)})}`;
    assert.equal(await makeRoom(what).catch(error => error.code), isHere ? onDevice : code);
  }
});

test('a picked file is read whole in the encoding of its beginning, or refused with the reason', async () => {
  const file = new File(['a'.repeat(201_000), new Uint8Array([0xd6, 0xd0])], 'list.csv');
  for (const [answer, expected] of [
    [{encoding: 'gbk'}, 'a中'],
    [{encoding: 'utf-8'}, 'file-encoding'],
    [{encoding: null}, 'file-binary'],
    [new Response('', {status: 502}), 'file-unopened'],
  ]) {
    server.answer = (_, {data}) => atob(data).length === 201_000 && answer;
    assert.equal(
      await readTextFile(file).then(
        text => text.slice(-2),
        error => error.code,
      ),
      expected,
    );
  }
  const target = {files: [file], value: 'list.csv'};
  assert.deepEqual([pickedFile({target}), target.value], [file, '']);
});

test('text for XML loses control characters and lone surrogates, and nothing else', () =>
  assert.equal(withoutForbidden('\0\t\n\v\r\x1f \ud800中😀\ufffd\ufffe'), '\t\n\r 中😀\ufffd'));

test("a shop's turn is fetched once, and again after a failure; a busy server has not refused", async () => {
  const turns = new Turns({'/given': 'given'});
  for (const [status, code, isFinal] of [
    [429, '', false],
    [500, '', false],
    [500, 'program', true],
    [404, '', true],
  ]) {
    server.answer = () => Response.json({code}, {status});
    assert.equal(await turns.get('/turn').catch(isRefusal), isFinal);
  }
  const answers = ['first', 'second'];
  server.answer = () => answers.shift();
  assert.deepEqual(
    [await turns.get('/turn'), await turns.get('/turn'), await turns.get('/given')],
    ['first', 'first', 'given'],
  );
});
