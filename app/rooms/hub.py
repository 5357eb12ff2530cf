"""All rooms of a server, and the task that lets their time go by (the pump).

A room that nobody uses is closed and stays in the database; it comes back when somebody asks for it. Nothing
of it stays in memory.
"""

import asyncio
import contextlib
import gc
import secrets
import sys
import time
from collections.abc import Callable, Iterable, Iterator
from dataclasses import replace
from typing import Literal

from app.keep_running import LastingTask
from app.rooms.bucket import MOST, Buckets
from app.rooms.metrics import Metrics
from app.rooms.persistence import StoredBranch, forget_room
from app.rooms.record import Record
from app.rooms.recovery import RecoveredRoom, is_untouched, old_rooms, recover_room
from app.rooms.room import Room
from app.settings import Settings
from app.sim.config import ClusterConfig
from app.sim.errors import Refused
from app.sim.timeline import Timeline
from app.storage.database import Database, NotKept, Unavailable

LIVE = "live"
LETTERS = "abcdefghijkmnpqrstuvwxyz23456789"  # none that is mistaken for another on a projector
ID_LETTERS = 10
"""Enough that a new room never gets the id of a sleeping one, although the database is not asked."""
GC_THRESHOLDS = (5_000, 3, 100)
"""A collection stops all rooms, so the young generations are small. A run makes many objects and hardly a
cycle, so full collections are rare."""
TURN = 0.0005
"""Seconds after which a thread that computes lets the rooms go on. With Python's usual 5 ms, a few threads
that make pages held them up for a third of a second."""
SLICE = 0.001
"""Seconds of ticking after which others get the event loop. Most rooms only wait for their page, and a turn
of the loop after each would cost more than their ticks."""
FINE_TICK = 0.01  # seconds between two, while a real client waits for an answer
REST = 0.5  # seconds between two while no room has anybody: only what is to be kept or closed can be due
CLASS_SHARE = 0.2  # of the places for rooms, which visitors' new rooms leave free
SHIPPED_ROOMS_FACTOR = 10
"""The limit on new rooms is this many times higher for rooms made from a built-in lesson, a *Show me…*
demonstration or a standard cluster size. Such rooms are cheap to make, and a whole lecture hall may open them
at once from one IP address."""
TIDY_EVERY = 600.0
WRONG_AT_ONCE, WRONG_A_SECOND = 60, 0.5  # wrong tokens taken from one address
LONGEST_TICK = 0.25  # seconds of wall time; after a longer stop, time goes on from where it was
Budget = Literal["rooms", "shipped", "classes", "teaching"]


class Hub:
    def __init__(self, settings: Settings) -> None:
        self.settings = settings
        self.metrics = Metrics()
        self.rooms: dict[str, Room] = {}
        self.on_woken: Callable[[Room], None] = lambda room: None
        """Told of each room that comes back from its sleep."""
        self._waking: dict[str, asyncio.Task[Room]] = {}
        self._one_at_a_time = asyncio.Semaphore(1)
        self._database: Database | None = None
        self._tidied_at = 0.0
        per_minute = settings.rooms_per_minute
        self._new_rooms = Buckets(per_minute / 60, max(1, int(per_minute)))
        shipped = SHIPPED_ROOMS_FACTOR * per_minute
        self._shipped_rooms = Buckets(shipped / 60, max(1, int(shipped)))
        self._wrong_tokens = Buckets(WRONG_A_SECOND, WRONG_AT_ONCE)
        self._pump = LastingTask("The task that lets time go by in rooms", self._run)
        self._wake_up = asyncio.Event()
        self._ticked_at = 0.0

    # -- rooms -----------------------------------------------------------------------------------

    def get(self, id: str) -> Room:
        room = self.rooms.get(id)
        if room is None:
            raise Refused("unknown-room", room=id[:40])
        return room

    async def find(self, id: str) -> Room:
        """Return the room with this id, from the database if it sleeps there, once its gate is open."""
        room = await self._find_or_wake(id)
        await room.gate.wait()
        return room

    async def _find_or_wake(self, id: str) -> Room:
        if id in self.rooms or self._database is None:
            return self.get(id)
        if id not in self._waking:
            self._waking[id] = asyncio.create_task(self._wake(id))
            self._waking[id].add_done_callback(lambda task: self._end_waking(id, task))
        return await asyncio.shield(self._waking[id])

    def _end_waking(self, id: str, task: asyncio.Task[Room]) -> None:
        self._waking.pop(id, None)
        if not task.cancelled():
            task.exception()  # those who still wait are told; if all have left, it is no news for the log

    async def locate(self, id: str) -> None:
        """Raise Elsewhere if another server runs that room. Where there is one server, none does."""

    def add(
        self,
        title: dict[str, str],
        timeline: Timeline,
        *,
        id: str | None = None,
        token: str | None = None,
        playing: bool = True,
        for_visitor: bool = False,
    ) -> Room:
        """Open a new room. One `for_visitor` could also run in a browser, so it leaves places for classes."""
        self._make_way(int(self.settings.max_rooms * CLASS_SHARE) if for_visitor else 0)
        room = self.make(title, timeline, id=id, token=token)
        room.tree.current.playing = playing
        return self.open(room, {} if id is None else None, self._database_for_new(room.id))

    async def keep_new(self, room: Room) -> bool:
        """Wait until a new room is stored. Return False while the disk refuses. If this raises, nobody will
        hear of the room, so it gives up its place."""
        try:
            return await room.barrier.keep_unless_disk_refuses()
        except NotKept, Unavailable:
            self.discard(room)
            raise

    def discard(self, room: Room) -> None:
        """Close a new room whose maker was refused. It is deleted as any room that nobody uses."""
        if self.rooms.get(room.id) is room:
            self._sleep(room)

    def make(
        self, title: dict[str, str], timeline: Timeline, *, id: str | None = None, token: str | None = None
    ) -> Room:
        """Make a room that nobody can find yet. With an `id`, it is permanent."""
        token, limit = token or secrets.token_urlsafe(18), self.settings.max_branches
        record = Record.begin(id or _new_id(), title, timeline, token, limit)
        self.metrics.rooms_made += 1
        return Room(record, self.settings, self.metrics, token, permanent=id is not None)

    def open(
        self,
        room: Room,
        stored: dict[str, StoredBranch] | None = None,
        database: Database | None = None,
    ) -> Room:
        """Add a room, so that people can find it. `stored` is what that database has of it; with None, that
        is forgotten."""
        self.rooms[room.id] = room
        room.wake_pump = self._wake_up.set
        if database is not None:
            room.keep_in(database, stored)
        return room

    def timeline(self, config: ClusterConfig) -> Timeline:
        self.check_size(config)
        return Timeline(config, keep_events=self.settings.max_events)

    def check_size(self, config: ClusterConfig) -> None:
        if len(config.nodes) > self.settings.max_nodes:
            raise Refused("too-many-nodes", nodes=len(config.nodes), limit=self.settings.max_nodes)

    def check_new_room(self, address: str, budget: Budget = "rooms") -> None:
        """Refuse an address that makes more rooms a minute than it may. Each `budget` counts separately,
        because a teacher shares an address with the students."""
        buckets, factor = (
            (self._shipped_rooms, SHIPPED_ROOMS_FACTOR) if budget == "shipped" else (self._new_rooms, 1)
        )
        if not buckets.bucket_of(f"{budget} {address}").take():
            raise Refused("too-many-new-rooms", limit=int(factor * self.settings.rooms_per_minute))

    def may_drive(self, room: Room, token: str | None, address: str) -> bool:
        """Return whether that token drives that room. An address from which many wrong ones came may not try
        on; but where the right one was shown before, nobody is locked out by a neighbour."""
        if token is None:
            return False
        if self._wrong_tokens.bucket_of(address).is_empty and address not in room.audience.driver_addresses:
            raise Refused("too-many-tokens")
        if not room.record.proves(token):
            self.count_wrong_token(address)
            return False
        if len(room.audience.driver_addresses) < MOST:
            room.audience.driver_addresses.add(address)
        return True

    def count_wrong_token(self, address: str) -> None:
        """Refuse an address from which too many came."""
        if not self._wrong_tokens.bucket_of(address).take():
            raise Refused("too-many-tokens")

    def check_connections(self) -> None:
        if self.viewers >= self.settings.max_connections:
            raise Refused("server-full", limit=self.settings.max_connections)

    @property
    def is_sole_owner(self) -> bool:
        """Return whether what runs here runs nowhere else."""
        return True

    async def confirm(self) -> bool:
        """Return the same as `is_sole_owner`, but wait for a moment first if that is in doubt."""
        return True

    @property
    def viewers(self) -> int:
        return sum(len(room.audience.viewers) for room in self.rooms.values())

    # -- what outlives the server ----------------------------------------------------------------

    async def keep_in(self, database: Database) -> None:
        """Keep everything in that database from now on. What is there already sleeps; the live room comes
        back at once."""
        if not database.keeps:
            return
        self._database = database
        self._tidy()
        for room in list(self.rooms.values()):
            await self._reopen(room, database)

    async def _reopen(self, room: Room, database: Database) -> Room:
        """Open a permanent room as it was left. It begins anew if the database does not have it, has it
        with another seed, or has it untouched with another script or other options. One transaction then
        replaces it. Otherwise its branches keep their configuration, and fresh ones get today's."""
        found = await self._recover_room(room.id, database)
        if found is None or found.record.config.seed != room.config.seed:
            return self.open(room, None, database)
        stored = found.record.config
        is_outdated = (stored.script, stored.options) != (room.config.script, room.config.options)
        if is_outdated and found.stored_branches is not None and await is_untouched(database, room.id):
            return self.open(room, None, database)
        config = room.config if _machines_of(room.config) == _machines_of(stored) else stored
        record = replace(
            found.record, title=room.record.title, token_hash=room.record.token_hash, config=config
        )
        again = Room(record, self.settings, self.metrics, room.token, room.permanent)
        return self.open(again, found.stored_branches, database)

    async def _wake(self, id: str) -> Room:
        database = await self._database_of(id)
        found = None
        if database is not None:
            self._make_way()
            found = await self._recover_room(id, database)
        if found is None:
            raise Refused("unknown-room", room=id[:40])
        room = self.open(Room(found.record, self.settings, self.metrics), found.stored_branches, database)
        self.on_woken(room)
        return room

    async def _recover_room(self, id: str, database: Database) -> RecoveredRoom | None:
        """Recover a room beside the event loop, and one at a time: it is a second's work."""
        async with self._one_at_a_time:
            await database.check_complete(id)
            return await recover_room(database.of(id), id, self.settings)

    # Where several servers share a database (app/rooms/shared.py), these are not so simple.

    def _database_for_new(self, id: str) -> Database | None:
        """Return the database for a new room."""
        return self._database

    async def _database_of(self, id: str) -> Database | None:
        """Return the database for a room that sleeps there, or None if there is no such room."""
        assert self._database is not None
        await self._database.check_complete(id)
        is_stored = id != LIVE and await self._database.read("SELECT 1 FROM rooms WHERE id = ?", id)
        return self._database if is_stored else None

    async def _forget_old(self, since: float) -> None:
        assert self._database is not None
        for id in await self._old_rooms(self._database, self.rooms, since):
            if id not in self.rooms and id not in self._waking:
                forget_room(self._database.of(id), id)

    async def _old_rooms(self, database: Database, awake: Iterable[str], since: float) -> list[str]:
        return await old_rooms(database, [LIVE, *awake], since, self.settings.max_kept_rooms)

    def _sleep(self, room: Room) -> None:
        """Close a room that nobody uses. Where there is a database, it can come back."""
        room.keep()
        self._close(room)

    def _close(self, room: Room) -> None:
        room.end()
        del self.rooms[room.id]

    def _make_way(self, reserved: int = 0) -> None:
        """Make room for one more: the one that has been unused for longest sleeps, where it can come back."""
        if len(self.rooms) < self.settings.max_rooms - reserved:
            return
        idle = [room for room in self.rooms.values() if not room.active and self._may_sleep(room)]
        if self._database is None or not idle:
            raise Refused("too-many-rooms", limit=self.settings.max_rooms)
        self._sleep(min(idle, key=lambda room: room.record.last_used))

    def _tidy(self) -> None:
        """Delete the sleeping rooms that have expired, and untouched ones where there are too many."""
        self._tidied_at = time.monotonic()
        if self._database is not None:
            self._tidying = asyncio.create_task(self._try_to_forget_old())

    async def _try_to_forget_old(self) -> None:
        days = self.settings.keep_days
        with contextlib.suppress(Unavailable):  # there is another time
            await self._forget_old(0 if days is None else time.time() - days * 86_400)

    # -- time ------------------------------------------------------------------------------------

    def start(self) -> None:
        gc.set_threshold(*GC_THRESHOLDS)
        gc.collect()
        gc.freeze()  # what start-up made stays; collections need not look at it again
        sys.setswitchinterval(TURN)
        self._ticked_at = time.monotonic()
        self._pump.start()

    async def stop(self) -> None:
        await self._pump.stop()

    @property
    def healthy(self) -> bool:
        """Whether the pump is at work, which drives the rooms."""
        return self._pump.runs and time.monotonic() - self._ticked_at < 2.0

    @property
    def is_lost(self) -> bool:
        """Whether the pump stays dead, however often it is started again."""
        return self._pump.is_lost

    async def _run(self) -> None:
        period = 1 / self.settings.ticks_per_second
        due = time.monotonic() + period
        while True:
            await self._wait_for_tick(due)
            now = time.monotonic()
            fine = min(due, self._ticked_at + FINE_TICK) if self._is_waited_for() else due
            if now < fine:
                continue
            await self._tick(min(now - self._ticked_at, LONGEST_TICK), show=now >= due)
            self._ticked_at = now
            due = due if now < due else max(due + period, now)
            self.metrics.ticks += 1
            self.metrics.tick_seconds += time.monotonic() - now
            if not any(room.active for room in self.rooms.values()):
                await self._rest()
                due = self._ticked_at + period

    async def _rest(self) -> None:
        """Wait until somebody comes, but not for long. No room's time goes by meanwhile."""
        await self._wait_for_call(REST)
        self._ticked_at = time.monotonic()

    async def _wait_for_tick(self, due: float) -> None:
        """Wait until the next tick is due or an external client calls; at speed `max`, do not wait."""
        if self._leap():
            await asyncio.sleep(0)
            return
        if self._is_waited_for():
            due = min(due, self._ticked_at + FINE_TICK)
        await self._wait_for_call(max(0.0, due - time.monotonic()))

    async def _wait_for_call(self, seconds: float) -> None:
        """Wait for so long, or until a room wakes the pump."""
        self._wake_up.clear()
        with contextlib.suppress(TimeoutError):
            async with asyncio.timeout(seconds):
                await self._wake_up.wait()

    def _leap(self) -> bool:
        """Leap in time for clients that wait in a room, and return whether there was any."""
        leapt = False
        for room in self._rooms_for_clients():
            with self._contain_errors(room):
                leapt |= room.clock.leap()
        return leapt

    def _is_waited_for(self) -> bool:
        return any(room.clock.is_waited_for for room in self._rooms_for_clients())

    def _rooms_for_clients(self) -> list[Room]:
        return [room for room in self.rooms.values() if room.clock.external and not room.is_broken]

    async def _tick(self, wall_seconds: float, show: bool = True) -> None:
        began = time.monotonic()
        for room in list(self.rooms.values()):
            with self._contain_errors(room):
                self._tick_room(room, wall_seconds, show)
            if time.monotonic() - began > SLICE:
                await asyncio.sleep(0)
                began = time.monotonic()
        if time.monotonic() - self._tidied_at > TIDY_EVERY:
            self._tidy()

    def _tick_room(self, room: Room, wall_seconds: float, show: bool) -> None:
        if room.active:
            if not room.is_broken:
                room.tick(wall_seconds, show)
        elif room.persistence is not None and room.persistence.has_running_branch and not room.is_broken:
            room.keep()  # it stands, since everybody has gone
        elif self._is_abandoned(room):
            self._sleep(room)

    @contextlib.contextmanager
    def _contain_errors(self, room: Room) -> Iterator[None]:
        """Stop this room if there is an error in it, so that the others notice nothing. A broken one that
        can't even be put to sleep is dropped; the database has it as it was kept last."""
        try:
            yield
        except Exception:
            if room.is_broken and self.rooms.get(room.id) is room:
                del self.rooms[room.id]
            room.stop_broken()

    def _may_sleep(self, room: Room) -> bool:
        """Return whether the room may sleep: not the live one, nor one that a class is held in, nor any while
        its writes are refused, because it could not be woken."""
        troubled = room.persistence is not None and bool(room.persistence.database.trouble)
        return not (room.permanent or room.audience.class_driver is not None or troubled)

    def _is_abandoned(self, room: Room) -> bool:
        return time.monotonic() - room.record.last_used > self.settings.idle_minutes * 60 and self._may_sleep(
            room
        )


def _new_id() -> str:
    return "".join(secrets.choice(LETTERS) for _ in range(ID_LETTERS))


def _machines_of(config: ClusterConfig) -> object:
    """Return what all branches of one room have in common."""
    return config.services, config.nodes, config.clients
