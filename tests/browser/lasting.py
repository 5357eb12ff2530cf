"""Pages for fixtures, and rooms at a given moment.

Tests share a page or a room only if none of them changes it.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from typing import Any

from playwright.sync_api import Page

from tests.browser.conftest import Console
from tests.browser.pages import Pages
from tests.browser.sizes import WIDE


@contextmanager
def kept_open(
    pages: Pages, address: str, size: tuple[int, int] = WIDE, motion: str = "no-preference", **profile: Any
) -> Iterator[Page]:
    """At the end, it may not have complained."""
    console = Console()
    page = pages.take(size, "", "light", motion, **{"locale": "en-GB"} | profile)
    console.hear(page)
    page.goto(address)
    yield page
    console.leave(page)
    pages.give_back(page)
    assert not console.complaints


def leads_to(page: Page, click: Callable[[], None]) -> str:
    """The address of the room to which a click leads. The room itself is not opened."""
    page.route("**/rooms/*", lambda route: route.fulfill(status=204))
    with page.expect_request(lambda request: request.is_navigation_request()) as asked:
        click()
    asked.value.response()  # before that, the browser would go there after all
    page.unroute("**/rooms/*")
    return asked.value.url
