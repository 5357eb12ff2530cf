"""What the table of marks needs of each class. A class is the fold of its facts, which takes too long to
repeat for a whole term, so its report is cached with the number of its last fact."""

from __future__ import annotations

import asyncio
from collections.abc import Mapping, Sequence
from typing import NamedTuple

import msgspec

from app.learn.tasks.attempt import Attempt
from app.storage.database import Database
from app.teach.classes.keeping import Keeper
from app.teach.classes.plan import LessonPart
from app.teach.classes.reduce import fold
from app.teach.classes.registry import Classes
from app.teach.classes.results import attempts_of
from app.teach.classes.state import ClassState, Question
from app.teach.courses.signs import Signs, signs_in


class Tally(NamedTuple):
    """Some of a student's graded answers."""

    topic: str
    """What they are about: `skill:KIND`, `lesson:NAME`, `assignment:ID`, or "" if that is not known."""
    answers: int
    wrong: int
    last: int


class Report(msgspec.Struct, frozen=True):
    signs: dict[str, Signs] = {}
    """By seat."""
    rounds: dict[str, int] = {}
    """For each skill that was practised, the time from which its first round had been explained."""
    lessons: tuple[str, ...] = ()
    over: int = 0
    tallies: dict[str, list[Tally]] | None = None
    """By seat. None in a report that an earlier version has cached."""


def report_of(state: ClassState) -> Report:
    asked: dict[str, list[int]] = {}
    for question in state.questions:
        if question.practice and question.practice.pose.skill:
            asked.setdefault(question.practice.pose.skill, []).append(question.asked)
    rounds = {skill: explained for skill, times in asked.items() if (explained := [*times, state.over][1])}
    attempts = attempts_of(state)
    signs = {person: found for person, them in attempts.items() if (found := signs_in(them))}
    polls = {f"question:{it.id}": _topic_of(state, it) for it in state.questions}
    tallies = {person: _tallies(them, polls) for person, them in attempts.items() if them}
    return Report(signs, rounds, tuple(state.lessons) if state.over else (), state.over, tallies)


def _topic_of(state: ClassState, question: Question) -> str:
    """Return the lesson in or after which a question was asked."""
    lessons = [it.lesson for it in state.parts[: question.part + 1] if isinstance(it, LessonPart)]
    return f"lesson:{lessons[-1]}" if lessons else ""


def _tallies(attempts: Sequence[Attempt], polls: Mapping[str, str]) -> list[Tally]:
    by_topic: dict[str, list[Attempt]] = {}
    for it in attempts:
        if it.kind == "skill" or it.task in polls:
            by_topic.setdefault(polls.get(it.task, it.task), []).append(it)
    return [
        Tally(topic, len(them), sum(not it.right for it in them), them[-1].at)
        for topic, them in by_topic.items()
    ]


async def reports_of(db: Database, classes: Classes, course: str) -> dict[str, Report]:
    """Return the report of each class of a course, whichever server holds it, the oldest first."""
    rows = await db.read(
        "SELECT c.id, (SELECT coalesce(max(number), 0) FROM class_fact f WHERE f.class = c.id),"
        " r.facts, r.report FROM class c LEFT JOIN class_report r ON r.class = c.id"
        " WHERE c.course = ? ORDER BY c.opened",
        course,
    )
    reports = {}
    for id, facts, known, text in rows:
        cached = msgspec.json.decode(text, type=Report) if known == facts else Report()
        reports[id] = await _renew(db, classes, id, facts) if cached.tallies is None else cached
    return reports


async def state_of(db: Database, classes: Classes, id: str) -> ClassState | None:
    """Return a class as it is now, without taking it from the server that holds it."""
    if id in classes.sessions:
        return classes.sessions[id].state
    if stored := await Keeper(db).load(id):
        return await asyncio.to_thread(fold, stored.class_facts.first_state(), stored.facts)
    return None


async def _renew(db: Database, classes: Classes, id: str, facts: int) -> Report:
    state = await state_of(db, classes, id)
    report = await asyncio.to_thread(report_of, state) if state else Report()
    db.write(
        "INSERT INTO class_report SELECT id, ?, ? FROM class WHERE id = ?"
        " ON CONFLICT (class) DO UPDATE SET facts = excluded.facts, report = excluded.report",
        facts, msgspec.json.encode(report).decode(), id,
    )  # fmt: skip
    return report
