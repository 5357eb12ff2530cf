/** A quick press of the clicker gives an experiment's marks only when the picture shows its pose. */

import assert from 'node:assert/strict';
import test from 'node:test';

import '../judge/page.js';
import {reachPose} from '../../static/js/teach/class/experiment.js';

const POSE = {seq: 40, time: 900};

/** The picture at the end of the wait, if it shows these moments one after the other, and stays at the last. */
async function shownAfterWaiting([first, ...later]) {
  let wall = 0;
  const playhead = {shown: first, following: true, arrangement: [{commands: ['crash n1']}], wall: () => wall};
  playhead.later = (call, ms) => {
    wall += ms;
    playhead.shown = later.shift() ?? playhead.shown;
    call();
  };
  const screen = {kind: 'experiment', experiment: {seq: POSE.seq, commands: ['crash n1']}};
  await reachPose({ctx: {playhead, store: {head: POSE.seq, now: POSE.time}}, model: {everybody: {}, screen}});
  return playhead.shown;
}

test('it waits while the picture shows the lead-up', async () => {
  assert.equal(await shownAfterWaiting([{seq: 30, time: 700}, {seq: 40, time: 800}, POSE]), POSE);
});

test('it waits while the picture shows the previous ending', async () => {
  assert.equal(await shownAfterWaiting([{seq: 75, time: 2000}, POSE]), POSE);
});

test('it gives up on a picture that never arrives', async () => {
  const stuck = {seq: 30, time: 700};
  assert.equal(await shownAfterWaiting([stuck]), stuck);
});
