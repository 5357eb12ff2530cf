"""Checks of text that only count what a sighted person can read.

Playwright's read `textContent`, which includes hidden text. With `use_inner_text` they still pass on a hidden
element and on words for screen readers, and cannot read SVG.
"""

from __future__ import annotations

import re
import time
from collections.abc import Sequence

from playwright.sync_api import Error, Locator, Page

Text = str | re.Pattern[str]

VISIBLE_TEXTS = """elements => {
  const isClipped = it =>
    it && (getComputedStyle(it).clipPath === 'inset(50%)' || isClipped(it.parentElement));
  const boxOf = it => (getComputedStyle(it).display === 'contents' ? boxOf(it.parentElement) : it);
  const isVisible = text => {
    const range = new Range(), box = boxOf(text.parentElement);
    range.selectNode(text);
    return range.getBoundingClientRect().width && !isClipped(box)
      && box.checkVisibility({opacityProperty: true, visibilityProperty: true});
  };
  const read = node => node instanceof Text
    ? (!node.data.trim() || isVisible(node) ? node.data : '')
    : [...node.childNodes].map(read).join('');
  return elements.map(read);
}"""


def expect_visible_text(
    locator: Locator,
    expected: Text | Sequence[Text],
    *,
    whole: bool,
    timeout: float,
    ignore_case: bool = False,
) -> None:
    """Wait as `to_have_text` does if `whole`, and otherwise as `to_contain_text` does."""
    __tracebackhide__ = True
    end = time.monotonic() + timeout / 1000
    while True:
        texts = _read(locator)
        if has_texts(texts, expected, whole=whole, ignore_case=ignore_case):
            return
        if time.monotonic() > end:
            raise AssertionError(f"expected {expected!r}, but the visible text is {texts} in {locator}")
        Page.wait_for_timeout(locator.page, 100)  # Playwright's own, which leaves a stopped clock alone


def has_texts(texts: list[str], expected: Text | Sequence[Text], *, whole: bool, ignore_case: bool) -> bool:
    is_single = isinstance(expected, str | re.Pattern)
    patterns = [_pattern(it, whole, ignore_case) for it in ([expected] if is_single else expected)]
    left = (" ".join(text.split()) for text in texts)
    has_count = len(texts) == len(patterns) or not (whole or is_single)
    return has_count and all(any(map(pattern.search, left)) for pattern in patterns)


def _read(locator: Locator) -> list[str]:
    try:
        return locator.evaluate_all(VISIBLE_TEXTS)
    except Error as error:
        if "navigation" not in error.message:  # a page that is being left has no text
            raise
        return []


def _pattern(text: Text, whole: bool, ignore_case: bool) -> re.Pattern[str]:
    if isinstance(text, str):
        words = re.escape(" ".join(text.split()))
        text = re.compile(f"^{words}$" if whole else words)
    return re.compile(text.pattern, text.flags | re.IGNORECASE) if ignore_case else text
