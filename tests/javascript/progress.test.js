import assert from 'node:assert/strict';
import {readFileSync, readdirSync} from 'node:fs';
import {beforeEach, test} from 'node:test';
import {gunzipSync} from 'node:zlib';
import {UNTOUCHED, nextAim, seedFor} from '../../static/js/learn/progress/mastery.js';

let isFull = false;
class Storage {
  getItem(key) {
    return this[key] ?? null;
  }
  setItem(key, value) {
    if (isFull) throw new Error('QuotaExceededError');
    this[key] = value;
  }
  removeItem(key) {
    delete this[key];
  }
}
const store = values =>
  Object.defineProperty(globalThis, 'localStorage', {value: Object.assign(new Storage(), values), configurable: true});
let [tabs, asked] = [0, 0];
Object.defineProperty(globalThis, 'navigator', {value: {storage: {persist: async () => asked++}}});
const openTab = async () => (await import(`../../static/js/learn/progress/store.js?${tabs++}`)).progress;
const tasksIn = tab => JSON.parse(JSON.stringify(Object.fromEntries(tab.entries())));

store({});
const {progress} = await import('../../static/js/learn/progress/store.js');
const {loadProgress, progressAsFile} = await import('../../static/js/learn/progress/file.js');
const SAMPLES = new URL('../released/browser/', import.meta.url);
const played = JSON.parse(gunzipSync(readFileSync(new URL('1.4.0/played.json.gz', SAMPLES))));

beforeEach(() => {
  isFull = false;
  store({});
  progress.forget();
});

const fileOf = tasks => JSON.stringify({version: 2, tasks});
const skill = {...UNTOUCHED, answered: 3, points: 2, day: 9, suspected: {own: 2}, seen: ['a']};
const score = {when: '2026-01-02T03:04:05.000Z', right: 4, of: 12};

test('the browser is asked to keep progress at the first attempt, and not for reading', () => {
  progress.note('lesson', 'raft', {at: 'votes'});
  assert.equal(asked, 0);
  progress.attempt('level', 'a', {right: true});
  assert.equal(asked, 1);
});

test('the file has every kind, all of it is forgotten, and loading twice adds nothing', () => {
  progress.note('lesson', 'raft', {at: 'votes', far: 2, answers: {votes: 'b'}});
  progress.attempt('challenge', 'raft/split', {solved: true});
  progress.attempt('level', 'a', {right: true});
  progress.note('lab', 'acceptor/promise', {source: '# mine', hints: 1});
  progress.attempt('skill', 'paxos-value', skill);
  progress.attempt('exam', 'timed', {scores: [score]});
  const file = progressAsFile();
  progress.forget();
  assert.deepEqual(Object.keys(localStorage), []);
  assert.deepEqual(loadProgress(file).kinds, ['challenge', 'exam', 'lab', 'lesson', 'level', 'skill']);
  loadProgress(file);
  assert.equal(progressAsFile(), file);
});

test('a released file takes nothing away', () => {
  progress.attempt('skill', 'quorum', skill);
  progress.attempt('level', 'a', {right: false});
  progress.attempt('level', 'a', {moves: 6});
  const again = {votes: {round: 1, due: 5}};
  const levels = {a: {right: true, moves: 4}, b: {right: true, moves: 9}, c: null, '<': {right: true}};
  const practice = {skills: {quorum: {...skill, day: 8, points: 9, seen: ['b']}}, exams: [score]};
  const {kinds} = loadProgress(JSON.stringify({version: 1, lessons: {raft: {again}}, levels, practice}));
  assert.deepEqual(kinds, ['lesson', 'level', 'level', 'skill', 'exam']);
  assert.deepEqual(progress.of('skill', 'quorum'), {...skill, seen: ['a', 'b']});
  assert.deepEqual(progress.of('lesson', 'raft').again, again);
  assert.deepEqual(progress.of('level', 'a'), {right: false, moves: 4, shown: false, proof: []});
  assert.deepEqual(progress.of('exam', 'timed').scores, [score]);
});

/** The part of a record that has the fields of an older one. */
const within = (record, older) =>
  older?.constructor === Object
    ? Object.fromEntries(Object.keys(older).map(key => [key, within(record?.[key], older[key])]))
    : record;

test('every record of every release is moved into the store, and nothing else is touched', async () => {
  const names = readdirSync(SAMPLES).filter(it => it.endsWith('.json'));
  for (const sample of [...names.map(it => JSON.parse(readFileSync(new URL(it, SAMPLES)))), played.localStorage]) {
    store(sample);
    const tab = await openTab();
    for (const [key, text] of Object.entries(sample)) {
      const [, kind, rest] = key.split('.');
      const data = /^[[{]/.test(text) ? JSON.parse(text) : text;
      if (key === 'quorumscope.lessons')
        for (const [lesson, {at, far, done, solved}] of Object.entries(data.lessons)) {
          assert.deepEqual(tab.of('lesson', lesson), {...tab.of('lesson', lesson), at, far, done});
          for (const step of solved) assert.ok(tab.of('challenge', `${lesson}/${step}`).solved);
        }
      else if (kind === 'lab') assert.deepEqual(tab.of('lab', rest), data);
      else if (kind === 'exam') assert.deepEqual(tab.of('exam', 'challenges').scores, data);
      else if (kind === 'levels')
        for (const level in data) assert.deepEqual(tab.of('level', level), {...data[level], proof: []});
      else if (kind === 'practice')
        for (const it in data.skills) assert.deepEqual(tab.of('skill', it), data.skills[it]);
      else if (kind === 'build') assert.deepEqual(tab.of('game', 'build-it'), {...data, path: data.path.split(',')});
      else if (kind === 'latest-stop') assert.deepEqual(within(tab.of('latest', 'place'), data), data);
      else if (kind === 'round') assert.equal(tab.of('run', rest).address, text);
      else if (kind === 'draft') assert.deepEqual({...tab.of('draft', rest), id: rest}, data);
      else if (kind === 'shop') {
        const {lesson, step, struck, ...final} = data;
        assert.deepEqual(tab.of('ending', `${lesson}/${step}`)[struck ? 'struck' : 'played'], final);
      } else if (kind === 'progress') {
        const [task, name] = rest.split(':');
        assert.deepEqual(within(tab.of(task, name), data), data, key);
      } else assert.equal(localStorage[key], text);
    }
    if (sample !== played.localStorage) assert.equal(tab.of('lesson', 'silence').answers.cut, 'anna');
    tab.forget();
    assert.deepEqual(tasksIn(await openTab()), {});
  }
});

test('two tabs keep what the other has written', async () => {
  const other = await openTab();
  progress.note('lab', 'acceptor/promise', {source: '# mine'});
  other.attempt('lab', 'acceptor/promise', {solved: true});
  other.attempt('level', 'a', {right: true});
  progress.note('lab', 'acceptor/promise', {hints: 1});
  assert.deepEqual(tasksIn(other), {
    'lab:acceptor/promise': {source: '# mine', hints: 1, solved: true},
    'level:a': {right: true, moves: 0, shown: false, proof: []},
  });
});

test('with a full storage, progress lasts as long as the page, and released keys stay', async () => {
  store({'quorumscope.levels': '{"a": {"right": true}}'});
  isFull = true;
  const tab = await openTab();
  assert.equal(tab.note('lab', 'a/b', {source: 'x'}), false);
  assert.deepEqual(Object.keys(tasksIn(tab)), ['lab:a/b', 'level:a']);
  isFull = false;
  assert.ok((await openTab()).of('level', 'a').right);
});

test('damaged progress is read as far as it makes sense', () => {
  const tasks = {
    'skill:a': null,
    'skill:b': {points: 1e9, interval: -4, seen: 7},
    'constructor:c': {},
    'run:a': {address: 'javascript:alert(1)//rooms/'},
    'run:b': {address: '//example.org/rooms/a'},
    'ending:a/b': {played: {scene: 1}},
    'sitting:exam': {open: {sheets: [{}], responses: [null], at: 0}},
    'exam:timed': {scores: [null, {when: 'x'}]},
  };
  assert.equal(loadProgress(fileOf(tasks)).skipped, 2);
  assert.deepEqual(tasksIn(progress), {
    'exam:timed': {scores: []},
    'skill:b': {...UNTOUCHED, points: 18},
    'run:a': {address: ''},
    'run:b': {address: ''},
    'ending:a/b': {played: null, struck: null},
    'sitting:exam': {open: null},
  });
});

test('a file that is not loaded says why, wherever it is cut', () => {
  const file = readFileSync(new URL('1.4.0/progress-file.json', SAMPLES), 'utf8');
  for (const whole of [file, JSON.stringify(JSON.parse(file), null, 2)])
    for (let end = 14; end < whole.length; end++) assert.equal(loadProgress(whole.slice(0, end)), 'damaged');
  for (const text of ['', '\r\n', progressAsFile()]) assert.equal(loadProgress(text), 'empty');
  for (const text of ['[1]', 'null', 'name,mark', '{"version": 2, "tasks": [1]}'])
    assert.equal(loadProgress(text), 'wrong');
  assert.equal(loadProgress('{"version": 3, "tasks": {}}'), 'newer');
  assert.ok(progress.isEmpty());
  loadProgress(file);
  for (const [id, record] of Object.entries(JSON.parse(file).tasks))
    assert.deepEqual(within(tasksIn(progress)[id], record), record);
});

test('a file with Chinese code is ASCII', () => {
  progress.note('draft', 'a', {source: '# 环 👍'});
  assert.match(progressAsFile(), /^[ -~]+$/);
  assert.equal(JSON.parse(progressAsFile()).tasks['draft:a'].source, '# 环 👍');
});

test('a file of 6,000 records is loaded whole, and a full storage counts what it has refused', () => {
  const file = fileOf(Object.fromEntries(Array.from({length: 6000}, (_, i) => [`challenge:a/${i}`, {solved: true}])));
  loadProgress(file);
  assert.deepEqual([Object.keys(localStorage).length, progress.countUnsaved()], [6000, 0]);
  progress.forget();
  isFull = true;
  loadProgress(file);
  assert.equal(progress.countUnsaved(), 6000);
});

test('of two places in Build it the farther stays, however many wrong choices the other has', () => {
  const [lost, ahead] = [
    ['need-boss', 'need-deputy', 'need-one', 'need-two'],
    ['need-two', 'conflict-rank'],
  ];
  for (const paths of [
    [lost, ahead],
    [ahead, lost],
  ]) {
    progress.forget();
    for (const path of paths) loadProgress(fileOf({'game:build-it': {path}}));
    assert.deepEqual(progress.of('game', 'build-it').path, ahead);
  }
});

/** Loads two files in both orders, and twice, and checks the record each time. */
function checkMerged(id, records, wanted) {
  for (const order of [records, records.toReversed()]) {
    progress.forget();
    for (const record of [...order, ...order]) loadProgress(fileOf({[id]: record}));
    assert.deepEqual(within(progress.of(...id.split(':')), wanted), wanted);
  }
}

test('a round that was won later does not drop the path', () => {
  const [onPath, inGame] = [
    {path: 'zookeeper', lesson: 'znodes', at: 1},
    {challenge: 'shop-crash/cut', at: 2},
  ];
  checkMerged('latest:place', [onPath, inGame], {...onPath, ...inGame});
});

test('one answer in a new browser does not drop a mastered skill', () => {
  const mastered = {answered: 30, points: 15, goal: 15, interval: 3, day: 5};
  checkMerged('skill:quorum', [mastered, {answered: 1, points: 1, goal: 5, day: 9}], {...mastered, day: 9});
});

test('a wrong answer still costs points', () => {
  progress.attempt('skill', 'quorum', {answered: 30, points: 15, day: 5});
  progress.attempt('skill', 'quorum', {answered: 31, points: 12, day: 5});
  assert.equal(progress.of('skill', 'quorum').points, 12);
});

test("the date of an exam does not drop today's session", () => {
  const session = {day: 9, of: 5, asked: ['quorum']};
  checkMerged('plan:exam', [{exam: 20, session: {day: 3}}, {session}], {exam: 20, session});
});

test('of one exam in two browsers, the copy with more answers stays', () => {
  const sheet = {key: {}, question: {fields: []}};
  const sitting = responses => ({open: {began: 1, at: 0, sheets: [sheet, sheet], responses}});
  checkMerged('sitting:exam', [sitting([{}, null]), sitting([{}, {}])], sitting([{}, {}]));
});

test('a miss does not replace a broken promise, in a file or in play', async () => {
  const final = kind => ({kind, moves: [], scene: {servers: []}, stamp: {en: kind, zh: kind}});
  checkMerged('ending:a/b', [{struck: final('broken')}, {struck: final('missed')}], {struck: final('broken')});
  const {noteFinal} = await import('../../static/js/learn/shop/record.js');
  noteFinal({scene: {servers: []}, ending: final('missed')}, {lesson: 'a', step: 'b', moves: [], struck: true});
  assert.equal(progress.of('ending', 'a/b').struck.kind, 'broken');
});

test('a step is unread only if it is unread in both browsers', () => {
  const lessons = [
    {at: 'a', far: 2},
    {at: 'a', far: 6, unread: [0, 1, 2, 3, 5]},
    {at: 'f', far: 5, unread: [0, 3, 4]},
  ];
  for (const order of [lessons, lessons.toReversed()]) {
    progress.forget();
    for (const lesson of order) loadProgress(fileOf({'lesson:a': lesson}));
    assert.deepEqual(within(progress.of('lesson', 'a'), {far: 0, unread: 0}), {far: 6, unread: [3]});
  }
});

test('code from a file that differs from the code here becomes a draft, once', () => {
  progress.note('lab', 'acceptor/promise', {source: '# lab at home'});
  progress.note('draft', 'a', {source: '# ring at home'});
  const file = fileOf({'lab:acceptor/promise': {source: '# lab at school'}, 'draft:a': {source: '# ring at school'}});
  for (const _ of [1, 2]) loadProgress(file);
  const drafts = progress.names('draft').map(id => progress.of('draft', id).source);
  assert.deepEqual(drafts.sort(), ['# lab at school', '# ring at home', '# ring at school']);
  assert.equal(progress.of('lab', 'acceptor/promise').source, '# lab at home');
});

test("an author's key stays, however many other lessons are opened", async () => {
  const {knownLessons, remember} = await import('../../static/js/learn/lesson/own.js');
  remember({name: 'mine', title: {}, steps: [], key: 'k'});
  for (let i = 0; i < 60; i++) remember({name: `other-${i}`, title: {}, steps: []});
  assert.deepEqual([knownLessons().length, knownLessons().at(-1).key], [51, 'k']);
});

test('no draft makes room for another', async () => {
  globalThis.addEventListener ??= () => {};
  const {storeDraft} = await import('../../static/js/learn/workbench/drafts.js');
  for (let i = 0; i < 30; i++) storeDraft({name: 'ring', source: `# ${i}`, scenario: ''});
  assert.equal(progress.names('draft').length, 30);
});

test('the first questions try each wrong rule, with seeds laid out as in Python', () => {
  const aims = [0, 1].map(answered => nextAim(['a', 'b'], {...UNTOUCHED, answered, streak: 3 * answered}));
  assert.deepEqual(
    aims.map(aim => seedFor(2, aim) % 9),
    [0, 4],
  );
});

test('the question after a diagnosis is aimed at that rule', () => {
  for (const answered of [1, 9])
    assert.equal(nextAim(['a', 'b'], {...UNTOUCHED, answered, suspected: {a: 2}}, () => 0.9).target, 0);
});
