"""All classes of a server: opening, finding by code, seats, and an end for those that are forgotten.

Only some are in memory (loaded.py), so `locate` comes before `get` and `by_code`.
"""

from __future__ import annotations

import asyncio
import contextlib
import hmac
import logging
import secrets
import unicodedata
from collections.abc import Awaitable, Callable, Iterator, Mapping, Sequence
from typing import TypeVar

from msgspec.structs import replace

from app.keep_running import LastingTask
from app.rooms.bucket import Buckets
from app.rooms.room import Room
from app.rooms.seating import Seating
from app.settings import Settings
from app.sim.errors import Refused
from app.storage.database import Database, HeldElsewhere, NotKept, Unavailable
from app.storage.digest import digest
from app.teach.classes import places
from app.teach.classes.events import LEAD, PROJECTOR, SERVER, End, Relink
from app.teach.classes.keeping import ClassFacts, ClassSummary, Home, Keeper, Role
from app.teach.classes.loaded import LoadedClasses
from app.teach.classes.nicknames import nickname
from app.teach.classes.practice.dealer import Compute, Dealer
from app.teach.classes.session import Session, wall_milliseconds
from app.texts import Lang

log = logging.getLogger("quorumscope.classes")
T = TypeVar("T")

LETTERS = "ABCDEFGHJKMNPQRSTUVWXYZ23456789"
"""None that is mistaken for another on a projector."""
CODE, ID = 6, 10
DAY, HOUR = 24 * 3_600_000, 3_600_000
FORGOTTEN = 12 * HOUR
"""Milliseconds after which a class where nobody has said anything is over."""
WRONG_AT_ONCE, WRONG_A_SECOND = 60, 0.5
"""Wrong codes from one address."""
MAX_LISTED_CLASSES = 200
TEACHER_COOKIE = "qs-teacher"
"""Begins the name of a teacher's cookie. Up to 1.4.0, it was the whole name."""
MAX_TEACHER_COOKIES = 50
MAX_COOKIE_DAYS = 399
"""Browsers keep no cookie for more than 400 days."""


def seat_cookie(id: str) -> str:
    return f"qs-seat-{id}"


def lead_cookie(id: str) -> str:
    return f"qs-lead-{id}"


def teacher_cookie(token: str) -> str:
    """Return a name for this token alone. All servers on one host get the same cookies, whatever their port
    and database, so a fixed name would let one server replace another's."""
    return f"{TEACHER_COOKIE}-{digest(token)[:10]}"


def teacher_cookies(cookies: Mapping[str, str]) -> dict[str, str]:
    """Return the teachers' tokens by their cookies' names. Some may belong to other servers."""
    return dict([it for it in cookies.items() if it[0].startswith(TEACHER_COOKIE)][-MAX_TEACHER_COOKIES:])


def assistant_cookie(course: str) -> str:
    return f"qs-assist-{course}"


def _rooms_of(session: Session) -> set[str]:
    """Return all rooms that the class has been in. A slow page can enter one that it has left meanwhile."""
    state = session.state
    return {state.room, *state.live_rooms.values(), *state.progress.rooms.values()}


class Classes(Seating):
    def __init__(
        self,
        settings: Settings,
        database: Database,
        find_room: Callable[[str], Awaitable[Room]],
        compute: Compute = asyncio.to_thread,
    ) -> None:
        self._loaded = LoadedClasses(lambda session: Dealer(session, compute, settings.lessons))
        self.sessions = self._loaded.sessions
        """The classes that are in memory."""
        self._settings = settings
        self._database = database
        self._keeper = Keeper(database)
        self._find_room = find_room
        self._loading = asyncio.Lock()
        self._guessers = Buckets(WRONG_A_SECOND, WRONG_AT_ONCE)
        self._sweeper = LastingTask("The task that ends classes", self._sweep_on)
        self._waker: asyncio.Task[None] | None = None

    async def start(self) -> None:
        """Restore the classes that are being held; their rooms wake one after the other."""
        now = wall_milliseconds()
        await self._keeper.end_unused(now - FORGOTTEN, now)
        for home in await self._keeper.running():
            with contextlib.suppress(Unavailable):  # it is tried again when somebody asks for the class
                await self._load(home)
        self._sweeper.start()
        self._waker = asyncio.create_task(self._wake())

    @property
    def is_lost(self) -> bool:
        """Whether classes no longer end, however often that is started again."""
        return self._sweeper.is_lost

    async def _wake(self) -> None:
        for session in list(self.sessions.values()):
            try:
                await self._bring_room(session)
            except Unavailable:  # it is tried again when somebody asks for the class
                continue
            except Exception:
                log.exception("The room of class %s does not come back.", session.id)

    async def _bring_room(self, session: Session) -> None:
        """Restore the room of a class that is paused, or from before the server's start, at the latest when
        somebody wants something there."""
        if session.room is None and not session.state.ended:
            with contextlib.suppress(Refused):  # forgotten meanwhile: the class goes on without
                self._make_way()
                room = await self._find_room(session.state.room)
                session.room = session.room or room
                session.begin()

    def prepare_to_stop(self) -> None:
        """Disconnect everybody without recording that they have left: it is the server that goes."""
        for session in self.sessions.values():
            session.let_go()

    async def stop(self) -> None:
        await self._sweeper.stop()
        self._loaded.stop()
        if self._waker is not None:
            self._waker.cancel()
            await asyncio.gather(self._waker, return_exceptions=True)

    async def locate(self, id: str, code: str = "") -> None:
        """Bring the class with that id or code into memory, if there is one, and its room while it is held.
        Raises HeldElsewhere where another server holds it."""
        code = self.normalise_code(code)
        session = self.sessions.get(id) if id else self._with_code(code)
        if session is None and (id or code):
            home = await (self._keeper.home_of("id", id) if id else self._keeper.home_of("code", code))
            session = home and await self._fetch(home)
        if session is not None and self.sessions.get(session.id) is session:
            self._loaded.retain(session)
            if self._needs_room(session):
                await self._bring_room(session)

    async def _load(self, home: Home) -> Session | None:
        """Read a class beside the event loop, unless it is in memory. Raises Unavailable while some of its
        writes are missing."""
        async with self._loading:
            if (session := self.sessions.get(home.id)) or (database := self._database_of(home.room)) is None:
                return session
            await database.check_complete(home.id)
            keeper = Keeper(database).of(*home)
            if (stored := await keeper.load(home.id)) is None:
                return None
            session = Session(stored.class_facts, keeper, None)
            await asyncio.to_thread(session.restore, stored)
            if self._database_of(home.room) is not database:  # another server may have changed it meanwhile
                raise HeldElsewhere("")
            self._add(session)
            return session

    # Where several servers share a database (shared.py), these are not so simple.

    async def _fetch(self, home: Home) -> Session | None:
        return await self._load(home)

    def _database_of(self, room: str) -> Database | None:
        """Return the database for the classes that began in that room, if this server may change them."""
        return self._database

    def _needs_room(self, session: Session) -> bool:
        return session.room is None

    # -- opening ---------------------------------------------------------------------------------------------

    def open(
        self,
        room: Room,
        lesson: str = "",
        title: dict[str, str] | None = None,
        token: str = "",
        plan: str = "",
    ) -> tuple[Session, str]:
        """Open a class in a room. Return the class, and the token of its private link, which nobody will see
        again: a new one, unless one is given. `plan` is the id of the stored plan that it follows. The
        caller waits for it within `discarding_on_failure`."""
        if any(s.state.room == room.id and not s.state.ended for s in self.sessions.values()):
            raise Refused("class-exists")
        if not self._make_way():
            raise Refused("too-many-classes", limit=self._settings.max_classes)
        token = token or secrets.token_urlsafe(24)
        id = "".join(secrets.choice(LETTERS.lower()) for _ in range(ID))
        nodes, seats = tuple(room.config.nodes), self._settings.max_seats
        title = title or room.record.title
        opened = ClassFacts(
            id, self._free_code(), room.id, digest(token), title, nodes, seats, wall_milliseconds(), lesson,
            plan,
        )  # fmt: skip
        keeper = Keeper(room.persistence.database if room.persistence else self._database).of(id, room.id)
        session = Session(opened, keeper, room)
        session.begin()
        self._add(session)
        keeper.open(opened)
        return session, token

    def _make_way(self) -> bool:
        return places.make_way([*self.sessions.values()], self._settings.max_classes)

    def check_share(self, holder: str) -> None:
        """Raise Refused if the classes of that address take its share of the places."""
        places.check_share([*self.sessions.values()], holder, self._settings.max_classes)

    @contextlib.contextmanager
    def discarding_on_failure(self, session: Session) -> Iterator[None]:
        """Delete a new class that cannot be stored. Nobody gets its token, and it would occupy its room."""
        try:
            yield
        except NotKept, Unavailable:
            if self.sessions.get(session.id) is session:
                self._delete(session)
                session.keeper.purge()
            raise

    def move_to_course(self, session: Session, course: str, code: str = "") -> None:
        """Make a class part of a course. A new class takes the course's `code`."""
        facts, progress = session.class_facts, session.state.progress
        session.class_facts = replace(facts, course=course, code=code or facts.code)
        session.keeper.move_to_course(session.class_facts, progress.plan.images)

    def _free_code(self) -> str:
        while True:
            code = "".join(secrets.choice(LETTERS) for _ in range(CODE))
            if self._with_code(code) is None:
                return code

    def _with_code(self, code: str) -> Session | None:
        return next((it for it in self.sessions.values() if it.class_facts.code == code), None)

    def _add(self, session: Session) -> None:
        self._loaded.retain(session)

    def check_connections(self, session: Session) -> None:
        """Raise Refused if there is no place for another page of that class. The share of its address
        counts only for the first page of a class that nobody has joined: any other class can come back."""
        if session.state.waits and not (session.has_had_page or session.state.people):
            self.check_share(session.opener)
        most = self._settings.max_connections
        if sum(len(it.links) for it in self.sessions.values()) >= most:
            raise Refused("server-full", limit=most)

    # -- finding ---------------------------------------------------------------------------------------------

    def get(self, id: str) -> Session:
        session = self.sessions.get(id)
        if session is None:
            raise Refused("unknown-class", name=id[:20])
        return session

    def dealer_of(self, session: Session) -> Dealer:
        """Return the class's dealer. Raises Refused if the class is deleted, or on another server."""
        return self._loaded.retain(self.get(session.id))

    @staticmethod
    def normalise_code(code: str) -> str:
        return "".join(unicodedata.normalize("NFKC", code).split()).upper()

    def by_code(self, code: str, address: str) -> Session:
        """Return the class with that code, until its homework closes. An address from which many wrong codes
        came may not guess on; but it always finds the class that it sits in, so that nobody is locked out by
        a neighbour. Raises Refused."""
        code = self.normalise_code(code)
        found = self._with_code(code)
        if found is not None and not found.state.is_open(wall_milliseconds()):
            found = None
        if found is not None and address in found.addresses:
            return found
        return self.guessed(found, code, address)

    def guessed(self, found: T | None, code: str, address: str) -> T:
        """Return what a code has led to. Raises Refused if nothing, or after too many wrong codes."""
        guesser = self._guessers.bucket_of(address)
        if guesser.is_empty:
            raise Refused("too-many-codes")
        if found is None:
            guesser.take()
            raise Refused("class-code", typed=code[:12])
        return found

    def join(
        self, session: Session, name: str, lang: Lang, address: str, token: str = "", vetted: bool = False
    ) -> tuple[str, str]:
        """Add a student to the class. Return the student's id, and the token that proves who it is. A
        `vetted` name comes from a roster or a learning platform."""
        session.check_storable(in_lecture=True)
        token = token or secrets.token_urlsafe(18)
        person = session.take_seat(name.strip() or nickname(lang), lang, digest(token), vetted)
        session.addresses.add(address)
        return person, token

    # -- who is who ------------------------------------------------------------------------------------------

    def is_lead_token(self, session: Session, token: str) -> bool:
        return hmac.compare_digest(digest(token), session.class_facts.lead)

    async def renew_link(self, session: Session, token: str = "") -> str:
        """Replace the token that leads the class, and return the new one; the one of before no longer leads
        it. If that cannot be stored, the old one stays, because the lead is never told the new one."""
        session.check_storable()
        token, before = token or secrets.token_urlsafe(18), session.class_facts.lead
        self._set_lead(session, digest(token))
        try:
            await session.keep()
        except NotKept, Unavailable:
            self._set_lead(session, before)
            raise
        return token

    @staticmethod
    def _set_lead(session: Session, lead: str) -> None:
        session.class_facts = replace(session.class_facts, lead=lead)
        session.keeper.renew_link(session.id, lead)

    def seat_of(self, session: Session, cookies: Mapping[str, str]) -> str:
        """Return `lead`, a student's seat, or "" for neither."""
        if self.is_lead_token(session, cookies.get(lead_cookie(session.id), "")):
            return LEAD
        return self.student_of(session, cookies)

    async def role_of(self, session: Session, cookies: Mapping[str, str]) -> Role:
        """Return as what these cookies lead the class: by its own link, a teacher's, or an assistant's."""
        if self.seat_of(session, cookies) == LEAD:
            return "teacher"
        assistant = cookies.get(assistant_cookie(session.class_facts.course), "")
        return await self._keeper.role_of(session.class_facts, teacher_cookies(cookies).values(), assistant)

    async def led_by(self, cookies: Mapping[str, str], added: Sequence[str] = ()) -> list[ClassSummary]:
        """Return the classes whose own links these cookies have, and those of `added`, the latest first."""
        ids = [name.removeprefix(lead_cookie("")) for name in cookies if name.startswith(lead_cookie(""))]
        ids = [*[id for id in ids if id.isalnum()][-MAX_LISTED_CLASSES:], *added[-MAX_LISTED_CLASSES:]]
        return [
            it
            for it in (await self._keeper.summaries(ids) if ids else [])
            if it.class_facts.id in added
            or hmac.compare_digest(digest(cookies[lead_cookie(it.class_facts.id)]), it.class_facts.lead)
        ]

    async def joined_by(self, cookies: Mapping[str, str]) -> list[ClassSummary]:
        """Return the classes for which these cookies name a seat, the latest first. Whether that seat is
        still theirs is checked when the class is opened."""
        ids = [name.removeprefix(seat_cookie("")) for name in cookies if name.startswith(seat_cookie(""))]
        ids = [id for id in ids if id.isalnum()][-MAX_LISTED_CLASSES:]
        return await self._keeper.summaries(ids) if ids else []

    def student_of(self, session: Session, cookies: Mapping[str, str]) -> str:
        return self.student_with(session, cookies.get(seat_cookie(session.id), ""))

    def student_with(self, session: Session, proof: str) -> str:
        """Return the student whose seat `PERSON.TOKEN` proves, or "" if it proves none."""
        id, _, token = proof.partition(".")
        person = session.state.people.get(id)
        if person is None:
            return ""
        holder = session.state.people[person.merged_into or id]
        seats = () if holder.removed else (person.seat, person.linked_seat)
        return holder.id if any(hmac.compare_digest(digest(token), seat) for seat in seats) else ""

    async def relink(self, session: Session, person: str) -> str:
        """Return a second proof of a student's seat. It replaces the one that this gave before."""
        token = secrets.token_urlsafe(18)
        await session.change(SERVER, Relink(person, digest(token)))
        return f"{person}.{token}"

    async def seat_in(self, room: str, cookies: Mapping[str, str], role: str) -> str:
        """Return the seat that a viewer of that room has in the class that is held there, for the role that
        the viewer plays, or "" where there is none."""
        held = (s for s in self.sessions.values() if room in _rooms_of(s) and not s.state.ended)
        session = next(held, None)
        if session is None or role not in (LEAD, "student", PROJECTOR):
            return ""
        if role == PROJECTOR:
            return PROJECTOR
        if role == "student":
            return self.student_of(session, cookies)
        return LEAD if await self.role_of(session, cookies) else ""

    # -- the end ---------------------------------------------------------------------------------------------

    async def forget(self, session: Session, purge: bool = True) -> None:
        """Delete a class. Whoever deletes many calls `Keeper.purge` once, after the last."""
        session.check_storable()
        self._delete(session)
        if purge:
            session.keeper.purge()
        await session.keep()

    def _delete(self, session: Session) -> None:
        session.end()
        self._loaded.remove(session)
        session.keeper.forget(session.id)

    async def _sweep_on(self) -> None:
        while True:
            await self.sweep(wall_milliseconds())
            await asyncio.sleep(600)

    def days(self, session: Session) -> float:
        """Return for how many days the cookies of a class last: as long as the class is kept, if they can."""
        days, state = self._settings.class_days, session.state
        if session.class_facts.course or days is None:
            return MAX_COOKIE_DAYS
        latest = (state.last_deadline - state.over) / DAY if state.ended else 0
        return max(state.home_days, latest) + days

    def kept_until(self, session: Session) -> float | None:
        """Return when the class is deleted, or None if only its lead or its course deletes it."""
        days = self._settings.class_days
        if session.class_facts.course or days is None:
            return None
        return max(session.last_used, session.state.last_deadline) + days * DAY

    def has_expired(self, session: Session, at: int) -> bool:
        until = self.kept_until(session)
        return until is not None and at > until

    async def sweep(self, at: int) -> None:
        """End the classes where nobody is any more, delete those that are older than the setting says, and
        let those leave memory that nobody asks for."""
        for session in list(self.sessions.values()):
            if not (session.links or session.state.ended) and at - session.last_used > FORGOTTEN:
                with _leaving_to_next_sweep(session.id):
                    session.say(LEAD, End())
                    session.last_used = at
        if self._settings.class_days is not None:
            with contextlib.suppress(Unavailable):  # there is another time
                await self._forget_expired(at, at - round(self._settings.class_days * DAY))
        self._loaded.release_unused(at)

    async def _forget_expired(self, at: int, since: int) -> None:
        has_deleted = False
        try:
            for id in await self._keeper.unused_since(since, since - FORGOTTEN):
                with _leaving_to_next_sweep(id):
                    has_deleted |= await self._forget_if_expired(id, at)
        finally:
            if has_deleted:
                self._keeper.purge()

    async def _forget_if_expired(self, id: str, at: int) -> bool:
        home = await self._keeper.home_of("id", id)
        session = self.sessions.get(id) or (home and await self._fetch(home))
        if session is None or session.links:
            return False
        if not self.has_expired(session, at):
            session.keeper.note_deadline(id, session.state.last_deadline)
            return False
        await self.forget(session, purge=False)
        log.warning("Class %s is deleted, as QUORUMSCOPE_CLASS_DAYS says.", id)
        return True


@contextlib.contextmanager
def _leaving_to_next_sweep(id: str) -> Iterator[None]:
    """Let no error in one class keep the others from their end."""
    try:
        yield
    except NotKept, HeldElsewhere:
        pass
    except Exception:
        log.exception("Class %s can't be ended. The others are.", id)
