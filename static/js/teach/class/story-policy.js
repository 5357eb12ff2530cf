/** How stories are told in a class's room. */

/** A student's own branch is told like any room. In the class's branch, a story waits at its first sentence, and while
 * students answer. A lecture's detour also waits at its last sentence, because the room forgets the position of a story that has ended.
 * The lead sets its pace, also while a student drives.
 * @param {import('../../types.js').Ctx} ctx @param {string} role
 * @param {import('./desk.js').Desk} [desk] missing until the class has answered. Without a page of the lead's, a driving student goes on
 * @returns {import('../../core/story.js').Policy} */
export const classPolicy = ({store, story}, role, desk, isPlanned = false) => ({
  waitsAtStart: () => Boolean(store.people.inClass) && !store.isPrivate,
  waitsAtEnd: () => (desk?.hasDetours ?? isPlanned) && !store.isPrivate && story?.pace === 'wait',
  mayGoOn: () => !story?.awaitsAnswers,
  mayLead: mayDrive =>
    store.isPrivate ||
    (role === 'lead' ? mayDrive || Boolean(store.people.inClass) : mayDrive && desk?.model.everybody.lead === false),
  mayRemark: () => (desk ? !desk.stage?.ownsCaption : !isPlanned),
  expectsPauses: () => Boolean(store.people.inClass),
});
