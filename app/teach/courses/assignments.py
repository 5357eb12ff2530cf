"""An assignment is a list of tasks with a date. Each task is worth one point."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from pathlib import Path
from typing import Any

import msgspec

from app.learn.tasks.attempt import Attempt
from app.learn.tasks.choices import Choices
from app.learn.tasks.question import OwnQuestion, QuestionTask
from app.learn.tasks.registry import task_named
from app.learn.tasks.task import Graded, Task
from app.sim.errors import Refused
from app.storage.database import Database
from app.teach.classes.state import DAY
from app.teach.courses.course import Course, new_id
from app.texts import LANGS

MAX_ASSIGNMENTS, MAX_TASKS = 100, 50
LATE_DAYS = 60
"""After the end of a course, until which an assignment or an extension can last."""


class MissingTask(Task):
    """Stands for a lesson or a level that the operator has taken away. Points that it gave stay."""

    def is_closed(self, earlier: Sequence[Attempt]) -> bool:
        return True

    def grade(
        self, earlier: Sequence[Attempt], secret: int, person: str, submission: object, at: int
    ) -> Graded:
        raise Refused("unknown-task", name=self.id)


class Item(msgspec.Struct, frozen=True, omit_defaults=True):
    """A task as an assignment stores it."""

    id: str
    question: OwnQuestion | None = None
    by_browser: bool = False
    """Whether only a browser can grade it."""
    choices: Choices | None = None
    """The ids of the question's choices, once an edit has made them differ from its indexes."""

    def own_task(self, is_over: bool = False) -> QuestionTask | None:
        return QuestionTask(self.id, self.question, self.choices, is_over) if self.question else None

    def describe(self, lessons: Path | None) -> dict[str, Any]:
        if own := self.own_task():
            return own.info() | {"question": self.question, "choice_ids": own.choices.ids}
        return self.task(lessons).info()

    def task(self, lessons: Path | None) -> Task:
        if own := self.own_task():
            return own
        try:
            return task_named(self.id, lessons)
        except Refused:
            return MissingTask(self.id, dict.fromkeys(LANGS, self.id), "", "")


class Assignment(msgspec.Struct, frozen=True):
    id: str
    title: str
    due: int
    items: tuple[Item, ...]
    changed: int = 0
    """When its tasks or its date last changed after students had begun."""
    opens: int = 0
    """Before this time, students don't see it and the table does not count it."""
    week: str = ""

    def item(self, id: str) -> Item:
        for item in self.items:
            if item.id == id:
                return item
        raise Refused("unknown-task", name=id[:120])

    def score(self, completed: Collection[str]) -> int:
        """Return the score of a student who has completed these tasks in it. Every table, page and learning
        platform gets its scores from here."""
        return sum(item.id in completed for item in self.items)

    def due_with(self, extension: int) -> int:
        return max(self.due, extension)

    def describe(self, lessons: Path | None) -> dict[str, Any]:
        """Return it for the teacher, with the keys of its questions."""
        tasks = [it.describe(lessons) for it in self.items]
        about = {"id": self.id, "title": self.title, "due": self.due, "changed": self.changed}
        return about | {"tasks": tasks, "opens": self.opens, "week": self.week}

    def asks_more_than(self, before: Assignment) -> bool:
        """Return whether the change from `before` can alter a score, or leaves less time."""
        return self.due < before.due or set(self.items) != set(before.items)


def latest_date(course: Course) -> int:
    return course.ends + LATE_DAYS * DAY


def check_due(course: Course, due: int, now: int) -> None:
    if due <= now:
        raise Refused("course-due-past")
    if due > latest_date(course):
        raise Refused("course-due-late", days=LATE_DAYS)


def shipped_item(id: str, lessons: Path | None) -> Item:
    return Item(id, by_browser=task_named(id, lessons).grader == "browser")


def own_item(question: OwnQuestion, before: Item | None = None, hints: Sequence[str] | None = None) -> Item:
    """Return a teacher's question, or an edit of the one `before`. It keeps its id, and so its answers,
    unless it has another type or only other choices. A new one hides its key, unless it says otherwise."""
    known = before.own_task() if before else None
    if known and question.hide_key in (None, bool(known.question.hide_key)):
        question = msgspec.structs.replace(question, hide_key=known.question.hide_key)
    elif question.hide_key is None:
        question = msgspec.structs.replace(question, hide_key=True)
    choices = (
        _edited_choices(known, question, hints) if known and known.question.ask == question.ask else None
    )
    if known is None or choices is None:
        return Item(f"question:{new_id()}", question)
    return Item(known.id, question, choices=None if choices == Choices.first(question.choices) else choices)


def _edited_choices(
    known: QuestionTask, question: OwnQuestion, hints: Sequence[str] | None
) -> Choices | None:
    """Return the choices after an edit, or None if none of the earlier ones is left. Raises Refused."""
    before, words = known.choices, question.choices
    if hints is None:
        if len(words) != len(before.offered) and not set(words) & set(known.question.choices):
            return None
        hints = before.guess_hints(words, known.question.key_index, question.key_index)
    if len(hints) != len(words):
        raise Refused("class-question-form")
    after = before.edited(words, hints)
    return None if words and not set(after.ids) & set(before.ids) else after


async def assignments_of(db: Database, course: str) -> list[Assignment]:
    """Return a course's assignments, the earliest date first."""
    rows = await db.read(
        "SELECT id, title, due, tasks, changed, opens, week FROM course_assignment WHERE course = ?"
        " ORDER BY due, title, id",
        course,
    )
    return [
        Assignment(id, title, due, msgspec.json.decode(tasks, type=tuple[Item, ...]), *rest)
        for id, title, due, tasks, *rest in rows
    ]


async def find_assignment(db: Database, course: str, id: str) -> Assignment:
    for assignment in await assignments_of(db, course):
        if assignment.id == id:
            return assignment
    raise Refused("unknown-assignment")


def store_assignment(db: Database, course: str, it: Assignment) -> int:
    return db.write(
        "INSERT INTO course_assignment SELECT id, ?, ?, ?, ?, ?, ?, ? FROM course WHERE id = ?"
        " ON CONFLICT (course, id) DO UPDATE SET"
        " title = excluded.title, due = excluded.due, tasks = excluded.tasks, changed = excluded.changed,"
        " opens = excluded.opens, week = excluded.week",
        it.id, it.title, it.due, msgspec.json.encode(it.items).decode(), it.changed,
        it.opens, it.week, course,
    )  # fmt: skip


def delete_assignment(db: Database, course: str, id: str) -> int:
    for table in ("course_attempt", "course_extension", "lti_link", "lti_mark"):
        db.write(f"DELETE FROM {table} WHERE course = ? AND assignment = ?", course, id)
    return db.write("DELETE FROM course_assignment WHERE course = ? AND id = ?", course, id)


async def extensions_of(db: Database, course: str) -> dict[tuple[str, str], int]:
    """Return the students' own dates, by student and assignment."""
    rows = await db.read("SELECT student, assignment, due FROM course_extension WHERE course = ?", course)
    return {(student, assignment): due for student, assignment, due in rows}


async def extension_of(db: Database, course: str, student: str, assignment: str) -> int:
    query = "SELECT due FROM course_extension WHERE course = ? AND student = ? AND assignment = ?"
    return max((due for (due,) in await db.read(query, course, student, assignment)), default=0)


async def last_deadline(db: Database, course: str, assignment: Assignment) -> int:
    query = "SELECT due FROM course_extension WHERE course = ? AND assignment = ?"
    return max([assignment.due, *(int(due) for (due,) in await db.read(query, course, assignment.id))])


def extend(db: Database, course: str, assignment: str, student: str, due: int) -> int:
    """Give a student another date, or with 0 the common one."""
    place = (course, student, assignment)
    number = db.write(
        "DELETE FROM course_extension WHERE course = ? AND student = ? AND assignment = ?", *place
    )
    return db.write("INSERT INTO course_extension VALUES (?, ?, ?, ?)", *place, due) if due else number
