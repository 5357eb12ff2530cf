"""Challenges of students, in class and at home, and the scores that count them."""

import asyncio
from typing import Annotated, Any

from fastapi import APIRouter, Path, Request, Response
from pydantic import Field

from app.learn.tasks.attempt import Attempt
from app.learn.tasks.challenge import challenge_id
from app.learn.web.lesson_challenges import ChallengeResult, judged, replayed
from app.rendering.language import language
from app.sim.errors import Refused
from app.teach.classes.events import Attempted
from app.teach.classes.session import Session, wall_milliseconds
from app.teach.classes.views import answers_of
from app.teach.classes.watched import experiments_of
from app.teach.lecture.lesson_rooms import explanation_of
from app.teach.web import class_plan
from app.teach.web.class_access import AClass, AStudent
from app.teach.web.class_scores import record_score
from app.web.dependencies import AHub, Strict, not_kept
from app.web.rooms import Journal

router = APIRouter(prefix="/api", tags=["classes"])


class Trial(Strict):
    """A student's attempt at a challenge: in a private branch, or on its own device."""

    branch: Annotated[str, Field(max_length=64)] = ""
    journal: Journal | None = None


class HomeTrial(Trial):
    """In a room of the student's own."""

    room: Annotated[str, Field(max_length=40)] = ""
    lesson: Annotated[str, Field(max_length=60)]
    step: Annotated[str, Field(max_length=40)]


@router.post("/classes/{id}/steps/{step}/verdict", response_model=ChallengeResult)
async def verdict(
    request: Request,
    session: AClass,
    student: AStudent,
    step: Annotated[str, Path(max_length=40)],
    trial: Trial,
) -> ChallengeResult | Response:
    """For a student: judges whether a private `branch`, or the `journal` of a run on its own device, has met
    the step's challenge. The answer is a lesson's verdict, and the class counts who has."""
    lesson = session.state.lesson
    if trial.journal is not None:
        found = await _replay_for_student(request, session, student, lesson, step, trial.journal)
    else:
        branch = session.room.tree.get(trial.branch) if session.room else None
        if branch is None or not branch.private:
            raise Refused("unknown-branch", branch=trial.branch)
        found = await judged(request.app.state.lessons, lesson, step, branch, language(request))
    if found.reached and session.state.people[student].solved != step:
        await _record_solved(request, session, student, challenge_id(lesson, step), found)
    return found if not found.reached or await session.keep_unless_disk_refuses() else not_kept(found)


async def _record_solved(
    request: Request,
    session: Session,
    student: str,
    task: str,
    found: ChallengeResult,
    own_room: bool = False,
) -> None:
    """Record a solved challenge, and the new score for the student's learning platform, if there is one."""
    all_of_them = await asyncio.to_thread(class_plan.challenge_ids, session.state, request.app.state.lessons)
    attempt = Attempt(task, wall_milliseconds(), True, True, moves=found.given, own_room=own_room)
    session.say(student, Attempted(attempt))
    record_score(session, all_of_them, student)


async def _replay_for_student(
    request: Request, session: Session, student: str, lesson: str, step: str, journal: Journal
) -> ChallengeResult:
    """Judge one run at a time of each student: all of a class may be done at once."""
    if student in session.judging:
        raise Refused("challenge-judging")
    session.judging.add(student)
    try:
        return await replayed(request, lesson, step, journal)
    finally:
        session.judging.discard(student)


@router.get("/classes/{id}/mine")
async def mine(request: Request, session: AClass, student: AStudent) -> dict[str, Any]:
    """For a student: gives what it has of the class afterwards, `answers`, `lessons`, `until`, `experiments`
    and `slides`. These are its last answer to each question, the class's lessons with their challenges and
    those it has met, until when one that is met at home counts, each experiment that the class has seen, and
    after its end the slides."""
    state, shelf = session.state, request.app.state.lessons
    lessons = await asyncio.to_thread(class_plan.homework, state, shelf, student)
    answers = await asyncio.to_thread(answers_of, state, student, lambda q: explanation_of(state, q, shelf))
    until = state.deadline_of(student)
    slides = await asyncio.to_thread(class_plan.reached_slides, state) if state.ended else []
    seen = {"experiments": experiments_of(state), "slides": slides}
    return {"answers": answers, "lessons": lessons, "until": until} | seen


@router.post("/classes/{id}/home")
async def home(
    request: Request, session: AClass, student: AStudent, hub: AHub, trial: HomeTrial
) -> ChallengeResult:
    """For a student: judges whether it has met a challenge in a room of its own (`room` and `branch`), or in
    the `journal` of a run on its own device. The answer is a lesson's verdict, and the class counts it until
    its date."""
    if trial.lesson not in session.state.lessons:
        raise Refused("unknown-lesson", name=trial.lesson)
    if trial.journal is not None:
        found = await _replay_for_student(request, session, student, trial.lesson, trial.step, trial.journal)
    else:
        branch = (await hub.find(trial.room)).tree.get(trial.branch)
        if branch is None:
            raise Refused("unknown-branch", branch=trial.branch)
        shelf = request.app.state.lessons
        found = await judged(shelf, trial.lesson, trial.step, branch, language(request))
    if found.reached:
        await _record_solved(
            request, session, student, challenge_id(trial.lesson, trial.step), found, own_room=True
        )
        await session.keep()
    return found
