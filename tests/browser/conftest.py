"""A real Chromium against a real server. Every page that a test opens must keep its console clean."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator
from functools import partialmethod
from pathlib import Path
from typing import Any

import pytest
from playwright.sync_api import (
    Browser,
    ConsoleMessage,
    Error,
    Frame,
    FrameLocator,
    Locator,
    LocatorAssertions,
    Page,
    Playwright,
    expect,
    sync_playwright,
)

from app.rooms.hub import LIVE, Hub
from app.server.live_room import make_live
from tests.browser.pages import PATIENCE_MS, Pages, Running, complains, draw_seldom, patience_now
from tests.browser.sizes import WIDE
from tests.browser.static_site import Host, Visitor
from tests.browser.visible_text import expect_visible_text
from tests.find_chromium import find
from tests.needs import need
from tests.people.rooms import Room
from tests.serving import Served, serving
from tests.site.written import written_site

FLAGS = (
    "--no-sandbox",
    "--disable-gpu",
    "--disable-quic",
    "--no-first-run",
    "--disable-background-networking",
    "--disable-component-update",
    "--disable-sync",
    # The address bar's own pages, one or two for each window, cost as much as a small page of ours. The other
    # features are those that Playwright turns off: a list of one's own takes the place of its.
    "--disable-features=WebUIOmniboxPopup,WebUIOmniboxAimPopup,DestroyProfileOnBrowserClose,HttpsUpgrades,"
    "MediaRouter,OptimizationHints,PaintHolding,ThirdPartyStoragePartitioning,"
    "SpareRendererForSitePerProcess",
)

expect.set_options(timeout=PATIENCE_MS)


def _outside_announcer(find: Callable[..., Locator]) -> Callable[..., Locator]:
    """The announcer repeats a page's words for some seconds, which would make a match ambiguous by chance.
    It moves into an open dialog."""
    outside = "xpath=self::*[not(ancestor::*[@id='announcer'])]"
    return lambda *args, **options: find(*args, **options).locator(outside)


def _of_visible_text(check: Callable[..., None], whole: bool) -> Callable[..., None]:
    """With `use_inner_text=False`, the check stays Playwright's own."""

    def checked(self: LocatorAssertions, expected: Any, **options: Any) -> None:
        __tracebackhide__ = True
        if options.pop("use_inner_text", True) is False:
            return check(self, expected, **options)
        options = {"whole": whole, "timeout": Running.patience_ms} | options
        return expect_visible_text(Locator(self._impl_obj._actual_locator), expected, **options)

    return checked


def _as_function(wait: Callable[..., Any]) -> Callable[..., Any]:
    """Playwright evaluates an expression again at each look, which a page's security policy refuses."""
    call = "arg => { const made = (%s); return typeof made === 'function' ? made(arg) : made }"
    return lambda self, source, **options: wait(self, call % source, **options)


for scope in (Page, Frame):
    scope.wait_for_function = _as_function(scope.wait_for_function)
for scope in (Page, Frame, FrameLocator, Locator):
    scope.get_by_text = _outside_announcer(scope.get_by_text)
LocatorAssertions.to_have_text = _of_visible_text(LocatorAssertions.to_have_text, whole=True)
LocatorAssertions.to_contain_text = _of_visible_text(LocatorAssertions.to_contain_text, whole=False)
Page.goto = partialmethod(Page.goto, timeout=PATIENCE_MS)  # a server is slow to make its first page
# A page that comes from the back/forward cache does not load again.
Page.go_back = partialmethod(Page.go_back, wait_until="commit")
Page.go_forward = partialmethod(Page.go_forward, wait_until="commit")

THRIFTY = (
    *FLAGS,
    # A page lives for seconds: to compile its scripts or its Python again for speed costs more than it saves.
    "--js-flags=--liftoff-only --no-opt --no-maglev --single-threaded-gc",
    # Fewer processes pass fewer messages.
    "--in-process-gpu",
    "--enable-features=NetworkServiceInProcess2",
)
"""For tests. Benchmarks measure a browser as people have it."""
TICKS = 8
"""Batches of events a second: pages draw only four pictures."""

OpenPage = Callable[..., Page]


def launch(playwright: Playwright) -> Browser:
    """Start Chromium with the back/forward cache and the scrollbars that people have."""
    return playwright.chromium.launch(
        executable_path=find(),
        args=[*THRIFTY, "--enable-bfcache"],  # the headless shell has no cache without it
        ignore_default_args=["--disable-back-forward-cache", "--hide-scrollbars"],
    )


@pytest.hookimpl(tryfirst=True)
def pytest_runtest_setup() -> None:
    Running.patience_ms = 1000 * patience_now()
    expect.set_options(timeout=Running.patience_ms)


@pytest.fixture(scope="package")
def browser() -> Iterator[Browser]:
    """For this folder: while it is open its event loop runs, and other tests could run none of their own."""
    need("Playwright's driver", "Chromium")
    with sync_playwright() as playwright:
        browser = launch(playwright)
        draw_seldom(browser)
        yield browser
        browser.close()


@pytest.fixture(scope="package")
def served() -> Iterator[Served]:
    with serving(
        rooms_per_minute=100_000,
        max_rooms=1_000,
        max_classes=1_000,
        live_loopback_drives=True,
        ticks_per_second=TICKS,
    ) as served:
        yield served


def renew_live_room(hub: Hub) -> None:
    hub.discard(hub.get(LIVE))
    hub.open(make_live(hub))


ENDED = re.compile(r"/branches/p[\w-]{16}/(marks|history)")
"""A private branch may end while a page asks for its marks or earlier events. The page goes on without."""
NAME_TAKEN = re.compile(r"status of 409 .*/api/join$")
"""Chromium logs each refusal. The join page answers this one with a question."""


class Console:
    """What pages complain of while they are heard: from the next address on, for what is open may be another
    test's."""

    def __init__(self) -> None:
        self.complaints: list[str] = []

    def hear(self, page: Page) -> None:
        def arrive(frame: Frame) -> None:
            if frame.url.endswith("/left"):  # the previous test's page, whose events can come this late
                self.hear(page)
            else:
                self.listen(page)

        page.once("framenavigated", arrive)

    def listen(self, page: Page) -> None:
        page.on("pageerror", self.failed)
        page.on("console", self.said)

    def leave(self, page: Page) -> None:
        """A page that is left while its socket opens complains of that."""
        page.remove_listener("pageerror", self.failed)
        page.remove_listener("console", self.said)

    def failed(self, error: Error) -> None:
        self.complaints.append(str(error))

    def said(self, message: ConsoleMessage) -> None:
        if complains(message):
            url = message.location["url"]
            if not ENDED.search(url) and not NAME_TAKEN.search(f"{message.text} {url}"):
                self.complaints.append(f"{message.text} ({url})")


@pytest.fixture(scope="package")
def pages(browser: Browser, served: Served) -> Pages:
    return Pages(browser, served.address + "/")


@pytest.fixture
def open_page(pages: Pages, served: Served) -> Iterator[OpenPage]:
    """Opens an address in a new profile, or in that of the page `beside`. No page may complain.
    Whatever a test does to the live room, the next one finds it new."""
    console = Console()
    opened: list[Page] = []
    live_used_at = served.hub.get(LIVE).record.last_used

    def open_it(
        path: str,
        size: tuple[int, int] = WIDE,
        ready: bool = True,
        script: str = "",
        color_scheme: str = "light",
        motion: str = "no-preference",
        locale: str = "en-GB",
        beside: Page | None = None,
        **options: Any,
    ) -> Page:
        if beside:
            page = beside.context.new_page()
        else:
            page = pages.take(size, script, color_scheme, motion, locale=locale, **options)
            opened.append(page)
            console.hear(page)
        page.goto(served.address + path)
        if ready:
            page.wait_for_selector(".ready .node")
        return page

    yield open_it
    for page in opened:
        console.leave(page)
    for page in opened:
        pages.give_back(page)
    if served.hub.get(LIVE).record.last_used != live_used_at:
        served.inside(lambda: renew_live_room(served.hub))
    assert not console.complaints


@pytest.fixture
def make_room(served: Served) -> Callable[..., Room]:
    return lambda **config: Room(served, **config)


@pytest.fixture
def host(common_folder: Path) -> Iterator[Host]:
    """The static site's file server. No page may ask it for a file that it lacks."""
    host = Host(written_site(common_folder))
    yield host
    host.go()
    assert not host.missing


@pytest.fixture
def visit(browser: Browser, host: Host) -> Iterator[Visitor]:
    """Opens an address of the static site. No page may complain. Python takes a while to start there."""
    Running.patience_ms *= 3
    expect.set_options(timeout=Running.patience_ms)
    visitor = Visitor(browser, host)
    yield visitor
    visitor.leave()
    assert not visitor.complaints
