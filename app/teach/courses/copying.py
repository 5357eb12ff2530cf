"""From a stored course to its file, and from a file to a new course. A copy takes both ways."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from datetime import timedelta
from pathlib import Path

import msgspec
from msgspec.structs import replace

from app.learn.tasks.question import read_question
from app.sim.errors import Refused
from app.storage.database import Database
from app.storage.digest import digest
from app.teach.classes.plan import Plan, ready_plans
from app.teach.classes.plans import Plans
from app.teach.classes.state import DAY
from app.teach.classes.wording import one_line
from app.teach.courses.assignments import (
    MAX_ASSIGNMENTS,
    Assignment,
    assignments_of,
    own_item,
    shipped_item,
    store_assignment,
)
from app.teach.courses.course import MAX_TITLE_CHARS, Course, add_course, new_id, new_token, read_title
from app.teach.courses.course_file import CourseFile, FileAssignment, FileColumn, FileWeek, When, in_language
from app.teach.courses.outside_marks import OutsideColumn, columns_of, store_column
from app.teach.courses.teachers import OWN_PLAN, add_item
from app.teach.courses.week_plans import plans_in
from app.teach.courses.weeks import EPOCH, MAX_READING_CHARS, WEEK_DAYS, Term, Week, store_term, term_of
from app.texts import Lang


async def file_of(db: Database, course: Course, zone: str, ahead: int) -> CourseFile:
    """Return the content of a course, without the images. Holidays belong to one year, and are left out.
    `zone` and `ahead` are for a course without weeks, which begins a week before its first deadline."""
    assignments, term = await assignments_of(db, course.id), await term_of(db, course.id)
    if term is None or not term.weeks:
        begins = min((it.opens or it.due - (WEEK_DAYS - 1) * DAY for it in assignments), default=0)
        day, _ = Term(EPOCH, zone, ahead).day_and_clock(begins)
        term = Term(EPOCH + timedelta(days=day), zone, ahead)
    plans, first_days = await plans_in(db, term.weeks), term.first_days()

    def entries(week: str) -> tuple[FileAssignment, ...]:
        return tuple(_entry(it, term, first_days.get(week, 0)) for it in assignments if it.week == week)

    def plan(name: str) -> str | dict[str, object]:
        if name in ready_plans():
            return name
        return dict(msgspec.to_builtins(plans[name])) if name in plans else ""

    weeks = tuple(
        FileWeek(it.title, plan(it.plan), entries(it.id), it.reading) for it in term.weeks if not it.holiday
    )
    columns = tuple(FileColumn(it.title, it.of) for it in await columns_of(db, course.id))
    return CourseFile(1, course.title, weeks, entries(""), columns)


def _entry(it: Assignment, term: Term, first_day: int) -> FileAssignment:
    def when(at: int) -> When:
        day, clock = term.day_and_clock(at)
        return When(day - first_day, f"{clock:%H:%M}")

    due = when(it.due)
    opens = when(it.opens) if it.opens else When(min(0, due.day - 1), "00:00")
    return FileAssignment(it.title, tuple(item.question or item.id for item in it.items), opens, due)


class Content(msgspec.Struct, frozen=True):
    """A file with its dates, ready to be stored."""

    term: Term
    assignments: list[Assignment]
    plans: dict[str, Plan]
    """By their names in the weeks."""
    columns: list[OutsideColumn]

    @property
    def ends(self) -> int:
        return max([self.term.ends, *(it.due for it in self.assignments)])


@contextmanager
def in_week(number: int) -> Iterator[None]:
    """Name the week in a refusal."""
    try:
        yield
    except Refused as refused:
        raise Refused("course-file-week", number=number, what=refused) from None


def content_of(file: CourseFile, start: Term, lang: Lang, lessons: Path | None) -> Content:
    """Return what a file becomes from the first day of `start`. Raises Refused."""
    weeks: list[Week] = []
    plans: dict[str, Plan] = {}
    assignments = _assignments(file.assignments, start, 0, "", lang, lessons)
    for index, it in enumerate(file.weeks):
        name = it.plan if isinstance(it.plan, str) else OWN_PLAN + digest(new_token())
        title = one_line(in_language(it.title, lang), MAX_TITLE_CHARS)
        reading = one_line(in_language(it.reading, lang), MAX_READING_CHARS)
        weeks.append(Week(new_id(), title, name, reading=reading))
        with in_week(index + 1):
            plans |= {name: plan} if (plan := it.read_plan()) else {}
            assignments += _assignments(it.assignments, start, WEEK_DAYS * index, weeks[-1].id, lang, lessons)
        if len(assignments) > MAX_ASSIGNMENTS:
            raise Refused("course-assignments", limit=MAX_ASSIGNMENTS)
    columns = [OutsideColumn(new_id(), read_title(in_language(it.title, lang)), it.of) for it in file.columns]
    return Content(replace(start, weeks=tuple(weeks)), assignments, plans, columns)


def _assignments(
    entries: Sequence[FileAssignment], term: Term, first_day: int, week: str, lang: Lang, lessons: Path | None
) -> list[Assignment]:
    def read(it: FileAssignment) -> Assignment:
        opens, due = (term.time_at(first_day + when.day, when.clock) for when in (it.opens, it.due))
        if opens >= due:
            raise Refused("course-opens")
        items = [
            shipped_item(task, lessons)
            if isinstance(task, str)
            else own_item(read_question(msgspec.to_builtins(task)))
            for task in dict.fromkeys(it.tasks)
        ]
        return Assignment(
            new_id(), read_title(in_language(it.title, lang)), due, tuple(items), 0, opens, week
        )

    found = []
    for number, it in enumerate(entries, 1):
        try:
            found.append(read(it))
        except Refused as refused:
            raise Refused("course-file-assignment", number=number, what=refused) from None
    return found


def store_content(db: Database, course: Course, content: Content, now: int) -> int:
    """Store a new course with all of its content, in one transaction. Its plans become the teacher's."""
    add_course(db, course)
    for name, plan in content.plans.items():
        if name.startswith(OWN_PLAN):
            Plans(db).insert(name.removeprefix(OWN_PLAN), plan)
            add_item(db, course.teacher, "plan", name.removeprefix(OWN_PLAN))
    for assignment in content.assignments:
        store_assignment(db, course.id, assignment)
    for index, column in enumerate(content.columns):
        store_column(db, course.id, column, now + index)
    return store_term(db, course.id, content.term) if content.term.weeks else db.last_write
