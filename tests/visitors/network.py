"""A server with one room, and the way between it and a page. Both run on simulated time, in wall seconds."""

from __future__ import annotations

import asyncio
from collections import deque
from collections.abc import Callable
from functools import partial
from pathlib import Path
from random import Random
from tempfile import TemporaryDirectory
from typing import Any, cast

from app.rooms import wire
from app.rooms.metrics import Metrics
from app.rooms.recovery import RecoveredRoom, recover_room
from app.rooms.room import Room
from app.rooms.viewer import Viewer
from app.server.errors import body_of
from app.sim.errors import Refused
from app.sim.trace import encode
from app.storage.database import Database
from app.storage.sqlite import Sqlite
from tests.visitors.visitors import answer, chunk_at

Packet = tuple[int, str, str | None]
"""The id of a socket or a request, what happens on it, and a text."""
PRESSES = wire.Command | wire.Undo | wire.StartOver | wire.Return | wire.Fork | wire.Arrange


class Server:
    """It keeps the room's writes in a list, and carries them out only when a restart reads the database."""

    def __init__(self, room: Room) -> None:
        self.room = room
        self.now = 0.0
        self.down_until = 0.0
        self._writes: list[tuple[Any, ...]] = []
        self.last_write, self.last_settled_write = 0, 0
        room.keep_in(cast(Database, self))

    def of(self, _room: str) -> Server:
        return self

    def listen(self, _on_settled: Callable[[], None]) -> None:
        """Do nothing: no write is ever waited for."""

    def is_stored(self, _write: int) -> bool:
        return True

    def write(self, sql: str, *values: Any) -> int:
        self._writes.append((sql, *values))
        return 0

    def restart(self, seconds: float) -> None:
        """Be killed, and come back after so long, as the hub opens a stored room."""
        old = self.room
        with TemporaryDirectory() as folder:
            found = asyncio.run(self._recover(Path(folder) / "rooms.db"))
        assert found
        assert found.stored_branches is not None
        self.room = Room(found.record, old.settings, Metrics(), permanent=old.permanent)
        self.down_until = self.now + seconds
        self.room.keep_in(cast(Database, self), found.stored_branches)
        self.room.audience.set_class_driver(old.audience.class_driver)

    async def _recover(self, path: Path) -> RecoveredRoom | None:
        database = Sqlite(str(path))
        await database.open()
        try:
            for write in self._writes:
                database.write(*write)
            await database.wait_until_settled(database.last_write)
            return await recover_room(database, self.room.id, self.room.settings)
        finally:
            await database.close()


class Link:
    """Packets keep their order, and each takes between half of `delay` and all of it."""

    def __init__(self, server: Server, seat: str, delay: float, rng: Random) -> None:
        self.server, self.seat, self.delay, self._rng = server, seat, delay, rng
        self.down_until = self.stalled_until = self.imports_fail_until = 0.0
        self._breaks_for = self.refuses_until = 0.0
        """Until then, the server refuses all messages for coming too fast."""
        self.on_answer: Callable[[wire.Request, str], None] = lambda request, text: None
        self.on_request: list[Callable[[wire.Request, Callable[[], str]], str]] = []
        """Each is given a request, and a function that lets the room answer it."""
        self.viewer: Viewer | None = None
        """The latest one."""
        self._up: deque[tuple[float, Packet]] = deque()
        self._down: deque[tuple[float, Packet]] = deque()
        self._sockets: dict[int, Viewer | None] = {}
        self._orphans: list[tuple[float, Room, Viewer]] = []
        """Viewers whose connection is lost, and when the server will notice."""

    @property
    def is_down(self) -> bool:
        return self.server.now < max(self.down_until, self.server.down_until)

    @property
    def is_stalled(self) -> bool:
        return self.server.now < self.stalled_until

    @property
    def has_requests(self) -> bool:
        return any('"ping"' not in (text or "") for _, (_, _, text) in self._up)

    def lose(self, seconds: float, unnoticed: float = 0) -> None:
        """Lose all that is on its way. The page learns of it at once, and the server after `unnoticed`."""
        now = self.server.now
        self.down_until, self.stalled_until = max(self.down_until, now + seconds), 0
        ids = {*self._sockets, *(packet[0] for _, packet in self._up + self._down)}
        self._orphans += [(now + unnoticed, self.server.room, it) for it in self._sockets.values() if it]
        self._up, self._down = deque(), deque((now, (id, "close", None)) for id in sorted(ids))
        self._sockets = {}

    def lose_next_answer(self, seconds: float) -> None:
        """Break just after the room has executed the next press."""

        def around(request: wire.Request, respond: Callable[[], str]) -> str:
            if isinstance(request, PRESSES):
                self.on_request.remove(around)
                self._breaks_for = seconds
            return respond()

        self.on_request.append(around)

    def unload(self) -> None:
        """Close the sockets of a page that is left."""
        for id in {*self._sockets, *(id for _, (id, what, _) in self._up if what == "open")}:
            self.send((id, "close", None))

    def send(self, packet: Packet) -> None:
        self._up.append((self._arrival(), packet))

    def exchange(self) -> list[Packet]:
        """Let the server handle what has reached it. Return what has reached the page."""
        now = self.server.now
        for orphan in [it for it in self._orphans if it[0] <= now]:
            self._orphans.remove(orphan)
            if orphan[1] is self.server.room:
                self.server.room.leave(orphan[2])
        for packet in self._due(self._up):
            self._handle(*packet)
        if self._breaks_for:
            self.lose(self._breaks_for)
            self._breaks_for = 0.0
        return self._due(self._down)

    def _arrival(self) -> float:
        return self.server.now + self.delay * self._rng.uniform(0.5, 1)

    def _due(self, queue: deque[tuple[float, Packet]]) -> list[Packet]:
        due = []
        while queue and queue[0][0] <= self.server.now and not self.is_stalled:
            due.append(queue.popleft()[1])
        return due

    def _reply(self, id: int, what: str, text: str | None = None) -> None:
        self._down.append((self._arrival(), (id, what, text)))

    def _handle(self, id: int, what: str, text: str | None) -> None:
        if self.is_down:
            self._reply(id, "close")
        elif what == "get":
            self._get(id, text or "")
        elif what == "open":
            self._sockets[id] = None
            self._reply(id, "open")
        elif what == "close":
            if viewer := self._sockets.pop(id, None):
                self.server.room.leave(viewer)
        elif id in self._sockets and wire.id_of(text or "") == "ping":  # the socket answers it, not the room
            self._reply(id, "message", wire.message("ok", id="ping"))
        elif id in self._sockets:
            self._hear(id, wire.decode(text or ""))

    def _get(self, id: int, url: str) -> None:
        if url == "player" and self.server.now < self.imports_fail_until:
            return self._reply(id, "close")
        try:
            body = chunk_at(self.server.room, url) if "/history?" in url else []
        except Refused:
            return self._reply(id, "close")
        return self._reply(id, "message", encode(body).decode())

    def _hear(self, id: int, request: wire.Hello | wire.Request) -> None:
        async def send(text: str) -> None:
            if id in self._sockets:
                self._reply(id, "message", text)

        room = self.server.room
        if isinstance(request, wire.Hello):
            self._sockets[id] = self.viewer = room.join(request, "en", send, False, self.seat)
        elif self.server.now < self.refuses_until:
            refusal = body_of(Refused("too-fast", rate="20"), "en")
            self._reply(id, "message", wire.message("refused", id=request.id, **refusal))
        elif viewer := self._sockets[id]:
            respond: Callable[[], str] = partial(answer, room, viewer, request)
            for around in list(self.on_request):
                respond = partial(around, request, respond)
            text = respond()
            self._reply(id, "message", text)
            self.on_answer(request, text)
