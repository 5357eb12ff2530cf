"""A teacher is whoever has one private link. It opens the teacher's courses, classes and plans."""

from __future__ import annotations

import json
from typing import Literal

import msgspec

from app.storage.database import Database
from app.storage.digest import digest
from app.teach.classes.state import DAY
from app.teach.courses.course import new_id

KEPT_DAYS = 800
"""For which an unused link lasts that opens no course, class or plan."""
OWN_PLAN = "~"
"""Before a plan's id, it stands for the plan's key in a browser that has the teacher's link."""
Item = Literal["class", "plan"]


class Teacher(msgspec.Struct, frozen=True):
    id: str
    saved: int = 0
    """Whether the teacher has confirmed keeping the link."""


async def teacher_with(db: Database, token: str) -> Teacher | None:
    rows = await db.read("SELECT id, saved FROM teacher WHERE key = ?", digest(token)) if token else []
    return next((Teacher(*row) for row in rows), None)


def add_teacher(db: Database, token: str, now: int) -> Teacher:
    teacher = Teacher(new_id())
    db.write("INSERT INTO teacher VALUES (?, ?, 0, ?)", teacher.id, digest(token), now)
    return teacher


def replace_token(db: Database, teacher: str, token: str) -> int:
    return db.write("UPDATE teacher SET key = ?, saved = 0 WHERE id = ?", digest(token), teacher)


def mark_saved(db: Database, teacher: str) -> int:
    return db.write("UPDATE teacher SET saved = 1 WHERE id = ?", teacher)


def mark_used(db: Database, teacher: str, now: int) -> int:
    return db.write("UPDATE teacher SET used = ? WHERE id = ? AND used < ?", now, teacher, now - DAY)


def add_item(db: Database, teacher: str, what: Item, id: str) -> int:
    return db.write("INSERT INTO teacher_item VALUES (?, ?, ?) ON CONFLICT DO NOTHING", teacher, what, id)


async def has_plan(db: Database, teacher: str, id: str) -> bool:
    query = "SELECT 1 FROM teacher_item WHERE teacher = ? AND what = 'plan' AND id = ?"
    return bool(await db.read(query, teacher, id))


async def plans_of(db: Database, teacher: str) -> dict[str, dict[str, str]]:
    """Return the titles of the teacher's plans by their ids, the one opened last first."""
    rows = await db.read(
        "SELECT id, plan FROM plan WHERE id IN"
        " (SELECT id FROM teacher_item WHERE teacher = ? AND what = 'plan') ORDER BY used DESC",
        teacher,
    )
    return {id: json.loads(plan)["title"] for id, plan in rows}


async def class_ids_of(db: Database, teacher: str) -> list[str]:
    rows = await db.read(
        "SELECT id FROM class WHERE course IN (SELECT id FROM course WHERE teacher = ?)"
        " OR id IN (SELECT id FROM teacher_item WHERE teacher = ? AND what = 'class') ORDER BY opened",
        teacher, teacher,
    )  # fmt: skip
    return [id for (id,) in rows]


async def teachers_of(db: Database, name: str) -> list[str]:
    """Return the teachers of the course or class that has this id or code."""
    rows = await db.read(
        "SELECT teacher FROM course WHERE id = ? OR code = ? OR id IN (SELECT course FROM class WHERE id = ?)"
        " UNION SELECT teacher FROM teacher_item WHERE what = 'class'"
        " AND id IN (SELECT id FROM class WHERE id = ? OR code = ?)",
        name.lower(), name.upper(), name.lower(), name.lower(), name.upper(),
    )  # fmt: skip
    return [id for (id,) in rows]


def drop_unused_teachers(db: Database, now: int) -> int:
    """Delete the entries for classes and plans that are gone, and the unused links that open nothing."""
    db.write("DELETE FROM teacher_item WHERE id NOT IN (SELECT id FROM class UNION ALL SELECT id FROM plan)")
    return db.write(
        "DELETE FROM teacher WHERE used < ?"
        " AND id NOT IN (SELECT teacher FROM course UNION ALL SELECT teacher FROM teacher_item)",
        now - KEPT_DAYS * DAY,
    )
