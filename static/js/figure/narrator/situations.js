/**
 * Tells the situation where no story is told: what is going on and why. It stays until it has been read, but only while it is
 * true of the picture.
 */

import {serviceName} from '../../core/words.js';
import {situationsOf} from '../../lenses/shared/scene.js';
import {KIND_WEIGHT} from '../stage/weight.js';

/** @typedef {import('../../types.js').Shown} Shown */
/** @typedef {import('../../types.js').Told} Told */
/** @typedef {import('../../types.js').View} View */

const ALL_RUNNING = 'situation.rest.all';

export class SituationTeller {
  /** @param {import('../../types.js').Ctx} ctx @param {import('./floor.js').Floor} floor */
  constructor(ctx, floor) {
    this.ctx = ctx;
    this.floor = floor;
    /** What the present words were made of. @type {Told|null} */ this.said = null;
  }

  /** @param {Shown} shown @returns {boolean} whether there are words for it */
  tell(shown) {
    const {floor} = this;
    const now = this.ctx.playhead.wall();
    if (floor.topic && !shown.playing && floor.weight >= KIND_WEIGHT.say) return true;
    const all = shown.view ? this.allIn(shown.view) : [];
    const same = all.find(one => this.hasFloor(one));
    const told = same && shown.playing && now < floor.until ? same : all[0];
    if (!told) floor.topic = '';
    else if (told === same) this.say(told);
    else this.begin(told, now);
    return Boolean(told);
  }

  /** The situations that are true and have words, the most urgent first. @param {View} view */
  allIn(view) {
    return situationsOf(view, this.ctx.lens)
      .filter(({key}) => this.ctx.i18n.has(key))
      .map(told => (told.invitesCrash && !this.mayCrash(view) ? {...told, key: ALL_RUNNING} : told));
  }

  /** False on a page that only watches, and in a challenge that has other moves. @param {View} view */
  mayCrash(view) {
    const {connection, playhead} = this.ctx;
    return playhead.mayDrive && Object.keys(view.nodes).some(id => connection && !connection.forbids(`crash ${id}`));
  }

  /** @param {Told} situation */
  topicOf({about, key}) {
    return `${about} ${key} ${this.ctx.i18n.lang()}`;
  }

  /** @param {Told} situation */
  hasFloor(situation) {
    return this.topicOf(situation) === this.floor.topic;
  }

  /** Puts its words in place. While it keeps the floor, its numbers go on counting. @param {Told} situation */
  say(situation) {
    const {ctx, floor} = this;
    if (situation === this.said && this.hasFloor(situation)) return;
    this.said = situation;
    const parts = ctx.i18n.parts(situation.key, situation.params);
    floor.say({kind: 'situation', parts, source: serviceName(ctx, ctx.lens.service)});
  }

  /** @param {Told} situation @param {number} now */
  begin(situation, now) {
    this.say(situation);
    this.floor.topic = this.topicOf(situation);
    this.floor.begin(now, situation.weight);
    const familiar = situation.isReadOnce ? this.ctx.playhead.roomPlayer?.familiar : undefined;
    if (!familiar?.keys.has(situation.key)) this.floor.keepUntilRead();
    familiar?.note(situation.key, now, true);
  }
}
