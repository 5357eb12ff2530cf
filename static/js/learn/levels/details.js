/** Draws a puzzle level as *Details*: a ring of servers beside a table of their state. It is used for protocols that
 * have no shelves (the cells of state drawn beside each server). */

import {boxAround, grown} from '../../figure/ring/geometry.js';
import {usualPart} from '../../figure/stage/labels.js';
import {Stage} from '../../figure/stage/stage.js';
import {NodePointing} from './pointing.js';

/** If a ring of more than three nodes is narrower than this, its labels are left out to make space for messages. */
const LABELS_EM = 32;

export class LevelDetails extends Stage {
  /** @param {ConstructorParameters<typeof Stage>} given */
  constructor(...given) {
    super(...given);
    this.messages.draw = () => undefined; // waiting.js draws them
  }

  /** @param {Parameters<Stage['layOut']>} room */
  layOut(...room) {
    const box = super.layOut(...room);
    const places = Object.values(box.nodes);
    if (this.parts.board && places.length > 3 && box.w < LABELS_EM * box.type)
      for (const place of places) place.label = undefined;
    return box;
  }

  makePointing() {
    return new NodePointing(this);
  }

  /** @returns {import('./places.js').Ground|null} */
  get ground() {
    if (!this.surface) return null;
    /** @type {import('../../figure/stage/layout.js').Layout} */ const {nodes, clients, r, type, top, w, h} = this.box;
    const servers = Object.values(nodes);
    const taken = [
      ...servers.map(({x, y}) => grown(boxAround({x, y: y - 1.15 * r}, r), 2)), // crowns
      ...servers.flatMap(({label}) => (label ? [usualPart(label, type)] : [])),
      ...Object.values(clients).flatMap(({label}) => label ?? []),
    ];
    const discs = {...this.surface.servers, ...this.surface.clients};
    return {area: {left: 0, top, right: w, bottom: this.box.column ? top : h}, type, discs, taken};
  }
}
