/** Aims a page's stages as a lesson directs, and at the words that are pointed at. */

import {serversOf} from '../../core/leaders.js';
import {directStage} from './beat.js';
import {selectorOf} from '../board/names.js';
import {endpointsOf, ends, followedIn, messagesOf, namesOf} from '../stage/direction.js';
import {messageInWords} from '../stage/sentences.js';

/** @import {Direction, Objects} from '../stage/direction.js' */

export class Spotlight {
  /** @param {import('../../types.js').Ctx & {stages?: import('../stages.js').Stages}} ctx @param {HTMLElement} root holds the stages */
  constructor(ctx, root) {
    this.ctx = ctx;
    this.root = root;
    this.everyFrame = true;
    /** @type {Direction} */ this.direction = {focus: []};
    this.linked = false;
  }

  /** @param {Direction} direction */
  aim(direction) {
    if (JSON.stringify(direction) === JSON.stringify(this.direction)) return;
    this.direction = direction;
    const {focus, named = [], prefersBoard = false} = direction;
    this.root.classList.toggle('on-board', prefersBoard || namesOf([...focus, ...named], 'board').length > 0);
    directStage(this.ctx, direction);
    if (direction.picture !== undefined)
      this.ctx.lenses.usePicture((this.ctx.showing.picture = direction.picture), this.ctx);
    this.ctx.playhead.changed({hover: true, size: true});
  }

  /** @param {Objects|null} objects */
  point(objects) {
    directStage(this.ctx, this.ctx.direction, objects);
    this.ctx.playhead.changed({hover: true});
  }

  /** What the picture shows of these objects now, for those who don't see it. @param {Objects} objects */
  describe(objects) {
    const nameOf = (/** @type {string} */ id) =>
      this.root.querySelector(`[data-node="${CSS.escape(id)}"]`)?.getAttribute('aria-label');
    const onBoard = namesOf(objects, 'board').flatMap(name => [...this.root.querySelectorAll(selectorOf(name))]);
    const owners = namesOf(this.ctx.beat && !onBoard.length ? objects : [], 'board').flatMap(name =>
      this.ownersOf(name),
    );
    const all = [
      ...[...new Set([...endpointsOf(objects), ...owners])].map(nameOf),
      ...messagesOf(objects, this.ctx.playhead.shown.view).map(m => messageInWords(this.ctx, m)),
      ...onBoard.map(el => [...el.querySelectorAll('text')].map(it => it.textContent).join(' ')),
    ];
    return all.filter(Boolean).join('; ');
  }

  /** Returns the servers that a pointer refers to: `n2` for `n2 at 5`, and all servers for a pointer that names none, such
   * as `column 5`. @param {string} name */
  ownersOf(name) {
    const servers = serversOf(this.ctx.playhead.shown.view, this.ctx.lens);
    const named = servers.filter(id => name.split(' ').includes(id));
    return named.length ? named : servers;
  }

  /** @param {import('../../types.js').Shown} shown */
  draw({view}) {
    const {pointed} = this.ctx;
    const direction = pointed ? {focus: pointed} : this.direction;
    const links = namesOf(pointed ?? [], 'link');
    const found = followedIn(direction.focus, view).map(m => m.id);
    const asksForMessages = links.length > 0 || namesOf(pointed ?? [], 'message').length > 0;
    const isAboutMessages = namesOf(direction.focus, 'message').length > 0 && found.length > 0;
    const before = String([...(this.ctx.journey.pointed ?? ['all'])]);
    this.ctx.journey.pointed = asksForMessages || isAboutMessages ? new Set(found) : null;
    // The stage has been drawn already, and at rest nothing else asks for another picture.
    if (before !== String([...(this.ctx.journey.pointed ?? ['all'])])) this.ctx.playhead.changed({hover: true});
    const [src, dst] = links.length ? ends(links[0]) : ['', ''];
    if (pointed || this.linked)
      for (const {stage} of this.ctx.stages?.parts ?? [])
        if (stage.pointing) stage.pointing.hovered.link = src && dst ? {src, dst} : null;
    this.linked = Boolean(src);
  }
}
