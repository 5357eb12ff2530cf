"""Practice as homework, for a student: questions, and answers that the server grades."""

import asyncio
from collections import defaultdict
from collections.abc import Callable
from dataclasses import replace
from typing import Annotated, Any
from weakref import WeakKeyDictionary

from fastapi import APIRouter, Path, Query, Request, Response
from pydantic import Field

from app.jobs.queue import compute_in
from app.learn.tasks.attempt import Attempt
from app.learn.tasks.skill import Seat, SkillTask
from app.learn.web.shelf import AShelf
from app.sim.errors import Refused
from app.teach.classes.events import Attempted, Rename
from app.teach.classes.homework.report import describe_assignment, view_of_student
from app.teach.classes.homework.rules import assigned_skill, check_may_practise
from app.teach.classes.session import Session, wall_milliseconds
from app.teach.courses.rights import check_role
from app.teach.web import class_plan
from app.teach.web.class_access import AClass, AStudent, known_seat, private_json, the_classes
from app.teach.web.class_scores import record_score
from app.web.dependencies import Strict, json_bytes

router = APIRouter(prefix="/api/classes/{id}/homework", tags=["homework"])
ASkill = Annotated[str, Path(max_length=40)]
OptionId = Annotated[str, Field(max_length=200)]
QUEUE_PLACES = 4
"""How many requests of one class are in the work queue at once. The others wait here, so that a whole class
that answers at once neither fills the queue nor is refused."""


class HomeworkAnswer(Strict):
    number: Annotated[int, Field(ge=0, description="Of the question, as the server gave it.")]
    fingerprint: Annotated[str, Field(max_length=40, description="Of the question, as the server gave it.")]
    response: Annotated[
        dict[OptionId, Annotated[list[OptionId], Field(max_length=200)]], Field(max_length=50)
    ]


class OwnName(Strict):
    name: Annotated[str, Field(max_length=100)]


class Turns:
    """Lets each student of a class do one thing at a time, and a few students at once."""

    def __init__(self) -> None:
        self.students: dict[str, asyncio.Lock] = defaultdict(asyncio.Lock)
        self.places = asyncio.Semaphore(QUEUE_PLACES)


_turns: WeakKeyDictionary[Session, Turns] = WeakKeyDictionary()


def _turns_of(session: Session) -> Turns:
    return _turns.setdefault(session, Turns())


async def _compute[T](request: Request, session: Session, work: Callable[..., T], *args: Any) -> T:
    """Compute to the end even if the student leaves: stopping would end the process that others need."""
    async with _turns_of(session).places:
        return await compute_in(request.app.state.work, request.app.state.settings, None, work, *args)


def _attempts(session: Session, student: str, task: SkillTask) -> tuple[Attempt, ...]:
    return session.state.people[student].attempts.get(task.id, ())


def _former_seats(session: Session, student: str, task: SkillTask) -> tuple[Seat, ...]:
    """Return the seats that were merged into the student's, and the student's own without their work."""
    merged = [
        Seat(id, _attempts(session, id, task))
        for id in sorted(session.state.seats_of(student))
        if id != student
    ]
    own = tuple(
        it for it in _attempts(session, student, task) if not any(it in seat.attempts for seat in merged)
    )
    return (*merged, Seat(student, own)) if merged else ()


def _check(session: Session, student: str, task: SkillTask) -> None:
    assigned_skill(session.state, task.name)
    check_may_practise(session.state, session.state.people[student], task, wall_milliseconds())


def _secret(session: Session) -> int:
    return session.state.assignment.secret if session.state.assignment else 0


@router.get("")
async def homework(session: AClass, shelf: AShelf, request: Request) -> Response:
    """Give the skills, the challenges and the deadline, and a student's own progress as `you`."""
    state, student = session.state, known_seat(request, session)
    you = view_of_student(state, state.people[student]) if student else None
    challenges = []
    # Before the end, students learn of a step when the class comes to it.
    if student and state.ended and state.counts_challenges:
        challenges = await asyncio.to_thread(class_plan.own_challenges, state, shelf, student)
    about = {"open": state.is_open(wall_milliseconds(), student), "you": you, "challenges": challenges}
    return private_json(describe_assignment(state, student) | about)


@router.post("/name", status_code=204)
async def rename_student(own: OwnName, session: AClass, student: AStudent) -> None:
    """For a student: changes the name that the teacher sees, unless the class is in a course."""
    check_role(session, "", Rename(own.name))
    await session.change(student, Rename(own.name))


@router.get("/skills/{skill}/question")
async def homework_question(request: Request, session: AClass, student: AStudent, skill: ASkill) -> Response:
    """For a student: gives the next question, `{number, fingerprint, question}`, without key or seed."""
    async with _turns_of(session).students[student]:
        task = assigned_skill(session.state, skill)
        _check(session, student, task)
        earlier = _attempts(session, student, task)
        return private_json(await _compute(request, session, task.pose, earlier, _secret(session), student))


@router.post("/skills/{skill}/answer")
async def homework_answer(
    request: Request, session: AClass, student: AStudent, skill: ASkill, answer: HomeworkAnswer
) -> Response:
    """For a student: grades an answer, and gives `{verdict, you, kept}` when it is stored. Only the first
    answer to a question counts: if it is sent again, the first one's verdict is given again."""
    async with _turns_of(session).students[student]:
        verdict = await _grade(request, session, student, assigned_skill(session.state, skill), answer)
    you = view_of_student(session.state, session.state.people[student])
    kept = await session.is_stored()
    return private_json({"verdict": verdict, "you": you, "kept": kept})


async def _grade(
    request: Request, session: Session, student: str, task: SkillTask, answer: HomeworkAnswer
) -> dict[str, Any]:
    """Grade an answer and record it. A new score is stored in the same transaction."""
    earlier = _attempts(session, student, task)
    if answer.number >= len(earlier):
        _check(session, student, task)
    task = replace(task, former=_former_seats(session, student, task))
    asked = (earlier, _secret(session), student, answer.model_dump(), wall_milliseconds())
    attempt, verdict = await _compute(request, session, task.grade, *asked)
    if attempt in earlier:
        return verdict
    challenges = await asyncio.to_thread(class_plan.challenge_ids, session.state, request.app.state.lessons)
    # Meanwhile the class may have been deleted or handed to another server, or the seat merged.
    if (
        the_classes(request).sessions.get(session.id) is not session
        or _attempts(session, student, task) != earlier
    ):
        raise Refused("assign-stale")
    _check(session, student, task)
    session.say(student, Attempted(attempt))
    if attempt.completes:
        record_score(session, challenges, student)
    return verdict


@router.get("/skills/{skill}/run")
async def homework_run(
    request: Request,
    session: AClass,
    student: AStudent,
    skill: ASkill,
    number: Annotated[int, Query(ge=0)],
    name: Annotated[str, Query(max_length=60)] = "proof",
    fingerprint: Annotated[str, Query(max_length=40)] = "",
) -> Response:
    """For a student: gives the recording of a run of a question that the student has answered."""
    task = assigned_skill(session.state, skill)
    async with _turns_of(session).students[student]:
        earlier = _attempts(session, student, task)
        return json_bytes(
            await _compute(request, session, task.recording, earlier, number, name, fingerprint)
        )
