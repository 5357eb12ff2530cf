/** Paths of znodes, as an import checks and compares them. */

import {parentOf} from '../../figure/zookeeper-values.js';
import {isName} from './creating.js';

/** The routes for znodes take no longer path. */
const MAX_PATH_CHARS = 4000;

/** @param {unknown} path */
export const isPath = path =>
  typeof path === 'string' &&
  path.length <= MAX_PATH_CHARS &&
  (path === '/' || (path.startsWith('/') && path.slice(1).split('/').every(isName)));

/** Whether `path` is `root` or below it. @param {string} path @param {string} root */
export const isWithin = (path, root) => root === '/' || path === root || path.startsWith(`${root}/`);

/** Whether the servers keep this znode for themselves. @param {string} path */
export const isSystem = path => isWithin(path, '/zookeeper');

/** Yields the parent, its parent, and so on up to `/`. @param {string} path */
export function* ancestorsOf(path) {
  for (let at = path; at !== '/';) {
    at = parentOf(at);
    yield at;
  }
}

/** These paths and all their ancestors. @param {string[]} paths */
export function withAncestors(paths) {
  /** @type {Set<string>} */ const found = new Set();
  for (const path of paths) for (let at = path; !found.has(at); at = parentOf(at)) found.add(at);
  return found;
}

/** The deepest path that all these are within. @param {string[]} paths at least one */
export function commonRoot(paths) {
  let root = paths[0];
  for (const path of paths) while (!isWithin(path, root)) root = parentOf(root);
  return root;
}

/** Where `path` is when the subtree `source` is put at `target`. @param {string} path @param {string} source @param {string} target */
export function movedPath(path, source, target) {
  if (path === source) return target;
  return (target === '/' ? '' : target) + path.slice(source === '/' ? 0 : source.length);
}
