/** The request that creates a znode, and what ZooKeeper accepts in one. */

import {base64Of} from '../../figure/zookeeper-values.js';

/** @typedef {{perms: number, scheme: string, id: string}} AclEntry */

/** @type {AclEntry[]} */
export const OPEN = [{perms: 31, scheme: 'world', id: 'anyone'}];
/** @type {Record<string, number>} */
export const FLAGS = {persistent: 0, ephemeral: 1, container: 4, ttl: 5};
/** ZooKeeper takes no larger request (jute.maxbuffer). */
export const MAX_REQUEST_BYTES = 1_048_575;
export const MAX_TTL_MS = 2 ** 40 - 1;

/** @param {string} path @param {string|null} data in base64 @param {string} kind @param {boolean} sequential
 * @param {AclEntry[]} acl @param {number} [ttl] */
export function createRequest(path, data, kind, sequential, acl, ttl) {
  const flags = FLAGS[kind] + (kind === 'ttl' ? Number(sequential) : sequential ? 2 : 0);
  const op = kind === 'container' ? 'createContainer' : kind === 'ttl' ? 'createTTL' : 'create';
  return {op, path, data, acl, flags, ...(kind === 'ttl' && {ttl: ttl ?? 60000})};
}

/** Whether ZooKeeper allows this name for a znode. @param {string} name */
export const isName = name =>
  // biome-ignore lint/suspicious/noControlCharactersInRegex: these are what no name has
  name !== '' && name !== '.' && name !== '..' && !/[/\u0000-\u001f\u007f-\u009f\ud800-\uf8ff\ufff0-\uffff]/.test(name);

/** The data of an exported znode, in base64. @param {{text?: string, data?: string|null}} row */
export const dataOf = ({text, data}) =>
  text === undefined ? (data ?? null) : base64Of(new TextEncoder().encode(text));
