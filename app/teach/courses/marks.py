"""The table of marks: students by assignments, with attendance. The page and all downloads show this one."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Sequence
from typing import Any

import msgspec

from app.storage.database import Database
from app.teach.courses.assignments import Assignment, assignments_of, extensions_of
from app.teach.courses.outside_marks import OutsideColumn, columns_of
from app.teach.courses.seats import CourseClass, Seat, classes_of, seats_in
from app.teach.courses.students import Match, Student, matches_among, students_of

ABSENCES = 2
"""A student who has missed this many of the latest classes is behind."""

Standing = tuple[str, str, str, int, int, int]
"""A student at a task: student, assignment, task, whether it is complete, the first and the last attempt."""


class Records(msgspec.Struct, frozen=True):
    """What is stored of a course's students."""

    students: list[Student]
    assignments: list[Assignment]
    extensions: dict[tuple[str, str], int]
    classes: list[CourseClass]
    seats: list[Seat]
    standings: list[Standing]
    outside: list[OutsideColumn] = []


class Column(msgspec.Struct, frozen=True):
    id: str
    title: str
    due: int
    of: int
    browser: int
    """How many of its tasks only a browser has graded."""


class Row(Student, frozen=True, kw_only=True):
    scores: list[int | None]
    """By assignment; None if it has not been begun."""
    dues: dict[str, int]
    score: int
    of: int
    missed: int
    """Tasks that are not done, of assignments that are past the student's date."""
    attended: list[bool]
    behind: bool
    last: int
    """When the student last answered or came to a class."""

    def is_past(self, assignment: Column, now: int) -> bool:
        return max(assignment.due, self.dues.get(assignment.id, 0)) < now

    def exported_scores(self, assignments: Sequence[Column], now: int) -> list[int | None]:
        """Return `scores` without the zeros of work that is not due yet, which would be read as failed."""
        work = zip(assignments, self.scores, strict=True)
        return [score if score or self.is_past(it, now) else None for it, score in work]


class Marks(msgspec.Struct, frozen=True):
    assignments: list[Column]
    classes: list[CourseClass]
    students: list[Row]
    outside: list[OutsideColumn] = []


async def records_of(db: Database, course: str, now: int) -> Records:
    standings: list[Any] = await db.read(
        "SELECT student, assignment, task, max(completes), min(at), max(at) FROM course_attempt"
        " WHERE course = ? GROUP BY student, assignment, task",
        course,
    )
    return Records(
        await students_of(db, course), await assignments_of(db, course), await extensions_of(db, course),
        await classes_of(db, course, now), await seats_in(db, course), standings,
        await columns_of(db, course),
    )  # fmt: skip


def marks_of(records: Records, now: int) -> Marks:
    """Return the table. A class to which nobody came has no column, nor has an assignment that has not
    opened."""
    records = msgspec.structs.replace(
        records, assignments=[it for it in records.assignments if it.opens <= now]
    )
    scores = _scores(records)
    attended = {(seat.student, seat.class_id) for seat in records.seats if seat.attended}
    held = {id for _, id in attended}
    classes = [it for it in records.classes if it.id in held]
    matches = matches_among(records.students)
    usual = _done_by_most(records.assignments, scores, matches)
    active = _last_attempts(records.standings)
    rows = []
    for student in records.students:
        dues = {
            it.id: due for it in records.assignments if (due := records.extensions.get((student.id, it.id)))
        }
        present = [(student.id, it.id) in attended for it in classes]
        work = list(zip(records.assignments, scores[student.id], strict=True))
        past = [(it, score) for it, score in work if it.due_with(dues.get(it.id, 0)) < now]
        early = [(it, score) for it, score in work if it.id in usual and it.id not in dues and it.due >= now]
        came = [it.opened for it, was_there in zip(classes, present, strict=True) if was_there]
        rows.append(
            Row(
                *msgspec.structs.astuple(student), scores=scores[student.id], dues=dues, score=_points(work),
                of=_maximum(work), missed=_maximum(past) - _points(past), attended=present,
                behind=2 * _points(past + early) < _maximum(past + early) or _is_absent(classes, present),
                last=max([active.get(student.id, 0), *came]),
            )
        )  # fmt: skip
    return Marks(
        list(map(_column, records.assignments)), classes, _behind_once(rows, matches), records.outside
    )


def _behind_once(rows: Sequence[Row], matches: Sequence[Match]) -> list[Row]:
    """Mark a student with several rows as behind only if all of them are, in the one with most work."""
    into = {it.student: it.into for it in matches}
    people: dict[str, list[Row]] = defaultdict(list)
    for row in rows:
        people[into.get(row.id, row.id)].append(row)
    behind = {
        max(own, key=lambda it: (it.score, it.last, it.joined)).id
        for own in people.values()
        if all(it.behind for it in own)
    }
    return [msgspec.structs.replace(it, behind=it.id in behind) for it in rows]


def _column(it: Assignment) -> Column:
    return Column(it.id, it.title, it.due, len(it.items), sum(item.by_browser for item in it.items))


def _scores(records: Records) -> dict[str, list[int | None]]:
    completed: dict[tuple[str, str], list[str]] = defaultdict(list)
    for student, assignment, task, is_complete, _, _ in records.standings:
        tasks = completed[student, assignment]
        if is_complete:
            tasks.append(task)
    return {
        student.id: [
            it.score(completed[student.id, it.id]) if (student.id, it.id) in completed else None
            for it in records.assignments
        ]
        for student in records.students
    }


def _done_by_most(
    assignments: Sequence[Assignment], scores: dict[str, list[int | None]], matches: Sequence[Match]
) -> set[str]:
    """Return the assignments of which more than half of the students have done at least half."""
    counts = Counter(
        it.id
        for row in scores.values()
        for it, score in zip(assignments, row, strict=True)
        if 2 * (score or 0) >= len(it.items)
    )
    return {id for id, count in counts.items() if 2 * count > len(scores) - len(matches)}


def _last_attempts(standings: Sequence[Standing]) -> dict[str, int]:
    last: dict[str, int] = {}
    for student, *_, at in standings:
        last[student] = max(at, last.get(student, 0))
    return last


def _points(work: Sequence[tuple[Assignment, int | None]]) -> int:
    return sum(score or 0 for _, score in work)


def _maximum(work: Sequence[tuple[Assignment, int | None]]) -> int:
    return sum(len(it.items) for it, _ in work)


def _is_absent(classes: Sequence[CourseClass], present: Sequence[bool]) -> bool:
    """Return whether the student has missed the latest classes, and is not in one now."""
    ended = [was_there for it, was_there in zip(classes, present, strict=True) if it.ended or was_there]
    return len(ended) >= ABSENCES and not any(ended[-ABSENCES:])
