"""A course on learning platforms: the links that lead to it, who its students are there, and their scores.

A score is not stored in the queue (`lti_mark`), only that it is owed. It is computed when it is sent, so it
can't differ from the table of marks, in whatever order attempts, changes and merges were stored.
"""

from __future__ import annotations

import secrets
from collections.abc import Callable

import msgspec

from app.storage.database import Database, keep
from app.storage.digest import digest
from app.teach.courses.assignments import assignments_of, extension_of
from app.teach.courses.student_numbers import number_key
from app.teach.courses.students import (
    Student,
    check_room_for,
    mark_joined,
    student_with,
    students_of,
)

LEARNER = "course = ? AND context = ? AND learner = ?"
WITH_SALT = f"FROM lti_learner WHERE {LEARNER} AND salt = ?"


class Link(msgspec.Struct, frozen=True):
    """A link in a platform's course, which is its `context`. Both are known by hashes."""

    id: str
    context: str
    place: str
    """Where the platform takes its scores, or ""."""
    settings: str
    """A hash of what it named when it was bound."""
    course: str
    assignment: str
    """Without one, it leads to the course and gets no scores."""


class Learner(msgspec.Struct, frozen=True):
    """A student as a platform has signed it. `id` is the platform's own."""

    platform: str
    id: str
    context: str


async def bound_courses(db: Database, context: str) -> list[str]:
    return [id for (id,) in await db.read("SELECT course FROM lti_course WHERE context = ?", context)]


def bind(db: Database, context: str, course: str) -> int:
    add = "INSERT INTO lti_course SELECT ?, id FROM course WHERE id = ? ON CONFLICT DO NOTHING"
    return db.write(add, context, course)


async def find_link(db: Database, id: str) -> Link | None:
    rows = await db.read(
        "SELECT id, context, place, settings, course, assignment FROM lti_link WHERE id = ?", id
    )
    return next((Link(*row) for row in rows), None)


def store_link(db: Database, link: Link) -> int:
    """Store where a link leads, and owe it the scores so far."""
    db.write(
        "INSERT INTO lti_link SELECT ?, ?, ?, ?, id, ? FROM course WHERE id = ? ON CONFLICT (id)"
        " DO UPDATE SET context = excluded.context, place = excluded.place, settings = excluded.settings,"
        " course = excluded.course, assignment = excluded.assignment",
        link.id, link.context, link.place, link.settings, link.assignment, link.course,
    )  # fmt: skip
    db.write("DELETE FROM lti_mark WHERE link = ?", link.id)
    return _owe(db, "l.id = ?", link.id)


def delete_link(db: Database, id: str) -> int:
    db.write("DELETE FROM lti_mark WHERE link = ?", id)
    return db.write("DELETE FROM lti_link WHERE id = ?", id)


# -- students ------------------------------------------------------------------------------------------------


async def admit(
    db: Database, course: str, learner: Learner, newcomer: Student, sign: Callable[[str], str]
) -> str:
    """Return the token of the student who the learner is. At the first launch that is the roster's row with
    the number of `newcomer`, or else `newcomer`. `sign` makes a token of a salt. Raises Refused."""
    seat = (course, learner.context, learner.id)
    if not await db.read(f"SELECT 1 FROM lti_learner WHERE {LEARNER}", *seat):
        await _add_learner(db, course, learner, newcomer, sign)
    salt = await _salt(db, seat)
    if await student_with(db, course, sign(salt)) is None:  # the teacher has ended the student's links
        new = secrets.token_hex(16)
        db.write(f"UPDATE lti_learner SET salt = ? WHERE {LEARNER} AND salt = ?", new, *seat, salt)
        await keep(db, _add_key(db, seat, new, sign))
        salt = await _salt(db, seat)
    return sign(salt)


async def _salt(db: Database, seat: tuple[str, str, str]) -> str:
    return next(
        (salt for (salt,) in await db.read(f"SELECT salt FROM lti_learner WHERE {LEARNER}", *seat)), ""
    )


def _add_key(db: Database, seat: tuple[str, str, str], salt: str, sign: Callable[[str], str]) -> int:
    add = f"INSERT INTO course_key SELECT course, ?, student, 0 {WITH_SALT}"
    return db.write(add, digest(sign(salt)), *seat, salt)


async def _add_learner(
    db: Database, course: str, learner: Learner, newcomer: Student, sign: Callable[[str], str]
) -> None:
    """Add a learner. Of two first launches at once, only the one whose salt is stored adds a student."""
    seat, salt = (course, learner.context, learner.id), secrets.token_hex(16)
    student = await _known_student(db, course, learner, newcomer.number) or newcomer.id
    db.write(
        "INSERT INTO lti_learner SELECT id, ?, ?, ?, ?, ? FROM course WHERE id = ? ON CONFLICT DO NOTHING",
        learner.context, learner.id, learner.platform, student, salt, course,
    )  # fmt: skip
    if student == newcomer.id:
        add = f"INSERT INTO course_student SELECT course, ?, ?, ?, ?, ?, ?, ?, ? {WITH_SALT}"
        db.write(add, *msgspec.structs.astuple(newcomer), *seat, salt)
    mark_joined(db, course, student, newcomer.joined)
    _add_key(db, seat, salt, sign)
    await keep(db, _owe(db, "s.course = ? AND s.context = ? AND s.learner = ?", *seat))


async def _known_student(db: Database, course: str, learner: Learner, number: str) -> str:
    """Return the student who has come from another course of the platform, or the one row of the roster that
    has this number and no learner yet. Without either, raise Refused if the course is full."""
    linked = await db.read("SELECT student, platform, learner FROM lti_learner WHERE course = ?", course)
    for student, platform, id in linked:
        if (platform, id) == (learner.platform, learner.id):
            return str(student)
    students, key = await students_of(db, course), number_key(number)
    rows = [it.id for it in students if it.listed and key and number_key(it.number) == key]
    if len(rows) == 1 and rows[0] not in {student for student, *_ in linked}:
        return rows[0]
    check_room_for(len(students) + 1)
    return ""


async def learners_of(db: Database, course: str, student: str) -> list[dict[str, str]]:
    query = "SELECT DISTINCT platform, learner FROM lti_learner WHERE course = ? AND student = ?"
    return [{"platform": platform, "id": id} for platform, id in await db.read(query, course, student)]


# -- scores --------------------------------------------------------------------------------------------------


def owe_scores(db: Database, course: str, assignment: str = "", student: str = "") -> int:
    """Note that scores may have changed: in one assignment or all, of one student or all. Call it in the
    transaction that changes them."""
    given = {"l.course": course, "l.assignment": assignment, "s.student": student}
    asked = {column: value for column, value in given.items() if value}
    return _owe(db, " AND ".join(f"{column} = ?" for column in asked), *asked.values())


def _owe(db: Database, condition: str, *values: str) -> int:
    return db.write(
        "INSERT INTO lti_mark SELECT l.id, s.learner, l.course, s.student, l.assignment, s.platform, l.place,"
        " ?, 0, '', 0, 0 FROM lti_link l JOIN lti_learner s ON s.course = l.course AND s.context = l.context"
        f" WHERE l.assignment <> '' AND l.place <> '' AND {condition}"
        " ON CONFLICT (link, learner) DO UPDATE"
        " SET student = excluded.student, owed = excluded.owed, due = 0",
        secrets.token_hex(8), *values,
    )  # fmt: skip


async def mark_for(db: Database, link: str, learner: str) -> tuple[int, int, int, int] | None:
    """Return a score, its maximum, when it was reached and the student's deadline, or None if the assignment
    has not been begun."""
    rows = await db.read(
        "SELECT a.course, a.assignment, a.student, a.task, a.completes, a.at FROM lti_mark m"
        " JOIN course_attempt a ON a.course = m.course AND a.student = m.student"
        " AND a.assignment = m.assignment WHERE m.link = ? AND m.learner = ? ORDER BY a.at",
        link, learner,
    )  # fmt: skip
    if not rows:
        return None
    course, id, student, _, _, begun = rows[0]
    completed = {task: at for *_, task, completes, at in rows if completes}
    for it in await assignments_of(db, course):
        if it.id == id:
            due = it.due_with(await extension_of(db, course, student, id))
            return it.score(completed), len(it.items), max(completed.values(), default=begun), due
    return None


async def refused_marks(db: Database, link: str) -> list[dict[str, str | int]]:
    """Return whose scores a platform refuses, each with the HTTP status."""
    rows = await db.read(
        "SELECT s.name, max(m.refused) FROM lti_mark m JOIN course_student s"
        " ON s.course = m.course AND s.id = m.student WHERE m.link = ? AND m.refused > 0"
        " GROUP BY s.id, s.name ORDER BY s.name",
        link,
    )
    return [{"name": name, "status": status} for name, status in rows]
