/** What is wrong with the words of a figure at rest: cut short, on other words, or on a disc, a crown or a sign. Runs in the page. */
() => {
  for (const change of document.getAnimations()) if (change instanceof CSSTransition) change.finish();
  const opacity = el => (el ? getComputedStyle(el).opacity * opacity(el.parentElement) : 1);
  const shown = selector =>
    [...document.querySelectorAll(`:is(.stage svg, .zt-svg) :is(${selector})`)].filter(
      el => el.checkVisibility({visibilityProperty: true}) && opacity(el) > 0.2 && el.getBoundingClientRect().width,
    );
  /** Letters are not as high as their line. */
  const inkOf = el => {
    const {left, right, top, bottom, height} = el.getBoundingClientRect();
    return {left, right, top: top + height / 5, bottom: bottom - height / 5};
  };
  const depthInBox = (a, b) =>
    Math.min(Math.min(a.right, b.right) - Math.max(a.left, b.left), Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top));
  const depthInDisc = (a, {left, top, width}) => {
    const [x, y] = [left + width / 2, top + width / 2];
    return width / 2 - Math.hypot(Math.max(a.left - x, 0, x - a.right), Math.max(a.top - y, 0, y - a.bottom));
  };

  const texts = shown('text').filter(el => el.textContent.trim());
  const marks = shown('.body, .badge:not(.none), .note-sign path');
  return texts.flatMap((el, i) => {
    const [words, ink] = [el.textContent, inkOf(el)];
    const under = texts.slice(0, i).find(other => other.textContent !== words && depthInBox(ink, inkOf(other)) > 2);
    const mark = marks.find(it => {
      if (el.matches('.name, .disc + text') && el.parentElement.contains(it)) return false;
      return (it.tagName === 'circle' ? depthInDisc : depthInBox)(ink, it.getBoundingClientRect()) > 2;
    });
    return [
      ...(/\S…$/.test(words) ? [`cut short: ${words}`] : []),
      ...(under ? [`on “${under.textContent}”: ${words}`] : []),
      ...(mark ? [`on a ${mark.classList[0] ?? 'sign'}: ${words}`] : []),
    ];
  });
}
