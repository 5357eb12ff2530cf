/** How stories are told in a class's room. */

/** A student's own branch is told like any room. In the class's branch, a story waits at its first sentence, and while
 * students answer. A lecture's detour also waits at its last sentence, because the room forgets the position of a story that has ended.
 * The lead sets its pace, also while a student drives.
 * @param {import('../../types.js').Ctx} ctx @param {string} role @param {() => boolean} [hasDetours]
 * @param {() => boolean} [hasLead] whether a page of the lead's is open; if not, that student goes on
 * @returns {import('../../core/story.js').Policy} */
export const classPolicy = ({store, story}, role, hasDetours = () => false, hasLead = () => true) => ({
  waitsAtStart: () => Boolean(store.people.inClass) && !store.isPrivate,
  waitsAtEnd: () => hasDetours() && !store.isPrivate && story?.pace === 'wait',
  mayGoOn: () => !story?.awaitsAnswers,
  mayLead: mayDrive =>
    store.isPrivate || (role === 'lead' ? mayDrive || Boolean(store.people.inClass) : mayDrive && !hasLead()),
  expectsPauses: () => Boolean(store.people.inClass),
});
