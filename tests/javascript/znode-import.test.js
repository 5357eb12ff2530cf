/** How an import reads a file, what it does with each znode, and which request it makes. */

import assert from 'node:assert/strict';
import {test} from 'node:test';

import './document.js';

const load = name => import(`../../static/js/room/zookeeper/import-${name}.js`);
const {readBackup} = await load('formats');
const {planImport, wantedZnodes} = await load('plan');
const {firstConflict, importRequest} = await load('request');
const {fetchTree} = await load('tree');

const acl = (perms, scheme = 'world', id = 'anyone') => [{perms, scheme, id}];
const [OPEN, READ, ALICE, MASKED] = [acl(31), acl(1), acl(31, 'digest', 'alice:hash'), acl(31, 'digest', 'alice:x')];
const EPHEMERAL = {kind: 'ephemeral'};

/** Znodes by path, each given as its text or as some fields. */
const rows = znodes =>
  Object.entries(znodes).map(([path, it]) => ({
    path,
    acl: OPEN,
    kind: 'persistent',
    ...(typeof it === 'string' ? {text: it} : 'data' in it ? it : {text: '', ...it}),
  }));
const own = (znodes, root = Object.keys(znodes)[0]) =>
  `{"zookeeper": {"root": "${root}"}, "znodes": [\n${rows(znodes)
    .map(it => JSON.stringify(it))
    .join(',\n')}\n]}`;

function planned(text, znodes = {}, chosen = {}) {
  const backup = readBackup(text);
  const choices = {mode: 'restore', source: backup.root, target: backup.root, ...chosen};
  const tree = new Map(rows({'/': '', ...znodes}).map(it => [it.path, {version: 3, czxid: 1, creates: 0, ...it}]));
  const steps = planImport(backup, choices, wantedZnodes(backup, choices), tree);
  return {steps, ...importRequest(steps, tree, 1000)};
}
const said = (...given) =>
  planned(...given)
    .steps.filter(it => it.action !== 'same')
    .map(it => `${it.action === 'skip' ? it.note : it.action} ${it.path}`)
    .join(', ');
function refusal(...given) {
  try {
    planned(...given);
  } catch (error) {
    return [error.code?.replace('import-', '') ?? error, error.params?.line].filter(Boolean).join(' ');
  }
  return 'accepted';
}
const values = text => Object.fromEntries(readBackup(text).entries.map(it => [it.path, it.text ?? it.data]));

test("zkui's lines are read as zkui writes them, with any line ends", () => {
  const lines = ['#App Config Dashboard (ACD) dump created on :Sun', '/=top=1', '', '  # comment', '/a=url=x=1&y= '];
  lines.push('/a/b=lines=one\\ntwo', '/a/b/=empty=', '  /a=端口=八', '/a=端口=八');
  const expected = {'/top': '1', '/a/url': 'x=1&y= ', '/a/b/lines': 'one\ntwo', '/a/b/empty': '', '/a/端口': '八'};
  for (const end of ['\n', '\r\n', '\r']) assert.deepEqual(values(`\ufeff${lines.join(end)}`), expected);
  assert.equal(readBackup('/a/b=x=1\n/a/bc=y=2').root, '/a');
});

test("zk-shell's data is base64 or null, and its ACLs are kept", () => {
  const acls = [{perms: 1, id: {scheme: 'digest', id: 'a:b'}}];
  const file = {'/a/b': {content: 'AP8=', acls}, '/a': {content: btoa('hi'), acls: []}, '/a/c': {content: null}};
  assert.deepEqual(planned(JSON.stringify(file, null, 4)).operations, [
    {op: 'create', path: '/a', data: btoa('hi'), acl: OPEN, flags: 0},
    {op: 'create', path: '/a/b', data: 'AP8=', acl: acl(1, 'digest', 'a:b'), flags: 0},
    {op: 'create', path: '/a/c', data: null, acl: OPEN, flags: 0},
  ]);
});

test('a mistake is named with its line', () => {
  const second = fields => own({'/a': '', '/a/b': fields});
  for (const [text, expected] of [
    ['/a=b=1\n\n/a=c', 'line 3'],
    ['port=8080', 'line 1'],
    ['/a=b=1\r\n/a = c = 2', 'spaces 2'],
    ['/a=b=1\n/a=b=2', 'twice 2'],
    ...['/a//b=c=1', '/a=..=1', '/a=😀=1', '-a', '-/', `/=${'a'.repeat(4000)}=1`].map(it => [`#\n${it}`, 'path 2']),
    ...['', '# only', '{}', own({}, '/')].map(it => [it, 'empty']),
    ...['[1]', '{"a": 1}', '{"znodes": []}'].map(it => [it, 'format']),
    ['{"/a": {"content": ""},\n"/b": {"content": "",}}', 'json 2'],
    ['{"/a": {"content": ""}}\n{}', 'json 2'],
    ['{"/a":\n{"content": "\\q"}}', 'json 2'],
    ['['.repeat(100_000), 'json 1'],
    ['{"/a":\n{"content": "aG', 'cut-off 2'],
    ['{"/a": {"content": ""},\n"/a": {"content": ""}}', 'twice 2'],
    ...['{"content": "*"}', '{}', '1'].map(it => [`{"/a": {"content": ""},\n"/b": ${it}}`, 'base64 2']),
    ['{"/a":\n{"content": "", "acls": [1]}}', 'field 2'],
    [second({path: '/ab'}), 'outside 3'],
    [second({path: '/a'}), 'twice 3'],
    [second({text: undefined, txt: 'x'}), 'no-data 3'],
    [second({data: '*'}), 'base64 3'],
    [second({data: 'AA==', text: 'x'}), 'base64 3'],
    [second({acl: acl(31, 'sasl', 'kafka')}), 'scheme 3'],
    ...[{text: 1}, {text: '\ud800'}, {kind: 'other'}, {kind: 'ttl'}, {ttl: 5}, {acl: []}, {acl: [{perms: 1}]}].map(
      it => [second(it), 'field 3'],
    ),
    [own({'/a': EPHEMERAL, '/a/b': ''}), 'below-ephemeral 3'],
  ])
    assert.equal(refusal(text), expected, text.slice(0, 200));
});

test('add creates, overwrite also sets, and restore also deletes', () => {
  const file = own({'/a': 'same', '/a/changed': 'old', '/a/gone': 'x'});
  const tree = {'/a': 'same', '/a/changed': 'new', '/a/new': '', '/a/new/child': '', '/ab': ''};
  assert.equal(said(file, tree, {mode: 'add'}), 'differs /a/changed, create /a/gone');
  assert.equal(said(file, tree, {mode: 'overwrite'}), 'set /a/changed, create /a/gone');
  for (const chosen of [{}, {source: '/', target: '/'}])
    assert.deepEqual(planned(file, tree, chosen).operations, [
      {op: 'delete', path: '/a/new/child', version: 3},
      {op: 'delete', path: '/a/new', version: 3},
      {op: 'setData', path: '/a/changed', data: btoa('old'), version: 3},
      {op: 'create', path: '/a/gone', data: btoa('x'), acl: OPEN, flags: 0},
    ]);
  assert.equal(said(own({'/a': {data: null}}), {'/a': ''}), 'set /a');
});

test('a file goes back to its place, or a part of it to any place, and /zookeeper stays', () => {
  const file = own({'/': 'root', '/a': '', '/a/b': '', '/zookeeper': '', '/zookeeper/old': '', '/zookeepers': ''});
  const tree = {'/zookeeper': 'x', '/zookeeper/quota': ''};
  assert.equal(said(file, tree), 'set /, create /a, create /a/b, create /zookeepers');
  assert.equal(said(file, {'/c': ''}, {source: '/a', target: '/x/y'}), 'create /x, create /x/y, create /x/y/b');
  assert.equal(said(file, {}, {target: '/x'}), 'create /x, create /x/a, create /x/a/b, create /x/zookeepers');
  assert.equal(said('/a/zookeeper=q=1\n/a=b=1', tree, {target: '/'}), 'create /b');
  assert.equal(refusal(file, {}, {target: '/zookeeper/quota'}), 'system');
  assert.equal(refusal(file, {}, {target: 'x'}), 'place');
  assert.equal(refusal(file, {}, {source: '/b'}), 'no-part');
});

test("what zkui's format loses is not overwritten, and its deletions are followed", () => {
  const tree = {'/a': {acl: READ, text: 'folder'}, '/a/null': {data: null}, '/a/dos': 'C:\\new\r\n'};
  Object.assign(tree, {'/a/pwd': 'secret', '/a/bin': {data: '/w=='}});
  const file = '/a=null=\n/a=dos=C:\\new\\n\n/a=pwd=SOPA/PIPA BLACKLISTED VALUE\n/a=bin=\ufffd';
  assert.equal(said(file, tree), 'withheld /a/bin, withheld /a/pwd');
  const [mode, some] = ['overwrite', {'/a': '', '/a/b': '', '/a/c': '1'}];
  assert.equal(said('-/a/b\n-/a/none\n-/a/c\n/a=c=2', some, {mode}), 'delete /a/b, set /a/c');
  assert.equal(said('-/a/b', some, {mode: 'add'}), 'only-adds /a/b');
  assert.equal(refusal('-/a/b\n-/a', some, {mode}), 'not-empty 2');
});

test("a session's znodes stay, and a file's ephemeral ones come only on request", () => {
  const file = own({'/a': '', '/a/lock': {...EPHEMERAL, text: 'old'}});
  assert.equal(said(file), 'create /a, ephemeral /a/lock');
  assert.equal(planned(file, {}, {hasEphemerals: true}).operations[1].flags, 1);
  const tree = {'/a': '', '/a/lock': EPHEMERAL, '/a/g': '', '/a/g/member': EPHEMERAL, '/a/g/other': ''};
  assert.equal(said(file, tree), 'in-use /a/g, session /a/g/member, delete /a/g/other, session /a/lock');
  assert.equal(refusal('/a/lock=child=1', tree), 'below-ephemeral 1');
});

test('protected data is neither guessed, nor emptied, nor written where everybody reads', () => {
  const withheld = {data: null, withheld: true, acl: MASKED};
  const file = own({'/a': withheld, '/a/b': 'x'});
  assert.equal(said(file), 'withheld /a, parent /a/b');
  assert.equal(said(file, {'/a': {text: 'secret', acl: ALICE}}), 'withheld /a, create /a/b');
  assert.equal(said(own({'/a': {acl: [...READ, ...MASKED]}})), 'masked /a');
  assert.equal(said(own({'/a': {acl: [...READ, ...MASKED]}}), {'/a': {acl: [...ALICE, ...READ]}}), '');
  const secret = own({'/a': {text: 'secret', acl: ALICE}});
  assert.equal(said(secret, {'/a': withheld}, {mode: 'add'}), 'unread /a');
  assert.equal(said(secret, {'/a': 'open'}, {mode: 'overwrite'}), 'exposed /a');
  assert.equal(said(secret, {'/a': 'open', '/a/e': EPHEMERAL}), 'exposed /a, session /a/e');
  assert.deepEqual(planned(secret, {'/a': withheld}).notes, [{key: 'login', path: '/a'}]);
  assert.deepEqual(planned(secret).notes, []);
});

test('a restore brings an ACL or a kind back by replacing the subtree, if nothing is lost by that', () => {
  const file = own({'/a': {kind: 'container'}, '/a/b': {kind: 'ttl', ttl: 5}});
  const tree = {'/a': {acl: acl(15)}, '/a/b': {kind: 'ttl', ttl: 5}};
  const requests = planned(file, tree).operations.map(it => `${it.op} ${it.path}`);
  assert.deepEqual(requests, ['delete /a/b', 'delete /a', 'createContainer /a', 'createTTL /a/b']);
  assert.equal(said(file, tree, {mode: 'overwrite'}), 'shape /a');
  assert.equal(said(file, {...tree, '/a/e': EPHEMERAL}), 'irreplaceable /a, session /a/e');
  assert.equal(said(own({'/': {acl: READ}})), 'irreplaceable /');
});

test("a parent's counter passes the sequential znodes that come back, or the preview warns", () => {
  const outcome = (name, tree) => {
    const {operations, notes} = planned(`/q=${name}=`, tree);
    return [operations.filter(it => it.op === 'delete').length, ...notes.map(it => `${it.key} ${it.next}`)];
  };
  assert.deepEqual(outcome('n-0000000000'), [0]);
  assert.deepEqual(outcome('n-0000000007'), [7, 'counter 8']);
  assert.deepEqual(outcome('n-0000000007', {'/q': {creates: 7}}), [0]);
  assert.deepEqual(outcome('n-0000000007', {'/q': {acl: acl(5)}}), [0, 'counter-behind 1']);
  assert.deepEqual(outcome('n-0000001000'), [1000, 'counter 1001']);
  assert.deepEqual(outcome('n-0000001001'), [0, 'counter-behind 1']);
  assert.deepEqual(outcome('at-1700000000'), [0]);
});

test('the limits count what changes', () => {
  const lines = (count, name = '') => Array.from({length: count}, (_, i) => `/=${name}${i}=`).join('\n');
  assert.equal(refusal(lines(10_000)), 'accepted');
  assert.equal(refusal(lines(10_001)), 'too-many-changes');
  assert.equal(refusal(lines(10_001), {'/0': ''}), 'accepted');
  assert.equal(refusal(lines(100_001)), 'too-many-entries');
  assert.equal(refusal(lines(1000, 'n'.repeat(2000))), 'request-size');
  assert.equal(refusal(`/=a=${'é'.repeat(500)}`), 'accepted');
  assert.equal(refusal(`/=a=${'é'.repeat(500)}\n/=b=1`), 'data-size');
});

test('a conflict is any difference in what would be changed, and nothing else', () => {
  const file = own({'/a': '', '/a/b': 'old', '/a/c': 'same'});
  const tree = {'/a': '', '/a/b': 'new', '/a/c': 'same'};
  for (const [changed, expected] of [
    [{'/a/b': {text: 'newer', version: 4}}, '/a/b'],
    [{'/a/b': {text: 'new', czxid: 2}}, '/a/b'],
    [{'/a/b': 'old'}, '/a/b'],
    [{'/a/c': 'other'}, '/a/c'],
    [{'/a/d': ''}, '/a/d'],
    [{'/a/lock': EPHEMERAL, '/b': ''}, ''],
  ])
    assert.equal(firstConflict(planned(file, tree).steps, planned(file, {...tree, ...changed}).steps), expected);
});

test('a tree that is too large for one export is fetched in the parts that the file names, except for a restore', async () => {
  const node = {data: '', acl: OPEN, kinds: ['persistent'], stat: {version: 0, czxid: 1, cversion: 4, numChildren: 2}};
  const explorer = {
    committedZnode: async path => (path === '/b' ? null : node),
    exportOf: async path => (path === '/' ? Promise.reject({code: 'too-many-znodes'}) : {znodes: [{path, creates: 0}]}),
  };
  const choices = {mode: 'add', source: '/', target: '/'};
  const wanted = wantedZnodes(readBackup('/a=x=1\n/b=y=2'), choices);
  const tree = await fetchTree(explorer, choices, wanted);
  assert.deepEqual(
    [...tree.values()].map(it => `${it.path} ${it.creates}`),
    ['/ 3', '/a 0'],
  );
  await assert.rejects(fetchTree(explorer, {...choices, mode: 'restore'}, wanted));
});
