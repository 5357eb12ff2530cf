/** What comes of an experiment among the Byzantine generals. */

import {say, whatWorks} from '../conclusions/saying.js';
import {situationOf} from '../shared/scene.js';

/** @typedef {import('../../figure/story/experiment.js').Experiment} Experiment */
/** @typedef {Partial<import('../../types.js').Conclusions>} Conclusions */

/** Whether an order is still being relayed, or a general waits for one. @param {Experiment['scene']} scene */
function isBattleOn({view, lens, flying, up}) {
  const isDeciding = (/** @type {string} */ id) => Object.keys(view.nodes[id].services[lens.service].timers).length > 0;
  return up.some(isDeciding) || flying.some(m => m.service === lens.service && !m.held && up.includes(m.dst));
}

/** In virtual µs: by then an order has reached the lieutenants. */
const BATTLE_US = 55_000;

/** @type {Conclusions} */
export const conclusions = {
  question: ({request}) => request && say('ask.order-given'),
  request(experiment) {
    const battle = experiment.answer && experiment.all('command').at(-1)?.data.battle;
    const {scene} = experiment;
    const loyal = scene.up.filter(id => !scene.view.nodes[id].byzantine).map(id => scene.state(id));
    if (!battle || !loyal.every(s => s.battle < battle || s.decision) || experiment.elapsed < BATTLE_US) return null;
    if (!loyal.some(s => s.role !== 'commander')) return say('generals.none-loyal');
    const situation = situationOf(scene.view, scene.lens);
    if (situation?.isResult) return situation;
    const nodes = scene.up.filter(id => scene.state(id).battle < battle);
    if (!nodes.length || isBattleOn(scene)) return null;
    const rest = scene.up.filter(id => !nodes.includes(id) && !scene.view.nodes[id].byzantine);
    const agreed = rest.length > 1 ? [say('generals.rest', {nodes: rest, order: scene.state(rest[0]).decision})] : [];
    return [...agreed, say('generals.unheard', {nodes})];
  },
  /** An order that has left the commander is carried out without it. */
  fault(experiment) {
    const {scene, lens} = experiment;
    if (isBattleOn(scene)) return null;
    const situation = situationOf(scene.view, lens);
    const decisions = experiment.all('obey', 'choose', 'exposed').filter(({node}) => !scene.view.nodes[node].byzantine);
    return situation?.isResult && decisions.length ? situation : whatWorks(experiment);
  },
};
