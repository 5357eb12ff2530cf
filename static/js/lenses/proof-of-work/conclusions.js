/** What comes of an experiment among miners. */

import {say, whatWorksAndLags} from '../conclusions/saying.js';
import {situationOn} from '../shared/conclusions/any.js';

/** @typedef {import('../../figure/story/experiment.js').Experiment} Experiment */
/** @typedef {Partial<import('../../types.js').Conclusions>} Conclusions */
/** @typedef {import('../../types.js').Fields} Fields */

/** In virtual µs: by then a block has reached all miners that it can. */
const SPREADS_US = 60_000;

/** @type {Conclusions} */
export const conclusions = {
  question: ({request, asks: [ask]}) => (request ? say('ask.pay') : ask ? say('ask.luck', {node: ask.node}) : null),
  request({request, answer, lens}) {
    if (!request || !answer) return null;
    const params = {coin: request.op.key, to: request.op.value, count: lens.described.options?.confirmations ?? 2};
    return say(answer.data.result === 'paid' ? 'pow.paid' : 'pow.spent', params);
  },
  order(experiment) {
    const {scene, asks, elapsed} = experiment;
    const [{node}] = asks;
    const found = experiment.all('found').find(it => it.node === node)?.data;
    if (!found || elapsed < SPREADS_US) return null;
    const has = (/** @type {string} */ id) =>
      scene.state(id).chain.some((/** @type {any} */ b) => b.id === found.block);
    const params = {node, height: found.height, have: scene.up.filter(has).length, of: scene.up.length};
    return [say(params.have === params.of ? 'pow.spread' : 'pow.contested', params), ...undonePayment(experiment)];
  },
  impasse: experiment =>
    experiment.request && !experiment.all('found').length ? say('pow.no-block', {}, 'luck') : null,
  fault: experiment =>
    whatWorksAndLags(experiment, scene => undonePayment(experiment)[0] ?? situationOn(scene, 'fork')),
};

/** The first payment that a miner has lost by switching to another chain. @param {Experiment} experiment */
function undonePayment(experiment) {
  const lost = experiment.all('reorganise').flatMap(({node, data}) => {
    /** @type {Fields[]} */ const kept = experiment.scene
      .state(node)
      .chain.flatMap((/** @type {Fields} */ it) => it.payments ?? []);
    return data.payments.filter(
      (/** @type {Fields} */ {coin, to}) => !kept.some(it => it.coin === coin && it.to === to),
    );
  });
  return lost.slice(0, 1).map(({coin, to}) => say('pow.undone', {coin, to}));
}
