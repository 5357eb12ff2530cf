/**
 * A scene in a page: a choice of recorded runs, the stage, the words, and what is counted below them. A `TapePlayer` plays the
 * run. It begins by itself when somebody sees it, unless motion is not wanted.
 */

import {html, render} from '../../../vendor/lit-html/lit-html.js';
import {fetchJson} from '../../core/api.js';
import {plainText} from '../../core/reading.js';
import {Story} from '../../core/story.js';
import {Spotlight} from '../authored/spotlight.js';
import {Lenses} from '../lenses.js';
import {partsOfNarration} from '../stage/wording.js';
import {playable} from '../recording.js';
import {controls} from './controls.js';
import {Described} from './described.js';
import {directionIn} from './direction.js';
import {directedBeats, loadDirector, scriptedBeats} from './lines.js';
import {loadStages, PageStages} from './stages.js';
import {TapePlayer} from './tape-player.js';
import {isSilent, linesOfRun, silentLine} from './tape.js';

/** @typedef {{name: string, title: Record<string, string>}} Choice */
/** @typedef {import('../../types.js').Ctx} Ctx */
/** @typedef {import('../../types.js').Shown} Shown */
/** @typedef {import('../../core/wire.js').Recording} Recording */
/** What stands below the stage at a moment. @typedef {(shown: Shown) => ReturnType<typeof html>|string} Facts */

export class Player {
  /** @param {HTMLElement} root @param {Ctx['i18n']} i18n @param {Choice[]} choices @param {(ctx: Ctx) => Facts} counting called with each run */
  constructor(root, i18n, choices, counting = () => () => '') {
    this.root = root;
    this.i18n = i18n;
    this.choices = choices;
    this.counting = counting;
    /** @type {Facts} */ this.counted = () => '';
    this.chosen = choices[0].name;
    /** Somebody has taken it in hand: from then on it does nothing by itself. */
    this.touched = false;
    this.seen = false;
    /** The run that is loaded plays when it has come. */
    this.isWanted = false;
    /** @type {Recording|null} */ this.run = null;
    /** @type {TapePlayer|null} */ this.show = null;
    /** @type {PageStages|null} */ this.stage = null;
    /** @type {Described|null} */ this.described = null;
    /** @type {import('./lines.js').Director|null} */ this.director = null;
    this.speak();
    this.figure = /** @type {HTMLElement} */ (root.querySelector('.f-stages'));
  }

  get ctx() {
    return this.show?.ctx;
  }

  /** @param {string} [name] */
  async load(name = this.chosen) {
    this.chosen = name;
    this.speak();
    const [run, lenses] = await Promise.all([this.recording(name), new Lenses().load()]);
    if (isSilent({run})) this.director ??= await loadDirector(this.i18n);
    const ctx = playable(name, run, lenses, this.i18n);
    await lenses.usePicture(run.picture ?? '', ctx);
    await loadStages(ctx, lenses.names);
    if (this.chosen === name) this.open(run, ctx);
  }

  /** @param {string} name @returns {Promise<Recording>} */
  recording(name) {
    return fetchJson(`/api/scenarios/${encodeURIComponent(name)}/recording`);
  }

  /** What makes the room in which it can be taken in hand. @returns {import('../../types.js').Fields} */
  get room() {
    return {scenario: this.chosen, show: this.ctx?.lenses.names, picture: this.run?.picture};
  }

  /** They begin with the first thing that the run says.
   * @param {Recording} run @param {Ctx} ctx @param {{seq: number, time: number}} end */
  beatsOf(run, ctx, end) {
    const {store} = ctx;
    if (this.director && isSilent({run})) return directedBeats(ctx, this.director, run.view, end, run.speed);
    const [first = silentLine({seq: 0, time: 0}, run.speed), ...later] = linesOfRun(run);
    const seq = Math.min(store.seqAt(first.time), (later[0]?.seq ?? Infinity) - 1);
    return scriptedBeats(ctx, [{...first, seq}, ...later], end);
  }

  /** @param {Recording} run @param {Ctx} ctx */
  open(run, ctx) {
    const {store, playhead} = ctx;
    const end = {seq: store.head, time: store.now};
    const spotlight = new Spotlight(ctx, this.figure);
    const changed = () => {
      if (show !== this.show) return;
      if (show.beat.words) spotlight.aim(directionIn(show, ctx.lenses.names, run.view));
      this.changed();
    };
    const show = new TapePlayer(ctx, false, changed, new Story());
    ctx.narrator = /** @type {Ctx['narrator']} */ ({narrationOf: service => show.narrationOf(service)});
    show.open(this.beatsOf(run, ctx, end), end);
    this.show?.hold();
    this.stage?.remove();
    Object.assign(this, {run, show, counted: this.counting(ctx)});
    this.root.dataset.run = this.chosen;
    const {parts} = (this.stage = new PageStages(this.figure, ctx, true));
    this.described = new Described(this.figure, this.i18n, () => parts);
    show.isAnnounced = this.touched && this.isWanted;
    for (const view of [this.stage, this.described, {everyFrame: true, draw: () => show.isRunning || changed()}])
      playhead.addView(view);
    changed();
    if (this.isWanted) show.start();
    else this.see(this.seen);
    this.isWanted = false;
  }

  /** Somebody sees it, or nobody does any more. @param {boolean} seen */
  see(seen) {
    const {show} = this;
    this.seen = seen;
    if (!seen) this.hold();
    else if (show && !show.isGoing && !show.isOver && !this.touched && !show.ctx.playhead.reduced()) show.start();
  }

  hold() {
    this.isWanted = false;
    this.show?.hold();
  }

  toggle() {
    this.touched = true;
    this.show?.toggle();
  }

  /** @param {'next'|'back'|'skip'} type */
  press(type) {
    this.touched = true;
    this.show?.press(type);
  }

  /** @param {number} ms from the beginning */
  seek(ms) {
    this.touched = true;
    this.show?.seek(ms);
  }

  /** @param {string} name */
  pick(name) {
    this.hold();
    this.touched = this.isWanted = true;
    this.load(name);
  }

  /** The show has gone on, or stopped. */
  changed() {
    this.speak();
  }

  /** The run's own sentence, or that of its beat. */
  get words() {
    const {show, ctx} = this;
    const beat = ctx && show?.narrationOf(ctx.lens.service);
    const view = ctx?.playhead.shown.view;
    const parts = beat && view && partsOfNarration(ctx, beat, view);
    return parts ? parts.map(({text}) => text).join('') : plainText(show?.beat.words?.[this.i18n.lang()] ?? [' ']);
  }

  /** Everything but the stage, which draws itself. */
  speak() {
    const {i18n, show} = this;
    const lang = i18n.lang();
    const chosen = this.choices.find(({name}) => name === this.chosen);
    const shown = show?.ctx.playhead.shown;
    render(
      html`
      <div class="f-choices" role="group" aria-label=${i18n.t('player.choices')}>${this.choices.map(
        ({name, title}) => html`
        <button type="button" class="chip f-choice" aria-pressed=${name === this.chosen} @click=${() => this.pick(name)}>${title[lang]}</button>`,
      )}</div>
      <div class="card f-frame"><div class="f-stages"></div>${this.described?.root}
        <p class="f-words" data-announce=${show?.isAnnounced ? 'result' : 'off'}>${this.words}</p></div>
      <div class="f-transport">${controls(show, i18n, 'round main f-play', this)}
        <button type="button" class="quiet f-room" data-open=${JSON.stringify(this.room)}>${i18n.t('player.room')} <span aria-hidden="true">→</span>
          <span class="hidden">${chosen?.title[lang]}</span></button></div>
      <div class="f-facts">${shown?.view ? this.counted(shown) : ''}</div>`,
      this.root,
    );
  }
}
