"""Setting and changing a course's assignments."""

import asyncio
from collections.abc import Sequence
from pathlib import Path
from typing import Annotated, Any

from fastapi import APIRouter
from msgspec.structs import replace
from pydantic import Field

from app.learn.tasks.question import MAX_CHOICES, read_question
from app.learn.web.shelf import AShelf
from app.sim.errors import Refused
from app.storage.database import Database, keep
from app.teach.courses.assignments import (
    MAX_ASSIGNMENTS,
    MAX_TASKS,
    Assignment,
    Item,
    assignments_of,
    check_due,
    delete_assignment,
    extend,
    own_item,
    shipped_item,
    store_assignment,
)
from app.teach.courses.attempts import answers_to, count_begun, grade_again
from app.teach.courses.course import Course, new_id, read_title
from app.teach.courses.platforms import owe_scores
from app.teach.courses.students import find_student
from app.teach.courses.weeks import find_week, week_for
from app.teach.web.course_access import ADatabase, AnAssignment, Now, Staffed, Taught
from app.teach.web.courses import Time, Title
from app.web.dependencies import Strict

router = APIRouter(prefix="/api/courses/{id}/assignments", tags=["courses"])
TaskId = Annotated[str, Field(max_length=120)]


class OwnTask(Strict):
    question: Annotated[
        dict[str, Any], Field(description="`{ask, text, choices?, truth?, explanation?, hide_key?}`.")
    ]
    id: Annotated[TaskId, Field(description="Of a question that the assignment has already.")] = ""
    choice_ids: Annotated[
        list[TaskId] | None,
        Field(
            max_length=MAX_CHOICES, description='For each choice, the id of the one that it rewords, or `""`.'
        ),
    ] = None


class NewAssignment(Strict):
    title: Title
    due: Time
    tasks: Annotated[list[TaskId | OwnTask], Field(max_length=1_000)]
    opens: Annotated[Time | None, Field(description="A new assignment without it opens at once.")] = None
    week: Annotated[
        str | None, Field(max_length=20, description="A new one without it is in the week in which it opens.")
    ] = None


class ChangedAssignment(NewAssignment):
    confirm: Annotated[bool, Field(description="Change it although students have begun.")] = False


class Extension(Strict):
    student: Annotated[str, Field(max_length=20)]
    due: Annotated[Time, Field(description="Milliseconds since 1970, or 0 for the common date.")]


def _read_items(
    tasks: Sequence[str | OwnTask], before: Sequence[Item], lessons: Path | None
) -> tuple[Item, ...]:
    """Return the tasks in their order, each once. Raises Refused."""
    if not 0 < len(tasks) <= MAX_TASKS:
        raise Refused("course-tasks", limit=MAX_TASKS)
    known = {item.id: item for item in before}
    items = [
        own_item(read_question(it.question), known.get(it.id), it.choice_ids)
        if isinstance(it, OwnTask)
        else known.get(it) or shipped_item(it, lessons)
        for it in tasks
    ]
    return tuple({item.id: item for item in items}.values())


async def _scheduled(db: Database, course: Course, it: Assignment, asked: NewAssignment) -> Assignment:
    """Return the assignment with the opening date and the week that are asked for. Raises Refused."""
    if asked.opens is not None:
        it = replace(it, opens=asked.opens)
    if it.opens >= it.due:
        raise Refused("course-opens")
    if asked.week and (await find_week(db, course.id, asked.week)).holiday:
        raise Refused("unknown-week")
    return it if asked.week is None else replace(it, week=asked.week)


@router.post("", status_code=201)
async def make_assignment(
    new: NewAssignment, db: ADatabase, course: Taught, shelf: AShelf, now: Now
) -> dict[str, str]:
    """For the teacher: sets a list of tasks, each an id from `GET /api/tasks` or a question of one's own."""
    title = read_title(new.title)
    check_due(course, new.due, now)
    items = await asyncio.to_thread(_read_items, new.tasks, (), shelf.folder)
    if len(await assignments_of(db, course.id)) >= MAX_ASSIGNMENTS:
        raise Refused("course-assignments", limit=MAX_ASSIGNMENTS)
    week = await week_for(db, course.id, min(new.opens or now, new.due))
    assignment = await _scheduled(db, course, Assignment(new_id(), title, new.due, items, week=week), new)
    await keep(db, store_assignment(db, course.id, assignment))
    return {"id": assignment.id}


@router.post("/{assignment}", status_code=204)
async def change_assignment(
    asked: ChangedAssignment, db: ADatabase, course: Taught, before: AnAssignment, shelf: AShelf, now: Now
) -> None:
    """For the teacher: changes an assignment. Once students have begun, other tasks or an earlier date need
    `confirm`, and students are told of the change. Answers to a question are graded again by its new key."""
    if asked.due != before.due:
        check_due(course, asked.due, now)
    items = await asyncio.to_thread(_read_items, asked.tasks, before.items, shelf.folder)
    after = replace(before, title=read_title(asked.title), due=asked.due, items=items)
    after = await _scheduled(db, course, after, asked)
    if after.opens > max(now, before.opens) and before.id in await count_begun(db, course.id):
        raise Refused("course-opens-begun")
    if after.asks_more_than(before):
        begun = (await count_begun(db, course.id)).get(before.id, 0)
        if begun and not asked.confirm:
            raise Refused("course-begun", count=begun)
        after = replace(after, changed=now if begun else before.changed)
    corrected = [
        (task, await answers_to(db, course.id, before.id, item.id))
        for item in items
        if item not in before.items and (task := item.own_task())
    ]
    for task, answers in corrected:
        grade_again(db, before.id, task, answers)
    if set(items) != set(before.items):
        owe_scores(db, course.id, before.id)
    await keep(db, store_assignment(db, course.id, after))


@router.delete("/{assignment}", status_code=204)
async def remove_assignment(db: ADatabase, course: Taught, it: AnAssignment, confirm: bool = False) -> None:
    """For the teacher: deletes an assignment with its marks. Once students have begun, that needs
    `confirm`."""
    if not confirm and (begun := (await count_begun(db, course.id)).get(it.id)):
        raise Refused("course-begun", count=begun)
    await keep(db, delete_assignment(db, course.id, it.id))


@router.post("/{assignment}/extensions", status_code=204)
async def extend_assignment(
    asked: Extension, db: ADatabase, course: Staffed, it: AnAssignment, now: Now
) -> None:
    """For the teacher and assistants: gives one student a later date, also after the common one has
    passed."""
    student = await find_student(db, course.id, asked.student)
    if asked.due:
        check_due(course, asked.due, now)
        if asked.due <= it.due:
            raise Refused("course-extension")
    await keep(db, extend(db, course.id, it.id, student.id, asked.due))
