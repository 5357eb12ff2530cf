"""Classes of several servers that share a database (app/rooms/shared.py): each is where the room is in which
it began, and so are the others to which its plan leads."""

from __future__ import annotations

from collections.abc import Awaitable, Callable, Mapping
from contextlib import suppress

from app.rooms.room import Room
from app.settings import Settings
from app.sim.errors import Refused
from app.storage.database import Database
from app.teach.classes.keeping import Home
from app.teach.classes.practice.dealer import Compute
from app.teach.classes.registry import Classes
from app.teach.classes.session import Session


class SharedClasses(Classes):
    def __init__(
        self,
        settings: Settings,
        database: Database,
        find_room: Callable[[str], Awaitable[Room]],
        compute: Compute,
        leased: Mapping[str, Database],
    ) -> None:
        """`leased` has the database of each room whose lease this server holds."""
        super().__init__(settings, database, find_room, compute)
        self._leased = leased

    async def start(self) -> None:
        self._sweeper.start()

    async def _fetch(self, home: Home) -> Session | None:
        with suppress(Refused):  # the room was forgotten: its classes are here all the same
            await self._find_room(home.room)
        return await self._load(home)

    def _database_of(self, room: str) -> Database | None:
        return self._leased.get(room)

    def _needs_room(self, session: Session) -> bool:
        return session.is_paused

    def _add(self, session: Session) -> None:
        super()._add(session)
        keeper, home = session.keeper, session.class_facts.room
        session.on_room_change = lambda room: keeper.stay_with(home, room.id)

    # -- with their rooms --------------------------------------------------------------------------------

    async def take(self, room: str) -> None:
        """Load the classes that are held in a room which this server has from now on."""
        for home in await self._keeper.running_in(room):
            await self._load(home)

    def begin(self, room: Room) -> None:
        """Begin the classes that are held in this room, which runs now."""
        for session in self.sessions.values():
            if session.state.room == room.id and not session.state.ended:
                session.room = room
                session.begin()

    def give_up(self, room: str) -> None:
        for session in self._classes_in(room):
            session.let_go()
            self._loaded.remove(session)

    def has_class_of(self, room: str) -> bool:
        """Return whether a class that began in that room is still held, there or in another room."""
        return any(not (it.state.ended or it.is_paused) for it in self._classes_in(room))

    def _classes_in(self, room: str) -> list[Session]:
        return [session for session in self.sessions.values() if session.class_facts.room == room]
