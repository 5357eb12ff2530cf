/** The program in a worker of the page: it starts when it is first asked for something, and again should it die. */

import {BASE, PROGRAM, RUNTIME} from '../base.js';
import {Application} from './application.js';
import {reloadIfReplaced} from './deployment.js';
import {filesOf} from './runtime.js';
import {keepOffline, unpacks} from './serviceworker.js';
import {say, showProgress, takeBackMessage} from './said.js';

/** @type {Worker|null} */ let worker = null;
/** Another tab has asked for the clusters: this one has them again when somebody turns to it. */
let moved = false;
let kept = true;
/** Whether clusters outlive the page. */
export const isKept = () => kept;

/** Whether it is on its way, whether somebody waits for it (only then is it said), and the files that it has loaded. */
const start = {runs: false, awaited: false, files: []};

export const application = new Application(message => {
  const isFirst = !start.awaited;
  start.awaited = true;
  if (isFirst) sayStarting();
  program()?.postMessage(message);
});

/** It will be asked for something soon. */
export function prepare() {
  if (globalThis.WebAssembly) program();
}

/** Stores the whole program, for a visitor who asks for that. Otherwise only the parts that have been needed are stored. */
export async function storeForOffline() {
  say('storing');
  const isStored = await keepOffline(filesOf(RUNTIME, address(PROGRAM)));
  if (!isStored) await reloadIfReplaced();
  const key = isStored ? 'stored' : 'not-stored';
  await say(key);
  setTimeout(() => takeBackMessage(key), NOTICE_MS);
}

const NOTICE_MS = 8000;

/** A server's page says where it runs. */
const STARTING = PROGRAM ? 'starting' : 'device';

/** The pages of practice start the program before anybody waits for it. */
const isInBackground = Boolean(globalThis.document?.querySelector('.pr-sheet[data-no-cluster]'));
const needsNoCluster = Boolean(globalThis.document?.querySelector('[data-no-cluster]'));

function sayStarting() {
  if (start.runs && start.awaited && !isInBackground) say(STARTING);
}

/** Where the page was loaded: the front page changes its address when its game begins. */
const LOADED_AT = globalThis.document?.baseURI;

/** Whole, for the worker. @param {string} [relative] */
const address = (relative = '') => relative && new URL(relative, LOADED_AT).href;

/** What has failed may have been the snapshot: after that, Python begins anew. */
let hasFailed = false;

export const savesData = () => Boolean(/** @type {any} */ (navigator).connection?.saveData);

/** A site's snapshot is 8 MB more to load: whoever asks browsers to save data gets none. */
const snapshot = () => (hasFailed || savesData() ? '' : address(document.documentElement.dataset.snapshot));

const makeWorker = () => new Worker(new URL('./worker.js', import.meta.url), {type: 'module'});

const places = () => ({
  base: BASE,
  runtime: address(RUNTIME),
  program: address(PROGRAM || document.body.dataset.program),
  unpacks: unpacks(),
});

/** A `module` of Python, and the folders of the program that it can do `without`. @typedef {{module: string, without: string[]}} Entry */

/** Starts one module in a worker of its own, which takes half as long as the application. `call` calls its function of that
 * name: calls are answered in order, and once the worker has failed, all are rejected. `keep` makes the next visit's start
 * shorter, for some seconds of work in the background.
 * @param {Entry} entry @returns {{call: (...values: any[]) => Promise<any>, keep: () => void}} */
export function startModule(entry) {
  const own = makeWorker();
  let isStored = !globalThis.caches;
  /** @type {((result: any) => void)[]} */ const waiting = [];
  const failure = new Promise((_, reject) => {
    own.onerror = event => reject(new Error(event.message));
    own.onmessage = ({data}) => {
      if (data.failed) reject(new Error(data.failed));
      else if (data.loaded) {
        isStored ||= data.restored;
        keepOffline(data.loaded);
      } else waiting.shift()?.(data.result);
    };
  });
  failure.catch(() => own.terminate()).then(reloadIfReplaced);
  own.postMessage({alone: {...places(), ...entry}});
  return {
    call(...values) {
      own.postMessage({call: values});
      return Promise.race([failure, new Promise(resolve => waiting.push(resolve))]);
    },
    keep() {
      if (!isStored) makeWorker().postMessage({keep: {...places(), ...entry}});
      isStored = true;
    },
  };
}

/** Starts it, if it is not there. */
function program() {
  if (worker) return worker;
  if (!globalThis.WebAssembly) {
    setTimeout(() => died('', 'old'));
    return null;
  }
  const started = (worker = makeWorker());
  started.onmessage = ({data}) => receive(data);
  started.onerror = event => {
    event.preventDefault();
    failed(event.message);
  };
  const begin = () => {
    start.runs = true;
    sayStarting();
    started.postMessage({
      begin: {
        ...places(),
        snapshot: snapshot(),
        live: !needsNoCluster && !document.querySelector('.room-page:not([data-room=live])'),
      },
    });
  };
  if (moved && !document.hasFocus()) addEventListener('focus', begin, {once: true});
  else begin();
  return started;
}

/** @param {any} data */
function receive(data) {
  if (application.receive(data)) {
    if (start.runs) setTimeout(finishStart, FOLLOW_UP_MS);
  } else if (data.loaded) start.files = data.loaded;
  else if (data.moved) {
    moved = true;
    died('', 'moved');
  } else if (data.unkept) {
    kept = false;
    say(data.unkept);
    if (!PROGRAM) setTimeout(() => takeBackMessage(data.unkept), NOTICE_MS); // over plain http it is every visitor's case
  } else if (data.failed) failed(data.failed);
  else if (data.progress) showProgress(data.progress);
}

/** In this time the page asks for whatever follows from an answer. */
const FOLLOW_UP_MS = 100;

/** The wait ends when everything is answered. Only then is the offline copy made, as its requests would delay the answers. */
function finishStart() {
  if (!start.runs || application.isAwaited) return;
  start.runs = false;
  keepOffline(start.files);
  takeBackMessage(STARTING);
}

/** @param {string} why */
async function failed(why) {
  const failing = worker;
  if (PROGRAM) await reloadIfReplaced();
  if (worker === failing) died(why);
}

/** Whoever waits is told; the next who asks starts another. @param {string} why @param {string} [key] of the text */
function died(why, key = 'failed') {
  hasFailed ||= key === 'failed';
  worker?.terminate();
  worker = null;
  start.runs = false;
  if (start.awaited) say(key, {why});
  application.end(why);
}
