/** What an import must know of an ACL. */

/** @import {AclEntry} from './creating.js' */

export const [READ, WRITE, CREATE, DELETE] = [1, 2, 4, 8];

/** @param {AclEntry[]} acl @param {number} permission */
export const allowsAnyone = (acl, permission) => acl.some(it => it.scheme === 'world' && it.perms & permission);

/** Whether the entry lacks its digest's hash, because its reader was not allowed to see it. @param {AclEntry} entry */
export const isMasked = ({scheme, id}) => scheme === 'digest' && (id.endsWith(':x') || id.includes('~sealed~'));

/** Whether these servers know the entry's scheme. @param {AclEntry} entry */
export const isSupported = ({scheme}) => ['world', 'digest', 'ip', 'auth'].includes(scheme);

/** The order of entries does not count, and neither do hashes if one of the two lacks some.
 * @param {AclEntry[]} one @param {AclEntry[]} other */
export function isSameAcl(one, other) {
  const hasHashes = ![...one, ...other].some(isMasked);
  /** @param {AclEntry} entry */
  const key = ({perms, scheme, id}) => `${perms} ${scheme} ${hasHashes || scheme !== 'digest' ? id : id.split(':')[0]}`;
  const [ones, others] = [one, other].map(acl => [...new Set(acl.map(key))].sort().join('\n'));
  return ones === others;
}
