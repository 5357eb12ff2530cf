/** The application in a worker of the page: Python, and in it what a server runs (app/site/worker.py). */

import {
  NATIVE_FILES,
  packMemory,
  pass,
  restoreModule,
  startPython,
  unpackParts as unpackedSnapshot,
  unpackProgram,
} from './python.js';
import {counter} from './progress.js';
import {bytes, fetchBlocking, fetchFile, observeFiles, wasm} from './runtime.js';
import {canUseSnapshot, servedParts} from './served.js';
import {keepDownload, keepSnapshot, keptDownload, keptSnapshot} from './snapshot.js';
import {keep, load} from './storage.js';

/** A `snapshot` is there where the site has one; `unpacks`: somebody between here and the files unpacks them.
 * @typedef {{base: string, runtime: string, program: string, snapshot: string, unpacks: boolean, live: boolean}} Places */

/** The line is measured on this file of 1.4 MB, which is needed anyway. A smaller one would measure the latency. */
const PROBE = NATIVE_FILES[1];
/** That is 6 Mbit/s. On a slower line, the snapshot takes longer to load than it saves. */
const QUICK_MS = 1800;

/** Without a network there is what the browser has kept. @param {Promise<Response>} probe */
async function isQuick(probe) {
  const response = await probe.catch(() => null);
  if (!response) return true;
  const timeout = new Promise(resolve => setTimeout(resolve, QUICK_MS));
  return Boolean(await Promise.race([bytes(response.clone()), timeout]));
}

/** What Python starts from. @param {Pick<Places, 'runtime'|'program'|'unpacks'>} places */
function sourcesOf({runtime, program, unpacks}) {
  // for app/site/fetched_chardet.py
  Object.assign(self, {fetchRuntimeFile: (/** @type {string} */ name) => fetchBlocking(runtime + name)});
  const pyodide = Promise.all([import(`${runtime}pyodide.js`), import(`${runtime}pyodide.asm.js`)]);
  const file = (/** @type {string} */ url) => (url.endsWith('.wasm') ? wasm(url, unpacks) : fetchFile(url));
  const archives = async () => {
    const [packages, sources] = await Promise.all([
      bytes(fetchFile(`${runtime}packages.zip.zst`)),
      bytes(fetchFile(program)),
    ]);
    return {packages, program: sources};
  };
  return {runtime, pyodide, file, archives};
}

/** Python, with the program imported. @param {Places} places */
async function prepare(places) {
  const {base, program, snapshot: given, live} = places;
  const {runtime, pyodide, file: fetchAnew, archives} = sourcesOf(places);
  const probe = fetchAnew(runtime + PROBE);
  const file = (/** @type {string} */ url) => (url.endsWith(PROBE) ? probe.then(it => it.clone()) : fetchAnew(url));
  const own = await keptSnapshot('program', runtime, program);
  const stored = given && (await keptDownload(given));
  const isServed = !own && given && canUseSnapshot() && (stored || (await isQuick(probe)));
  const download = async () => stored || keepDownload(given, await bytes(fetchFile(given)));
  observeFiles(counter(progress => postMessage({progress})));
  const kept = isServed ? servedParts(download(), runtime, program) : own && unpackedSnapshot(own);
  const {module, snapshot} = await startPython(pyodide, runtime, file, archives, 'app.site.worker', kept);
  return {
    module,
    base,
    live,
    keepIt: () => snapshot && keepSnapshot('program', runtime, program, snapshot),
  };
}

/** With the clusters that the browser keeps, which another tab then gives up. @param {Awaited<ReturnType<typeof prepare>>} prepared */
async function begin({module, base, live, keepIt}) {
  const server = await module.begin(base, live, {load, keep}, (/** @type {any} */ said) => postMessage(said));
  setTimeout(keepIt, 2000);
  postMessage({loaded: performance.getEntriesByType('resource').map(({name}) => name)});
  return server;
}

/** @type {(places: Places) => void} */ let go;
const prepared = new Promise((/** @type {(places: Places) => void} */ resolve) => {
  go = resolve;
}).then(prepare);
prepared.catch(fail);
/** It begins when it is first asked for something. @type {Promise<any>|null} */ let application = null;

/** @param {any} problem */
function fail(problem) {
  postMessage({
    failed: String(problem.message ?? problem)
      .trim()
      .split('\n')
      .pop(),
  });
}

function startedApplication() {
  if (!application) {
    application = prepared.then(begin);
    application.catch(fail);
  }
  return application;
}

/** One module in place of the application, without a server or a database. The page calls its function `call`.
 * @param {Places & import('./program.js').Entry} places */
async function importAlone(places) {
  const {runtime, pyodide, file, archives} = sourcesOf(places);
  const kept = await keptSnapshot('module', runtime, `${places.program} ${places.module}`);
  const restored = kept && (await restoreModule(pyodide, runtime, file, places.module, unpackedSnapshot(kept)));
  const module =
    restored ?? (await unpackProgram(pyodide, runtime, file, archives, {}, places.without)).pyimport(places.module);
  postMessage({loaded: performance.getEntriesByType('resource').map(({name}) => name), restored: Boolean(restored)});
  return module;
}

/** Makes the snapshot of such a module for the next visit, after its function `prepare`. This takes a worker that the page has
 * told nothing, so that nothing of a visitor's is stored. @param {Places & import('./program.js').Entry} places */
async function keepAlone(places) {
  const {runtime, pyodide, file, archives} = sourcesOf(places);
  const python = await unpackProgram(pyodide, runtime, file, archives, {}, places.without);
  python.runPython(`import ${places.module}; ${places.module}.prepare()`);
  await keepSnapshot('module', runtime, `${places.program} ${places.module}`, packMemory(python));
}

/** @type {Promise<any>|null} */ let alone = null;

self.onmessage = async ({data}) => {
  if (data.begin) go(data.begin);
  else if (data.alone) (alone = importAlone(data.alone)).catch(fail);
  else if (data.keep) keepAlone(data.keep).catch(console.info).finally(close);
  else if (data.call) alone?.then(module => postMessage({result: module.call(...data.call)})).catch(fail);
  else pass(await startedApplication(), data);
};
