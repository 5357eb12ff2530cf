"""Columns for marks from elsewhere, such as a paper exam. They count towards no total, and students' pages
don't show them."""

from __future__ import annotations

from collections.abc import Mapping

import msgspec

from app.sim.errors import Refused
from app.storage.database import Database

MAX_COLUMNS, MAX_POINTS = 20, 10_000
HUNDREDTHS = 100
"""Points are stored as whole hundredths."""


class OutsideColumn(msgspec.Struct, frozen=True):
    id: str
    title: str
    of: float
    marks: dict[str, float] = {}
    """By student."""


def _points(hundredths: int) -> float:
    """Return a whole number as an integer, so that no table shows "85.0"."""
    whole, rest = divmod(hundredths, HUNDREDTHS)
    return hundredths / HUNDREDTHS if rest else whole


async def columns_of(db: Database, course: str) -> list[OutsideColumn]:
    """Return a course's columns with their marks, the oldest first."""
    rows = await db.read(
        "SELECT id, title, maximum FROM course_column WHERE course = ? ORDER BY added, id", course
    )
    columns = {id: OutsideColumn(id, title, _points(maximum), {}) for id, title, maximum in rows}
    query = "SELECT column_id, student, points FROM course_mark WHERE course = ?"
    for id, student, points in await db.read(query, course) if columns else ():
        if id in columns:
            columns[id].marks[student] = _points(points)
    return list(columns.values())


async def find_column(db: Database, course: str, id: str) -> OutsideColumn:
    for column in await columns_of(db, course):
        if column.id == id:
            return column
    raise Refused("unknown-column")


def store_column(db: Database, course: str, it: OutsideColumn, now: int) -> int:
    """Store the title and the maximum."""
    return db.write(
        "INSERT INTO course_column SELECT id, ?, ?, ?, ? FROM course WHERE id = ?"
        " ON CONFLICT (course, id) DO UPDATE SET title = excluded.title, maximum = excluded.maximum",
        it.id, it.title, round(it.of * HUNDREDTHS), now, course,
    )  # fmt: skip


def store_marks(db: Database, course: str, column: str, marks: Mapping[str, float | None]) -> None:
    """Set these students' marks. None removes one."""
    for student, points in marks.items():
        place = (course, student, column)
        db.write("DELETE FROM course_mark WHERE course = ? AND student = ? AND column_id = ?", *place)
        if points is not None:
            db.write(
                "INSERT INTO course_mark SELECT s.course, s.id, c.id, ? FROM course_student s"
                " JOIN course_column c ON c.course = s.course WHERE s.course = ? AND s.id = ? AND c.id = ?"
                " ON CONFLICT (course, student, column_id) DO UPDATE SET points = excluded.points",
                round(points * HUNDREDTHS), *place,
            )  # fmt: skip


def merge_marks(db: Database, course: str, other: str, into: str) -> None:
    """Give `into` the marks of `other` in the columns in which it has none."""
    db.write(
        "INSERT INTO course_mark SELECT course, ?, column_id, points FROM course_mark"
        " WHERE course = ? AND student = ? ON CONFLICT DO NOTHING",
        into, course, other,
    )  # fmt: skip
    db.write("DELETE FROM course_mark WHERE course = ? AND student = ?", course, other)


def delete_column(db: Database, course: str, id: str) -> int:
    db.write("DELETE FROM course_mark WHERE course = ? AND column_id = ?", course, id)
    return db.write("DELETE FROM course_column WHERE course = ? AND id = ?", course, id)
