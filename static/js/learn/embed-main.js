/**
 * `/embed/`: what somebody has put into a page of their own. It plays a recorded run and nothing else; no room is opened for it.
 * `?lesson=NAME&from=STEP&to=STEP`, `?lesson=NAME&challenge=STEP`, `?lesson=NAME&solution=STEP`, `?scenario=NAME&from=SECONDS&to=SECONDS`, `?scenario=NAME&say=N`, `?protocol=NAME`, or a run of any room in `#run=`.
 */

import {BASE} from '../core/base.js';
import {I18n} from '../core/i18n.js';
import {Lenses} from '../figure/lenses.js';
import {openFrame} from '../figure/player/frame.js';
import {
  Unplayable,
  VERSION,
  atSpeed,
  challengeTape,
  lessonTape,
  linesOfRun,
  scenarioTape,
  solutionTape,
  stepsFrom,
  unpackTape,
} from '../figure/player/tape.js';
import {fetchJson} from '../core/api.js';

/** @typedef {import('../figure/player/tape.js').Tape} Tape */

/** @type {Record<string, number>} */
const SECONDS = {us: 1e-6, ms: 1e-3, min: 60, s: 1};

const how = Object.fromEntries(new URLSearchParams(location.search));

/** @returns {Promise<Tape>} */
async function find() {
  const packed = new URLSearchParams(location.hash.slice(1)).get('run');
  if (packed) return unpackTape(packed);
  if (how.lesson) return lesson(how.lesson);
  if (how.scenario) return scenario(how.scenario);
  if (how.protocol) return protocol(how.protocol);
  throw new Unplayable('nothing');
}

/** @param {string} name @returns {Promise<Tape>} */
async function lesson(name) {
  const address = `/api/lessons/${encodeURIComponent(name)}`;
  const {challenge, solution} = how;
  const query = solution ? {solved: solution} : challenge ? {after: challenge} : null;
  const after = query ? `?${new URLSearchParams(/** @type {any} */ (query))}` : '';
  const [{title, steps}, run] = await Promise.all([fetchJson(address), fetchJson(`${address}/recording${after}`)]);
  const [step] = stepsFrom(steps, solution ?? challenge);
  if (solution) return solutionTape(title, run, step);
  return after
    ? challengeTape(name, title, run, step)
    : lessonTape(name, title, run, stepsFrom(steps, how.from, how.to));
}

/** @param {string} name @returns {Promise<Tape>} */
async function scenario(name) {
  const [run, known] = await Promise.all([
    fetchJson(`/api/scenarios/${encodeURIComponent(name)}/recording`),
    how.title ? fetchJson('/api/scenarios') : [],
  ]);
  const title = known.find((/** @type {any} */ one) => one.name === name)?.title ?? {en: name, zh: name};
  const said = linesOfRun(run)[Number(how.say) - 1];
  return scenarioTape(name, title, run, seconds(how.from) ?? (said && said.time / 1e6), seconds(how.to));
}

/** The beginning of what a protocol's first room shows. @param {string} name @returns {Promise<Tape>} */
async function protocol(name) {
  const run = await fetchJson(`/api/protocols/${encodeURIComponent(name)}/recording`);
  const address = `/open?protocol=${encodeURIComponent(name)}`;
  return {quorumscope: VERSION, title: {en: name, zh: name}, run, how: {act: address}};
}

/** A moment as links say it, or as Python and scenarios do: `0.3` or `300ms`. @param {string|undefined} text */
function seconds(text) {
  const unit = Object.keys(SECONDS).find(name => text?.endsWith(name)) ?? '';
  const time = text ? Number(text.slice(0, text.length - unit.length)) * (SECONDS[unit] ?? 1) : undefined;
  if (Number.isNaN(time)) throw new Unplayable('moment');
  return time;
}

/** Its own pages are all that a link may lead to. @param {Tape} tape @param {I18n} i18n @returns {Tape} */
function withSafeLinks(tape, i18n) {
  const {act = ''} = tape.how;
  const here = how.act !== '0' && /^\/(open|lessons)\b/.test(act);
  const name = `protocol.${tape.title.en}`,
    title = i18n.has(name) ? {en: i18n.t(name), zh: i18n.t(name)} : tape.title;
  return {...atSpeed(tape, how.speed), title, how: {...tape.how, ...how, act: here ? BASE + act : ''}};
}

/** @param {Lenses} lenses which load those of the tape's services */
async function findWithLenses(lenses) {
  const tape = await find();
  const offered = (document.body.dataset.lenses ?? '').split(' ');
  await lenses.load(offered.filter(name => name in tape.run.services).join(' '));
  return tape;
}

async function start() {
  const {lang} = how,
    root = document.documentElement;
  const wanted = (lang || root.lang).startsWith('zh') ? 'zh' : 'en';
  root.lang = wanted === 'zh' ? 'zh-CN' : 'en';
  const i18n = new I18n(wanted);
  for (const name of ['embed', 'player']) i18n.extras.add(name);
  const lenses = new Lenses();
  const found = findWithLenses(lenses);
  found.catch(() => {}); // what is wrong is said when there are words
  await i18n.ready();
  const making = how.film ? await import('../figure/player/film.js') : null;
  const clock = making ? new making.FilmClock() : undefined;
  document.body.classList.toggle('filming', Boolean(making));
  document.body.classList.toggle('dared', Boolean(how.challenge));
  const frame = await openFrame(
    i18n,
    found.then(tape => ({tape: withSafeLinks(tape, i18n), lenses})),
    clock,
  );
  document.body.classList.toggle('clear', how.background === 'none'); // until now a picture may be seen through it
  if (!making || !clock) return frame?.wake();
  const tell = (/** @type {any} */ said) => parent.postMessage(said, location.origin);
  if (!frame) return tell({problem: document.querySelector('.e-problem')?.textContent});
  return making
    .film(frame, clock, how.film, part => tell({part}))
    .then(
      blob => tell({blob}),
      problem => tell({problem: String(problem)}),
    );
}

start();
