/** A course's weeks, the class that is continued, and the rows of its table of marks. */

import assert from 'node:assert/strict';
import {mock, test} from 'node:test';

import {server} from './blank-page.js';

globalThis.BroadcastChannel = undefined; // an open one would keep Node running
const {MarksTable} = await import('../../static/js/teach/courses/marks-table.js');
const {datedWeeks, findUnfinished} = await import('../../static/js/teach/courses/weeks.js');

mock.timers.enable({apis: ['Date', 'setTimeout']});
const words = {
  t: (key, {number = ''}) => key.replace('teach.week.', '') + number,
  say: it => it.en,
  i18n: {lang: () => 'en'},
};

test('a holiday has no number of its own, and a week lasts from its first day to its seventh', () => {
  const weeks = [{title: 'Start', plan: 'p'}, {holiday: true}, {plan: 'p'}, {}];
  const page = {...words, weeks: {term: {first_day: '2027-03-01', weeks}, plans: {p: {title: {en: 'Raft'}}}}};
  assert.deepEqual(
    datedWeeks(page).map(({number, name, days}) => `${number} ${name} ${days}`),
    ['1 Start 1 Mar – 7 Mar', '1 holiday1 8 Mar – 14 Mar', '2 Raft 15 Mar – 21 Mar', '3 number3 22 Mar – 28 Mar'],
  );
  for (const [time, current] of [
    ['02-28T23:59', []],
    ['03-07T23:59', [0]],
    ['03-08T00:00', [1]],
    ['03-29T00:00', []],
  ]) {
    mock.timers.setTime(Date.parse(`2027-${time}`));
    assert.deepEqual(
      datedWeeks(page).flatMap((it, i) => (it.isNow ? i : [])),
      current,
    );
  }
});

test('only the latest class that has ended with students is continued', async () => {
  const held = (id, opened, more) => ({id, opened, ended: true, present: 3, ...more});
  const classes = [
    held('old', 1),
    held('last', 3),
    held('between', 2),
    held('rehearsal', 4, {present: 0}),
    held('open', 5, {ended: false}),
  ];
  server.answer = address => (address.endsWith('/last/rest') ? {minutes: 20} : null);
  assert.deepEqual(await findUnfinished({classes}), {id: 'last', minutes: 20});
  assert.equal(await findUnfinished({classes: classes.toSpliced(1, 1)}), null);
});

const tableOf = (students, assignments = []) =>
  new MarksTable({...words, draw() {}, marks: {students, assignments, outside: []}});

test('a long table begins with 20 to 60 rows, fewer the wider it is', () => {
  const sizes = [
    [60, 40],
    [61, 40],
    [61, 14],
    [61, 9],
    [61, 0],
  ];
  assert.deepEqual(
    sizes.map(([rows, columns]) => tableOf(Array(rows), Array(columns)).firstRows),
    [60, 20, 42, 60, 60],
  );
});

test('the first press on a heading puts first who needs attention, and a search narrows a filter', () => {
  const table = tableOf([
    {name: 'Ann', number: '17', score: 5, missed: 1, attended: []},
    {name: 'Bob', number: '27', score: 9, missed: 2, attended: []},
    {name: 'Cai', number: '31', score: 2, missed: 0, attended: []},
  ]);
  const initials = () => table.rows.map(it => it.name[0]).join('');
  const orders = ['score', 'score', 'missed', 'missed'].map(column => {
    table.sortBy(column, '');
    return initials();
  });
  assert.deepEqual(orders, ['CAB', 'BAC', 'BAC', 'CAB']);
  table.set({search: '7', filter: {has: it => it.score < 9}});
  assert.equal(initials(), 'A');
});
