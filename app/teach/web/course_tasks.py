"""A student does the tasks of an assignment. The server grades, and answers when the attempt is stored."""

import asyncio
from collections.abc import Callable
from dataclasses import dataclass, replace
from typing import Annotated, Any, TypeVar
from weakref import WeakValueDictionary

from fastapi import APIRouter, Query, Request, Response
from pydantic import Field

from app.jobs.queue import compute_in
from app.learn.tasks.attempt import Attempt
from app.learn.tasks.question import QuestionTask
from app.learn.tasks.skill import SkillTask
from app.learn.tasks.task import Task
from app.sim.errors import Refused
from app.storage.database import Database, keep
from app.teach.classes.session import wall_milliseconds
from app.teach.courses.assignments import Assignment, extension_of, last_deadline
from app.teach.courses.attempts import Place, add_attempt, attempts_at, check_room
from app.teach.courses.course import Course
from app.teach.courses.merging import former_rows
from app.teach.courses.platforms import owe_scores
from app.teach.courses.students import Student
from app.teach.web.class_access import private_json
from app.teach.web.course_access import (
    ACourse,
    ADatabase,
    AnAssignment,
    Enrolled,
    Now,
    require_student,
    the_database,
)
from app.teach.web.course_assignments import TaskId
from app.web.dependencies import Strict, json_bytes, the_hub

router = APIRouter(prefix="/api/courses/{id}/assignments/{assignment}", tags=["courses"])
T = TypeVar("T")
AskedTask = Annotated[str, Query(alias="id", max_length=120)]
QUEUE_PLACES = 4
"""How many requests of one course are in the work queue at once, with at most one of each student."""
_turns: WeakValueDictionary[str, asyncio.Semaphore] = WeakValueDictionary()


class HandedIn(Strict):
    task: TaskId
    submission: Annotated[dict[str, Any], Field(description="Its forms are in docs/reference/courses.md.")]


@dataclass(frozen=True)
class Work:
    """One student at one task."""

    request: Request
    course: Course
    place: Place
    task: Task

    async def compute(self, work: Callable[..., T], *args: Any) -> T:
        """Compute to the end even if the student leaves: stopping would end the process that others need."""
        state = self.request.app.state
        student = _turns.setdefault(self.place.student, asyncio.Semaphore(1))
        course = _turns.setdefault(self.course.id, asyncio.Semaphore(QUEUE_PLACES))
        async with student, course:
            return await compute_in(state.work, state.settings, None, work, *args)

    def describe(self, attempts: list[Attempt]) -> dict[str, Any]:
        return self.task.info() | self.task.progress(attempts)


async def _work(request: Request, course: Course, student: Student, assignment: Assignment, id: str) -> Work:
    if assignment.opens > wall_milliseconds():
        raise Refused("course-not-open")
    task = await asyncio.to_thread(assignment.item(id).task, request.app.state.lessons.folder)
    if isinstance(task, QuestionTask):
        is_over = wall_milliseconds() > await last_deadline(the_database(request), course.id, assignment)
        task = QuestionTask(task.id, task.question, task.choices, is_over)
    return Work(request, course, Place(course.id, student.id, assignment.id, id), task)


@router.get("/task")
async def pose_task(
    request: Request, db: ADatabase, course: ACourse, student: Enrolled, it: AnAssignment, task: AskedTask
) -> Response:
    """For a student: gives the `task` with its progress, and what is `posed` next, without a key or a
    seed."""
    work = await _work(request, course, student, it, task)
    earlier = await attempts_at(db, work.place)
    posed = await work.compute(work.task.pose, earlier, course.secret, student.id)
    return private_json({"task": work.describe(earlier), "posed": posed})


@router.post("/attempts")
async def hand_in(
    given: HandedIn,
    request: Request,
    db: ADatabase,
    course: ACourse,
    student: Enrolled,
    it: AnAssignment,
    now: Now,
) -> Response:
    """For a student: grades a submission, and gives `{task, right, feedback}` when it is stored. One that is
    sent again counts once."""
    work = await _work(request, course, student, it, given.task)
    if now > it.due_with(await extension_of(db, course.id, student.id, it.id)):
        raise Refused("assign-closed")
    submission = await _with_journal(request, given.submission)
    while (graded := await _grade(db, work, submission, now)) is None:
        merged = await require_student(request, course)
        if merged.id == work.place.student:  # the assignment is gone
            raise Refused("assign-stale")
        work = replace(work, place=work.place._replace(student=merged.id))
    attempts, attempt, feedback = graded
    return private_json({"task": work.describe(attempts), "right": attempt.right, "feedback": feedback})


async def _with_journal(request: Request, submission: dict[str, Any]) -> dict[str, Any]:
    """Replace a `room` and its `branch` by what was done there."""
    if submission.keys() != {"room", "branch"}:
        return submission
    room, name = (str(submission[key])[:64] for key in ("room", "branch"))
    branch = (await the_hub(request).find(room)).tree.get(name)
    if branch is None:
        raise Refused("unknown-branch", branch=name)
    return {"journal": {"commands": list(branch.timeline.journal), "seq": branch.timeline.head}}


async def _grade(
    db: Database, work: Work, submission: dict[str, Any], now: int
) -> tuple[list[Attempt], Attempt, dict[str, Any]] | None:
    """Grade and store a submission. If another attempt was stored first, grade it again after that one.
    Return None if the student's row or the assignment has gone meanwhile."""
    place, earlier = work.place, await attempts_at(db, work.place)
    while True:
        at = max([now, *(it.at for it in earlier[-1:])])  # the clocks of two servers differ
        task = work.task
        if isinstance(task, SkillTask):
            task = replace(task, former=await former_rows(db, place))
        try:
            attempt, feedback = await work.compute(
                task.grade, earlier, work.course.secret, place.student, submission, at
            )
        except Refused:
            if (await require_student(work.request, work.course)).id != place.student:
                return None
            raise
        if attempt in earlier:
            return earlier, attempt, feedback
        await check_room(db, place)
        if attempt.completes or not earlier:
            owe_scores(db, place.course, place.assignment, place.student)
        await keep(db, add_attempt(db, place, attempt, earlier))
        stored = await attempts_at(db, place)
        if attempt in stored:
            return stored, attempt, feedback
        if len(stored) <= len(earlier):
            return None
        earlier = stored


@router.get("/run")
async def task_run(
    request: Request, db: ADatabase, course: ACourse, student: Enrolled, it: AnAssignment, task: AskedTask,
    number: Annotated[int, Query(ge=0)], name: Annotated[str, Query(max_length=60)] = "proof",
    fingerprint: Annotated[str, Query(max_length=40)] = "",
) -> Response:  # fmt: skip
    """For a student: gives the recording of a run of a skill's question that the student has answered."""
    work = await _work(request, course, student, it, task)
    if not isinstance(work.task, SkillTask):
        raise Refused("practice-no-run", name=name)
    return json_bytes(
        await work.compute(work.task.recording, await attempts_at(db, work.place), number, name, fingerprint)
    )
