/** Reads runs in which a fault interrupts a request, one in a line, and answers each with the beats of the fault's story. */

import {createInterface} from 'node:readline';
import {decodeEvent} from '../../static/js/core/reduce.js';
import {direct} from '../../static/js/figure/story/director.js';
import {Experiment} from '../../static/js/figure/story/experiment.js';
import {Clock, makeContext} from './theatre.js';

for await (const line of createInterface({input: process.stdin})) {
  const {services, show, start, before, end, ...traces} = JSON.parse(line);
  const [asked, between, faults, later] = traces.events.map(events => events.map(decodeEvent));
  const {lens} = await makeContext({services, show, config: {}}, 'en', new Clock());
  const request = new Experiment(lens, start, asked);
  request.advance([...asked, ...between], before, before.time);
  const stretch = {before, events: [...faults, ...later], began: faults[0].time, end};
  const {beats} = direct(lens, stretch, new Experiment(lens, before, faults, request));
  console.log(JSON.stringify(beats));
}
