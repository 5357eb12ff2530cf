"""Deleting a course or one of its students, and ending a student's seats on all devices.

Only the server that holds a class can change it. So what must go from classes is noted in `class_erasure`, in
the same transaction as the rest, and each server carries out its part: at once, or within `CHECK_SECONDS`.
"""

from __future__ import annotations

import asyncio
import itertools
import logging
from contextlib import suppress

from app.settings import Settings
from app.storage.database import Database, HeldElsewhere, NotKept, keep
from app.teach.classes.erasing import erase
from app.teach.classes.keeping import Keeper
from app.teach.classes.plans import Plans
from app.teach.classes.registry import Classes
from app.teach.classes.session import Session, wall_milliseconds
from app.teach.classes.state import DAY
from app.teach.courses.course import courses_ended_before
from app.teach.courses.seats import BY_HAND, unlink
from app.teach.courses.teachers import drop_unused_teachers

log = logging.getLogger("quorumscope.courses")

CHECK_SECONDS = 10.0
CHECKS_PER_SWEEP = 360
UNLINK = "unlink:"
"""Before a person in `class_erasure`: only the proofs of the seat go."""
OF_STUDENTS = (
    "course_attempt",
    "course_extension",
    "course_key",
    "course_seat",
    "lti_learner",
    "lti_mark",
    "course_mark",
    "course_merge",
)
"""The tables with a column `student`."""
WITH_NAMES = ("course_student", "lti_learner", "lti_mark")
OF_COURSES = ("course_student", "course_assignment", "course_term", "course_column", "lti_course", "lti_link")


def drop_course(db: Database, course: str) -> None:
    """Delete the rows of a course, and note its classes for `erase_from_classes`."""
    note = "INSERT INTO class_erasure SELECT id, '' FROM class WHERE course = ? ON CONFLICT DO NOTHING"
    db.write(note, course)
    for table in (*OF_STUDENTS, *OF_COURSES):
        db.write(f"DELETE FROM {table} WHERE course = ?", course)
    db.write("DELETE FROM course WHERE id = ?", course)


async def delete_course(db: Database, classes: Classes, course: str) -> None:
    drop_course(db, course)
    await keep(db, db.purge(*WITH_NAMES))
    await erase_from_classes(db, classes)


def note_seats(db: Database, course: str, student: str, prefix: str = "") -> None:
    """Note all seats of a student for `erase_from_classes`."""
    db.write(
        "INSERT INTO class_erasure SELECT class, ? || person FROM course_seat"
        " WHERE course = ? AND student = ? AND person NOT LIKE ? ON CONFLICT DO NOTHING",
        prefix, course, student, f"{BY_HAND}%",
    )  # fmt: skip


async def delete_student(db: Database, classes: Classes, course: str, student: str) -> None:
    note_seats(db, course, student)
    for table in OF_STUDENTS:
        db.write(f"DELETE FROM {table} WHERE course = ? AND student = ?", course, student)
    db.write("DELETE FROM course_student WHERE course = ? AND id = ?", course, student)
    await keep(db, db.purge(*WITH_NAMES))
    await erase_from_classes(db, classes)


async def erase_from_classes(db: Database, classes: Classes) -> None:
    """Carry out the erasures in all classes that no other server holds."""
    has_deleted = False
    try:
        for id, person in await db.read("SELECT class, person FROM class_erasure"):
            with suppress(HeldElsewhere, NotKept):
                await classes.locate(id)
                if session := classes.sessions.get(id):
                    has_deleted |= not person.startswith(UNLINK)
                    await _carry_out(classes, session, person)
                elif await db.read("SELECT 1 FROM class WHERE id = ?", id):
                    continue
                done = "DELETE FROM class_erasure WHERE class = ? AND person = ?"
                await keep(db, db.write(done, id, person))
    finally:
        purged = Keeper(db).purge() if has_deleted else 0
    with suppress(HeldElsewhere, NotKept):  # as above: what is left stays noted, for the next round
        await keep(db, purged)


async def _carry_out(classes: Classes, session: Session, person: str) -> None:
    if person.startswith(UNLINK):
        await unlink(session, person.removeprefix(UNLINK))
    elif person:
        await erase(session, person)
    else:
        await classes.forget(session, purge=False)


async def sweep(db: Database, classes: Classes, settings: Settings, now: int) -> None:
    """Delete the courses and plans whose time the operator has limited, and the links that open nothing."""
    if settings.course_days is not None:
        for course in await courses_ended_before(db, now - round(settings.course_days * DAY)):
            await delete_course(db, classes, course.id)
            log.warning("Course %s is deleted, as QUORUMSCOPE_COURSE_DAYS says.", course.id)
    days = settings.plan_days
    if days is not None and (count := await Plans(db).forget_unopened(now - round(days * DAY))):
        log.warning("%d plans are deleted, as QUORUMSCOPE_PLAN_DAYS says.", count)
    if await db.read("SELECT 1 FROM teacher LIMIT 1"):
        await keep(db, drop_unused_teachers(db, now))


async def keep_deleting(db: Database, classes: Classes, settings: Settings) -> None:
    for check in itertools.count(1):
        await asyncio.sleep(CHECK_SECONDS)
        with suppress(HeldElsewhere, NotKept):  # the database is away: there is another time
            await erase_from_classes(db, classes)
            if check % CHECKS_PER_SWEEP == 1:
                await sweep(db, classes, settings, wall_milliseconds())
