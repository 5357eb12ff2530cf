/** Helpers for claims. A claim is a demonstration in the *Show me…* menu: a scenario whose script stops as soon as a
 * user acts. Its sentences are played as one story. */

/** @param {{room?: import('../types.js').Room}} store */
export const isClaim = ({room}) => Boolean(room?.config?.interruptible);

/** Whether the room plays a claim (a *Show me…* demonstration) and a user has acted in it, so that the prepared
 * sentences may no longer be true. The *Start over* that has begun a branch changes nothing in it.
 * @param {import('./store.js').Store} store */
export const isChangedClaim = store => isClaim(store) && (store.wasUsed || store.actions.some(({left}) => !left));

/** Whether the run still follows a claim's script, whose sentences then explain all that it arranges.
 * @param {import('./store.js').Store} store */
export const followsScript = store => isClaim(store) && !isChangedClaim(store);

/** Returns the name of the claim (a *Show me…* demonstration) that the room plays, or '' if it plays none.
 * @param {{room?: import('../types.js').Room}} store */
export const claimOnStage = store => (isClaim(store) && store.room?.config.scenario) || '';

/** Returns the path of a claim's page, without the site's prefix. @param {string} name */
export const claimAddress = name => `/show/${name}`;

/** An entry of `/api/claims`.
 * @typedef {{name: string, tab: string, title: Record<string, string>, summary: Record<string, string>, names: string[],
 *   lesson: string}} Claim */
