"""A class that is held in a browser: its lead, a wall and phones.

How people come to these pages by hand is for a few tests: all others begin where the class does.
"""

from __future__ import annotations

import asyncio
import re
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from functools import partial
from typing import Any
from unittest import mock

from playwright.sync_api import Page

from app.rooms.branch import Branch
from app.teach.classes.events import Place
from app.teach.classes.position import locate
from app.teach.classes.screen import Screen
from app.teach.classes.session import Session
from tests.browser.sizes import PHONE, PROJECTOR
from tests.people.rooms import Room
from tests.serving import PATIENCE, Served, wait_until
from tests.simulated.expect import expect
from tests.simulated.page import Page as SimulatedPage

OpenPage = Callable[..., Page]
CONTEXT = (
    "(document.body.dataset.seat ? quorumscopeModules.get('js/teach/class/main.js').frame.ctx"
    " : quorumscopeModules.get('js/room/room.js').context)"
)
PLAYHEAD = f"{CONTEXT}.playhead"
TIME = f"`${{({PLAYHEAD}.shown.time / 1e6).toFixed(3)}} s`"
"""Which moment a page shows; a student's has no clock."""
PAUSED = '[data-action="time.toggle"][data-icon="play"]'
CRASHED = re.compile("crashed")


class Held:
    """`lead` is the page that leads it."""

    def __init__(self, open_page: OpenPage, served: Served, lead: Page) -> None:
        self.open_page = partial(open_page, motion="reduce")
        self.served = served
        self.lead = lead
        self.id = lead.url.split("/")[4]

    def projector(self, **options: Any) -> Page:
        return _when_ready(self.open_page(f"/class/{self.id}/projector", PROJECTOR, ready=False, **options))

    def projector_beside_lead(self) -> Page:
        """In a second window of the lead's own browser."""
        return _when_ready(self.open_page(f"/class/{self.id}/projector", ready=False, beside=self.lead))

    def phone(self, name: str, **options: Any) -> Page:
        """A student's, who has joined already."""
        page = self.open_page("/healthz", PHONE, ready=False, **options)
        seat = {"id": self.id, "name": name}
        if isinstance(page, SimulatedPage):
            page.request("POST", "/api/join", json=seat).raise_for_status()
        else:
            assert page.request.post(f"{self.served.address}/api/join", data=seat).ok
        page.goto(f"{self.served.address}/class/{self.id}")
        page.locator(".k-bar-bottom").wait_for()
        return page

    @property
    def session(self) -> Session:
        return self.served.classes.get(self.id)

    @property
    def branch(self) -> Branch:
        assert self.session.room is not None
        return self.session.room.tree.current

    def does(self, *commands: str) -> None:
        """Somebody who drives the room gives these."""
        room = self.session.room
        assert room is not None
        for text in commands:
            self.served.inside(partial(room.command, text, None))

    def say(self, by: str, *events: Any) -> None:
        """Tell the class of these events, without a page."""
        self.served.inside(lambda: [self.session.say(by, it) for it in events])

    def until(self, is_true: Callable[[], Any]) -> None:
        """Wait for something on the server."""
        if isinstance(self.lead, SimulatedPage):
            self.lead.world.until(is_true)
        else:
            wait_until(is_true)

    def begin(self) -> None:
        self.lead.get_by_role("button", name="Begin", exact=True).click()
        expect(self.lead.get_by_role("button", name="Begin", exact=True)).to_have_count(0)

    def play_at_reading_pace(self) -> None:
        """By default, every sentence waits for the lead."""
        self.lead.evaluate(f"{CONTEXT}.story.changeSpeed('read')")

    @contextmanager
    def on_slow_disk(self) -> Iterator[None]:
        """Pages show where a press has led a second before it is acknowledged."""
        is_stored = self.session.is_stored

        async def is_stored_late() -> bool:
            await asyncio.sleep(1)
            return await is_stored()

        with mock.patch.object(self.session, "is_stored", is_stored_late):
            yield

    def cut_off(self, page: Page) -> None:
        """The first student's connection, until its page calls `goOn`."""
        page.evaluate(STUCK)
        for link in [link for link in self.session.links.values() if link.seat == "p1"]:
            self.served.inside(link.hang_up)
        if isinstance(page, SimulatedPage):  # its sockets have no closing handshake
            page.link.lose(0)
        page.get_by_text("Connection lost").wait_for()

    @property
    def place(self) -> Place | None:
        return self.session.state.place

    def together(self, *pages: Page, before: int = 0) -> int:
        """Waits until they all stand at the moment in the past that the server knows of; gives its event."""
        rest, seen = None, set[str]()
        for _ in range(int(PATIENCE * 4)):
            rest = self._rest()
            seen = {page.evaluate(TIME) for page in pages}
            if rest and rest[0] != before and seen == {f"{rest[1] / 1e6:.3f} s"}:
                return rest[0]
            pages[0].wait_for_timeout(250)
        raise AssertionError((rest, seen))

    @property
    def screen(self) -> Screen:
        """It is read on the server's loop, because a press stores the part first, and then the screen."""
        session = self.session
        return self.served.inside(lambda: locate(session.lecture.screens, session.state, session.room).screen)

    def _rest(self) -> tuple[int, float] | None:
        """The event and the time at which the driver's hand or the screen has left the picture."""
        place, clip = self.place, self.screen.clip
        if place and place.visit == self.session.state.visit:
            return None if place.live or place.playing else (place.seq, place.time)
        return clip and (clip.last_seq or -1, clip.end)


STUCK = """() => {
  const before = window.WebSocket;
  window.WebSocket = class {
    static OPEN = 1; readyState = 0; constructor() { window.stuck = this; } close() {}
  };
  window.goOn = () => { window.WebSocket = before; window.stuck?.onclose(); };
}"""
"""Connections that are begun from now on do not come about."""


def on_room(open_page: OpenPage, room: Room, after: int = 400_000) -> Held:
    """On one that stands still after so many virtual microseconds, when a Raft cluster has a leader: pages
    that play cost a processor much, and few tests need it."""
    branch = room.served.hub.rooms[room.id].tree.current
    branch.playing = False
    room.served.inside(lambda: branch.timeline.advance(after))
    return _opened(open_page, room.served, {"room": room.id}, Authorization=f"Bearer {room.token}")


def begun(open_page: OpenPage, room: Room, **options: int) -> Held:
    """On this room, with a desk that has left the lobby."""
    held = on_room(open_page, room, **options)
    held.begin()
    return held


def on_lesson(open_page: OpenPage, served: Served, lesson: str, step: str = "") -> Held:
    """Whole, or on one of its steps alone."""
    opened: dict[str, Any] = {"lesson": lesson}
    if step:
        part = {"kind": "lesson", "minutes": 5, "lesson": lesson, "from": step, "to": step}
        opened = {"plan": {"version": 1, "title": {"en": "A part of it"}, "parts": [part]}}
    return _opened(open_page, served, opened)


def on_plan(open_page: OpenPage, served: Served, *parts: dict[str, Any]) -> Held:
    return _opened(open_page, served, {"plan": {"version": 1, "title": {"en": "A plan"}, "parts": parts}})


def _opened(open_page: OpenPage, served: Served, what: dict[str, Any], **headers: str) -> Held:
    made = served.http.post("/api/classes", json=what, headers=headers).json()
    lead = open_page(f"{made['url']}/lead#lead={made['token']}", motion="reduce", ready=False)
    return Held(open_page, served, _when_ready(lead))


def _when_ready(page: Page) -> Page:
    """A slide may hide the cluster, and a stage that has no room draws no servers."""
    page.wait_for_selector(".informed .node, .informed.ready.no-cluster", state="attached")
    return page


def crash(page: Page, *nodes: str) -> None:
    for node in nodes:
        page.locator(f'[data-node="{node}"]').click()
        page.wait_for_selector(f'[data-node="{node}"].crashed')


def skip_prediction(lead: Page) -> None:
    """The quiet desk has one forward button. The story goes on when its question is dropped."""
    for name in ("Let the class predict", "Done"):
        lead.get_by_role("button", name=name, exact=True).click()


def tell_to_the_end(lead: Page) -> None:
    """The story of a prediction whose votes are shown, which marks its answer."""
    expect(lead.locator('body[data-prediction="story"]')).to_be_attached()
    goes_on = f"() => (ctx => ctx.playhead.roomPlayer.isLast || void ctx.actions.run('story.go'))({CONTEXT})"
    lead.wait_for_function(goes_on, polling=100)
    expect(lead.locator(".k-results .right")).to_be_attached()


def solve(page: Page, *nodes: str) -> None:
    """The first crash starts the clock."""
    crash(page, *nodes)
    expect(page.get_by_text("Solved!")).to_be_visible()
    page.locator('[data-action="time.toggle"]').click()
