/** What somebody sees on a phone without scrolling. tests/browser/phone.py runs this in the page. */
globalThis.testPhone = (() => {
  const LEAST_TYPE_PX = 12;
  const PICTURE = '.sp-picture, .l-world, .stage-box.focus > .stage, .stage-box:has(.zt)';
  const SENTENCE = '.sp-task, .sp-sentence, .l-caption, .caption-words, .k-question';
  const ANSWERS = '[data-turn], .l-choice, .k-way, .ask-first .button';
  const CONTROLS = `.menu-button, .control, .invitation, .trail-button, .forward-button, .hands > button, .undo, .sp-card, .l-challenge .primary,
    :is(.top-right, .sp-buttons, .bi-foot, .frame-controls) :is(.button, [data-do], .start-over)`;

  const boxOf = el => el.getBoundingClientRect();
  const isShown = el => el.checkVisibility({visibilityProperty: true, opacityProperty: true}) && boxOf(el).height > 2;
  const shown = (selector, within = document) => [...within.querySelectorAll(selector)].filter(isShown);
  const nameOf = el => `“${(el.textContent.trim() || el.ariaLabel || '').slice(0, 40)}”`;
  const isInWindow = ({left, top, right, bottom}) =>
    left > -1 && top > -1 && right < innerWidth + 1 && bottom < innerHeight + 1;

  function canBeTapped(el) {
    const box = boxOf(el);
    const isOnTop = y => el.contains(document.elementFromPoint(box.x + box.width / 2, y));
    return isInWindow(box) && isOnTop(box.top + 3) && isOnTop(box.bottom - 3);
  }

  /** A stage keeps its lower part for the sentence, and a drawing may not fill its box. */
  function heightOf(picture) {
    const {width, height} = boxOf(picture);
    const view = picture.querySelector('.shop-picture')?.viewBox.baseVal;
    if (view) return Math.min(height, (width * view.height) / view.width);
    return height - (parseFloat(getComputedStyle(picture).getPropertyValue('--stage-bottom')) || 0);
  }

  function* pictureFaults(isPlaying) {
    const [picture] = shown(PICTURE);
    const box = boxOf(picture);
    if (!isInWindow(box)) yield 'the picture is cut off';
    if (isPlaying && heightOf(picture) < innerHeight / 2) yield `the picture has ${Math.round(heightOf(picture))} px`;
    for (const text of shown('svg text', picture)) {
      const {a, b} = text.getScreenCTM();
      const px = parseFloat(getComputedStyle(text).fontSize) * Math.hypot(a, b);
      if (px < LEAST_TYPE_PX - 0.05) yield `${nameOf(text)} has ${px.toFixed(1)} px`;
    }
    if (innerWidth > innerHeight && shown(SENTENCE).some(el => boxOf(el).left < box.right - 1))
      yield 'the sentence is not beside the picture';
  }

  function* controlFaults(isPlaying) {
    const goesOn = el => (!isPlaying || el.closest('.l-card')) && el.closest('[data-more]') && !el.closest('.frame-controls');
    const isInFadingRow = el => getComputedStyle(el.parentElement).maskImage !== 'none';
    for (const el of shown(`${ANSWERS}, ${CONTROLS}`)) {
      if (!canBeTapped(el) && !goesOn(el) && !isInFadingRow(el)) yield `${nameOf(el)} is out of sight`;
      if (el.scrollWidth > el.clientWidth + 1 && el.ariaPressed !== 'true') yield `${nameOf(el)} is wider than its button`;
    }
    for (const el of shown(SENTENCE)) {
      const isClipped = el.scrollHeight > el.clientHeight + 4 || el.closest('[data-more]');
      if ((isClipped || !isInWindow(boxOf(el))) && !goesOn(el)) yield `${nameOf(el)} is cut off`;
    }
    if (scrollY || document.documentElement.scrollWidth > innerWidth) yield 'the page scrolls';
  }

  return {
    faults: isPlaying => [...pictureFaults(isPlaying), ...controlFaults(isPlaying)],
    /** The places that no sentence may change. */
    places: next =>
      [PICTURE, next].flatMap(it => shown(it).slice(0, 1)).map(el => [boxOf(el).top, boxOf(el).bottom].map(Math.round)),
    target: el => (canBeTapped(el) ? boxOf(el).toJSON() : null),
    answersOver: ({left, top, right, bottom}) =>
      shown(ANSWERS)
        .filter(el => {
          const box = boxOf(el);
          const isOver = box.left < right && box.right > left && box.top < bottom && box.bottom > top;
          const hit = document.elementFromPoint(Math.max(left, box.left) + 1, Math.max(top, box.top) + 1);
          return isOver && !hit?.closest('.l-bar'); // long answers scroll behind a lesson's bar
        })
        .map(nameOf),
  };
})();
