/** Fetches the znodes that an import is compared with. The routes withhold what this reader may not see. */

import {bytesOf, parentOf, textOf} from '../../figure/zookeeper-values.js';
import {isWithin} from './import-paths.js';

/** @import {Explorer} from './explorer.js' */
/** @import {Choices, Wanted, Znode} from './import-plan.js' */

/** A subtree that is too large for one export is fetched by the children that the file names, if they are no more. */
const MAX_EXPORTS = 50;

/** The committed znodes at and below the target, and its ancestors.
 * @param {Explorer} explorer @param {Choices} choices @param {Map<string, Wanted>} wanted @returns {Promise<Map<string, Znode>>} */
export async function fetchTree(explorer, {mode, target}, wanted) {
  const query = explorer.committedQuery;
  const paths = [...wanted.keys()];
  const needsAll = mode === 'restore' || [...wanted.values()].some(it => it.isDeletion);
  let exports = 1;

  /** @param {string} path @returns {Promise<Znode[]>} */
  const alone = async path => {
    const node = await explorer.committedZnode(path);
    return node ? [asExported(path, node)] : [];
  };
  /** @param {string} path @returns {Promise<Znode[]>} */
  const subtree = async path => {
    try {
      return (await explorer.exportOf(path, query)).znodes;
    } catch (/** @type {any} */ error) {
      if (error.code !== 'too-many-znodes' || needsAll) throw error;
      const children = paths.filter(it => it !== path && parentOf(it) === path);
      exports += children.length;
      if (exports > MAX_EXPORTS) throw error;
      return (await Promise.all([alone(path), ...children.map(ifThere)])).flat();
    }
  };
  /** @param {string} path */
  const ifThere = async path => ((await alone(path)).length ? subtree(path) : []);

  const above = paths.filter(path => !isWithin(path, target));
  const znodes = await Promise.all([ifThere(target), ...above.map(alone)]);
  return new Map(znodes.flat().map(it => [it.path, it]));
}

/** @param {string} path @param {any} node as the route for one znode gives it @returns {Znode} */
function asExported(path, {data, withheld, acl, kinds, ttl, stat}) {
  const bytes = bytesOf(data);
  const text = bytes && textOf(bytes);
  const {version, czxid, cversion, numChildren} = stat;
  const creates = (cversion + numChildren) / 2; // cversion counts creates and deletes
  return {path, ...(text === null ? {data} : {text}), withheld, acl, kind: kinds[0], ttl, version, czxid, creates};
}
