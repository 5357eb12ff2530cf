/** Restricts pointer input in a puzzle level to one gesture: a tap on a node, which opens that node's menu. */

import {Pointing} from '../../figure/stage/pointing.js';

export class NodePointing extends Pointing {
  /** @param {Parameters<Pointing['find']>} point @returns {ReturnType<Pointing['find']>} */
  find(...point) {
    const target = super.find(...point);
    return target.kind === 'node' ? target : {kind: '', id: ''};
  }

  /** @param {ReturnType<Pointing['find']>} target */
  double(target) {
    this.openMenu(target);
  }

  cut() {}
}
