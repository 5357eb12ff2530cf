"""All that is stored of a course, or of one student, as JSON."""

from __future__ import annotations

import asyncio
from collections.abc import Iterable
from typing import Any

import msgspec

from app.learn.tasks.attempt import Attempt
from app.learn.tasks.question import QuestionTask
from app.storage.database import Database
from app.teach.classes.export import answer_text, as_json
from app.teach.classes.registry import Classes
from app.teach.classes.results import attempts_of
from app.teach.classes.state import ClassState
from app.teach.courses.assignments import Assignment, assignments_of, extensions_of
from app.teach.courses.attempts import attempts_by
from app.teach.courses.course import Course
from app.teach.courses.marks import marks_of, records_of
from app.teach.courses.outside_marks import columns_of
from app.teach.courses.platforms import learners_of
from app.teach.courses.reports import state_of
from app.teach.courses.seats import classes_of, seats_of
from app.teach.courses.students import Student
from app.teach.courses.weeks import term_of


async def export_course(
    db: Database, classes: Classes, course: Course, now: int, days: float | None
) -> dict[str, Any]:
    records = await records_of(db, course.id, now)
    query = (
        "SELECT student, assignment, task, attempt FROM course_attempt WHERE course = ? ORDER BY at, number"
    )
    questions = _questions_in(records.assignments)
    attempts = [
        {
            "student": student,
            "assignment": assignment,
            "attempt": own.exported(msgspec.json.decode(text, type=Attempt))
            if (own := questions.get(task))
            else msgspec.Raw(text),
        }
        for student, assignment, task, text in await db.read(query, course.id)
    ]
    held = [
        msgspec.structs.asdict(it) | await asyncio.to_thread(as_json, state)
        for it in records.classes
        if (state := await state_of(db, classes, it.id))
    ]
    return course.describe(now, days) | {
        "assignments": records.assignments,
        "marks": await asyncio.to_thread(marks_of, records, now),
        "attempts": attempts,
        "seats": records.seats,
        "classes": held,
        "term": await term_of(db, course.id),
    }


async def export_student(
    db: Database, classes: Classes, course: Course, student: Student, now: int
) -> dict[str, Any]:
    attempts, extensions = await attempts_by(db, course.id, student.id), await extensions_of(db, course.id)
    set_work = await assignments_of(db, course.id)
    questions = _questions_in(set_work)
    assignments = [
        {
            "title": it.title,
            "due": it.due_with(extensions.get((student.id, it.id), 0)),
            "attempts": [
                questions[task].exported(one) if task in questions else one
                for (id, task), them in attempts.items()
                if id == it.id
                for one in them
            ],
        }
        for it in set_work
    ]
    about = {it.id: it for it in await classes_of(db, course.id, now)}
    seats = [
        msgspec.structs.asdict(about[seat.class_id])
        | {"attended": bool(seat.attended)}
        | (_work_in(state, seat.person) if seat.is_taken else {})
        for seat in await seats_of(db, course.id, student.id)
        if seat.class_id in about and (state := await state_of(db, classes, seat.class_id))
    ]
    about_student = {"student": student, "platforms": await learners_of(db, course.id, student.id)}
    outside = [
        {"title": it.title, "of": it.of, "points": it.marks[student.id]}
        for it in await columns_of(db, course.id)
        if student.id in it.marks
    ]
    work = {"assignments": assignments, "classes": seats, "outside": outside}
    return {"course": course.title, **about_student, **work}


def _questions_in(assignments: Iterable[Assignment]) -> dict[str, QuestionTask]:
    return {item.id: own for it in assignments for item in it.items if (own := item.own_task())}


def _work_in(state: ClassState, seat: str) -> dict[str, Any]:
    person = state.people[state.people[seat].merged_into or seat]
    answers = ((question, question.last_answer(person.id)) for question in state.questions)
    return {
        "name": person.name,
        "joined": person.joined,
        "left": person.last,
        "answers": [
            {"question": q.text, "answer": answer_text(q, it)} for q, it in answers if it is not None
        ],
        "attempts": attempts_of(state).get(person.id, []),
        "written": [it.text for it in state.written if it.person == person.id],
    }
