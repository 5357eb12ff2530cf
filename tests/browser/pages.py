"""Pages that serve one test after another.

The first page of a browser profile costs a processor half as much again as one that goes on to another
address: a process starts, and reads programs that the last test's page had read already.
"""

from __future__ import annotations

import os
from collections.abc import Callable
from contextlib import suppress
from functools import partial
from pathlib import Path
from typing import Any

from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import Browser, CDPSession, ConsoleMessage, Error, JSHandle, Page

from tests.people.controls import drawn
from tests.serving import PATIENCE

PATIENCE_MS = 1000 * PATIENCE
IDLE_PATIENCE = 60
"""Seconds that a journey waits for its page on an idle machine."""
PATIENCE_PER_LOAD = 15
"""And for each process that a processor has to serve."""

CLOCK = Path(__file__).with_name("clock.js").read_text(encoding="utf-8")

NOTE_CONNECTIONS = """
  globalThis.testConnections = [];
  for (const kind of ['WebSocket', 'EventSource', 'Worker'])
    globalThis[kind] = new Proxy(globalThis[kind], {
      construct: (...how) => testConnections[testConnections.push(Reflect.construct(...how)) - 1],
    });
"""
"""So that they can be ended when the page is left."""

OVERLAY_SCROLLBARS = """
  if (self === top) {
    const sheet = new CSSStyleSheet();
    sheet.replaceSync(
      '@media screen and ((width <= 500px) or (height <= 500px)) { * { scrollbar-width: none !important } }');
    document.adoptedStyleSheets.push(sheet);
  }
"""
"""A window this small is a phone's, whose scrollbars take no room, or a magnified one, where they take four
pixels. In all others they take 15, as on Windows."""


class Running:
    """The test that is running."""

    patience_ms = PATIENCE_MS


def patience_now() -> float:
    """Return a wait's seconds: a wrong label should fail soon, and a busy machine not at all."""
    return IDLE_PATIENCE + PATIENCE_PER_LOAD * os.getloadavg()[0] / (os.cpu_count() or 1)


def draw_seldom(browser: Browser) -> None:
    """Whatever is opened in it from now on has the tests' clock, and waits for a busy machine."""
    for name in ("new_context", "new_page"):
        setattr(browser, name, partial(_opened, getattr(browser, name)))


def _opened(open_it: Callable[..., Any], **options: Any) -> Any:
    made = open_it(**options)
    made.set_default_timeout(Running.patience_ms)
    made.add_init_script(CLOCK + NOTE_CONNECTIONS + OVERLAY_SCROLLBARS)
    if isinstance(made, Page):
        _wait_by_its_clock(made)
    else:
        made.on("page", _wait_by_its_clock)
    return made


PASS_THE_REST = "([began, ms]) => testClock.pass(ms - Math.max(0, performance.now() - began))"


def _wait_by_its_clock(page: Page) -> None:
    """Make two waits mean what they do in the simulated browser, also while the page's clock stands."""

    def wait_for_timeout(milliseconds: float) -> None:
        with suppress(Error):  # the page may be on its way to another
            began = page.evaluate("performance.now()")
            Page.wait_for_timeout(page, milliseconds)
            page.evaluate(PASS_THE_REST, [began, milliseconds])

    def wait_for_function(source: str, polling: float = 0, **options: Any) -> JSHandle:
        return Page.wait_for_function(page, source, **options)  # it looks after every picture

    vars(page).update(wait_for_timeout=wait_for_timeout, wait_for_function=wait_for_function)


def complains(message: ConsoleMessage) -> bool:
    """Chromium warns of a preload that is not used within seconds: here that says how busy the machine is."""
    return message.type in ("error", "warning") and "was preloaded using link preload" not in message.text


LEAVE = """() => {
  stop();
  try {
    localStorage.clear();
    sessionStorage.clear();
  } catch {} // a test has forbidden them
  Storage.prototype.setItem = () => {};
  testClock.end();
  for (const open of testConnections) (open.close ?? open.terminate).call(open);
  document.documentElement.replaceChildren();
  history.replaceState(null, '', '/left');
}"""
"""What a visitor leaves behind is forgotten, and what the page still does is neither kept nor drawn. Its
connections end, or its room would go on playing. To go to an empty page instead costs a fourth of what a
test's own page costs. Its address is now that of no page: none that is opened next is taken for this one."""


class Pages:
    """Pages of one profile each, by what cannot be changed afterwards, such as the language."""

    def __init__(self, browser: Browser, home: str) -> None:
        self._browser = browser
        self._home = home
        self._free: dict[str, list[Page]] = {}
        self._kind: dict[Page, str] = {}
        self._scripts: dict[Page, CDPSession] = {}

    def take(
        self, size: tuple[int, int], script: str, color_scheme: Any, motion: Any, **options: Any
    ) -> Page:
        """A page that remembers nothing; `script` runs before its own, `options` are the profile's."""
        kind = repr(sorted(options.items()))
        free = self._free.setdefault(kind, [])
        if not free:
            free.append(self._browser.new_context(**options).new_page())
            self._kind[free[0]] = kind
        page = free.pop()
        page.context.set_default_timeout(Running.patience_ms)
        if script:  # Playwright's own stay for good
            self._scripts[page] = page.context.new_cdp_session(page)
            self._scripts[page].send("Page.enable")
            self._scripts[page].send("Page.addScriptToEvaluateOnNewDocument", {"source": script})
        page.set_viewport_size({"width": size[0], "height": size[1]})
        page.emulate_media(media="screen", color_scheme=color_scheme, reduced_motion=motion)
        return page

    def give_back(self, page: Page) -> None:
        """Where a test has opened more pages, none is kept. Nor is a phone's page: used again, it misses the
        touches of `Fingers`."""
        context = page.context
        script = self._scripts.pop(page, None)
        if len(context.pages) != 1 or "is_mobile" in self._kind[page]:
            context.close()
            return
        if script:
            script.detach()
        page.unroute_all()
        if not page.url.startswith(self._home):
            page.goto(f"{self._home}healthz")
        page.evaluate(LEAVE)
        context.clear_cookies()
        self._free[self._kind[page]].append(page)


def centre(page: Page, node: str) -> tuple[float, float]:
    """Return the middle of a server's disc, in any picture."""
    box = page.locator(f'.node[data-node="{node}"] .body').bounding_box()
    assert box
    return box["x"] + box["width"] / 2, box["y"] + box["height"] / 2


def settled(page: Page) -> None:
    """Until what changes gradually, such as colours, has changed."""
    page.evaluate("""() => Promise.allSettled(
        document.getAnimations().filter(it => it instanceof CSSTransition).map(it => it.finished))""")


Look = tuple[tuple[int, int], str]
"""A window's size and a theme."""


def dress(page: Page, size: tuple[int, int], theme: str = "") -> None:
    """The page in a window of that size, and in that theme, as soon as it is drawn."""
    page.set_viewport_size({"width": size[0], "height": size[1]})
    if theme:
        page.evaluate("theme => document.documentElement.dataset.theme = theme", theme)
    drawn(page)


def check_looks(page: Page, *looks: Look, ignoring: tuple[str, ...] = ()) -> None:
    """In each of them the page fits. In each theme axe finds no barrier, but for those of an impact that is
    ignored: it looks at the last size with that theme."""
    judged = {theme: size for size, theme in looks}
    for size, theme in looks:
        dress(page, size, theme)
        assert page.evaluate("document.documentElement.scrollWidth") <= size[0], (size, theme)
        if judged[theme] == size:
            assert barriers(page, ignoring) == [], (size, theme)


def nothing_serious_in_any_theme(page: Page, part: str | None = None) -> None:
    for theme in ("light", "dark", "projector"):
        page.evaluate("theme => document.documentElement.dataset.theme = theme", theme)
        settled(page)
        assert barriers(page, only_contrast=theme != "light", context=part) == [], theme


AXE = Axe().axe_script
VIOLATIONS = """async ([context, options]) => {
  const {violations} = await axe.run(context ?? document, options);
  return violations.flatMap(({id, impact, nodes}) => nodes.map(({html}) => [id, impact, html]));
}"""
JOINED_LABEL = 'label-content-name-mismatch: <g class="zt-client'
"""axe joins two SVG texts without a space, and so looks for "c2has the lock" in a client's name."""


def barriers(
    page: Page,
    ignoring: tuple[str, ...] = ("minor", "moderate"),
    context: str | None = None,
    only_contrast: bool = False,
) -> list[str]:
    """What axe finds. Where only the theme has changed, contrast is all that can be worse than before."""
    options: dict[str, Any] = {"resultTypes": ["violations"]}
    if only_contrast:
        options["runOnly"] = ["color-contrast"]
    if not page.evaluate("'axe' in globalThis"):
        page.evaluate(AXE)
    found = page.evaluate(VIOLATIONS, [context, options])
    said = [f"{rule}: {html[:160]}" for rule, impact, html in found if impact not in ignoring]
    return [it for it in said if not it.startswith(JOINED_LABEL)]
