"""Classes in the database: one row a class, one row a fact."""

from __future__ import annotations

import asyncio
import json
from collections.abc import Collection, Sequence
from typing import Literal, NamedTuple

import msgspec

from app.storage.database import Database
from app.storage.digest import digest
from app.storage.needed import IMAGE, LESSON, ROOM, need, release, release_images
from app.teach.classes.events import LEAD, End, GoLive, Planned, Reach
from app.teach.classes.facts import Fact, pack, unpack
from app.teach.classes.plan import LessonPart, Plan
from app.teach.classes.state import ClassState, Progress
from app.texts import LANGS

SELDOM = 10_000
"""Milliseconds between two notes that a class is used: its facts say it, too."""
COLUMNS = "id, code, room, lead, title, nodes, seats, opened, used, lesson, plan, course"
Role = Literal["teacher", "assistant", ""]
"""An assistant can lead a class, but neither delete it nor make its private link."""


class ClassFacts(msgspec.Struct, frozen=True):
    """The facts about a class that are fixed when it is opened."""

    id: str
    code: str
    room: str
    lead: str
    """The hash of the token in the private link."""
    title: dict[str, str]
    nodes: tuple[str, ...]
    seats: int
    opened: int
    lesson: str = ""
    plan: str = ""
    """The id of the stored plan that it was opened from."""
    course: str = ""
    """The course that it belongs to, and with which it is deleted. A class can be moved into one later."""

    def first_state(self) -> ClassState:
        """Return the class before its facts. Its plan is empty, or its lesson, until `Planned` brings one."""
        parts = (LessonPart(self.lesson, minutes=0),) if self.lesson else ()
        plan = Plan(1, {lang: self.title[lang] for lang in LANGS if lang in self.title}, parts, home=0)
        progress = Progress(plan, rooms={0: self.room})
        return ClassState(self.nodes, self.seats, self.room, self.lesson, progress)


class ClassSummary(msgspec.Struct, frozen=True):
    """A class in a list of classes."""

    class_facts: ClassFacts
    students: int
    ended: bool


class Home(NamedTuple):
    """A class's id, and the room in which it began."""

    id: str
    room: str


class StoredClass(msgspec.Struct, frozen=True):
    class_facts: ClassFacts
    used: int
    facts: list[Fact]


class Keeper:
    """The only one who knows the tables. Writes are numbered: see app/storage/database.py."""

    def __init__(self, database: Database) -> None:
        self._db = self._home = database
        self._last_noted: dict[str, int] = {}

    @property
    def database(self) -> Database:
        return self._db

    def of(self, id: str, room: str) -> Keeper:
        """Return the keeper of one class, which began in that room. Its writes are in one order with the
        room's, so that neither is stored past a gap in the other."""
        return Keeper(self._home.of(id, room))

    def follow(self, room: str) -> None:
        """Order the writes from now on with those of the room that the class is in, too."""
        self._db = self._home.of(room)

    def open(self, c: ClassFacts) -> int:
        need(self._db, c.id, ROOM, c.room)
        if c.lesson:
            need(self._db, c.id, LESSON, digest(c.lesson))
        values = (c.id, c.code, c.room, c.lead, json.dumps(c.title), json.dumps(c.nodes), c.seats, c.opened)
        add = f"INSERT INTO class ({COLUMNS}) VALUES ({', '.join('?' * 12)})"
        return self._db.write(add, *values, c.opened, c.lesson, c.plan, c.course)

    def add(self, id: str, number: int, fact: Fact) -> int:
        if fact.at - self._last_noted.get(id, 0) > SELDOM:
            self._last_noted[id] = fact.at
            self._db.write("UPDATE class SET used = ?, due = 0 WHERE id = ?", fact.at, id)
        match fact.event:
            case Planned(plan):
                lessons = {part.lesson for part in plan.parts if isinstance(part, LessonPart)}
                need(self._db, id, LESSON, *map(digest, sorted(lessons)))
                need(self._db, id, IMAGE, *sorted(plan.images))
            case End():
                self._db.write("UPDATE class SET ended = 1 WHERE id = ?", id)
                release_images(self._db, id)
            case Reach(room=room) | GoLive(room=room):
                self.follow(room)
                need(self._db, id, ROOM, room)
            case _:
                pass
        text = pack(fact).decode()
        return self._db.write("INSERT INTO class_fact VALUES (?, ?, ?)", id, number, text)

    def move_to_course(self, c: ClassFacts, images: set[str]) -> int:
        """Store the class's course and code. Its slides are needed from now on, also after its end."""
        need(self._db, c.id, IMAGE, *sorted(images))
        return self._db.write("UPDATE class SET course = ?, code = ? WHERE id = ?", c.course, c.code, c.id)

    async def facts_of(self, id: str) -> dict[int, Fact]:
        rows = await self._db.read("SELECT number, fact FROM class_fact WHERE class = ? ORDER BY number", id)
        return await asyncio.to_thread(lambda: {number: unpack(text.encode()) for number, text in rows})

    def overwrite(self, id: str, facts: dict[int, Fact]) -> None:
        """Replace these facts. Copies of what they said may stay in the file until `purge`."""
        for number, fact in facts.items():
            change = "UPDATE class_fact SET fact = ? WHERE class = ? AND number = ?"
            self._db.write(change, pack(fact).decode(), id, number)

    async def role_of(self, c: ClassFacts, teachers: Collection[str], assistant: str) -> Role:
        """Return what teachers' tokens, or that of a course's assistants, make somebody in the class."""
        owns = (
            f"SELECT 1 FROM teacher WHERE key IN ({', '.join('?' * len(teachers))})"
            " AND (id IN (SELECT teacher FROM course WHERE id = ?)"
            " OR id IN (SELECT teacher FROM teacher_item WHERE what = 'class' AND teacher_item.id = ?))"
        )
        if teachers and await self._home.read(owns, *map(digest, teachers), c.course, c.id):
            return "teacher"
        assists = "SELECT 1 FROM course WHERE id = ? AND assistant = ?"
        return (
            "assistant" if assistant and await self._home.read(assists, c.course, digest(assistant)) else ""
        )

    def renew_link(self, id: str, lead: str) -> int:
        return self._db.write("UPDATE class SET lead = ? WHERE id = ?", lead, id)

    def owe(self, id: str, person: str, met: int, of: int, at: int) -> int:
        """Store the score that the student's learning platform is to be sent, if the student has come from
        one: see app/teach/lti/scores.py."""
        owed = json.dumps({"met": met, "of": of, "at": at})
        return self._db.write(
            "UPDATE lti_seat SET owed = ?, due = 0 WHERE class = ? AND person = ? AND place <> ''",
            owed, id, person,
        )  # fmt: skip

    def forget(self, id: str) -> None:
        """Delete a class. Fragments of it may stay in the file until `purge`."""
        self._last_noted.pop(id, None)
        for table in ("class_fact", "class_report", "course_seat", "lti_seat", "lti_activity"):
            self._db.write(f"DELETE FROM {table} WHERE class = ?", id)
        self._db.write("DELETE FROM class WHERE id = ?", id)
        release(self._db, id)

    def purge(self) -> int:
        """Remove the fragments of what was deleted, and return the write to wait for. This takes as long as
        writing all other classes anew, so call it once for many deletions."""
        self._db.write("DELETE FROM class_erasure WHERE class NOT IN (SELECT id FROM class)")
        return self._db.purge("class", "class_fact", "lti_seat")

    async def load(self, id: str) -> StoredClass | None:
        rows = await self._db.read(f"SELECT {COLUMNS} FROM class WHERE id = ?", id)
        if not rows:
            return None
        class_facts, used = _read_row(rows[0])
        facts = list((await self.facts_of(id)).values())
        return StoredClass(class_facts, max(used, facts[-1].at if facts else 0), facts)

    async def running(self) -> list[Home]:
        """Return the classes that have not ended, the oldest first."""
        rows = await self._db.read("SELECT opened, id, room FROM class WHERE ended = 0")
        return [Home(id, room) for _, id, room in sorted(rows)]

    async def running_in(self, room: str) -> list[Home]:
        query = "SELECT id FROM class WHERE room = ? AND ended = 0 ORDER BY opened"
        return [Home(id, room) for (id,) in await self._db.read(query, room)]

    async def end_unused(self, since: int, at: int) -> None:
        """End the classes where nobody has said anything since that time, without reading their facts. Call
        this only while none is in memory."""
        count = "SELECT coalesce(max(number), 0) FROM class_fact WHERE class = class.id"
        query = f"SELECT id, room, ({count}) FROM class WHERE ended = 0 AND used < ?"
        for id, room, facts in await self._db.read(query, since):
            self.of(id, room).add(id, facts + 1, Fact(LEAD, at, End()))

    async def summaries(self, ids: Sequence[str]) -> list[ClassSummary]:
        """Return these classes, the latest first, whichever server holds them."""
        count = "(SELECT count(*) FROM class_fact WHERE class = class.id AND fact LIKE ?)"
        rows = await self._db.read(
            f"SELECT {count} - {count} - {count}, ended, {COLUMNS} FROM class"
            f" WHERE id IN ({', '.join('?' * len(ids))}) ORDER BY opened DESC",
            '["server",%,{"type":"join",%', '["lead",%,{"type":"merge",%', '["lead",%,{"type":"remove",%',
            *ids,
        )  # fmt: skip
        return [ClassSummary(_read_row(row)[0], students, ends > 0) for students, ends, *row in rows]

    def stay_with(self, home: str, room: str) -> None:
        """Keep the lease of `room` with that of `home`, the room in which the class began, so that one server
        runs both."""
        self._db.write("UPDATE leases SET home = ? WHERE room = ?", home, room)

    async def home_of(self, column: Literal["id", "code"], value: str) -> Home | None:
        """Find the latest class with this id or code."""
        query = f"SELECT id, room FROM class WHERE {column} = ? ORDER BY opened DESC LIMIT 1"
        return next((Home(*row) for row in await self._db.read(query, value)), None)

    async def unused_since(self, at: int, running_at: int) -> list[str]:
        """Return the classes outside courses that have had no fact and no known deadline since `at`. For
        those that have not ended, `running_at` counts."""
        query = "SELECT id FROM class WHERE course = '' AND used < ? AND due < ? AND (ended = 1 OR used < ?)"
        return [id for (id,) in await self._db.read(query, at, at, running_at)]

    def note_deadline(self, id: str, due: int) -> None:
        """Store the class's last deadline for `unused_since`. The next fact resets it."""
        self._last_noted.pop(id, None)
        self._db.write("UPDATE class SET due = ? WHERE id = ?", due, id)


def _read_row(row: Sequence[object]) -> tuple[ClassFacts, int]:
    """Return a row of the table `class`, and when the class was last used."""
    *first, title, nodes, seats, opened, used, lesson, plan, course = row
    plain = [*first, json.loads(str(title)), json.loads(str(nodes)), seats, opened, lesson, plan, course]
    made = msgspec.convert(dict(zip(ClassFacts.__struct_fields__, plain, strict=True)), ClassFacts)
    return made, int(str(used))
