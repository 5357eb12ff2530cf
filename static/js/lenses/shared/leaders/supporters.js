/** Reads from the servers' states whether a majority's fact still holds in Raft, Multi-Paxos and ZAB. */

/** @import {Lens} from '../../../types.js' */
/** @import {Scene} from '../scene.js' */
/** @import {Entry, Log} from './entries.js' */

/** The labels of the majorities that elect a leader. */
const OF_ELECTIONS = ['beat.slots.votes', 'beat.slots.promises', 'beat.slots.synced'];

/**
 * Returns a lens's `supporters`. An entry's majority lasts while its servers hold that entry, and an election's while the
 * winner runs and `backs` is true of its voters.
 * @param {Log} log @param {(scene: Scene, id: string, leader: string, label: string) => boolean} backs
 * @returns {NonNullable<Lens['supporters']>}
 */
export const supportersIn =
  (log, backs) =>
  (scene, {label, node, members, entry}) => {
    const started = members.filter(id => scene.hasStarted(id));
    if (entry) return started.filter(id => holds(log, scene.state(id), /** @type {Entry} */ (entry)));
    if (!OF_ELECTIONS.includes(label)) return members;
    return scene.view.nodes[node].status === 'crashed' ? [] : started.filter(id => backs(scene, id, node, label));
  };

/** @param {Log} log @param {import('../../../types.js').Fields} s @param {Entry} entry */
const holds = (log, s, entry) => log.historyOf(s, entry).has || log.verdictOf(s, entry) === 'compacted';
