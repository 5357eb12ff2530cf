/** What can be shared: a room, a lesson or a scenario, each with its link, and the run that a frame or a file plays; a plan or a class,
 * whose frame has the agenda. */

import {BASE, homeAddress} from '../../core/base.js';
import {momentBefore} from '../../core/moments.js';
import {Refused} from '../../core/refused.js';
import {addressWithCode, ask} from '../../core/server.js';
import {lessonTape, scenarioTape, stepsFrom, VERSION} from '../../figure/player/tape.js';
import {directingSteps} from '../../figure/pointers.js';
import {fetchJson} from '../../core/api.js';
import {moment} from '../../figure/format.js';
import {momentUrl, packJournal} from '../../core/link.js';

/** @typedef {import('../../figure/player/tape.js').Tape} Tape */
/** @typedef {{value: string, label: string}} Option */
/** `from` and `to` are steps of a lesson, else seconds; '' is the beginning or the end. `query` is given where a short address names it,
 * `agenda` where the frame is a page that plays nothing by itself.
 * `moment` is the address at which `to` is seen; else the link leads there. `startOver` begins a run that is short enough for a link.
 * An experiment has no `from` and `to`. Its title is its `question`, until its author gives other words to `reword`.
 * @typedef {{kind: 'room'|'lesson'|'scenario'|'logs'|'plan'|'class', tells?: 'experiment'|'pose', agenda?: string, name: string, title: string, of: string, from: string, to: string, steps?: Option[],
 *   link: () => Promise<string>, tape: (from: string, to: string) => Promise<Tape>, query?: Record<string, string>, moment?: (to: string) => string, files?: {key: string, href: string, name: string}[],
 *   startOver?: () => void, question?: string, reword?: (words: string) => Source}} Source */

/** In virtual µs: the longest and the shortest stretch that is proposed of a room, and how long before a turn of the story it begins. */
const LONGEST = 1_500_000,
  SHORTEST = 300_000,
  BEFORE = 40_000;

/** @param {string} name @param {string} step where its page is @param {import('../../types.js').Ctx['i18n']} i18n @returns {Promise<Source>} */
export async function lessonSource(name, step, i18n) {
  const address = `/api/lessons/${encodeURIComponent(name)}`,
    lang = /** @type {'en'|'zh'} */ (i18n.lang());
  const [{title, steps}, run] = await Promise.all([fetchJson(address), fetchJson(`${address}/recording`)]);
  const words = (/** @type {any} */ {caption, predict}) =>
    (caption[lang].length ? caption : predict.question)[lang]
      .map((/** @type {any} */ part) => (typeof part === 'string' ? part : part[0]))
      .join('');
  return {
    kind: 'lesson',
    name,
    title: title[lang],
    of: '',
    from: '',
    to: '',
    query: {lesson: name},
    steps: steps.map((/** @type {any} */ one, /** @type {number} */ i) => ({
      value: one.id,
      label: `${i + 1}. ${words(one)}`,
    })),
    link: async () => `${homeAddress()}/lessons/${encodeURIComponent(name)}${step && `#${step}`}`,
    moment: to => `${homeAddress()}/lessons/${encodeURIComponent(name)}#${to || steps[steps.length - 1].id}`,
    tape: async (from, to) => lessonTape(name, title, run, stepsFrom(steps, from, to)),
  };
}

/** @param {string} name @param {string} title @returns {Promise<Source>} */
export async function scenarioSource(name, title) {
  const run = await fetchJson(`/api/scenarios/${encodeURIComponent(name)}/recording`);
  const number = (/** @type {string} */ text) => (text ? Number(text) : undefined);
  return {
    kind: 'scenario',
    name,
    title,
    of: '',
    from: '',
    to: '',
    query: {scenario: name},
    link: async () => `${homeAddress()}/open?scenario=${encodeURIComponent(name)}`,
    moment: to => `${homeAddress()}/open?scenario=${encodeURIComponent(name)}${to && `&at=${to}`}`,
    tape: async (from, to) => {
      check(from, to, run.now);
      return scenarioTape(name, {en: title, zh: title}, run, number(from), number(to));
    },
  };
}

/** Refuses an end before the beginning, or after the run. @param {string} from @param {string} to both in seconds @param {number} now in µs */
function check(from, to, now) {
  const end = Math.ceil(now / 1e5) / 10; // as people read it
  if (Number(from) >= (to ? Math.min(Number(to), end) : end) || Number(to) > end) throw new RangeError('moment');
}

/** What has an agenda. @param {'plan'|'class'} kind @param {string} name @param {string} title @param {string} address @returns {Source} */
export const agendaSource = (kind, name, title, address) => ({
  kind,
  name,
  title,
  of: '',
  from: '',
  to: '',
  agenda: `${kind === 'plan' ? 'plans' : 'classes'}/${encodeURIComponent(name)}`,
  link: async () => homeAddress() + address,
  tape: () => Promise.reject(new RangeError('agenda')),
});

/** The run up to a moment, by default the one that is shown.
 * @param {import('../../types.js').Ctx} ctx @param {{seq: number, time: number}} [until] @returns {Source} */
export function roomSource(ctx, {seq, time} = ctx.playhead.meant) {
  const {store, playhead, lenses, i18n, layers, showing, actions} = ctx,
    {room, branch} = store;
  const base = branchAddress(store);
  const turn = momentBefore(store.marks(), seq, playhead.services, lenses, store.oldest)?.time ?? time;
  const from = Math.max(store.oldestTime(), Math.min(time - SHORTEST, Math.max(turn - BEFORE, time - LONGEST)), 0);
  const title = room.title?.[i18n.lang()] ?? room.id;
  const name = `${room.id}-${branch}`;
  const journalLink = async () =>
    momentUrl(homeAddress(), await packJournal(await readJournal(ctx, {seq, time})), layers.addTo(location.search));
  const link = addressWithCode ?? journalLink;
  return {
    kind: 'room',
    name,
    title,
    of: `${seq} · ${moment(time)}`,
    from: (from / 1e6).toFixed(2),
    to: (time / 1e6).toFixed(2),
    link,
    startOver: actions.enabled('branch.startOver') === true ? () => actions.run('branch.startOver') : undefined,
    tape: async (first, last) => {
      check(first, last, store.now);
      const act = await link().then(
        url => url.slice(homeAddress().length),
        () => '',
      ); // nobody can take over what is forgotten
      /** @type {Tape['run']} */
      const run = await readRecording(store, Number(first) * 1e6, Number(last) * 1e6);
      run.script = directingSteps(room.config?.script);
      return {
        quorumscope: VERSION,
        title: {en: title, zh: title, ...room.title},
        run: showing.picture ? await withTree(store, run) : run,
        how: {act, to: last, show: showing.names.join()},
      };
    },
    files: [
      // A trace is a whole run, and a long run's beginning is not kept.
      ...(store.oldest > 1 ? [] : [{key: 'trace', href: `${base}/trace.json`, name: `quorumscope-${name}.json`}]),
      {
        key: 'svg',
        href: `${base}/spacetime.svg?from=${Math.max(0, Math.round(time) - 2_000_000)}&to=${Math.round(time)}&lang=${i18n.lang()}`,
        name: `quorumscope-${name}-diagram.svg`,
      },
    ],
  };
}

/** The journal up to a moment as JSON, if a link can hold it. @param {import('../../types.js').Ctx} ctx
 * @param {{seq: number, time: number}} until @param {Record<string, string>} [more] of the query */
export async function readJournal({store, i18n}, {seq, time}, more = {}) {
  const query = new URLSearchParams({
    link: 'true',
    seq: `${seq}`,
    time: `${Math.round(time)}`,
    lang: i18n.lang(),
    ...more,
  });
  const response = await ask(`${branchAddress(store)}/journal?${query}`);
  if (!response.ok) throw new Refused({message: String(response.status), ...(await response.json().catch(() => ({})))});
  return response.text();
}

/** @param {import('../../types.js').Ctx['store']} store */
const branchAddress = ({room, branch}) =>
  `${BASE}/api/rooms/${encodeURIComponent(room.id)}/branches/${encodeURIComponent(branch)}`;

/** What this browser holds of a room's run, and what it does not. @param {import('../../types.js').Ctx['store']} store @param {number} from @param {number} to */
async function readRecording(store, from, to) {
  const first = await lastEventBy(store, from),
    last = await lastEventBy(store, Math.min(to, store.now));
  for (let seq = first; seq <= last; seq++) if (seq && !store.event(seq)) await store.ensure(seq);
  const view = store.viewAt(first),
    events = store.range(first + 1, last);
  if (!view || events.length < last - first) throw new RangeError('history');
  const {
    services,
    transport: {speed},
  } = store;
  const run = {
    services,
    view: {...view, time: from},
    events: events.map(event => /** @type {import('../../core/wire.js').WireEvent} */ (Object.values(event))),
    now: Math.min(to, store.now),
    speed: speed > 0.05 ? 0.02 : speed,
  };
  return run;
}

/** A recording has no room to ask for the znodes at its beginning, so it brings them along.
 * @param {import('../../types.js').Ctx['store']} store @param {import('../../core/wire.js').Recording} run */
export async function withTree(store, run) {
  const {seq} = run.view;
  const outline = seq ? await store.fetchJson(`${store.branchUrl(store.branch)}/znodes/outline?seq=${seq}`) : undefined;
  return {...run, picture: 'tree', outline};
}

/** The last event by then. @param {import('../../types.js').Ctx['store']} store @param {number} time @returns {Promise<number>} */
async function lastEventBy(store, time) {
  for (let tries = 0; tries < 30; tries++) {
    const {seq, exact} = store.history.locate(time);
    if (exact) return Math.max(seq, store.oldest - 1);
    await store.ensure(seq);
  }
  throw new RangeError('history');
}
