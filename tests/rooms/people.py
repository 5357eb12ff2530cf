"""People in a room without a network: what each hears is kept, and a stalled one hears nothing."""

import asyncio
import json
from itertools import count
from typing import Any

from app.rooms import wire
from app.rooms.metrics import Metrics
from app.rooms.record import Record
from app.rooms.room import Room
from app.rooms.viewer import Viewer
from app.settings import Settings
from app.sim.config import ClusterConfig
from app.sim.timeline import Timeline

TOKEN = "the-driver-token"
_numbers = count(1)


def make_room(config: ClusterConfig | None = None, **settings: Any) -> Room:
    config = config or ClusterConfig(seed=3)
    chosen = Settings(**settings)
    first = Timeline(config, keep_events=chosen.max_events)
    record = Record.begin("r", {"en": "A room", "zh": "房间"}, first, TOKEN, chosen.max_branches)
    return Room(record, chosen, Metrics(), TOKEN)


class Person:
    """`stall()` is a full write buffer; `drain()` lets what waits go out."""

    viewer: Viewer

    def __init__(self, room: Room) -> None:
        self.room = room
        self.raw: list[str] = []
        self._open = asyncio.Event()
        self._open.set()

    async def send(self, text: str) -> None:
        await self._open.wait()
        self.raw.append(text)

    @property
    def heard(self) -> list[dict[str, Any]]:
        return [json.loads(text) for text in self.raw]

    def of(self, type: str) -> list[dict[str, Any]]:
        return [message for message in self.heard if message["type"] == type]

    def ask(self, request: wire.Request) -> dict[str, Any]:
        return self.room.ask(self.viewer, request)

    def say(self, text: str, at: wire.At | None = None) -> dict[str, Any]:
        return self.ask(wire.Command(1, text, at))

    def act(self, text: str) -> str:
        """Give a command as an action, and return the id with which it can be undone."""
        id = f"action {next(_numbers)}"
        self.ask(wire.Command(1, text, action=wire.Press(id, ("raft", ""))))
        return id

    def stall(self) -> None:
        self._open.clear()

    async def drain(self) -> None:
        self._open.set()
        for _ in range(10):
            await asyncio.sleep(0)

    def leave(self) -> None:
        self.room.leave(self.viewer)


def join(room: Room, drives: bool = False, resume: wire.Resume | None = None, page: str = "") -> Person:
    person = Person(room)
    hello = wire.Hello(wire.VERSION, token=TOKEN if drives else None, resume=resume, page=page)
    person.viewer = room.join(hello, "en", person.send, trusted=False)
    return person


def seqs(messages: list[dict[str, Any]]) -> list[int]:
    return [event[0] for message in messages for event in message["events"]]
