/** The NWR playground as it is told and drawn, in a room or from a recording. room/playground adds what a visitor can do. */

import {isLateRule, latestPolicy} from '../../lenses/quorum/policies.js';
import {WITH_ROW} from '../lenses.js';
import {READER, RIVAL, WRITER} from '../../core/roles.js';
import {retold} from './story.js';

/** @import {Ctx, Lens} from '../../types.js' */
/** @import {Facts} from './facts.js' */

/** A client's name in a sentence has its colour in the picture. */
const HUES = [
  [WRITER, 'value'],
  [READER, 'discover'],
  [RIVAL, 'prevote'],
];

export class ToldPlayground {
  /** @param {Ctx} ctx */
  constructor(ctx) {
    this.ctx = ctx;
    /** For each kind of request, the event after which one was told in full. @type {Record<string, number>} */
    this.explained = {};
  }

  /** Whether the run is one that the playground can show. */
  get fitsRun() {
    return true;
  }

  get isOn() {
    return this.ctx.showing.names.join() === WITH_ROW && this.fitsRun;
  }

  /** Whether a story invites its reader to drag the handles. */
  get invitesToDrag() {
    return false;
  }

  /** The buttons to suggest after a story. @param {Facts} _facts at its end @returns {string[]} */
  suggestions(_facts) {
    return [];
  }

  /** @param {HTMLElement} _root @returns {import('./live.js').Controls|undefined} */
  mount(_root) {
    return undefined;
  }

  /** Whether the picture shows a standing rule of the network. @param {string} rule */
  drawsRule(rule) {
    const {playhead, lens} = this.ctx;
    return this.isOn && isLateRule(rule) && Boolean(latestPolicy(playhead.shown.view, lens));
  }

  /** Gives the store's lens the playground's colours and stories. @param {Lens} lens */
  extend(lens) {
    lens.hueOf = name => HUES.find(([role]) => this.ctx.i18n.t(`role.client.${role}`) === name)?.[1] ?? 'client';
    lens.direct = (stretch, isProvoked, cut) => {
      const shown = this.ctx.lenses.onStage(lens);
      if (!isProvoked || !this.isOn) return cut(shown);
      return retold(cut(shown), shown, stretch, {
        isFamiliar: kind => (this.explained[kind] ??= stretch.before.seq) !== stretch.before.seq,
        mayDrag: this.invitesToDrag,
        suggestions: facts => this.suggestions(facts),
      });
    };
  }
}
