/** Whether a sentence is true of the picture above it: what it claims is computed anew from the state of that moment. */

import {ASIDES} from './claims/asides.js';
import {CHAT} from './claims/chat.js';
import {COMMIT, COMPENSATION} from './claims/commit.js';
import {LEADERS} from './claims/leaders.js';
import {MULTI_PAXOS, RAFT} from './claims/raft.js';
import {PAXOS, ZAB, ZOOKEEPER} from './claims/agreement.js';
import {GENERALS, HDFS, MUTEX, PBFT, POW, QUORUM, SNAPSHOT} from './claims/others.js';
import {KAFKA} from './claims/kafka.js';
import {Picture} from './picture.js';
import {makeReader} from './reader.js';
import {Scrutiny} from './scrutiny.js';

const CLAIMS = {
  ...LEADERS,
  ...RAFT,
  ...MULTI_PAXOS,
  ...PAXOS,
  ...ZAB,
  ...ZOOKEEPER,
  ...COMMIT,
  ...COMPENSATION,
  ...QUORUM,
  ...PBFT,
  ...GENERALS,
  ...HDFS,
  ...KAFKA,
  ...POW,
  ...MUTEX,
  ...CHAT,
  ...SNAPSHOT,
  ...ASIDES,
};

/** Sentences that no change of the picture makes false: what a protocol is for, what one can do, that a law has been broken, and that the room has repaired something. */
export const TIMELESS = /^(protocol|panels\.did\.violation|situation\.rest\.try|aside\.repair)/;

/** What a text claims; all welcomes claim the same. @param {string} key */
export const claimsOf = key => CLAIMS[key.replace(/^situation\.|(?<=^welcome)\..*/, '')];

export class Judge {
  /** @param {Record<string, string>} texts the catalogue of the language that is read */
  constructor(texts) {
    this.read = makeReader(texts);
    this.scrutiny = new Scrutiny(texts);
    /** Sentences of which nothing is known. @type {Set<string>} */ this.strange = new Set();
  }

  /** What is false on a whole stage. @param {{sentence: string, labels: Record<string, any>, laws: string,
   * facts: string, judged: string[]}} stage @param {any} view @param {any} lens @returns {string[]} */
  errorsOn({sentence, labels, laws, facts, judged, followed}, view, lens) {
    const picture = Object.assign(new Picture(view, lens), {followed});
    return [
      ...(sentence ? this.errors(sentence, view, lens) : []),
      ...Object.entries(labels).flatMap(([id, label]) => this.scrutiny.errorsAt(label, id, picture)),
      ...this.scrutiny.errorsInChips(laws, facts, picture, judged),
    ];
  }

  /** What is false of a sentence, and nothing if it is true. @param {string} sentence @param {any} view @param {any} lens @returns {string[]} */
  errors(sentence, view, lens) {
    const readings = this.read(sentence).filter(({key}) => TIMELESS.test(key) || claimsOf(key));
    if (!readings.length) {
      this.strange.add(sentence);
      return [`nobody can tell whether it is true: ${sentence}`];
    }
    const picture = new Picture(view, lens);
    return fewest(
      readings.map(({key, params}) =>
        TIMELESS.test(key) ? [] : broken(key, claimsOf(key)(params, picture)),
      ),
    );
  }
}

/** @param {string} key @param {Record<string, boolean>} claims @returns {string[]} */
export const broken = (key, claims) =>
  Object.entries(claims).flatMap(([claim, holds]) => (holds ? [] : [`${key}: not that ${claim}`]));

/** Of several readings, the one with which a sentence is most nearly true. @param {string[][]} found @returns {string[]} */
const fewest = found => found.sort((a, b) => a.length - b.length)[0] ?? [];
