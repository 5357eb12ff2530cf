/**
 * A site of static files: what a server would always answer the same was written beforehand and is fetched as files.
 * Everything else is the program's, which starts when somebody acts.
 */

import {BASE, PROGRAM} from '../base.js';
import {inBrowser} from '../keeping.js';
import {BegunLine} from './begun.js';
import {fetchOwn} from './deployment.js';
import {canWorkOffline} from './serviceworker.js';
import {application, isKept, prepare, savesData, storeForOffline} from './program.js';
import {takeAlong} from './downloads.js';
import {jsonResponse} from './json-response.js';
import {lessonMoment} from './lesson-moment.js';

/** What `quorumscope site` has written below `api/`; verdicts and rooms are the program's. */
const WRITTEN = /^\/api\/(claims|lessons|models|protocols|scenarios|source)(?!.*\/(verdict|rooms)$)(\/|$)/;
/** What is the program's where a server is there for all else. */
const OWN = /^\/api\/rooms(\/|$)|\/verdict$/;
const ROOM = /^\/api\/rooms\/([^/]+)/;
const ROOMS_OF_LESSON = /^\/(api\/lessons\/[^/]+)\/rooms$/;
const LIVE = 'live';
/** Links of earlier releases name the first round's room so. */
const FIRST_ROUND = 'first-round';
/** In this browser the live room has gone on: it comes back as it was. pages/theme.js reads it too. */
const WENT_ON = 'quorumscope.went-on';
/** Where core/page.js finds it too. */
const TOKEN = 'quorumscope.driver.';
/** Nothing is met before somebody has acted. */
const NOT_MET = {reached: false, seq: 0, time: 0, given: 0, problem: ''};
const JSON_TYPE = {'content-type': 'application/json'};

/** The room of this page, as long as the program has not taken it over. @type {BegunLine|null} */ let begun = null;

/** The fragment that names this page's room. The address bar may show a shared experiment's link instead. */
let roomHash = location.hash;

/** What `fetch` does. @param {string} url @param {RequestInit} [init] @returns {Promise<Response>} */
export async function ask(url, init = {}) {
  const {pathname, search} = new URL(url, document.baseURI);
  const path = pathname.slice(BASE.length);
  const method = init.method ?? 'GET';
  if (!path.startsWith('/api/') || !(PROGRAM || OWN.test(path))) return fetchOwn(url, init);
  if (method === 'GET' && isWritten(path, search))
    return fetchOwn(`${BASE}${path}${search.replace('?', '@')}.json`, init);
  const room = ROOM.exec(path)?.[1];
  const isPlayed = room === begun?.room;
  if (path.endsWith('/marks') && (isPlayed || room?.startsWith('lesson.'))) return jsonResponse([]); // the page marks what it sees itself
  if (begun?.room && path.endsWith('/verdict')) return jsonResponse(NOT_MET);
  if (!room || !isPlayed) return application.ask(path + search, init);
  if (path.endsWith('/history') && begun?.history) return jsonResponse(begun.history);
  const {id} = await /** @type {BegunLine} */ (begun).take();
  return application.ask(path.replace(room, id) + search, init);
}

/** The shop asks for a move only if it is not among its own files (learn/shop/written.js). @param {string} path @param {string} search */
const isWritten = (path, search) => WRITTEN.test(path) && !(path.endsWith('/play') && search);

/** What `new WebSocket` does. @param {string} url */
export function connect(url) {
  const room = decodeURIComponent(new URL(url).pathname.split('/').pop() ?? '');
  const isPicture = !document.querySelector('.room-page') && !new URLSearchParams(location.search).has('room');
  if (room === LIVE && (isPicture || !inBrowser.read(WENT_ON)))
    return (begun = new BegunLine(file(`begun/${LIVE}.json`), PAGE));
  const asked = new URLSearchParams(roomHash.slice(1)),
    make = asked.get('make'),
    name = asked.get('begin');
  const id = room || asked.get('room');
  if (id) return application.open(id, inBrowser.read(TOKEN + id));
  if (make) return (begun = new BegunLine(toBeMade(JSON.parse(make), asked.get('asked') ?? undefined), PAGE));
  if (name === FIRST_ROUND) {
    const {lesson, step} = Object.fromEntries(new URLSearchParams(location.search));
    return (begun = new BegunLine(toBeMade({step}, `/api/lessons/${lesson}/rooms`), PAGE));
  }
  if (name) return (begun = new BegunLine(file(PROGRAM ? `begun/${name}.json` : name), PAGE));
  location.replace(`${BASE}/`); // there is no such room
  return (begun = new BegunLine(new Promise(() => {}), PAGE));
}

/** A room that the program has to make. A lesson's has a picture meanwhile, if its recording can be fetched.
 * @param {any} make @param {string} [asked] where it is posted @returns {Promise<import('./begun.js').Begun>} */
async function toBeMade(make, asked) {
  const lesson = PROGRAM && ROOMS_OF_LESSON.exec(asked ?? '')?.[1];
  const files =
    lesson && (await Promise.all([file(`${lesson}.json`), file(`${lesson}/recording.json`)]).catch(() => null));
  return {make, asked, ...(files && lessonMoment(...files, make))};
}

/** @param {string|object} name or what is in it @returns {Promise<any>} */
async function file(name) {
  if (typeof name !== 'string') return name;
  const response = await fetchOwn(`${BASE}/${name}`);
  if (!response.ok) throw new Error(`${name}: ${response.status}`);
  return response.json();
}

/** @type {import('./begun.js').Page} */
const PAGE = {
  file,
  open: ({id, token}) => application.open(id, token),
  async reach({make, asked}, seq, time) {
    const made = make ? await makeRoom(make, asked) : {id: LIVE, token: ''};
    const response = await application.request('POST', `/reach/${made.id}?seq=${seq}&time=${time}`);
    if (!response.ok) throw new Error((await response.json()).message);
    remember(made);
    return made;
  },
};

/** @param {any} make @param {string} [asked] where it is posted @returns {Promise<import('./begun.js').Made>} */
async function makeRoom(make, asked = '/api/rooms') {
  const response = await application.request('POST', asked, JSON.stringify(make), {
    ...JSON_TYPE,
    'accept-language': document.documentElement.lang,
  });
  const body = await response.json();
  if (!response.ok) throw Object.assign(new Error(body.message), body);
  return body;
}

/** The page is that room's from now on, also when it is loaded again. Where nothing is kept, its address goes on making a new one. @param {import('./begun.js').Made} made */
function remember({id, token}) {
  inBrowser.write(id === LIVE ? WENT_ON : TOKEN + id, token || 'yes');
  if (id === LIVE || !isKept()) return;
  roomHash = `#room=${encodeURIComponent(id)}`;
  history.replaceState(null, '', `${location.pathname}${location.search}${roomHash}`);
}

/** Where a room is that is yet to be made: its page makes it. @param {any} what as it is posted to `asked` @param {string} [asked] */
export async function place(what, asked = '') {
  if (what.servers) return `${BASE}/rooms/#begin=${what.servers}-servers`;
  const [service, ...others] = what.config?.services ?? [];
  const known = service && !others.length ? await file(`begun/${service}.json`).catch(() => null) : null;
  const name = what.time === undefined && what.scenario ? what.scenario : isSameJson(known?.make, what) ? service : '';
  const make = new URLSearchParams(name ? {begin: name} : {make: JSON.stringify(what), ...(asked && {asked})});
  return `${BASE}/rooms/#${make}`;
}

/** @param {any} a @param {any} b @returns {boolean} */
const isSameJson = (a, b) => JSON.stringify(a) === JSON.stringify(b);

if (document.body?.classList.contains('room-page')) addEventListener('hashchange', () => location.reload()); // to another room

/** Whoever opens a room will press something, so the program loads during the opening story. */
export function expectAction() {
  if (begun?.room && !savesData()) prepare();
}

/** Whoever comes to an invitation, or opens a menu of what can be done, is about to act: the program starts meanwhile. */
const watching = new AbortController();
for (const sign of ['pointerover', 'focusin']) {
  addEventListener(
    sign,
    ({target}) => {
      const isClaim = Boolean(document.getElementById('claim')); // its forward button only plays on
      const places = isClaim ? '.invitation-list, .try, .menu, [data-node]' : '.invitation, .menu';
      if (!(isClaim || begun?.room) || !(target instanceof Element) || !target.closest(places)) return;
      watching.abort();
      prepare();
    },
    {signal: watching.signal},
  );
}

takeAlong(ask);

if (canWorkOffline) {
  const button = document.getElementById('keep-offline');
  button?.removeAttribute('hidden');
  button?.addEventListener('click', storeForOffline);
  addEventListener('appinstalled', storeForOffline);
}
