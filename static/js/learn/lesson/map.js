/** The map of all that can happen, beside a lesson's stage: what is chosen there plays on it, until the lesson goes on.
 * A class's stage stays as it is, and the map only marks the way there. */

import {fetchJson} from '../../core/api.js';
import {Chart} from '../../check/map/chart.js';
import {tryStyles} from '../../core/styles.js';

/** The room over the map. */
const LEGEND_PX = 48;

/** @param {HTMLElement} root @param {import('../../types.js').LessonCtx} ctx @returns {import('../../types.js').Mounted} */
export function mountMap(root, ctx) {
  let address = '';
  /** @type {Chart|null} */ let chart = null;

  /** @param {number} at */
  const play = async at => {
    const run = await fetchJson(`${address}/${at}`);
    chart?.follow(run.passed);
    if (!ctx.away) return;
    ctx.journey.hold?.();
    ctx.away.visit(run);
    await ctx.playhead.playTo(1, {seq: run.events.length, time: run.now}, run.speed);
  };

  const begin = async () => {
    root.textContent = ctx.i18n.t('map.loading');
    const [told] = await Promise.all([fetchJson(address), tryStyles('map')]);
    root.replaceChildren();
    chart = new Chart(root, ctx.i18n, told, play);
    chart.width = root.clientWidth;
    chart.mostHeight = (root.closest('.l-panel')?.clientHeight ?? Infinity) - LEGEND_PX;
    chart.draw();
    scrollToBroken(root);
  };

  /** The learner may be at another protocol's step by the time this is loaded, and later steps may ask for another map. */
  const followStep = () => {
    const [service] = ctx.showing.names;
    if (root.parentElement?.hidden || root.dataset.map === service) return;
    root.dataset.map = service;
    address = `/api/protocols/${service}/map`;
    begin().catch(() => {
      root.textContent = ctx.i18n.t('map.failed');
    });
  };
  followStep();
  return {
    draw(shown, changed) {
      followStep();
      if (!chart) return;
      if (ctx.away?.isAway) chart.stand(shown.time);
      else if (ctx.away && chart.passed.length) chart.follow([]);
      if (changed?.lang) chart.draw();
    },
  };
}

/** Broken laws are in a map's lowest rows, and a lesson speaks of them. Only the panel scrolls, never the page.
 * @param {HTMLElement} root */
function scrollToBroken(root) {
  const [map, panel] = [root.querySelector('.m-chart:has(.broken)'), root.closest('.l-panel')];
  if (map && panel) panel.scrollTop += map.getBoundingClientRect().bottom - panel.getBoundingClientRect().bottom;
}
