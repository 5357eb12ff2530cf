/** A query that is just a heading or a word from a course asks for its place, and not for an answer. Scores cannot tell:
 * an entry of the glossary has dozens of phrasings, and so outweighs any page. */

import {plainQuery} from './query.js';
import {termToken, unitsOf} from './tokens.js';

/** @import {Doc} from './engine.js' */

/** The kinds that have headings, the preferred one first. */
const PLACES = ['chapter', 'page', 'summary', 'lesson'];
/** As in “2.3”, “第三章” and “一、”. */
const NUMBERING = /^\s*(?:\d+(?:\.\d+)+|第.{1,3}[章节]|[\d一二三四五六七八九十]+[、.)])/;
/** What Chinese headings add to their subject. */
const PADDING = /机制|原理|理论|定理|算法|协议|详解|介绍|概述|简介|案例|实现|[的和与及]/g;
const PRODUCT = termToken('zookeeper');

export class Headings {
  /** @param {import('./tokens.js').Tokenizer} tokenizer */
  constructor(tokenizer) {
    this.tokenizer = tokenizer;
    /** @type {Map<Doc, string[]>} */ this.subjects = new Map();
  }

  /** The place with that heading, or else the step of the course that teaches the term with that Chinese name.
   * @param {string} query @param {Doc[]} found the best first */
  placeNamed(query, found) {
    const subject = this.subjectOf(query);
    if (!subject) return undefined;
    const places = PLACES.flatMap(kind => found.filter(doc => doc.kind === kind && this.isAbout(doc, subject)));
    if (places.length) return places.find(doc => namesOf(doc).includes(query.trim())) ?? places[0];
    if (!/\p{Script=Han}/u.test(query)) return undefined;
    const term = found.find(doc => doc.kind === 'term' && this.isAbout(doc, subject));
    return found.find(doc => doc.in_course && term?.links?.includes(doc.href));
  }

  /** @param {Doc} doc @param {string} subject */
  isAbout(doc, subject) {
    if (!this.subjects.has(doc))
      this.subjects.set(
        doc,
        namesOf(doc).map(name => this.subjectOf(name)),
      );
    return this.subjects.get(doc)?.includes(subject);
  }

  /** The same for all ways of writing a heading: with any name of its terms, in any order, with or without “ZooKeeper”.
   * @param {string} heading in lower case */
  subjectOf(heading) {
    const text = heading.replace(NUMBERING, '');
    const terms = this.tokenizer.terms(unitsOf(text));
    const others = terms.reduceRight((left, {start, end}) => left.slice(0, start) + left.slice(end), text);
    const rest = others.replace(PADDING, '').replace(/[^\p{L}\d]/gu, '');
    const parts = [...new Set([rest, ...terms.map(it => it.text)])].filter(Boolean).sort();
    return (parts.length > 1 ? parts.filter(it => it !== PRODUCT) : parts).join();
  }
}

/** @param {Doc} doc */
function namesOf({kind, title, names = [], phrasings = []}) {
  return [...Object.values(title), ...names, ...(kind === 'page' ? phrasings : [])].map(plainQuery);
}
