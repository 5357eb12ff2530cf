/** The page of *Build it*: it plays a turn's recordings, and then asks its question. The address holds the path. */

import {render} from '../../../vendor/lit-html/lit-html.js';
import {fetchJson, sentenceOf} from '../../core/api.js';
import {addressForOthers} from '../../core/base.js';
import {copy} from '../../core/clipboard.js';
import {BEAT_KEYS, isShortcut, keyOf} from '../../core/keys.js';
import {readingTime} from '../../core/reading.js';
import {Story} from '../../core/story.js';
import {Player} from '../../figure/story/player.js';
import {Trail} from '../../figure/story/trail.js';
import {closeDrops, fitText, foldInto, inHeader} from '../../pages/frame.js';
import {keepingFocus} from '../lesson/focus.js';
import {rememberGame} from '../progress/games.js';
import {progress} from '../progress/store.js';
import {breakable} from '../shop/controls.js';
import {frameAt, playable} from '../shop/story.js';
import {beaten, buttons, head, lamps, lit, more, rules, title} from './controls.js';
import {
  NAMES,
  designNamed,
  designOf,
  directPath,
  forcedCards,
  idOf,
  isWrongTurn,
  playablePath,
  questionAt,
  showingsAt,
  turnAt,
  winningPath,
} from './path.js';
import {BuildView} from './view.js';

/** @import {Showing} from './path.js' */
/** @import {Beat, Design, Game, Recording} from './types.js' */

const NAME = 'build-it';
/** The record that keeps the last win when the visitor moves on, as with *Start over*. */
const WIN = `${NAME}/win`;
export const CHALLENGE = `${NAME}/paxos`;

export class BuildPage {
  /** @type {string[]} */ path = [];
  /** The path before *Start over*, until the next choice. @type {string[]} */ discarded = [];
  /** What is left to play before the question. @type {Showing[]} */ queue = [];
  /** A beaten attack that is shown in between. @type {Showing|null} */ replay = null;
  /** In free play. `wishes` also keeps the options of cards that are out of play.
   * @type {{wishes: Design, design: Design, showings: Showing[]}|null} */
  free = null;
  /** The wishes whose attacks are being fetched. @type {Design|null} */ awaited = null;
  /** @type {Beat[]} */ story = [];
  settings = new Story();
  /** The id of the animation frame that has been asked for, or 0. */
  frame = 0;

  /** @param {HTMLElement} root @param {import('../../core/i18n.js').I18n} i18n @param {Game} game @param {(path: string[]) => void} onWin */
  constructor(root, i18n, game, onWin) {
    this.root = root;
    this.i18n = i18n;
    this.game = game;
    this.onWin = onWin;
    this.player = new Player({
      now: () => performance.now(),
      reading: index => ({appearsMs: 0, readMs: readingTime(this.story[index]?.words?.[i18n.lang()] ?? '')}),
      pace: () => this.settings.pace,
      onChange: () => this.draw(),
    });
    this.trail = new Trail(i18n, ['back', 'marks', 'skip', 'pace'], control => this.control(control));
    this.view = new BuildView(this.part('picture'), i18n);
  }

  start() {
    const query = new URLSearchParams(location.search);
    const linked = query.has('win') ? this.storedWin() : (query.get('path')?.split(',') ?? []);
    const design = designNamed(this.game, query.get('design') ?? '');
    this.part('sentence').replaceChildren();
    foldInto(inHeader('#places'), this.part('aside'));
    addEventListener('keydown', e => this.onKey(e));
    addEventListener('resize', () => this.draw());
    this.i18n.subscribe(() => this.draw());
    const {path, unseen} = progress.of('game', NAME);
    const wanted = playablePath(this.game, linked.length ? linked : path);
    this.open(wanted, wanted.length && path.join() === wanted.join() ? unseen : undefined);
    if (design) this.attack(design);
    else if (query.has('design') || this.path.length < linked.length) this.note(this.i18n.t('build.bad-link'));
  }

  /** The path of the visitor's win, or none. Up to release 1.5.0, *Start over* left only the fact that it was won. */
  storedWin() {
    const paths = [NAME, WIN].map(name => playablePath(this.game, progress.of('game', name).path));
    const won = paths.map(path => winningPath(this.game, path)).find(path => path.length);
    return won ?? (progress.of('challenge', CHALLENGE).solved ? directPath(this.game) : []);
  }

  /** @param {string} name */
  part(name) {
    return /** @type {HTMLElement} */ (document.querySelector(`.bi-${name}`));
  }

  /** @returns {Showing|undefined} */
  get showing() {
    return this.replay ?? this.queue[0];
  }
  /** @returns {Beat|undefined} */
  get beat() {
    return this.story[this.player.index];
  }
  get question() {
    return questionAt(this.game, this.path);
  }
  get isAtRest() {
    return this.player.isLast && this.player.hasMoved;
  }
  /** Whether the rules on screen are known to be Paxos. */
  get hasWon() {
    return (
      !this.replay && !this.free && winningPath(this.game, this.showing ? this.path.slice(0, -1) : this.path).length > 0
    );
  }
  get outcome() {
    if (this.showing) return this.isAtRest ? this.showing.outcome : '';
    return turnAt(this.game, this.path).question === NAMES ? 'paxos' : '';
  }

  // -- inputs --------------------------------------------------------------------------------------------------

  /** Goes to the question at the end of a path, by way of its last `unseen` recordings. @param {string[]} path */
  open(path, unseen = path.length ? 0 : Infinity) {
    [this.path, this.free, this.awaited] = [path, null, null];
    this.writeAddress();
    this.play(unseen ? showingsAt(this.game, path).slice(-unseen) : []);
  }

  /** Only the visitor's own move changes their stored place. A link or an old tab does not.
   * @param {string[]} path @param {number} [unseen] */
  moveTo(path, unseen) {
    const won = this.storedWin();
    if (won.length) progress.note('game', WIN, {path: won});
    progress.note('game', NAME, {path});
    rememberGame(path.length ? CHALLENGE : '');
    this.open(path, unseen);
  }

  startOver() {
    this.discarded = this.path;
    this.moveTo([]);
  }

  /** @param {string} turn */
  choose(turn) {
    this.discarded = [];
    this.moveTo([...this.path, turn], Infinity);
    if (this.game.turns[turn].question === NAMES) this.onWin(this.path);
  }

  /** Free play begins with its premise, and the verdict waits. @param {Design} wishes */
  async attack(wishes) {
    const premise = this.free
      ? []
      : showingsAt(this.game, []).map(it => ({...it, beats: [], moral: 'build.intro.free'}));
    const design = designOf(this.game, wishes);
    this.awaited = wishes;
    closeDrops();
    try {
      /** @type {Recording[]} */ const recordings = await fetchJson(`/api/lessons/build-it/designs/${idOf(design)}`);
      if (this.awaited !== wishes) return;
      const before = this.free?.design ?? design;
      this.free = {wishes, design, showings: recordings.map(it => ({...it, design}))};
      this.writeAddress();
      this.play([...premise, ...this.free.showings]);
      const rules = forcedCards(before, wishes, design).map(card => this.i18n.t(`build.card.${card}.${design[card]}`));
      if (rules.length) this.note(this.i18n.t('build.forced', {rules: rules.join(' ')}));
    } catch (error) {
      // The list that was changed must show the design on screen again.
      render('', this.part('rules'));
      this.draw();
      this.note(sentenceOf(error, this.i18n));
    }
  }

  /** @param {Showing[]} queue @param {Showing|null} [replay] */
  play(queue, replay = null) {
    [this.queue, this.replay] = [queue, replay];
    const isStored = this.path.length > 0 && this.path.join() === progress.of('game', NAME).path.join();
    if (isStored && !this.free) progress.note('game', NAME, {unseen: queue.length});
    const {beats = [], moral} = this.showing ?? {};
    this.story = moral ? [...beats, {words: null, waves: [], card: ''}] : beats;
    this.note('');
    const timed = this.story.map(it => ({...playable(it), waits: it.waits}));
    if (this.showing) this.player.send({type: 'load', beats: timed, isPaused: false});
    this.draw();
    if (this.part('picture').getBoundingClientRect().top < 0) this.root.scrollIntoView();
  }

  goOn() {
    const rest = this.replay ? this.queue : this.queue.slice(1);
    this.play(this.free && !rest.length ? this.free.showings : rest);
  }

  /** Back from a question plays the attack before it. @param {import('../../figure/story/trail.js').Control} control */
  control(control) {
    if (control === 'pace') this.settings.changeSpeed();
    else if (this.showing && control === 'next' && this.isAtRest) this.goOn();
    else if (this.showing) this.player.press(control);
    else if (control === 'back') this.rewatch();
    this.draw();
  }

  rewatch() {
    this.play(this.showing ? this.queue : showingsAt(this.game, this.path).slice(-1), this.replay);
  }

  /** @param {KeyboardEvent} e */
  onKey(e) {
    if (!BEAT_KEYS[keyOf(e)] || !isShortcut(e, '.bi, .top-right, .bi-more')) return;
    e.preventDefault();
    this.control(BEAT_KEYS[keyOf(e)]);
  }

  /** A dare leads to the beginning, so that it gives nothing away. */
  async share() {
    const {game, free, i18n} = this;
    const query = new URLSearchParams({...(free && {design: idOf(free.design)}), lang: i18n.lang()});
    const count = winningPath(game, this.path).filter((_, i, path) => isWrongTurn(game, path.slice(0, i + 1))).length;
    const text = `${i18n.t(free ? 'build.share.design.text' : 'build.share.text', {count})} ${addressForOthers(`?${query}`)}`;
    this.note(`${i18n.t((await copy(text, null)) ? 'build.share.copied' : 'build.share.select')} ${text}`);
  }

  // -- outputs -------------------------------------------------------------------------------------------------

  writeAddress() {
    const url = new URL(location.href);
    url.searchParams.delete('win');
    for (const [name, value] of Object.entries({path: this.path.join(), design: this.free && idOf(this.free.design)}))
      value ? url.searchParams.set(name, value) : url.searchParams.delete(name);
    history.replaceState(null, '', url.href.replaceAll('%2C', ','));
  }

  /** @param {string} text */
  note(text) {
    this.part('note').textContent = text;
  }

  get isMoving() {
    return Boolean(this.showing) && this.player.isRunning;
  }

  onFrame() {
    if (this.isMoving) this.player.tick();
    this.drawPicture();
    this.frame = this.isMoving ? requestAnimationFrame(() => this.onFrame()) : 0;
  }

  drawPicture() {
    const {showing, player, outcome} = this;
    if (!showing) return this.view.draw({scene: this.question.scene, outcome});
    const {opening, beats} = showing;
    const scene = beats.at(-1)?.waves.at(-1)?.scene ?? opening;
    this.view.draw({...frameAt({opening, scene}, this.story, player.index, player.state.elapsedMs), outcome});
  }

  draw() {
    const {showing, i18n} = this;
    const sentence = this.beat?.words?.[i18n.lang()] ?? i18n.t(showing?.moral ?? this.question.words);
    this.root.dataset.state = showing ? this.outcome || 'telling' : 'question';
    this.part('onward').hidden = Boolean(showing) || !this.question.scene.isNamed;
    render(breakable(sentence), this.part('sentence'));
    const drawParts = () => {
      render(head(this), inHeader('.top-right'));
      for (const [name, part] of Object.entries({more, lit, lamps, title, rules, buttons, beaten}))
        render(part(this), this.part(name));
    };
    keepingFocus(document.body, drawParts, () => this.root.querySelector('[data-do="go"]') ?? this.part('buttons'));
    fitText(this.part('sentence'));
    this.drawPicture();
    if (this.isMoving) this.frame ||= requestAnimationFrame(() => this.onFrame());
  }
}
