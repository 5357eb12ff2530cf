import assert from 'node:assert/strict';
import {readFileSync, readdirSync} from 'node:fs';
import {beforeEach, test} from 'node:test';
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
const tasksIn = tab => JSON.parse(tab.asFile()).tasks;

let progress;
beforeEach(async () => {
  isFull = false;
  store({});
  progress = await openTab();
});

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
  const file = progress.asFile();
  progress.forget();
  assert.deepEqual(Object.keys(localStorage), []);
  assert.deepEqual(progress.load(file), ['challenge', 'exam', 'lab', 'lesson', 'level', 'skill']);
  progress.load(file);
  assert.equal(progress.asFile(), file);
});

test('a released file takes nothing away', () => {
  progress.attempt('skill', 'quorum', skill);
  progress.attempt('level', 'a', {right: false});
  progress.attempt('level', 'a', {moves: 6});
  const again = {votes: {round: 1, due: 5}};
  const levels = {a: {right: true, moves: 4}, b: {right: true, moves: 9}, c: null, '<': {right: true}};
  const practice = {skills: {quorum: {...skill, day: 8, points: 9, seen: ['b']}}, exams: [score]};
  const kinds = progress.load(JSON.stringify({version: 1, lessons: {raft: {again}}, levels, practice}));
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
  const folder = new URL('../released/browser/', import.meta.url);
  for (const name of readdirSync(folder).filter(it => it.endsWith('.json'))) {
    const sample = JSON.parse(readFileSync(new URL(name, folder), 'utf8'));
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
      else if (kind === 'progress') {
        const [task, name] = rest.split(':');
        assert.deepEqual(within(tab.of(task, name), data), data, key);
      } else assert.equal(localStorage[key], text);
    }
    assert.equal(tab.of('lesson', 'silence').answers.cut, 'anna');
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
  for (const text of ['', '[1]', 'null', '{"version": 3, "tasks": {}}']) assert.equal(progress.load(text), null);
  const tasks = {
    'skill:a': null,
    'skill:b': {points: 1e9, interval: -4, seen: 7},
    'constructor:c': {},
    'exam:timed': {scores: [null, {when: 'x'}]},
  };
  progress.load(JSON.stringify({version: 2, tasks}));
  assert.deepEqual(tasksIn(progress), {'exam:timed': {scores: []}, 'skill:b': {...UNTOUCHED, points: 18}});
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
