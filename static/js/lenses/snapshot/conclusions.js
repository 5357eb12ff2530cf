/** What comes of an experiment in the bank that takes snapshots. */

import {present, say, stuck, whatWorks} from '../conclusions/saying.js';
import {ownOrdersOnly} from '../shared/conclusions/any.js';
import {situationOf, situationsOf} from '../shared/scene.js';

/** @typedef {import('../../figure/story/experiment.js').Experiment} Experiment */
/** @typedef {Partial<import('../../types.js').Conclusions>} Conclusions */

/** A channel of the bank has lost a message, or null. @param {Experiment['scene']} scene
 * @param {string[]} [senders] @param {string[]} [receivers] */
function lostOnChannel(scene, senders = scene.members, receivers = scene.up) {
  for (const dst of receivers.filter(id => scene.up.includes(id))) {
    const {received, early} = scene.state(dst);
    const accountedFor = (/** @type {string} */ id) =>
      received[id] + (early[id]?.length ?? 0) + scene.flying.filter(m => m.src === id && m.dst === dst).length;
    const src = senders.find(id => scene.state(id).sent[dst] > accountedFor(id));
    if (src)
      return say('snapshot.lost', {src, dst, isOrdered: scene.lens.described.options?.fifo}, '', {isStatus: true});
  }
  return null;
}

/** @param {import('../../types.js').Event} [order] */
const paymentIn = order => order?.why.find(([rule]) => rule === 'pay')?.[1];

/** @type {Conclusions} */
const ofOrders = {
  fault(experiment) {
    const {before, scene} = experiment;
    const [old, result] = [before, scene].map(at => situationsOf(at.view, at.lens).find(it => it.isResult));
    const completed = result && result.about !== old?.about ? result : null;
    const [arrived] = experiment.all('received', 'on-its-way').filter(({node}) => !before.up.includes(node));
    const paid = arrived
      ? say('snapshot.paid', {to: arrived.node, node: arrived.data.sender, amount: arrived.data.amount})
      : null;
    const [lost, latest] = [lostOnChannel(scene), situationOf(scene.view, scene.lens)];
    if (lost && latest?.topic === 'markers' && !scene.flying.length)
      return [lost, say('snapshot.incomplete', latest.params, '', {isStatus: true})];
    return present(lost ?? paid, whatWorks(experiment), completed);
  },
  obstacle(experiment) {
    const {scene, asks} = experiment;
    const to = paymentIn(asks[0])?.to;
    if (to && !scene.up.includes(to) && scene.talk(asks[0].node, to))
      return say('snapshot.waits', {to}, '', {needsRepair: true});
    return to ? lostOnChannel(scene, [asks[0].node], [to]) : (stuck(experiment) ?? lostOnChannel(scene));
  },
  question({asks: [ask]}) {
    const pays = paymentIn(ask);
    return ask ? say(pays ? 'ask.payment' : 'ask.snapshot', {...pays, node: ask.node}) : null;
  },
  order(experiment) {
    const {scene, lens, asks} = experiment;
    const [{node, why}] = asks;
    const [rule, data] = why.find(([name]) => name === 'pay' || name === 'begin') ?? [];
    if (rule === 'begin')
      return situationsOf(scene.view, lens).find(it => it.isResult && it.params.number === data?.snapshot) ?? null;
    if (!data) return say('snapshot.poor', {node});
    const arrived = experiment
      .all('received', 'on-its-way')
      .some(it => it.node === data.to && it.data.sender === node && it.data.amount === data.amount);
    return arrived ? say('snapshot.paid', {...data, node}) : null;
  },
};

export const conclusions = ownOrdersOnly(ofOrders);
