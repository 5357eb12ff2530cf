/** A claim of *Show me…* is a scenario whose script ends when somebody acts. Its sentences are told as one story. */

/** @param {{room?: import('../types.js').Room}} store */
export const isClaim = ({room}) => Boolean(room?.config?.interruptible);

/** Whether the room shows a claim and somebody has acted in it, so that the claim's sentences may no longer be true.
 * @param {import('./store.js').Store} store */
export const isChangedClaim = store => isClaim(store) && (store.wasUsed || store.actions.length > 0);

/** Returns the name of the claim that the room shows, or '' if it shows none.
 * @param {{room?: import('../types.js').Room}} store */
export const claimOnStage = store => (isClaim(store) && store.room?.config.scenario) || '';

/** Returns the path of a claim's page, without the site's prefix. @param {string} name */
export const claimAddress = name => `/show/${name}`;

/** An entry of `/api/claims`.
 * @typedef {{name: string, tab: string, title: Record<string, string>, summary: Record<string, string>, names: string[],
 *   lesson: string}} Claim */
