"""Classes of several servers that share a database (app/rooms/shared.py): each is where the room is in which
it began, and so are the others to which its plan leads."""

from __future__ import annotations

from contextlib import suppress

from app.rooms.room import Room
from app.sim.errors import Refused
from app.storage.database import Database, HeldElsewhere, NotKept
from app.teach.classes.keeping import Keeper
from app.teach.classes.registry import DAY, FORGOTTEN, Classes
from app.teach.classes.session import Session


class SharedClasses(Classes):
    async def start(self) -> None:
        self._sweeper.start()

    async def locate(self, id: str, code: str = "") -> None:
        """Find the class with that id or code. Raises Elsewhere where another server holds it."""
        code = self.normalise_code(code)
        if (session := self.sessions.get(id)) and session.is_paused:
            await self._bring_room(session)
        if id in self.sessions or (code and code in self._codes):
            return
        room = await self._keeper.room_of("id", id) if id else await self._keeper.room_of("code", code)
        if room:
            with suppress(Refused):  # the room was forgotten: its classes are here all the same
                await self._find_room(room)

    def _keeper_for(self, room: Room) -> Keeper:
        return Keeper(room.persistence.database) if room.persistence else super()._keeper_for(room)

    def _add(self, session: Session) -> None:
        super()._add(session)
        session.on_room_change = lambda room: session.keeper.stay_with(session.class_facts.room, room.id)

    # -- with their rooms --------------------------------------------------------------------------------

    async def take(self, room: str, database: Database) -> None:
        """Load the classes of a room that this server has from now on."""
        keeper = Keeper(database)
        for kept in await keeper.load_of("room", room):
            session = Session(kept.class_facts, keeper.of(room), None)
            session.restore(kept)
            self._add(session)

    def begin(self, room: Room) -> None:
        """Begin the classes that are held in this room, which runs now."""
        for session in self.sessions.values():
            if session.state.room == room.id and not session.state.ended:
                session.room = room
                session.begin()

    def give_up(self, room: str) -> None:
        for session in self._classes_in(room):
            session.let_go()
            self._remove(session)

    def has_class_of(self, room: str) -> bool:
        """Return whether a class that began in that room is still held, there or in another room."""
        return any(not (it.state.ended or it.is_paused) for it in self._classes_in(room))

    def _classes_in(self, room: str) -> list[Session]:
        return [session for session in self.sessions.values() if session.class_facts.room == room]

    # -- the end -----------------------------------------------------------------------------------------

    async def sweep(self, at: int) -> None:
        if self._settings.class_days is not None:
            await self._forget_unheld(at, self._settings.class_days)
        await super().sweep(at)

    async def _forget_unheld(self, at: int, days: float) -> None:
        """Delete the expired classes whose room no server runs."""
        old = at - round(days * DAY) - FORGOTTEN
        try:
            unused = await self._keeper.unused_since(old)
        except HeldElsewhere:  # the database is away: there is another time
            return
        for room in unused:
            with suppress(Refused, HeldElsewhere):
                await self._find_room(room)
            for session in self._classes_in(room):
                if self.has_expired(session, at - FORGOTTEN) and not session.links:
                    with suppress(NotKept, HeldElsewhere):
                        await self._forget_expired(session)
