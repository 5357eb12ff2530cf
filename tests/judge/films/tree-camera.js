/** Films the stories that the tree of znodes shows, as camera.js does for the ring. */

import {fittedFrame} from '../../../static/js/figure/tree/frame.js';
import {modelAt} from '../../../static/js/figure/tree/models.js';
import {pictureShapes} from '../../../static/js/figure/tree/picture.js';
import {sceneOf} from '../../../static/js/figure/tree/scene.js';
import {wireShapes} from '../../../static/js/figure/tree/shapes-wires.js';
import {markupOf} from '../overlaps.js';
import {BUGS, faultsOf} from './check-tree.js';

/** The sizes of type that the room's styles give. */
const TYPE_PX = {laptop: 16, phone: 13};

export class TreeCamera {
  /** @param {import('./camera.js').Options} options */
  constructor(ctx, caption, options) {
    Object.assign(this, {ctx, caption, options, films: [], story: '', moment: ''});
  }

  /** Call this after each picture. */
  look() {
    const {ctx, options} = this;
    const {player, roomPlayer, shown, activity} = ctx.playhead;
    if (!ctx.lens.showsTree || !player?.beat || activity.isWaiting) return;
    const origin = roomPlayer.plan?.origin;
    const story = JSON.stringify([origin?.since, origin?.actions[0]]);
    const [sentence, phase] = [this.caption.words.textContent, player.state.name === 'playing' ? 'midway' : 'rests'];
    const moment = JSON.stringify([story, player.index, sentence, phase]);
    if (moment === this.moment) return;
    if (story !== this.story) this.films.push([]);
    Object.assign(this, {story, moment});
    const scene = sceneOf(ctx, modelAt(ctx, shown.view), shown, {});
    const pictures = Object.entries(options.sizes).map(([device, [width, height]]) => {
      const {shot, layout} = fittedFrame(scene, {width, height, em: TYPE_PX[device]});
      return {device, shot, layout, shapes: [...pictureShapes(shot, layout), ...wireShapes(layout, shown.view.messages, shown.time)]};
    });
    const markup = markupOf(pictures.find(({device}) => device === options.drawn)?.shapes ?? []);
    this.films.at(-1).push({sentence, phase, place: String(player.index + 1), view: shown.view, side: ctx.lens.client, pictures, markup});
  }

  /** Hands over the films so far. With the option `isSeeded`, their faults are the checks that miss a seeded bug. */
  take() {
    this.story = '';
    return this.films.splice(0).map(frames => ({
      frames: frames.map(({sentence, place, phase, markup}) => ({sentence, place, phase, markup})),
      faults: this.options.isSeeded ? blindChecks(frames) : faultsOf(frames),
    }));
  }
}

/** The checks that miss their own bug in the second half of a film. */
const blindChecks = frames =>
  Object.entries(BUGS).flatMap(([check, bug]) => {
    const copy = structuredClone(frames);
    for (const {pictures} of copy.slice(copy.length >> 1)) pictures.forEach(bug);
    return faultsOf(copy).some(it => it.check === check) ? [] : {check, what: 'misses its bug', place: '', sentence: ''};
  });
