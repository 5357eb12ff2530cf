"""Who is who in a course: the teacher, an assistant or a student, each by a cookie."""

import hmac
from typing import Annotated

from fastapi import Depends, Path, Request, Response

from app.sim.errors import Refused
from app.storage.database import Database
from app.storage.digest import digest
from app.teach.classes.keeping import Role
from app.teach.classes.registry import (
    MAX_COOKIE_DAYS,
    assistant_cookie,
    seat_cookie,
    teacher_cookie,
    teacher_cookies,
)
from app.teach.classes.session import wall_milliseconds
from app.teach.courses.assignments import Assignment, find_assignment
from app.teach.courses.course import Course, find_course
from app.teach.courses.merging import was_merged
from app.teach.courses.seats import classes_of
from app.teach.courses.students import Student, student_with
from app.teach.courses.teachers import OWN_PLAN, Teacher, has_plan, teacher_with
from app.teach.web.class_access import delete_cookie, set_cookie
from app.visitors import COURSE_COOKIE
from app.web.dependencies import the_hub

MAX_LISTED_COURSES = 50
Id = Annotated[str, Path(max_length=20)]


def the_database(request: Request) -> Database:
    database: Database = request.app.state.database
    return database


ADatabase = Annotated[Database, Depends(the_database)]
Now = Annotated[int, Depends(wall_milliseconds)]


def course_days(request: Request) -> float | None:
    """Return for how many days after its end a course is kept, or None for no limit."""
    return the_hub(request).settings.course_days


def student_cookie(course: str) -> str:
    return COURSE_COOKIE + course


def remember(request: Request, response: Response, name: str, token: str) -> None:
    set_cookie(request, response, name, token, MAX_COOKIE_DAYS)


def ids_in_cookies(request: Request, prefix: str) -> list[str]:
    ids = (name.removeprefix(prefix) for name in request.cookies if name.startswith(prefix))
    return [id for id in ids if id.isalnum()][-MAX_LISTED_COURSES:]


# -- teachers and assistants ---------------------------------------------------------------------------------


async def teacher_and_token(request: Request) -> tuple[Teacher | None, str]:
    """Return the teacher of this browser, and the token that proves it."""
    for token in reversed(teacher_cookies(request.cookies).values()):
        if teacher := await teacher_with(the_database(request), token):
            return teacher, token
    return None, ""


async def known_teacher(request: Request) -> Teacher | None:
    return (await teacher_and_token(request))[0]


async def forget_teacher(request: Request, response: Response, keep: str = "") -> None:
    """Delete this browser's cookies for teachers of this server. Those of other servers stay."""
    for name, token in teacher_cookies(request.cookies).items():
        if name != keep and await teacher_with(the_database(request), token):
            delete_cookie(request, response, name)


async def become_teacher(request: Request, response: Response, token: str) -> None:
    """Give this browser a teacher's cookie, in place of the one that it had for this server."""
    await forget_teacher(request, response, keep=teacher_cookie(token))
    remember(request, response, teacher_cookie(token), token)


async def require_teacher(request: Request) -> Teacher:
    if teacher := await known_teacher(request):
        return teacher
    raise Refused("teacher-link")


async def plan_id(request: Request, key: str) -> str:
    """Return the id of the plan that a key opens. Raises Refused for another teacher's plan."""
    if not key.startswith(OWN_PLAN):
        return digest(key)
    id, teacher = key.removeprefix(OWN_PLAN), await known_teacher(request)
    if teacher is None or not await has_plan(the_database(request), teacher.id, id):
        raise Refused("unknown-plan")
    return id


def is_assistant_token(course: Course, token: str) -> bool:
    return hmac.compare_digest(digest(token), course.assistant)


async def role_in(request: Request, course: Course) -> Role:
    teacher = await known_teacher(request)
    if teacher and teacher.id == course.teacher:
        return "teacher"
    return (
        "assistant"
        if is_assistant_token(course, request.cookies.get(assistant_cookie(course.id), ""))
        else ""
    )


async def the_course(db: ADatabase, id: Id) -> Course:
    return await find_course(db, id)


async def staffed_course(request: Request, id: Id) -> Course:
    course = await find_course(the_database(request), id)
    if not await role_in(request, course):
        raise Refused("course-staff")
    return course


ACourse = Annotated[Course, Depends(the_course)]
Staffed = Annotated[Course, Depends(staffed_course)]


async def taught_course(request: Request, course: ACourse) -> Course:
    role = await role_in(request, course)
    if role != "teacher":
        raise Refused("course-teacher" if role else "course-staff")
    return course


Taught = Annotated[Course, Depends(taught_course)]
ATeacher = Annotated[Teacher, Depends(require_teacher)]


async def the_assignment(db: ADatabase, course: ACourse, assignment: Id) -> Assignment:
    return await find_assignment(db, course.id, assignment)


AnAssignment = Annotated[Assignment, Depends(the_assignment)]


# -- students ------------------------------------------------------------------------------------------------


async def known_student(request: Request, course: Course) -> tuple[Student | None, str]:
    """Return the student of this browser, and the token that proves it. That may be the token of a seat in a
    class that was added to the course later. Raises Refused if the request names another student, as a page
    does that was opened before the browser changed hands."""
    student, token = await _student_by_cookies(request, course)
    named = request.headers.get("Quorumscope-Student")
    if not student or not named or named == student.id:
        return student, token
    if not await was_merged(the_database(request), course.id, named, student.id):
        raise Refused("student-changed", name=student.name)
    return student, token


async def _student_by_cookies(request: Request, course: Course) -> tuple[Student | None, str]:
    db, token = the_database(request), request.cookies.get(student_cookie(course.id), "")
    if student := await student_with(db, course.id, token):
        return student, token
    if ids_in_cookies(request, seat_cookie("")):
        for it in await classes_of(db, course.id, wall_milliseconds()):
            token = request.cookies.get(seat_cookie(it.id), "").partition(".")[2]
            if student := await student_with(db, course.id, token):
                return student, token
    return None, ""


async def become_student(request: Request, response: Response, course: str, token: str) -> None:
    """Give this browser a student's cookie. Its seats in the course's classes may be another student's."""
    for it in await classes_of(the_database(request), course, wall_milliseconds()):
        if seat_cookie(it.id) in request.cookies:
            delete_cookie(request, response, seat_cookie(it.id))
    remember(request, response, student_cookie(course), token)


async def require_student(request: Request, course: ACourse) -> Student:
    student, _ = await known_student(request, course)
    if student is None:
        raise Refused("course-student")
    return student


Enrolled = Annotated[Student, Depends(require_student)]
