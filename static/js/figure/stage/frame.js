/** The stage's size, and what its page asks of it in the style sheets' `--stage-*` properties. */

/**
 * Lengths are in px.
 * @typedef {object} Frame
 * @property {import('../board/parts.js').Room} room the area above the sentence
 * @property {number} wholeHeight with the sentence
 * @property {number} scale of the ring's discs
 * @property {boolean} isBare whether it shows the ring alone, without labels
 * @property {string} part 'board' or 'ring': what stays where both do not fit
 * @property {number|null} panelTop where a panel beside the ring begins
 * @property {boolean} hasPanelBelow whether panels stand under the ring
 */

/** @param {Pick<CSSStyleDeclaration, 'getPropertyValue'>} style @param {number} w @param {number} wholeHeight @returns {Frame} */
export function readFrame(style, w, wholeHeight) {
  const word = (/** @type {string} */ name) => style.getPropertyValue(`--stage-${name}`).trim();
  const number = (/** @type {string} */ name) => parseFloat(word(name)) || 0;
  const [top, h] = [number('top'), wholeHeight - number('bottom')];
  const type = Math.round(Math.max(number('type') || 16, Math.min(w / 86, (h - top) / 27)));
  return {
    room: {w, h, top, type, ringEm: number('ring') || undefined},
    wholeHeight,
    scale: number('scale') || 1,
    isBare: number('bare') > 0,
    part: word('part'),
    panelTop: word('panel') ? number('panel') * wholeHeight : null,
    hasPanelBelow: Boolean(word('above')),
  };
}
