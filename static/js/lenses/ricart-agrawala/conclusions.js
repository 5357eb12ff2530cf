/** What comes of an experiment in mutual exclusion. */

import {say, saysStuck, standingRules, stuck, whatWorks} from '../conclusions/saying.js';
import {ownOrdersOnly} from '../shared/conclusions/any.js';
import {situationOf} from '../shared/scene.js';
import {TURN} from '../situations/telling.js';
import {lostPermission} from './situations.js';

/** @typedef {Partial<import('../../types.js').Conclusions>} Conclusions */

/** @type {Conclusions} */
const ofEntering = {
  obstacle(experiment) {
    const {scene, asks} = experiment;
    const lost = lostPermission(scene);
    const first = lost?.params.node;
    const nodes = lost ? asks.map(e => e.node).filter(id => id in scene.state(first).deferred) : [];
    return lost && nodes.length ? [say('mutex.behind', {nodes, first}), lost] : (stuck(experiment) ?? lost);
  },
  question: ({asks}) => (asks.length ? say('ask.enter', {nodes: asks.map(e => e.node)}) : null),
  fault(experiment) {
    const works = whatWorks(experiment);
    const {scene, lens} = experiment;
    const waiting = situationOf(scene.view, lens);
    if (saysStuck(works)) return waiting && waiting.weight >= TURN ? [waiting, works] : works;
    const lost = lostPermission(scene);
    if (lost) return lost;
    const [entered] = experiment.all('enter');
    if (entered) return say('mutex.entered', {node: entered.node});
    const isAsking = scene.up.some(id => scene.state(id).number && !scene.state(id).inside);
    return isAsking && !scene.cut.size && !standingRules(scene) ? null : works;
  },
  order(experiment) {
    const nodes = experiment.asks.map(e => e.node);
    const entered = experiment.all('enter').filter(({node}) => nodes.includes(node));
    if (new Set(entered.map(({node}) => node)).size < nodes.length) return null;
    const [first, second] = entered;
    if (nodes.length < 2) return say('mutex.entered', {node: first.node});
    const params = {first: first.node, second: second.node, number: first.data.number, other: second.data.number};
    return say(params.number === params.other ? 'mutex.tie' : 'mutex.in-turn', params);
  },
};

export const conclusions = ownOrdersOnly(ofEntering);
