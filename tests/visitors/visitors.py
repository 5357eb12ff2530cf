"""Visitors of a room who press its buttons, without a browser and without waiting: the page's own modules run
in Node, and the page's clock goes with the room's."""

from __future__ import annotations

import json
import re
import subprocess
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from app.rooms import wire
from app.rooms.room import Room
from app.rooms.viewer import Viewer
from app.server.errors import body_of
from app.sim.describe import describe_services
from app.sim.errors import Refused
from app.sim.trace import encode
from tests.node import started
from tests.rooms.people import TOKEN, Person

Control = tuple[str, Any]
"""An action of the page and its target, such as `("node.crash", "n1")`."""
FRAME = 0.1
"""Wall seconds between two pictures."""
STILL_FRAME = 0.25
"""The same while page and room have nothing new. It is the longest frame that a page plays in full."""


@dataclass
class Seen:
    """What a page shows."""

    buttons: dict[str, str] = field(default_factory=dict)
    """The invitations by their label: `false`, or why one can't be followed now."""
    shown: int = 0
    """The event up to which the picture has come."""
    notices: list[str] = field(default_factory=list)
    """What the stage has said since the last picture, such as why something can't be done."""
    time: float = 0
    """The virtual time of the picture."""
    caption: str = ""
    beat: str = ""
    """The key of the beat that it tells, if it does."""
    step: list[int] | None = None
    """Which step of a story is shown, and of how many."""
    is_over: bool = False
    """Whether the last beat of this page's story has come to rest."""
    conclusion: list[dict[str, Any]] = field(default_factory=list)
    """Once an action's result has been shown, the sentences of its conclusion, with `key` and `params`."""
    action: list[int] | None = None
    """The first and the last event of the commands whose story this page tells."""
    end: int = 0
    """The virtual time of their conclusion."""
    waits: bool = False
    """Whether the story waits for a press."""
    rests: bool = False
    """Whether the story waits before a retry, although the pace is not *Step*."""
    state: str = ""
    """What the page is doing (static/js/core/activity.js)."""
    looks_back: bool = False
    """Whether the picture has left the room for its past."""
    untrue: list[str] = field(default_factory=list)
    """What the story has claimed falsely since the last picture."""
    names: dict[str, str] = field(default_factory=dict)
    """The names of the invitations, by their label."""
    suggested: str = ""
    """The label of the invitation that is marked as the natural next question."""


class Browser:
    """Runs the modules of one page after the other."""

    def __init__(self, process: subprocess.Popen[str]) -> None:
        self._process = process

    def draw(self, **frame: Any) -> Any:
        """Draw the next picture, and return what the page sends and shows; or what else it is asked for."""
        self.begin(**frame)
        return self.finish()

    def begin(self, **frame: Any) -> None:
        """The first half of `draw`, so that several browsers can work at once."""
        assert self._process.stdin
        self._process.stdin.write(encode(frame).decode() + "\n")
        self._process.stdin.flush()

    def finish(self) -> Any:
        assert self._process.stdout
        return json.loads(self._process.stdout.readline())


@contextmanager
def browsing(script: str = "visitor.js", options: tuple[str, ...] = ()) -> Iterator[Browser]:
    with started(Path(__file__).parent / script, *options, text=True) as process:
        yield Browser(process)
        assert process.stdin
        process.stdin.close()


class Visitor(Person):
    """A person with a page of that room."""

    def __init__(
        self, room: Room, browser: Browser, service: str, drives: bool = True, lang: str = "en", **story: Any
    ) -> None:
        """`story`: the page's remembered settings."""
        super().__init__(room)
        self.seconds = 0.0
        """For so long the page has been open."""
        self.given: list[str] = []
        """The commands that the page has sent."""
        self.page = Seen()
        self.said: list[str] = []
        """The captions so far."""
        self.untrue: dict[str, str] = {}
        """What stories have claimed falsely so far, with the caption."""
        self.service = service
        self._browser = browser
        self._wanted: list[str] = []
        self._is_still = False
        config = room.config
        token = TOKEN if drives else ""
        entered = {"token": token, "services": describe_services(config), "config": {"speed": config.speed}}
        self.goes_on = False
        """Whether *Go on* follows the next press, which may be a mark while time is stopped."""
        self.passes_rests = True
        """Whether *Go on* is pressed where a story waits before a retry."""
        self._draw(enter=entered | {"story": story, "lang": lang}, show=service)
        self.look_until(lambda: self.page.shown > 0 or room.tree.current.timeline.head == 0)

    def look(self, press: str = "", control: Control | None = None, seconds: float = FRAME) -> None:
        """Let time go on until the next picture, after one button or one other control was pressed."""
        if self.page.rests and self.passes_rests and not press:
            control = control or ("time.go", None)
        self.room.tick(seconds)
        heard, self.raw = self.raw, []
        self.seconds += seconds
        self._draw(heard=heard, press=press, control=control, ms=seconds * 1000)
        if self.goes_on and (press or control):
            self.goes_on = False
            self.look()
            if self.room.audience.branch_shown_to(self.viewer).arrangement:
                self.look(control=("time.go", None))

    def look_on(self, most_seconds: float = STILL_FRAME) -> None:
        """Only watch the next picture, which is further away while nothing happens."""
        self.look(seconds=max(FRAME, min(STILL_FRAME, most_seconds)) if self._is_still else FRAME)

    def press_without_drawing(self, label: str) -> None:
        """Press a button, and let page and room talk for a while in which no picture is drawn."""
        for press in (label, *[""] * 8):
            self.room.tick(0)
            heard, self.raw = self.raw, []
            self._draw(heard=heard, press=press, ms=None)

    def give(self, *commands: str) -> None:
        """Give commands on this page, as one action."""
        self._draw(heard=[], commands=commands, ms=0)

    def aim_at(self, label: str) -> None:
        """Leave the mouse on that button."""
        self._draw(heard=[], aim=label, ms=0)

    def turn_to(self, service: str) -> None:
        """Go to another tab."""
        self.service = service
        self._draw(heard=[], turn=service, ms=0)

    @property
    def controls(self) -> list[Control]:
        """What can be pressed now besides the invitations."""
        offered: list[Control] = self._browser.draw(ask="controls")
        return offered

    @property
    def is_at_rest(self) -> bool:
        """Whether the present sentence's movement is over."""
        return bool(self._browser.draw(ask="isAtRest"))

    @property
    def sight(self) -> dict[str, Any]:
        """All that the page shows, `seen`, and the `moment` that it shows."""
        seen: dict[str, Any] = self._browser.draw(ask="look")
        return seen

    def look_for(self, seconds: float) -> None:
        """Only watch for so long."""
        self.look_until(lambda: False, seconds)

    def watch_command(self, text: str) -> None:
        """Watch the story of a command that somebody else gives."""
        self.look_until(lambda: self.page.state == "resting", 1)
        self.room.command(text, None)
        self.look_for(1)
        self.look_until(lambda: self.page.state == "resting" or self.page.is_over, 30)

    def look_until(self, is_there: Callable[[], bool], patience: float = 200) -> bool:
        """Look on until that is so, for so many seconds at most, and return whether it is."""
        end = self.seconds + patience
        while not is_there() and self.seconds < end:
            self.look_on(end - self.seconds)
        return is_there()

    def _draw(self, **frame: Any) -> None:
        drawn = self._browser.draw(chunks=[(url, chunk_at(self.room, url)) for url in self._wanted], **frame)
        self._wanted = drawn.pop("wanted")
        for text in drawn.pop("sent"):
            self._hear(text)
        before, self.page = self.page, (page := Seen(**drawn))
        is_asked = frame.get("press") or frame.get("control")
        is_same = (page.caption, page.state, page.is_over) == (before.caption, before.state, before.is_over)
        self._is_still = is_same and page.time == before.time and not (is_asked or self.raw or self._wanted)
        if page.caption and [page.caption] != self.said[-1:]:
            self.said.append(page.caption)
        self.untrue |= dict.fromkeys(page.untrue, page.caption)

    def _hear(self, text: str) -> None:
        """Be the server at the other end of the page's connection."""
        request = wire.decode(text)
        if isinstance(request, wire.Hello):
            self.viewer = self.room.audience.join(request, "en", self.send, trusted=False)
            return
        if isinstance(request, wire.Command):
            self.given += [*request.before, request.text, *(request.also or ())]
        self.raw.append(answer(self.room, self.viewer, request))


def answer(room: Room, viewer: Viewer, request: wire.Request) -> str:
    """Answer as the room's socket does."""
    try:
        return wire.message("ok", id=request.id, **room.ask(viewer, request))
    except Refused as refused:
        return wire.message("refused", id=request.id, **body_of(refused, "en"))


def chunk_at(room: Room, url: str) -> dict[str, Any]:
    """Answer as the route of the history does."""
    [(branch, seq)] = re.findall(r"branches/([\w-]+)/history\?seq=(\d+)", url)
    chunk = room.tree.visible(branch, branch).timeline.chunk(int(seq))
    return {"base": chunk.base, "events": json.loads(chunk.events_json), "complete": chunk.complete}
