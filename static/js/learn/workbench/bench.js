/** What the workbench does: it keeps the draft, runs it in the frame, shows its room on the stage and mistakes at their lines. */

import {addressForOthers} from '../../core/base.js';
import {readTextFile} from '../../core/textfile.js';
import {sentenceOf} from '../../core/api.js';
import {forget} from '../../room/panels/source.js';
import {saveFile} from '../../core/savefile.js';
import * as drafts from './drafts.js';
import {Editor} from './editor.js';
import {shown} from '../../core/program/framed.js';
import {allLabs, labOf} from './labs.js';
import {Lines} from './lines.js';
import {LONGEST, pack, unpack} from './link.js';
import {Mapped} from './map.js';
import {Sandbox} from './sandbox.js';
import {STARTS, runOf, startOf} from './starts.js';
import {Task} from './task.js';
import {BenchView} from './view.js';

/** @typedef {import('../../types.js').Ctx} Ctx */
/** What is wrong: in words of ours, or `said` by Python; and where and when a handler raised it.
 * @typedef {{line: number, what: Record<string, string>, said?: string, node?: string, time?: number}} Mistake */
/** A line, and the node whose handler has printed it, if it was one. @typedef {{text: string, node?: string, time?: number, seq?: number}} Printed */
/** @typedef {'starting'|'waiting'|'running'|'wrong'|'ended'} State `waiting`: somebody else's code, which runs when it is asked for */
/** How far the judge is: see app/check/explore/judge.py.
 * @typedef {{runs: number, found: string, steps: number, scenario: string, done: boolean, moments?: number, small?: Record<string, string>}} Hunt */

/** In ms after the last key: what runs is soon seen, also where a run takes long to make; what does not may be only half written. */
const PAUSE = 70,
  LONGEST_PAUSE = 500,
  HALF_WRITTEN = 400;
/** In seconds: so long the judge tries. */
const HUNT = 60;
/** So many events before something is said, it may have happened. */
const LED = 8;
/** Lines that the program has printed, the latest. */
const MOST_PRINTED = 40;
const JSON_TYPE = {'content-type': 'application/json'};

export class Bench {
  /** What this tab has last loaded or stored. */
  lastKept = {source: '', scenario: ''};

  /** @param {HTMLElement} root @param {Ctx} ctx */
  constructor(root, ctx) {
    this.ctx = ctx;
    /** @type {State} */ this.state = 'starting';
    /** @type {Mistake|null} */ this.mistake = null;
    /** What may be wrong though it runs. @type {Mistake|null} */ this.doubt = null;
    /** Why nothing runs. */ this.why = '';
    /** @type {Printed[]} */ this.printed = [];
    /** @type {Hunt|null} */ this.hunt = null;
    /** Of the lab that is open. @type {Task|null} */ this.task = null;
    /** @type {import('./labs.js').Brief[]} */ this.labs = [];
    /** The protocol's, and its file's. */ this.name = '';
    this.source = '';
    /** Of the run, in TOML; without one it is the protocol's first room. */ this.scenario = '';
    /** What was done in the run that somebody has sent. @type {any[]} */ this.commands = [];
    /** The code that runs. */ this.ran = '';
    /** It has nothing that could break: no law, and clients who may expect nothing. */ this.isLawless = false;
    /** The code whose recorded run is seen until it runs. */ this.recorded = '';
    this.lines = new Lines(
      async first => (await this.ask(`lines/${first}`)).json(),
      () => this.follow(this.ctx.playhead.shown),
    );
    /** What runs is far below what is seen of the code. */ this.isFar = false;
    /** Whose lines are marked. @type {import('../../types.js').Event|null} */ this.followed = null;
    /** Nobody has seen yet what its scenario tells. */ this.isNews = false;
    this.timer = 0;
    /** In ms: so long it took to make the last run. */ this.took = 0;
    this.sandbox = new Sandbox({hear: said => this.receive(said), ended: why => this.onEnd(why)});
    shown.application = this.sandbox.application;
    shown.address = async () => {
      const address = this.state === 'waiting' ? addressForOthers() : await this.link();
      if (!address) throw new Error(ctx.i18n.t('workbench.share.long'));
      return address;
    };
    this.mapped = new Mapped(this);
    this.view = new BenchView(root, this);
    this.editor = new Editor(this.view.host, {changed: () => this.onTyped(), save: () => this.save()});
  }

  /** From a link to code or to a lab, from this browser's draft, or with the smallest protocol. */
  async begin() {
    const {i18n} = this.ctx;
    const texts = Promise.all([i18n.more('workbench'), i18n.more('hunt')]);
    addEventListener('hashchange', () => location.reload()); // another link
    let isDamaged = false;
    allLabs().then(
      labs => {
        this.labs = labs;
        this.draw();
      },
      () => {},
    );
    let problem = null;
    const asked = await labOf(location.hash).catch(error => {
      problem = error;
      return null;
    });
    if (asked) {
      await texts;
      i18n.subscribe(() => this.draw());
      return this.openStep(asked.lab, asked.step);
    }
    const sent = await unpack(location.hash).catch(() => {
      isDamaged = true;
      return null;
    });
    const known = sent ?? drafts.latestDraft();
    if (known) this.take(known);
    else await this.beginSmall();
    await texts;
    i18n.subscribe(() => this.draw());
    if (isDamaged) this.view.told = i18n.t('workbench.link.damaged');
    if (problem) this.view.told = sentenceOf(problem, i18n);
    if (!sent) return this.run();
    const isMine = drafts.isMine(sent.source);
    if (!isMine) drafts.begin();
    this.commands = sent.begun.commands ?? [];
    i18n.own = sent.texts;
    shown.recorded = i18n.t('workbench.recorded');
    shown.tell(sent.begun);
    return isMine ? this.run() : this.become('waiting');
  }

  /** The smallest protocol is seen to run while Python starts. */
  async beginSmall() {
    const [name] = STARTS,
      lang = this.ctx.i18n.lang();
    const [source, run] = await Promise.all([startOf(name, lang), runOf(name, lang)]);
    this.take({name, source});
    this.recorded = source;
    this.ctx.i18n.own = run.texts;
    shown.play(run.begun);
  }

  stageReady() {
    this.ctx.playhead.addView({draw: now => this.follow(now)});
    this.ctx.playhead.addView({draw: ({time}) => this.mapped.stand(time)});
  }

  /** @param {{name: string, source: string, scenario?: string}} written */
  take({name, source, scenario = ''}) {
    Object.assign(this, {name, source, scenario, commands: [], hunt: null});
    this.lastKept = {source, scenario};
    this.editor.turn('code', source);
    this.editor.text = source;
  }

  /** Somebody has typed: the address may have had what was there before. */
  onTyped() {
    clearTimeout(this.timer);
    if (location.hash && !this.task) history.replaceState(null, '', location.pathname + location.search);
    if (this.editor.shown === 'code') this.source = this.editor.text;
    else this.scenario = this.editor.text;
    this.task?.onChange();
    this.view.isUnseen = this.isNews = false;
    if (!this.isHunting) this.hunt = null; // it was of what stood there before
    this.keep();
    this.followed = null;
    if (this.state !== 'waiting')
      this.timer = setTimeout(() => this.run(), Math.min(LONGEST_PAUSE, Math.max(PAUSE, this.took)));
  }

  /** A lab's step has one program. If another tab has changed it, that version becomes a draft. */
  keep() {
    const {task, name, source, scenario, lastKept} = this;
    const stored = task?.ownRecord.source;
    if (stored && stored !== lastKept.source) drafts.storeDraft({name, source: stored, scenario});
    this.isKept = task ? task.keep({source}) : drafts.keepDraft(this, lastKept);
    if (this.isKept) this.lastKept = {source, scenario};
  }

  /** @param {string} path @param {any} [body] */
  async ask(path, body) {
    await this.sandbox.start();
    const method = body ? 'POST' : 'GET';
    return this.sandbox.application.request(method, `/workbench/${path}`, JSON.stringify(body), JSON_TYPE);
  }

  /** Has what was typed a moment ago run too. @returns {Promise<boolean>} whether it does */
  async isCurrent() {
    if (this.timer || this.ran !== this.source) await this.run();
    return this.state === 'running';
  }

  async run() {
    clearTimeout(this.timer);
    this.timer = 0;
    const {name, source, scenario, commands} = this;
    this.printed = [];
    if (!this.sandbox.isReady) this.become('starting');
    try {
      const asked = performance.now();
      const response = await this.ask('run', {name, source, scenario, commands});
      const told = await response.json();
      this.took = performance.now() - asked;
      if (response.status === 422) await new Promise(resolve => setTimeout(resolve, HALF_WRITTEN));
      if (source !== this.source || scenario !== this.scenario || response.status === 503) return undefined; // it has changed meanwhile, or has ended
      return response.ok ? this.show(told, source) : this.become('wrong', told);
    } catch (problem) {
      return this.onEnd(/** @type {Error} */ (problem).message);
    }
  }

  /** @param {import('../../core/program/begun.js').Made & {texts: Record<string, string>, doubts: Mistake[], isLawless: boolean}} made @param {string} source */
  show(made, source) {
    const isFirst = !this.ctx.store.room,
      isRecorded = this.recorded === source && !this.scenario;
    this.recorded = '';
    this.ran = source;
    this.lines.forget();
    Object.assign(this.ctx.i18n, {formerOwn: this.ctx.i18n.own, own: made.texts});
    forget();
    if (isRecorded) shown.takeOver(made);
    else shown.room(made);
    if (!isFirst && !isRecorded) {
      this.ctx.playhead.follow();
      this.ctx.connection.anew();
    }
    if (this.ctx.story) this.ctx.story.isStepped = this.isNews;
    this.isNews = false;
    [this.doubt = null] = made.doubts;
    this.isLawless = made.isLawless;
    this.become('running');
  }

  /** @param {any} said by the program, outside of any request */
  receive(said) {
    if (said.mistake) {
      this.task?.onChange();
      this.become('wrong', JSON.parse(said.mistake));
    }
    if (said.hunt) this.judged(JSON.parse(said.hunt));
    if (said.map) this.mapped.receive(JSON.parse(said.map));
    if (said.lab) this.task?.judged(JSON.parse(said.lab));
    if (said.printed === undefined) return;
    this.printed = [...this.printed, JSON.parse(said.printed)].slice(-MOST_PRINTED);
    this.view.soon();
  }

  /** @param {string} why */
  onEnd(why) {
    this.why = why;
    this.hunt = null;
    this.task?.onChange();
    this.become('ended');
  }

  /** @param {State} state @param {Mistake|null} [mistake] */
  become(state, mistake = null) {
    this.state = state;
    this.mistake = mistake;
    this.draw();
  }

  // -- the judge ---------------------------------------------------------------------------------------------

  get isHunting() {
    return Boolean(this.hunt && !this.hunt.done);
  }

  /** Tries to break what runs, or stops trying. */
  async judge() {
    if (!this.isHunting && !(await this.isCurrent())) return;
    const seconds = this.isHunting ? 0 : HUNT;
    if (seconds) this.hunt = {runs: 0, found: '', steps: 0, scenario: '', done: this.isLawless};
    else this.judged({.../** @type {Hunt} */ (this.hunt), done: true});
    this.draw();
    if (this.isLawless) return;
    await this.ask('hunt', {name: this.name, seconds});
  }

  /** The shortest schedule plays on the stage, with its captions. @param {Hunt} hunt */
  judged(hunt) {
    if (!this.hunt || this.hunt.done) return;
    this.hunt = hunt;
    if (hunt.done && hunt.scenario) this.direct(hunt.scenario);
    else this.draw();
  }

  /** Runs with that scenario; '' with none. @param {string} scenario */
  direct(scenario) {
    Object.assign(this, {scenario, commands: []});
    this.view.isUnseen = this.isNews = Boolean(scenario);
    this.turn('code');
    if (!this.task) this.keep();
    return this.run();
  }

  // -- what is seen ------------------------------------------------------------------------------------------

  /** To the `code` or the `scenario`. @param {string} which */
  turn(which) {
    this.followed = null;
    this.editor.turn(
      which,
      which === 'code' ? this.source : this.scenario || `protocol = "${this.name}"\nnodes = 5\nseed = 7\n`,
    );
    this.draw();
  }

  /** The lines that the event on show has run; or, where something is said of what has happened, those that led to it.
   * @param {import('../../types.js').Shown} now */
  follow({event, playing}) {
    if (
      !event ||
      event === this.followed ||
      this.editor.shown !== 'code' ||
      this.ran !== this.source ||
      this.state === 'waiting'
    )
      return;
    const {store, playhead} = this.ctx;
    const told = ['say', 'violation'].includes(event.kind)
      ? store.range(Math.max(1, event.seq - LED), event.seq).reverse()
      : [event];
    const ran = this.lines.of(told);
    if (!ran) return;
    this.followed = event;
    if (!ran.length) return;
    this.editor.run(ran, this.isFar || !playing || Boolean(playhead.directed));
    this.isFar = false;
  }

  draw() {
    const {editor} = this;
    const mistake = this.mistake ?? (this.state === 'running' && this.ran === this.source ? this.doubt : null);
    const here = mistake?.line && editor.shown === 'code';
    editor.note(here ? {line: mistake.line, words: this.words(mistake), said: mistake.said ?? ''} : null);
    editor.speak(this.ctx.i18n.t(`workbench.editor.${editor.shown}`), this.ctx.i18n.lang());
    this.view.draw();
  }

  /** What is wrong, and what would help. @param {Mistake} mistake */
  words({what, said = '', node, time}) {
    const {i18n} = this.ctx;
    const help = `workbench.help.${/^(\w+)(?=:|$)/.exec(said)?.[1] ?? 'SyntaxError'}`;
    const words = what[i18n.lang()] ?? (i18n.has(help) ? i18n.t(help) : '');
    return [node ? i18n.t('workbench.at', {node, time: i18n.time(time ?? 0)}) : '', words].filter(Boolean).join(' ');
  }

  // -- beginning, and taking along ---------------------------------------------------------------------------

  /** Something else; the draft before stays among the drafts. @param {{name: string, source: string, scenario?: string, id?: string}} written */
  replaceProgram(written) {
    drafts.begin(written.id, written);
    this.task = null;
    if (location.hash) history.replaceState(null, '', location.pathname + location.search);
    this.take(written);
    return this.run();
  }

  /** At the first step that is not solved. @param {string} address */
  async openLab(address) {
    const asked = await labOf(address);
    return asked ? this.openStep(asked.lab, asked.step) : undefined;
  }

  /** What somebody has written there goes on. @param {import('./labs.js').Lab} lab @param {string} step */
  openStep(lab, step) {
    this.task = new Task(this, lab, step);
    history.replaceState(null, '', location.pathname + location.search + this.task.address);
    this.take(this.task.initialProgram);
    document.body.classList.add('writing'); // on a phone the task comes first
    this.draw();
    this.editor.goTo(this.task.step.line, 'start');
    return this.run();
  }

  /** @param {string} name of one of our protocols, or of a small one to begin with */
  async startWith(name) {
    if (STARTS.includes(name)) return this.replaceProgram({name, source: await startOf(name, this.ctx.i18n.lang())});
    const response = await this.ask(`copy/${name}`);
    if (!response.ok) return undefined;
    this.isFar = true;
    return this.replaceProgram({name, source: await response.text()});
  }

  /** @param {File} file */
  async open(file) {
    const name =
      file.name
        .replace(/\.py$/, '')
        .toLowerCase()
        .replace(/[^a-z0-9]+/g, '-')
        .replace(/^[^a-z]+|-+$/g, '') || 'protocol';
    const source = await readTextFile(file);
    this.replaceProgram({name, source});
    this.keep();
  }

  save() {
    saveFile(new Blob([this.source], {type: 'text/x-python'}), `${this.name}.py`);
  }

  /** The address that opens this, with its run; '' where it would be too long. */
  async link() {
    await this.isCurrent(); // the run of what was typed a moment ago takes the place of the one that is shown
    const begun = await (await this.ask(`sent/${/** @type {any} */ (shown.made).id}`)).json();
    const {name, scenario, ran: source, ctx} = this;
    this.keep(); // so that it is known again
    const address =
      addressForOthers().replace(/#.*/, '') + (await pack({name, scenario, source, texts: ctx.i18n.own, begun}));
    return address.length > LONGEST ? '' : address;
  }
}
