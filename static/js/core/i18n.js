/**
 * Words. Text lives in catalogues (static/i18n), one merged object a language; keys and rule ids resolve here, and
 * nowhere is text put together as markup: a sentence is a string, or parts that each may refer to an object.
 */

import {BASE, FILES} from './base.js';
import {ask} from './server.js';
import {Emitter} from './emitter.js';

/** @typedef {import('../types.js').Event} TraceEvent */
/** @typedef {{text: string, ref?: {kind: string, value: any}}} Part */

const PLACE = /\{(\w+)\}/g;
/** `{count:entry|entries}` is the word that suits the number, `{nodes:has|have}` that which suits how many are named. */
const NUMBERED = /\{(\w+):([^|}]*)\|([^}]*)\}/g;

/** @param {string} text @param {Record<string, any>} params */
const inNumber = (text, params) =>
  text.replace(NUMBERED, (_, name, one, many) =>
    Number(isList(params[name]) ? params[name].length : params[name]) === 1 ? one : many,
  );

/** How data says that a log has no entry yet: its last one would be number 0. @type {Record<string, any[]>} */
const EMPTY = {theirs: ['0@0', '0x0'], mine: ['0x0'], zxid: ['0x0'], index: [0], slot: [0], prevLogIndex: [0]};

/** A browser that translates a page puts elements of its own in the place of texts. What lit-html writes into them is seen, too. */
if (globalThis.HTMLFontElement) {
  Object.defineProperty(HTMLFontElement.prototype, 'data', {
    set(text) {
      this.textContent = text;
    },
  });
}

/** How much of a page's texts: what its first picture needs, also what stands around that, or all.
 * @typedef {'picture'|'around'|'all'} Extent */

/** Milliseconds after which a page has loaded what its picture needs. */
const SETTLED = 5000;

/** @type {Extent[]} */
const EXTENTS = ['picture', 'around', 'all'];

export class I18n extends Emitter {
  /** Whether everyday words are preferred, where a text has them. */
  isPlain = false;

  /** @param {'en'|'zh'} lang @param {{load?: (lang: string, later?: string, extent?: Extent, more?: boolean) => Promise<Record<string, string>>}} [options] */
  constructor(lang, {load = loadCatalogue} = {}) {
    super();
    this.language = lang;
    this.load = load;
    /** What a parameter is (node, client, era …), so that its word can wear that thing's colour.
     * @type {(name: string, value: any, key?: string) => string} */
    this.classify = () => '';
    /** How a structured value reads (a command, a list); the lens of the text's service knows.
     * @type {(name: string, value: any, key?: string) => string} */
    this.say = (_name, value) => String(value);
    /** Under which name the catalogues keep a service's texts. @type {(service: string) => string} */
    this.wordsOf = service => service;
    /** What a protocol of one's own says, where the catalogues have nothing; `zh:KEY` says it in that language. @type {Record<string, string>} */
    this.own = {};
    /** The `own` texts of the run before, which stays on screen until the next has come. @type {Record<string, string>} */
    this.formerOwn = {};
    /** What a lens says itself. @type {(key: string) => {en?: string, zh?: string}|undefined} */
    this.ofLens = () => undefined;
    /** The paper's section of a rule. @type {(service: string, rule: string) => string} */
    this.sectionOf = () => '';
    /** @type {Record<string, Record<string, string>>} */
    this.catalogues = {};
    /** What panels that are fetched later say, by the name of its file. @type {Set<string>} */
    this.extras = new Set();
    /** @type {Extent} */ this.extent = globalThis.document?.body?.dataset.begin ? 'picture' : 'all';
    /** @type {Promise<void>|null} */ this.completing = null;
    this.t = this.t.bind(this);
  }

  /** From now on with more of what the page's protocols say: a page begins with what its first picture needs.
   * @param {Extent} extent @returns {Promise<void>} */
  async extend(extent) {
    if (EXTENTS.indexOf(extent) <= EXTENTS.indexOf(this.extent)) return;
    const lang = this.language;
    const texts = await this.load(lang, undefined, extent, true);
    if (lang !== this.language) return this.extend(extent);
    if (EXTENTS.indexOf(extent) > EXTENTS.indexOf(this.extent)) this.extent = extent;
    this.catalogues = {[lang]: {...this.catalogues[lang], ...texts}};
    this.notify();
  }

  /** Everything: for what speaks of other protocols than the one that is shown. @returns {Promise<void>} */
  complete() {
    return (this.completing ??= this.extend('all').catch(() => {
      this.completing = null;
    })); // offline, and tried again the next time
  }

  /** Fetches everything once the picture is there: a sentence that is said once can't wait for its words. */
  completeLater() {
    setTimeout(() => this.complete(), SETTLED);
  }

  /** @param {string} [lang] @returns {Promise<void>} */
  async ready(lang = this.language) {
    const {extent} = this;
    const known = this.catalogues[lang];
    const missing = [...this.extras].filter(name => !(`later.${name}` in (known ?? {})));
    const [texts, ...more] = await Promise.all([
      known ?? this.load(lang, undefined, extent),
      ...missing.map(name => this.load(lang, name)),
    ]);
    if (lang !== this.language && extent !== this.extent) return this.ready(lang); // the page needs more by now
    this.catalogues[lang] = Object.assign({}, this.catalogues[lang] ?? texts, ...more);
  }

  /** The texts of static/i18n/LANG/later/NAME.json too, in whatever language is chosen. @param {...string} names */
  more(...names) {
    for (const name of names) this.extras.add(name);
    return this.ready();
  }

  lang() {
    return this.language;
  }

  /** @param {'en'|'zh'} lang */
  async setLang(lang) {
    await this.ready(lang);
    this.language = lang;
    this.notify();
  }

  /** `"like.a": "b"`: what is not said of a is said as of b. @param {string} key @returns {string | undefined} */
  text(key) {
    const texts = this.catalogues[this.language] ?? {};
    if (key in texts) return texts[key];
    const brought = this.ofLens(key);
    if (brought) return brought[this.language] ?? brought.en ?? brought.zh;
    const [kind, service, ...rest] = key.split('.');
    const other = texts[`like.${service}`] ?? this.own[`like.${service}`];
    return this.own[`${this.language}:${key}`] ?? this.own[key] ?? (other && texts[[kind, other, ...rest].join('.')]);
  }

  /** @param {string} key */
  has(key) {
    return this.text(key) !== undefined;
  }

  /** Of a log without entries, `KEY.empty` is said, and of a request's result `KEY.OP.RESULT`, if there is such a text.
   * In the room of a lesson for beginners, `plain.KEY` goes first.
   * @param {string} key @param {Record<string, any>} params */
  suited(key, params) {
    if (this.isPlain && this.has(`plain.${key}`)) return `plain.${key}`;
    const outcome = params.op?.op && `${key}.${params.op.op}.${params.result}`;
    if (outcome && this.has(outcome)) return outcome;
    const isEmpty = Object.keys(EMPTY).some(name => EMPTY[name].includes(params[name]));
    return isEmpty && this.has(`${key}.empty`) ? `${key}.empty` : key;
  }

  /** What is not here yet is fetched, and said as soon as it has come. @param {string} key */
  pattern(key) {
    const text = this.text(key) ?? this.formerOwn[key];
    if (text !== undefined) return text;
    if (this.extent === 'all') return this.language in this.catalogues ? missingText(key) : '';
    this.complete();
    return '';
  }

  /** @param {string} key @param {Record<string, any>} [params] @returns {string} */
  t(key, params = {}) {
    return inNumber(this.pattern(this.suited(key, params)), params).replace(PLACE, (all, name) =>
      name in params ? this.word(name, params[name], key) : all,
    );
  }

  /** The sentence in pieces; a piece made from a parameter says what it refers to.
   * @param {string} key @param {Record<string, any>} [params] @returns {Part[]} */
  parts(key, params = {}) {
    /** @type {Part[]} */
    const out = [];
    inNumber(this.pattern(this.suited(key, params)), params)
      .split(/(\{\w+\})/)
      .forEach(piece => {
        const name = /^\{(\w+)\}$/.exec(piece)?.[1];
        if (name && name in params) out.push(...this.reference(name, params[name], key));
        else if (piece) out.push({text: piece});
      });
    return out;
  }

  /** A list of names is several references. @param {string} name @param {any} value @param {string} [key] @returns {Part[]} */
  reference(name, value, key) {
    if (value?.phrase && value.params) return this.parts(value.phrase, value.params);
    const kind = this.classify(name, Array.isArray(value) ? value[0] : value, key);
    if (!kind) return [{text: this.word(name, value, key)}];
    if (!isList(value)) return [{text: this.word(name, value, key), ref: {kind, value}}];
    return (kind === 'node' ? inShort(value) : value).flatMap((/** @type {any} */ item, /** @type {number} */ i) => [
      ...(i ? [{text: this.comma}] : []),
      {text: kind === 'client' ? this.say(name, item, key) : String(item), ref: {kind, value: item}},
    ]);
  }

  /** What stands between two sentences. */
  get gap() {
    return this.language === 'zh' ? '' : ' ';
  }

  get comma() {
    return this.language === 'zh' ? '、' : ', ';
  }

  /** @param {string} name @param {any} value @param {string} [key] */
  word(name, value, key) {
    if (value === null || value === undefined || (Array.isArray(value) && !value.length)) {
      return this.has('stage.none') ? this.pattern('stage.none') : '–';
    }
    if (isList(value))
      return (this.classify(name, value[0], key) === 'node' ? inShort(value) : value)
        .map((/** @type {any} */ v) => this.say(name, v, key))
        .join(this.comma);
    return this.say(name, value, key);
  }

  /** The reasons an event gives, as sentences. @param {Pick<TraceEvent, 'node'|'service'|'why'>} event */
  why(event) {
    return event.why.map(([rule, data]) => {
      const params = {node: event.node, ...data};
      return {
        text: this.t(this.ruleKey(event.service, rule), params),
        section: this.sectionOf(event.service, rule),
        rule,
        data: params,
      };
    });
  }

  /** @param {string} service @param {string} rule */
  ruleKey(service, rule) {
    return rule.startsWith('byzantine-') ? `rule.${rule}` : `rule.${this.wordsOf(service)}.${rule}`; // a liar's, in any protocol
  }

  /** Virtual microseconds as people read them. @param {number} us */
  time(us) {
    return `${(us / 1e6).toFixed(3)} s`;
  }

  /** A duration in the unit that keeps it short. @param {number} us */
  span(us) {
    if (us >= 1e6) return `${trim(us / 1e6)} s`;
    if (us >= 1e3) return `${trim(us / 1e3)} ms`;
    return `${Math.round(us)} µs`;
  }
}

/** Reports a key that has no text, which fails any browser test. The page shows the key's last name as words.
 * @param {string} key */
function missingText(key) {
  console.error(`No text for the key ${key}`);
  return String(key).replace(/^.*\./, '').replaceAll('-', ' ');
}

/** A ballot on the wire is an array too: [3, "n1"]. @param {any} value @returns {boolean} */
const isList = value => Array.isArray(value) && !(typeof value[0] === 'number' && typeof value[1] === 'string');

const collator = new Intl.Collator('en', {numeric: true});

/** n2 comes before n10. @param {string} a @param {string} b */
export const natural = (a, b) => collator.compare(a, b);

const MOST_NAMED = 9;

/** Nodes as people count them; of a crowd the first few and the last. @param {string[]} nodes */
function inShort(nodes) {
  const sorted = [...nodes].sort(natural);
  return sorted.length > MOST_NAMED ? [...sorted.slice(0, 4), '…', ...sorted.slice(-1)] : sorted;
}

/** @param {number} n */
function trim(n) {
  return String(Number(n.toPrecision(3)));
}

/** A page says which protocols speak in it (data-texts), and which of them in its first picture (data-begin).
 * @param {string} lang @param {string} [later] @param {Extent} [extent] @param {boolean} [more] beyond what the first picture needs
 * @returns {Promise<Record<string, string>>} */
export async function loadCatalogue(lang, later, extent = 'all', more = false) {
  const {texts = '', begin = ''} = document.body.dataset;
  const asked =
    {picture: begin, around: begin.replace('picture', 'around'), all: texts}[extent] +
    (more ? begin.replace('?picture', '&beyond') : '');
  const response = await ask(later ? `${FILES}/i18n/${lang}/later/${later}.json` : `${BASE}/i18n/${lang}.json${asked}`);
  if (!response.ok) throw new Error(`catalogue ${lang}: ${response.status}`);
  return later ? {[`later.${later}`]: '', ...(await response.json())} : response.json();
}
