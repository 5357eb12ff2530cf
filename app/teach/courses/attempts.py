"""The attempts of a course's students, in the table `course_attempt`."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Sequence
from typing import NamedTuple

import msgspec

from app.learn.tasks.attempt import Attempt
from app.learn.tasks.question import QuestionTask
from app.sim.errors import Refused
from app.storage.database import Database
from app.teach.courses.signs import signs_of

MAX_ATTEMPTS_PER_STUDENT = 10_000
PLACE = "course = ? AND student = ? AND assignment = ? AND task = ?"
_decoder = msgspec.json.Decoder(Attempt)


class Place(NamedTuple):
    """One student at one task of one assignment."""

    course: str
    student: str
    assignment: str
    task: str


Answers = list[tuple[str, int, Attempt]]
"""Attempts, each with its author and its number."""


async def rows_at(db: Database, place: Place) -> Answers:
    query = f"SELECT author, number, attempt FROM course_attempt WHERE {PLACE} ORDER BY at, number"
    return [(author, number, _decoder.decode(text)) for author, number, text in await db.read(query, *place)]


async def attempts_at(db: Database, place: Place) -> list[Attempt]:
    return _in_order(await rows_at(db, place))


async def attempts_by(db: Database, course: str, student: str) -> dict[tuple[str, str], list[Attempt]]:
    """Return a student's attempts, by assignment and task."""
    rows = await db.read(
        "SELECT assignment, task, author, number, attempt FROM course_attempt"
        " WHERE course = ? AND student = ? ORDER BY at, number",
        course, student,
    )  # fmt: skip
    found: dict[tuple[str, str], Answers] = defaultdict(list)
    for assignment, task, author, number, text in rows:
        found[assignment, task].append((author, number, _decoder.decode(text)))
    return {place: _in_order(answers) for place, answers in found.items()}


def _in_order(answers: Answers) -> list[Attempt]:
    """Return the attempts, oldest first. The last one holds the progress, so until the first attempt after a
    merge, that of the row which has come furthest is put last."""
    attempts = [attempt for _, _, attempt in answers]
    if answers and answers[-1][1] < len(answers) - 1:
        latest = {author: index for index, (author, _, _) in enumerate(answers)}
        attempts.append(attempts.pop(max(latest.values(), key=lambda index: (attempts[index].points, index))))
    return attempts


async def check_room(db: Database, place: Place) -> None:
    query = "SELECT count(*) FROM course_attempt WHERE course = ? AND student = ?"
    ((count,),) = await db.read(query, place.course, place.student)
    if count >= MAX_ATTEMPTS_PER_STUDENT:
        raise Refused("course-attempts", limit=MAX_ATTEMPTS_PER_STUDENT)


def add_attempt(db: Database, place: Place, attempt: Attempt, earlier: Sequence[Attempt]) -> int:
    """Store the attempt that follows `earlier`. Nothing is stored if another request, on any server, has
    stored that one first, or if the student or the assignment is gone: so read it back."""
    return db.write(
        "INSERT INTO course_attempt SELECT s.course, s.id, a.id, ?, s.id, ?, ?, ?, ?, ?"
        " FROM course_student s JOIN course_assignment a ON a.course = s.course"
        " WHERE s.course = ? AND s.id = ? AND a.id = ? ON CONFLICT DO NOTHING",
        place.task, len(earlier), attempt.at, int(attempt.completes), " ".join(signs_of(attempt, earlier)),
        msgspec.json.encode(attempt).decode(), place.course, place.student, place.assignment,
    )  # fmt: skip


async def count_begun(db: Database, course: str) -> dict[str, int]:
    """Return how many students have begun each assignment."""
    query = "SELECT DISTINCT student, assignment FROM course_attempt WHERE course = ?"
    return dict(
        await db.read(f"SELECT assignment, count(*) FROM ({query}) AS begun GROUP BY assignment", course)
    )


async def answers_to(db: Database, course: str, assignment: str, task: str) -> Answers:
    """Return all attempts at a task."""
    rows = await db.read(
        "SELECT author, number, attempt FROM course_attempt WHERE course = ? AND assignment = ? AND task = ?",
        course, assignment, task,
    )  # fmt: skip
    return [(author, number, _decoder.decode(text)) for author, number, text in rows]


def grade_again(db: Database, assignment: str, task: QuestionTask, answers: Answers) -> None:
    """Grade the stored answers to a teacher's question by its present key."""
    for author, number, attempt in answers:
        if (graded := task.graded(attempt)) != attempt:
            store_again(db, assignment, author, number, graded)


def store_again(db: Database, assignment: str, author: str, number: int, attempt: Attempt) -> None:
    text = msgspec.json.encode(attempt).decode()
    db.write(
        "UPDATE course_attempt SET completes = ?, attempt = ?"
        " WHERE author = ? AND assignment = ? AND task = ? AND number = ?",
        int(attempt.completes), text, author, assignment, attempt.task, number,
    )  # fmt: skip
