/** The two parts of a zxid. */

export const COUNTERS = 2 ** 32;

/** @param {number} zxid */
export const epochOf = zxid => Math.floor(zxid / COUNTERS);

/** A zxid as people say it: epoch.counter. @param {number} zxid */
export const zxidText = zxid => `${epochOf(zxid)}.${zxid % COUNTERS}`;
