/** The cascade of a page's real style sheets, for the few properties that say whether something can be seen. */

import {parse as parseSelector} from 'css-what';
import {parse as parseSheet} from 'postcss';
import {holds} from './media.js';
import {descendants, matcher, mayMatch} from './selectors.js';

const INITIAL = {display: 'inline', visibility: 'inherit', opacity: '1', 'clip-path': 'none'};
const BROWSERS_OWN = `
  article, aside, blockquote, body, dd, details, dialog, div, dl, dt, fieldset, figcaption, figure, footer, form, h1, h2, h3, h4,
  header, html, legend, li, main, nav, ol, p, pre, section, summary, table, tr, ul { display: block }
  td, th { display: table-cell }
  head, script, style, template, noscript, title, desc, defs, datalist, input[type=hidden], dialog:not([open]),
  [hidden], [popover]:not(:popover-open) { display: none }`;
/** What outranks what. Below these comes a selector's specificity. */
const [AUTHOR, INLINE, IMPORTANT] = [1e9, 1e10, 1e11];

/** @param {import('css-what').Selector[]} parts */
function specificity(parts) {
  const of = ({type, name, data, ignoreCase}) => {
    if (Array.isArray(data)) return name === 'where' ? 0 : Math.max(...data.map(specificity));
    if (type === 'attribute' && name === 'id' && ignoreCase === 'quirks') return 1e6;
    return {attribute: 1e3, pseudo: 1e3, tag: 1}[type] ?? 0;
  };
  return parts.reduce((sum, part) => sum + of(part), 0);
}

/** A rule is filed under a class or tag that its element must have. @param {import('css-what').Selector[]} parts */
function keyOf(parts) {
  const last = parts.slice(parts.findLastIndex(it => /descendant|child|sibling|adjacent/.test(it.type)) + 1);
  const className = last.find(it => it.name === 'class' && it.action === 'element')?.value;
  return className ? `.${className}` : (last.find(it => it.type === 'tag')?.name ?? '*');
}

/** @returns {{selectors: string[], queries: string[]}|null} for which elements and devices; null for the steps of an animation */
function scopeOf(node) {
  if (node.type === 'root') return {selectors: [], queries: []};
  const outer = scopeOf(node.parent);
  if (!outer || /keyframes|font-face|page/.test(node.name)) return null;
  if (node.type === 'atrule')
    return node.name === 'supports'
      ? outer
      : {...outer, queries: [...outer.queries, node.params.replace(/^\w+ \(/, '(')]};
  const nested = own => (own.includes('&') ? own : `& ${own}`).replaceAll('&', `:is(${outer.selectors.join()})`);
  return {...outer, selectors: outer.selectors.length ? node.selectors.map(nested) : node.selectors};
}

function rulesOf(text, origin = AUTHOR) {
  const rules = [];
  parseSheet(text).walkDecls(({prop, value, important, parent}) => {
    const scope = prop in INITIAL && scopeOf(parent);
    for (const selector of scope ? scope.selectors : []) {
      const [parts] = parseSelector(selector);
      if (parts.some(it => it.type === 'pseudo-element')) continue;
      const rank = origin + (important ? IMPORTANT : 0) + specificity(parts);
      rules.push({prop, value, selector, rank, key: keyOf(parts), queries: scope.queries});
    }
  });
  return rules;
}

/** The rules of each sheet that this process has read, by its text. */
const parsed = new Map([[BROWSERS_OWN, rulesOf(BROWSERS_OWN, 0)]]);

/** The rules in force, by their key. */
let filed = new Map();
let filedFor = [];

/** @param {string[]} sheets the texts of the page's sheets @param {import('./media.js').Device} device */
export function applySheets(sheets, device) {
  const given = [JSON.stringify(device), ...sheets];
  if (given.length === filedFor.length && given.every((it, at) => it === filedFor[at])) return;
  const answers = new Map();
  const isMet = query => answers.getOrInsertComputed(query, () => holds(query, device));
  const rules = [BROWSERS_OWN, ...sheets].flatMap(text => parsed.getOrInsertComputed(text, () => rulesOf(text)));
  const inForce = rules
    .filter(it => it.queries.every(isMet))
    .map((it, order) => ({...it, rank: it.rank + order / 1e5}));
  forgetStyles();
  [filed, filedFor] = [Map.groupBy(inForce, it => it.key), given];
}

/** @param {Element} el @param {keyof INITIAL} prop @returns {string} its own value, whatever its parents have */
function specified(el, prop) {
  const inline = new RegExp(`(?:^|;)\\s*${prop}:\\s*([^;]+)`).exec(el.getAttribute('style') ?? '')?.[1];
  let best = inline ? {value: inline, rank: INLINE} : {value: el.getAttribute(prop) ?? INITIAL[prop], rank: -1};
  const classes = el.getAttribute('class')?.split(' ') ?? [];
  for (const key of ['*', el.localName, ...classes.map(name => `.${name}`)])
    for (const rule of filed.get(key) ?? [])
      if (rule.prop === prop && rule.rank > best.rank && mayMatch(rule.selector) && matcher(rule.selector)(el))
        best = rule;
  return best.value.trim();
}

/** What has been computed since the page last changed, by element. @type {Map<Element, Map<Function, any>>} */
const known = new Map();

/** @param {Element} [el] if only its own style has changed */
export function forgetStyles(el) {
  if (!known.size) return;
  if (!el) known.clear();
  else if (known.has(el)) for (const it of descendants(el, [el])) known.delete(it);
}

const remembered = compute => el =>
  known.getOrInsertComputed(el, () => new Map()).getOrInsertComputed(compute, () => compute(el));
const parentOf = el => el.parentElement ?? el.parentNode?.host;

export const displayOf = remembered(el => specified(el, 'display'));
export const isFoldedIn = (parent, node) =>
  parent.localName === 'details' && !parent.open && node.localName !== 'summary';

/** Whether a browser would give it a box. */
export const isRendered = remembered(el => {
  const parent = parentOf(el);
  if (!parent) return el === document.documentElement;
  return isRendered(parent) && !isFoldedIn(parent, el) && displayOf(el) !== 'none';
});

const visibilityOf = remembered(el => {
  const own = specified(el, 'visibility');
  return own === 'inherit' ? (parentOf(el) ? visibilityOf(parentOf(el)) : 'visible') : own;
});

/** As Playwright means it, except that an element without content counts. */
export const isVisible = el => isRendered(el) && visibilityOf(el) !== 'hidden';

/** Whether it is transparent, or only there for a screen reader. */
export const isUnseen = remembered(
  el =>
    specified(el, 'opacity') === '0' ||
    specified(el, 'clip-path') === 'inset(50%)' ||
    Boolean(parentOf(el) && isUnseen(parentOf(el))),
);

/** The page's `getComputedStyle`. Every other property is empty. */
export function computedStyle(el, pseudoElement) {
  const get = name => {
    if (name === '--stage-type') return '16px'; // a level places its messages by it
    if (pseudoElement || !(name in INITIAL)) return '';
    return name === 'visibility' ? visibilityOf(el) : specified(el, name);
  };
  return new Proxy({}, {get: (_, name) => (name === 'getPropertyValue' ? get : get(name))});
}
