"""A class that follows a plan: can this server hold it, and what is on the stage in each of its parts?"""

from __future__ import annotations

import asyncio
from collections.abc import Container
from itertools import takewhile
from typing import Any
from urllib.parse import urlencode

from fastapi import Request

from app.learn.lessons.lesson import Lesson
from app.learn.lessons.shelf import Shelf
from app.learn.lessons.words import spoken_text
from app.learn.tasks.challenge import challenge_id
from app.rooms.hub import Hub
from app.sim.errors import Refused
from app.teach.classes.disclosure import may_name, reached_parts
from app.teach.classes.events import SERVER, Planned, Reach
from app.teach.classes.images import Images
from app.teach.classes.plan import (
    AnyPart,
    ExperimentPart,
    ExplorePart,
    LessonPart,
    Plan,
    PracticePart,
    QuestionPart,
    ScenarioPart,
    SlidePart,
)
from app.teach.classes.practice.dealer import check_practice
from app.teach.classes.questions import check_planned
from app.teach.classes.registry import Classes
from app.teach.classes.rooms import fresh_cluster
from app.teach.classes.session import Session
from app.teach.classes.slides import view_of_slide
from app.teach.classes.state import ClassState
from app.teach.lecture import lesson_rooms
from app.teach.lecture.experiments import experiment_of
from app.teach.lecture.lesson_screens import hideable_in
from app.teach.lecture.part_rooms import (
    question_time,
    read_moment,
    room_of,
    scenario_of,
    unzip_moment,
)
from app.teach.lecture.screens import title_of
from app.teach.web.plan_links import check_runs, check_sizes, naming_part
from app.texts import LANGS

UNTITLED_KINDS, UNTITLED_UNTIL_REACHED = ("question", "slide", "experiment"), ("explore", "voices", "break")
"""Of the parts in an agenda."""


def check_plan(plan: Plan, shelf: Shelf) -> None:
    """Raise Refused if this server cannot hold the plan. The error names the first part that it cannot hold,
    and why."""
    check_sizes(plan)
    for number, part in enumerate(plan.parts, 1):
        with naming_part(number):
            _check_part(part, shelf)
            if isinstance(part, QuestionPart | ExplorePart) and part.moment:
                read_moment(unzip_moment(part.moment))
            if isinstance(part, ExperimentPart):
                experiment_of(part.moment)


def _check_part(part: AnyPart, shelf: Shelf) -> None:
    match part:
        case LessonPart():
            lesson = shelf.lesson(part.lesson, anew=True)
            lesson_rooms.steps_between(lesson, part)
            for name in set(part.hide) - hideable_in(lesson):
                raise Refused("plan-hide", name=name)
        case ScenarioPart():
            scenario_of(part)
        case QuestionPart():
            check_planned(part)
            if part.has_scenario and part.moment:
                raise Refused("plan-two-runs")
            if part.has_scenario:
                question_time(part)
        case ExperimentPart() if part.question:
            check_planned(part.question)
        case PracticePart():
            check_practice(part, shelf.folder)
        case SlidePart() if not (view_of_slide(part)["text"] or part.image):
            raise Refused("plan-slide")
        case _:
            pass


async def check_resources(plan: Plan, hub: Hub, images: Images, request: Request) -> None:
    """Raise Refused if an image of the plan is not on this server, or a run is too large for it or
    cannot run. Call `check_plan` first."""
    stored = await images.sizes(plan.images)
    for number, part in enumerate(plan.parts, 1):
        with naming_part(number):
            if isinstance(part, SlidePart) and part.image and part.image not in stored:
                raise Refused("unknown-image")
            if isinstance(part, ScenarioPart | QuestionPart) and part.toml:
                hub.check_size((await asyncio.to_thread(scenario_of, part)).config)
    await check_runs(plan, hub, request)


# -- going through it ----------------------------------------------------------------------------------------


async def open_planned(
    classes: Classes, hub: Hub, shelf: Shelf, plan: Plan, token: str = "", plan_id: str = ""
) -> tuple[Session, str]:
    """Open a class at the first part of its plan, with the cluster paused until the class begins. Return the
    class's session and the lead's token. `plan_id` names the stored plan that this is."""
    await asyncio.to_thread(check_plan, plan, shelf)
    room = await room_of(hub, shelf, plan.parts[0]) if plan.parts else fresh_cluster(hub)
    title: dict[str, str] = {
        lang: plan.title.get(lang) or next(filter(None, plan.title.values())) for lang in LANGS
    }
    session, token = classes.open(room, title=title, token=token, plan=plan_id)
    session.say(SERVER, Planned(plan))
    session.move(room, Reach(0, 0, room.id, tuple(room.config.nodes)))
    return session, token


# -- told ----------------------------------------------------------------------------------------------------


def outline(plan: Plan, shelf: Shelf) -> list[dict[str, Any]]:
    """Return the plan's parts in a line each: kind, minutes, title in each language, and the challenges of a
    lesson."""
    return [
        {
            "kind": part.__struct_config__.tag,
            "minutes": part.shown_minutes,
            "title": title_of(part, shelf),
            "challenges": _challenges(part, shelf),
        }
        for part in plan.parts
    ]


def _challenges(part: AnyPart, shelf: Shelf) -> dict[str, int]:
    """Return the challenges of a part, by the name under which it is noted that a student has met one: which
    step of the part it is."""
    if not isinstance(part, LessonPart):
        return {}
    lesson = shelf.lesson(part.lesson)
    steps = enumerate(lesson_rooms.steps_between(lesson, part), 1)
    return {f"{part.lesson}/{id}": number for number, id in steps if lesson.step(id).challenge}


def agenda(plan: Plan, shelf: Shelf, reached: Container[int] | None = None) -> list[dict[str, Any]]:
    """Return the outline of the plan without the texts of its questions and slides. Everybody gets the
    agenda, so it must not tell what will be asked. That of a class has a teacher's other texts only for the
    `reached` parts. Slides that follow each other are one line."""
    lines: list[dict[str, Any]] = []
    for number, line in enumerate(outline(plan, shelf)):
        if not line["minutes"]:
            continue
        if lines and line["kind"] == lines[-1]["kind"] == "slide":
            lines[-1]["minutes"] += line["minutes"]
            continue
        is_ahead = reached is not None and number not in reached
        is_secret = line["kind"] in UNTITLED_KINDS or (is_ahead and line["kind"] in UNTITLED_UNTIL_REACHED)
        lines.append(line | {"title": {}} if is_secret else line)
    return lines


def picture(plan: Plan, shelf: Shelf) -> str:
    """Return what a frame plays beside the agenda, as the query of the frame's address. That is the plan's
    first scenario or lesson, whichever comes first. A lesson is played up to its first question, and one that
    begins with a question is left out. So is a teacher's own lesson, because its name leads to its keys."""
    for part in (it for it in plan.parts if not it.hidden):
        if isinstance(part, ScenarioPart) and not part.toml:
            return urlencode({"scenario": part.scenario})
        if isinstance(part, LessonPart) and not (lesson := shelf.lesson(part.lesson)).is_custom:
            steps = [lesson.step(id) for id in lesson_rooms.steps_between(lesson, part)]
            told = list(takewhile(lambda step: not step.predict, steps))
            if told:
                return urlencode({"lesson": part.lesson, "from": told[0].id, "to": told[-1].id})
    return ""


def reached_slides(state: ClassState) -> list[dict[str, Any]]:
    return [view_of_slide(it) for it in reached_parts(state).values() if isinstance(it, SlidePart)]


def challenges(state: ClassState, shelf: Shelf) -> dict[str, list[str]]:
    """Return the challenges of each lesson of the class, by step. Nobody can open a lesson that the class has
    ended without releasing, so it has only those that somebody has solved."""
    found = {}
    for lesson in map(shelf.lesson, state.lessons):
        steps = [step.id for step in lesson.about.step if step.challenge]
        if state.ended and not may_name(state, lesson):
            steps = [
                it for it in steps if any(is_solved(state, p.id, lesson.name, it) for p in state.students)
            ]
        found[lesson.name] = steps
    return found


def challenge_list(state: ClassState, shelf: Shelf) -> list[dict[str, Any]]:
    """Return all challenges of the class in their order, each with the first part that has its lesson."""
    parts = state.parts
    found = []
    for name, steps in challenges(state, shelf).items():
        texts = shelf.lesson(name).texts
        part = next((n for n, it in enumerate(parts) if isinstance(it, LessonPart) and it.lesson == name), 0)
        title = {lang: it.title for lang, it in texts.items()}
        for step in steps:
            tasks = {lang: it.step[step].challenge for lang, it in texts.items()}
            task = {lang: spoken_text(it.task) for lang, it in tasks.items() if it}
            found.append({"lesson": name, "step": step, "part": part, "title": title, "task": task})
    return found


def challenge_ids(state: ClassState, shelf: Shelf) -> list[str]:
    return [challenge_id(name, step) for name, steps in challenges(state, shelf).items() for step in steps]


def is_solved(state: ClassState, student: str, lesson: str, step: str) -> bool:
    return state.people[student].has_completed(challenge_id(lesson, step))


def challenges_with_solvers(state: ClassState, shelf: Shelf, among: list[str]) -> list[dict[str, Any]]:
    """Return `challenge_list`, each with those of these students who have `solved` it."""
    return [
        it | {"solved": [student for student in among if is_solved(state, student, it["lesson"], it["step"])]}
        for it in challenge_list(state, shelf)
    ]


def own_challenges(state: ClassState, shelf: Shelf, student: str) -> list[dict[str, Any]]:
    """Return `challenges_with_solvers` as that student gets them."""
    named = {it.name for it in named_lessons(state, shelf)}
    return [it for it in challenges_with_solvers(state, shelf, [student]) if it["lesson"] in named]


def named_lessons(state: ClassState, shelf: Shelf) -> list[Lesson]:
    return [it for it in map(shelf.lesson, state.lessons) if may_name(state, it)]


def homework(state: ClassState, shelf: Shelf, student: str) -> list[dict[str, Any]]:
    """Return the lessons to go through again, with their challenges and those that the student has met."""
    found, steps = [], challenges(state, shelf)
    for lesson in named_lessons(state, shelf):
        name, title = lesson.name, {lang: texts.title for lang, texts in lesson.texts.items()}
        done = [step for step in steps[name] if is_solved(state, student, name, step)]
        found.append({"name": name, "title": title, "challenges": steps[name], "met": done})
    return found
