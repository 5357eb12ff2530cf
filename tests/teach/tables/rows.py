"""Rows of the database, written and read by hand."""

from contextlib import contextmanager

import pytest

from app.sim.errors import Refused
from app.teach.classes.keeping import ClassFacts, Keeper
from app.teach.courses.course import Course
from app.teach.courses.students import Student, add_student

COURSE = Course("c", "CODE", "t", "assistant", 2**62 + 1, "Title", 1000, 0)
OTHER = Course("d", "EDOC", "u", "", 7, "Other", 2000, 1)


def put(db, table, *added):
    for row in added:
        db.write(f"INSERT INTO {table} VALUES ({', '.join('?' * len(row))})", *row)


async def rows(db, table, columns="*"):
    """Return the sorted rows, or the values if there is only one column."""
    found = await db.read(f"SELECT {columns} FROM {table}")
    return sorted(row if len(row) > 1 else row[0] for row in found)


def add_students(db, *ids, course="c"):
    for id in ids:
        add_student(db, course, Student(id, id.title()))


def add_class(db, id, opened=1, course="", room="r", **columns):
    facts = ClassFacts(id, id.upper() + "X", room, "lead", {"en": id}, ("n1",), 9, opened, course=course)
    Keeper(db).open(facts)
    for column, value in columns.items():
        db.write(f"UPDATE class SET {column} = ? WHERE id = ?", value, id)
    return facts


@contextmanager
def refused(code):
    with pytest.raises(Refused) as caught:
        yield
    assert caught.value.code == code
