import assert from 'node:assert/strict';
import {test} from 'node:test';
import {PlanHistory} from '../../static/js/teach/plans/history.js';

const slide = en => ({kind: 'slide', minutes: 5, text: {en}});
const copyOf = plan => JSON.parse(JSON.stringify(plan));
const titlesOf = plan => plan.parts.map(it => it.text.en).join('');

function begin(...parts) {
  const plan = {version: 1, title: {en: 'T'}, parts};
  return [plan, new PlanHistory(plan)];
}

/** Each kind of edit, at a random part. `pick(n)` is below n. */
const EDITS = [
  (plan, pick) => plan.parts.splice(pick(plan.parts.length + 1), 0, slide(`S${pick(99)}`)),
  (plan, pick) => plan.parts.length > 1 && plan.parts.splice(pick(plan.parts.length), 1),
  ({parts}, pick) => parts.splice(pick(parts.length), 0, ...parts.splice(pick(parts.length), 1)),
  (plan, pick) => (plan.title = {[pick(2) ? 'en' : 'zh']: `T${pick(99)}`}),
  (plan, pick) => (plan.home = pick(90)),
  ...[
    (part, pick) => (part.text[pick(2) ? 'en' : 'zh'] = `W${pick(99)}`),
    (part, pick) => (part.minutes = 1 + pick(240)),
    part => (part.hidden = !part.hidden),
    (part, pick) => (part.hide = [...'abc'].filter(() => pick(2))),
    (part, pick) => ((part.notes ??= {})[pick(2)] = `N${pick(99)}`),
    (part, pick) => (pick(2) ? (part.image = `I${pick(9)}`) : delete part.image),
    (part, pick) => Object.assign(part, {choices: [{en: 'A'}, {en: `B${pick(9)}`}], truth: String(pick(2))}),
    part => delete part.truth,
  ].map(edit => (plan, pick) => edit(plan.parts[pick(plan.parts.length)], pick)),
];

test('any edits are undone in order, and redone', () => {
  for (let seed = 1; seed <= 50; seed++) {
    let state = seed;
    const pick = n => (state = (state * 48271) % 2147483647) % n;
    const [plan, history] = begin(slide('A'), slide('B'));
    const versions = [copyOf(plan)];
    for (let i = 0; i < 40; i++) {
      EDITS[pick(EDITS.length)](plan, pick);
      if (history.record()) versions.push(copyOf(plan));
    }
    for (const [direction, wanted] of Object.entries({undo: versions.toReversed(), redo: versions})) {
      for (const version of wanted.slice(1)) {
        history.travel(direction);
        assert.deepEqual(copyOf(plan), version, `seed ${seed}`);
      }
      assert.equal(history.travel(direction), null);
    }
  }
});

test('the letters of a word are one step, and a new edit ends what can be redone', () => {
  const [plan, history] = begin(slide(''));
  const word = {};
  for (const letter of 'abc') {
    plan.parts[0].text.en += letter;
    history.record(word);
  }
  history.travel('undo');
  assert.equal(titlesOf(plan), '');
  plan.home = 1;
  history.record();
  assert.equal(history.travel('redo'), null);
});

test('undoing a move leads to the part that was moved', () => {
  for (const [from, to] of [
    [0, 3],
    [3, 1],
  ]) {
    const [plan, history] = begin(...[...'ABCD'].map(slide));
    plan.parts.splice(to, 0, ...plan.parts.splice(from, 1));
    history.record();
    assert.deepEqual([history.travel('undo'), history.travel('redo')], [{index: from}, {index: to}]);
  }
});

test('minutes that come late are undone with their own step', () => {
  const [plan, history] = begin({kind: 'lesson', minutes: 10});
  const [part] = plan.parts;
  const steps = [['a'], ['a', 'b']].map(hide => Object.assign(part, {hide}) && history.record());
  history.amend(steps[0], () => (part.minutes -= 2));
  history.travel('undo');
  history.amend(steps[1], () => (part.minutes -= 3));
  assert.deepEqual([part.hide, part.minutes], [['a'], 8]);
  history.travel('undo');
  assert.deepEqual([part.hide, part.minutes], [undefined, 10]);
});

test("undo keeps another window's changes", () => {
  const [plan, history] = begin(...[...'ABC'].map(slide));
  const [a] = plan.parts;
  plan.parts.splice(1, 1);
  Object.assign(a, {notes: {mine: 'x'}, hide: ['mine']});
  history.record();
  plan.parts.push(slide('D'));
  Object.assign(a, {notes: {mine: 'x', theirs: 'y'}, hide: ['mine', 'theirs'], text: {en: 'a'}});
  history.skipChange();
  history.travel('undo');
  assert.deepEqual([titlesOf(plan), a.notes, a.hide], ['aBCD', {theirs: 'y'}, ['theirs']]);
  assert.equal(history.travel('undo'), null);
});

test('an undone key never points into choices that another window has reordered', () => {
  const [plan, history] = begin({kind: 'question', minutes: 1, choices: [...'ABC'], truth: '0'});
  const [part] = plan.parts;
  part.truth = '1';
  history.record();
  part.choices = [...'CBA'];
  history.skipChange();
  history.travel('undo');
  assert.equal(part.choices[part.truth], 'A');
});
