/** The transport bar: play, steps, pace, and what concerns the whole cluster. Every button is an action. */

import {paceText} from '../actions/results.js';
import {hasPace, SPEEDS} from '../actions/time.js';
import {button, h, hide, icon, replace, set, text} from '../../core/dom.js';
import {Scrubber} from './transport-scrubber.js';

/** @import {Changed, Ctx, I18n, Shown} from '../../types.js' */

/** id of the action -> its icon. */
const STEPS = /** @type {[string, string][]} */ ([
  ['story.moment', 'moment'],
  ['time.ruleBack', 'ruleBack'],
  ['time.back', 'back'],
  ['time.toggle', 'play'],
  ['time.forward', 'forward'],
  ['time.ruleForward', 'ruleForward'],
]);

/** Behind *More*: the other layers, then what concerns the whole cluster. */
const TOOLS = /** @type {[string, string][]} */ ([
  ['page.panel', 'panel'],
  ['page.diagram', 'diagram'],
  ['network.partition', 'split'],
  ['network.heal', 'heal'],
  ['network.manual', 'network'],
  ['branch.fork', 'fork'],
]);

/** Only a room's own page has these, and only while they are possible. */
const ROOM_TOOLS = /** @type {[string, string][]} */ ([
  ['page.compare', 'pair'],
  ['story.pace', 'story'],
  ['story.events', 'forward'],
  ['story.background', 'network'],
  ['branch.reset', 'undo'],
]);

/** Whether each tool that is a switch is on. @type {Record<string, (ctx: Ctx, shown: Shown) => unknown>} */
const SWITCHES = {
  'network.manual': (_, {view}) => view?.network.manual,
  'story.pace': ({playhead}) => playhead.wantsPace,
  'story.events': ({story}) => story?.events,
  'story.background': ({showing}) => showing.hasBackground,
};

const LAYERS = ['page.panel', 'page.diagram', 'page.tools'];

const TOP = 315;

export class Transport {
  /** @param {HTMLElement} root @param {Ctx} ctx */
  constructor(root, ctx) {
    this.ctx = ctx;
    this.ticks = true;
    /** @type {{id: string, el: any, label: any}[]} */
    this.buttons = [];
    const steps = STEPS.map(([id, name]) => this.button(id, name, id === 'time.toggle' ? 'round main' : 'round'));
    this.time = h('b');
    this.reached = h('span');
    this.clock = h('p', {class: 'clock', 'aria-hidden': 'true'}, [this.time, this.reached]);
    this.pace = this.makePace();
    const tools = [...TOOLS, ...(ctx.layers.hasQuiet ? ROOM_TOOLS : [])].map(([id, name]) =>
      this.button(id, name, 'quiet tool', true),
    );
    const worded = (/** @type {string} */ name) => [icon(name), h('span', {class: 'tool-label'})];
    this.branches = button('quiet tool branches', () => ctx.actions.run('page.branches'), worded('branch'));
    set(this.branches, {'aria-haspopup': 'dialog'});
    this.link = button('quiet tool', () => ctx.dialogs.copyLink(), worded('link'));
    this.row = h('div', {class: 'transport-row'}, [
      h('div', {class: 'steps'}, steps),
      this.clock,
      this.pace,
      ...(ctx.layers.hasQuiet ? [] : [this.button('story.pace', 'story', 'round told')]),
    ]);
    const line = h('div', {class: 'scrub-row'});
    this.tools = h('div', {class: 'tools', role: 'group', tabindex: -1}, [...tools, this.branches, this.link]);
    this.more = this.button('page.tools', 'more', 'quiet tool more', true);
    this.heading = h('h2', {class: 'hidden', id: 'time-heading'});
    root.parentElement?.setAttribute('aria-labelledby', 'time-heading');
    root.append(this.heading, this.row, line, this.more, this.tools);
    this.scrubber = new Scrubber(line, ctx);
    /** Who follows a class has no such bar. A phone can have it without the scrubber. */
    this.isVisible = false;
    new ResizeObserver(([{contentRect}]) => {
      this.isVisible = contentRect.width > 0;
      ctx.playhead.changed({size: true});
    }).observe(root);
  }

  /** @param {string} id @param {string} name @param {string} style @param {boolean} [worded] */
  button(id, name, style, worded = false) {
    const label = worded ? h('span', {class: 'tool-label'}) : null;
    const el = button(style, () => this.ctx.actions.run(id), [icon(name)], {'data-action': id});
    if (label) el.append(label);
    this.buttons.push({id, el, label});
    return el;
  }

  /** The pace on a log scale, 1/1000 to 1/1; beyond the end, for those who drive, as fast as it goes. */
  makePace() {
    this.paceWord = h('span', {class: 'pace-word', 'aria-hidden': 'true'});
    this.slider = h('input', {
      type: 'range',
      min: 0,
      max: TOP,
      step: 1,
      class: 'pace',
      oninput: () => this.setPace(Number(this.slider.value)),
    });
    return h('label', {class: 'pace-box'}, [this.paceWord, this.slider]);
  }

  /** @param {number} value */
  setPace(value) {
    const {playhead, actions, i18n} = this.ctx;
    const may = hasPace(this.ctx);
    if (may !== true) actions.notice(i18n.t(may));
    else if (value === TOP && playhead.following && playhead.mayDrive) playhead.transport('speed', 'max');
    else playhead.setSpeed(nearestRoundPace(10 ** (Math.min(value, 300) / 100 - 3)));
  }

  /** @param {Shown} shown @param {Changed} changed */
  draw(shown, changed) {
    const {t} = this.ctx.i18n;
    const {store, i18n} = this.ctx;
    text(this.time, i18n.time(shown.time));
    text(this.reached, ` / ${i18n.time(store.now)}`);
    text(this.paceWord, shown.live && store.transport.max ? t('stage.pace.max') : paceText(shown.speed, t));
    if (!this.isVisible && !changed.all) return; // as soon as it is seen its size changes
    if (Object.keys(changed).some(k => k !== 'time' && k !== 'events')) this.drawButtons(shown, t);
    if (this.scrubber.visible || changed.all) this.scrubber.draw(shown, changed);
  }

  /** @param {Shown} shown @param {I18n['t']} t */
  drawButtons(shown, t) {
    const {ctx} = this;
    for (const {id, el, label} of this.buttons) this.drawButton(id, el, label, shown, t);
    text(this.link.lastChild, t('actions.copy-link'));
    set(this.link, {'aria-label': t('actions.copy-link')});
    const at = ctx.store.branches.findIndex(b => b.id === ctx.store.branch) + 1;
    hide(this.branches, ctx.store.branches.length < 2);
    const word = t('stage.branch', {at, of: ctx.store.branches.length});
    text(this.branches.lastChild, word);
    set(this.branches, {'aria-label': word});
    text(this.heading, t('stage.transport'));
    set(this.tools, {'aria-label': t('actions.tools')});
    const leaps = shown.live && Boolean(ctx.store.transport.max);
    const pace = leaps ? t('stage.pace.max') : paceText(shown.speed, t);
    set(this.slider, {'aria-label': t('stage.pace'), 'aria-valuetext': pace});
    const value = String(leaps ? TOP : Math.round((Math.log10(shown.speed) + 3) * 100));
    const isDragged = document.activeElement === this.slider && this.slider.matches(':active');
    if (!isDragged && this.slider.value !== value) this.slider.value = value;
  }

  /** @param {string} id @param {any} el @param {any} label @param {Shown} shown @param {I18n['t']} t */
  drawButton(id, el, label, shown, t) {
    const {ctx} = this;
    const action = ctx.actions.get(id); // the hands add theirs later
    const enabled = action ? ctx.actions.enabled(id) : 'actions.why.unknown';
    if (label && ROOM_TOOLS.some(([tool]) => tool === id)) hide(el, enabled !== true);
    if (!action) return;
    const on = id === 'branch.fork' ? ctx.store.isPrivate : Boolean(SWITCHES[id]?.(ctx, shown));
    const key = labelOf(action, on, shown);
    const hint = action.shortcut ? ` (${action.shortcut})` : '';
    set(el, {
      'aria-disabled': enabled !== true,
      'aria-label': t(key),
      title: enabled === true ? t(key) + hint : `${t(key)}: ${t(enabled)}`,
    });
    el.classList.toggle('on', on);
    if (LAYERS.includes(id)) set(el, {'aria-expanded': ctx.layers.has(id.slice('page.'.length))});
    if (id in SWITCHES) set(el, {'aria-pressed': on});
    if (label) text(label, t(key));
    if (id !== 'time.toggle') return;
    const name = shown.playing ? 'pause' : 'play';
    set(el, {'data-icon': name});
    replace(el, name, () => [icon(name)]);
  }
}

/** The key of a button's words. @param {import('../../types.js').Action} action @param {boolean} isOn @param {Shown} shown */
function labelOf({id, label}, isOn, shown) {
  if (id === 'time.toggle' && shown.playing) return 'actions.time.pause';
  if (id === 'story.events') return 'story.level.events';
  if (id === 'story.pace') return 'actions.pace';
  return isOn && !id.startsWith('story.') ? `${label}.on` : label;
}

/** A round pace when one is near. @param {number} speed */
function nearestRoundPace(speed) {
  const near = SPEEDS.find(s => Math.abs(Math.log10(s / speed)) < 0.035);
  return near ?? Math.max(0.001, Math.min(1, Number(speed.toPrecision(3))));
}
