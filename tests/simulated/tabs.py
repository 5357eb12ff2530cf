"""Tabs with real pages, and their server, frame by frame."""

from __future__ import annotations

import json
from base64 import b64decode, b64encode
from collections.abc import Callable
from typing import Any
from urllib.parse import urljoin, urlsplit

from tests.simulated.browsers import Browsers
from tests.simulated.link import AppLink, Profile
from tests.simulated.server import ORIGIN, Server
from tests.visitors.network import Packet

FRAME = 0.25
"""Seconds. It is the longest frame that a page plays in full."""
PATIENCE = 40
"""Simulated seconds that a test waits. Few stories take longer to read."""
RESTART_SECONDS = 3
PAGE = -1
"""The id of a tab's request for its next page. Those of the page's own requests are positive."""
DEVICE = {"motion": "no-preference", "color_scheme": "light", "has_touch": False, "media": "screen"}
FORM = {"content-type": "application/x-www-form-urlencoded"}


class Tab:
    watch: tuple[str, ...] | None = None
    """A call whose result after each drawing goes to `note`."""

    def __init__(
        self, world: World, size: tuple[int, int], profile: Profile | None = None, script: str = "", **device
    ) -> None:
        """`script` runs before each page's own. `device` changes what `DEVICE` says."""
        self.world, self.profile, self.script = world, profile or Profile(), script
        self.link = AppLink(world.server, world.delay, self.profile)
        self.url = ""
        self.loads = 0
        """How many pages it has loaded."""
        self.coming = ""
        """The address of a page that it waits for."""
        self.complaints: list[str] = []
        """What its pages have thrown or logged."""
        self.downloads: list[tuple[str, bytes]] = []
        self.popups: list[str] = []
        self.questions: list[str] = []
        """Those of `confirm`, which are answered with yes."""
        self.clipboard = ""
        self.inbox: list[Packet] = []
        self._overheard: list[list] = []
        self._earlier: list[str] = []
        self._way = "navigate"
        """How it comes to its next page, as the page's navigation timing says."""
        self._device = DEVICE | {"size": size, "locale": self.profile.locale} | device
        self._browser = world.add(self)

    def go(self, url: str, form: str = "") -> None:
        """Ask for a page. The one on screen goes on until it has come."""
        self._earlier += [self.url] if self.url else []
        self._replace(url, form)

    def load_again(self) -> None:
        """The time until the page has come is left out, so the old one shows nothing more."""
        self._way = "reload"
        self._load(self.url, self.link.ask_at_once("GET", _address_of(self.url)).text)

    def call(self, *call: Any, settles: bool = False, **more: Any) -> Any:
        """Call a function in the tab's process. With `settles`, the page then finishes what needs no time."""
        said = self._browser.draw(call=call, settles=settles, **more)
        while "wanted" in said:
            said = self._browser.draw(**{it: self.world.server.file(it) for it in said["wanted"]})
        self.url = said["url"]
        for id, what, *text in said["sent"]:
            self.link.send((id, what, text[0] if text else None))
        for kind, *details in said["told"]:
            self._on_told(kind, *details)
        assert "failure" not in said, said["failure"]
        return said.get("result")

    def frame(self, is_heard: bool) -> None:
        heard, self.inbox = (self.inbox, []) if is_heard else ([], self.inbox)
        if self.loads:
            overheard, self._overheard = self._overheard, []
            self.draw(heard=[it for it in heard if it[0] != PAGE], overheard=overheard, ms=FRAME * 1000)
        for _, what, text in (it for it in heard if it[0] == PAGE):
            assert what == "message", f"{self.coming} cannot be reached"
            self._arrive(**json.loads(text))

    def draw(self, **frame: Any) -> None:
        self.note(self.call("tab", "frame", frame | {"watch": self.watch}))

    def note(self, _sights: list) -> None: ...

    def leave(self) -> None:
        if self.loads:
            self.call("tab", "leave", settles=True)
            self.link.unload()

    def _replace(self, url: str, form: str = "") -> None:
        self.coming = urljoin(ORIGIN, url)
        assert self.coming.startswith(ORIGIN), f"{url} is on another site"
        posted = (
            {"method": "POST", "headers": FORM, "body": b64encode(form.encode()).decode()} if form else {}
        )
        self.link.send((PAGE, "get", json.dumps({"address": _address_of(self.coming)} | posted)))

    def _arrive(self, status: int, headers: dict[str, str], body: str) -> None:
        if "location" in headers:
            fragment = urlsplit(self.coming).fragment
            self._replace(urljoin(self.coming, headers["location"]) + (fragment and f"#{fragment}"))
            return
        url, self.coming = self.coming, ""
        if "attachment" in (disposition := headers.get("content-disposition", "")):
            self._on_told("download", disposition.partition("filename=")[2].split(";")[0].strip('"'), body)
        elif status != 204:
            self._load(url, b64decode(body).decode())

    def _load(self, url: str, html: str) -> None:
        self.leave()
        start = {"device": self._device, "stored": self.profile.stored, "now": 1000 * self.world.server.now}
        page = {"url": url, "html": html, "script": self.script, "way": self._way}
        self._way = "navigate"
        self.call("tab", "load", page, start=None if self.loads else start)
        self.loads += 1
        self.draw()

    def _on_told(self, kind: str, *details: Any) -> None:
        match kind, details:
            case "go", _:
                self.go(*details)
            case "replace", [url]:
                self._replace(url)
            case "back", _:
                self._way = "back_forward"
                self._replace(self._earlier.pop())
            case "download", [name, content]:
                self.downloads.append((name, b64decode(content)))
            case "copy", [text]:
                self.clipboard = text
            case (("store" | "broadcast"), _):
                self._share(kind, *details)
            case _, [text]:
                {"complaint": self.complaints, "popup": self.popups, "ask": self.questions}[kind].append(text)

    def _share(self, kind: str, key: str, value: Any) -> None:
        if kind == "store":
            self.profile.stored.pop(key, None)
            self.profile.stored |= {} if value is None else {key: value}
        for tab in self.world.tabs:
            if tab.profile is self.profile and tab is not self:
                tab._overheard.append([kind, key, value])


def _address_of(url: str) -> str:
    parts = urlsplit(url)
    return f"{parts.path}?{parts.query}".removesuffix("?")


class World:
    def __init__(self, server: Server, browsers: Browsers, delay: float = 0) -> None:
        self.server, self._browsers, self.delay = server, browsers, delay
        self.tabs: list[Tab] = []
        self._opened = 0

    def add(self, tab: Tab):
        """Return the process in which this new tab runs."""
        self.tabs.append(tab)
        self._opened += 1
        return self._browsers.take(self._opened)

    def restart_server(self, is_killed: bool = False) -> None:
        for tab in self.tabs:
            tab.link.lose(0)
        (self.server.kill if is_killed else self.server.stop)()
        self.server.start()
        self.server.down_until = self.server.now + RESTART_SECONDS

    def step(self, is_heard: bool = True) -> None:
        """Play one frame. Unless `is_heard`, the pages get their packets only in the next one."""
        self._exchange()
        self.server.advance(FRAME)
        self._exchange()
        for tab in self.tabs:
            tab.frame(is_heard)

    def wait(self, seconds: float) -> None:
        end = self.server.now + seconds
        while self.server.now < end:
            self.step()

    def until(self, look: Callable[[], Any], what: Callable[[], str] = str, seconds: float = PATIENCE) -> Any:
        """Play frames until `look` gives something true, and return that. `what` words the failure."""
        __tracebackhide__ = True
        end = self.server.now + seconds
        while not (found := look()):
            if self.server.now >= end:
                complaints = [it for tab in self.tabs for it in tab.complaints]
                raise AssertionError(
                    "\n".join([f"After {seconds:g} simulated seconds: {what()}", *complaints])
                )
            self.step()
        return found

    def _exchange(self) -> None:
        for tab in self.tabs:
            tab.inbox += tab.link.exchange()
        self.server.advance(0)  # it answers what has just arrived
