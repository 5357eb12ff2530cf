/** `/open#e=…` or `#j=…`: makes a room for the experiment or the moment that the link holds, and goes there; `/open?scenario=NAME`: one of that scenario, or of a
 * `protocol`; with `&at=SECONDS` at that moment of what a frame plays of it, and with `&say=N` where the scenario says its Nth sentence. */

import {startAnnouncer} from '../core/announcer.js';
import {fetchJson} from '../core/api.js';
import {linkIn, unpackExperiment} from '../core/experiment-link.js';
import {handOver, roomOfLink} from '../core/handover.js';
import {makeRoom} from '../core/rooms.js';
import {unpackJournal} from '../core/link.js';

startAnnouncer();
const said = /** @type {HTMLElement} */ (document.getElementById('opening'));

/** In seconds, or 0 if the scenario has no such sentence. @param {string} scenario @param {number} number from 1 */
async function timeOfSentence(scenario, number) {
  const {events} = await fetchJson(`/api/scenarios/${encodeURIComponent(scenario)}/recording`);
  const [, time = 0] = events.filter((/** @type {any[]} */ [, , kind]) => kind === 'say')[number - 1] ?? [];
  return time / 1e6;
}

async function openRoom() {
  const asked = new URLSearchParams(location.search);
  const scenario = new URLSearchParams(location.hash.slice(1)).get('scenario') ?? asked.get('scenario'),
    protocol = asked.get('protocol');
  const at = scenario && asked.has('say') ? await timeOfSentence(scenario, Number(asked.get('say'))) : asked.get('at');
  if (at && (scenario || protocol))
    return location.replace(
      await makeRoom({...(scenario ? {scenario} : {protocol}), time: Math.round(Number(at) * 1e6)}),
    );
  if (scenario) return location.replace(await makeRoom({scenario}));
  if (said.dataset.room) return location.replace(await makeRoom({config: JSON.parse(said.dataset.room)}));
  return openLink();
}

/** @param {import('../core/experiment-link.js').Link|null} link @returns {Promise<string>} JSON */
async function journalOf(link) {
  if (link?.kind === 'e') return (await unpackExperiment(link.packed)).journal;
  return unpackJournal(link?.packed ?? '');
}

/** The room that this tab has made for the link before, unless it is gone. @param {import('../core/handover.js').OpenedLink} link */
async function earlierRoom(link) {
  const address = roomOfLink(link);
  return address && (await fetch(address).catch(() => null))?.ok ? address : '';
}

async function openLink() {
  const link = linkIn(location.href);
  const isOfLink = link || /#|%23|[?&]show=/.test(location.href); // it may be cut before its data
  const journal = await journalOf(link).catch(({code}) => {
    throw new Error(said.dataset[code === 'cut' || code === 'damaged' ? code : isOfLink ? 'cut' : 'failed']);
  });
  const {kind, packed, actions} = /** @type {NonNullable<typeof link>} */ (link);
  const hash = `#${kind}=${packed}${actions && `&a=${actions}`}`;
  const opened = {kind, packed, actions, pathname: location.pathname, hash};
  const room = new URL((await earlierRoom(opened)) || (await makeRoom(`{"journal":${journal}}`)), location.href);
  const query = new URLSearchParams(location.search.replace(/%23.*/, ''));
  // Links to a moment that are older than this word show everything.
  if (!query.has('open')) query.set('open', kind === 'e' ? 'stage' : 'panel,diagram,tools');
  room.search = `${query}`.replaceAll('%2C', ',');
  handOver(room.href, {experiment: kind === 'e' || actions ? opened : null});
  location.replace(room);
}

addEventListener('hashchange', () => location.reload()); // the whole link was pasted over a cut one
openRoom().catch(problem => (said.textContent = problem.message));
