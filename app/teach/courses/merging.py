"""What a merge of students' rows does to their stored answers, and to those in progress."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Mapping

import msgspec
from msgspec.structs import replace

from app.learn.tasks.attempt import Attempt
from app.learn.tasks.skill import Seat
from app.storage.database import Database
from app.teach.courses.attempts import Answers, Place, rows_at, store_again


def note_merge(db: Database, course: str, merged: str, target: str) -> None:
    db.write("UPDATE course_merge SET student = ? WHERE course = ? AND student = ?", target, course, merged)
    db.write(
        "INSERT INTO course_merge SELECT ?, ?, ?, coalesce(max(number) + 1, 0), ? FROM course_merge"
        " WHERE course = ? ON CONFLICT DO NOTHING",
        course, merged, target, target, course,
    )  # fmt: skip


async def was_merged(db: Database, course: str, merged: str, into: str) -> bool:
    query = "SELECT 1 FROM course_merge WHERE course = ? AND student = ? AND merged = ?"
    return bool(await db.read(query, course, into, merged))


async def former_rows(db: Database, place: Place) -> tuple[Seat, ...]:
    """Return both rows of each of the student's merges, with their attempts at the task."""
    query = "SELECT merged, target FROM course_merge WHERE course = ? AND student = ? ORDER BY number"
    merges = await db.read(query, place.course, place.student)
    answers = await rows_at(db, place) if merges else []
    authors: dict[str, set[str]] = {id: {id} for pair in merges for id in pair}
    found = []
    for merged, target in merges:
        for id in (merged, target):
            found.append(Seat(id, tuple(it for author, _, it in answers if author in authors[id])))
        authors[target] |= authors[merged]
    return tuple(found)


async def later_answers(db: Database, course: str, targets: Mapping[str, str]) -> list[tuple[str, Answers]]:
    """Return the answers to a teacher's questions that another row of the same student gave first, with their
    assignments. `targets` has the row into which each row is about to be merged."""
    rows = await db.read(
        "SELECT student, assignment, task, author, number, attempt FROM course_attempt"
        " WHERE course = ? AND task LIKE ? ORDER BY at, author",
        course, "question:%",
    )  # fmt: skip
    first: dict[tuple[str, str, str], str] = {}
    later: dict[str, Answers] = defaultdict(list)
    for student, assignment, task, author, number, text in rows:
        if first.setdefault((targets.get(student, student), assignment, task), student) != student:
            later[assignment].append((author, number, msgspec.json.decode(text, type=Attempt)))
    return list(later.items())


def supersede(db: Database, assignment: str, answers: Answers) -> None:
    """Keep the answers, without their points."""
    for author, number, attempt in answers:
        store_again(db, assignment, author, number, replace(attempt, completes=False, superseded=True))
