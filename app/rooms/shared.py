"""Rooms of several servers that share a PostgreSQL database: each runs on one of them, which holds its lease.

A room that nobody runs is taken by the server that is asked for it. The live room is always run by one.
"""

from collections.abc import Awaitable, Callable, Iterator
from contextlib import contextmanager, suppress

from app.rooms.hub import LIVE, Hub
from app.rooms.persistence import StoredBranch, forget_room
from app.rooms.room import Room
from app.settings import Settings
from app.sim.errors import Refused
from app.storage.database import Database, HeldElsewhere, NotKept, Unavailable, keep
from app.storage.leases import ALIVE, LeasedDatabase, Leases
from app.storage.postgresql import Postgresql
from protocols.edition import LATEST

LEASED = f"SELECT room FROM leases JOIN servers ON servers.id = leases.server WHERE {ALIVE}"


class SharedHub(Hub):
    """A hub that shares a database with other servers. `find` raises Elsewhere for a room that another server
    runs."""

    def __init__(self, settings: Settings, database: Postgresql) -> None:
        super().__init__(settings)
        self.leases = Leases(
            database, LATEST, settings.lease_seconds, lambda: (len(self.rooms), self.viewers)
        )
        self.on_taken: Callable[[str], Awaitable[None]]
        """Told of each room that this server takes, before it runs,"""
        self.on_given_up: Callable[[str], None]
        """and of each that it runs no longer."""
        self.is_needed: Callable[[str], bool]
        """Whether a class that began in that room is still held: they stay together."""
        self._has_ended = False

    @property
    def is_sole_owner(self) -> bool:
        return self.leases.holds_all_leases and not self._has_ended

    async def confirm(self) -> bool:
        return not self._has_ended and await self.leases.confirm()

    async def keep_in(self, database: Database) -> None:
        self._database = database
        self._tidy()

    async def find(self, id: str) -> Room:
        if not await self.confirm():
            raise HeldElsewhere("") if self._has_ended else Unavailable()
        return await super().find(id)

    async def locate(self, id: str) -> None:
        with suppress(Refused):  # whoever comes is told so
            await self.find(id)

    def _database_for_new(self, id: str) -> Database:
        if self._has_ended:
            raise HeldElsewhere("")
        return self.leases.begin(id)

    async def _database_of(self, id: str) -> Database | None:
        """Return the database for a room that this server may run, or None if there is no such room. Raises
        Elsewhere if another server runs it."""
        if id == LIVE:
            raise HeldElsewhere(await self.leases.owner(LIVE))
        home = await self.leases.room_beside(id)
        if home:
            await self._take_room(home)
        return await self._take_room(id)

    async def _take_room(self, id: str) -> Database | None:
        if id not in self.leases.databases:
            owner = await self.leases.owner(id)
            if owner:
                raise HeldElsewhere(owner)
            assert self._database is not None
            await self._database.check_complete(id)
            self._make_way()
            held = await self.leases.claim(id)
            if held is None:
                return None
            with self._giving_back_on_failure(id):
                await self.on_taken(id)
        return self.leases.databases[id]

    @contextmanager
    def _giving_back_on_failure(self, id: str) -> Iterator[None]:
        """Give the lease back if the room or its classes cannot be read, so that the next try reads all."""
        try:
            yield
        except HeldElsewhere:
            self.leases.give_back(id)
            self.on_given_up(id)
            raise

    async def take_over_live(self, make: Callable[[], Room]) -> Room | None:
        """Take over the live room and return it, or None if another server runs it."""
        try:
            held = await self.leases.claim(LIVE, new=True)
        except HeldElsewhere:
            return None
        assert held is not None
        with self._giving_back_on_failure(LIVE):
            await self.on_taken(LIVE)
            room = await self._reopen(make(), held)
        self.on_woken(room)
        return room

    def open(
        self,
        room: Room,
        stored: dict[str, StoredBranch] | None = None,
        database: Database | None = None,
    ) -> Room:
        assert isinstance(database, LeasedDatabase)
        database.lease.on_lost = lambda: self._close(room)
        return super().open(room, stored, database)

    def _close(self, room: Room) -> None:
        """Close the room here and give up its lease. Its viewers reconnect to the server that takes it."""
        if self.rooms.get(room.id) is room:
            super()._close(room)
            room.audience.send_away()
            self.leases.give_back(room.id)
            self.on_given_up(room.id)

    async def _tick(self, wall_seconds: float, show: bool = True) -> None:
        """Advance the rooms only while this server is known to hold their leases. Otherwise they stand still,
        and their viewers are sent to reconnect elsewhere."""
        if await self.confirm():
            await super()._tick(wall_seconds, show)
            return
        for room in self.rooms.values():
            room.audience.send_away()

    def _may_sleep(self, room: Room) -> bool:
        return super()._may_sleep(room) and not self.is_needed(room.id)

    def _make_way(self, reserved: int = 0) -> None:
        """Free a place for a room. Raises Elsewhere if this server is full and another has fewer rooms."""
        try:
            super()._make_way(reserved)
        except Refused:
            if self.leases.emptiest is not None and self.leases.emptiest[1] < len(self.rooms):
                raise HeldElsewhere(self.leases.emptiest[0]) from None
            raise

    async def _forget_old(self, since: float) -> None:
        assert self._database is not None
        leased = [id for (id,) in await self._database.read(LEASED)]
        for id in await self._old_rooms(self._database, leased, since):
            try:
                held = await self.leases.claim(id)
            except HeldElsewhere:
                continue
            if held is not None:
                forget_room(held, id)
                held.write("DELETE FROM leases WHERE room = ?", id)
                self.leases.give_back(id)

    async def hand_over(self) -> None:
        """Release all rooms because this server ends: others may have them at once, as they stand."""
        if self._has_ended:
            return
        for room in list(self.rooms.values()):
            room.keep()
            self._close(room)
        self._has_ended = True
        await self.leases.stop()
        if self._database is not None:
            with suppress(NotKept, Unavailable):  # then the leases run out
                await keep(self._database, self._database.last_write)
