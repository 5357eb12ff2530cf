"""Tabs with real pages, and their server, frame by frame."""

from __future__ import annotations

import json
from base64 import b64decode
from dataclasses import dataclass, field
from urllib.parse import urljoin, urlsplit

from tests.transcripts.browsers import Browsers
from tests.transcripts.server import AppLink, Server
from tests.visitors.network import Packet
from tests.visitors.visitors import Browser

FRAME = 0.25
"""Seconds. It is the longest frame that a page plays in full."""

RESTART_SECONDS = 3
LAPTOP, PHONE = (1366, 640), (390, 664)
PAGE = -1
"""The id of a tab's request for its next page. Those of the page's own requests are positive."""


@dataclass(frozen=True)
class Seen:
    """What a page shows in one frame. person.js reads it."""

    sentence: str = ""
    position: str = ""
    button: str = ""
    marks: list[str] = field(default_factory=list)
    notices: list[str] = field(default_factory=list)
    state: str = ""


class Tab:
    def __init__(self, server: Server, browser: Browser, delay: float, size: tuple[int, int]) -> None:
        self.link, self.browser = AppLink(server, delay), browser
        self.seen, self.url = Seen(), ""
        self.loads = 0
        """How many pages it has loaded."""
        self.sights: list[Seen] = []
        """What the present page has shown, and nobody has written down yet."""
        self.errors: list[str] = []
        self.inbox: list[Packet] = []
        self._size, self._coming = size, ""

    def go(self, url: str) -> None:
        """Ask for a page. The one on screen goes on until it has come."""
        self._coming = url
        self.link.send((PAGE, "get", json.dumps({"address": _address_of(url)})))

    def reload(self) -> None:
        """Load the page again. The time until it has come is left out, so the old one shows nothing more."""
        self._leave()
        self._load(self.url, self.link.ask_at_once(_address_of(self.url)).body.decode())

    def press(self, verb: str, what: str) -> bool:
        """Return whether the page has such a thing."""
        return self._draw(act=[verb, what])["is_pressed"]

    def frame(self, is_heard: bool) -> None:
        heard, self.inbox = (self.inbox, []) if is_heard else ([], self.inbox)
        if self.loads:
            self._draw(heard=[it for it in heard if it[0] != PAGE], ms=FRAME * 1000)
        for _, _, text in (it for it in heard if it[0] == PAGE):
            self._arrive(**json.loads(text))

    def _arrive(self, status: int, headers: dict[str, str], body: str) -> None:
        if "location" in headers:
            fragment = urlsplit(self._coming).fragment
            self.go(urljoin(self._coming, headers["location"]) + (fragment and f"#{fragment}"))
            return
        assert status == 200, f"{self._coming}: {status}"
        self._leave()
        self._load(self._coming, b64decode(body).decode())

    def _leave(self) -> None:
        if self.loads:
            self._draw(leaves=True)
            self.link.unload()

    def _load(self, url: str, html: str) -> None:
        self.sights.clear()
        self._draw(load={"url": url, "html": html}, size=None if self.loads else self._size)
        self.loads += 1

    def _draw(self, **frame) -> dict:
        drawn = self.browser.draw(**frame)
        while "wanted" in drawn:
            drawn = self.browser.draw(**{it: self.link.server.file(it) for it in drawn["wanted"]})
        for id, what, *text in drawn["sent"]:
            self.link.send((id, what, text[0] if text else None))
        self.sights += [Seen(**it) for it in drawn["seen"]]
        self.seen, self.url = self.sights[-1], drawn["url"]
        self.errors += [it.splitlines()[0] for it in drawn["errors"]]
        if drawn["goes_to"]:
            self.go(drawn["goes_to"])
        return drawn


def _address_of(url: str) -> str:
    parts = urlsplit(url)
    return f"{parts.path}?{parts.query}"


class World:
    def __init__(self, server: Server, browsers: Browsers, delay: float) -> None:
        self.server, self._browsers, self._delay = server, browsers, delay
        self.tabs: list[Tab] = []

    def new_tab(self, size: tuple[int, int]) -> Tab:
        self.tabs.append(Tab(self.server, self._browsers[len(self.tabs)], self._delay, size))
        return self.tabs[-1]

    def restart_server(self) -> None:
        for tab in self.tabs:
            tab.link.lose(0)
        self.server.stop()
        self.server.start()
        self.server.down_until = self.server.now + RESTART_SECONDS

    def step(self, is_heard: bool = True) -> None:
        """Play one frame. Unless `is_heard`, the pages get their packets only in the next one."""
        self._exchange()
        self.server.advance(FRAME)
        self._exchange()
        for tab in self.tabs:
            tab.frame(is_heard)

    def _exchange(self) -> None:
        for tab in self.tabs:
            tab.inbox += tab.link.exchange()
        self.server.advance(0)  # it answers what has just arrived
