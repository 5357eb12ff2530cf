"""A simulated tab, operated as Playwright's page is. Time passes only while a test acts or waits."""

from __future__ import annotations

import asyncio
import re
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from typing import Any
from urllib.parse import urljoin

import httpx

from tests.simulated.link import Respond, Route
from tests.simulated.locator import Finder, Locator, Text
from tests.simulated.tabs import FRAME, Tab

REACTION_SECONDS = 0.5
"""What passes after each press. Two presses that are closer would be taken for a double tap."""
TRUTH_OF = """async arg => {
  const made = (%s), value = await (typeof made === 'function' ? made(arg) : made);
  return value ? [value] : null;
}"""
"""An empty list is true in JavaScript, and false in Python."""


class Keyboard:
    def __init__(self, page: Page) -> None:
        self._page = page

    def press(self, chord: str, repeat: bool = False) -> None:
        self._page.call("input.js", "pressKey", chord, repeat, settles=True)
        self._page.let_react()

    def type(self, text: str) -> None:
        for key in text:
            self._page.call("input.js", "pressKey", "Enter" if key == "\n" else key, settles=True)
            self._page.draw()
        self._page.let_react()

    def insert_text(self, text: str) -> None:
        self._page.call("input.js", "insertText", text, settles=True)
        self._page.let_react()


class Page(Tab, Finder):
    _reaction = REACTION_SECONDS

    @property
    def page(self) -> Page:
        return self

    @property
    def keyboard(self) -> Keyboard:
        return Keyboard(self)

    # -- going somewhere -------------------------------------------------------------------------------------

    def goto(self, url: str) -> None:
        """As if it were typed. An address that differs only after its `#` loads no page."""
        url = urljoin(self.world.server.address, url)
        if "#" in url and url.partition("#")[0] == self.url.partition("#")[0]:
            self.evaluate("url => location.assign(url)", url)
        else:
            self.go(url)
        self.let_react()

    def reload(self) -> None:
        self.load_again()
        self.let_react()

    def go_back(self) -> None:
        """There is no back/forward cache: an earlier page loads again."""
        self.evaluate("history.back()")
        self.let_react()

    def close(self) -> None:
        self.leave()
        self.world.step()
        self.world.tabs.remove(self)

    def set_viewport_size(self, size: dict[str, int]) -> None:
        self.change_device(size=(size["width"], size["height"]))

    def change_device(self, **device: Any) -> None:
        """Change what `DEVICE` (tabs.py) says, such as `media="print"`."""
        self.call("tab", "change", device, settles=True)
        self.let_react()

    # -- time ------------------------------------------------------------------------------------------------

    def let_react(self) -> None:
        self.world.wait(self._reaction)
        if self._reaction:
            self.world.until(lambda: not self.coming, lambda: f"{self.coming} has not loaded")

    @contextmanager
    def at_once(self) -> Iterator[None]:
        """The presses in this block come in one moment, before any answer."""
        self._reaction = 0
        yield
        del self._reaction
        self.let_react()

    def wait_for_timeout(self, milliseconds: float) -> None:
        self.world.wait(milliseconds / 1000)

    def wait_for_selector(self, selector: str, state: str = "visible") -> Locator:
        __tracebackhide__ = True
        return self.locator(selector).wait_for(state)

    def wait_for_url(self, url: Text) -> None:
        """A string is a glob."""
        __tracebackhide__ = True
        pattern = (
            re.escape(url).replace(r"\*\*", ".*").replace(r"\*", "[^/]*") + "$"
            if isinstance(url, str)
            else url
        )
        self.world.until(lambda: re.search(pattern, self.url), lambda: f"{self.url} is not {url}")

    def wait_for_function(self, source: str, arg: Any = None, polling: int = 0) -> Any:
        """It looks after every frame, whatever `polling` says, and returns the value itself."""
        __tracebackhide__ = True
        is_true = TRUTH_OF % source
        return self.world.until(lambda: self.evaluate(is_true, arg), lambda: f"this is false: {source}")[0]

    # -- scripts ---------------------------------------------------------------------------------------------

    def evaluate(self, source: str, arg: Any = None, **on: Any) -> Any:
        __tracebackhide__ = True
        self.call("evaluate.js", "begin", source, arg, on, settles=True)
        outcome = self.world.until(lambda: self.call("evaluate.js", "result"), lambda: f"no result: {source}")
        assert "error" not in outcome, outcome["error"]
        return outcome["value"]

    def title(self) -> str:
        return self.evaluate("document.title")

    def content(self) -> str:
        return self.evaluate("document.documentElement.outerHTML")

    def download(self, press: Callable[[], Any]) -> tuple[str, bytes]:
        """Return the name and the content of the file that this press saves."""
        self.downloads.clear()
        press()
        return self.world.until(lambda: self.downloads, lambda: "nothing was saved")[0]

    # -- the network -----------------------------------------------------------------------------------------

    def request(self, method: str, address: str, **content: Any) -> httpx.Response:
        """Ask the server with this browser's cookies. `content` is httpx's, such as `json=`."""
        return self.link.ask_at_once(method, address, **content)

    def set_offline(self, is_offline: bool) -> None:
        if is_offline:
            self.link.lose(float("inf"))
        else:
            self.link.down_until = 0
        self.evaluate("kind => dispatchEvent(new Event(kind))", "offline" if is_offline else "online")
        self.let_react()

    @contextmanager
    def routed(self, pattern: str, route: Route) -> Iterator[None]:
        """In this block, `route` gets the requests in whose `METHOD /address` the pattern is found."""
        self.link.routes[pattern] = route
        yield
        del self.link.routes[pattern]

    def answering(self, pattern: str, status: int = 0, **content: Any):
        """In this block, such requests get this answer. Without a status they fail."""
        return self.routed(
            pattern, lambda _: asyncio.sleep(0, httpx.Response(status, **content) if status else None)
        )

    @contextmanager
    def holding(self, pattern: str) -> Iterator[None]:
        """Such requests reach the server only after this block."""
        released = asyncio.Event()

        async def hold(respond: Respond) -> httpx.Response:
            await released.wait()
            return await respond()

        with self.routed(pattern, hold):
            yield
        released.set()
        self.world.wait(FRAME)

    def refusals(self) -> list[str]:
        """Return the requests that the server has refused since the last call, as `404 GET /address`."""
        responses, self.link.responses = self.link.responses, []
        refused = [(it.status_code, it.request) for it in responses if it.is_error]
        return [f"{status} {request.method} {request.url.path}" for status, request in refused]
