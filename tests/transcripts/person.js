/** What a person sees of a page, and does with it. Only this file knows the page's elements. */

import {click as clickOn, pressKey} from '../simulated/input.js';

/** Side by side, a phone shows only the stage in focus. */
const compactWindow = () => matchMedia('(max-width: 699px)');
const CAPTION = '.caption-words, .l-caption';
const FORWARD = '.k-next .primary, .forward-button';
const TRAIL = '.trail-marks';
const MARKS = '.plan-label, .message-target[aria-pressed=true], .timer-target[aria-pressed=true]';
const NOTICES = '.notice.shown, .page-notice, .k-line';
/** What the style sheets hide of these. */
const UNSEEN = [
  '.lesson-page .caption',
  ':is(.taught, .narrated, .scripted-run, .unconcluded:not(.predicting)) .stage-box > .caption',
  '.no-cluster .stage-area',
  '[data-awaits-telling] :is(.stage-box, .invitations)',
  '.student-page:not(.exploring) .forward-button',
  '.projector-page .forward-button',
].join();
const BUTTONS = 'button, summary, a[href], [role=menuitem]';

const isShown = el => !el.closest('[hidden], dialog:not([open])');
const shown = selector => [...document.querySelectorAll(selector)].filter(isShown);
const tidy = text => text.replace(/\s+/g, ' ').trim();
const textOf = el => tidy(el.textContent);
const labelOf = el => el.getAttribute('aria-label') ?? textOf(el.querySelector('b') ?? el);

/** Returns a quicker `shown` for one frame. It skips pictures, and needs a class in the last part of each selector. */
function shownNow() {
  /** @type {Map<string, Element[]>} */ const byClass = new Map();
  (function visit(parent) {
    for (const el of parent.children) {
      if (el.localName === 'svg' || el.localName === 'header' || el.hasAttribute('hidden')) continue;
      for (const name of el.className.split(' ')) byClass.getOrInsert(name, []).push(el);
      visit(el);
    }
  })(document.body);
  const matching = selector =>
    byClass.get(/.*\.([\w-]+)/.exec(selector)[1])?.filter(el => el.matches(selector) && !el.closest(UNSEEN)) ?? [];
  return selectors => [...new Set(selectors.split(', ').flatMap(matching))];
}

/** Such as `2/6`. */
function positionOf(trail) {
  const dots = [...(trail?.children ?? [])];
  return dots.length ? `${dots.filter(it => it.className === 'told').length}/${dots.length}` : '';
}

export function look() {
  const find = shownNow();
  const [forward] = find(FORWARD);
  const isOnStage = el => !compactWindow().matches || !el.closest('.pair.is-quiet .stage-box:not(.focus)');
  return {
    sentence: find(CAPTION).filter(isOnStage).map(textOf).filter(Boolean).join(' | '),
    position: positionOf(find(TRAIL)[0]),
    button: forward ? textOf(forward) : '',
    marks: find(MARKS).map(labelOf).filter(Boolean),
    state: document.documentElement.dataset.state ?? '',
    notices: find(NOTICES).map(textOf).filter(Boolean),
  };
}

/** A closed menu shows only its summary. */
const isReachable = el => !(el.matches('summary') ? el.parentElement.parentElement : el).closest('details:not([open])');
const buttons = () => shown(BUTTONS).filter(isReachable);

/** One whose whole label it is comes before one whose label only begins so. */
function buttonCalled(words) {
  const all = buttons();
  const namesOf = el => [labelOf(el), textOf(el)];
  return all.find(el => namesOf(el).includes(words)) ?? all.find(el => namesOf(el).some(it => it.startsWith(words)));
}

/** @param {Element|undefined} el @returns {boolean} whether it is there */
function click(el) {
  if (el) clickOn(el);
  return Boolean(el);
}

const KEYS = {Left: 'ArrowLeft', Right: 'ArrowRight'};

function type(name) {
  pressKey(KEYS[name] ?? name.replace('Ctrl', 'Control').replace(/\b[A-Z]$/, letter => letter.toLowerCase()));
  return true;
}

const PRESSES = {
  forward: () => click(shownNow()(FORWARD)[0]),
  press: words => click(buttonCalled(words)),
  click: name => click(shown(`[data-node="${name}"] .body`)[0]),
  key: type,
};

/** @param {keyof PRESSES} verb @param {string} what @returns {boolean} false if the page has no such thing */
export const press = (verb, what) => PRESSES[verb](what);

/** The presses that concern the story and the cluster, and that the page offers now. */
export function offers() {
  const isOffered = el => el.matches('button') && el.getAttribute('aria-disabled') !== 'true' && !el.matches(FORWARD);
  const own = buttons().filter(
    el => isOffered(el) && el.closest('.controls, .targets, .undo, [data-action="branch.startOver"]'),
  );
  return {
    buttons: own.map(el => `press ${labelOf(el)}`),
    servers: shown('.node[data-node]').map(el => `click ${el.dataset.node}`),
  };
}
