/** What a client of ZooKeeper watches, by its own notes. */

const KINDS = ['data', 'exist', 'child', 'persistent', 'recursive'];

/** Each path once, in order; none for a client of anything else. @param {import('../../types.js').Fields} state @returns {string[]} */
export const watchedBy = ({watched}) =>
  watched ? [...new Set(KINDS.flatMap(kind => /** @type {string[]} */ (watched[kind] ?? [])))].sort() : [];

/** The watches that the stage shows. A program that has waited for a znode to go leaves a watch on the missing znode,
 * which nothing waits for. What somebody asked for in a shell is always shown.
 * @param {import('../../types.js').Fields} state @returns {string[]} */
export function watchesInUse({watched, tasks = {}, output = []}) {
  const onlyRunsPrograms =
    output.length && !output.some((/** @type {{text: string}} */ it) => it.text.startsWith('[zk: '));
  if (!watched || !onlyRunsPrograms) return watchedBy({watched});
  const awaited = Object.values(tasks).flatMap(({waits}) => waits?.paths ?? []);
  return watchedBy({watched: {...watched, exist: awaited.filter(path => watched.exist.includes(path))}});
}
