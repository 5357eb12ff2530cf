/**
 * Which of a room's services the stages show: one, or two side by side. The panels speak of the one in focus
 * (`ctx.lens`). The address says it (`?show=2pc,3pc`), so that a link shows the same.
 */

import {compactWindow} from './compact.js';
import {WITH_TREE, asksForTree, serviceCalled} from './tab-names.js';

/** @typedef {import('../types.js').Ctx} Ctx */

const MOST = 2;

export {WITH_TREE};

/** Earlier releases' links to the explorer and to the shell. */
const EXPLORER_LINK = /\/live\/?\?show=zookeeper&open=(shell(,|%2C))?sheet(&lang=\w+)?(#|$)/;

/** The protocols that solve one problem, by the name of the question that compares them. A room can run ZAB alone, or as part
 * of ZooKeeper. */
export const PAIRS = [
  ['commit', '2pc', '3pc'],
  ['leader', 'raft', 'zookeeper'],
  ['leader', 'raft', 'zab'],
  ['paxos', 'paxos', 'multi-paxos'],
];

/** The phase of the beat that compares two sides. Its sentence stands across both stages. */
export const COMPARISON = 'comparison.phase';

export class Showing {
  /** @param {Ctx} ctx */
  constructor(ctx) {
    this.ctx = ctx;
    /** @type {string[]} */
    this.names = new URLSearchParams(location.search).get('show')?.split(',') ?? [];
    /** The first name in the address that the room has no tab for, or ''. */
    this.unknown = '';
    const isTree = /[?&]picture=tree\b/.test(location.search) || EXPLORER_LINK.test(location.href);
    /** `tree`, or '' for the ring. */
    this.picture = isTree || asksForTree(this.names) ? 'tree' : '';
    /** Whether the user has switched *Line up* on or off. Undefined until the button is first pressed. */
    /** @type {boolean|undefined} */ this.isLinedUp = undefined;
    this.ofLesson = new URLSearchParams(location.search).has('lesson');
    /** What stays in focus from that lesson. @type {[string, string[]][]} */ this.lessonFocus = [];
    /** Set once the page tells stories. @type {((names: string[]) => Promise<unknown>)|undefined} */
    this.loadStories = undefined;
    /** Set by a page whose room may rest. @type {{report: () => {rests: boolean, past: boolean}}|undefined} */
    this.attention = undefined;
    ctx.connection.subscribe?.((/** @type {string} */ state) => {
      if (state === 'open') this.tellServer();
    });
  }

  /** Tells the room what is looked at, and whether its own clients are wanted. A lesson's room has none. */
  tellServer() {
    const attention = this.attention?.report();
    if (this.ofLesson) return;
    const {names: services, hasBackground: background} = this;
    this.ctx.connection
      .send({type: 'show', services, background, picture: this.picture || undefined, ...attention})
      .catch(() => {}); // told again when it is open
  }

  /** Whether the room's own clients are wanted. A visitor can have them only in a copy. */
  get hasBackground() {
    return this.ctx.story?.background && this.ctx.playhead.mayDrive;
  }

  get pair() {
    return this.names.length > 1;
  }

  /** In the quiet view and in a detour from a lesson, a phone has room for one stage, the one in focus (figure/story/by-turns.js). */
  get isByTurns() {
    const {layers, story} = this.ctx;
    const hasOneStage = layers?.isFolded || (this.ofLesson && story && !story.waits);
    return this.pair && Boolean(hasOneStage) && compactWindow().matches;
  }

  /** The services whose story is told now. */
  get told() {
    return this.isByTurns ? [this.ctx.lens.service] : this.names;
  }

  /** What the room runs is known, perhaps anew: what is shown stays shown as far as it exists. */
  settle() {
    const {lenses} = this.ctx;
    const meant = this.names.map(name => (lenses.made.has(name) ? name : serviceCalled(name, lenses.names)));
    const known = [...new Set(meant)].filter(name => name !== undefined).slice(0, MOST);
    this.unknown ||= this.names.find((name, i) => name.trim() && !meant[i]) ?? '';
    this.names = known.length ? known : lenses.names.slice(0, 1);
    this.aim(this.names.includes(this.ctx.lens.service) ? this.ctx.lens.service : this.names[0]);
    document.body.classList.toggle(
      'several',
      lenses.names.length > 1 || Boolean(this.ctx.layers?.hasQuiet && lenses.made.has(WITH_TREE)),
    );
    this.arrange();
  }

  /** Steps and lists keep to what is seen: other services' events would pass unnoticed. */
  arrange() {
    const {lenses, playhead} = this.ctx;
    if (this.names.join() !== WITH_TREE) this.picture = '';
    playhead.services = lenses.names.length > 1 ? this.names.flatMap(name => [name, lenses.of(name).client]) : [];
    document.body.classList.toggle('pair', this.pair);
    this.ctx.layers?.accompany(this.names); // a lesson has none
    this.tellServer();
    this.fetch(this.names);
  }

  /** A lens and its stories are fetched when its service is shown, or is about to be. What fails is tried again the next time.
   * @param {string[]} names */
  async fetch(names) {
    await Promise.all([this.fetchLenses(names), this.loadStories?.(names).catch(() => {})]);
  }

  /** Until a lens is here, the base lens draws. @param {string[]} names */
  async fetchLenses(names) {
    const {ctx} = this;
    const known = (document.body.dataset.first ?? '').split(' ');
    const [isNew] = await Promise.all([
      ctx.lenses.need(names).catch(() => false),
      names.every(name => known.includes(name)) || ctx.i18n.complete(),
      ctx.lenses.usePicture(this.picture, ctx),
    ]);
    if (!isNew) return;
    this.aim(ctx.lens.service);
    ctx.playhead.changed({all: true});
  }

  /** The panels speak of this service from now on. @param {string} service */
  aim(service) {
    this.ctx.lens = this.ctx.lenses.of(service);
  }

  /** A stage can be pressed after another tab has been chosen, until that one is drawn. @param {string} service */
  focus(service) {
    if (this.ctx.lens.service === service || !this.names.includes(service)) return;
    this.aim(service);
    this.ctx.playhead.changed({all: true});
  }

  /** Shows a service; of two, the first stays. The tree stands alone. @param {string} service */
  choose(service, picture = '') {
    this.picture = picture;
    if (picture) this.names = [];
    if (!this.names.includes(service)) this.names = [...this.names.slice(0, -1), service];
    this.aim(service);
    this.onChange();
  }

  /** Shows a service, and none beside it. @param {string} service @param {string} picture */
  showAlone(service, picture) {
    this.names = [];
    this.choose(service, picture);
  }

  /** The pair to which the service in focus belongs, if the room runs both. */
  get ownPair() {
    const {lens, lenses} = this.ctx;
    const pairs = PAIRS.map(([, ...pair]) => pair);
    return pairs.find(pair => pair.includes(lens.service) && pair.every(name => lenses.names.includes(name)));
  }

  /** The service in focus, and the one that it is first compared with. */
  get usualPair() {
    const {lens, lenses} = this.ctx;
    const others = (this.ownPair ?? lenses.names).filter(name => name !== lens.service);
    return [lens.service, ...others.slice(0, 1)];
  }

  /** One beside another, or one alone again. */
  toggle() {
    if (!this.pair) return this.showPair(this.usualPair);
    this.names = [this.ctx.lens.service];
    this.ctx.layers.restore('panel');
    this.onChange();
  }

  /** @param {string[]} names the left one, and the right one */
  showPair(names) {
    if (!this.pair) this.ctx.layers.set('panel', false); // two stages want the room; the panel is a key away
    this.names = names;
    if (!names.includes(this.ctx.lens.service)) this.aim(names[0]);
    this.onChange();
  }

  onChange() {
    this.arrange();
    const url = new URL(location.href);
    url.searchParams.set('show', this.names.join());
    if (this.picture) url.searchParams.set('picture', this.picture);
    else url.searchParams.delete('picture');
    history.replaceState(null, '', `${url.pathname}${url.search.replaceAll('%2C', ',')}${url.hash}`);
    this.ctx.playhead.changed({all: true, size: true});
  }
}
