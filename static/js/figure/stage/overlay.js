/**
 * What lies over the stage in words: whether the laws hold, the size of the cluster, what the network is told to
 * do, and whether we look at the past. The quiet view has only what is wrong, and the way out of it.
 */

import {silencedBy, unheardIn} from '../../lenses/shared/unheard.js';
import {BASE} from '../../core/base.js';
import {followsScript} from '../../core/claims.js';
import {inBrowser} from '../../core/keeping.js';
import {serversOf} from '../../core/leaders.js';
import {isJustBroken, lawsOnStage} from '../../core/laws.js';
import {isOf} from '../../core/steps.js';
import {h, hide, icon, replace, set, text} from '../../core/dom.js';
import {shortServiceName} from '../../core/words.js';
import {pictureIn} from '../choice.js';
import {hindranceOf} from './hindrance.js';

/** @import {Stages} from '../stages.js' */
/** @import {Ctx, I18n, Shown} from '../../types.js' */

/** In µs: what is nearer to now than that is told by its events, as several may share a moment. */
const LEAST = 1000;
/** More names than these would cover the ring on a phone; so many on one side are still named then. */
const MOST_NAMES = 10,
  FEW = 2;
const NARROW_PX = 700;

/** Who is on each side of a partition, or how many nodes are. @param {string[][]} groups
 * @param {Record<string, {client?: boolean}>} nodes @param {I18n['t']} t */
export function splitInWords(groups, nodes, t) {
  const sides = groups.map(group => {
    const count = group.filter(id => !nodes[id]?.client).length;
    return groups.flat().length > MOST_NAMES && count > FEW ? t('stage.split.side', {count}) : group.join(' ');
  });
  return t('stage.split', {groups: sides.join(' | ')});
}

class Overlay {
  /** @param {HTMLElement} root @param {Ctx} ctx @param {Stages} [stages] */
  constructor(root, ctx, stages) {
    this.root = root;
    this.stages = stages;
    this.ctx = ctx;
    this.laws = h('button', {class: 'chip laws', type: 'button', onclick: () => this.showLaws()});
    this.earlier = h('button', {
      class: 'chip earlier-law',
      type: 'button',
      hidden: true,
      onclick: () => this.showLaws(),
    });
    this.hindrance = h('p', {class: 'chip hindrance', hidden: true});
    this.facts = h('p', {class: 'facts'});
    this.hint = h('p', {class: 'facts hint'});
    this.banner = h('div', {class: 'banner', hidden: true});
    this.automatic = h('button', {
      class: 'chip',
      type: 'button',
      hidden: true,
      onclick: () => ctx.actions.run('network.manual'),
    });
    this.past = h('button', {
      class: 'chip past',
      type: 'button',
      hidden: true,
      onclick: () => ctx.actions.run('time.live'),
    });
    this.resume = h('button', {
      class: 'chip resume',
      type: 'button',
      hidden: true,
      onclick: () => ctx.actions.run('time.resume'),
    });
    this.toClass = h('a', {class: 'chip to-class', hidden: true});
    /** Brings back what belongs beside this stage, where it is closed or has no room. */
    this.beside = h('button', {
      class: 'chip beside',
      type: 'button',
      hidden: true,
      onclick: () => this.openCompanion(),
    });
    root.append(
      h('div', {class: 'stage-top'}, [
        h('div', {class: 'stage-top-left'}, [this.laws, this.earlier, this.banner, this.automatic, this.toClass]),
        h('div', {class: 'stage-top-right'}, [
          h('div', {class: 'facts-row'}, [this.facts, this.hint, this.beside, this.past, this.resume]),
        ]),
      ]),
    );
  }

  /** @param {Shown} shown */
  draw(shown) {
    if (!shown.view) return;
    this.drawLaws(shown.view);
    this.drawFacts(shown.view);
    this.drawBanner(shown);
    this.drawPast(shown);
    this.drawHint(shown);
    this.drawCompanion();
    this.drawResume(shown);
    this.drawWayToClass();
  }

  /** A class has its own ways of moving through time, and its questions may need all of these words. */
  get isQuiet() {
    return Boolean(this.ctx.layers?.isQuiet) && !document.body.dataset.seat;
  }

  /** The quiet view leaves this to its sentence. It is not said beside a board that shows a write that has succeeded.
   * @param {Ctx['lens']} lens @param {import('../../types.js').View} view */
  hindranceOn(lens, view) {
    if (this.isQuiet) return '';
    const found = hindranceOf(lens, view);
    const board = this.stages?.parts.find(part => part.service === lens.service)?.stage.board;
    if (found === 'stuck' && hasSucceeded(board?.last?.found?.operation)) return '';
    const own = `${found}.${lens.service}`; // of a service whose work is not writes
    return this.ctx.i18n.has(`stage.laws.${own}`) ? own : found;
  }

  /** Of two stages, one has the chip of the laws: the first, unless the one beside it has broken a law. The other gets
   * a chip that says whether its service takes writes.
   * @param {import('../../types.js').View} view @param {string} [law] the broken one
   * @returns {string} the hindrance that the chip of the laws says */
  drawHindrances(view, law) {
    const {lenses, lens, showing, i18n} = this.ctx;
    const all = /** @type {NodeListOf<HTMLElement>} */ (this.root.querySelectorAll('.stage-box'));
    const boxes = showing.pair ? [...all].filter(box => box.clientWidth) : [];
    const [first = lens, second] = boxes.map(box => lenses.of(box.dataset.service ?? ''));
    const isSwapped = Boolean(law && second && this.serviceOf(law) === second.service && boxes[1].offsetLeft);
    const other = isSwapped ? first : second;
    const found = other && !lenses.onStage(other).hidesLaws && this.hindranceOn(other, view);
    this.laws.classList.toggle('of-second', isSwapped);
    hide(this.hindrance, !found);
    if (found) {
      const words = i18n.t(`stage.laws.${found}`);
      const parent = isSwapped ? this.laws.parentNode : boxes[1];
      replace(this.hindrance, words, () => [icon('abort'), words]);
      if (this.hindrance.parentNode !== parent) parent?.append(this.hindrance);
    }
    return this.hindranceOn(first, view);
  }

  /** A law that was broken earlier is only a link to that moment. A lesson or a scenario is one story, so there it stays red.
   * @param {import('../../types.js').View} view */
  drawLaws(view) {
    const {i18n, lenses, lens, store, showing, direction} = this.ctx;
    const laws = lenses.onStage(lens).hidesLaws ? [] : Object.entries(lawsOnStage(this.ctx, view));
    const broken = laws.filter(([, seq]) => seq);
    const isOneStory = direction || showing.ofLesson || store.room?.config?.scenario;
    const alarm = broken.find(([, seq]) => isOneStory || isJustBroken(store, seq, view));
    const stuck = this.drawHindrances(view, alarm?.[0]);
    this.broken = alarm ?? broken[0];
    this.root.classList.toggle('broken', Boolean(alarm));
    hide(this.earlier, Boolean(alarm) || !this.broken);
    text(this.earlier, this.broken ? i18n.t('stage.laws.earlier', {law: this.nameOf(this.broken[0])}) : '');
    hide(this.laws, !alarm && (this.isQuiet || !laws.length || (broken.length > 0 && !stuck)));
    this.laws.classList.toggle('stuck', Boolean(stuck) && !alarm);
    const word = alarm
      ? i18n.t(this.isQuiet ? 'stage.laws.broken.brief' : 'stage.laws.broken', {
          law: this.nameOf(alarm[0]),
          seq: alarm[1],
        })
      : i18n.t(`stage.laws.${stuck || (laws.length === 1 ? 'one' : 'hold')}`, {count: laws.length});
    replace(this.laws, word, () => [icon(alarm ? 'close' : stuck ? 'abort' : 'laws'), h('span', {}, [word])]);
  }

  /** @param {string} law */
  serviceOf(law) {
    const {showing, store} = this.ctx;
    return showing.names.find(name => store.services[name]?.laws.includes(law));
  }

  /** With two stages, a law names its protocol. @param {string} law */
  nameOf(law) {
    const service = this.ctx.showing.pair && this.serviceOf(law);
    return `${this.ctx.i18n.t(`law.${law}`)}${service ? ` (${shortServiceName(this.ctx, service)})` : ''}`;
  }

  showLaws() {
    if (this.broken) this.ctx.playhead.seek({seq: this.broken[1]});
    this.ctx.selection.set({tab: 'laws', ...(this.broken ? {event: this.broken[1]} : {})});
    this.ctx.layers.toggle('panel', true);
  }

  /** Not in a class, where it could answer what is asked. @param {import('../../types.js').View} view */
  drawFacts(view) {
    if (document.body.dataset.seat || this.isQuiet) return;
    const {
      lenses,
      i18n: {t},
    } = this.ctx;
    const lens = lenses.onStage(this.ctx.lens);
    const nodes = serversOf(view, lens).map(id => view.nodes[id]),
      n = nodes.length;
    const seed = this.ctx.store.room?.config?.seed;
    const voters = lens.voters?.(nodes.map(node => node.services[lens.service]?.state ?? {})) || n;
    const majority = lens.majority(voters);
    text(
      this.facts,
      lens.facts?.(n, seed, this.ctx.i18n, view) ??
        t(majority ? (voters < n ? 'stage.facts.voters' : 'stage.facts') : 'stage.facts.all', {
          count: n,
          voters,
          majority,
          seed,
        }),
    );
  }

  /** @param {Shown} shown */
  drawBanner({view, playing}) {
    const {t} = this.ctx.i18n;
    const {network, messages, nodes} = /** @type {import('../../types.js').View} */ (view);
    const idle = !playing && !Object.values(messages).some(m => isOf(m, this.ctx.playhead.services));
    /** @type {string[]} */
    const words = [];
    if (network.manual) words.push(t(idle ? 'stage.manual.none' : 'stage.manual'));
    // The tree draws the cut among its servers, which this would cover on a phone. Side by side, it would cover a stage's name.
    if (network.groups.length && !this.ctx.layers?.isQuiet && !this.ctx.showing.picture && !this.ctx.showing.pair)
      words.push(splitInWords(network.groups, nodes, t));
    const isShown = (/** @type {string} */ rule) =>
      this.ctx.showing.names.includes(/ on (\S+)$/.exec(rule)?.[1] ?? this.ctx.lens.service);
    // A challenge's buttons deliver what is held, and leave the rule in force.
    const isDelivered = this.ctx.story?.hasMoves && !Object.values(messages).some(m => m.held);
    const unheard = unheardIn(/** @type {import('../../types.js').View} */ (view), this.ctx.lens.service);
    const hasRing = pictureIn(this.ctx, view) !== 'details';
    const rules = network.rules
      .filter(rule => !this.ctx.lenses.playground?.drawsRule(rule))
      .filter(rule => !this.isQuiet || !hasRing || !unheard.includes(silencedBy(rule))) // its role says so
      .filter(rule => isShown(rule) && !(isDelivered && rule.startsWith('hold ')))
      .map(rule => ruleInWords(rule, this.ctx));
    const isCrowded = rules.length > FEW && this.root.clientWidth < NARROW_PX; // they would cover the board
    if (!followsScript(this.ctx.store)) words.push(...(isCrowded ? [t('stage.rule.many')] : rules));
    hide(this.banner, !words.length);
    hide(this.automatic, !network.manual || !this.ctx.layers?.hasQuiet || !this.isQuiet); // *Details* has it among the tools
    if (network.manual) text(this.automatic, t('actions.manual.on'));
    replace(this.banner, words.join('\n'), () => words.map(word => h('span', {}, [word])));
  }

  /** @param {Shown} shown */
  drawPast(shown) {
    const {t} = this.ctx.i18n;
    const {store} = this.ctx;
    const {mayDrive, following, player, roomPlayer} = this.ctx.playhead;
    const late = Math.max(0, store.now - shown.time),
      events = store.head - shown.seq;
    const now = shown.live || (!events && late < LEAST);
    const isLedBack = following || (player?.beat && player === roomPlayer); // the room's story comes to the present by itself
    hide(this.past, now || (this.isQuiet && (!shown.playing || Boolean(isLedBack))));
    hide(this.facts, !now || this.isQuiet);
    const behind = late < LEAST ? t('stage.past.events', {count: events}) : this.ctx.i18n.span(late);
    const word = t(this.isQuiet ? 'actions.time.live' : mayDrive ? 'stage.past.driver' : 'stage.past', {behind});
    if (!now)
      replace(this.past, word, () =>
        word
          .split(' · ')
          .map((/** @type {string} */ part, /** @type {number} */ i) => h('span', {}, [i ? `· ${part}` : part])),
      );
  }

  /** What can be done here, until somebody who may has done some of it. @param {Shown} shown */
  drawHint(shown) {
    if (this.isQuiet) return hide(this.hint, true);
    const {actions, playhead, showing, i18n, store, lens} = this.ctx;
    const nodes = Object.values(shown.view?.nodes ?? {});
    const over = lens.endsWithoutClients && !nodes.some(node => node.client);
    const crash = nodes.every(
      node => node.client || Object.keys(node.services).every(name => store.services[name]?.crashes),
    );
    const tried = Boolean(this.ctx.offers) || ['node', 'network', 'message'].some(group => actions.done.has(group));
    hide(
      this.hint,
      over || tried || showing.pair || !shown.live || !playhead.mayDrive || Boolean(document.body.dataset.seat),
    );
    text(this.hint, i18n.t(crash ? 'stage.hint' : 'stage.hint.pause'));
  }

  /** The quiet view has no bar of time. @param {Shown} shown */
  drawResume({playing}) {
    const words = this.ctx.i18n.t('stage.resume');
    hide(this.resume, playing || !this.isQuiet || this.ctx.playhead.activity.isWaiting || Boolean(this.ctx.hands));
    replace(this.resume, words, () => [icon('play'), words]);
  }

  /** A class keeps control of its room until it is ended. This browser remembers the class that it has led here. */
  drawWayToClass() {
    const {store, i18n} = this.ctx;
    const isHeld = store.people.inClass && !document.body.dataset.seat;
    const id = isHeld ? inBrowser.read(`quorumscope.class.${store.room.id}`) : '';
    hide(this.toClass, !id);
    if (!id) return;
    set(this.toClass, {href: `${BASE}/class/${encodeURIComponent(id)}/lead`});
    text(this.toClass, i18n.t('stage.to-class'));
  }

  drawCompanion() {
    const {layers, i18n} = this.ctx;
    const hasOwnTab = layers.companion === 'znodes' && layers.hasQuiet && layers.isFolded;
    const hasDialsThere = layers.companion === 'levels' && layers.isFolded && !this.ctx.lenses.playground?.isOn; // the board's
    hide(this.beside, !layers.companion || layers.has('panel') || hasOwnTab || hasDialsThere);
    if (layers.companion) text(this.beside, i18n.t(`stage.tab.${layers.companion}`));
  }

  openCompanion() {
    const {layers, selection} = this.ctx;
    selection.set({tab: layers.companion});
    layers.toggle('panel', true);
  }
}

/** @param {import('../../lenses/shared/boards/types.js').Operation|null} [operation] */
const hasSucceeded = operation =>
  Boolean(operation && !operation.failed && !operation.election && operation.at >= operation.steps.length);

/** What happens to messages by a rule: `hold every AppendEntries n1 -> *`. @param {string} rule
 * @param {Pick<Ctx, 'i18n'|'lens'>} ctx */
export function ruleInWords(rule, {i18n, lens}) {
  const [, verb, type, src, dst, service] = /^(hold|drop) every (\S+) (\S+) -> (\S+)(?: on (\S+))?$/.exec(rule) ?? [];
  if (!verb) return rule;
  const what = type === '*' ? i18n.t('stage.rule.messages') : typeInWords(type, service ?? lens.service, i18n);
  const route = [src !== '*' && 'from', dst !== '*' && 'to'].filter(Boolean).join('-');
  return i18n.t(`stage.rule.${verb}`, {what: route ? i18n.t(`stage.rule.${route}`, {what, src, dst}) : what});
}

/** The words on the pills of a type, without their values. Where those differ, `any` stands for all.
 * @param {string} type @param {string} service @param {I18n} i18n */
function typeInWords(type, service, i18n) {
  const stem = `pill.${i18n.wordsOf(service)}.${type}`;
  const key = [`${stem}.any`, stem].find(one => i18n.has(one));
  const words = key ? i18n.pattern(key).replace(/\{.*?\}([ ,，=→]*\{.*?\})*/g, '…') : '…';
  return words === '…' ? type : `“${words}”`;
}

/** @param {HTMLElement} root @param {Ctx} ctx @param {Stages} [stages] */
export function mountOverlay(root, ctx, stages) {
  return new Overlay(root, ctx, stages);
}
