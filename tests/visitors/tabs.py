"""Several pages and their room as one distributed system, frame by frame. `laws.py` judges every frame."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from dataclasses import dataclass, field
from random import Random
from typing import Any

from app.rooms.branch import Branch
from app.rooms.room import Room
from app.sim.describe import describe_services
from tests.rooms.people import TOKEN
from tests.visitors.network import Link, Server
from tests.visitors.visitors import FRAME, Browser, Control

SEATS = {"lead": "lead", "wall": "projector", "phone": "student"}


@dataclass
class Screen:
    """What a page shows in one frame."""

    is_drawn: bool = False
    is_online: bool = False
    has_player: bool = False
    branch: str = ""
    time: float = 0
    seq: int = 0
    is_live: bool = True
    """False while the viewer has gone back."""
    is_playing: bool = False
    caption: str = ""
    reading_seconds: float = 0
    beat: str = ""
    """The key and the time of the story's sentence, if the caption is one."""
    is_at_stop: bool = False
    """Whether that sentence is a stop's, which only a page at the pace *Step* has."""
    index: int = 0
    count: int = 0
    leads: bool = False
    """Whether the story is this page's own."""
    position: float = 0
    """The virtual time at which the player stands, also while nothing is drawn."""
    awaits: str = ""
    """The sentence that says what the page waits for."""
    verdicts: int = 0
    """How many turns of a round have been judged."""
    marks: list[str] = field(default_factory=list)
    """The commands that wait for *Go on*."""
    may_undo: bool = False
    buttons: list[str] = field(default_factory=list)
    notices: list[str] = field(default_factory=list)
    untrue: list[str] = field(default_factory=list)
    errors: list[str] = field(default_factory=list)

    def __str__(self) -> str:
        place = f"{self.branch}{'' if self.is_live else ' (past)'} {self.index + 1}/{self.count}"
        state = "leads" if self.leads else "follows" if self.is_online else "offline"
        if not self.is_drawn:
            return f"{state}, unseen"
        return f"{state} {place} [{self.beat}] {self.caption[:40]!r} {self.awaits} {self.notices or ''}"


class Tab:
    """`role` is `driver`, `viewer`, `learner` in a round, or `lead`, `wall` or `phone` in a class."""

    def __init__(
        self,
        world: World,
        browser: Browser,
        role: str,
        delay: float,
        pace: str,
        hidden: float,
        kept: Any = (),
    ) -> None:
        """`kept` is the sessionStorage that a duplicated tab begins with."""
        self.world, self.role, self.pace = world, role, pace
        self.name = f"{role} {len(world.tabs)}"
        self.link = Link(world.server, SEATS.get(role, ""), delay, world.rng)
        self.screen = Screen()
        self.notices: list[str] = []
        self.hidden_until = world.now + hidden
        self.action: Control | None = None
        """What the visitor does in the next frame."""
        self._browser = browser
        self.sent_actions: list[str] = []
        """The ids of the presses that it has sent in this frame."""
        self._load(list(kept))

    @property
    def drives(self) -> bool:
        return self.role in ("driver", "lead", "learner")

    @property
    def is_hidden(self) -> bool:
        return self.world.now < self.hidden_until

    @property
    def is_well(self) -> bool:
        """Whether it is seen, has all its modules, and nothing is wrong with its connection."""
        screen, link = self.screen, self.link
        is_whole = screen.is_drawn and screen.is_online and screen.has_player
        return is_whole and not (link.is_down or link.is_stalled)

    def do(self, id: str, target: Any = None) -> None:
        """Run an action, or `press` the button with a label, or set the `pace`."""
        self.action = (id, target)
        self.pace = target if id == "pace" else self.pace
        self.world.note(self, f"{id} {target or ''}")

    def hide(self, seconds: float) -> None:
        self.hidden_until = self.world.now + seconds
        self.world.note(self, f"is hidden for {seconds:.1f} s")

    def stall(self, seconds: float) -> None:
        self.link.stalled_until = self.world.now + seconds
        self.world.note(self, f"stalls for {seconds:.1f} s")

    def lose_connection(self, seconds: float, unnoticed: float = 0) -> None:
        self.link.lose(seconds, unnoticed)
        self.world.note(self, f"loses its connection for {seconds:.1f} s, unnoticed for {unnoticed} s")

    def reload(self, imports_fail: float = 0) -> None:
        """`imports_fail`: for so many seconds, the player cannot be fetched."""
        self.world.note(self, f"reloads, and imports fail for {imports_fail} s")
        self.link.unload()
        self.link.imports_fail_until, self.hidden_until = self.world.now + imports_fail, 0
        self._load(None)

    def read_storage(self) -> Any:
        return self._browser.draw(ask="storage")

    def begin_frame(self) -> None:
        heard = self.link.exchange()
        self._browser.begin(heard=heard, act=self.action, hidden=self.is_hidden, ms=FRAME * 1000)

    def _load(self, storage: list[Any] | None) -> None:
        """A reload has no `storage`, because it keeps the tab's."""
        self.has_loaded = True
        config = self.world.room.config
        page = {"services": describe_services(config), "config": {"speed": config.speed}}
        page |= {"show": self.world.service, "seat": self.link.seat, "story": {"speed": self.pace}}
        token = TOKEN if self.role in ("driver", "learner") else ""
        page |= {"token": token, "isRound": self.role == "learner", "storage": storage}
        self._browser.begin(load=page | {"isHidden": self.is_hidden}, hidden=self.is_hidden)
        self.finish_frame()

    def finish_frame(self) -> None:
        drawn = self._browser.finish()
        self.sent_actions = drawn.pop("sent_actions")
        for id, what, *text in drawn.pop("sent"):
            self.link.send((id, what, text[0] if text else None))
        before, self.screen = self.screen, Screen(**drawn)
        self.notices += self.screen.notices
        if str(before) != str(self.screen):
            self.world.note(self, f"    {self.screen} at {self.screen.time:.0f}")


class World:
    def __init__(self, room: Room, browsers: Iterable[Browser], service: str, seed: object = 0) -> None:
        self.server, self.service, self.rng = Server(room), service, Random(str(seed))
        self.tabs: list[Tab] = []
        self.log: list[str] = []
        """What was done and shown, to be read when a law is broken."""
        self.restarts = 0
        self.program: Any = None
        """A real client, if the room has ZooKeeper (`programs.py`)."""
        self.after_frame: list[Callable[[], None]] = []
        self._browsers = iter(browsers)

    @property
    def room(self) -> Room:
        return self.server.room

    @property
    def branch(self) -> Branch:
        return self.room.tree.current

    @property
    def now(self) -> float:
        return self.server.now

    def open(self, role: str, delay: float = 0, pace: str = "read", hidden: float = 0) -> Tab:
        """`hidden`: for so many seconds, it is a background tab."""
        if role == "lead":
            self.room.audience.set_class_driver("lead")
        if role == "learner":
            self.branch.playing = False
        self.tabs.append(Tab(self, next(self._browsers), role, delay, pace, hidden))
        return self.tabs[-1]

    def duplicate(self, tab: Tab) -> Tab:
        self.note(tab, "is duplicated")
        twin = Tab(self, next(self._browsers), tab.role, tab.link.delay, tab.pace, 0, tab.read_storage())
        self.tabs.append(twin)
        return twin

    def restart_server(self, seconds: float) -> None:
        self.note(None, f"restarts in {seconds:.1f} s")
        for tab in self.tabs:
            tab.link.lose(0)
        self.server.restart(seconds)
        self.restarts += 1

    def note(self, tab: Tab | None, text: str) -> None:
        self.log.append(f"{self.now:6.1f} {tab.name if tab else 'server'}: {text}")

    def step(self) -> None:
        self.server.now = round(self.now + FRAME, 3)
        self.room.tick(FRAME)
        for tab in self.tabs:
            tab.begin_frame()
        for tab in self.tabs:
            tab.finish_frame()
        for check in self.after_frame:
            check()
        for tab in self.tabs:
            tab.action, tab.has_loaded = None, False

    def run(self, seconds: float) -> None:
        for _ in range(round(seconds / FRAME)):
            self.step()

    def run_until(self, is_there: Callable[[], object], patience: float = 60) -> None:
        end = self.now + patience
        while not is_there():
            assert self.now < end, self.report("what the test waits for has not happened")
            self.step()

    def report(self, text: str) -> str:
        return "\n".join([text, *self.log[-60:]])
