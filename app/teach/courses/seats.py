"""The classes of a course, and which student has which seat in them."""

from __future__ import annotations

import hmac
import json
import secrets
from collections.abc import Iterable

import msgspec

from app.storage.database import Database
from app.storage.digest import digest
from app.teach.classes.events import LEAD, SERVER, End, Homework, Relink, Unlink
from app.teach.classes.registry import FORGOTTEN, Classes
from app.teach.classes.session import Session, wall_milliseconds
from app.teach.courses.course import Course
from app.teach.courses.students import Student, add_key, add_student, check_room_for, new_student
from app.texts import Lang

LEAD_AWAY_MS = 10 * 60_000
"""Once no page has led a class for this long, coming into it is no attendance."""
SALT = "salt:"
"""Begins what a seat has in place of a token's hash, once its tokens have been ended."""
BY_HAND = "~"
"""Before a student's id, it stands for the seat of somebody whom the teacher has marked as present."""


class CourseClass(msgspec.Struct, frozen=True):
    id: str
    title: dict[str, str]
    opened: int
    ended: bool
    """Also if it has been left open for longer than a class lasts, or until a later class."""


class Seat(msgspec.Struct, frozen=True):
    class_id: str
    person: str
    student: str
    attended: int

    @property
    def is_taken(self) -> bool:
        return not self.person.startswith(BY_HAND)


async def classes_of(db: Database, course: str, now: int) -> list[CourseClass]:
    query = "SELECT id, title, opened, ended, used FROM class WHERE course = ? ORDER BY opened"
    rows = await db.read(query, course)
    over = max([now - FORGOTTEN, *(opened for _, _, opened, ended, _ in rows if ended)])
    return [
        CourseClass(id, json.loads(title), opened, bool(ended) or used < over)
        for id, title, opened, ended, used in rows
    ]


async def course_of_class(db: Database, id: str) -> str:
    """Return the id of the course in which a class is held, or ""."""
    return next((course for (course,) in await db.read("SELECT course FROM class WHERE id = ?", id)), "")


def live_class(classes: Iterable[CourseClass]) -> str:
    """Return the id of the latest class that is being held, or ""."""
    return next((it.id for it in reversed(list(classes)) if not it.ended), "")


async def seats_in(db: Database, course: str) -> list[Seat]:
    rows = await db.read("SELECT class, person, student, attended FROM course_seat WHERE course = ?", course)
    return [Seat(*row) for row in rows]


async def count_present(db: Database, course: str) -> dict[str, int]:
    """Return how many students attended each class."""
    query = "SELECT class, count(DISTINCT student) FROM course_seat WHERE course = ? AND attended = 1"
    return dict(await db.read(f"{query} GROUP BY class", course))


async def seats_of(db: Database, course: str, student: str) -> list[Seat]:
    query = "SELECT class, person, student, attended FROM course_seat WHERE course = ? AND student = ?"
    return [Seat(*row) for row in await db.read(query, course, student)]


def set_attendance(db: Database, course: str, id: str, student: str, present: bool) -> int:
    """Correct whether a student was in a class, also one who had no seat there."""
    db.write(
        "INSERT INTO course_seat SELECT course, id, ?, ?, 0 FROM class WHERE id = ? AND course = ?"
        " ON CONFLICT DO NOTHING",
        BY_HAND + student, student, id, course,
    )  # fmt: skip
    change = "UPDATE course_seat SET attended = ? WHERE course = ? AND student = ? AND class = ?"
    return db.write(change, int(present), course, student, id)


def _note_seat(session: Session, person: str, student: str, attended: bool) -> None:
    session.keeper.database.write(
        "INSERT INTO course_seat VALUES (?, ?, ?, ?, ?) ON CONFLICT (class, person)"
        " DO UPDATE SET attended = 1 WHERE excluded.attended = 1",
        session.class_facts.course, session.id, person, student, int(attended),
    )  # fmt: skip


def _is_led(session: Session) -> bool:
    state = session.state
    return not state.ended and (state.leads > 0 or wall_milliseconds() - session.last_led < LEAD_AWAY_MS)


def begin_in_course(classes: Classes, session: Session, course: Course) -> None:
    """Make a new class the course's. Its work at home is the course's assignments, and earlier classes that
    were left open on this server end."""
    for other in classes.sessions.values():
        if other.class_facts.course == course.id and not (other.state.ended or other.state.leads):
            other.say(LEAD, End())
    classes.move_to_course(session, course.id, course.code)
    session.say(LEAD, Homework(0))


def take_seat(
    classes: Classes, session: Session, course: Course, student: Student, known: Iterable[Seat], lang: Lang,
    address: str,
) -> str:  # fmt: skip
    """Return the proof of a student's seat in a class of the course, which is the same on every device.
    `known` are the student's seats. Raises Refused if the class takes nobody new."""
    known = [it for it in known if it.class_id == session.id and it.is_taken]
    salts = sorted({it for seat in known if (it := session.state.people[seat.person].seat).startswith(SALT)})
    subject = "/".join([session.id, student.id, *salts])
    token = hmac.digest(str(course.secret).encode(), subject.encode(), "sha256").hex()
    person = (
        _known_seat(session, digest(token), known)
        or classes.join(session, student.name, lang, address, token, vetted=bool(student.listed))[0]
    )
    _note_seat(session, person, student.id, _is_led(session))
    return f"{person}.{token}"


def _known_seat(session: Session, key: str, known: Iterable[Seat]) -> str:
    """Return the seat that the student has already, which this key then proves, or ""."""
    people = session.state.people
    for person in people.values():
        if key in (person.seat, person.linked_seat):
            return person.id
    for seat in known:  # it was taken before the student was merged or got a new link, or the class was added
        holder = people[seat.person].merged_into or seat.person
        session.say(SERVER, Relink(holder, key))
        return holder
    return ""


async def unlink(session: Session, person: str) -> None:
    """End all proofs of a seat, and disconnect its pages. Raises NotKept."""
    await session.change(SERVER, Unlink(person, SALT + secrets.token_hex(8)))
    await session.hang_up(session.state.people[person].merged_into or person)


def adopt_class(classes: Classes, session: Session, course: Course, students: int) -> None:
    """Move a class into a course that has this number of `students`. Each seat becomes a student, whom the
    token of that seat proves. Raises Refused if they are too many."""
    people = [person for person in session.state.students if not person.removed]
    check_room_for(students + len(people))
    classes.move_to_course(session, course.id)
    db = session.keeper.database
    for person in people:
        student = new_student(person.name, joined=person.joined)
        add_student(db, course.id, student)
        _note_seat(session, person.id, student.id, not person.absent)
        devices = [session.state.people[id] for id in sorted(session.state.seats_of(person.id))]
        for key in filter(None, (key for it in devices for key in (it.seat, it.linked_seat))):
            add_key(db, course.id, student.id, key)
