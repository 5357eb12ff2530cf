/** A quick press of the clicker gives an experiment's marks only when the picture shows its pose. */

import assert from 'node:assert/strict';
import test from 'node:test';

import '../judge/page.js';
import {showPose} from '../../static/js/teach/class/experiment.js';

const POSE = {seq: 40, time: 900};

/** Whether a picture is taken to the pose, in a room whose latest event is `head`. */
function isTakenThere(head) {
  let isTaken = false;
  const playhead = {
    shown: {seq: 30, time: 700},
    following: true,
    arrangement: [{commands: ['crash n1']}],
    wall() {},
    present() {},
  };
  playhead.follow = () => (isTaken = true);
  const screen = {kind: 'experiment', experiment: {seq: POSE.seq, commands: ['crash n1']}};
  showPose({ctx: {playhead, store: {head, now: POSE.time}}, model: {everybody: {}, screen}});
  return isTaken;
}

test('a picture that still shows the lead-up is taken to the pose', () => assert.ok(isTakenThere(POSE.seq)));

test('a run that has left the plan stays where it is', () => assert.ok(!isTakenThere(POSE.seq + 5)));
