"""What a screen reader is told, and whether somebody who magnifies can follow the focus."""

from __future__ import annotations

from playwright.sync_api import Page

MAGNIFIED = (320, 256)
"""A window of 1280 by 1024 at 400 %."""

LISTENING = """
  globalThis.spoken = [];
  new MutationObserver(changes => {
    for (const {target, addedNodes} of changes)
      if (target.parentElement?.id === 'announcer')
        spoken.push(...[...addedNodes].map(line => line.textContent));
  }).observe(document, {subtree: true, childList: true});
"""
"""A page's first script: `open_page(path, script=LISTENING)`."""

FOCUS_FAULT = """() => {
  const el = document.activeElement;
  if (el === document.body) return null;
  const name = el.outerHTML.slice(0, 120);
  const shown = el.labels?.[0] && el.getBoundingClientRect().width < 4 ? el.labels[0] : el;
  const uncovered = [...shown.getClientRects()].some(box => {
    const [left, right] = [Math.max(box.left, 0), Math.min(box.right, innerWidth)];
    const [top, bottom] = [Math.max(box.top, 0), Math.min(box.bottom, innerHeight)];
    return right - left >= 2 && bottom - top >= 2 && [0.5, 0.15, 0.85].some(share => {
      const onTop = document.elementFromPoint(left + (right - left) * share, top + (bottom - top) * share);
      return onTop && (shown.contains(onTop) || onTop.contains(shown) || el.contains(onTop));
    });
  });
  const first = !(globalThis.tabbedTo ??= new Set()).has(el);
  tabbedTo.add(el);
  return {first, fault: uncovered ? '' : name};
}"""


def spoken(page: Page) -> list[str]:
    said: list[str] = page.evaluate("spoken")
    return said


def wait_to_hear(page: Page, words: str, times: int = 1) -> None:
    is_heard = f"words => spoken.filter(line => line.includes(words)).length >= {times}"
    page.wait_for_function(is_heard, arg=words, polling=100)


def unseen_stops(page: Page, most: int = 80) -> list[str]:
    """Tabs through the page once, and returns the stops that are covered or outside the window."""
    page.evaluate("globalThis.tabbedTo = new Set()")
    faults, stops = [], 0
    for _ in range(most):
        page.keyboard.press("Tab")
        stop = page.evaluate(FOCUS_FAULT)
        if stop and not stop["first"]:
            break
        stops += bool(stop)
        if stop and stop["fault"]:  # a board's close-up closes in the task after it has lost the focus
            page.evaluate("new Promise(done => setTimeout(done))")
            stop = page.evaluate(FOCUS_FAULT)
        faults += [stop["fault"]] if stop and stop["fault"] else []
    assert stops, "nothing takes the focus"
    return faults


def scrolls_sideways(page: Page) -> bool:
    wider: bool = page.evaluate("document.documentElement.scrollWidth > innerWidth")
    return wider
