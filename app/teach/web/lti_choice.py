"""In a learning platform's frame: a teacher who adds a link to a course chooses the lesson, plan or
assignment to which it leads (LTI Deep Linking)."""

from __future__ import annotations

import asyncio
from typing import Annotated, Any

from fastapi import APIRouter, Request, Response
from pydantic import Field

from app.learn.lessons.shelf import Shelf
from app.learn.web.shelf import AShelf
from app.rendering.headers import frame_headers
from app.rendering.language import language
from app.rendering.render import render
from app.rendering.scripts import modules_of
from app.sim.errors import Refused
from app.storage.digest import digest
from app.teach.classes.plan import LessonPart, Plan, read_plan, ready_plans
from app.teach.lecture import lesson_rooms
from app.teach.lti.platforms import origin
from app.teach.web.homework import SkillNames, read_skills
from app.teach.web.lti import CHOOSE, LAUNCH, ATool, offered_plans, own_url, read_parameters
from app.teach.web.lti_courses import CourseChoice, bind_course
from app.teach.web.plans import SomePlans
from app.texts import Lang, full_catalogue
from app.web.dependencies import AHub

router = APIRouter(include_in_schema=False)


class Choice(CourseChoice):
    """A lesson, a plan that comes with the program, the key of one's own, skills to practise, or a course.
    None of them: the teacher has changed their mind."""

    lesson: Annotated[str, Field(max_length=60)] = ""
    plan: Annotated[str, Field(max_length=60)] = ""
    key: Annotated[str, Field(max_length=100)] = ""
    skills: SkillNames | None = None


@router.api_route(CHOOSE, methods=["GET", "POST"])
async def choose(request: Request, tool: ATool, shelf: AShelf, hub: AHub) -> Response:
    said = await read_parameters(request)
    asked = await tool.check_choice(said.get("id_token", ""), said.get("state", ""))
    lessons = await asyncio.to_thread(lesson_rooms.list_lessons, shelf)
    page = render(
        request, "embed-lti-choose.html", later=("pages", "plans", "lti", "assign"), lessons=lessons,
        modules=modules_of("teach/lti/choose-main.js"), plans=offered_plans(),
        ticket=tool.sign_choice_ticket(asked),
    )  # fmt: skip
    policy = frame_headers(hub.settings.embedded_by)["Content-Security-Policy"]
    answers = f"form-action 'self' {origin(asked.back)}"
    page.headers["Content-Security-Policy"] = policy.replace("form-action 'self'", answers)
    return page


@router.post("/api/lti/choose")
async def choose_activity(
    choice: Choice, tool: ATool, shelf: AShelf, plans: SomePlans, request: Request
) -> dict[str, str]:
    """Return what the page posts to the learning platform, and the address to which it posts."""
    if choice.course:
        link: dict[str, Any] | None = await _link_to_course(request, tool.context_of(choice.ticket), choice)
    else:
        link = await _link(choice, shelf, plans, request)
    answer: dict[str, str] = tool.answer(choice.ticket, link)
    return answer


async def _link_to_course(request: Request, context: str, choice: Choice) -> dict[str, Any]:
    title, points = await bind_course(request, context, choice)
    custom = choice.model_dump(include={"course", "assignment"}, exclude_defaults=True)
    return {"address": own_url(request) + LAUNCH, "title": title, "challenges": points, "custom": custom}


async def _link(choice: Choice, shelf: Shelf, plans: SomePlans, request: Request) -> dict[str, Any] | None:
    """Return the link to the chosen lesson or plan, or None. For a teacher's own plan it has the plan's id,
    not its key, because students see the link."""
    lang = language(request)
    if choice.skills is not None:
        return _describe_homework(request, read_skills(choice.skills), lang)
    if choice.lesson:
        lesson = await asyncio.to_thread(shelf.lesson, choice.lesson)
        return _describe_choice(
            request, lesson.texts[lang].title, {choice.lesson}, shelf, lesson=choice.lesson
        )
    if choice.key:
        plan, name = read_plan(await plans.find_by_id(digest(choice.key))), digest(choice.key)
    elif choice.plan:
        plan, name = _find_plan(choice.plan), choice.plan
    else:
        return None
    lessons = {part.lesson for part in plan.parts if isinstance(part, LessonPart)}
    return _describe_choice(request, _title(plan, lang), lessons, shelf, plan=name)


def _describe_homework(request: Request, skills: tuple[str, ...], lang: Lang) -> dict[str, Any]:
    texts = full_catalogue(lang)
    title = texts[f"practice.{skills[0]}.title"] if len(skills) == 1 else texts["assign.untitled"]
    custom = {"skills": ",".join(skills)}
    return {"address": own_url(request) + LAUNCH, "title": title, "challenges": len(skills), "custom": custom}


def _find_plan(name: str) -> Plan:
    if name not in ready_plans():
        raise Refused("unknown-plan")
    return ready_plans()[name]


def _title(plan: Plan, lang: Lang) -> str:
    return plan.title.get(lang) or next(filter(None, plan.title.values()))


def _describe_choice(
    request: Request, title: str, lessons: set[str], shelf: Shelf, **custom: str
) -> dict[str, Any]:
    steps = [step for name in lessons for step in shelf.lesson(name).about.step]
    challenges = sum(bool(step.challenge) for step in steps)
    return {"address": own_url(request) + LAUNCH, "title": title, "challenges": challenges, "custom": custom}
