/** A frame, or a page by itself, that plays a tape: the stage, the words, and a bar with what there is to do. */

import {startAnnouncer} from '../../core/announcer.js';
import {BEAT_KEYS, isShortcut, keyOf} from '../../core/keys.js';
import {watch} from '../../core/sight.js';
import {Story} from '../../core/story.js';
import {RingStage} from '../ring/live.js';
import {Stage} from '../stage/stage.js';
import {mountStages} from '../stages.js';
import {html, nothing, render} from '../../../vendor/lit-html/lit-html.js';
import {teachWords} from '../../core/words.js';
import {h} from '../../core/dom.js';
import {playable} from '../recording.js';
import {renderParts} from '../stage/words.js';
import {Spotlight} from '../authored/spotlight.js';
import {momentIn} from '../../core/link.js';
import {asTaught} from '../taught.js';
import {unconcluded} from '../unconcluded.js';
import {controls} from './controls.js';
import {Described} from './described.js';
import {directionIn} from './direction.js';
import {directedBeats, loadDirector, loadTeller, scriptedBeats, steadyBeats} from './lines.js';
import {TapePlayer} from './tape-player.js';
import {Unplayable, endOf, fromStart, isSilent, linesOfRun} from './tape.js';

/** @typedef {import('./tape.js').Tape} Tape */
/** @typedef {import('../../types.js').I18n} I18n */
/** @typedef {import('../lenses.js').Lenses} Lenses */
/** @typedef {import('../../core/playhead.js').Clock} Clock */
/** @typedef {import('./lines.js').Director} Director */
/** @typedef {import('./lines.js').Teller} Teller */

export class Frame {
  /** @param {HTMLElement} root @param {Tape} tape @param {{i18n: I18n, lenses: Lenses, clock?: Clock, director?: Director, teller?: Teller}} given
   *   with a `clock` where time is not the wall's, a `director` for a tape without words, and a `teller` for an experiment */
  constructor(
    root,
    {title, run, lines, first, start: begins, how, experiment},
    {i18n, lenses, clock, director, teller},
  ) {
    this.i18n = i18n;
    this.act = how.act ?? '';
    this.how = how;
    this.firstView = run.view;
    /** The line that the stage is about. @type {import('./tape.js').Line|null} */ this.line = null;
    this.words = h('div', {class: 'e-words', 'data-announce': 'off', 'data-caption': true});
    this.bar = h('div', {class: 'e-bar'});
    const stages = h('div', {class: 'stages', inert: true});
    this.described = new Described(stages, i18n, () => this.ctx.stages.parts);
    const name = title[/** @type {'en'|'zh'} */ (i18n.lang())];
    const heading = h('h1', {class: how.title ? 'e-title' : 'hidden'}, [name]);
    /** What a drawing shows. */
    this.picture = h('div', {class: 'e-picture'}, [heading, stages, this.described.root, this.words]);
    root.replaceChildren(this.picture, this.bar);
    const ctx = (this.ctx = /** @type {import('../../types.js').FrameCtx} */ (
      playable(title.en, run, lenses, i18n, clock)
    ));
    const {store, playhead} = ctx;
    const start = begins ?? {seq: run.view.seq, time: run.view.time},
      end = lines || how.to ? {seq: store.head, time: run.now} : endOf(run);
    this.silent = isSilent({run, lines, first, experiment});
    ctx.hasOwnWords = !this.silent;
    teachWords(ctx);
    if (lines?.some(({step}) => step)) {
      const taught = asTaught(() => this.line?.taught);
      lenses.onStage = lens => (this.line?.asks ? unconcluded(taught(lens)) : taught(lens));
    }
    this.put(how.show?.split(',').filter(name => lenses.names.includes(name)) ?? []);
    if (!ctx.showing.pair) lenses.usePicture(run.picture ?? '', ctx);
    ctx.journey = /** @type {import('../../types.js').Journey} */ ({
      pointed: null,
      get messages() {
        return this.pointed;
      },
    });
    ctx.stages = mountStages(stages, ctx, {RingStage, Stage});
    const told = experiment && teller?.(ctx, experiment, (names, picture) => this.put(names, picture));
    /** The index of the beat that a still shows, if that is not the end. */
    this.still = told?.still;
    if (experiment?.isReworded) heading.replaceChildren(h('i', {}, [i18n.t('whatif.quoted', {title: name})]));
    else if (told?.question) heading.replaceChildren(told.question);
    ctx.spotlight = new Spotlight(ctx, stages);
    const said = fromStart(
      lines ?? linesOfRun(run).filter(({time}) => !begins || time > start.time),
      start,
      run.speed,
      first ?? null,
      run,
    );
    const cut = () =>
      director && this.silent
        ? directedBeats(ctx, director, start, end, run.speed)
        : (lines ? steadyBeats : scriptedBeats)(ctx, said, end);
    this.show = new TapePlayer(ctx, how.loop === '1', () => this.draw(), clock ? undefined : new Story());
    this.show.open(told?.beats ?? cut(), told?.end ?? end);
    root.classList.toggle('silent', this.silent);
    for (const view of [ctx.stages, ctx.spotlight, this.described]) playhead.addView(view);
    playhead.addView({draw: (_shown, changed) => changed.all && this.draw()}); // the bar has the stages' buttons
    new ResizeObserver(([{contentRect}]) => stages.style.setProperty('--drawn', `${contentRect.width}px`)).observe(
      stages,
    );
  }

  /** Goes on with a longer run, from a moment of it. @param {Tape} tape @param {number} time */
  grow({title, run}, time) {
    const {store, lenses} = this.ctx;
    store.openRecording(title.en, run);
    lenses.describe(run.services);
    const start = {seq: run.view.seq, time: run.view.time};
    const end = {seq: store.head, time: run.now};
    this.show.grow(scriptedBeats(this.ctx, fromStart(linesOfRun(run), start, run.speed, null), end), end, time);
  }

  /** What the line shows, and which of it stands out. */
  aim() {
    const {
      ctx,
      show: {beat: line},
    } = this;
    if (this.line === line) return;
    if (this.line?.asks !== line.asks) ctx.playhead.changed({all: true});
    this.line = line;
    const {show, picture = ctx.lenses.picture} = line;
    const isOnStage = show.join() === ctx.showing.names.join() && picture === ctx.lenses.picture;
    if (show.length && !isOnStage) this.put(show, line.picture);
    if (this.silent) return this.showMarks(line.marks);
    ctx.spotlight.aim(directionIn(this.show, ctx.showing.names, this.firstView));
  }

  /** A drawing holds no labels of plans, so marks are drawn as a room draws them at *Go on*.
   * @param {import('../../core/wire.js').Mark[]} [marks] */
  showMarks(marks) {
    const {playhead} = this.ctx;
    if (!marks && !playhead.draft) return;
    Object.assign(playhead, {draft: marks ?? null, pending: marks?.flatMap(mark => mark.commands) ?? []});
    playhead.changed({all: true});
  }

  /** Which services are on stage. @param {string[]} names none for the first
   * @param {string} [picture] in place of ZooKeeper's ring; without it, that stays as it is */
  put(names, picture) {
    const {ctx} = this;
    if (picture !== undefined) ctx.lenses.usePicture(picture, ctx); // at once, because `openFrame` has loaded it
    Object.assign(ctx.showing, {names: names.length ? names : ctx.lenses.names.slice(0, 1), pair: names.length > 1});
    document.body.classList.toggle('pair', ctx.showing.pair);
    ctx.lens = ctx.lenses.of(ctx.showing.names[0]);
    ctx.playhead.services = ctx.showing.names.flatMap((/** @type {string} */ name) => [
      name,
      ctx.lenses.of(name).client,
    ]);
    ctx.playhead.changed({all: true, size: true});
  }

  draw() {
    const {
      show,
      i18n: {t},
    } = this;
    if (!show) return;
    this.aim();
    const {words} = show.beat;
    this.ctx.stages.isMuted = !show.isAnnounced;
    (this.silent ? this.described.caption : this.words).dataset.announce = show.isAnnounced ? 'result' : 'off';
    render(
      words
        ? html`<p>${renderParts(words[/** @type {'en'|'zh'} */ (this.i18n.lang())], this.ctx, this.ctx.spotlight)}</p>`
        : nothing,
      this.words,
    );
    const aim = async (/** @type {any} */ {currentTarget: link}) => {
      link.href = await momentIn(this.placeToTakeOver, this.ctx.playhead.meant);
    };
    render(
      html`${controls(show, this.i18n, 'e-play', show)}${this.ctx.stages.parts.map(({stage}) => stage.swap ?? '')}
      ${this.act ? html`<a class="e-act" href=${this.placeToTakeOver} target="_blank" rel="noopener" @pointerdown=${aim} @keydown=${aim} @click=${aim}>${t('embed.act')}<span aria-hidden="true"> ↗</span></a>` : nothing}`,
      this.bar,
    );
  }

  /** Where one takes over; of a lesson at the step that is played. */
  get placeToTakeOver() {
    const {
      act,
      show: {beat: line},
    } = this;
    return line.step && act.includes('/lessons/') ? act.replace(/#.*|$/, `#${line.step}`) : act;
  }

  /** Plays as soon as somebody sees it, where motion is wanted; and stands still while nobody does. It may begin `paused`. */
  wake() {
    let touched = Boolean(this.how.paused);
    for (const sign of ['pointerdown', 'focusin', 'keydown'])
      document.addEventListener(sign, () => {
        touched = true;
      });
    const {show, ctx} = this;
    watch(this.bar.parentElement ?? this.bar, {threshold: 0.4}, isSeen => {
      if (!isSeen && show.isGoing) show.hold();
      else if (isSeen && !touched && !ctx.playhead.reduced()) show.start();
    });
    addEventListener('keydown', e => this.key(e));
    if (parent !== window) this.listen();
  }

  /** To the page that it is in: the keys belong to that page again after a click, unless the frame shall `keep` them; and a few
   * words make it play. docs/writing.md lists them. */
  listen() {
    const giveBack = () => {
      /** @type {HTMLElement|null} */ (document.activeElement)?.blur();
      parent.focus();
    };
    if (!this.how.keep) addEventListener('click', e => e.detail && setTimeout(giveBack)); // a key's click has no detail
    addEventListener('keydown', e => e.key === 'Escape' && giveBack());
    /** @type {Record<string, () => void>} */
    const words = {
      play: () => this.show.start(),
      pause: () => this.show.hold(),
      next: () => this.show.press('next'),
      back: () => this.show.press('back'),
      begin: () => this.show.seek(0),
    };
    addEventListener('message', ({source, data}) => {
      if (source === parent && Object.hasOwn(words, data?.quorumscope)) words[data.quorumscope]();
    });
    parent.postMessage({quorumscope: 'ready'}, '*');
  }

  /** @param {KeyboardEvent} e */
  key(e) {
    const type = BEAT_KEYS[keyOf(e)];
    if (!isShortcut(e) || e.target instanceof HTMLInputElement || !(type || e.key === ' ')) return;
    e.preventDefault();
    if (type) this.show.press(type);
    else this.show.toggle();
  }
}

/** Plays what `found` gives in this page, or says why not. @param {I18n} i18n @param {Promise<{tape: Tape, lenses: Lenses, director?: Director, teller?: Teller}>} found
 * @param {Clock} [clock] where time is not the wall's @returns {Promise<Frame|null>} */
export async function openFrame(i18n, found, clock) {
  const root = h('main', {class: 'e-frame'});
  document.body.append(root);
  startAnnouncer();
  /** It has stood in until now. */
  const still = document.querySelector('.still');
  try {
    const {tape, lenses, ...given} = await found;
    const {teller = tape.experiment && (await loadTeller(i18n))} = given;
    const {director = isSilent(tape) && !teller ? await loadDirector(i18n) : undefined} = given;
    document.title = `${tape.title[/** @type {'en'|'zh'} */ (i18n.lang())]} · Quorumscope`;
    if (tape.run.picture || tape.lines?.some(({direction}) => direction?.picture)) await lenses.loadTree({i18n}); // or a film would begin with the ring
    const frame = new Frame(root, tape, {i18n, lenses, clock, director, teller});
    document.body.classList.add('ready');
    frame.ctx.playhead.frame(); // browsers give no time to a frame that is out of sight, but may print it
    still?.remove();
    return frame;
  } catch (error) {
    still?.remove();
    const {code, message} = /** @type {any} */ (error);
    const known = error instanceof Unplayable || !code;
    root.replaceChildren(
      h('p', {class: 'e-problem', 'data-announce': true}, [known ? i18n.t(`embed.${code || 'failed'}`) : message]),
    );
    if (!code && !(error instanceof TypeError && !navigator.onLine)) throw error;
    return null;
  }
}
