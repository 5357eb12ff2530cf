/** What can be asked of a transfer when a server crashes and its last messages reach only some. */

import {isPlain, trapped} from './cluster.js';
import {commit} from './commit.js';

const DECISIONS = ['PreCommit', 'Commit', 'DoCommit', 'Abort'];

/** A sender that lives may send again, so then nothing is asked. @param {import('../../figure/story/experiment.js').Experiment} experiment */
export function ofArrangement(experiment) {
  const {mishaps, timers, asks, scene, lens} = experiment;
  const isFinal = mishaps.every(
    ({verb, message}) => verb === 'drop' && scene.view.nodes[message.src].status === 'crashed',
  );
  if (asks.length || timers.length || !isFinal || !isPlain(scene) || scene.cut.size || trapped(scene).length)
    return null;
  if (scene.flying.some(({held}) => held) || !['2pc', '3pc'].includes(lens.service)) return null;
  return mishaps.every(({message}) => DECISIONS.includes(message.type)) ? commit(experiment) : null;
}
