"""A page's clock, for the document that is open. The server's clock, and style sheets' transitions, go on."""

import time

from playwright.sync_api import Locator, Page

from tests.browser.pages import Running

STEP_S = 0.5


def stop_clock(page: Page) -> None:
    """From now on, time passes only in `pass_time`. The page still answers presses, and draws."""
    page.evaluate("testClock.stop()")


def pass_time(page: Page, seconds: float = 120, *, until: Locator | None = None) -> None:
    """Let these seconds pass at once, with their timers, pictures and answers from the server.

    With `until`, they end as soon as that is visible. If it is not by then, time goes on at its real pace
    for as long as any wait lasts.
    """
    __tracebackhide__ = True
    if until is None:
        page.evaluate("ms => testClock.pass(ms)", 1000 * seconds)
        return
    end = time.monotonic() + Running.patience_ms / 1000
    while not until.filter(visible=True).count():
        if seconds > 0:
            pass_time(page, STEP_S)
            seconds -= STEP_S
        else:  # a module or a worker may still be on its way
            assert time.monotonic() < end, f"never visible: {until}"
            page.wait_for_timeout(1000 * STEP_S)
