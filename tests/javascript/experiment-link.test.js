import assert from 'node:assert/strict';
import {readFileSync} from 'node:fs';
import test from 'node:test';
import {experimentUrl, linkIn, packExperiment, unpackExperiment} from '../../static/js/core/experiment-link.js';
import {packJournal} from '../../static/js/core/link.js';

const read = name => JSON.parse(readFileSync(new URL(`../released/${name}.json`, import.meta.url), 'utf8'));
const SAMPLES = read('experiment-links');
const {packed} = SAMPLES.told;

test('a link that was passed on is read as it was written', async () => {
  for (const {packed, experiment} of Object.values(SAMPLES)) {
    const found = await unpackExperiment(packed);
    assert.deepEqual({...found, journal: JSON.parse(found.journal)}, experiment);
    assert.deepEqual(await unpackExperiment(await packExperiment(found)), found);
  }
});

test('a large seed, and a command that looks like a journal, keep every character', async () => {
  const commands = JSON.stringify([[3, 5, 'request c1 put x \',"commands":[\n\'']]);
  const journal = `{"config":{"seed":9223372036854775807},"commands":${commands},"seq":9,"time":5}`;
  const experiment = {journal, actions: [], pose: null, title: '<b>甲\n', isReworded: true};
  assert.deepEqual(await unpackExperiment(await packExperiment(experiment)), experiment);
});

test('a link is found between punctuation, and with escaped signs', () => {
  const url = experimentUrl('https://example.org', packed, '?show=raft');
  const pasted = [`${url}.`, `(${url})`, `_${url}_`, `${url}--see`, `${url}。好`, `${url}%E3%80%82`];
  for (const text of [...pasted, url.replace('#', '%23'), url.replace('#e=', '%23e%3D')])
    assert.deepEqual(linkIn(text), {kind: 'e', packed, actions: ''}, text);
  const {link} = read('experiments-1.2.0').raft;
  const [, journal, actions] = /#j=(.*)&a=(.*)/.exec(link);
  assert.deepEqual(linkIn(`${link.replace('#', '%23')}).`), {kind: 'j', packed: journal, actions});
  assert.equal(linkIn('https://example.org/open?scenario=x&e=1'), null);
});

test('a link that is cut anywhere says so', async () => {
  for (let length = 0; length < packed.length - 1; length++)
    await assert.rejects(unpackExperiment(linkIn(`#e=${packed.slice(0, length)}`).packed), {code: 'cut'});
});

test('anything else is damaged', async () => {
  const rests = [
    '[]',
    '[[1],["2"],[""],[],null,"",0]',
    '[[1],[2],[""],[[7,"a","",[]]],null,"",0]',
    '[[1],[2],[""],[],null,{},0]',
  ];
  for (const data of ['AAAA', ...(await Promise.all(rests.map(rest => packJournal(`{}\n${rest}`))))])
    await assert.rejects(unpackExperiment(`${data.length}.${data}z`), {code: 'damaged'});
});
