/** Answers a query from the documents of app/learn/search. */

import MiniSearch from '../../../vendor/minisearch/index.js';
import {Headings} from './headings.js';
import {plainQuery, queryTokens} from './query.js';
import {Ranking, byScore, idOf, sum} from './ranking.js';
import {Spelling} from './spelling.js';
import {SYNONYMS, isEveryday} from './synonyms.js';
import {Tokenizer, isHint, isTerm, unitsOf} from './tokens.js';

/** @typedef {{en?: string, zh?: string}} Words */
/** @typedef {{kind: string, href: string, title: Words, passages: Words[], place?: Words, names?: string[], phrasings?: string[],
 *   links?: string[], step?: number, moments?: number, only?: string, picture?: string, in_course?: boolean,
 *   plays?: string}} Doc */
/** `marks` are the ranges of `text` that match. @typedef {{doc: Doc, href: string, text: string, marks: [number, number][]}} Result */
/** `corrected` is the query that was used, if its spelling was changed. `shows` are claims of *Show me…*, which stand apart
 * from the results. @typedef {{corrected: string, good: boolean, results: Result[], shows: Doc[], nearest: Doc[]}} Answer */
/** @import {Ranked, Weights} from './ranking.js' */

export const MAX_QUERY_LENGTH = 200;
/** The step and the run of an entry of the glossary get this much of its score, if that is more than their own. */
const LINK_FACTOR = 0.65;
/** Each further result from one lesson or page counts this much of the one before. */
const REPEAT_FACTOR = 0.7;
/** The glossary answers most questions, so that only begins after so many of its entries. */
const FREE_ENTRIES = 3;
/** The share of the query's weight that a good match has, if it has none, one or more of the query's terms. Everyday
 * words match by chance more often than terms. */
const GOOD_COVERAGE = [0.75, 0.5, 0.3];
const MAX_NEAREST = 5;
const MAX_SHOWS = 3;
/** A search result from *Show me…* is offered only if it has at least this score, and at least this share of the best
 * such result's score. */
const LEAST_SHOW_SCORE = 0.55,
  LEAST_SHOW_SHARE = 0.75;
/** Indexing leaves the thread to the page after so many milliseconds. */
const SLICE_MS = 12;

const both = (/** @type {Words} */ {en = '', zh = ''} = {}) => (en === zh ? en : `${en}. ${zh}`);

/** @param {Words|undefined} words @param {string} lang */
export const inLanguage = (words, lang) => words?.[/** @type {'en'} */ (lang)] || words?.en || words?.zh || '';

export class Engine {
  /** It finds what `add` has indexed so far. @param {Doc[]} docs with all terms, whose names it needs from the start */
  constructor(docs) {
    this.terms = docs.filter(doc => doc.kind === 'term');
    const named = (/** @type {(term: Doc) => string[]} */ textsOf) =>
      this.terms.flatMap(term => textsOf(term).map(name => /** @type {[string, string]} */ ([name, idOf(term)])));
    this.tokenizer = new Tokenizer([
      ...named(term => Object.values(term.title)),
      ...named(term => term.names ?? []),
      ...SYNONYMS,
    ]);
    this.spelling = new Spelling();
    for (const [word] of SYNONYMS) this.spelling.learn(unitsOf(word));
    this.ranking = new Ranking(this.tokenizer, units => this.spelling.learn(units));
    this.headings = new Headings(this.tokenizer);
    /** Of the terms' names. Few queries need it. @type {MiniSearch|undefined} */ this.names = undefined;
  }

  /** @param {Doc[]} docs @param {() => Promise<any>} pause lets the page go on */
  async add(docs, pause = async () => {}) {
    let since = performance.now();
    for (const doc of docs) {
      this.ranking.add(doc);
      if (performance.now() - since < SLICE_MS) continue;
      await pause();
      since = performance.now();
    }
    return this;
  }

  /** What `add` has computed, as data that a browser can store. */
  save() {
    return {ranking: this.ranking.save(), counts: this.spelling.counts};
  }

  /** On a new engine. `list` then takes the place of `add`. @param {ReturnType<Engine['save']>} saved */
  restore({ranking, counts}) {
    this.ranking.restore(ranking);
    this.spelling.counts = counts;
    return this;
  }

  /** @param {Doc[]} docs the next of those that the restored index was made of */
  list(docs) {
    for (const doc of docs) this.ranking.list(doc);
  }

  /** @param {string} typed @param {string} lang of the interface @param {number} limit @returns {Answer} */
  search(typed, lang, limit) {
    const plain = plainQuery(typed.slice(0, MAX_QUERY_LENGTH));
    const query = this.spelling.correct(plain);
    const shares = [...queryTokens(query, this.tokenizer)];
    const weights = new Map(shares.map(([token, share]) => [token, share * this.ranking.weightOf(token)]));
    const all = this.ranking.rank(weights).filter(({doc}) => (doc.only ?? lang) === lang);
    const ranked = all.filter(({doc}) => doc.kind !== 'show');
    const linked = this.withLinks(ranked);
    // A heading may consist of words that a question's tokens leave out, such as 工作机制.
    const named = this.headings.placeNamed(query, linked.length ? linked.map(it => it.doc) : this.ranking.docs);
    const good = Boolean(named) || ranked.slice(0, 3).some(({doc}) => this.isGood(doc, weights));
    const docs = new Set([...(named ? [named] : []), ...spread(linked, limit)]);
    const results = [...docs].slice(0, limit).map(doc => this.resultOf(doc, weights, lang));
    const shows = showsAmong(all).filter(doc => good || this.isGood(doc, weights));
    const nearest = good ? [] : this.nearestTerms(query);
    return {corrected: query === plain ? '' : query, good, results, shows, nearest};
  }

  /** The best answers bring along the step that teaches them and the run that shows them.
   * @param {Ranked[]} ranked @returns {Ranked[]} */
  withLinks(ranked) {
    const scores = new Map(ranked.map(({doc, score}) => [doc, score]));
    for (const {doc, score} of ranked.slice(0, FREE_ENTRIES))
      for (const linked of this.ranking.docs.filter(it => doc.links?.includes(it.href)))
        scores.set(linked, Math.max(scores.get(linked) ?? 0, LINK_FACTOR * score));
    return [...scores].map(([doc, score]) => ({doc, score})).sort(byScore);
  }

  /** Whether a document has enough of what the query is about. @param {Doc} doc @param {Weights} weights */
  isGood(doc, weights) {
    const subject = [...weights.keys()].filter(token => !isHint(token) && !isEveryday(token));
    const found = subject.filter(token => this.ranking.has(doc, token));
    const weightOf = (/** @type {string[]} */ tokens) => sum(tokens.map(token => weights.get(token) ?? 0));
    return weightOf(found) / weightOf(subject) >= GOOD_COVERAGE[Math.min(2, found.filter(isTerm).length)];
  }

  /** With the passage that has most of the query. That of a scenario leads to the moment at which it is said.
   * @param {Doc} doc @param {Weights} weights @param {string} lang @returns {Result} */
  resultOf(doc, weights, lang) {
    const matches = (/** @type {string} */ text) => this.tokenizer.tokens(text).filter(it => weights.has(it.text));
    const weightOf = (/** @type {string} */ text) =>
      sum([...new Set(matches(text).map(token => token.text))].map(token => weights.get(token) ?? 0));
    const scores = doc.passages.map((passage, i) =>
      weightOf(i ? both(passage) : `${both(doc.title)}. ${both(passage)}`),
    );
    const best = scores.indexOf(Math.max(...scores));
    const moment = best + 1 - (doc.passages.length - (doc.moments ?? 0));
    const text = inLanguage(doc.passages[best], lang);
    const href = moment > 0 ? `${doc.href}&say=${moment}` : doc.href;
    return {doc, href, text, marks: matches(text).map(({start, end}) => [start, end])};
  }

  /** The terms whose names come nearest if every word may be a prefix or far off. @param {string} query */
  nearestTerms(query) {
    this.names ??= namesOf(this.terms);
    const found = this.names.search(query, {prefix: true, fuzzy: word => word.length > 3 && 0.4});
    return found.slice(0, MAX_NEAREST).map(({id}) => this.terms[id]);
  }
}

/** Returns the *Show me…* demonstrations that match the query best. @param {Ranked[]} ranked */
function showsAmong(ranked) {
  const shows = ranked.filter(({doc}) => doc.kind === 'show').slice(0, MAX_SHOWS);
  const least = Math.max(LEAST_SHOW_SCORE, LEAST_SHOW_SHARE * shows[0]?.score);
  return shows.filter(({score}) => score >= least).map(({doc}) => doc);
}

/** @param {Doc[]} terms */
function namesOf(terms) {
  const tokenize = (/** @type {string} */ text) => text.match(/\p{Script=Han}|[a-z\d]{3,}/giu) ?? [];
  const names = new MiniSearch({fields: ['names'], tokenize});
  names.addAll(terms.map((term, id) => ({id, names: [both(term.title), term.names].join()})));
  return names;
}

/** The best documents, of which not all are from one lesson or page.
 * @param {Ranked[]} ranked @param {number} limit @returns {Doc[]} */
function spread(ranked, limit) {
  /** @type {Map<string, number>} */ const seen = new Map([['/glossary', 1 - FREE_ENTRIES]]);
  const lowered = ranked.map(({doc, score}) => {
    const source = doc.href.replace(/#.*|-cured$/, '');
    const before = seen.get(source) ?? 0;
    seen.set(source, before + 1);
    return {doc, score: score * REPEAT_FACTOR ** Math.max(0, before)};
  });
  return lowered
    .sort(byScore)
    .slice(0, limit)
    .map(({doc}) => doc);
}
