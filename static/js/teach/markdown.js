/** Builds the elements of a slide's text from the tree that the server has parsed (app/teach/classes/slides.py). */

/** @typedef {string|{tag: string, children: Node[], href?: string, start?: number}} Node */

const TAGS = new Set(
  'p br h1 h2 h3 h4 h5 h6 ul ol li em strong s code pre blockquote hr a table thead tbody tr th td'.split(' '),
);

/** @param {Node} node @returns {HTMLElement|string} */
function build(node) {
  if (typeof node === 'string') return node;
  const element = document.createElement(TAGS.has(node.tag) ? node.tag : 'span');
  if (node.href) Object.assign(element, {href: node.href, target: '_blank', rel: 'noopener noreferrer'});
  if (node.start !== undefined) element.setAttribute('start', String(node.start));
  element.append(...node.children.map(build));
  return element;
}

/** @type {WeakMap<Node[], (HTMLElement|string)[]>} */
const built = new WeakMap();

/** The same tree gives the same elements, so that drawing again keeps what is selected. @param {Node[]} tree */
export function markdownElements(tree) {
  if (!built.has(tree)) built.set(tree, tree.map(build));
  return built.get(tree);
}

const INLINE = new Set(['em', 'strong', 's', 'code', 'a']);

/** @param {Node} node @returns {string} with a line for each block */
function linesOf(node) {
  if (typeof node === 'string') return node;
  const inside = node.children.map(linesOf).join('');
  return node.tag === 'br' ? ' ' : INLINE.has(node.tag) ? inside : `\n${inside}\n`;
}

/** The text of each heading, paragraph, item and cell. @param {Node[]} tree */
export const sentencesOf = tree =>
  tree
    .flatMap(node => linesOf(node).split('\n'))
    .map(line => line.trim())
    .filter(Boolean);
