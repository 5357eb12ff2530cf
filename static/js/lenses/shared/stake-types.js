/** The types for the write that a story is about (the write *at stake*), and for what each server has of it. The shelves
 * of logs are built from this plain data. */

/** @import {Fields, View} from '../../types.js' */

/**
 * What one server has of it, by that server's own state.
 * @typedef {object} Tag
 * @property {'stored'|'final'} look `final` if the server knows that it is committed
 */

/**
 * @typedef {object} Stake
 * @property {string} name as its cells spell it, such as `x=8`
 * @property {Record<string, Tag>} tags by server. One that has nothing of it has none
 * @property {{place: number, era: number, op: Fields}} [entry] of a log: its index, slot or zxid, its term or epoch, and its command
 */

/** What a sentence names as at stake: an entry by its `place`, its command `op` or its `client`; or a transaction.
 * @typedef {{place?: number, era?: any, op?: Fields, client?: string, txn?: string, column?: number}} Named */

/**
 * What a lens gets besides the moment, to find the thing at stake.
 * @typedef {object} Leads
 * @property {Named} named
 * @property {View|null} opening the cluster just after the latest action, if the page has that
 * @property {View[]} earlier some moments of the story so far, in which an entry is found that has been removed since
 */

export {};
