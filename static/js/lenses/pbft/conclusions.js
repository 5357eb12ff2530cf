/** What comes of an experiment in PBFT. */

import {noAnswer, present, say, stuck, whatWorks} from '../conclusions/saying.js';
import {situationOn} from '../shared/conclusions/any.js';
import {tooManyFaults} from './situations.js';

/** @typedef {Partial<import('../../types.js').Conclusions>} Conclusions */

/** @type {Conclusions} */
export const conclusions = {
  question({faults: [fault], request, scene}) {
    const lie = request && fault && scene.view.nodes[fault.node]?.byzantine;
    return lie ? say(lie === 'silent' ? 'ask.silent' : 'ask.liar', {node: fault.node}) : null;
  },
  fault: experiment => present(whatWorks(experiment), situationOn(experiment.scene, 'primary')),
  obstacle(experiment) {
    const {scene, request} = experiment;
    const why = tooManyFaults(scene);
    return stuck(experiment) ?? (request && why && [noAnswer(request), {...why, needsRepair: true}]);
  },
  request(experiment) {
    const {request, answer, scene, lens} = experiment;
    if (!request || !answer) return null;
    const liars = scene.up.filter(id => scene.view.nodes[id].byzantine);
    const f = Number(lens.described.options?.faulty ?? 1);
    const params = {...request, liars, f, need: lens.majority(scene.members.length), of: scene.members.length};
    if (liars.length > f) return say('pbft.deceivable', {...params, result: answer.data.result});
    const {op, result} = answer.data;
    if (op.op === 'get' && result && f) return say('pbft.read', {...request, key: op.key, result});
    const change = experiment.all('new-view').at(-1);
    if (change) return say('pbft.replaced', {...params, primary: change.node, view: change.data.view});
    return say(liars.length ? 'pbft.despite' : 'pbft.executed', params);
  },
};
