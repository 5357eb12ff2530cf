/** Reads JSON, and knows where its objects and its mistakes are. `JSON.parse` names no place in some browsers, and of
 * a key that stands twice it silently keeps the last. */

import {Unreadable} from '../../core/unreadable.js';

const MAX_DEPTH = 20;
/** An exported znode has about 13 values. */
const MAX_VALUES = 2_000_000;
const SPACE = /[ \t\r\n]*/y;
const WORD = /true|false|null|-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?/y;

/** The refusal of a file, with the line and the column of this index.
 * @param {string} text @param {number} index @param {string} code @param {Record<string, any>} [params] */
export function mistakeAt(text, index, code, params) {
  let line = 1;
  let lineStart = 0;
  for (let end = text.indexOf('\n'); end >= 0 && end < index; end = text.indexOf('\n', end + 1)) {
    line++;
    lineStart = end + 1;
  }
  return new Unreadable(code, {...params, line, column: index - lineStart + 1});
}

/** @param {string} text @returns {{value: any, starts: Map<unknown, number>}} `starts` has the index at which each
 *   object and list begins. Throws Unreadable. */
export function parseJson(text) {
  const reader = new JsonReader(text);
  const value = reader.value(0);
  if (reader.peek()) throw reader.mistake();
  return {value, starts: reader.starts};
}

class JsonReader {
  /** @param {string} text */
  constructor(text) {
    this.text = text;
    this.at = 0;
    this.values = 0;
    /** @type {Map<unknown, number>} */ this.starts = new Map();
  }

  mistake() {
    const {text, at} = this;
    return at < text.length
      ? mistakeAt(text, at, 'import-json')
      : mistakeAt(text, text.trimEnd().length, 'import-cut-off');
  }

  /** Skips spaces, and returns the next character; '' at the end. */
  peek() {
    SPACE.lastIndex = this.at;
    SPACE.test(this.text);
    this.at = SPACE.lastIndex;
    return this.text.charAt(this.at);
  }

  /** Passes this character, if it is the next. @param {string} character */
  accepts(character) {
    const isNext = this.peek() === character;
    if (isNext) this.at++;
    return isNext;
  }

  /** @param {number} depth @returns {any} */
  value(depth) {
    const first = this.peek();
    if (++this.values > MAX_VALUES) throw new Unreadable('import-too-many-values', {most: MAX_VALUES});
    if (depth > MAX_DEPTH) throw this.mistake();
    if (first === '"') return this.string();
    if (first === '{') return this.members(Object.create(null), '}', object => this.member(object, depth));
    if (first === '[') return this.members([], ']', list => list.push(this.value(depth + 1)));
    WORD.lastIndex = this.at;
    const word = WORD.exec(this.text);
    if (!word) throw this.mistake();
    this.at = WORD.lastIndex;
    return JSON.parse(word[0]);
  }

  /** @param {any} whole @param {string} closing @param {(whole: any) => unknown} readOne */
  members(whole, closing, readOne) {
    this.starts.set(whole, this.at++);
    if (this.accepts(closing)) return whole;
    do readOne(whole);
    while (this.accepts(','));
    if (!this.accepts(closing)) throw this.mistake();
    return whole;
  }

  /** @param {Record<string, unknown>} object @param {number} depth */
  member(object, depth) {
    if (this.peek() !== '"') throw this.mistake();
    const start = this.at;
    const key = this.string();
    if (key in object) throw mistakeAt(this.text, start, 'import-twice', {path: key.slice(0, 100)});
    if (!this.accepts(':')) throw this.mistake();
    object[key] = this.value(depth + 1);
  }

  /** @returns {string} */
  string() {
    const {text} = this;
    let end = this.at + 1;
    while (end < text.length && text[end] !== '"') end += text[end] === '\\' ? 2 : 1;
    if (end >= text.length) {
      this.at = text.length;
      throw this.mistake();
    }
    try {
      const string = JSON.parse(text.slice(this.at, end + 1));
      this.at = end + 1;
      return string;
    } catch {
      throw this.mistake();
    }
  }
}
