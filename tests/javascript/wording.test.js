/** Words never steer code: a text can be reworded or translated, and a key renamed, without changing what is shown. */

import assert from 'node:assert/strict';
import {readdirSync, readFileSync} from 'node:fs';
import {test} from 'node:test';
import {directionOf} from '../../static/js/figure/beats.js';
import {shotOf} from '../../static/js/figure/stage/shot.js';
import {ROOT, told} from './told.js';

/** The direction and the shot during each sentence of a step. */
function picturesOf(step, lang) {
  const sentences = [
    ...[step, ...step.beats].map(beat => [beat, beat.caption]),
    ...[step.after, step.predict?.question, step.predict?.reveal].map(said => [step, said]),
  ];
  return sentences.map(([beat, said]) => {
    const direction = directionOf(step, beat, said?.[lang] ?? [], false);
    return {direction, shot: shotOf({lens: {}, direction})};
  });
}

test('rewording a lesson changes none of its shots', () => {
  for (const [written, ...reworded] of told)
    for (const steps of reworded)
      for (const [i, step] of steps.entries()) {
        assert.notDeepEqual(step.caption, written[i].caption);
        for (const lang of ['en', 'zh'])
          assert.deepEqual(picturesOf(step, lang), picturesOf(written[i], lang), step.id);
      }
});

/** The lines of the front end without comments, each with its file. */
const LINES = readdirSync(`${ROOT}/static/js`, {recursive: true})
  .filter(name => name.endsWith('.js'))
  .flatMap(name =>
    readFileSync(`${ROOT}/static/js/${name}`, 'utf8')
      .replace(/\/\*[\s\S]*?\*\/| \/\/ .*/g, '')
      .split('\n')
      .map(line => `${name.replaceAll('\\', '/')}: ${line.trim()}`),
  );
const filesWith = pattern => LINES.filter(line => pattern.test(line)).map(line => line.split(':')[0]);

test('no code tests a key of the catalogues by a pattern or a prefix', () => {
  const kinds = 'beat|board|conclusion|logs|pill|rule|situation';
  const prefix = new RegExp(`(startsWith|endsWith|includes)\\(['\`](${kinds})\\.`);
  const pattern = new RegExp(
    `/\\^?\\(?(${kinds})\\\\\\.|\\.test\\((?!e\\.)\\w+\\??\\.key\\)|\\.key\\??\\.(startsWith|endsWith|match)\\(`,
  );
  assert.deepEqual(filesWith(prefix), ['lenses/stories/cues.js'], 'only cue() tells a whole key from the end of one');
  assert.deepEqual(filesWith(pattern), []);
});

test('no lens tests the name of a rule by a pattern', () => {
  const found = filesWith(/^lenses\/.*(\brule\.(startsWith|endsWith|match)\(|\.(test|exec)\((\w+\.)?rule\))/);
  assert.deepEqual(found, ['lenses/base.js'], 'only the base lens guesses, for protocols that it does not know');
});

test('no pattern has a Chinese word, as one over both languages of a text would', () => {
  assert.deepEqual(filesWith(/^(core|figure|lenses|room|learn)\/.*[|/]\p{Script=Han}{2,}[|/]/u), [
    'core/linebreaks.js',
  ]);
});
