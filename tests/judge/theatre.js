/**
 * Plays a run as a viewer's page does, without a page: the same store, playhead, narrator and ring, on a clock of its own.
 * What stands on the stage is read frame by frame.
 */

import './page.js';
import '../../static/js/figure/board/all-painters.js';
import '../../static/js/figure/story/whole-library.js'; // or a story would take some frames to load
import {readFileSync, readdirSync} from 'node:fs';
import {I18n} from '../../static/js/core/i18n.js';
import {Lenses} from '../../static/js/figure/lenses.js';
import {Playhead} from '../../static/js/core/playhead.js';
import {Store} from '../../static/js/core/store.js';
import {Story} from '../../static/js/core/story.js';
import {teachWords} from '../../static/js/core/words.js';
import {textOf} from '../../static/js/figure/narrator/speech.js';
import {Narrator} from '../../static/js/figure/narrator/narrator.js';

/** Wall ms between two frames of the browser. */
const FRAME = 50;
const HOME = new URL('../../static/', import.meta.url);
const LENSES = readdirSync(new URL('js/lenses', HOME))
  .filter(name => name.endsWith('.js'))
  .map(name => name.slice(0, -3));

const textsByLanguage = new Map();

/** All texts of a language that pages load at once. @param {string} lang */
export function catalogue(lang) {
  const home = new URL(`i18n/${lang}/`, HOME);
  const files = readdirSync(home).filter(name => name.endsWith('.json'));
  return Object.assign({}, ...files.map(name => JSON.parse(readFileSync(new URL(name, home), 'utf8'))));
}

export class Clock {
  constructor() {
    this.now = 0;
    this.frames = [];
    this.waiting = [];
    this.wall = () => this.now;
    this.reduced = () => false;
    this.raf = fn => this.frames.push(fn);
    this.later = (fn, ms) => this.waiting.push({at: this.now + ms, fn});
  }
  tick(ms = FRAME) {
    this.now += ms;
    const due = this.waiting.filter(({at}) => at <= this.now);
    this.waiting = this.waiting.filter(({at}) => at > this.now);
    for (const {fn} of due) fn();
    for (const fn of this.frames.splice(0)) fn(this.now);
  }
}

/** What a page's parts share. */
export async function makeContext({services, show, config}, lang, clock) {
  document.body.dataset = {lenses: LENSES.join(' ')};
  const store = new Store({fetchJson: async () => []});
  const later = name => JSON.parse(readFileSync(new URL(`i18n/${lang}/later/${name}.json`, HOME), 'utf8'));
  const i18n = new I18n(lang, {load: async (_lang, name) => (name ? later(name) : textsByLanguage.getOrInsertComputed(lang, catalogue))});
  await i18n.ready();
  const lenses = new Lenses();
  lenses.report = (_service, error) => {
    throw error; // the standard picture must not be judged in place of one of ours
  };
  await lenses.load(LENSES.filter(name => name in services).join(' '));
  lenses.describe(services);
  const kept = new Map();
  const story = new Story({getItem: key => kept.get(key) ?? null, setItem: (key, value) => kept.set(key, value)});
  const ctx = {store, i18n, lenses, lens: lenses.of(show), story, playhead: new Playhead(store, clock)};
  ctx.playhead.wantsPace = true;
  ctx.playhead.canGlide = true; // as in a browser, a picture comes when there is something new
  store.room = {id: 'r', config, services};
  teachWords(ctx);
  ctx.narrator = new Narrator(ctx);
  return ctx;
}

/** The pictures of a room's run: what has been said and shown, and the view that it is about. `batches`: what the server tells,
 * one batch after the other, `tick` ms apart.
 * @param {any} run @param {'en'|'zh'} lang @param {(frame: any, ctx: any) => void} look */
export async function play(run, lang, look) {
  const clock = new Clock();
  const ctx = await makeContext(run, lang, clock);
  const {store, playhead, lens} = ctx;
  const speed = run.config.speed ?? 0.02;
  store.receive({
    type: 'welcome',
    room: {id: 'r', config: run.config, services: run.services},
    you: {id: 'v', role: 'viewer'},
    people: {},
    branches: [{id: 'b1', parent: null, oldest: 1}],
    branch: 'b1',
    view: run.view,
    oldest: 1,
    now: 0,
    transport: {playing: true, speed, now: 0},
  });
  let told = 0;
  for (const total = run.batches.length * run.tick; clock.now < total; ) {
    while (told < run.batches.length && told * run.tick <= clock.now)
      store.receive({type: 'events', branch: 'b1', ...run.batches[told++]});
    clock.tick();
    const {shown} = playhead;
    if (!shown.view || playhead.presented < clock.now) continue;
    look(
      {
        wall: clock.now,
        sentence: textOf(ctx.narrator.speechOf(lens.service).parts),
        shown,
        view: shown.view,
      },
      ctx,
    );
  }
  return ctx;
}
