/**
 * What is open besides the stage: *Details*, and with it the panel, the space-time diagram and the tools. Each stays as the
 * person left it. A link may say what it opens (`?open=logs,diagram`; a tab's name opens the panel there, `stage` nothing;
 * on a phone only with `sheet`, which alone opens the explorer in the quiet view).
 */

import {inBrowser} from '../core/keeping.js';
import {loadRoomStyles} from '../core/styles.js';

const KEY = 'quorumscope.open';
const DETAILS = 'quorumscope.details';
/** Where it is kept that somebody wants the stage alone. */
const ALONE = 'quorumscope.alone';
/** The tab that stands beside a service's stage from the start. @type {Record<string, string>} */
const BESIDE = {zookeeper: 'znodes', quorum: 'levels'};
/** Those that wait behind their button, because the board has what matters most. */
const WAITING = ['levels'];
const ALL = ['panel', 'diagram', 'tools'];

/** What takes the focus when somebody opens a layer. @type {Record<string, string>} */
const ENTRANCES = {panel: '.panel-body:not([hidden])', diagram: '#spacetime', tools: '.tools'};
/** @type {Record<string, string>} */
const ROOTS = {...ENTRANCES, panel: '#panel'};

/** On smaller screens the panel lies over the stage, and a page that begins covered is no help. */
const wideWindow = matchMedia('(min-width: 1200px)');
const isWide = () => wideWindow.matches;

export class Layers {
  /** @param {import('../types.js').Ctx} ctx */
  constructor(ctx) {
    this.ctx = ctx;
    this.inClass = Boolean(document.body.dataset.seat);
    const query = new URLSearchParams(location.search);
    const wish = query.get('open')?.split(',');
    /** A lesson opens what it needs, and a link what it names. */
    this.isLed = this.inClass || query.has('lesson');
    this.isTold = Boolean(wish);
    /** What stands beside the stage because of the service that it shows. */
    this.companion = '';
    /** The tab that the link names, or ''. */
    this.tab = wish?.find(name => !ALL.includes(name) && name !== 'stage' && name !== 'sheet') ?? '';
    const named = wish?.filter(name => ALL.includes(name));
    /** Whether the page is a room of its own, with a quiet view. Of a class, only the figure has one. The workbench shows everything. */
    this.hasQuiet = 'quiet' in document.body.dataset && !this.isLed;
    /** Whether this page leads a class whose cluster it may start over now. */
    this.mayResetClass = () => false;
    /** A lesson's *Try it* has the quiet view, too. */
    this.isTryIt = query.has('lesson') && !query.has('challenge');
    this.hasSwitch = this.hasQuiet || this.inClass || this.isTryIt;
    /** A challenge that offers only its own moves is always quiet, and so is a detour that a touch has begun. */
    this.isPlayed = query.get('challenge') === 'moves' || (this.isTryIt && query.has('touched'));
    /** The switch. */
    this.hasDetails =
      !this.isPlayed && (!this.hasSwitch || Boolean(this.tab || named?.length || inBrowser.read(DETAILS)));
    /** The kind of picture that must be shown for the class's current question, or '' if any will do.
     * @type {''|'lined'|'details'} */
    this.neededPicture = '';
    /** Whether the link asks for what stands beside its service. */
    this.wantsCompanion = !this.tab && Boolean(wish?.includes('sheet'));
    /** @type {Set<string>} */
    this.open = new Set(!isWide() ? [] : this.inClass ? ['tools'] : (named ?? this.kept));
    /** Resolves when the first picture has the styles that it needs. */
    this.styled = this.isFolded ? Promise.resolve() : loadRoomStyles();
    if (this.tab && (isWide() || wish?.includes('sheet'))) this.open.add('panel');
    /** What is open for an occasion, or would be if there were room. @type {Set<string>} */ this.lent = new Set();
    /** What had the focus when each layer was opened. @type {Map<string, Element|null>} */ this.openers = new Map();
    const {signal} = ctx;
    const lendAgain = () => {
      for (const name of [...this.lent]) this.lend(name);
    };
    wideWindow.addEventListener('change', lendAgain, {signal});
    // The wall has no controls, so it follows the teacher's other window.
    if (this.inClass)
      addEventListener('storage', e => e.key === DETAILS && this.showDetails(Boolean(e.newValue)), {signal});
    this.arrange();
  }

  /** Whether the figure is quiet. */
  get isQuiet() {
    return !this.hasDetails && this.neededPicture !== 'details';
  }

  /** Whether what stands around the figure is quiet, too. */
  get isFolded() {
    return (this.hasQuiet || this.isTryIt || this.isPlayed) && !this.hasDetails;
  }

  /** @param {Layers['neededPicture']} needed */
  needPicture(needed) {
    if (needed === this.neededPicture) return;
    this.neededPicture = needed;
    this.ctx.playhead.changed({all: true, size: true});
  }

  /** @param {string} name */
  has(name) {
    return this.open.has(name);
  }

  /** What the person has left open. The quiet view begins without any of it. */
  get kept() {
    const names = this.isFolded ? [] : inBrowser.read(KEY).split(' ');
    return names.filter(name => ALL.includes(name));
  }

  /** The switch, which is remembered. */
  async toggleDetails() {
    const opens = !this.hasDetails;
    if (opens) await loadRoomStyles();
    inBrowser.write(DETAILS, opens ? 'yes' : '');
    this.showDetails(opens);
  }

  /** The explorer stays open in both views. @param {boolean} shown */
  showDetails(shown) {
    const keepsPanel = this.has('panel') && (shown || this.ctx.selection.get().tab === this.companion);
    this.hasDetails = shown;
    if (!this.inClass) this.open = new Set([...(isWide() ? this.kept : []), ...(keepsPanel ? ['panel'] : [])]);
    this.arrange();
    this.ctx.playhead.changed({all: true, size: true});
  }

  /** Whether the panel lies over the stage. */
  get isCovering() {
    return !isWide() && !this.isFolded && this.has('panel');
  }

  /** What somebody opens takes the focus, and gives it back when it is closed. @param {string} name @param {boolean} [open] */
  toggle(name, open = !this.has(name)) {
    if (!open || !this.isFolded) return this.toggleNow(name, open);
    return loadRoomStyles().then(() => {
      if (name !== 'panel') this.showDetails(true); // the diagram and the tools belong to the bar of time
      this.toggleNow(name, open);
    });
  }

  /** @param {string} name @param {boolean} open */
  toggleNow(name, open) {
    const focused = document.activeElement;
    const isInside = Boolean(focused?.closest(ROOTS[name]));
    if (open !== this.has(name)) this.choose(name, open);
    if (open && !isInside) this.openers.set(name, focused);
    if (open) this.enter(name);
    else if (isInside) this.giveFocusBack(name);
  }

  /** @param {string} name */
  enter(name) {
    /** @type {HTMLElement|null} */ (document.querySelector(ENTRANCES[name]))?.focus({preventScroll: true});
    if (document.documentElement.scrollHeight > innerHeight)
      document.querySelector(ROOTS[name])?.scrollIntoView({block: 'nearest'});
  }

  /** @param {string} name */
  giveFocusBack(name) {
    const opener = this.openers.get(name);
    const isThere = opener !== document.body && opener?.getClientRects().length;
    /** @type {HTMLElement|null} */ (isThere ? opener : document.getElementById('stage'))?.focus();
  }

  /** What somebody opens or closes is so the next time, too. @param {string} name @param {boolean} open */
  choose(name, open) {
    if (name === 'panel' && this.companion && !WAITING.includes(this.companion) && !this.isFolded && isWide())
      inBrowser.write(ALONE, open ? '' : 'yes');
    const {companion} = this;
    this.set(name, open);
    if (!this.inClass && !this.isFolded && isWide() && !(name === 'panel' && companion))
      inBrowser.write(KEY, [...this.open].filter(one => !this.lent.has(one)).join(' '));
  }

  /** Opens what stands beside these services from the start, with *Details*, unless somebody has closed it.
   * @param {string[]} services */
  accompany(services) {
    const tab = (services.length === 1 && BESIDE[services[0]]) || '';
    if (this.isLed || tab === this.companion) return;
    const first = this.isTold;
    this.isTold = false;
    // In the quiet view, a panel goes with its service. Otherwise it would turn into raw variables.
    if (this.isFolded && this.companion && this.has('panel')) this.set('panel', false);
    this.companion = tab;
    if (first) return tab && this.wantsCompanion ? this.openCompanion() : undefined;
    if (!tab) return services.length === 1 && this.lent.has('panel') ? this.restore('panel') : undefined;
    this.tab = tab;
    this.ctx.selection.set({tab});
    if (WAITING.includes(tab) || this.isFolded || this.ctx.showing.picture)
      return this.lent.has('panel') ? this.restore('panel') : undefined;
    if (!this.has('panel') && !inBrowser.read(ALONE)) this.lend('panel');
  }

  /** For a link that asks for it, so also on a phone. */
  openCompanion() {
    this.tab = this.companion;
    this.ctx.selection.set({tab: this.tab});
    this.set('panel', true);
    this.lent.add('panel');
  }

  /** For this occasion only. @param {string} name @param {boolean} open */
  set(name, open) {
    this.lent.delete(name);
    if (open) this.open.add(name);
    else this.open.delete(name);
    this.arrange();
    this.ctx.playhead.changed({size: true});
  }

  /** Opens it for this occasion, while it hides nothing. @param {string} name */
  lend(name) {
    this.set(name, isWide());
    this.lent.add(name);
  }

  /** What the person left open, after an occasion is over. @param {string} name */
  restore(name) {
    if (!this.inClass && isWide()) this.set(name, this.kept.includes(name));
  }

  arrange() {
    document.body.classList.toggle('details-open', !this.isFolded);
    document.body.classList.toggle('is-quiet', this.isFolded);
    for (const name of ALL) document.body.classList.toggle(`${name}-open`, this.has(name));
  }

  /** An address's query that opens the same again. @param {string} search */
  addTo(search) {
    const query = new URLSearchParams(search);
    const tab = this.ctx.selection.get().tab || this.tab;
    const panel = this.isFolded && tab === this.companion ? 'sheet' : tab || 'panel';
    const names = ALL.filter(name => this.has(name)).map(name => (name === 'panel' ? panel : name));
    query.set('open', names.join() || 'stage');
    return `?${query}`.replaceAll('%2C', ',');
  }
}
