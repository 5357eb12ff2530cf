"""Links of a learning platform that lead to a course, or to one of its assignments.

Binding a platform's course to a course here takes a teacher of both. From then on, every teacher of the
platform's course can add links to its assignments, but gets no access to the course itself.
"""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING, Annotated, Any

from fastapi import Request, Response
from pydantic import Field

from app.rendering.language import language
from app.sim.errors import Refused
from app.storage.database import Database, keep
from app.teach.classes.nicknames import nickname
from app.teach.classes.session import wall_milliseconds
from app.teach.classes.wording import one_line
from app.teach.courses.assignments import assignments_of, find_assignment
from app.teach.courses.course import Course, courses_of_teacher, courses_with_ids
from app.teach.courses.platforms import (
    Learner,
    Link,
    admit,
    bind,
    bound_courses,
    delete_link,
    find_link,
    refused_marks,
    store_link,
)
from app.teach.courses.students import MAX_NAME_CHARS, new_student
from app.teach.courses.teachers import teacher_with
from app.teach.web.course_access import become_student, become_teacher, known_teacher, the_database
from app.teach.web.identity import MayReplace, check_same_teacher
from app.visitors import address, prefix
from app.web.dependencies import Strict, the_hub

if TYPE_CHECKING:
    from app.teach.lti.launch import Launch
    from app.teach.lti.tool import Tool


class CourseChoice(Strict):
    ticket: Annotated[str, Field(max_length=50_000)]
    teacher: Annotated[str, Field(max_length=100)] = ""
    """The token of a teacher's link, for a browser without its cookie, as in a platform's frame."""
    course: Annotated[str, Field(max_length=20)] = ""
    assignment: Annotated[str, Field(max_length=20)] = ""
    replace: MayReplace = True


async def _linkable(request: Request, context: str, token: str) -> list[Course]:
    """Return the courses that are bound to the platform's, and the teacher's own. Raises Refused."""
    db = the_database(request)
    teacher = await (teacher_with(db, token) if token else known_teacher(request))
    if token and teacher is None:
        the_hub(request).count_wrong_token(address(request))
        raise Refused("teacher-link")
    bound = await courses_with_ids(db, await bound_courses(db, context))
    return list(dict.fromkeys([*bound, *(await courses_of_teacher(db, teacher.id) if teacher else ())]))


async def offered_courses(request: Request, context: str, token: str) -> list[dict[str, Any]]:
    db = the_database(request)
    return [
        {
            "id": course.id,
            "title": course.title,
            "assignments": [{"id": it.id, "title": it.title} for it in await assignments_of(db, course.id)],
        }
        for course in await _linkable(request, context, token)
    ]


async def bind_course(request: Request, context: str, choice: CourseChoice) -> tuple[str, int]:
    """Bind the platform's course to the chosen one. Return the link's title and its full score."""
    if not context:
        raise Refused("lti-no-context")
    db, courses = the_database(request), await _linkable(request, context, choice.teacher)
    course = next((it for it in courses if it.id == choice.course), None)
    if course is None:
        raise Refused("teacher-link")
    assignment = await find_assignment(db, course.id, choice.assignment) if choice.assignment else None
    await keep(db, bind(db, context, course.id))
    return (assignment.title, len(assignment.items)) if assignment else (course.title, 0)


async def bind_link(request: Request, response: Response, tool: Tool, choice: CourseChoice) -> str:
    """Make a launched link lead to the chosen course or assignment, and return the course's address."""
    db, link = the_database(request), Link(*tool.link_of(choice.ticket), choice.course, choice.assignment)
    if not choice.replace:
        await check_same_teacher(request, choice.teacher)
    await bind_course(request, link.context, choice)
    await keep(db, store_link(db, link))
    if choice.teacher:
        await become_teacher(request, response, choice.teacher)
    return f"{prefix(request)}/course/{choice.course}/lead"


async def link_of(db: Database, launch: Launch) -> Link | None:
    """Return where a launch leads, if to a course. The link's own settings count only in a bound course of
    the platform, so the links in next term's copy of it don't lead into this term's."""
    stored, (course, assignment) = await find_link(db, launch.activity), launch.target
    place = launch.place or (stored.place if stored else "")
    if course in await bound_courses(db, launch.context) and (
        not assignment or assignment in [it.id for it in await assignments_of(db, course)]
    ):
        return Link(launch.activity, launch.context, place, launch.settings, course, assignment)
    if stored and stored.settings == launch.settings:
        return Link(stored.id, stored.context, place, stored.settings, stored.course, stored.assignment)
    if stored and launch.teaches:  # other content was selected, which must not get this one's scores
        await keep(db, delete_link(db, stored.id))
    return None


async def enter_course(
    request: Request, response: Response, tool: Tool, launch: Launch, link: Link
) -> dict[str, Any]:
    """Return the `url` at which a launch ends, and for a teacher the scores that this link has `refused`."""
    db, there = the_database(request), f"{prefix(request)}/course/{link.course}"
    if link != await find_link(db, link.id):
        await keep(db, store_link(db, link))
    if launch.teaches:
        return {"url": f"{there}/lead", "refused": await refused_marks(db, link.id)}
    name = one_line(launch.name, MAX_NAME_CHARS) or nickname(language(request))
    newcomer = new_student(name, launch.number, joined=wall_milliseconds())
    learner = Learner(launch.platform.name, launch.learner, launch.context)
    token = await admit(db, link.course, learner, newcomer, partial(tool.key.proof, "student"))
    await become_student(request, response, link.course, token)
    return {"url": there}
