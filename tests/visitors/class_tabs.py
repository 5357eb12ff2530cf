"""A class on a lesson, with the real code of its server and of its pages, on simulated time."""

from __future__ import annotations

import asyncio
import json
from random import Random
from types import SimpleNamespace
from typing import NamedTuple

from app.rooms import wire
from app.server.errors import body_of
from app.sim.describe import describe_services
from app.sim.errors import Refused
from app.teach.classes.facts import pack, unpack
from app.teach.classes.keeping import ClassFacts, StoredClass
from app.teach.classes.session import Session
from app.teach.lecture.conductor import Conductor
from app.teach.web.class_socket import ClassVisit
from tests.rooms.people import make_room
from tests.teach.classes.lecture_world import SHELF
from tests.visitors.network import Link, Server
from tests.visitors.visitors import FRAME

QUIET_SECONDS = 1.5
"""Longer than a message and its answer take."""
PATIENCE_SECONDS = 60


class ClassServer(Server):
    """It is also the class's keeper."""

    def __init__(self, lesson, runner):
        super().__init__(make_room(SHELF.lesson(lesson).config))
        self.room.tree.current.playing = False
        self.run, self.lesson, self._facts = runner.run, lesson, []
        self.database = SimpleNamespace(
            trouble="", last_write=0, wait_until_settled=lambda _: asyncio.sleep(0, True)
        )
        self._open_class()

    def add(self, _id, number, fact):
        self._facts.append(pack(fact))
        return number

    def follow(self, _room):
        pass

    def restart(self, seconds):
        super().restart(seconds)
        self._open_class()

    def _open_class(self):
        opened = ClassFacts(
            "c", "CODE", self.room.id, "", {}, tuple(self.room.config.nodes), 9, 0, self.lesson
        )
        self.session = Session(opened, self, self.room)
        self.session.restore(StoredClass(opened, 0, [unpack(it) for it in self._facts]))
        hub = SimpleNamespace(find=lambda _: asyncio.sleep(0, self.room))
        self.conductor = Conductor(self.session, None, hub, SHELF, "en")
        self.run(self.conductor.lecture())


class ClassLink(Link):
    """A socket whose hello names a role is the class's."""

    def __init__(self, *arguments):
        super().__init__(*arguments)
        self._visits = {}

    def exchange(self):
        for id in self._visits.keys() - self._sockets.keys():
            self._visits.pop(id).leave()
        return super().exchange()

    def _handle(self, id, what, text):
        message = json.loads(text) if what == "message" and id in self._sockets else {}
        if "role" in message:
            self.server.run(self._enter(id))
        elif message and id in self._visits and message["type"] != "ping":
            try:
                answer = self.server.run(self._visits[id].answer(text))
            except Refused as refused:
                answer = wire.message("refused", id=message["id"], **body_of(refused, "en"))
            self._reply(id, "message", answer)
        else:
            super()._handle(id, what, text)

    async def _enter(self, id):
        async def send(text):
            self._reply(id, "message", text)

        session = self.server.session
        self._visits[id] = ClassVisit(
            session, session.enter(self.seat, "en", send), "teacher", self.server.conductor
        )


class Sight(NamedTuple):
    screen: str
    is_detour: bool
    question: str
    beat: str


class ClassTab:
    """`label` says what the next press does, and `sight` is None while the page is not connected."""

    def __init__(self, world, name, seat, browser):
        self.world, self.name, self._browser = world, name, browser
        self.link = ClassLink(world.server, seat, world.rng.choice((0, 0.15, 0.4)), world.rng)
        self.role = seat if seat in ("lead", "projector") else "student"
        self.sight, self.label, self.time = None, "", 0
        self.reload()

    def reload(self):
        config, lesson = self.world.server.room.config, self.world.server.lesson
        self.world.note(f"{self.name} loads")
        self.link.unload()
        page = {"services": describe_services(config), "config": {"speed": config.speed}, "lesson": lesson}
        self.draw(load=page | {"show": config.services[0], "seat": self.role})

    def lose_connection(self):
        self.world.note(f"{self.name} loses its connection")
        self.link.lose(1)

    def do(self, *action):
        self.world.note(f"{self.name}: {action}")
        self.draw(act=action)

    def draw(self, **frame):
        drawn = self._browser.draw(**frame)
        self.world.require(not drawn["errors"], f"{self.name} has thrown {drawn['errors']}")
        for id, what, *text in drawn["sent"]:
            self.link.send((id, what, text[0] if text else None))
        sight = drawn["sight"] and Sight(**drawn["sight"])
        if (sight, drawn["label"]) != (self.sight, self.label) or drawn["notices"]:
            self.world.note(
                f"    {self.name} {sight and tuple(sight)} {drawn['label']} {drawn['notices'] or ''}"
            )
        if not sight or drawn["time"] != self.time:
            self.world.changed_at = self.world.server.now
        self.sight, self.label, self.time = sight, drawn["label"], drawn["time"]


class ClassWorld:
    """Two devices of the teacher's, and a wall."""

    def __init__(self, lesson, seed, runner, browsers):
        self.server, self.rng = ClassServer(lesson, runner), Random(f"{lesson} {seed}")
        self.log, self.changed_at = [], 0
        seats = {"desk": "lead", "tablet": "lead", "wall": "projector"}
        self.tabs = [
            ClassTab(self, *it, browser) for it, browser in zip(seats.items(), browsers, strict=True)
        ]
        self.desk, self.tablet, self.wall = self.tabs

    def add_phone(self, browser):
        seat = self.server.session.take_seat("Ada", "en", "")
        self.tabs.append(ClassTab(self, "phone", seat, browser))
        return self.tabs[-1]

    def restart(self):
        self.note("the server restarts")
        for tab in self.tabs:
            tab.link.lose(0)
        self.server.restart(0.3)

    def step(self):
        self.server.now = round(self.server.now + FRAME, 3)
        self.server.room.tick(FRAME)
        for tab in self.tabs:
            tab.draw(heard=tab.link.exchange(), ms=FRAME * 1000)

    def settle(self):
        """Run until nothing moves any more."""
        end = self.server.now + PATIENCE_SECONDS
        while self.server.now < self.changed_at + QUIET_SECONDS:
            self.require(self.server.now < end, "the pages do not come to rest")
            self.step()

    def note(self, text):
        self.changed_at = self.server.now
        self.log.append(f"{self.server.now:6.1f} {text}")

    def require(self, holds, text):
        if not holds:
            raise AssertionError("\n".join([text, *self.log[-24:]]))
