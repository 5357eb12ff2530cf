"""Takes a page's first screen so that the same code gives the same pixels, also on a busy machine.

The page's clock stands. It is moved on in steps, and before each, all that the page has asked for has come.
"""

from __future__ import annotations

import asyncio
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from playwright.async_api import Browser, BrowserContext, Error, Page, Request

from scripts.looks.pages import View
from scripts.looks.server import NOW_S
from scripts.screenshots import TURN_MOTIONS
from tests.browser.sizes import LAPTOP, PHONE, viewport

WINDOWS: dict[str, dict[str, Any]] = {
    "laptop": {"viewport": viewport(LAPTOP)},
    "phone": {"viewport": viewport(PHONE), "is_mobile": True, "has_touch": True, "user_agent": "Mobile"},
}
PROFILE: dict[str, Any] = {
    "locale": "en-GB",
    "timezone_id": "UTC",
    "extra_http_headers": {"Accept-Encoding": "identity"},  # saves the server's time
}
STEPS, STEP_MS = 5, 200
"""After more than a second, a room that stands would say that it waits for the server."""
QUIET_S = 0.04
PATIENCE_S = 120
WATCH = Path(__file__).with_name("watch.js").read_text(encoding="utf-8").strip().removesuffix(";")
ACTIVITY = "[looks.changes, [...looks.unanswered].some(owed => owed.size)]"


@dataclass(frozen=True)
class Shot:
    file: Path | None
    problem: str = ""
    is_missing: bool = False
    """The server has no such page."""


class Refusal(Exception):
    def __init__(self, path: str, status: int) -> None:
        super().__init__(f"{path} answers {status}")
        self.status = status


class Visit:
    """A page, and what it waits for."""

    def __init__(self, page: Page) -> None:
        self.page = page
        self.errors: list[str] = []
        self.loading: set[Request] = set()
        self.loaded = 0
        page.on("pageerror", lambda error: self.errors.append(error.message))
        page.on("request", lambda request: self.loading.add(request))
        page.on("requestfinished", self._on_loaded)
        page.on("requestfailed", self._on_loaded)

    def _on_loaded(self, request: Request) -> None:
        self.loading.discard(request)
        self.loaded += 1

    async def open(self, address: str, status: int) -> str:
        """Play the page's first seconds. Return what is wrong with it, if anything."""
        answer = await self.page.goto(address)
        if answer and answer.status != status:
            raise Refusal(address, answer.status)
        try:
            async with asyncio.timeout(PATIENCE_S):
                for _ in range(STEPS):
                    await self._settle()
                    await self._evaluate(f"looks.advance({STEP_MS}).then(() => ({TURN_MOTIONS})({STEP_MS}))")
                await self._settle()
        except TimeoutError:
            return f"still loading after {PATIENCE_S} s"
        return f"script error: {self.errors[0]}".splitlines()[0] if self.errors else ""

    async def _settle(self) -> None:
        before = None
        while (now := await self._activity()) is None or now != before:
            before = now
            await asyncio.sleep(QUIET_S)

    async def _activity(self) -> tuple[int, int] | None:
        """Return how much has happened so far, or None while the page waits for something."""
        if self.loading:
            return None
        changes, is_waiting = await self._evaluate(ACTIVITY) or (0, True)
        return None if is_waiting or self.loading else (changes, self.loaded)

    async def _evaluate(self, script: str) -> Any:
        """Return None if the page is just going on to another."""
        try:
            return await self.page.evaluate(script)
        except Error as error:
            if "navigation" not in error.message:
                raise
            return None


async def take(browser: Browser, server: str, view: View, window: str, file: Path) -> Shot:
    """Each picture has a new profile. A page that fails is taken as it is, if anything can be seen."""
    async with await browser.new_context(base_url=server, **PROFILE, **WINDOWS[window]) as context:
        context.set_default_timeout(1000 * PATIENCE_S)
        try:
            address = await _prepare(context, view)
            page = await _page_without_time(context, view, window)
            problem = await Visit(page).open(address, view.status)
            await page.screenshot(path=file, animations="disabled")
        except Refusal as refusal:
            return Shot(None, str(refusal), is_missing=refusal.status in (404, 405))
        except Error as error:
            return Shot(None, error.message.splitlines()[0])
    return Shot(file, problem)


async def _prepare(context: BrowserContext, view: View) -> str:
    """Make what the view shows, and return its address."""

    async def post(path: str, body: dict[str, Any]) -> Any:
        answer = await context.request.post(path, data=body)
        if not answer.ok:
            raise Refusal(path, answer.status)
        return await answer.json()

    made = await post(*view.makes) if view.makes else {}
    if view.joins:
        await post("/api/join", {"id": made["id"], "name": "Ada"})
    return view.address.format_map(made)


async def _page_without_time(context: BrowserContext, view: View, window: str) -> Page:
    await context.add_init_script(f"({WATCH})({1000 * NOW_S})")
    if not view.has_workers:
        await context.add_init_script("Worker.prototype.postMessage = () => {};")
    page = await context.new_page()
    devtools = await context.new_cdp_session(page)
    await devtools.send("Animation.setPlaybackRate", {"playbackRate": 0})
    if window == "phone":  # its scrollbars take no room, and fade by the real clock
        await devtools.send("Emulation.setScrollbarsHidden", {"hidden": True})
    return page
