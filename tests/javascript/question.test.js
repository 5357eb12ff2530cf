import assert from 'node:assert/strict';
import {readFileSync} from 'node:fs';
import test from 'node:test';
import {I18n} from '../../static/js/core/i18n.js';
import {questionOf, questionOfMarks} from '../../static/js/figure/story/question.js';

const read = name =>
  JSON.parse(readFileSync(new URL(`../../static/i18n/en/later/${name}.json`, import.meta.url), 'utf8'));
const i18n = new I18n('en', {load: async () => ({...read('stories'), ...read('whatif')})});
await i18n.ready();
i18n.say = (_name, value) => (value.phrase ? i18n.t(value.phrase, value.params) : (value.type ?? String(value)));

const nodes = Object.fromEntries(['n1', 'n2', 'n3', 'n4'].map(id => [id, {status: 'up'}]));
const message = id => [id, {id, src: 'n1', dst: `n${id}`, type: 'Store', sent: 5, fields: {}}];
const view = {nodes, network: {cut: []}, messages: Object.fromEntries([2, 3, 4].map(message))};
const marksOf = commands => commands.map(text => ({kind: 'command', target: '', commands: [text]}));
const words = sentence => sentence && i18n.t(sentence.key, sentence.params);

const QUESTIONS = [
  [['crash n1', 'drop #3', 'drop #4'], '“Store” reaches only n2, and n1 crashes'],
  [['drop #3', 'drop #4', 'crash n2'], '“Store” from n1 to n3 and n4 is lost, and n2 crashes'],
  [['drop #3', 'drop #4', 'hold #2'], '“Store” from n1 to n3 and n4 is lost, and “Store” from n1 to n2 is held back'],
  [['timeout n2 election on raft', 'crash n1', 'crash n3'], 'n1, n3 crash, and n2 times out first'],
  [['partition n1 n2 n3 | n4', 'request c1 put x 8 at n4 on raft'], 'n4 is cut off, and c1 writes x=8'],
  [['join c2 on zookeeper', `tell c2 ask '{"op":"create","path":"/a"}' on zookeeper`], 'c2 sends “create /a”'],
  [['crash n1 before save'], 'the command “crash n1 before save” is given'],
];

test('marks are read back as a question', () => {
  for (const [commands, question] of QUESTIONS)
    assert.equal(words(questionOfMarks(view, marksOf(commands))), `What if ${question}?`);
  assert.equal(questionOfMarks(view, marksOf(['drop #99'])), null);
});

test('the list of those who are reached ends before the next clause', () => {
  const five = {
    ...view,
    nodes: {...nodes, n5: {status: 'up'}},
    messages: Object.fromEntries([2, 3, 4, 5].map(message)),
  };
  const question = words(questionOfMarks(five, marksOf(['crash n1', 'drop #4', 'drop #5'])));
  assert.equal(question, 'What if “Store” reaches only n2 and n3, and n1 crashes?');
});

/** @param {...string} presses each with its commands */
function titleOf(...presses) {
  const origin = {
    actions: [
      [1, 1],
      [1, 1],
    ],
  };
  const actions = presses.map(it => ({seq: 1, marks: marksOf(it.split('; ')), tab: ['raft', ''], origin}));
  return words(questionOf({store: {viewAt: () => view}}, actions));
}

test('a title has the latest actions, but not a request whose messages it names', () => {
  assert.equal(titleOf('request c1 put x 8', 'drop #3; drop #4'), 'What if “Store” reaches only n2?');
  assert.equal(titleOf('request c1 put x 8', 'crash n1'), 'What if c1 writes x=8, and then n1 crashes?');
  assert.match(
    titleOf('crash n4', 'heal', 'crash n1', 'crash n2', 'restart n1', 'crash n3'),
    /^What if the network heals/,
  );
});
