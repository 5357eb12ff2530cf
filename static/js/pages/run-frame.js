/** Plays a scenario or a lesson's step below the text that links to it, in a frame of `/embed/`. A page has at most one such
 * frame, and fetches nothing for it until it is opened. Its styles are in run-frame.css. */

import {fetchJson} from '../core/api.js';
import {BASE} from '../core/base.js';

/** @typedef {{link: HTMLAnchorElement, holder: HTMLElement, observer: MutationObserver}} Playing */
/** @type {Playing|undefined} */
let playing;

/** What the frame's address says of a link to `/open?scenario=NAME` or `/lessons/NAME#STEP`. @param {string} href */
function runOf(href) {
  const {pathname, searchParams, hash} = new URL(href, location.href);
  if (searchParams.has('scenario')) return Object.fromEntries(searchParams);
  return {lesson: pathname.split('/').findLast(Boolean) ?? '', from: hash.slice(1), to: hash.slice(1)};
}

/** @param {Record<string, string>} run */
function embedAddress(run) {
  const {lang, dataset} = document.documentElement;
  const options = {lang: lang.startsWith('zh') ? 'zh' : 'en', theme: dataset.theme ?? '', keep: '1', still: '0'};
  return `${BASE}/embed/?${new URLSearchParams({...run, ...options})}`;
}

/** The frame asks for the same when its scripts have come, and then finds it in the browser's cache. It also reports a failure.
 * @param {Record<string, string>} run */
function fetchAhead({scenario, lesson}) {
  const answers = scenario
    ? [fetchJson(`/api/scenarios/${scenario}/recording`)]
    : [fetchJson(`/api/lessons/${lesson}`), fetchJson(`/api/lessons/${lesson}/recording`)];
  Promise.allSettled(answers);
}

/** Removes the frame, if there is one. @param {Element} [within] only if its link is in this element */
export function closeRun(within) {
  if (!playing || (within && !within.contains(playing.link))) return;
  playing.link.setAttribute('aria-expanded', 'false');
  playing.observer.disconnect();
  playing.holder.remove();
  playing = undefined;
}

/** The frame follows the page's language and theme. It is replaced, because a new `src` would add to the browser's history.
 * @param {HTMLAnchorElement} link @param {Element} after the frame's place @param {string} href of the run */
export function openRun(link, after, href = link.href) {
  const {top} = link.getBoundingClientRect();
  closeRun();
  (link.closest('dialog') ?? window).scrollBy({top: link.getBoundingClientRect().top - top, behavior: 'instant'}); // it stays under the pointer
  const run = runOf(href);
  const holder = Object.assign(document.createElement('div'), {className: 'run-frame'});
  const fill = () => {
    const src = embedAddress(run);
    if (holder.firstElementChild?.getAttribute('src') === src) return;
    // biome-ignore lint/performance/useDomNodeTextContent: a link may have hidden words in the other language
    const title = (link.querySelector('b') ?? link).innerText;
    holder.replaceChildren(Object.assign(document.createElement('iframe'), {src, title}));
  };
  const observer = new MutationObserver(fill);
  observer.observe(document.documentElement, {attributeFilter: ['lang', 'data-theme']});
  playing = {link, holder, observer};
  link.setAttribute('aria-expanded', 'true');
  fill();
  after.after(holder);
  holder.scrollIntoView({block: 'nearest'}); // a frame plays only while it is in sight
  fetchAhead(run);
}

/** A plain click on a link opens or closes its run. With a modifier key it stays a link.
 * @param {MouseEvent} click @param {HTMLAnchorElement} link @param {Element} after @param {string} [href] */
export function toggleRun(click, link, after, href) {
  if (click.ctrlKey || click.metaKey || click.shiftKey || click.altKey) return;
  click.preventDefault();
  if (playing?.link === link) closeRun();
  else openRun(link, after, href);
}
