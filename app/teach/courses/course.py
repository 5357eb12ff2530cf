"""A course in the table `course`: its title, its end, and who may manage it."""

from __future__ import annotations

import secrets
from typing import Any

import msgspec

from app.sim.errors import Refused
from app.storage.database import Database
from app.storage.digest import digest
from app.teach.classes.registry import LETTERS
from app.teach.classes.state import DAY
from app.teach.classes.wording import one_line

CODE_LENGTH = 7
"""One more than a class's code has, so that the two never collide."""
ID_LENGTH = 10
MAX_TITLE_CHARS = 80
MAX_DAYS = 700
"""From today to the end of a course, which may be the copy for next year."""
WARNING_DAYS = 30
MAX_COURSES_PER_TEACHER = 100
COLUMNS = "id, code, teacher, assistant, secret, title, ends, locked"


class Course(msgspec.Struct, frozen=True):
    id: str
    code: str
    teacher: str
    assistant: str
    """The hash of the token in the assistants' link, or ""."""
    secret: int
    """Decides every student's questions and seats, so no page may see it."""
    title: str
    ends: int
    locked: int

    def kept_until(self, days: float | None) -> int | None:
        """Return when the course is deleted, if the server keeps courses for `days` after their end."""
        return None if days is None else self.ends + round(days * DAY)

    def describe(self, now: int, days: float | None) -> dict[str, Any]:
        """Return it without its secrets. It is `expiring` from `WARNING_DAYS` before it is deleted."""
        about = {"id": self.id, "code": self.code, "title": self.title, "locked": bool(self.locked)}
        kept = self.kept_until(days)
        is_expiring = kept is not None and now > kept - WARNING_DAYS * DAY
        return about | {"ends": self.ends, "kept": kept, "expiring": is_expiring}


def new_id() -> str:
    return "".join(secrets.choice(LETTERS.lower()) for _ in range(ID_LENGTH))


def new_token() -> str:
    return secrets.token_urlsafe(18)


def read_title(typed: str) -> str:
    title = one_line(typed, MAX_TITLE_CHARS)
    if not title:
        raise Refused("course-title")
    return title


def check_end(ends: int, now: int) -> None:
    if not now - DAY < ends <= now + MAX_DAYS * DAY:
        raise Refused("course-ends", days=MAX_DAYS)


async def _where(db: Database, condition: str, *values: str | int) -> list[Course]:
    rows = await db.read(f"SELECT {COLUMNS} FROM course WHERE {condition} ORDER BY ends DESC, id", *values)
    return [Course(*row) for row in rows]


async def find_course(db: Database, id: str) -> Course:
    """Return the course. Raises Refused if there is none."""
    for course in await _where(db, "id = ?", id):
        return course
    raise Refused("unknown-course")


async def course_with_code(db: Database, code: str) -> Course | None:
    return next(iter(await _where(db, "code = ?", code)), None)


async def courses_with_ids(db: Database, ids: list[str]) -> list[Course]:
    return await _where(db, f"id IN ({', '.join('?' * len(ids))})", *ids) if ids else []


async def courses_of_teacher(db: Database, teacher: str) -> list[Course]:
    return await _where(db, "teacher = ?", teacher)


async def courses_ended_before(db: Database, time: int) -> list[Course]:
    return await _where(db, "ends < ?", time)


async def new_course(db: Database, teacher: str, title: str, ends: int) -> Course:
    """Return a course with a free code, not yet stored. Raises Refused if the teacher has too many."""
    if len(await courses_of_teacher(db, teacher)) >= MAX_COURSES_PER_TEACHER:
        raise Refused("too-many-courses", limit=MAX_COURSES_PER_TEACHER)
    while True:
        code = "".join(secrets.choice(LETTERS) for _ in range(CODE_LENGTH))
        if await course_with_code(db, code) is None:
            return Course(new_id(), code, teacher, "", secrets.randbits(63), title, ends, 0)


def add_course(db: Database, course: Course) -> int:
    values = msgspec.structs.astuple(course)
    return db.write(f"INSERT INTO course ({COLUMNS}) VALUES (?, ?, ?, ?, ?, ?, ?, ?)", *values)


def change_course(db: Database, course: Course) -> int:
    change = "UPDATE course SET title = ?, ends = ?, locked = ? WHERE id = ?"
    return db.write(change, course.title, course.ends, course.locked, course.id)


def set_assistant_token(db: Database, course: Course, token: str) -> int:
    """Replace the assistants' link. An empty token leaves none."""
    return db.write("UPDATE course SET assistant = ? WHERE id = ?", token and digest(token), course.id)
