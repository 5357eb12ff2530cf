/** What a visitor has made of the tree on this page, and what the run may change of that. It outlasts a change of tabs. */

import {parentOf} from '../zookeeper-values.js';
import {Folds} from './listing.js';
import {nameOfSession} from './model.js';
import {indexOf} from './rows.js';
import {numberOf, pathsOf, queueAt, znodesOf} from './znodes.js';

/** @import {Ctx} from '../../types.js' */
/** @import {Model} from './model.js' */

/** What happens after this long without a fact or a touch is a new story, which the view follows again. */
const NEW_STORY_MS = 10_000;
/** The facts that are about a znode's children. */
const ABOUT_CHILDREN = ['listed', 'watches.child'];

/** The znode that waits behind this one in a queue, also if this one has been deleted. @param {Model} model @param {string} path */
function successorOf({tree}, path) {
  const queue = numberOf(path) ? queueAt(znodesOf(tree), parentOf(path)) : [];
  return queue.find(it => numberOf(it.path) > numberOf(path))?.path ?? [];
}

/** The znodes that clients watch or own, the latest owned one last. @param {Model} model */
const pathsInUse = ({tree, watches}) => [...watches.map(({path}) => path), ...indexOf(znodesOf(tree)).owned];

export class Browsing {
  folds = new Folds();
  /** The row at the upper edge, and how many em of it are scrolled away. */
  anchor = {path: '/', offset: 0};
  /** The paths that are kept in view, the most important last. @type {string[]} */ wanted = [];
  /** A client that the visitor has asked to see. */ pinned = '';
  /** Whether the quiet view's panel has all of a znode's tools. */ hasTools = false;
  /** Asks the panel to open the form for a new znode once it has loaded, and is called then. @type {(() => void)|null} */
  onNewZnodeForm = null;
  /** Whether the visitor has scrolled or folded since their last action. */ isHeld = false;
  lastActiveMs = 0;
  lastFact = '';
  lastZxid = Infinity;

  /** @param {number} nowMs */
  hold(nowMs) {
    Object.assign(this, {isHeld: true, lastActiveMs: nowMs, wanted: []});
  }

  /** @param {string[]} paths */
  reveal(paths) {
    for (const path of paths) this.folds.openAbove(path);
    this.wanted = paths;
  }

  /** Reveals what a new fact and its cause are about, and who is next in their queue, unless the visitor holds the view.
   * A visitor who arrives between stories sees the znodes that are in use. @param {Model} model @param {number} nowMs */
  follow(model, nowMs) {
    const facts = model.recent.filter(({paths}) => paths.length);
    const fact = facts.at(-1);
    if (!fact && !this.lastActiveMs && !this.wanted.length) this.beginAt(pathsInUse(model));
    const id = `${fact?.time} ${fact?.kind} ${fact?.paths[0]}`;
    if (!fact || id === this.lastFact) return;
    if (nowMs - this.lastActiveMs > NEW_STORY_MS) this.isHeld = false;
    Object.assign(this, {lastFact: id, lastActiveMs: nowMs});
    if (this.isHeld) return;
    this.pinned = '';
    if (ABOUT_CHILDREN.includes(fact.kind)) this.folds.set(fact.paths[0], true);
    const paths = [facts.findLast(({isCause}) => isCause) ?? fact, fact].map(({paths}) => paths[0]);
    this.reveal([...paths.flatMap(path => successorOf(model, path)), ...paths]);
  }

  /** Large folders stay folded. @param {string[]} paths */
  beginAt(paths) {
    if (paths.length) this.wanted = paths;
  }

  /** The latest znode that a client has created since the last call, or ''. @param {Model} model @param {string} [client] */
  takeCreated(model, client) {
    const since = this.lastZxid;
    this.lastZxid = model.tree.zxid;
    for (let version = model.tree; version.previous && version.zxid > since; version = version.previous) {
      const {session = 0, body = {}, zxid} = version;
      if (nameOfSession(model, session) !== client) continue;
      const created = pathsOf(body).find(path => znodesOf(model.tree).get(path)?.czxid === zxid);
      if (created) return created;
    }
    return '';
  }
}

/** @type {WeakMap<object, Browsing>} */
const pages = new WeakMap();

/** As after *Start over*. Undo can also return to time 0, but in a branch that has a parent. @param {Ctx['store']} store */
const isNewCluster = ({now, isRecording, branch, branches}) =>
  now === 0 && !isRecording && !branches.find(({id}) => id === branch)?.parent;

/** In a new cluster, all choices go back to their defaults. @param {Ctx} ctx */
export function browsingOf({selection, store}) {
  const known = pages.get(selection);
  if (known) return known;
  const browsing = new Browsing();
  pages.set(selection, browsing);
  store.subscribe(what => {
    if (what !== 'snapshot' || !isNewCluster(store)) return;
    Object.assign(browsing, new Browsing());
    selection.set({copy: '', opened: ''});
  });
  return browsing;
}
