"""Ready courses, course files, and copies for a new term."""

import asyncio
import base64
from typing import Annotated, Any

from fastapi import APIRouter, Query, Request, Response
from msgspec.structs import replace
from pydantic import Field

from app.learn.lessons.shelf import Shelf
from app.learn.web.shelf import AShelf
from app.rendering.language import language
from app.rooms.quotas import COURSES, PLANS
from app.sim.errors import Refused
from app.storage.database import keep
from app.teach.classes.images import MB, Images
from app.teach.classes.state import DAY
from app.teach.courses.copying import Content, content_of, file_of, in_week, store_content
from app.teach.courses.course import MAX_DAYS, new_course, read_title
from app.teach.courses.course_file import (
    MAX_FILE_BYTES,
    CourseFile,
    file_text,
    in_language,
    read_course_file,
    ready_courses,
)
from app.teach.courses.teachers import OWN_PLAN
from app.teach.courses.weeks import EPOCH, Term
from app.teach.courses.workload import expected_minutes
from app.teach.web.class_access import private_json
from app.teach.web.class_plan import check_plan
from app.teach.web.class_results import download
from app.teach.web.course_access import ADatabase, Now, Taught, the_database
from app.teach.web.course_weeks import Ahead, TermStart, Zone, describe_plan
from app.teach.web.courses import MadeCourse, Title
from app.teach.web.teacher import teacher_or_new
from app.texts import Lang
from app.visitors import address, prefix
from app.web.dependencies import AHub, Strict, admit, the_hub

router = APIRouter(prefix="/api", tags=["courses"])
ANY_START = Term(EPOCH, "UTC", 0)
EMPTY_COURSE_DAYS = 18 * 7
"""The length of a course that has neither weeks nor assignments."""


class CourseText(Strict):
    file: Annotated[str, Field(description="The text of a course file, with empty texts for its images.")]


class NewTerm(TermStart):
    title: Title


class NewTermFromFile(NewTerm):
    ready: Annotated[str, Field(max_length=60, description="The name of a ready course.")] = ""
    file: Annotated[str, Field(description="Or a file, as `/api/course-files/outline` takes it.")] = ""


class MissingImage(Strict):
    image: str
    plan: Annotated[str, Field(description="The key with which `POST /api/plan/images` takes it.")]


class OpenedCourse(MadeCourse):
    uploads: list[MissingImage]


def _outline(file: CourseFile, content: Content, lang: Lang, shelf: Shelf) -> dict[str, Any]:
    def work(week: str) -> dict[str, Any]:
        items = [item for it in content.assignments if it.week == week for item in it.items]
        minutes = expected_minutes((it.id for it in items), shelf) if items else 0
        return {"tasks": [it.task(shelf.folder).info() for it in items], "minutes": minutes}

    weeks = [
        {"title": it.title, "plan": describe_plan(content.plans.get(it.plan), shelf)}
        | work(it.id)
        | {"reading": it.reading}
        for it in content.term.weeks
    ]
    return {"title": in_language(file.title, lang), "weeks": weeks, "assignments": len(content.assignments)}


async def _checked_content(request: Request, file: CourseFile, start: Term) -> Content:
    """Return what a file becomes. Raises Refused unless this server can teach all of it."""
    shelf, images = request.app.state.lessons, Images(the_database(request))
    content = await asyncio.to_thread(content_of, file, start, language(request), shelf.folder)
    for number, week in enumerate(content.term.weeks, 1):
        if week.plan.startswith(OWN_PLAN):
            plan = content.plans[week.plan]
            with in_week(number):
                await asyncio.to_thread(check_plan, plan, shelf)
                await images.check_size(plan.images)
                if plan.images - file.images.keys() - (await images.sizes(plan.images)).keys():
                    raise Refused("course-file-image")
    return content


async def _create(
    request: Request, response: Response, title: str, content: Content, now: int
) -> OpenedCourse:
    db, title = the_database(request), read_title(title)
    is_empty = not content.term.weeks and not content.assignments
    ends = content.ends + EMPTY_COURSE_DAYS * DAY * is_empty
    if not now < ends <= now + MAX_DAYS * DAY:
        raise Refused("course-first-day", days=MAX_DAYS)
    new_plans = [name.removeprefix(OWN_PLAN) for name in content.plans if name.startswith(OWN_PLAN)]
    for_course, for_plans = await admit(request, COURSES), await admit(request, PLANS, len(new_plans))
    teacher, _ = await teacher_or_new(request, response, now)
    course = await new_course(db, teacher.id, title, ends)
    for_course.record(db, course.id)
    for plan_id in new_plans:
        for_plans.record(db, plan_id)
    await keep(db, store_content(db, course, content, now))
    uploads = [
        MissingImage(image=id, plan=name)
        for name, plan in content.plans.items()
        for id in sorted(plan.images - (await Images(db).sizes(plan.images)).keys())
    ]
    url = f"{prefix(request)}/course/{course.id}"
    return OpenedCourse(id=course.id, code=course.code, url=url, uploads=uploads)


@router.get("/course-files")
def list_ready_courses(request: Request, shelf: AShelf) -> Response:
    """List the courses that come with the program: `[{name, title, weeks, assignments}…]`."""
    lang = language(request)
    return private_json([
        {"name": name} | _outline(file, content_of(file, ANY_START, lang, shelf.folder), lang, shelf)
        for name, file in ready_courses().items()
    ])  # fmt: skip


@router.post("/course-files/outline")
async def outline_course_file(given: CourseText, request: Request, hub: AHub, shelf: AShelf) -> Response:
    """Check a course file, and give `{title, weeks, assignments}`. Nothing is stored."""
    hub.check_new_room(address(request), "teaching")
    file = await asyncio.to_thread(read_course_file, given.file)
    content = await _checked_content(request, file, ANY_START)
    return private_json(await asyncio.to_thread(_outline, file, content, language(request), shelf))


@router.post("/course-files/open", status_code=201)
async def open_course_file(
    new: NewTermFromFile, request: Request, response: Response, hub: AHub, now: Now
) -> OpenedCourse:
    """Make a course from a ready one or from a file, see docs/reference/courses.md. `uploads` are the
    file's images that the server lacks. A browser without a teacher's link gets one."""
    hub.check_new_room(address(request), "teaching")
    if new.ready and new.ready not in ready_courses():
        raise Refused("course-file-ready", name=new.ready, known=", ".join(ready_courses()))
    file = ready_courses()[new.ready] if new.ready else await asyncio.to_thread(read_course_file, new.file)
    return await _create(request, response, new.title, await _checked_content(request, file, new.term()), now)


@router.post("/courses/{id}/copy", status_code=201)
async def copy_course(
    new: NewTerm, request: Request, response: Response, db: ADatabase, course: Taught, shelf: AShelf, now: Now
) -> OpenedCourse:
    """For the teacher: makes a course with the same weeks, plans and assignments from another first day. It
    has nothing of the students."""
    the_hub(request).check_new_room(address(request), "teaching")
    file = await file_of(db, course, new.zone, new.ahead)
    content = await asyncio.to_thread(content_of, file, new.term(), language(request), shelf.folder)
    return await _create(request, response, new.title, content, now)


@router.get("/courses/{id}/file")
async def course_as_file(
    request: Request, db: ADatabase, course: Taught, zone: Annotated[Zone, Query()] = "UTC",
    ahead: Annotated[Ahead, Query()] = 0,
) -> Response:  # fmt: skip
    """For the teacher: gives the same content as a course file. One that could not be opened is refused."""
    file, images = await file_of(db, course, zone, ahead), Images(db)
    reread = await asyncio.to_thread(lambda: read_course_file(file_text(file)))
    content = await _checked_content(request, reread, ANY_START)
    sizes = await images.sizes({id for plan in content.plans.values() for id in plan.images})
    if sum(sizes.values()) * 4 // 3 > MAX_FILE_BYTES - 2 * MB:
        raise Refused("course-file-size", limit=MAX_FILE_BYTES // MB)
    encoded = {id: base64.b64encode((await images.get(id))[1]).decode() for id in sorted(sizes)}
    text = await asyncio.to_thread(file_text, replace(file, images=encoded))
    return Response(text, 200, download("course.json"), "application/json")
