/** How this viewer is told stories, and which protocols have been introduced. Kept in this browser. */

import {guarded, storage} from './keeping.js';

const KEY = 'quorumscope.story';
/** A teacher's settings in a class are kept apart, because there every beat waits by default. */
const CLASS_KEY = 'quorumscope.story.class';
/** Earlier releases had a setting of its own for waiting in lessons. */
const LESSON_WAITS_KEY = 'quorumscope.lesson-waits';

/** At reading pace, twice as fast, or waiting for a key at every beat. @type {import('../figure/story/machine.js').Pace[]} */
export const SPEEDS = ['read', 'double', 'wait'];

/**
 * The rules that a page sets for its room's player.
 * @typedef {object} Policy
 * @property {() => boolean} waitsAtStart whether the story of an action waits for a key at its first sentence
 * @property {() => boolean} waitsAtEnd whether it also waits at its last one, and keeps the room's clock
 * @property {() => boolean} mayGoOn whether this page's story may show a later sentence now
 * @property {(mayDrive: boolean) => boolean} mayLead whether this page may lead the room's story
 * @property {() => boolean} mayRemark whether the narrator may fill a caption for which no story has a sentence
 * @property {() => boolean} expectsPauses whether the viewer needs no notice when another driver pauses for long
 */

/** @type {Policy} */
export const USUAL_POLICY = {
  waitsAtStart: () => false,
  waitsAtEnd: () => false,
  mayGoOn: () => true,
  mayLead: mayDrive => mayDrive,
  mayRemark: () => true,
  expectsPauses: () => false,
};

export class Story {
  /** @param {import('./keeping.js').Keeps} [kept] */
  constructor(kept = storage(), isTeacher = false) {
    this.key = isTeacher ? CLASS_KEY : KEY;
    this.kept = guarded(() => kept);
    const {paced = true, events = false, known = [], speed, background, asksFirst} = this.kept.readJson(this.key) ?? {};
    /** Whether there are stories at all, and not one constant speed. */
    this.paced = paced;
    /** Whether the caption goes event by event. */
    this.events = events;
    /** @type {import('../figure/story/machine.js').Pace} */
    this.speed = SPEEDS.find(one => one === speed) ?? (isTeacher ? 'wait' : 'read');
    if (!isTeacher && this.kept.read(LESSON_WAITS_KEY) === 'on') this.speed = 'wait';
    /** Whether the room's own clients work, too. */
    this.background = background === true;
    /** *Ask me first*: whether a story asks how it will end. */
    this.asksFirst = asksFirst === true;
    /** Whether it asks so on this occasion, because a link has posed the experiment. */
    this.isPosed = false;
    /** Finds that question. It is set by the part of the page that asks it.
     * @type {((origin: import('../figure/story/types.js').Origin) => import('../lenses/shared/predictions/cluster.js').Prediction|null)|null} */
    this.predict = null;
    /** In a class, the plan's experiment: the actions that lead up to it, and whether the stage shows it unchanged.
     * @type {(() => {before: import('../room/actions/action-log.js').LoggedAction[], isOnStage: boolean})|null} */
    this.planned = null;
    /** In a class, gives the story of the plan's experiment the teacher's own words.
     * @type {((beats: import('../figure/story/types.js').Beat[], origin: import('../figure/story/types.js').Origin) => import('../figure/story/types.js').Beat[])|null} */
    this.reword = null;
    this.policy = USUAL_POLICY;
    /** Whether a class is answering it, so that the story must not go on. */
    this.awaitsAnswers = false;
    /** Whether every beat waits for a key on this occasion, whatever the speed. */
    this.isStepped = false;
    /** A class or a lesson sets the pace. */
    this.led = false;
    /** Time goes on only when it is told to: in a challenge the moment counts. */
    this.waits = false;
    /** A challenge offers only its own moves, and each is told as a story. */
    this.hasMoves = false;
    /** Time goes on after a story without an end, because a goal may lie behind it. */
    this.runsOn = false;
    /** @type {Set<string>} the welcomes that have been read */
    this.known = new Set(known);
  }

  get pace() {
    return this.isStepped ? 'wait' : this.speed;
  }

  /** @param {import('../figure/story/machine.js').Pace} [speed] the next one, unless it is named */
  changeSpeed(speed = SPEEDS[(SPEEDS.indexOf(this.speed) + 1) % SPEEDS.length]) {
    this.speed = speed;
    if (this.key === KEY && this.kept.read(LESSON_WAITS_KEY)) this.kept.write(LESSON_WAITS_KEY, 'off');
    this.keep();
  }

  keep() {
    const {paced, events, speed, background, asksFirst} = this;
    this.kept.write(this.key, {paced, events, known: [...this.known], speed, background, asksFirst});
  }

  /** @param {string} key of a welcome */
  meet(key) {
    this.known.add(key);
    this.keep();
  }
}
